"""The in-memory copy of a ledger table. It finds rows by their key, and by groups such as "the rows of one claim"."""

from collections.abc import Callable, Hashable, Iterable, Iterator

type Grouping[R] = Callable[[R], Iterable[Hashable]]
"""Returns the names of the groups that a row belongs to."""


class Index[K: Hashable, R]:
    """Rows in insertion order. Groups keep that order and are deleted when empty."""

    def __init__(self, **groupings: Grouping[R]) -> None:
        self._rows: dict[K, R] = {}
        self._groupings = groupings
        self._groups: dict[tuple[str, Hashable], dict[K, None]] = {}
        self.changes = 0
        """How often a row has been put or removed."""

    def __iter__(self) -> Iterator[R]:
        return iter(self._rows.values())

    def get(self, key: K) -> R | None:
        """Find a row."""
        return self._rows.get(key)

    def put(self, key: K, row: R) -> None:
        """Insert or replace a row. One that is replaced keeps its place."""
        self.changes += 1
        old = self._rows.get(key)
        self._rows[key] = row

        before, after = set(self._groups_of(old)), list(self._groups_of(row))
        for group in before.difference(after):
            self._leave(group, key)
        for group in after:
            self._groups.setdefault(group, {})[key] = None

    def remove(self, key: K) -> None:
        """Remove a row; absent is success."""
        self.changes += 1
        for group in set(self._groups_of(self._rows.pop(key, None))):
            self._leave(group, key)

    def group(self, grouping: str, name: Hashable) -> list[R]:
        """List the rows of one group."""
        return [self._rows[key] for key in self._groups.get((grouping, name), ())]

    def _groups_of(self, row: R | None) -> Iterator[tuple[str, Hashable]]:
        if row is None:
            return
        for grouping, names in self._groupings.items():
            for name in names(row):
                yield grouping, name

    def _leave(self, group: tuple[str, Hashable], key: K) -> None:
        members = self._groups[group]
        del members[key]
        if not members:
            del self._groups[group]
