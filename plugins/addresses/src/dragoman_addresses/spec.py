"""The AddressPool object: parsing and validation. Nodes and the controller use the same rules."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any, TypeVar

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_hookspecs import AssignedAddresses, InvalidConfig, JsonObject, Route, rules

API_VERSION = "dragoman.dev/v1alpha1"
POOLS = f"/apis/{API_VERSION}/addresspools"
BLOCKS = f"/apis/{API_VERSION}/addressblocks"

_T = TypeVar("_T")
_TYPE_NAMES = {str: "a string", list: "a list", dict: "a mapping", bool: "true or false", int: "a whole number"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Subnet:
    """One entry of ``spec.ranges``. ``usable`` omits the exclusions, the gateway and the reserved addresses."""

    network: range
    gateway: str | None
    usable: IpSet


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """A valid pool. ``usable`` is keyed by IP family. ``low``: the controller reports few unclaimed addresses."""

    name: str
    subnets: tuple[Subnet, ...]
    usable: Mapping[int, IpSet]
    routes: tuple[Route, ...]
    namespaces: tuple[str, ...]
    detect_conflicts: bool
    low: bool

    def configuration(self, addresses: Iterable[int]) -> AssignedAddresses:
        """Return the addresses with their prefix lengths, and the routes that apply to their subnets."""
        texts, routes = [], []
        for address in addresses:
            subnet = next(each for each in self.subnets if address in each.network)
            texts.append(f"{ipset.ip(address)}/{ipset.prefix_length(subnet.network)}")
            applying = (route for route in self.routes if _applies(route, subnet))
            routes += [replace(route, gateway=route.gateway or subnet.gateway) for route in applying]
        return AssignedAddresses(addresses=tuple(texts), routes=tuple(routes), detect_conflicts=self.detect_conflicts)


@dataclass(frozen=True, slots=True)
class RefusedPool:
    """A pool that serves no claim; reason and message are those of its ``Ready`` condition."""

    reason: str
    message: str


def read_pools(objects: Iterable[JsonObject]) -> dict[str, Pool | RefusedPool]:
    """Return all pools by name. Of two pools with a usable address in common, the newer one is refused."""
    pools: dict[str, Pool | RefusedPool] = {}
    for each in sorted(objects, key=_age):
        name = each["metadata"]["name"]
        try:
            pool = read_pool(each)
        except InvalidConfig as error:
            pools[name] = RefusedPool("InvalidSpec", str(error))
        else:
            pools[name] = _overlap(pool, (older for older in pools.values() if isinstance(older, Pool))) or pool
    return pools


def read_pool(body: JsonObject) -> Pool:
    """Parse one pool. Raises ``InvalidConfig`` with the path of the first invalid field."""
    spec = _mapping("spec", body.get("spec"), ("ranges", "routes", "namespaces", "detectConflicts"))
    subnets = _each("spec.ranges", spec.get("ranges"), _subnet)
    if not subnets:
        raise InvalidConfig.at("spec.ranges", "needs at least one range")
    for index, subnet in enumerate(subnets):
        if any(ipset.overlap(subnet.network, earlier.network) for earlier in subnets[:index]):
            raise InvalidConfig.at(f"spec.ranges[{index}].cidr", "overlaps an earlier range of this pool")
    routes = _each("spec.routes", spec.get("routes"), _route)
    for index, route in enumerate(routes):
        if not any(_applies(route, subnet) for subnet in subnets):
            message = "fits no range: the IP family must match, and a gateway (required for default) be in the range"
            raise InvalidConfig.at(f"spec.routes[{index}]", message)
    intervals = [each for subnet in subnets for each in subnet.usable.intervals]
    families = sorted({ipset.family(subnet.network.start) for subnet in subnets})
    conditions = (body.get("status") or {}).get("conditions") or ()
    return Pool(
        name=body["metadata"]["name"],
        subnets=subnets,
        usable={key: IpSet(each for each in intervals if ipset.family(each.start) == key) for key in families},
        routes=routes,
        namespaces=_each("spec.namespaces", spec.get("namespaces"), lambda at, name: _text(at, name, rules.dns_label)),
        detect_conflicts=_typed("spec.detectConflicts", spec.get("detectConflicts", False), bool),
        low=any((each.get("type"), each.get("status")) == ("Low", "True") for each in conditions),
    )


def _age(body: JsonObject) -> tuple[str, bool, str]:
    # Timestamps count whole seconds. Within one second, a pool that was already accepted is the older one.
    accepted = bool((body.get("status") or {}).get("size"))
    return body["metadata"].get("creationTimestamp", ""), not accepted, body["metadata"]["name"]


def _overlap(pool: Pool, older: Iterable[Pool]) -> RefusedPool | None:
    for other in older:
        for family, usable in pool.usable.items():
            if common := usable - (usable - other.usable.get(family, IpSet())):
                where = f"it overlaps the older pool {other.name} at {ipset.ip(common.nth(0))}"
                return RefusedPool("Overlap", f"{where}; change a range or exclude the common addresses")
    return None


def _applies(route: Route, subnet: Subnet) -> bool:
    ipv6 = ipset.family(subnet.network.start) == 6
    if route.destination != "default" and (":" in route.destination) != ipv6:
        return False
    if route.gateway:
        return _on_link(route.gateway, subnet.network)
    return route.destination != "default" or subnet.gateway is not None


def _on_link(gateway: str, network: range) -> bool:
    address = ipset.number(gateway)
    both_ipv6 = ipset.family(address) == ipset.family(network.start) == 6
    return address in network or (both_ipv6 and ipset.ip(address).is_link_local)


def _subnet(path: str, value: object) -> Subnet:
    entry = _mapping(path, value, ("cidr", "gateway", "exclude"))
    network = _network(f"{path}.cidr", _text(f"{path}.cidr", entry.get("cidr"), rules.interface_address))
    reserved = list(_each(f"{path}.exclude", entry.get("exclude"), _network))
    for index, excluded in enumerate(reserved):
        if not ipset.overlap(excluded, network):
            raise InvalidConfig.at(f"{path}.exclude[{index}]", f"is not in {ipset.cidr(network)}")
    if (gateway := entry.get("gateway")) is not None:
        if not _on_link(_text(f"{path}.gateway", gateway, rules.ip_address), network):
            raise InvalidConfig.at(f"{path}.gateway", f"{gateway} is not in {ipset.cidr(network)}")
        reserved.append(ipset.parse(gateway))
    # Network and broadcast address, or the subnet-router anycast address. A /31 or /127 has none (RFC 3021, 6164).
    if network.stop - network.start > 2:
        reserved += [network[:1], network[-1:]] if ipset.family(network.start) == 4 else [network[:1]]
    return Subnet(network=network, gateway=gateway, usable=IpSet([network]) - IpSet(reserved))


def _route(path: str, value: object) -> Route:
    entry = _mapping(path, value, ("destination", "gateway", "metric", "table"))
    _text(f"{path}.destination", entry.get("destination"), rules.route_destination)
    if "gateway" in entry:
        _text(f"{path}.gateway", entry["gateway"], rules.ip_address)
    for key, least in (("metric", 0), ("table", 1)):
        if not least <= _typed(f"{path}.{key}", entry.get(key, least), int) < 2**32:
            raise InvalidConfig.at(f"{path}.{key}", f"must be between {least} and {2**32 - 1}")
    return Route(**entry)


def _network(path: str, value: object) -> range:
    text = _typed(path, value, str)
    try:
        return ipset.parse(text)
    except ValueError as error:
        raise InvalidConfig.at(path, str(error)) from None


def _each(path: str, values: object, read: Callable[[str, object], _T]) -> tuple[_T, ...]:
    items = [] if values is None else _typed(path, values, list)
    return tuple(read(f"{path}[{index}]", value) for index, value in enumerate(items))


def _mapping(path: str, value: object, keys: tuple[str, ...]) -> dict[str, Any]:
    mapping = _typed(path, value, dict)
    if unknown := [key for key in mapping if key not in keys]:
        raise InvalidConfig.at(f"{path}.{unknown[0]}", f"is not a known field; known are {', '.join(keys)}")
    return {key: item for key, item in mapping.items() if item is not None}


def _text(path: str, value: object, rule: Callable[[str], str | None]) -> str:
    text = _typed(path, value, str)
    if message := rule(text):
        raise InvalidConfig.at(path, message)
    return text


def _typed(path: str, value: object, kind: type[_T]) -> _T:
    if type(value) is not kind:
        raise InvalidConfig.at(path, "is required" if value is None else f"must be {_TYPE_NAMES[kind]}")
    return value
