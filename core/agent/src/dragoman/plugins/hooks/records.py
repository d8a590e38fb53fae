"""A lazy list of ``Record`` objects, for hook requests that offer a plugin the records of other devices."""

from collections.abc import Callable, Iterable, Sequence
from functools import cached_property
from typing import Any

from dragoman.model.allocations.records import AllocationRow
from dragoman_hookspecs import Record


class LazyRecords(Sequence[Record]):
    """Converts ledger rows to records on first use, on the plugin's thread.

    A node has hundreds of rows, and most managers read none of them.
    """

    def __init__(self, rows: Iterable[AllocationRow], to_record: Callable[[AllocationRow], Record]) -> None:
        self._rows = tuple(rows)
        self._to_record = to_record

    @cached_property
    def _records(self) -> tuple[Record, ...]:
        return tuple(map(self._to_record, self._rows))

    def __len__(self) -> int:
        return len(self._rows)

    def __getitem__(self, index: int | slice) -> Any:
        return self._records[index]
