"""Publishes how many free VFs the node has, so that the scheduler can reject a node with too few at once.

The counts are capacities of the shared device ``vf-count``, if the settings offer that device. There is one count for
each *resource*, which is the VFs that have the same attribute ``resourceName``.

The scheduler subtracts from a capacity what claims have consumed of it. To leave the right remainder, the published
value is the number of free, healthy VFs plus what the node's claims have consumed. So preparing a claim that asks for
the count leaves the value as it is, and preparing any other claim for a VF lowers it. The counts are computed whenever
the VFs and their taints are published, and are never stored.

The settings offer the device on every node, but only a node with VFs publishes it. Cluster Autoscaler measures a node
that has any slice by its devices alone, and would take a busy node without VFs for idle.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from dragoman.devices.publication import Unneeded
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.slices.capacities import amount
from dragoman.model.slices.limits import ENTRIES_PER_DEVICE
from dragoman_hookspecs import Capacity, Device, RequestPolicy
from dragoman_kit.networks import VfCount

_UNLIMITED: Final = 1_000_000
"""What a shared device adds to a count, since it serves any number of claims."""
_ONLY_IF_REQUESTED: Final = RequestPolicy(default="0", minimum="0")
"""Without a default, a request consumes all of each capacity that it does not name."""


def amend_devices(published: Mapping[str, Device], rows: Sequence[AllocationRow]) -> Mapping[str, Device | Unneeded]:
    """Return the device ``vf-count`` with its counts, to be published in the place of the one in ``published``.

    ``rows`` are the ledger's prepared devices. An empty result leaves the device as it is.
    """
    counter = published.get(VfCount.DEVICE)
    if counter is None or not counter.allow_multiple_allocations:
        return {}

    holding = [row for row in rows if not row.admin_access]
    free = _free(published, holding)
    consumed = _consumed(holding)
    if not free and not consumed:
        return {counter.name: Unneeded("the node has no VFs to count")}

    attributes = {**counter.attributes, VfCount.ATTRIBUTE: True}
    if len(attributes) + len(counter.capacity) + len(free) > ENTRIES_PER_DEVICE:
        return {}  # the API limits the attributes and capacities of a device

    capacity = dict(counter.capacity)
    for name in sorted(free):
        # Leave out a count of 0. A claim that was allocated just before its VFs failed would consume more than that,
        # and the scheduler would then allocate nothing more of the whole device.
        if total := free[name] + consumed[name]:
            capacity[name] = Capacity(value=str(total), policy=_ONLY_IF_REQUESTED)
    return {counter.name: replace(counter, attributes=attributes, capacity=capacity)}


def _free(published: Mapping[str, Device], rows: Sequence[AllocationRow]) -> Counter[str]:
    """Count what a new claim could get. Each of the node's resources has an entry."""
    held = {row.key.device for row in rows}
    free = Counter[str]()
    for device in published.values():
        resource = device.attributes.get("resourceName")
        if not isinstance(resource, str):
            continue
        name = VfCount.capacity(resource)
        free.setdefault(name, 0)
        if any(taint.effect != "None" for taint in device.taints):
            continue
        if device.allow_multiple_allocations:
            free[name] += _UNLIMITED
        elif device.name not in held:
            free[name] += 1
    return free


def _consumed(rows: Sequence[AllocationRow]) -> Counter[str]:
    """Sum what the node's claims have consumed of each capacity of the counting device."""
    consumed = Counter[str]()
    for row in rows:
        if row.key.device == VfCount.DEVICE:
            consumed.update({name: amount(text).units for name, text in row.consumed_capacity.items()})
    return consumed
