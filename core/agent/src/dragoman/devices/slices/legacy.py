"""Rearranges a pool for Kubernetes 1.34 and older, where a counter set must be in the slice of its devices."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from dragoman.model.slices.limits import SliceWarning
from dragoman.model.slices.slice import DEVICES_PER_SLICE, SliceSpec
from dragoman_hookspecs import CounterSet, Device

LAST_RELEASE = (1, 34)

# k8s.io/api v0.34, resource/v1/types.go
_TAINTS_PER_DEVICE = 4
_SHARED_COUNTERS_PER_SLICE = 32
_CONSUMED_COUNTERS_PER_SLICE = 1024


def rearrange(slices: Sequence[SliceSpec]) -> tuple[list[SliceSpec], list[SliceWarning]]:
    """Return slices within the old limits, and a warning for everything left out.

    A device that does not fit is left out whole: without its counters the scheduler would overcommit it.
    """
    warnings: list[SliceWarning] = []
    trimmed = [[_trim_taints(device, warnings) for device in spec.devices] for spec in slices]

    # Devices without counters stay in their slices.
    plain = [tuple(device for device in devices if not device.counters) for devices in trimmed]
    result = [SliceSpec(devices=devices) for devices in plain if devices]

    # The others get one slice for each group of counter sets.
    consumers = sorted((device for devices in trimmed for device in devices if device.counters), key=lambda d: d.name)
    sets = {counter_set.name: counter_set for spec in slices for counter_set in spec.counter_sets}
    for names in _connected_sets(consumers):
        counter_sets = tuple(sets[name] for name in names)
        members = (device for device in consumers if device.counters[0].counter_set in names)
        if fitting := _fit(members, counter_sets, warnings):
            result.append(SliceSpec(devices=fitting, counter_sets=counter_sets))
    return result, warnings


def _trim_taints(device: Device, warnings: list[SliceWarning]) -> Device:
    """Keep the first taints: the model sorts the health taint and the strongest effects to the front."""
    why = f"Kubernetes before 1.35 allows {_TAINTS_PER_DEVICE}"
    for taint in device.taints[_TAINTS_PER_DEVICE:]:
        what = f"taint {taint.key} is left out"
        warnings.append(SliceWarning(device=device.name, what=what, why=why))
    return replace(device, taints=device.taints[:_TAINTS_PER_DEVICE])


def _connected_sets(devices: Iterable[Device]) -> list[list[str]]:
    """Group the counter sets that have to share a slice because one device consumes from several."""
    groups: list[set[str]] = []
    for device in devices:
        names = {consumed.counter_set for consumed in device.counters}
        merged = names.union(*(group for group in groups if group & names))
        groups = [*(group for group in groups if not group & names), merged]
    return sorted(sorted(group) for group in groups)


def _fit(devices: Iterable[Device], sets: Sequence[CounterSet], warnings: list[SliceWarning]) -> tuple[Device, ...]:
    """Return the devices that fit into one slice with these counter sets, and add a warning for each other device."""
    shared = sum(len(counter_set.counters) for counter_set in sets)
    kept: list[Device] = []
    consumed = 0
    for device in devices:
        consumed += sum(len(entry.counters) for entry in device.counters)
        if shared > _SHARED_COUNTERS_PER_SLICE:
            limit = f"{_SHARED_COUNTERS_PER_SLICE} shared counters"
        elif consumed > _CONSUMED_COUNTERS_PER_SLICE:
            limit = f"{_CONSUMED_COUNTERS_PER_SLICE} consumed counters"
        elif len(kept) == DEVICES_PER_SLICE:
            limit = f"{DEVICES_PER_SLICE} devices"
        else:
            kept.append(device)
            continue
        why = (
            f"device {device.name} is not published: before Kubernetes 1.35 it must share a slice with counter set "
            f"{device.counters[0].counter_set}, and a slice holds at most {limit}"
        )
        warnings.append(SliceWarning(why=why))
    return tuple(kept)
