"""The ledger's connection to SQLite: durable transactions, and SQLite's errors translated to the ledger's own.

On a full disk, a transaction is repeated in the space of the log and of the ``Reserve``.
"""

from __future__ import annotations

import errno
import os
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

from dragoman.ledger.errors import LedgerDamaged, LedgerError
from dragoman.ledger.reserve import Reserve

T = TypeVar("T")

CommitHook = Callable[[str], None]
"""Called with ``before <label>`` and ``after <label>`` around every commit. The crash test ends the process there."""

_PRIMARY_CODE = 0xFF
"""SQLite puts the details of an error into the upper bits of its code."""
_DAMAGE = frozenset({sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB})
_NO_ROOM = frozenset({sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_SHMSIZE, sqlite3.SQLITE_IOERR_WRITE})
"""The last two mean that the log's index cannot grow, and, among other causes, that a quota is used up."""
_HEADROOM = 256 << 10
"""Bytes that must be free beside the reserve, at the start and after the disk was full."""
_NO_INODES = "the disk has no free inodes"
_SMALL_LOG = ("PRAGMA wal_autocheckpoint=128", f"PRAGMA journal_size_limit={512 << 10}")
"""Keeps the log at 512 KiB. By default it grows to 4 MiB, and may itself be what fills the disk."""

# With NORMAL, a power loss can undo the last commits in the write-ahead log (WAL). A device could then stay changed
# without a row that records it.
_DURABLE = "PRAGMA synchronous=FULL"
_UNSYNCED = "PRAGMA synchronous=NORMAL"


