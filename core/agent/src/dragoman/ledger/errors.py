"""Ledger errors, other than illegal transitions."""

from dragoman_hookspecs import DragomanError


class LedgerError(DragomanError):
    """The ledger could not be read or written (disk full, permission, closed). Earlier commits are intact."""


class LedgerTooNew(DragomanError):
    """The file was written by a release whose schema this program does not know."""


class LedgerDamaged(LedgerError):
    """The file is corrupt or not a ledger. ``Ledger.open`` renames it and starts a new one."""
