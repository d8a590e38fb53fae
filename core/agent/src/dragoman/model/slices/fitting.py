"""Fits devices and counter sets to the API's limits, so that one invalid device does not invalidate its slice.

Descriptive fields are truncated or dropped. If a field that restricts use is invalid (a taint, counter, binding
condition or shared capacity), the device is left out.

To *fit* is to change a value until the API accepts it. ``Unfit`` is raised if that is impossible. A *counter set* is a
budget that several devices draw on. A *shareable* device can serve several claims at once.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from dragoman.model.slices import limits
from dragoman.model.slices.attributes import CORE_ATTRIBUTES, Warn, fit_attributes
from dragoman.model.slices.capacities import amount_error, fit_capacity
from dragoman.model.slices.limits import Server, SliceWarning, Unfit
from dragoman.model.slices.node_allocatable import fit_node_allocatable
from dragoman_hookspecs import CounterConsumption, CounterSet, Device, Taint

_EFFECTS = ("NoExecute", "NoSchedule", "None")
"""Taint effects, the most severe first."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fitted:
    """The publishable device, or None with the reason, and warnings about what was changed."""

    device: Device | None
    refusal: str = ""
    warnings: tuple[SliceWarning, ...] = ()


def fit_device(
    device: Device,
    *,
    driver: str,
    server: Server,
    sets: Mapping[str, CounterSet],
    first: Collection[str] = (),
    taint: Taint | None = None,
) -> Fitted:
    """Fit a device, which already has all its attributes, to the API's limits.

    ``sets`` are the counter sets that it may consume from. ``first`` names attributes that are kept before others.
    ``taint`` is the one for its health.
    """
    warnings: list[SliceWarning] = []

    def warn(what: str, why: str) -> None:
        warnings.append(SliceWarning(device=device.name, what=what, why=why))

    try:
        fitted = _fit(device, driver, server, {*CORE_ATTRIBUTES, *first}, warn)
        _check_counters(device.counters, sets)
        fitted = replace(fitted, taints=_fit_taints(device.taints, taint, warn))
    except Unfit as error:
        warn("not published", str(error))
        return Fitted(device=None, refusal=str(error), warnings=tuple(warnings))
    return Fitted(device=fitted, warnings=tuple(warnings))


def fit_counter_sets(sets: Iterable[CounterSet], taken: Collection[str], warn: Warn) -> dict[str, CounterSet]:
    """Return the counter sets that the API accepts, by name; ``taken`` are names that other managers have."""
    valid: dict[str, CounterSet] = {}
    for item in sets:
        fault = _counters_error(item.name, item.counters)
        if item.name in taken or item.name in valid:
            fault = "the name is used twice on this node"
        if fault:
            warn(f"counter set {item.name}", f"dropped, and with it every device that consumes from it: {fault}")
        else:
            valid[item.name] = item
    return valid


def _fit(device: Device, driver: str, server: Server, first: Collection[str], warn: Warn) -> Device:
    if not limits.is_dns_label(device.name):
        raise Unfit("the name is not a DNS label of at most 63 characters")

    # Attributes and capacities share one limit. Capacities go first, but leave room for the agent's own attributes.
    room = limits.ENTRIES_PER_DEVICE - len(CORE_ATTRIBUTES)
    capacity = fit_capacity(device.capacity, shareable=device.allow_multiple_allocations, room=room, warn=warn)
    attributes = fit_attributes(
        device.attributes,
        driver=driver,
        room=limits.ENTRIES_PER_DEVICE - len(capacity),
        lists=server.takes_lists,
        first=first,
        warn=warn,
    )
    conditions, failures = _fit_conditions(device, warn)
    return replace(
        device,
        attributes=attributes,
        capacity=capacity,
        node_allocatable=fit_node_allocatable(device.node_allocatable, capacity, warn),
        binding_conditions=conditions,
        binding_failure_conditions=failures,
    )


def _fit_conditions(device: Device, warn: Warn) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the binding conditions and the binding failure conditions without duplicates. Raises ``Unfit``."""
    declared = (device.binding_conditions, device.binding_failure_conditions)
    ready, failed = (tuple(dict.fromkeys(names)) for names in declared)
    if (ready, failed) != declared:
        warn("binding conditions", "a name stood twice and was kept once")

    if bool(ready) != bool(failed):
        raise Unfit("binding conditions and binding failure conditions need each other")
    if max(len(ready), len(failed)) > limits.BINDING_CONDITIONS:
        raise Unfit(f"it has more than {limits.BINDING_CONDITIONS} binding conditions of one kind")
    if both := sorted(set(ready) & set(failed)):
        raise Unfit(f"{both[0]} is both a binding condition and a binding failure condition")
    if bad := sorted(name for name in (*ready, *failed) if not limits.is_label_key(name)):
        raise Unfit(f"{bad[0]!r} cannot be the name of a binding condition")
    return ready, failed


def _fit_taints(taints: Collection[Taint], own: Taint | None, warn: Warn) -> tuple[Taint, ...]:
    """Sort taints by severity and drop those over the limit. ``own``, the agent's taint for health, always stays."""
    fitted = [_fit_taint(taint, warn) for taint in taints]
    fitted.sort(key=lambda taint: _EFFECTS.index(taint.effect))
    if own is not None:
        fitted.insert(0, own)

    for taint in fitted[limits.TAINTS_PER_DEVICE :]:
        warn(f"taint {taint.key}", f"dropped: a device has at most {limits.TAINTS_PER_DEVICE} taints")
    return tuple(fitted[: limits.TAINTS_PER_DEVICE])


def _fit_taint(taint: Taint, warn: Warn) -> Taint:
    if not limits.is_label_key(taint.key) or taint.effect not in _EFFECTS:
        raise Unfit(f"the taint {taint.key!r} with effect {taint.effect!r} cannot be published")
    if not limits.is_label_value(taint.value):
        warn(f"taint {taint.key}", "the value is not a label value and was emptied")
        return replace(taint, value="")
    return taint


def _check_counters(consumed: Collection[CounterConsumption], sets: Mapping[str, CounterSet]) -> None:
    names = [item.counter_set for item in consumed]
    if len(names) > limits.CONSUMPTIONS_PER_DEVICE or len(set(names)) < len(names):
        raise Unfit(f"it consumes from more than {limits.CONSUMPTIONS_PER_DEVICE} counter sets or from one twice")
    for item in consumed:
        if item.counter_set not in sets:
            raise Unfit(f"it consumes from counter set {item.counter_set}, which is not published")
        if fault := _counters_error(item.counter_set, item.counters):
            raise Unfit(f"what it consumes from counter set {item.counter_set}: {fault}")
        if missing := sorted(item.counters.keys() - sets[item.counter_set].counters.keys()):
            raise Unfit(f"counter set {item.counter_set} has no counter {missing[0]}")


def _counters_error(name: str, counters: Mapping[str, str]) -> str:
    """Return why the API would refuse a counter set with this name and these counters, or ""."""
    if not limits.is_dns_label(name):
        return "the name is not a DNS label"
    if not 0 < len(counters) <= limits.COUNTERS_PER_SET:
        return f"it needs 1 to {limits.COUNTERS_PER_SET} counters"
    for counter, value in sorted(counters.items()):
        if not limits.is_dns_label(counter):
            return f"the counter name {counter!r} is not a DNS label"
        if fault := amount_error(value):
            return f"counter {counter}: {fault}"
    return ""