class Database:
    """One connection. As with ``sqlite3``, all calls but ``sync`` come from the thread that made it.

    Nothing of the file is read before ``prepare``. ``on_write_failure`` gets the error of each write that fails.
    """

    def __init__(
        self, path: Path, on_commit: CommitHook, on_write_failure: Callable[[LedgerError], None] = lambda _: None
    ) -> None:
        self._path = path
        self._on_commit = on_commit
        self._on_write_failure = on_write_failure
        self._durable = True
        self._statements: list[tuple[str, Sequence[Any]]] = []
        """Those of the current transaction, which may have to be run again."""
        self._reserve = Reserve(path.with_name(f"{path.name}.reserve"))
        self._has_reserve = False
        self._was_full = False
        """Whether the disk was found full, and ``check_room`` has not found room since."""
        with self._translated():
            self._connection = sqlite3.connect(path, isolation_level=None)

    def prepare(self, journal: str = "WAL") -> None:
        """Make commits durable. Raises ``LedgerDamaged`` or ``LedgerError``."""
        with self._translated():
            self._with_room(lambda: self._connection.execute(f"PRAGMA journal_mode={journal}").fetchall())
            self._connection.execute(_DURABLE)
            self._connection.execute("PRAGMA foreign_keys=ON")

    def close(self) -> None:
        """Close the connection, which checkpoints the WAL. Idempotent."""
        with self._translated():
            self._connection.close()

    def query(self, statement: str, values: Sequence[Any] = ()) -> list[tuple[Any, ...]]:
        """Read all rows of a statement. Raises ``LedgerDamaged`` or ``LedgerError``."""
        with self._translated():
            try:
                return self._connection.execute(statement, values).fetchall()
            except sqlite3.OperationalError as error:
                # The statements are fixed, so they fail only on a damaged schema (SQLITE_ERROR) or on text that is not
                # UTF-8 (no code).
                if getattr(error, "sqlite_errorcode", sqlite3.SQLITE_ERROR) == sqlite3.SQLITE_ERROR:
                    raise LedgerDamaged(f"ledger {self._path} is damaged: {error}") from error
                raise

    def execute(self, statement: str, values: Sequence[Any] = ()) -> None:
        """Add one statement to the current ``transaction``."""
        self._statements.append((statement, values))

    @contextmanager
    def transaction(self, label: str, *, durable: bool = True, may_use_reserve: bool = True) -> Iterator[None]:
        """Commit the statements of the block at its end, or none of them. Raises ``LedgerDamaged`` or ``LedgerError``.

        A commit that is not ``durable`` survives a crash of the process, and a power loss only after ``sync``. Without
        ``may_use_reserve``, a commit fails while the disk is full.
        """
        self._statements = []
        yield

        if self._was_full and not may_use_reserve:
            self.check_room()
        try:
            with self._translated():
                self._with_room(partial(self._commit, label, durable=durable), make_room=may_use_reserve)
        except LedgerError as error:
            if not isinstance(error.__cause__, sqlite3.IntegrityError):
                self._on_write_failure(error)
            raise
        self._on_commit(f"after {label}")

    def _commit(self, label: str, *, durable: bool) -> None:
        if durable != self._durable:
            self._connection.execute(_DURABLE if durable else _UNSYNCED)
            self._durable = durable
        self._connection.execute("BEGIN IMMEDIATE")
        try:
            for statement, values in self._statements:
                self._connection.execute(statement, values)
            self._on_commit(f"before {label}")
            self._connection.execute("COMMIT")
        except BaseException:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK")
            raise

    def check_room(self) -> None:
        """Raise ``LedgerError`` if the disk has no room for a new claim.

        The first call fills the reserve, and so does the first one after the disk was full. A write that succeeds does
        not show that there is room: it needs no inode, and may reuse the log of an agent that was killed.
        """
        if _lacks_inodes(self._path.parent):
            raise self._no_room(_NO_INODES)
        if self._has_reserve and not self._was_full:
            return
        try:
            self._reserve.fill(_HEADROOM)
        except OSError as error:
            raise self._no_room("the disk is full" if error.errno == errno.ENOSPC else error.strerror) from error
        self._has_reserve, self._was_full = True, False

    def _no_room(self, cause: str | None) -> LedgerError:
        """Note and report that the disk has no room, and return the error to raise."""
        self._was_full = True
        failure = LedgerError(f"ledger {self._path} cannot be used: {cause}")
        self._on_write_failure(failure)
        return failure

    def _with_room(self, action: Callable[[], T], *, make_room: bool = True) -> T:
        """Run an action. If the disk is full, make room and run it again."""
        try:
            return action()
        except sqlite3.OperationalError as error:
            if not _lacks_room(error):
                raise
            self._was_full = True
            if not make_room:
                raise

        while True:
            try:
                # After a checkpoint the log is written from its start again, in space that nobody else can take.
                for statement in (*_SMALL_LOG, "PRAGMA wal_checkpoint"):
                    self._connection.execute(statement).fetchall()
                return action()
            except sqlite3.OperationalError as error:
                if not (_lacks_room(error) and self._reserve.release()):
                    raise

    def sync(self) -> None:
        """Make all commits so far durable, as ``synchronous=FULL`` does after each one. Raises ``LedgerError``."""
        try:
            # SQLite holds no lock on the log, so closing this descriptor releases none.
            descriptor = os.open(f"{self._path}-wal", os.O_RDONLY)
            try:
                os.fdatasync(descriptor)
            finally:
                os.close(descriptor)
        except OSError as error:
            raise LedgerError(f"ledger {self._path} cannot be synced to disk: {error}") from error

    @contextmanager
    def _translated(self) -> Iterator[None]:
        try:
            yield
        except UnicodeDecodeError as error:
            # SQLite's message quotes the damaged bytes, which Python then fails to decode.
            raise LedgerDamaged(f"ledger {self._path} is damaged: {error}") from error
        except sqlite3.Error as error:
            code = getattr(error, "sqlite_errorcode", None)
            if code is not None and (code & _PRIMARY_CODE) in _DAMAGE:
                raise LedgerDamaged(f"ledger {self._path} is damaged: {error}") from error
            cause = _NO_INODES if code == sqlite3.SQLITE_CANTOPEN and _lacks_inodes(self._path.parent) else error
            raise LedgerError(f"ledger {self._path} cannot be used: {cause}") from error


def _lacks_room(error: sqlite3.Error) -> bool:
    return getattr(error, "sqlite_errorcode", None) in _NO_ROOM


def _lacks_inodes(folder: Path) -> bool:
    try:
        usage = os.statvfs(folder)
    except OSError:
        return False
    return usage.f_files > 0 and usage.f_ffree == 0  # btrfs has no fixed number, and reports 0 for both
