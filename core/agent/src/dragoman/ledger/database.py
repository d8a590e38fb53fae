"""The ledger's connection to SQLite: durable transactions, and SQLite's errors translated to the ledger's own."""

from __future__ import annotations

import os
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from dragoman.ledger.errors import LedgerDamaged, LedgerError

CommitHook = Callable[[str], None]
"""Called with ``before <label>`` and ``after <label>`` around every commit. The crash test ends the process there."""

_PRIMARY_CODE = 0xFF
"""SQLite puts the details of an error into the upper bits of its code."""
_DAMAGE = frozenset({sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB})

# With NORMAL, a power loss can undo the last commits in the write-ahead log (WAL). A device could then stay changed
# without a row that records it.
_DURABLE = "PRAGMA synchronous=FULL"
_UNSYNCED = "PRAGMA synchronous=NORMAL"


class Database:
    """One connection. As with ``sqlite3``, all calls but ``sync`` come from the thread that made it.

    Nothing of the file is read before ``prepare``.
    """

    def __init__(self, path: Path, on_commit: CommitHook) -> None:
        self._path = path
        self._on_commit = on_commit
        self._durable = True
        with self._translated():
            self._connection = sqlite3.connect(path, isolation_level=None)

    def prepare(self, journal: str = "WAL") -> None:
        """Make commits durable. Raises ``LedgerDamaged`` or ``LedgerError``."""
        with self._translated():
            self._connection.execute(f"PRAGMA journal_mode={journal}")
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
        """Run one statement inside a ``transaction``."""
        self._connection.execute(statement, values)

    @contextmanager
    def transaction(self, label: str, *, durable: bool = True) -> Iterator[None]:
        """Commit what the block does, or undo all of it. Raises ``LedgerDamaged`` or ``LedgerError``.

        A commit that is not ``durable`` survives a crash of the process, and a power loss only after ``sync``.
        """
        with self._translated():
            if durable != self._durable:
                self._connection.execute(_DURABLE if durable else _UNSYNCED)
                self._durable = durable
            self._connection.execute("BEGIN IMMEDIATE")
            try:
                yield
                self._on_commit(f"before {label}")
                self._connection.execute("COMMIT")
            except BaseException:
                if self._connection.in_transaction:
                    self._connection.execute("ROLLBACK")
                raise
        self._on_commit(f"after {label}")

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
            raise LedgerError(f"ledger {self._path} cannot be used: {error}") from error
