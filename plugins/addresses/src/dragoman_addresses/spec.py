"""The AddressPool object: parsing and validation. Nodes and the controller use the same rules."""

from __future__ import annotations

import functools
import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, replace

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_hookspecs import AssignedAddresses, InvalidConfig, JsonObject, Route, rules, values
from dragoman_kit import schema

API_VERSION = "dragoman.dev/v1alpha1"
POOLS = f"/apis/{API_VERSION}/addresspools"
BLOCKS = f"/apis/{API_VERSION}/addressblocks"


@dataclass(frozen=True, slots=True, kw_only=True)
class _RangeSpec:
    cidr: values.InterfaceAddress
    gateway: values.IpAddress | None = None
    exclude: tuple[values.Network, ...] = ()

    def __post_init__(self) -> None:
        # A Network would also accept an address whose prefix length was forgotten.
        if message := values.NETWORK.error(self.cidr):
            raise InvalidConfig.at("cidr", message)
        network = ipset.parse(self.cidr)
        for index, excluded in enumerate(self.exclude):
            if not ipset.overlap(ipset.parse(excluded), network):
                raise InvalidConfig.at(f"exclude[{index}]", f"is not in {self.cidr}")
        if self.gateway and not _on_link(self.gateway, network):
            raise InvalidConfig.at("gateway", f"{self.gateway} is not in {self.cidr}")


@dataclass(frozen=True, slots=True, kw_only=True)
class _RouteSpec:
    destination: values.RouteDestination
    gateway: values.IpAddress | None = None
    metric: int | None = None
    table: int | None = None

    def __post_init__(self) -> None:
        for key, number, least in (("metric", self.metric, 0), ("table", self.table, 1)):
            if number is not None and not least <= number < 2**32:
                raise InvalidConfig.at(key, f"must be between {least} and {2**32 - 1}")


@dataclass(frozen=True, slots=True, kw_only=True)
class _PoolSpec:
    ranges: tuple[_RangeSpec, ...] = ()
    routes: tuple[_RouteSpec, ...] = ()
    namespaces: tuple[str, ...] = ()
    detect_conflicts: bool = False

    def __post_init__(self) -> None:
        if not self.ranges:
            raise InvalidConfig.at("ranges", "needs at least one range")
        networks = [ipset.parse(each.cidr) for each in self.ranges]
        for index, network in enumerate(networks):
            if any(ipset.overlap(network, earlier) for earlier in networks[:index]):
                raise InvalidConfig.at(f"ranges[{index}].cidr", "overlaps an earlier range of this pool")
        for index, name in enumerate(self.namespaces):
            if message := rules.dns_label(name):
                raise InvalidConfig.at(f"namespaces[{index}]", message)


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
    """Parse one pool. Raises ``InvalidConfig`` with the paths of invalid fields."""
    try:
        pool = _pool(body["metadata"]["name"], json.dumps(_without_nulls(body.get("spec"))))
    except RecursionError:
        raise InvalidConfig.at("spec", "is nested too deeply") from None
    conditions = (body.get("status") or {}).get("conditions") or ()
    return replace(pool, low=any((each.get("type"), each.get("status")) == ("Low", "True") for each in conditions))


@functools.lru_cache(maxsize=1024)
def _pool(name: str, spec_json: str) -> Pool:
    """Cached, because a change of one pool's status has all pools read again."""
    spec = schema.decode(_PoolSpec, json.loads(spec_json), "spec")
    subnets = tuple(map(_subnet, spec.ranges))
    routes = tuple(Route(**asdict(each)) for each in spec.routes)
    for index, route in enumerate(routes):
        if not any(_applies(route, subnet) for subnet in subnets):
            message = "fits no range: the IP family must match, and a gateway (required for default) be in the range"
            raise InvalidConfig.at(f"spec.routes[{index}]", message)
    intervals = [each for subnet in subnets for each in subnet.usable.intervals]
    families = sorted({ipset.family(subnet.network.start) for subnet in subnets})
    return Pool(
        name=name,
        subnets=subnets,
        usable={key: IpSet(each for each in intervals if ipset.family(each.start) == key) for key in families},
        routes=routes,
        namespaces=spec.namespaces,
        detect_conflicts=spec.detect_conflicts,
        low=False,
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


def _subnet(entry: _RangeSpec) -> Subnet:
    network = ipset.parse(entry.cidr)
    reserved = [ipset.parse(each) for each in (*entry.exclude, entry.gateway) if each]
    # Network and broadcast address, or the subnet-router anycast address. A /31 or /127 has none (RFC 3021, 6164).
    if network.stop - network.start > 2:
        reserved += [network[:1], network[-1:]] if ipset.family(network.start) == 4 else [network[:1]]
    return Subnet(network=network, gateway=entry.gateway, usable=IpSet([network]) - IpSet(reserved))


def _without_nulls(value: object, depth: int = 3) -> object:
    """Drop null fields, as the API server does, from the spec and from the entries of its lists."""
    if depth and isinstance(value, dict):
        return {key: _without_nulls(item, depth - 1) for key, item in value.items() if item is not None}
    return [_without_nulls(item, depth - 1) for item in value] if depth and isinstance(value, list) else value
