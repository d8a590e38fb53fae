"""Group ResourceSlices by DRA pool, so that their devices can be counted.

Only the slices of each pool's newest generation are kept, whichever nodes they are for. A ``LeanDevice`` is a device of
which fewer fields are decoded, and ``AnySlice`` is a slice with either kind of device.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from dragoman_allocator.objects import CounterSet, Device
from dragoman_allocator.pool_status.lean import AnySlice, LeanDevice

type PoolKey = tuple[str, str]
"""Driver and name of a pool; pools are sorted by it."""


@dataclass(frozen=True, slots=True)
class PoolSlices:
    """The slices of one pool at its highest generation, in the order in which they were given."""

    driver: str
    name: str
    slices: Sequence[AnySlice]

    def __str__(self) -> str:
        return f"{self.driver}/{self.name}"

    @property
    def generation(self) -> int:
        """The generation that all of these slices have."""
        return self.slices[0].spec.pool.generation

    @property
    def expected(self) -> int:
        """How many slices the pool has, as the first one says."""
        return self.slices[0].spec.pool.resource_slice_count

    @property
    def incomplete(self) -> bool:
        """Whether slices are missing. As in Kubernetes 1.36 and 1.37, a pool with too many slices is complete."""
        return len(self.slices) < self.expected

    @property
    def node_name(self) -> str | None:
        """The node, if every slice names the same one."""
        names = {resource_slice.spec.node_name or None for resource_slice in self.slices}
        return names.pop() if len(names) == 1 else None

    @property
    def counter_sets(self) -> list[CounterSet]:
        """The shared counters of all slices."""
        return [
            counter_set for resource_slice in self.slices for counter_set in resource_slice.spec.shared_counters or ()
        ]

    def devices(self) -> Iterator[Device | LeanDevice]:
        """Iterate over the devices of all slices, including duplicates."""
        for resource_slice in self.slices:
            yield from resource_slice.spec.devices or ()


def gather(slices: Iterable[AnySlice], driver: str | None, pool: str | None) -> dict[PoolKey, PoolSlices]:
    """Group slices by pool, in sorted order. Without a ``driver`` or ``pool``, all drivers or pools are selected."""
    slices_by_pool: dict[PoolKey, list[AnySlice]] = {}
    for resource_slice in slices:
        spec = resource_slice.spec
        # In a request, an empty pool name means all pools, but an empty driver does not mean all drivers.
        if driver is not None and spec.driver != driver:
            continue
        if pool and spec.pool.name != pool:
            continue

        newest = slices_by_pool.setdefault((spec.driver, spec.pool.name), [])
        if newest and spec.pool.generation > newest[0].spec.pool.generation:
            newest.clear()
        if not newest or spec.pool.generation == newest[0].spec.pool.generation:
            newest.append(resource_slice)
    return {key: PoolSlices(*key, slices_by_pool[key]) for key in sorted(slices_by_pool)}
