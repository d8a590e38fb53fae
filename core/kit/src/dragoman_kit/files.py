"""Atomic file writes."""

from __future__ import annotations

import contextlib
import os
from pathlib import Path


def write_atomic(path: Path, content: bytes, *, mode: int = 0o644, durable: bool = True) -> bool:
    """Replace ``path`` atomically with ``content``, and return whether anything was written.

    Without ``durable`` the file survives a process crash but not a power loss, which suits files that are recreated at
    boot. An identical file is left alone, because its inode may be mounted into containers.

    A path must have one writer at a time. The temporary file ``.<name>.tmp``, which CDI caches ignore, has a fixed name
    so that the next ``write_atomic`` or ``remove`` cleans up after a crash. Raises ``OSError``.
    """
    temporary = _temporary(path)
    temporary.unlink(missing_ok=True)
    with contextlib.suppress(FileNotFoundError):
        if path.read_bytes() == content:
            return False
    path.parent.mkdir(parents=True, exist_ok=True)
    try:
        with temporary.open("xb") as stream:
            stream.write(content)
            stream.flush()
            os.fchmod(stream.fileno(), mode)
            if durable:
                os.fsync(stream.fileno())
        temporary.replace(path)
    except BaseException:
        temporary.unlink(missing_ok=True)
        raise
    if durable:
        sync_folder(path.parent)
    return True


def remove(path: Path, *, durable: bool = True) -> bool:
    """Remove a file and any leftover temporary file. Return False if it did not exist. Raises ``OSError``."""
    _temporary(path).unlink(missing_ok=True)
    try:
        path.unlink()
    except FileNotFoundError:
        return False
    if durable:
        sync_folder(path.parent)
    return True


def _temporary(path: Path) -> Path:
    return path.with_name(f".{path.name}.tmp")


def sync_folder(folder: Path) -> None:
    """Make the folder's entries durable."""
    handle = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)
