"""Atomic file writes."""

import os
from pathlib import Path

__all__ = ["remove", "sync_folder", "write_atomic"]


def write_atomic(path: Path, content: bytes, *, mode: int = 0o644, durable: bool = True) -> bool:
    """Replace ``path`` atomically with ``content``, and return whether anything was written.

    Without ``durable`` the file survives a process crash but not a power loss, which suits files that are recreated at
    boot. An identical file is left alone, because its inode may be mounted into containers.

    A path must have one writer at a time. The temporary file ``.<name>.tmp``, which CDI caches ignore, has a fixed name
    so that the next ``write_atomic`` or ``remove`` cleans up after a crash. Raises ``OSError``.
    """
    # Raw descriptors need half the system calls of file objects, and each call hands the GIL to another thread.
    target, temporary = str(path), _temporary(path)
    _unlink(temporary)
    if _has_content(target, content):
        return False

    try:
        _create(temporary, content, mode, durable=durable)
        os.replace(temporary, target)  # noqa: PTH105
    except BaseException:
        _unlink(temporary)
        raise
    if durable:
        sync_folder(path.parent)
    return True


def remove(path: Path, *, durable: bool = True) -> bool:
    """Remove a file and any leftover temporary file. Return False if it did not exist. Raises ``OSError``."""
    _unlink(_temporary(path))
    existed = _unlink(str(path))
    if existed and durable:
        sync_folder(path.parent)
    return existed


def sync_folder(folder: Path) -> None:
    """Make the folder's entries durable."""
    handle = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)


def _temporary(path: Path) -> str:
    return f"{str(path).removesuffix(path.name)}.{path.name}.tmp"


def _unlink(path: str) -> bool:
    try:
        os.unlink(path)  # noqa: PTH108
    except FileNotFoundError:
        return False
    return True


def _has_content(path: str, content: bytes) -> bool:
    try:
        handle = os.open(path, os.O_RDONLY)
    except FileNotFoundError:
        return False
    try:
        return os.read(handle, len(content) + 1) == content
    finally:
        os.close(handle)


def _create(path: str, content: bytes, mode: int, *, durable: bool) -> None:
    flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL
    try:
        handle = os.open(path, flags, mode)
    except FileNotFoundError:
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        handle = os.open(path, flags, mode)
    try:
        rest = memoryview(content)
        while rest:
            rest = rest[os.write(handle, rest) :]
        os.fchmod(handle, mode)  # regardless of the umask
        if durable:
            os.fsync(handle)
    finally:
        os.close(handle)
