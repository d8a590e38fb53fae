"""Parses and validates AddressPool objects into ``Pool`` records. Nodes and the controller use the same rules.

``read_pool`` reads one object. ``compare_pools`` then refuses the pools that overlap an older one.

A pool may name its layer 2 *network*, so that separate networks can use the same IP addresses. An address is an
integer, its *number*, which encodes both the IP address and that name (see ``ipset``). A subnet is a ``range`` of them.
"""

import contextlib
import functools
import ipaddress
import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field, replace
from typing import Annotated

from dragoman_addresses import ipset
from dragoman_addresses._overlap import Footprint, overlaps
from dragoman_addresses.ipset import IpSet
from dragoman_hookspecs import AssignedAddresses, DeviceError, Fault, InvalidConfig, JsonObject, Route, rules, values
from dragoman_kit import schema
from dragoman_kit.json_access import object_at, objects_at
from dragoman_kit.networks import NETWORK_ANNOTATION

API_VERSION = "dragoman.dev/v1alpha1"
POOLS = f"/apis/{API_VERSION}/addresspools"
BLOCKS = f"/apis/{API_VERSION}/addressblocks"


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
class _RangeSpec:
    """An entry of ``spec.ranges``, as it is written."""

    cidr: Annotated[str, _SUBNET]
    start: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    end: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    gateway: values.IpAddress | None = field(default=None, metadata=schema.NOT_NULL)
    exclude: tuple[Annotated[str, _EXCLUSION], ...] = field(default=(), metadata=schema.NOT_EMPTY)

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
class _RouteSpec:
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
class _PoolSpec:
    """An AddressPool's ``spec``, as it is written."""

    ranges: tuple[_RangeSpec, ...] = ()
    routes: tuple[_RouteSpec, ...] = ()
    namespaces: tuple[str, ...] = field(default=(), metadata=schema.NOT_EMPTY)
    detect_conflicts: bool = False
    network: str = ""
    allow_overlap: bool = False
    stable: bool = False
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Subnet:
    """One entry of ``spec.ranges``, with its addresses as numbers."""

    network: range
    """All addresses of its ``cidr``."""
    bounds: range
    """The addresses from its ``start`` to its ``end``."""
    gateway: str | None
    usable: IpSet
    """``bounds`` without exclusions, gateways, and the network and broadcast address."""

    @property
    def family(self) -> int:
        """4 or 6."""
        return ipset.family(self.network.start)


@dataclass(frozen=True, slots=True, kw_only=True)
class Pool:
    """A valid AddressPool, with the facts from its status that nodes need."""

    name: str
    network: str
    """The name of the layer 2 network that its addresses are on. Empty for the default network."""
    subnets: tuple[Subnet, ...]
    usable: Mapping[int, IpSet]
    """The addresses that it may assign, by IP family."""
    routes: tuple[Route, ...]
    namespaces: tuple[str, ...]
    """The namespaces that may use it. Empty means all."""
    gateways: frozenset[int]
    """The gateways of its ranges and routes."""
    detect_conflicts: bool
    """Whether an address is first probed on the link, to find out if another host has it."""
    allow_overlap: bool
    """Whether it may overlap other pools that also allow that. Each address is still assigned only once."""
    stable: bool
    """Whether a recreated pod or claim gets its earlier addresses again."""
    whereabouts: WhereaboutsSpec | None
    """Set if the pool shares its ranges with the IPAM plugin whereabouts."""
    empty_values: tuple[Fault, ...] = ()
    """The errors of keys that restrict something and have no value. The pool then serves only prepared claims."""
    low: bool = False
    """Whether the controller reports that few addresses are outside the nodes' blocks."""
    reserved: tuple[int, ...] = ()
    """The addresses that the controller has found in use although they do not come from a pool on this network."""
    links: frozenset[tuple[str, int]] = frozenset()
    """The parents and VLANs on which the controller has last seen its pods."""
    renamed: bool = False
    """Whether ``network`` was edited, and the controller has not yet reserved what was assigned before."""
    origin: str = ""
    """For a generated pool, the object that the user wrote, such as a Multus definition."""
    of_network: bool = False
    """Whether that object is a Network, which then has the pool's name."""
    retired: bool = False
    """Whether its ``origin`` no longer has it, so that it is only kept for the claims that use it."""
    other_gateways: tuple[int, ...] | None = None
    """The gateways of other pools among its addresses. None until the controller accepts the pool's present spec."""

    @property
    def title(self) -> str:
        """What messages call it. A generated pool is named by its ``origin``, which is what the user wrote."""
        return f"the address range of {self.origin}" if self.origin else f"AddressPool {self.name}"

    @property
    def refusal(self) -> RefusedPool | None:
        """Why it serves no new claim, if it has empty values."""
        return RefusedPool("InvalidSpec", str(InvalidConfig(self.empty_values))) if self.empty_values else None

    def accounts_for(self, address: int) -> bool:
        """Return whether an address in use still belongs to the pool. Any other is an orphan, which pools avoid."""
        return not self.retired and self.assigns(address)

    def check_namespace(self, namespace: str) -> None:
        """Raise ``DeviceError`` unless the claims of this namespace may use the pool."""
        if self.namespaces and namespace not in self.namespaces:
            advice = "" if self.origin else "; add it to spec.namespaces"
            raise DeviceError(f"{self.title} does not allow namespace {namespace}{advice}")

    def without(self, addresses: IpSet) -> Pool:
        """Return the pool with further addresses excluded."""
        if not any(usable & addresses for usable in self.usable.values()):
            return self
        return replace(self, usable={family: usable - addresses for family, usable in self.usable.items()})

    def assigns(self, address: int) -> bool:
        """Return whether the address is usable."""
        return address in self.usable.get(ipset.family(address), ())

    def configuration(self, addresses: Iterable[int]) -> AssignedAddresses:
        """Return the addresses with their prefix lengths, and the routes that apply to their subnets."""
        texts, routes, gateways = [], [], []
        for address in addresses:
            subnet = next(candidate for candidate in self.subnets if address in candidate.bounds)
            texts.append(f"{ipset.ip(address)}/{ipset.prefix_length(subnet.network)}")
            if subnet.gateway:
                gateways.append(subnet.gateway)
            routes += [_in_subnet(route, subnet) for route in self.routes if _applies(route, subnet, self.subnets)]

        # The ledger and the claim's status keep this, whatever becomes of the pool.
        state = {"pool": self.name} | ({"network": self.network} if self.network else {})
        return AssignedAddresses(
            addresses=tuple(texts),
            routes=tuple(routes),
            gateways=tuple(gateways),
            detect_conflicts=self.detect_conflicts,
            state=state,
        )


