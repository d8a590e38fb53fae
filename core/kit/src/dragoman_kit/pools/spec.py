"""Parses and validates the ``spec`` of an AddressPool. Its addresses become the numbers of ``ipset``."""

import ipaddress
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Annotated, NamedTuple

from dragoman_hookspecs import InvalidConfig, JsonObject, Route, rules, values
from dragoman_kit import schema
from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_kit.namespace_access import selector_error
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import FixedItem, FixedSpec, read_items
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.overlap import Footprint

__all__ = [
    "PoolSpec",
    "RangeSpec",
    "RouteSpec",
    "Subnet",
    "ValidSpec",
    "WhereaboutsSpec",
    "is_on_link_default",
    "network_named",
    "read_spec",
    "routes_in",
    "usable_ranges",
]


def network_named(name: str) -> str:
    """Return a network's internal name. That of the default network, which people write as ``default``, is empty."""
    return "" if name == "default" else name


def _without_host_bits(text: str) -> str:
    return str(ipaddress.ip_network(text, strict=False))


def _exclusion(text: str) -> str:
    """Return an entry of ``exclude`` in its canonical form. Raises ``ValueError``."""
    if "/" in text:
        return _without_host_bits(text)
    text = text.replace(" ", "")
    ipset.parse(text)  # only to check it
    return text


