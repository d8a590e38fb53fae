"""Plans the deletes, updates and creates that bring a pool's slices to the desired state. No I/O.

Consumers use a pool only if all slices of its highest generation exist. As in Kubernetes' library for DRA drivers in
Go, a single update keeps the generation and any larger change increments it. A slice is identified by its *index*, the
number at the start of its name.

A generation that is only partly written is finished, not replaced. If three of eight slices have reached generation 5
when a write fails, the next plan writes the other five with generation 5. Starting over with 6 would need eight
successes in a row, which a busy server may never grant.
"""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from dragoman.devices.slices.encoding import index_of


class PoolHeader(NamedTuple):
    """``spec.pool`` of a slice."""

    name: str
    generation: int
    slice_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredSlice:
    """A slice as the server stores it, including unknown fields."""

    metadata: dict[str, Any]
    spec: dict[str, Any] = field(repr=False)

    @property
    def name(self) -> str:
        """Name of the object."""
        return str(self.metadata.get("name"))

    @property
    def uid(self) -> str:
        """UID of the object."""
        return str(self.metadata.get("uid"))

    @property
    def resource_version(self) -> str:
        """The resourceVersion of the object."""
        return str(self.metadata.get("resourceVersion"))

    @property
    def pool(self) -> PoolHeader:
        """Name, generation and slice count of its pool."""
        pool = self.spec.get("pool") or {}
        return PoolHeader(
            name=str(pool.get("name")),
            generation=int(pool.get("generation") or 0),
            slice_count=int(pool.get("resourceSliceCount") or 0),
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class SlicePlan:
    """The writes to send: deletes, then updates, then creates. Updates and creates carry ``generation``."""

    generation: int
    deletes: tuple[StoredSlice, ...]
    updates: tuple[tuple[int, StoredSlice], ...]
    """The index of each slice to update, with its stored version."""
    creates: tuple[int, ...]
    """The indices of the slices to create."""


def make_plan(
    pool: str,
    wanted: Collection[int],
    existing: Iterable[StoredSlice],
    same: Callable[[int, StoredSlice], bool],
) -> SlicePlan:
    """Plan the writes for the slices with the ``wanted`` indices.

    ``same(index, stored)`` returns whether a stored slice has the content that is wanted at this index.
    """
    stored = tuple(existing)
    generation = max((slice_.pool.generation for slice_ in stored if slice_.pool.name == pool), default=0)
    matched = match(pool, wanted, stored)

    header = PoolHeader(pool, generation, len(wanted))
    changed = {index for index, slice_ in matched.items() if slice_.pool != header or not same(index, slice_)}
    creates = tuple(sorted(set(wanted) - set(matched)))
    written = {index for index, slice_ in matched.items() if slice_.pool.generation == generation}
    is_unfinished = 0 < len(written) < len(wanted) and all(matched[index].pool == header for index in written)
    new_generation = not is_unfinished and (bool(creates) or len(changed) > 1)

    # Slices that already have the generation go first, so that the pool is complete only with the last write.
    updated = sorted(matched) if new_generation else sorted(changed & written) + sorted(changed - written)
    kept = {slice_.name for slice_ in matched.values()}
    return SlicePlan(
        generation=generation + 1 if new_generation else generation,
        deletes=tuple(slice_ for slice_ in stored if slice_.name not in kept),
        updates=tuple((index, matched[index]) for index in updated),
        creates=creates,
    )


def match(pool: str, wanted: Collection[int], existing: Iterable[StoredSlice]) -> dict[int, StoredSlice]:
    """Return the stored slice for each wanted index. Of several, the newest generation wins, then the first name."""
    by_index: dict[int, StoredSlice] = {}
    for candidate in sorted(existing, key=lambda slice_: (-slice_.pool.generation, slice_.name)):
        index = index_of(candidate.name)
        if index is not None and index in wanted and candidate.pool.name == pool:
            by_index.setdefault(index, candidate)
    return by_index