def addresses_of(assigned: AssignedAddresses) -> tuple[int, ...]:
    """Return the addresses that ``Pool.configuration`` was called with."""
    return tuple(ipset.number(address, assigned.state.get("network", "")) for address in assigned.addresses)


@dataclass(frozen=True, slots=True)
class RefusedPool:
    """A pool that serves no claim; reason and message are those of its ``Ready`` condition."""

    reason: str
    message: str


@dataclass(frozen=True, slots=True)
class StoredPool:
    """An AddressPool that is parsed, but not compared with the others yet."""

    name: str
    age: tuple[str, bool]
    """A sort key that puts older pools first."""
    pool: Pool | RefusedPool
    of_network: bool = False
    """Whether it is generated from the Network of its name."""

    @property
    def title(self) -> str:
        """What a refusal calls it."""
        return f"the address range of network {self.name}" if self.of_network else f"AddressPool {self.name}"

    @classmethod
    def of(cls, body: JsonObject) -> StoredPool:
        """Parse an AddressPool object."""
        try:
            pool: Pool | RefusedPool = read_pool(body)
        except InvalidConfig as error:
            pool = RefusedPool("InvalidSpec", str(error))

        # Timestamps count whole seconds. Within one second, a pool that was already accepted is the older one.
        accepted = bool((body.get("status") or {}).get("size"))
        age = (body["metadata"].get("creationTimestamp", ""), not accepted)
        return cls(
            body["metadata"]["name"], age, pool, NETWORK_ANNOTATION in object_at(body, "metadata", "annotations")
        )


def read_pools(objects: Iterable[JsonObject]) -> dict[str, Pool | RefusedPool]:
    """Parse and compare AddressPool objects."""
    return compare_pools(map(StoredPool.of, objects))


def compare_pools(stored: Iterable[StoredPool]) -> dict[str, Pool | RefusedPool]:
    """Return all pools by name. Of two pools with a usable address in common, the newer one is refused.

    No pool assigns the gateway of another pool on its network.
    """
    pools = {entry.name: entry.pool for entry in sorted(stored, key=lambda entry: (entry.age, entry.name))}
    valid = {name: pool for name, pool in pools.items() if isinstance(pool, Pool)}

    overlap_messages = overlaps([_footprint(pool) for pool in valid.values()])
    refused = {name: RefusedPool("Overlap", message) for name, message in overlap_messages.items()}

    accepted = {name: pool for name, pool in valid.items() if name not in refused}
    gateways = IpSet.of(gateway for pool in accepted.values() for gateway in pool.gateways)
    return pools | refused | {name: pool.without(gateways) for name, pool in accepted.items()}


