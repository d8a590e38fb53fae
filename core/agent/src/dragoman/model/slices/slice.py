"""Spreads the node's published devices over ResourceSlices, independent of any API version.

Up to 64 devices share one slice. More are spread over several slices by a hash of their names, so a change of one
device rewrites only one slice. All slices are rewritten when their number changes.

*Counter sets*, the budgets that several devices draw on, go into slices of their own. A slice can name one attribute as
its devices' *partition type*, so devices that differ in that go into different slices.
"""

import hashlib
import itertools
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from dragoman.model.slices.limits import TAINTS_PER_DEVICE
from dragoman.model.slices.order import Interleaving
from dragoman_hookspecs import CounterSet, Device, Taint

DEVICES_PER_SLICE = 128
"""The API's limit for plain devices."""
_MAX_DEVICES = 64
"""The API's limit once any device of the slice has taints, counters or list attributes. Any device may get a taint."""
_AVERAGE_DEVICES = 36
"""The highest average per slice in a pool of several. Hashing then almost never overfills one."""
COUNTER_SETS_PER_SLICE = 8
"""Limit of shared counter sets in one slice."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SliceSpec:
    """One slice: devices or counter sets, never both (Kubernetes 1.35).

    Attributes of the devices are complete (``pool`` and ``deviceManager`` included), taints include those of health.
    """

    devices: tuple[Device, ...] = ()
    counter_sets: tuple[CounterSet, ...] = ()
    partition_type_attribute: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolSpec:
    """All slices of this node's pool, in a deterministic order. ``name`` is the node's name."""

    name: str
    slices: tuple[SliceSpec, ...]
    is_closed: bool = False
    """Whether no device may be allocated. On a server that drops taints, the devices must then be withdrawn."""

    def closed(self, taint: Taint) -> PoolSpec:
        """Return the pool with this taint on every device. It comes first, so that no limit drops it."""

        def tainted(device: Device) -> Device:
            return replace(device, taints=(taint, *device.taints)[:TAINTS_PER_DEVICE])

        slices = tuple(replace(spec, devices=tuple(map(tainted, spec.devices))) for spec in self.slices)
        return replace(self, slices=slices, is_closed=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Placed:
    """A device to be placed into a slice, and the partition type attribute that its slice must have, if any."""

    device: Device
    partition_type: str | None = None


def split(
    name: str,
    devices: Iterable[Placed],
    counter_sets: Iterable[CounterSet] = (),
    interleaving: Interleaving | None = None,
) -> PoolSpec:
    """Spread a pool over slices within the limits of the API. A pool without devices has no slices.

    The result depends neither on the order of the arguments nor on an earlier split, so a restarted agent finds what
    it wrote. Adding, changing or removing a device changes one slice, unless the number of slices changes.
    ``interleaving`` chooses the order of the devices in a slice (see ``order``). Without it, they are listed by name.
    """
    ordered = sorted(devices, key=lambda placed: placed.device.name)
    sets = sorted(counter_sets, key=lambda item: item.name)
    slices = [SliceSpec(counter_sets=batch) for batch in itertools.batched(sets, COUNTER_SETS_PER_SLICE, strict=False)]
    for partition_type in sorted({placed.partition_type for placed in ordered}, key=lambda key: key or ""):
        group = [placed.device for placed in ordered if placed.partition_type == partition_type]
        for bucket in _buckets(group, interleaving):
            listed = interleaving.reorder(bucket) if interleaving else bucket
            slices.append(SliceSpec(devices=tuple(listed), partition_type_attribute=partition_type))
    return PoolSpec(name=name, slices=tuple(slices) if ordered else ())


def _buckets(devices: Sequence[Device], interleaving: Interleaving | None) -> Sequence[Sequence[Device]]:
    """Distribute devices by a hash of their names. In name order, one new device would shift every later slice."""
    if len(devices) <= _MAX_DEVICES:
        return [devices]

    # Devices that have to go first get the hash 0, which is in the first bucket for any number of buckets.
    hashes = [0 if interleaving and interleaving.goes_first(device) else _hash(device.name) for device in devices]
    count = 2
    while len(devices) > count * _AVERAGE_DEVICES or _fullest_bucket(hashes, count) > _MAX_DEVICES:
        count *= 2

    buckets: list[list[Device]] = [[] for _ in range(count)]
    for device, number in zip(devices, hashes, strict=True):
        buckets[number % count].append(device)
    return buckets


def _fullest_bucket(hashes: Iterable[int], count: int) -> int:
    return max(Counter(number % count for number in hashes).values())


def _hash(name: str) -> int:
    return int.from_bytes(hashlib.sha256(name.encode()).digest())
