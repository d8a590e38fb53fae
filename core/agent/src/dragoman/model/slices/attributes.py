"""Adds the agent's own attributes to a device, and cuts or drops those that a ResourceSlice could not hold."""

from collections.abc import Callable, Collection, Mapping

from dragoman.model.slices.limits import VALUES_PER_DEVICE, cut, is_qualified_name, is_semver
from dragoman_hookspecs import AttributeValue, Version

type Warn = Callable[[str, str], None]
"""Receives what was changed and why."""

CORE_ATTRIBUTES = ("deviceManager", "pool")
"""Attributes that the agent sets, overriding a manager's values."""

_STANDARD_DOMAIN = "resource.kubernetes.io/"


def with_core_attributes(
    attributes: Mapping[str, AttributeValue], *, manager: str, pool: str | None, driver: str, warn: Warn
) -> dict[str, AttributeValue]:
    """Add ``deviceManager`` and ``pool``, overriding a manager's own of these names.

    A device without a pool gets the value "", which no pool can be named. The attribute is not left out, because a
    selector that reads a missing attribute fails, and that stops the scheduler for all nodes.
    """
    result = without_core_attributes(attributes, driver=driver)
    for name in sorted(attributes.keys() - result.keys()):
        warn(f"attribute {name}", "the name belongs to Dragoman; the manager's value was dropped")
    result["deviceManager"] = manager
    result["pool"] = pool or ""
    return result


def without_core_attributes(attributes: Mapping[str, AttributeValue], *, driver: str) -> dict[str, AttributeValue]:
    """Return the attributes without those that the agent sets, with or without the driver's domain."""
    owned = {spelling for name in CORE_ATTRIBUTES for spelling in (name, f"{driver}/{name}")}
    return {name: value for name, value in attributes.items() if name not in owned}


def fit_attributes(
    attributes: Mapping[str, AttributeValue],
    *,
    driver: str,
    room: int,
    lists: bool,
    first: Collection[str] = CORE_ATTRIBUTES,
    warn: Warn,
) -> dict[str, AttributeValue]:
    """Cut and drop until the API accepts the attributes; the result is in name order.

    ``room`` is the number of attributes that the device may have. ``lists`` is whether the cluster accepts lists.

    If there are too many attributes or values, they are kept in this order: the names in ``first``, the names in the
    domain ``resource.kubernetes.io``, the rest. Within each group, the order is by name.
    """
    valid: dict[str, AttributeValue] = {}
    for name, value in attributes.items():
        if fault := _name_fault(name, attributes, driver) or _value_fault(value, lists):
            warn(f"attribute {name}", f"dropped: {fault}")
            continue
        valid[name] = _shortened(value)
        if valid[name] != value:
            warn(f"attribute {name}", "cut to 64 bytes")

    kept: dict[str, AttributeValue] = {}
    value_count = 0
    for name in sorted(valid, key=lambda name: (name not in first, not name.startswith(_STANDARD_DOMAIN), name)):
        count = _count(valid[name])
        if len(kept) >= room or value_count + count > VALUES_PER_DEVICE:
            warn(f"attribute {name}", "dropped: the device has more attributes than the API accepts")
            continue
        kept[name] = valid[name]
        value_count += count
    return dict(sorted(kept.items()))


def _name_fault(name: str, attributes: Mapping[str, AttributeValue], driver: str) -> str:
    if not is_qualified_name(name):
        return "the name is not a C identifier of at most 32 characters, with or without a domain"
    domain, slash, bare = name.rpartition("/")
    # Selectors treat both spellings as one attribute, and which one wins is undefined.
    if slash and domain == driver and bare in attributes:
        return f"it is the same attribute as {bare}"
    return ""


def _value_fault(value: AttributeValue, lists: bool) -> str:
    if not isinstance(value, tuple):
        return _scalar_fault(value)
    if not lists:
        return "list attributes are not taken by this cluster"
    if not value:
        return "the list is empty"
    if len({type(item) for item in value}) > 1:
        return "the list holds values of different types"
    return next(filter(None, map(_scalar_fault, value)), "")


def _scalar_fault(value: bool | int | str | Version) -> str:
    match value:
        case bool() | str():
            return ""
        case int():
            return "" if -(2**63) <= value < 2**63 else "the number does not fit 64 bits"
        case Version():
            return "" if is_semver(value.text) else f"{value.text!r} is not a semantic version"
        case _:
            return f"a value of type {type(value).__name__} cannot be published"


def _shortened(value: AttributeValue) -> AttributeValue:
    if isinstance(value, str):
        return cut(value)
    if isinstance(value, tuple) and isinstance(value[0], str):
        return tuple(cut(item) for item in value if isinstance(item, str))
    return value


def _count(value: AttributeValue) -> int:
    return len(value) if isinstance(value, tuple) else 1