_IP = values.IP_ADDRESS.pattern
_SUBNET = replace(values.INTERFACE_ADDRESS, expected="a subnet such as 192.0.2.0/24", convert=_without_host_bits)
_EXCLUSION = values.Format(
    expected="an address, a network, or a range in ascending order such as 192.0.2.1-192.0.2.9",
    pattern=f"{_IP}(/[0-9]+| ?- ?{_IP})?",
    convert=_exclusion,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class RangeSpec:
    """An entry of ``spec.ranges``, as it is written."""

    cidr: Annotated[str, _SUBNET]
    start: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    end: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    gateway: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    exclude: tuple[Annotated[str, _EXCLUSION], ...] = field(default=(), metadata=schema.NOT_EMPTY)
    group: tuple[str, ...] = field(default=(), metadata=schema.NOT_EMPTY)
    """The values of the label ``groupBy`` on the nodes that assign from it. Without any, all other nodes do."""

    @classmethod
    def if_empty(cls, rest: JsonObject) -> JsonObject:
        """Read the other keys. ``Pool.empty_values`` keeps the pool from serving new claims."""
        return rest

    def __post_init__(self) -> None:
        subnet = ipset.parse(self.cidr)
        for key, address in (("start", self.start), ("end", self.end)):
            if address and ipset.number(address) not in subnet:
                raise InvalidConfig.at(key, f"{address} is not in {self.cidr}")
        if not self.bounds():
            raise InvalidConfig.at("end", f"{self.end} is before the start, {self.start}")
        for index, excluded in enumerate(self.exclude):
            if not ipset.overlap(ipset.parse(excluded), subnet):
                raise InvalidConfig.at(f"exclude[{index}]", f"is not in {self.cidr}")
        if self.gateway and not _on_link(self.gateway, subnet):
            raise InvalidConfig.at("gateway", f"{self.gateway} is not in {self.cidr}")

    def bounds(self, network: str = "") -> range:
        """Return the addresses from ``start`` to ``end``, numbered on a network."""
        subnet = ipset.parse(self.cidr, network)
        start = ipset.number(self.start, network) if self.start else subnet.start
        stop = ipset.number(self.end, network) + 1 if self.end else subnet.stop
        return range(start, stop)


@dataclass(frozen=True, slots=True, kw_only=True)
class RouteSpec:
    """An entry of ``spec.routes``."""

    destination: values.RouteDestination
    gateway: values.IpAddress | None = None
    metric: int | None = None
    table: int | None = None

    def __post_init__(self) -> None:
        for key, number, least in (("metric", self.metric, 0), ("table", self.table, 1)):
            if number is not None and not least <= number < 2**32:
                raise InvalidConfig.at(key, f"must be between {least} and {2**32 - 1}")


@dataclass(frozen=True, slots=True, kw_only=True)
class WhereaboutsSpec:
    """A pool's ``spec.whereabouts``: how it shares its ranges with the IPAM plugin whereabouts."""

    network_name: str = ""
    """The ``network_name`` in whereabouts' configuration."""
    namespace: str = ""
    """The namespace of whereabouts' IPPool objects."""

    def __post_init__(self) -> None:
        if self.namespace and (message := rules.dns_label(self.namespace)):
            raise InvalidConfig.at("namespace", message)


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolSpec:
    """An AddressPool's ``spec``, as it is written."""

    ranges: tuple[RangeSpec, ...] = ()
    group_by: str = ""
    routes: tuple[RouteSpec, ...] = ()
    namespaces: tuple[str, ...] = field(default=(), metadata=schema.NOT_EMPTY)
    namespace_selector: LabelSelector | None = field(default=None, metadata=schema.NOT_NULL)
    detect_conflicts: bool = False
    network: str = ""
    allow_overlap: bool = False
    stable: bool = False
    fixed: tuple[FixedSpec, ...] = ()
    whereabouts: WhereaboutsSpec | None = field(default=None, metadata=schema.NOT_NULL)

    @classmethod
    def if_empty(cls, rest: JsonObject) -> JsonObject:
        """Read the other keys. ``Pool.empty_values`` keeps the pool from serving new claims."""
        return rest

    def __post_init__(self) -> None:
        if not self.ranges:
            raise InvalidConfig.at("ranges", "needs at least one range")

        all_bounds = [entry.bounds() for entry in self.ranges]
        for index, bounds in enumerate(all_bounds):
            for position, earlier in enumerate(all_bounds[:index]):
                if ipset.overlap(bounds, earlier):
                    where = f"overlaps ranges[{position}] at {ipset.ip(max(bounds.start, earlier.start))}"
                    raise InvalidConfig.at(f"ranges[{index}].cidr", f"{where}; separate them with start and end")

        if self.network and (message := rules.dns_label(self.network)):
            raise InvalidConfig.at("network", message)
        for index, name in enumerate(self.namespaces):
            if message := rules.dns_label(name):
                raise InvalidConfig.at(f"namespaces[{index}]", message)
        if message := selector_error(self.namespace_selector):
            raise InvalidConfig.at("namespaceSelector", message)
        self._check_groups()

    def _check_groups(self) -> None:
        grouped = [index for index, entry in enumerate(self.ranges) if entry.group]
        if not grouped:
            if self.group_by:
                raise InvalidConfig.at("groupBy", "needs a range with a group")
            return
        if not self.group_by:
            raise InvalidConfig.at("groupBy", f"is required for ranges[{grouped[0]}].group: the key of a node label")
        if self.stable or self.fixed:
            why = "cannot be combined with groups, because the scheduler may choose a node that lacks the address"
            raise InvalidConfig.at("stable" if self.stable else "fixed", why)
        for index in grouped:
            try:
                LabelRequirement(key=self.group_by, operator="In", values=self.ranges[index].group)
            except InvalidConfig as error:
                fault = error.faults[0]
                raise InvalidConfig.at(
                    "groupBy" if fault.path == "key" else f"ranges[{index}].group", fault.message
                ) from None


@dataclass(frozen=True, slots=True, kw_only=True)
class Subnet:
    """One entry of ``spec.ranges``, with its addresses as numbers."""

    network: range
    """All addresses of its ``cidr``."""
    bounds: range
    """The addresses from its ``start`` to its ``end``."""
    gateway: str | None
    usable: IpSet
    """``bounds`` without ``withheld``."""
    withheld: IpSet
    """The exclusions, gateways and fixed addresses, and the network and broadcast address."""
    group: frozenset[str] = frozenset()
    """The values of the pool's label ``groupBy`` on the nodes that assign from it."""

    @property
    def family(self) -> int:
        """4 or 6."""
        return ipset.family(self.network.start)


class ValidSpec(NamedTuple):
    """A valid ``spec``, and what follows from it."""

    spec: PoolSpec
    routes: tuple[Route, ...]
    gateways: frozenset[int]
    """Those of its ranges and routes."""
    subnets: tuple[Subnet, ...]
    fixed: tuple[FixedItem, ...]
    fixed_addresses: IpSet

    def footprint(self, name: str, *, of_network: bool, retired: bool = False) -> Footprint:
        """Return what the search for overlaps needs to know of the pool with this name."""
        ranges = usable_ranges(self.subnets, self.fixed_addresses)
        return Footprint(name, ranges, self.spec.allow_overlap, of_network, retired, self.fixed_addresses)


def usable_ranges(subnets: Sequence[Subnet], fixed: IpSet) -> tuple[IpSet, ...]:
    """Return the usable addresses of each range that has some, and the ``fixed`` ones of each subnet."""
    usable = [subnet.usable for subnet in subnets]
    # One set of both IP families would span the addresses of all other pools, which makes comparing them slow.
    of_subnets = [fixed.within(network) for network in dict.fromkeys(subnet.network for subnet in subnets)]
    return tuple(filter(None, (*usable, *of_subnets)))


def read_spec(written: object) -> ValidSpec:
    """Parse a pool's ``spec``. Raises ``InvalidConfig`` with the paths of invalid fields."""
    spec = schema.decode(PoolSpec, _without_nulls(written), "spec")
    spec = replace(spec, network=network_named(spec.network))
    routes = tuple(Route(**asdict(entry)) for entry in spec.routes)
    named = (*(entry.gateway for entry in spec.ranges), *(route.gateway for route in routes))
    gateways = frozenset(ipset.number(gateway, spec.network) for gateway in named if gateway)
    hosts = IpSet(_hosts(ipset.parse(entry.cidr, spec.network)) for entry in spec.ranges if spec.fixed)
    items = read_items(spec.fixed, hosts, spec.network)
    fixed = IpSet.of(address for item in items for slot in item.slots for address in slot.addresses)
    taken = (*IpSet.of(gateways).intervals, *fixed.intervals)
    subnets = tuple(_subnet(entry, spec.network, taken) for entry in spec.ranges)

    for index, route in enumerate(routes):
        if not any(_applies(route, subnet, subnets) for subnet in subnets):
            raise InvalidConfig.at(f"spec.routes[{index}]", _why_unused(route, subnets))
    return ValidSpec(spec, routes, gateways, subnets, items, fixed)


def routes_in(subnet: Subnet, routes: Iterable[Route], subnets: Sequence[Subnet]) -> list[Route]:
    """Return what a pod in ``subnet`` gets of the ``routes`` of a pool with these ``subnets``."""
    return [_in_subnet(route, subnet) for route in routes if _applies(route, subnet, subnets)]


def _of_family(route: Route, subnet: Subnet) -> bool:
    if route.destination == "default":  # It stands for both families.
        return True
    route_family = 6 if ":" in route.destination else 4
    return route_family == subnet.family


def _why_unused(route: Route, subnets: Iterable[Subnet]) -> str:
    if not any(_of_family(route, subnet) for subnet in subnets):
        return f"the pool has no range of the IP family of {route.destination}"
    return f"the gateway {route.gateway} is not in the subnet of any range of the route's IP family"


def _applies(route: Route, subnet: Subnet, subnets: Iterable[Subnet]) -> bool:
    """Return whether a pod with an address from ``subnet``, one of the pool's ``subnets``, gets the route."""
    if not _of_family(route, subnet):
        return False
    if route.gateway:
        return _on_link(route.gateway, subnet.network)

    is_default_route = route.network.prefixlen == 0
    if not is_default_route or subnet.gateway is not None:
        return True
    # Neither this default route nor the subnet has a gateway. It applies only if no subnet of the family has one.
    return is_on_link_default(route, subnets)


def is_on_link_default(route: Route, subnets: Iterable[Subnet]) -> bool:
    """Return whether it is a default route, in any spelling, for which neither it nor a range has a gateway."""
    gateways = (route.gateway, *(subnet.gateway for subnet in subnets if _of_family(route, subnet)))
    return route.network.prefixlen == 0 and not any(gateways)


def _in_subnet(route: Route, subnet: Subnet) -> Route:
    """Return a route as a pod in this subnet gets it: through the subnet's gateway, unless it names its own."""
    gateway = route.gateway or subnet.gateway
    if route.destination == "default" and not gateway:  # only a gateway would show its family
        return replace(route, destination="::/0" if subnet.family == 6 else "0.0.0.0/0")
    return replace(route, gateway=gateway)


def _on_link(gateway: str, network: range) -> bool:
    """Return whether a gateway is in the subnet, or is link-local for an IPv6 subnet."""
    address = ipset.number(gateway, ipset.network_name(network.start))
    both_ipv6 = ipset.family(address) == 6 and ipset.family(network.start) == 6
    return address in network or (both_ipv6 and ipset.ip(address).is_link_local)


def _subnet(entry: RangeSpec, network: str, taken: Iterable[range]) -> Subnet:
    subnet, bounds = ipset.parse(entry.cidr, network), entry.bounds(network)
    hosts = _hosts(subnet)
    ends = (range(subnet.start, hosts.start), range(hosts.stop, subnet.stop))
    withheld = IpSet((*(ipset.parse(text, network) for text in entry.exclude), *taken, *ends)).within(subnet)
    usable = IpSet([bounds]) - withheld
    return Subnet(
        network=subnet,
        bounds=bounds,
        gateway=entry.gateway,
        usable=usable,
        withheld=withheld,
        group=frozenset(entry.group),
    )


def _hosts(subnet: range) -> range:
    """Return a subnet without its network and broadcast address, or its subnet-router anycast address."""
    if subnet.stop - subnet.start <= 2:  # A /31 or /127 has none (RFC 3021, 6164).
        return subnet
    return subnet[1:-1] if ipset.family(subnet.start) == 4 else subnet[1:]


def _without_nulls(value: object, depth: int = 3) -> object:
    """Drop null fields, which count as unset. The three levels are the spec, its lists, and their entries."""
    if depth and isinstance(value, dict):
        return {key: _without_nulls(item, depth - 1) for key, item in value.items() if item is not None}
    if depth and isinstance(value, list):
        return [_without_nulls(item, depth - 1) for item in value]
    return value
