"""Caches values that are computed from ledger rows, for checks that repeat every few seconds and rarely see changes."""

from collections.abc import Callable, Sequence
from itertools import groupby

from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations.records import AllocationRow


class RowCache[T]:
    """One computed value for each allocation row, kept until the row's claim changes in the ledger.

    ``compute`` may read the rows and attachments of its row's claim, and returns None for a row to leave out.
    """

    def __init__(self, ledger: Ledger, compute: Callable[[AllocationRow], T | None]) -> None:
        self._ledger = ledger
        self._compute = compute
        self._revision = -1
        """The ledger's count of changes when the values were last updated."""
        self._by_claim: dict[str, tuple[object, list[T]]] = {}
        """By claim UID: the rows and attachments that the values were computed from, and the values."""
        self._values: list[T] = []

    def values(self) -> Sequence[T]:
        """Return the values of the rows that serve pods. Only those of changed claims are computed again."""
        if self._revision != self._ledger.revision:
            self._update()
        return self._values

    def _update(self) -> None:
        ledger = self._ledger
        by_claim = {}
        # The ledger returns the rows of one claim together.
        for uid, group in groupby(ledger.allocations(), lambda row: row.key.claim_uid):
            rows = list(group)
            cached_inputs, values = self._by_claim.get(uid, (None, []))
            if cached_inputs is None or cached_inputs != self._inputs(rows):
                computed = (self._compute(row) for row in rows if row.serves_pods)
                values = [value for value in computed if value is not None]
            if values:
                by_claim[uid] = self._inputs(rows), values

        self._by_claim, self._revision = by_claim, ledger.revision
        self._values = [value for _, values in by_claim.values() for value in values]

    def _inputs(self, rows: Sequence[AllocationRow]) -> object:
        return [(row, self._ledger.attachments_of(row.key)) for row in rows]
