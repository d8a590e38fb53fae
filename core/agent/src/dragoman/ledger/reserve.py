"""A file that sets disk space aside, so that the ledger can record the end of a pod when the disk is full.

The kubelet removes a pod's volumes only after its claims are unprepared. Without a reserve, the pod that has filled the
disk could never end.
"""

import os
from pathlib import Path

SIZE = 1 << 20
_PIECE = 32 << 10
"""Bytes that are released at a time. Whoever fills the disk takes what the ledger does not use at once."""


class Reserve:
    """The reserve file. It may be missing or incomplete."""

    def __init__(self, path: Path) -> None:
        self._path = path

    def fill(self) -> None:
        """Bring the file to its full size. Raises ``OSError``."""
        descriptor = os.open(self._path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
        with os.fdopen(descriptor, "ab") as file:
            # Not every file system has fallocate, and some store zeros in no space.
            file.write(os.urandom(max(SIZE - file.tell(), 0)))

    def release(self) -> bool:
        """Give a piece back to the file system. Return False if that is not possible."""
        try:
            size = self._path.stat().st_size
            os.truncate(self._path, max(size - _PIECE, 0))
        except OSError:
            return False
        return size > 0