def read_pool(body: JsonObject) -> Pool:
    """Parse one pool. Raises ``InvalidConfig`` with the paths of invalid fields."""
    try:
        pool = _pool(body["metadata"]["name"], json.dumps(body.get("spec")))
    except RecursionError:
        raise InvalidConfig.at("spec", "is nested too deeply") from None

    status = body.get("status") or {}
    conditions = status.get("conditions") or ()
    low = any((condition.get("type"), condition.get("status")) == ("Low", "True") for condition in conditions)
    reserved = _numbers(status.get("reserved") or (), pool.network)
    # The controller's comparison with the other pools counts only if it was made for the present spec.
    if "otherGateways" in status and status.get("observedGeneration") == body["metadata"].get("generation", 0):
        pool = replace(pool, other_gateways=_numbers(status["otherGateways"] or (), pool.network))
    # The status has the network that the controller last saw. A size shows that it has accepted the pool at all.
    was_accepted = bool(status.get("size"))
    renamed = was_accepted and status.get("network", "") != (body["spec"].get("network") or "")

    annotations = object_at(body, "metadata", "annotations")
    origin, retired = str(annotations.get("dragoman.dev/origin", "")), annotations.get("dragoman.dev/retired") == "true"
    links = frozenset((link["parent"], link.get("vlan", 0)) for link in objects_at(status, "links"))
    pool = replace(pool, of_network=True) if NETWORK_ANNOTATION in annotations else pool
    return replace(pool, low=low, reserved=reserved, links=links, renamed=renamed, origin=origin, retired=retired)


def _numbers(addresses: Iterable[str], network: str) -> tuple[int, ...]:
    """Return the numbers of addresses on a network, and skip those that are invalid."""
    numbers = []
    for address in addresses:
        with contextlib.suppress(ValueError):
            numbers.append(ipset.number(address, network))
    return tuple(numbers)


@functools.lru_cache(maxsize=1024)
def _pool(name: str, spec_json: str) -> Pool:
    """Parse a pool's spec. It is cached, because a pool's status changes far more often than its spec."""
    written = json.loads(spec_json)
    spec = schema.decode(_PoolSpec, _without_nulls(written), "spec")
    spec = replace(spec, network=network_named(spec.network))
    routes = tuple(Route(**asdict(entry)) for entry in spec.routes)
    named = (*(entry.gateway for entry in spec.ranges), *(route.gateway for route in routes))
    gateways = frozenset(ipset.number(gateway, spec.network) for gateway in named if gateway)
    subnets = tuple(_subnet(entry, spec.network, gateways) for entry in spec.ranges)

    for index, route in enumerate(routes):
        if not any(_applies(route, subnet, subnets) for subnet in subnets):
            raise InvalidConfig.at(f"spec.routes[{index}]", _why_unused(route, subnets))

    intervals = [interval for subnet in subnets for interval in subnet.usable.intervals]
    usable = {}
    for family in sorted({subnet.family for subnet in subnets}):
        usable[family] = IpSet(interval for interval in intervals if ipset.family(interval.start) == family)

    return Pool(
        name=name,
        network=spec.network,
        subnets=subnets,
        usable=usable,
        routes=routes,
        namespaces=spec.namespaces,
        gateways=gateways,
        detect_conflicts=spec.detect_conflicts,
        allow_overlap=spec.allow_overlap,
        stable=spec.stable,
        whereabouts=spec.whereabouts,
        empty_values=tuple(schema.empty_errors(_PoolSpec, written, "spec")),
    )


def _footprint(pool: Pool) -> Footprint:
    """Return what the search for overlaps needs to know of a pool."""
    ranges = tuple(subnet.usable for subnet in pool.subnets if subnet.usable)
    return Footprint(pool.name, ranges, pool.allow_overlap, pool.of_network, pool.retired)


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


def _subnet(entry: _RangeSpec, network: str, gateways: Iterable[int]) -> Subnet:
    subnet, bounds = ipset.parse(entry.cidr, network), entry.bounds(network)
    reserved = [*(ipset.parse(text, network) for text in entry.exclude), *IpSet.of(gateways).intervals]
    # Network and broadcast address, or the subnet-router anycast address. A /31 or /127 has none (RFC 3021, 6164).
    if subnet.stop - subnet.start > 2:
        reserved.append(subnet[:1])
        if ipset.family(subnet.start) == 4:
            reserved.append(subnet[-1:])
    return Subnet(network=subnet, bounds=bounds, gateway=entry.gateway, usable=IpSet([bounds]) - IpSet(reserved))


def _without_nulls(value: object, depth: int = 3) -> object:
    """Drop null fields, which count as unset. The three levels are the spec, its lists, and their entries."""
    if depth and isinstance(value, dict):
        return {key: _without_nulls(item, depth - 1) for key, item in value.items() if item is not None}
    if depth and isinstance(value, list):
        return [_without_nulls(item, depth - 1) for item in value]
    return value
