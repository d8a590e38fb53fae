"""The ledger's connection to SQLite: durable transactions, and SQLite's errors translated to the ledger's own.

On a full disk, a transaction is repeated in the space of the log and of the ``Reserve``.
"""

import os
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

from dragoman.ledger import probe
from dragoman.ledger.errors import LedgerDamaged, LedgerError
from dragoman.ledger.reserve import Reserve

type CommitHook = Callable[[str], None]
"""Called with ``before <label>`` and ``after <label>`` around every commit. The crash test ends the process there."""

_PRIMARY_CODE = 0xFF
"""SQLite puts the details of an error into the upper bits of its code."""
_DAMAGE = frozenset({sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB})
_NO_ROOM = frozenset({sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_WRITE})
"""The second means, among other causes, that a quota is used up."""
_SMALL_LOG = ("PRAGMA wal_autocheckpoint=128", f"PRAGMA journal_size_limit={512 << 10}")
"""Keeps the log at 512 KiB. By default it grows to 4 MiB, and may itself be what fills the disk."""

# With NORMAL, a power loss can undo the last commits in the write-ahead log (WAL). A device could then stay changed
# without a row that records it.
_DURABLE = "PRAGMA synchronous=FULL"
_UNSYNCED = "PRAGMA synchronous=NORMAL"


class Database:
    """The file's only connection. All calls but ``sync`` and ``disk_error`` come from the thread that made it.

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
        self._was_full = False
        """Whether the disk was found full, and no probe has found room since."""
        self._is_log_cut = False
        with self._translated():
            self._connection = sqlite3.connect(path, isolation_level=None)

    def prepare(self, journal: str = "WAL") -> None:
        """Lock the file until ``close``, and make commits durable. Raises ``LedgerDamaged`` or ``LedgerError``."""
        with self._translated():
            # This keeps the log's index on the heap. Otherwise it is a memory-mapped file, and on a full copy-on-write
            # file system such as Btrfs, a write to it kills the process with SIGBUS.
            self._connection.execute("PRAGMA locking_mode=EXCLUSIVE").fetchall()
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
            self.record_probe(self.disk_error())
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

    def disk_error(self) -> str:
        """Probe the disk without touching the database: see ``probe.disk_error``."""
        return probe.disk_error(self._path.parent, self._reserve)

    def record_probe(self, disk_error: str) -> None:
        """Note the result of ``disk_error``. If there is an error, report it and raise ``LedgerError``."""
        self._was_full = bool(disk_error)
        if disk_error == probe.FULL and not self._is_log_cut:
            self._cut_log()
        if disk_error:
            failure = LedgerError(f"ledger {self._path} cannot be used: {disk_error}")
            self._on_write_failure(failure)
            raise failure

    def _cut_log(self) -> None:
        self._is_log_cut = True
        with suppress(sqlite3.Error):
            self._restart_log()
            # SQLite cuts the file at the next write, which an idle agent would never make.
            ((version,),) = self._connection.execute("PRAGMA user_version").fetchall()
            self._connection.execute(f"PRAGMA user_version={version}")

    def _restart_log(self) -> None:
        """Have the log written from its start again, in space that nobody else can take."""
        for statement in (*_SMALL_LOG, "PRAGMA wal_checkpoint"):
            self._connection.execute(statement).fetchall()

    def _with_room[T](self, action: Callable[[], T], *, make_room: bool = True) -> T:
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
                self._restart_log()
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
            lacks_inodes = code == sqlite3.SQLITE_CANTOPEN and probe.lacks_inodes(self._path.parent)
            cause = probe.NO_INODES if lacks_inodes else error
            raise LedgerError(f"ledger {self._path} cannot be used: {cause}") from error


def _lacks_room(error: sqlite3.Error) -> bool:
    return getattr(error, "sqlite_errorcode", None) in _NO_ROOM
