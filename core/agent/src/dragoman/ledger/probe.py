"""Finds out whether the ledger's disk has room for a new claim, by writing a temporary file.

A write to the ledger cannot show that. It needs no inode, and SQLite overwrites its log in place once that has 1,000
pages, so it succeeds on a full disk on which the claim's other files cannot be created.
"""

import errno
import os
import tempfile
from pathlib import Path

from dragoman.ledger.reserve import Reserve

FULL = "the disk is full"
NO_INODES = "the disk has no free inodes"
_HEADROOM = 256 << 10
"""Bytes that must be free beside the reserve. They are deleted before the kernel writes them out."""
_NOT_THE_DISK = frozenset({errno.EMFILE, errno.ENFILE, errno.ENOMEM, errno.ENOENT})
"""The process lacks descriptors or memory, or the folder was deleted. The open ledger can still be written then."""


def disk_error(folder: Path, reserve: Reserve) -> str:
    """Fill the reserve, and return why the folder cannot take a new claim, or "". Blocks while the disk stalls."""
    if lacks_inodes(folder):
        return NO_INODES
    try:
        reserve.fill()
        with tempfile.TemporaryFile(dir=folder) as file:
            file.write(os.urandom(_HEADROOM))
    except OSError as error:
        if error.errno not in _NOT_THE_DISK:
            return FULL if error.errno == errno.ENOSPC else error.strerror or str(error)
    return ""


def lacks_inodes(folder: Path) -> bool:
    """Return whether the folder's file system has used up its inodes."""
    try:
        usage = os.statvfs(folder)
    except OSError:
        return False
    return usage.f_files > 0 and usage.f_ffree == 0  # Btrfs has no fixed number, and reports 0 for both
