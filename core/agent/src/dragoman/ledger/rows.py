"""Reads and writes the ledger's rows with SQL.

A row's key and state have columns of their own. Its other fields are one JSON document with a checksum. A row that
cannot be read back becomes a ``Damaged``, so that it does not cost the other rows.

There are two tables: *allocations* for prepared devices, and *attachments* for the pods that have them.
"""

import enum
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from loguru import logger

from dragoman.ledger import checksum
from dragoman.ledger.database import Database
from dragoman.ledger.schema import ALLOCATION_KEY, ATTACHMENT_KEY
from dragoman.model.allocations import codec
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.allocations.states import AllocationState, AttachmentState


class Row(Protocol):
    """What every row has."""

    @property
    def key(self) -> Any:
        """Its primary key."""

    @property
    def state(self) -> Any:
        """Its state, a ``StrEnum``."""


_IN_COLUMNS = ("key", "state")


@dataclass(frozen=True, slots=True)
class Damaged:
    """A row that is not as it was written."""

    table: str
    allocation: tuple[bytes, ...]
    """The columns of its allocation's key, as they are stored."""
    error: str
    document: bytes = b""

    @property
    def claim_uid(self) -> str:
        """UID of its claim, unless that is what is damaged."""
        return self.allocation[0].decode(errors="replace")

    def __str__(self) -> str:
        key = b" ".join(self.allocation).decode(errors="replace")
        return f"{self.table}, {key}: {self.error}; it reads {self.document.decode(errors='replace')}"


@dataclass(frozen=True, slots=True)
class Layout[K: Hashable, R: Row]:
    """How one type of row is stored in its SQL table."""

    table: str
    columns: tuple[str, ...]
    """The columns of the key."""
    order: str
    """The ``ORDER BY`` clause for reading."""
    to_columns: Callable[[K], Sequence[str]]
    """Converts a key to the values of its columns. ``to_key`` does the reverse."""
    to_key: Callable[[Sequence[str]], K]
    row_type: type[R]
    state_type: type[enum.StrEnum]

    def read(self, database: Database) -> Iterable[R | Damaged]:
        """Read all rows. Raises ``LedgerDamaged`` where the table is not ours."""
        # Read bytes: one value that is not UTF-8 would otherwise fail the whole query.
        names = ", ".join(f"CAST({name} AS BLOB)" for name in (*self.columns, "state", "document"))
        for *columns, document in database.query(
            f"SELECT {names} FROM {self.table} ORDER BY {self.order}"  # noqa: S608 - constants above
        ):
            try:
                texts = [column.decode() for column in columns]
                *key, state = texts
                verified = checksum.verified(texts, document)
                yield codec.load(self.row_type, verified, key=self.to_key(key), state=self.state_type(state))
            except (ValueError, TypeError) as error:
                yield Damaged(self.table, tuple(columns[: len(ALLOCATION_KEY)]), str(error), document)

    def encoded(self, row: R) -> tuple[Sequence[Any], R]:
        """Return the columns of a row, and the row as it will be read back."""
        columns = [*self.to_columns(row.key), row.state.value]
        document = codec.dump(row, without=_IN_COLUMNS)
        stored = codec.load(self.row_type, document, key=row.key, state=row.state)
        return [*columns, checksum.added(columns, document)], stored

    def write(self, database: Database, columns: Sequence[Any]) -> None:
        """Insert or update by name: columns that a newer minor release added keep their values."""
        names = [*self.columns, "state", "document"]
        marks = ", ".join("?" * len(names))
        database.execute(
            f"INSERT INTO {self.table} ({', '.join(names)}) VALUES ({marks}) "  # noqa: S608 - constants above
            f"ON CONFLICT ({', '.join(self.columns)}) DO UPDATE SET state=excluded.state, document=excluded.document",
            columns,
        )

    def delete(self, database: Database, key: K) -> None:
        """Delete one row."""
        condition = " AND ".join(f"{name}=?" for name in self.columns)
        database.execute(f"DELETE FROM {self.table} WHERE {condition}", self.to_columns(key))  # noqa: S608 - constants


def drop(database: Database, allocation: Sequence[bytes]) -> None:
    """Delete an allocation with its attachments. The key is given as bytes, because a damaged one may not be text."""
    condition = " AND ".join(f"CAST({name} AS BLOB)=?" for name in ALLOCATION_KEY)
    for table in (ATTACHMENTS.table, ALLOCATIONS.table):
        database.execute(f"DELETE FROM {table} WHERE {condition}", allocation)  # noqa: S608 - constants


def as_bytes(key: AllocationKey) -> tuple[bytes, ...]:
    """Return the bytes of a key, as ``Damaged`` has them."""
    return tuple(column.encode() for column in _allocation_columns(key))


def _allocation_columns(key: AllocationKey) -> Sequence[str]:
    return [getattr(key, name) for name in ALLOCATION_KEY]


def _attachment_columns(key: AttachmentKey) -> Sequence[str]:
    return [*_allocation_columns(key.allocation), key.sandbox_id]


def _allocation_key(columns: Sequence[str]) -> AllocationKey:
    return AllocationKey(**dict(zip(ALLOCATION_KEY, columns, strict=True)))


def _attachment_key(columns: Sequence[str]) -> AttachmentKey:
    *allocation, sandbox_id = columns
    return AttachmentKey(allocation=_allocation_key(allocation), sandbox_id=sandbox_id)


ALLOCATIONS: Layout[AllocationKey, AllocationRow] = Layout(
    table="allocations",
    columns=ALLOCATION_KEY,
    order=", ".join(ALLOCATION_KEY),
    to_columns=_allocation_columns,
    to_key=_allocation_key,
    row_type=AllocationRow,
    state_type=AllocationState,
)
ATTACHMENTS: Layout[AttachmentKey, AttachmentRow] = Layout(
    table="attachments",
    columns=ATTACHMENT_KEY,
    order="sequence",
    to_columns=_attachment_columns,
    to_key=_attachment_key,
    row_type=AttachmentRow,
    state_type=AttachmentState,
)


def read_meta(database: Database) -> Iterator[tuple[str, str]]:
    """Yield the keys and values of the table ``meta``."""
    for pair in database.query("SELECT CAST(key AS BLOB), CAST(value AS BLOB) FROM meta"):
        try:
            key, value = (text.decode() for text in pair)
        except UnicodeDecodeError:
            logger.warning("a fact in the ledger is damaged and is left out: {}", pair)
        else:
            yield key, value
