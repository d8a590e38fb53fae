"""One table of the ledger: its rows on disk, their copy in memory, and a check of each change of a row's state."""

import enum
from collections.abc import Callable, Hashable, Iterable, Sequence

from dragoman.ledger.database import Database
from dragoman.ledger.errors import LedgerError
from dragoman.ledger.index import Index
from dragoman.ledger.rows import Damaged, Layout, Row
from dragoman.model.allocations.states import IllegalTransition


class Table[K: Hashable, R: Row, S: enum.StrEnum]:
    """A table that writes to disk first, then to memory, and reads from memory.

    ``check(old, new)`` raises ``IllegalTransition`` for a forbidden change of state. ``groupings`` go to the ``Index``.
    """

    def __init__(
        self,
        layout: Layout[K, R],
        check: Callable[[S | None, S | None], None],
        **groupings: Callable[[R], Iterable[Hashable]],
    ) -> None:
        self._layout = layout
        self._check = check
        self._index: Index[K, R] = Index(**groupings)
        self._kept: set[K] = set()
        """The rows that may be newer in memory than on disk."""

    def load(self, database: Database) -> list[Damaged]:
        """Read the whole table, and return the rows that are damaged. Raises ``LedgerDamaged``."""
        damaged = []
        for row in self._layout.read(database):
            if isinstance(row, Damaged):
                damaged.append(row)
            else:
                self._index.put(row.key, row)
        return damaged

    @property
    def changes(self) -> int:
        """How often a row has been put or removed."""
        return self._index.changes

    def rows(self) -> Sequence[R]:
        """List all rows in insertion order."""
        return list(self._index)

    def get(self, key: K) -> R | None:
        """Find one row."""
        return self._index.get(key)

    def group(self, grouping: str, name: Hashable) -> Sequence[R]:
        """List the rows of one group in insertion order."""
        return self._index.group(grouping, name)

    def put(self, database: Database, rows: Sequence[R], *, may_use_reserve: bool = True) -> None:
        """Insert or replace rows in one transaction, or none of them."""
        states: dict[Hashable, S | None] = {}
        for row in rows:
            key, new = row.key, row.state
            old = states[key] if key in states else self._state_of(key)
            if old is not new:
                self._check_transition(key, old, new)
            states[key] = new

        if not rows:
            return
        with database.transaction(f"put {self._layout.table}", durable=False, may_use_reserve=may_use_reserve):
            written = self.write(database, rows)
        self.take(written)

    def put_or_keep(self, database: Database, row: R) -> None:
        """Replace a row whose state does not change. If it cannot be written, keep it in memory for ``write_kept``."""
        try:
            self.put(database, [row])
        except LedgerError:
            self.take([row])
            self._kept.add(row.key)

    def write_kept(self, database: Database) -> bool:
        """Write the rows that were kept, and return whether there were any. Raises ``LedgerError``."""
        rows = [row for key in self._kept if (row := self._index.get(key))]
        self.put(database, rows)
        self._kept.clear()
        return bool(rows)

    def write(self, database: Database, rows: Sequence[R]) -> Sequence[R]:
        """Write rows within a transaction, whatever their state; return them for ``take`` once it has succeeded."""
        encoded = [self._layout.encoded(row) for row in rows]
        for columns, _ in encoded:
            self._layout.write(database, columns)
        return [row for _, row in encoded]

    def forget(self, keys: Iterable[K]) -> None:
        """Drop rows from the index that were deleted by other means."""
        for key in keys:
            self._index.remove(key)

    def take(self, rows: Sequence[R]) -> None:
        """Index the rows that ``write`` returned."""
        for row in rows:
            self._index.put(row.key, row)

    def delete(self, database: Database, keys: Sequence[K]) -> None:
        """Delete those rows that exist, in one transaction, or none of them."""
        present = [key for key in keys if self._index.get(key)]
        for key in present:
            self._check_transition(key, self._state_of(key), None)

        if not present:
            return
        with database.transaction(f"delete {self._layout.table}", durable=False):
            for key in present:
                self._layout.delete(database, key)
        for key in present:
            self._index.remove(key)

    def _state_of(self, key: K) -> S | None:
        row = self._index.get(key)
        return None if row is None else row.state

    def _check_transition(self, key: K, old: S | None, new: S | None) -> None:
        try:
            self._check(old, new)
        except IllegalTransition as error:
            raise IllegalTransition(f"{key}: {error}") from None
