"""Publishes how many free VFs the node has, so that the scheduler can reject a node with too few at once.

The counts are capacities of the shared device ``vf-count``, if the settings offer that node tag. There is one count
for each *resource*, which is the VFs that have the same attribute ``resourceName``.

The scheduler subtracts from a capacity what claims have consumed of it. To leave the right remainder, the published
value is the number of free, healthy VFs plus what the node's claims have consumed. So preparing a claim that asks for
the count leaves the value as it is, and preparing any other claim for a VF lowers it. The counts are computed whenever
the VFs and their taints are published, and are never stored.

The settings offer the device on every node, but only a node with VFs publishes it. Cluster Autoscaler measures a node
that has any slice by its devices alone, and would take a busy node without VFs for idle.
"""

from collections import Counter
from typing import Final

from dragoman_allocator.quantity import parse_text
from dragoman_hookspecs import AmendDevices, Amendment, Capacity, RequestPolicy
from dragoman_kit.networks import VfCount

_MAX_ENTRIES: Final = 32
"""The API's limit for the attributes and capacities of a device."""
_UNLIMITED: Final = 1_000_000
"""What a shared device adds to a count, since it serves any number of claims."""
_ONLY_IF_REQUESTED: Final = RequestPolicy(default="0", minimum="0")
"""Without a default, a request consumes all of each capacity that it does not name."""


def amendments(request: AmendDevices) -> dict[str, Amendment]:
    """Return the counts, as the amendment of the device ``vf-count``. An empty result leaves the device as it is."""
    counter = request.devices.get(VfCount.DEVICE)
    if counter is None:
        return {}

    free = _free(request)
    consumed = Counter[str]()
    for share in request.in_use.get(counter.name, ()):
        consumed.update({name: parse_text(text).units for name, text in share.items()})
    if not free and not consumed:
        return {counter.name: Amendment(unneeded="the node has no VFs to count")}
    if len({*counter.attributes, VfCount.ATTRIBUTE}) + len(counter.capacity) + len(free) > _MAX_ENTRIES:
        return {}

    capacity = {}
    for name in sorted(free):
        # Leave out a count of 0. A claim that was allocated just before its VFs failed would consume more than that,
        # and the scheduler would then allocate nothing more of the whole device.
        if total := free[name] + consumed[name]:
            capacity[name] = Capacity(value=str(total), policy=_ONLY_IF_REQUESTED)
    return {counter.name: Amendment(attributes={VfCount.ATTRIBUTE: True}, capacity=capacity)}


def _free(request: AmendDevices) -> Counter[str]:
    """Count what a new claim could get. Each of the node's resources has an entry."""
    free = Counter[str]()
    for device in (*request.devices.values(), *request.others.values()):
        resource = device.attributes.get("resourceName")
        if not isinstance(resource, str):
            continue
        name = VfCount.capacity(resource)
        free.setdefault(name, 0)
        if any(taint.effect != "None" for taint in device.taints):
            continue
        if device.allow_multiple_allocations:
            free[name] += _UNLIMITED
        elif device.name not in request.in_use:
            free[name] += 1
    return free
