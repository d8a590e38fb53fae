"""Disks that are really full. They need a mount namespace in which the test may mount."""

from __future__ import annotations

import ctypes
import itertools
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path


@contextmanager
def small_disk(folder: Path) -> Iterator[None]:
    """Let a folder be a disk of its own, of four megabytes and a thousand inodes."""
    libc = ctypes.CDLL(None, use_errno=True)
    options = b"size=4m,nr_inodes=1000"
    assert libc.mount(b"small", bytes(folder), b"tmpfs", 0, options) == 0, os.strerror(ctypes.get_errno())
    try:
        yield
    finally:
        libc.umount2(bytes(folder), 2)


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
