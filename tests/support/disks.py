"""Disks that are really full or stalled. They need a mount namespace in which the test may mount."""

import ctypes
import itertools
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest


@contextmanager
def small_disk(folder: Path, megabytes: int = 4) -> Iterator[None]:
    """Let a folder be a disk of its own, with a thousand inodes."""
    libc = ctypes.CDLL(None, use_errno=True)
    options = f"size={megabytes}m,nr_inodes=1000".encode()
    assert libc.mount(b"small", bytes(folder), b"tmpfs", 0, options) == 0, os.strerror(ctypes.get_errno())
    try:
        yield
    finally:
        libc.umount2(bytes(folder), 2)


@contextmanager
def block_disk(folder: Path, file_system: str) -> Iterator[None]:
    """Let a folder be a loop device of 128 MiB. Skips the test without real root or that file system."""
    if not shutil.which(f"mkfs.{file_system}"):
        pytest.skip(f"the program mkfs.{file_system} is missing")
    with tempfile.NamedTemporaryFile() as image:
        image.truncate(128 << 20)
        subprocess.run([f"mkfs.{file_system}", "-q", image.name], check=True, capture_output=True)
        mount = subprocess.run(["mount", "-o", "loop", image.name, folder], check=False, capture_output=True, text=True)
    if mount.returncode:
        pytest.skip(f"a loop device cannot be mounted: {mount.stderr}")
    try:
        yield
    finally:
        subprocess.run(["umount", "--lazy", folder], check=True)


@contextmanager
def frozen(folder: Path) -> Iterator[None]:
    """Let every write to a ``block_disk`` wait, as a snapshot does."""
    assert folder.is_mount()
    subprocess.run(["fsfreeze", "--freeze", folder], check=True)
    try:
        yield
    finally:
        subprocess.run(["fsfreeze", "--unfreeze", folder], check=True)


def fill(path: Path) -> None:
    """Append to a file until there is no room."""
    with path.open("ab", buffering=0) as file, suppress(OSError):
        while True:
            file.write(b"\0" * 4096)


def use_up_inodes(folder: Path) -> None:
    """Create empty files until no more can be created."""
    with suppress(OSError):
        for number in itertools.count():
            (folder / f"empty-{number}").touch()
