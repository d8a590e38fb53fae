"""Attributes that the settings add to the devices of a pool: fixed, or from the node's labels."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Literal

from dragoman.model.slices import limits
from dragoman.model.slices.attributes import CORE_ATTRIBUTES, Warn
from dragoman_hookspecs import AttributeValue, Device, Fault, InvalidConfig, Version
from dragoman_hookspecs.values import BOOLEAN

_MAX_PER_POOL = limits.ENTRIES_PER_DEVICE - len(CORE_ATTRIBUTES)
_TYPE_OF = {str: "string", int: "int", bool: "bool"}
_EXPECTED = {
    "string": f"text of at most {limits.STRING_BYTES} bytes",
    "int": "an integer of 64 bits",
    "bool": "true or false",
    "version": "a semantic version such as 1.2.3",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolAttribute:
    """One attribute. Give either ``value`` or ``fromNodeLabel``."""

    value: bool | int | str | None = None
    """A fixed value."""
    from_node_label: str | None = None
    """Key of the node label that has the value. A node without that label leaves the attribute out."""
    type: Literal["string", "int", "bool", "version"] | None = None
    """How text is read; by default as a string. Attributes match only if they have the same type."""

    def __post_init__(self) -> None:
        has_value = self.value is not None
        has_label = self.from_node_label is not None
        if has_value == has_label:
            raise InvalidConfig.at("", "needs either value or fromNodeLabel")
        if self.from_node_label is not None and not limits.is_label_key(self.from_node_label):
            raise InvalidConfig.at("fromNodeLabel", f"{self.from_node_label!r} is not the key of a label")
        try:
            self.resolve(labels={})  # checks a fixed value
        except ValueError as error:
            raise InvalidConfig.at("value", str(error)) from None

    def resolve(self, labels: Mapping[str, str]) -> AttributeValue | None:
        """Return the value, or None if the label is missing. Raises ``ValueError`` if it is not of the type."""
        written = self.value if self.from_node_label is None else labels.get(self.from_node_label)
        if written is None:
            return None

        type_ = self.type or _TYPE_OF[type(written)]
        value = _parse(str(written).lower() if isinstance(written, bool) else str(written), type_)
        if value is None:
            raise ValueError(f"must be {_EXPECTED[type_]}, is {written!r}")
        return value


def name_faults(attributes: Mapping[str, PoolAttribute], driver: str) -> Iterator[Fault]:
    """Yield the errors in the names of one pool's attributes. The paths are relative to the pool."""
    if len(attributes) > _MAX_PER_POOL:
        yield Fault("attributes", f"has {len(attributes)} entries, but a device has room for {_MAX_PER_POOL} at most")
    for name in attributes:
        path, bare = f'attributes["{name}"]', name.removeprefix(f"{driver}/")
        if not limits.is_qualified_name(name):
            rule = "up to 32 letters, digits and underscores, not beginning with a digit"
            yield Fault(path, f"the name must be {rule}, with or without a domain such as example.com/")
        elif bare in CORE_ATTRIBUTES:
            yield Fault(path, "Dragoman sets this attribute itself; choose another name")
        elif bare != name and bare in attributes:
            yield Fault(path, f"is the same attribute as {bare}, because {driver} is the driver's name")


def with_pool_attributes(
    device: Device, wanted: Mapping[str, PoolAttribute], *, labels: Mapping[str, str], driver: str, warn: Warn
) -> Device:
    """Add a pool's attributes. They never replace one that the device has, nor crowd it out."""
    attributes = dict(device.attributes)
    added = []
    for name, attribute in sorted(wanted.items()):
        bare = name.removeprefix(f"{driver}/")
        try:
            value = attribute.resolve(labels)
        except ValueError as error:
            warn(f"attribute {name}", f"left out: node label {attribute.from_node_label} {error}")
            continue
        if value is None:
            continue

        if bare in attributes or f"{driver}/{bare}" in attributes:
            warn(f"attribute {name}", "the pool's value is ignored: the device has an attribute of this name")
        elif _is_full(attributes, len(device.capacity)):
            warn(f"attribute {name}", "left out: the device has as many attributes as the API accepts")
        else:
            attributes[name] = value
            added.append(name)
    return replace(device, attributes=attributes, pool_attributes=tuple(added))


def own_attributes(device: Device) -> Mapping[str, AttributeValue]:
    """Return the manager's attributes. A device from the ledger also has those that its pool added at prepare."""
    return {name: value for name, value in device.attributes.items() if name not in device.pool_attributes}


def _parse(text: str, type_: str) -> AttributeValue | None:
    match type_:
        case "int":
            return int(text) if re.fullmatch("-?[0-9]{1,63}", text) and -(2**63) <= int(text) < 2**63 else None
        case "bool":
            return None if BOOLEAN.error(text) else BOOLEAN.parse(text)
        case "version":
            return Version(text) if limits.is_semver(text) else None
    return text if limits.cut(text) == text else None  # ``cut`` shortens what is too long for an attribute.


def _is_full(attributes: Mapping[str, AttributeValue], capacities: int) -> bool:
    values = sum(len(value) if isinstance(value, tuple) else 1 for value in attributes.values())
    return len(attributes) + capacities >= limits.ENTRIES_PER_DEVICE or values >= limits.VALUES_PER_DEVICE
