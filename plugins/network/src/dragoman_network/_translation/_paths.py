"""Maps the path of an error in a generated object back to the field of the Network that the user wrote."""

import re
from collections.abc import Iterable
from typing import Final

from dragoman_hookspecs import Fault
from dragoman_network._translation import _addresses
from dragoman_network.spec import ENTRY_LISTS, NetworkSpec

_SHORT_FORMS: Final = ("vlan", "mtu", "dhcp", "routes", "podIfName", "namespaces", "namespaceSelector", "allowed")
"""The parameters whose errors have the same path in the Network's ``spec``."""
_ENTRY_PATH: Final = re.compile(r"spec\.spec\.deviceManagerConfigs\.[^.]+\.[^.\[]+(?:\[\d+\]\.?(?P<within>.*))?")
_ENTRY_FIELDS: Final = {
    "parentIfName": "parent",
    "ifName": "parent",
    "vlans": "vlan",
    "vfCount": "vfCount",
    "mtu": "mtu",
}


def source_path(spec: NetworkSpec, kind: str, path: str) -> str:
    """Return the path in the Network for a path in its object of this kind."""
    return {"AddressPool": _pool_path, "ConfigFragment": _fragment_path, "DeviceClass": _class_path}[kind](spec, path)


def in_network(spec: NetworkSpec, kind: str, faults: Iterable[Fault]) -> list[Fault]:
    """Return the errors of a generated object as those of the Network."""
    return list(dict.fromkeys(Fault(source_path(spec, kind, fault.path), fault.message) for fault in faults))


def parameter_path(spec: NetworkSpec, path: str) -> str:
    """Return the path in the Network from which a parameter of its class comes."""
    # One route of the Network can become two in the class.
    routes = {
        f"routes[{made}]": f"routes[{written}]" for made, (written, _) in enumerate(_addresses.class_routes(spec))
    }
    key, dot, rest = path.partition(".")
    if key == "addressFrom" and spec.has_ranges:
        return "spec.ranges" if spec.ranges else "spec.groups"
    if key == "locked":
        return "spec.allowed"
    where = routes.get(key) or (key if key.partition("[")[0] in _SHORT_FORMS else f"parameters.{key}")
    return f"spec.{where}{dot}{rest}" if key else "spec"


def _first_key(path: str) -> str:
    return path.partition(".")[0].partition("[")[0]


def _class_path(spec: NetworkSpec, path: str) -> str:
    if path.startswith("spec.selectors"):
        return "spec.type"
    return parameter_path(spec, path.partition(".parameters.")[2])


def _pool_path(spec: NetworkSpec, path: str) -> str:
    within = path.removeprefix("spec.")
    if _first_key(within) in spec.address_pool:
        return f"spec.addressPool.{within}"
    item, dot, field = within.partition(".")
    routes = {f"routes[{made}]": written for made, (written, _) in enumerate(_addresses.pool_routes(spec))}
    if item in routes:
        return f"spec.routes[{routes[item]}]{dot}{field}"
    if _first_key(within) != "ranges":
        return path

    ranges = {f"ranges[{index}]": each.path for index, each in enumerate(spec.placed_ranges())}
    one_range = f"spec.{ranges.get(item, item if spec.ranges else 'groups')}"
    gateways = f"{one_range.rpartition('ranges')[0]}gateways"
    return {"gateway": gateways, "exclude": "spec.exclude"}.get(_first_key(field), one_range)


def _fragment_path(spec: NetworkSpec, path: str) -> str:
    if not (match := _ENTRY_PATH.fullmatch(path)):
        return path if path.startswith("spec.nodeSelector") else "spec.type"
    if (within := match["within"]) is None:
        return "spec.entryList" if spec.entry_list else "spec.type"

    key = _first_key(within)
    if key not in spec.entry:
        # A plugin's manager gets only the parent and the selectors from the Network's own fields.
        if key in _ENTRY_FIELDS and (key == "parentIfName" or spec.type in ENTRY_LISTS):
            return f"spec.{_ENTRY_FIELDS[key]}"
        if key in ("selectors", "pfs"):
            return f"spec.selectors{within.removeprefix(key)}" if spec.selectors else "spec.parent"
        if spec.type == "netdev" and spec.selectors and key in spec.selectors[0]:
            return f"spec.selectors[0].{within}"
    return f"spec.entry.{within}" if within else "spec.entry"
