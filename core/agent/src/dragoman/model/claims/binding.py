"""Keeps a claim from changing what its class sets for the network, the addresses or the isolation of a device.

Such a parameter has the metadata ``binding``. Unlike ``locked``, it binds a claim only if the class sets it, and unless
``allowed`` names it. With a class that has ``{vlan: 100, addressFrom: {pool: red}, mtu: 1400}``:

    the claim has          result
    vlan: 100, mtu: 1300   valid
    vlan: 0, or null       refused
    dhcp: true             refused, because it is another source of addresses
    mac: 02:00:00:00:00:01 valid, because the class sets no MAC

Releases up to 0.1.7 took these values as defaults. The errors therefore stop only a claim that was never prepared.
"""

import dataclasses
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import Kind, applicable, merge
from dragoman_hookspecs import Fault, JsonObject, Parameters, json_key, values
from dragoman_kit import schema
from dragoman_kit.json_access import list_at, object_at

BINDING: Final = "binding"
"""Key in the metadata of a parameter's field."""

ADDRESS_SOURCES: Final = ("addresses", "addressFrom", "dhcp", "inherit")
_FORWARDING: Final = (
    "forwarding",
    "interfaceSysctlIPv4.forwarding",
    "interfaceSysctlIPv6.forwarding",
    "interfaceSysctlIPv6.force_forwarding",
)
_BOUND_TOGETHER: Final[Mapping[str, Sequence[str]]] = {
    "vlan": ("vlanProtocol",),
    "vlanTrunk": ("vlan",),
    **dict.fromkeys(ADDRESS_SOURCES, ADDRESS_SOURCES),
    **dict.fromkeys(_FORWARDING, _FORWARDING),
}
"""By a parameter that the class sets, those with which a claim could get around it."""
_SAME_AS_UNSET: Final[Mapping[str, object]] = {
    "addressFrom": {},
    "dhcp": False,
    "vlan": 0,
    "vlanProtocol": "802.1Q",
}
_EMPTY: Final[Sequence[object]] = (None, [])


def violations(configs: Sequence[OpaqueConfig], request: str, kind: Kind) -> list[Fault]:
    """Return an error for each bound value that the claim changes. ``configs`` are valid entries for the request."""
    class_entries = [entry for entry in configs if entry.source == "FromClass"]
    if len(class_entries) in (0, len(configs)):
        return []
    of_class, merged = (_comparable(entries, request, kind) for entries in (class_entries, configs))
    allowed = [name for entry in class_entries for name in object_at(entry.parameters, "allowed")]

    # By the name of each bound parameter, the parameter of the class that binds it.
    bound_by = {name: name for name in names(kind.own) if _is_set(of_class, name)}
    for name, others in _BOUND_TOGETHER.items():
        if _is_set(of_class, name) and (name not in ADDRESS_SOURCES or of_class[name]):
            bound_by = dict.fromkeys(others, name) | bound_by

    faults = []
    for changed in policy.changes(of_class, merged):
        name = next((name for name in bound_by if policy.covered(changed, [name])), "")
        if not name or policy.covered(changed, allowed):
            continue
        if bound_by[name] == name:
            cause = "is set by the device class and cannot be changed by the claim"
        elif name in _SAME_AS_UNSET and merged.get(name) == _SAME_AS_UNSET[name]:
            continue
        else:
            cause = f"cannot be set by the claim, because the device class sets {bound_by[name]}"
        faults.append(Fault(name, f"{cause}; remove it from the claim, or list {name} under allowed in the class"))
    return list(dict.fromkeys(faults))


def names(*classes: type | None) -> list[str]:
    """Return the binding parameters among the common ones and those of ``classes``."""
    return list(dict.fromkeys(key for cls in (Parameters, *classes) if cls for key in binding_keys(cls)))


def binding_keys(cls: Any) -> list[str]:
    """Return the keys of a class's own fields that are binding; none for another type than a dataclass."""
    fields = dataclasses.fields(cls) if dataclasses.is_dataclass(cls) else ()
    return [json_key(field.name) for field in fields if field.metadata.get(BINDING)]


def empty_values(entry: Mapping[str, Any], kinds: Iterable[Kind], locked_plugins: Collection[str]) -> Iterator[Fault]:
    """Yield an error for each null or empty list in a class's entry that allows more than a value in its place would.

    ``kinds`` are those that its devices may have. ``locked_plugins`` are the link plugins that bind a claim.
    """
    own = [kind.own for kind in kinds if kind.own]
    rule_keys = policy.KEYS.difference(*map(schema.keys, own))
    yield from policy.widening_nulls(entry, rule_keys)

    paths: list[tuple[str, ...]] = [("locked",)] if "locked" in rule_keys else []
    paths += [(link_plugins.KEY,), *((link_plugins.KEY, type_) for type_ in locked_plugins)]
    for key in names(*own):
        if not _is_replaced(entry, key):
            inner = binding_keys(next(iter(schema.types_at(policy.schema_for(key, [*own, Parameters]), [key]))))
            paths += [(key,), *((key, name) for name in inner)]

    for *parents, key in paths:
        parent = object_at(entry, *parents)
        if key in parent and parent[key] in (*_EMPTY, ""):
            yield schema.empty_error(schema.dotted([*parents, key]), parent[key])


def _is_replaced(entry: Mapping[str, Any], key: str) -> bool:
    """Return whether an entry restricts a parameter in another way, so that an empty value for it lifts nothing."""
    if values.BOOLEAN.normalise(object_at(entry, "allowed", key).get("required")) is True:
        return True
    uses_dhcp = values.BOOLEAN.normalise(entry.get("dhcp")) is True
    return key in ADDRESS_SOURCES and bool(entry.get("addresses") or entry.get("addressFrom") or uses_dhcp)


def _comparable(entries: Sequence[OpaqueConfig], request: str, kind: Kind) -> JsonObject:
    """Return the normalised parameters of the entries. Of ``inherit``, only the addresses are kept."""
    parameters = applicable(merge(entries, entries[0].driver, request, kind.keys), kind)
    return parameters | {"inherit": ["addresses"] if "addresses" in list_at(parameters, "inherit") else []}


def _is_set(parameters: JsonObject, name: str) -> bool:
    *parents, key = name.split(".")
    return object_at(parameters, *parents).get(key) not in (*_EMPTY, {})
