"""Compares the subnets and gateways of a running pod's link with those that a new link would get.

A link keeps the addresses that it started with. There are three ways to learn what a new one would get: from today's
parameters, from today's AddressPool, and otherwise from the links that were created later. A link's ``assignment`` is
what its address provider gave it. Its *address source* is that provider, or DHCP.

An AddressPool's ``spec`` has ``ranges``. Each range has a subnet (``cidr``), and may have a ``gateway`` and be limited
to a part of that subnet (``start`` and ``end``).
"""

import contextlib
import functools
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_interface, ip_network

from dragoman_explain._outdated.records import MALFORMED, Change, PodLink, compare
from dragoman_hookspecs import AssignedAddresses, JsonObject, Route, values
from dragoman_kit.networks import stays_on_link

type _Address = IPv4Address | IPv6Address
type _Subnet = IPv4Network | IPv6Network
_PREFIX, _GATEWAY = "prefix", "gateway"
_DEFAULT = {4: "0.0.0.0/0", 6: "::/0"}

# Each link's addresses and its pool's subnets are read many times, and parsing them is slow.
_interface = functools.lru_cache(maxsize=64)(ip_interface)
_network = functools.lru_cache(maxsize=8192)(functools.partial(ip_network, strict=False))


def pool_name(parameters: JsonObject) -> str:
    """Return the name of the AddressPool that the parameters choose, or ""."""
    return str((parameters.get("addressFrom") or {}).get("pool") or "")


def of_parameters(link: PodLink, new: JsonObject) -> Iterator[Change]:
    """Yield the changes of static addresses, of gateways, and of where addresses come from."""
    old = link.parameters
    if not (pool_name(old) and pool_name(new)):  # two pools can be parts of one subnet
        yield from compare("address source", _sources(old), _sources(new))
    yield from compare(_PREFIX, _subnets(old.get("addresses")), _subnets(new.get("addresses")))
    if not link.is_of_network:  # whose routes are compared whole
        yield from compare(_GATEWAY, _next_hops(old.get("routes")), _next_hops(new.get("routes")))


def of_routes(link: PodLink, new: JsonObject, spec: JsonObject | None) -> Iterator[Change]:
    """Yield the change of a link's routes. ``spec`` is that of the new link's pool.

    A Network's routes are in its class or in its pool, and an edit can move them. So both places count together.
    """
    before, after = list(link.parameters.get("routes") or ()), list(new.get("routes") or ())
    if link.assignment.pool:
        before += link.assignment.routes
    if spec and spec.get("groupBy"):
        after += _routes_in_group(link, spec)
    elif spec:
        after += _pool_routes(link, spec)
    old_routes, new_routes = list(map(_route, before)), list(map(_route, after))

    # Up to 0.1.9, a multicast route without a gateway got that of its range. The upgrade is no edit.
    on_link = [_route(route) for route in after if not route.get("gateway") and stays_on_link(_route(route).network)]
    for index, route in enumerate(old_routes):
        if route.gateway in link.assignment.gateways and replace(route, gateway=None) in on_link:
            old_routes[index] = replace(route, gateway=None)
    if spec and link.assignment.remote_subnets is not None:
        old_routes += _remote_routes(link.assignment.remote_subnets, old_routes)
        new_routes += _remote_routes(tuple(_remote_subnets(link, spec)), new_routes)
    yield from compare("routes", map(_route_text, old_routes), map(_route_text, new_routes))


def _remote_routes(subnets: tuple[str, ...], routes: Sequence[Route]) -> list[Route]:
    return [replace(route, metric=None) for route in AssignedAddresses(remote_subnets=subnets).remote_routes(routes)]


def _remote_subnets(link: PodLink, spec: JsonObject) -> Iterator[str]:
    """Yield the subnets of the other groups, in each IP family in which the link's range has no gateway."""
    return (str(subnet) for subnet, gateway in _other_groups(link, spec) if not gateway)


def _pool_routes(link: PodLink, spec: JsonObject) -> Iterator[JsonObject]:
    """Yield the pool's routes as a link gets them in the ranges of its addresses."""
    for address in map(_interface, link.assignment.addresses):
        ranges = [entry for entry in spec["ranges"] if _subnet(entry).version == address.version]
        for own in _own_ranges(ranges, address.ip)[:1]:
            for route in spec.get("routes") or ():
                is_default = route["destination"] == "default"
                destination = ip_network(_DEFAULT[address.version] if is_default else route["destination"])
                if route.get("gateway"):
                    applies = _is_on_link(ip_address(route["gateway"]), _subnet(own))
                else:  # A range without a gateway gets a default route only if its whole IP family has none.
                    applies = bool(destination.prefixlen or own.get("gateway") or not _next_hops(ranges))
                if applies and destination.version == address.version:
                    gateway = route.get("gateway") or (None if stays_on_link(destination) else own.get("gateway"))
                    yield route | {"destination": str(destination), "gateway": gateway}


def _routes_in_group(link: PodLink, spec: JsonObject) -> Iterator[JsonObject]:
    """Like ``_pool_routes``, with a route to each subnet of the other groups, and none to those of the link's own."""
    ranges = _ranges_of_group(link, spec)
    local = {str(_subnet(entry)) for entry in ranges}
    written = list(_pool_routes(link, spec | {"ranges": ranges}))
    yield from (route for route in written if route.get("table") or route["destination"] not in local)

    covered = {route["destination"] for route in written if not route.get("table")}
    for subnet, gateway in _other_groups(link, spec):
        if gateway and str(subnet) not in covered:
            yield {"destination": str(subnet), "gateway": gateway}


def _other_groups(link: PodLink, spec: JsonObject) -> Iterator[tuple[_Subnet, str | None]]:
    """Yield the other groups' subnets in the link's IP families, each with the gateway of the link's own range."""
    ranges = _ranges_of_group(link, spec)
    local = set(map(_subnet, ranges))
    for address in map(_interface, link.assignment.addresses):
        gateway = next((entry.get("gateway") for entry in ranges if _assigns(entry, address.ip)), None)
        for subnet in map(_subnet, spec["ranges"]):
            if subnet.version == address.version and subnet not in local:
                yield subnet, gateway


def _ranges_of_group(link: PodLink, spec: JsonObject) -> list[JsonObject]:
    """Return the ranges of the group of nodes that has the link's addresses. If none has them, return all."""
    addresses = [_interface(text).ip for text in link.assignment.addresses]
    assigning = [entry for entry in spec["ranges"] if any(_assigns(entry, address) for address in addresses)]
    if not (spec.get("groupBy") and assigning):
        return list(spec["ranges"])
    shared = set.intersection(*(set(entry.get("group") or ()) for entry in assigning))
    if not shared:
        return [entry for entry in spec["ranges"] if entry in assigning or not entry.get("group")]
    return [entry for entry in spec["ranges"] if shared.issubset(entry.get("group") or ())]


def _route(written: JsonObject) -> Route:
    fields = {key: written[key] for key in ("destination", "gateway", "metric", "table") if key in written}
    return Route(**fields).normalised()


def _route_text(route: Route) -> str:
    details = {"via": route.gateway, "metric": route.metric, "table": route.table}
    return " ".join([route.destination, *(f"{word} {value}" for word, value in details.items() if value)])


def of_pool(link: PodLink, spec: JsonObject) -> Iterator[Change]:
    """Yield the changes of an AddressPool's subnets and gateways since the link got its addresses.

    Each address is compared with its own range, because a pool may have several subnets and routers.
    """
    addresses = list(map(_interface, link.assignment.addresses))
    families = {address.version for address in addresses}
    if families and (added := {_subnet(entry).version for entry in _ranges_of_group(link, spec)} - families):
        yield from compare("IP family", _family_names(families), _family_names(families | added))

    for address in addresses:
        ranges = [entry for entry in spec["ranges"] if _subnet(entry).version == address.version]
        own_ranges = _own_ranges(ranges, address.ip)

        # Another range may have a wider subnet around the link's. New pods of that range get a shorter prefix.
        wider = [subnet for subnet in map(_subnet, ranges) if _is_wider(subnet, address.network)]
        if address.network not in map(_subnet, own_ranges):
            yield from compare(_PREFIX, [address.network], map(_subnet, own_ranges))
        elif wider:
            fix = f"give their range the subnet {wider[0]} too"
            yield Change(_PREFIX, str(address.network), str(wider[0]), fix_first=fix)

        if link.assignment.records_gateways:
            gateways = _gateways(link, address.version)
            gateways_by_range = [_range_gateways(spec, entry) for entry in own_ranges]
            if gateways_by_range and gateways not in gateways_by_range:
                yield from compare(_GATEWAY, gateways, gateways_by_range[0])


def _family_names(versions: Iterable[int]) -> list[str]:
    return [f"IPv{version}" for version in versions]


def withdrawn(link: PodLink, specs: Sequence[JsonObject]) -> Iterator[Change]:
    """Yield the link's addresses that none of these pools can assign, and that others may therefore be given."""
    for address in (_interface(text).ip for text in link.assignment.addresses):
        if not any(_can_assign(link, spec, address) for spec in specs):
            yield Change("address", str(address), "one that the pool contains")


def needs_other_address(link: PodLink, spec: JsonObject) -> bool:
    """Return whether a new link would need an address of the pool that the old one does not free."""
    families = {_subnet(entry).version for entry in spec["ranges"]}
    addresses = [ip for ip in (_interface(text).ip for text in link.assignment.addresses) if ip.version in families]
    return not addresses or not all(_can_assign(link, spec, address) for address in addresses)


def _can_assign(link: PodLink, spec: JsonObject, address: _Address) -> bool:
    """Return whether a pool can give the link's successor this address."""
    # The ranges go first, because most pods use them and ``fixed`` may be long.
    fixed = (text for item in spec.get("fixed") or () for text in item["addresses"])
    # The address provider explains for which pod an address is fixed.
    return _is_in_ranges(link, spec, address) or any(_covers(text, address) for text in fixed)


def _is_in_ranges(link: PodLink, spec: JsonObject, address: _Address) -> bool:
    if address in _next_hops([*spec["ranges"], *(spec.get("routes") or ())]):
        return False
    is_requested = any(ip_interface(text).ip == address for text in link.parameters.get("requestedAddresses") or ())
    in_subnet = (entry for entry in spec["ranges"] if address in _subnet(entry))
    ranges = (entry for entry in in_subnet if is_requested or _assigns(entry, address))
    return any(not any(_covers(text, address) for text in entry.get("exclude") or ()) for entry in ranges)


def _covers(written: str, address: _Address) -> bool:
    """Return whether an address, a network or ``FIRST-LAST``, as in ``exclude``, has the address."""
    first, dash, last = written.replace(" ", "").partition("-")
    if dash:
        return int(ip_address(first)) <= int(address) <= int(ip_address(last))
    return address in _network(first)


def not_stable_yet(link: PodLink, name: str, spec: JsonObject) -> list[Change]:
    """Return a change if the pool ``name`` is stable, but keeps no reservation of the link's addresses."""
    had = link.assignment
    if not had.addresses or values.BOOLEAN.normalise(spec.get("stable")) is not True:
        return []
    is_same_network = (had.network or "default") == (spec.get("network") or "default")
    if had.is_reserved and had.pool == name and is_same_network:
        return []
    return [Change("an address", "that is not stable yet", "another one, which then stays")]


def _own_ranges(ranges: list[JsonObject], address: _Address) -> list[JsonObject]:
    """Return the ranges that assign the address, or else those whose subnet has it, or else all of them."""
    if assigning := [entry for entry in ranges if _assigns(entry, address)]:
        return assigning
    if containing := [entry for entry in ranges if address in _subnet(entry)]:
        return containing
    return ranges


class NewestLinks:
    """An index of a network's newest links.

    No object says what a DHCP server or a CNI plugin would assign today, so the newest links serve as the evidence.
    """

    def __init__(self, links: Iterable[PodLink]) -> None:
        self._on_node: dict[tuple[object, ...], PodLink] = {}
        """The newest link by address source, node and subnet."""
        self._by_length: defaultdict[int, dict[tuple[tuple[str, ...], _Subnet], PodLink]] = defaultdict(dict)
        """The newest link by prefix length, and then by address source and subnet."""
        for link in sorted(links, key=lambda link: link.created):
            with contextlib.suppress(*MALFORMED):
                source = _sources(link.parameters)
                for subnet in _assigned_subnets(link):
                    self._on_node[source, link.node, subnet] = link
                    self._by_length[subnet.prefixlen][source, subnet] = link

    def changes(self, link: PodLink) -> Iterator[Change]:
        """Yield how newer links differ from this one.

        Nodes may have subnets and gateways of their own, so only a subnet that overlaps counts as a change.
        """
        source = _sources(link.parameters)
        for subnet in _assigned_subnets(link):
            # The newest link that has this subnet. Only a link that is newer still shows that the prefix has changed.
            since = self._by_length[subnet.prefixlen][source, subnet].created
            for other, created in self._of_other_lengths(source, subnet):
                if created > since and other.version == subnet.version and other.overlaps(subnet):
                    yield from compare(_PREFIX, [subnet], [other])
            newest = self._on_node[source, link.node, subnet]
            if newest.created > link.created:
                yield from compare(_GATEWAY, _gateways(link, subnet.version), _gateways(newest, subnet.version))

    def _of_other_lengths(self, source: tuple[str, ...], subnet: _Subnet) -> Iterator[tuple[_Subnet, str]]:
        """Yield the source's subnets with another prefix length, each with the creation time of its newest link."""
        for length, links in self._by_length.items():
            if length != subnet.prefixlen:
                for (other_source, other_subnet), link in links.items():
                    if other_source == source:
                        yield other_subnet, link.created


def _sources(parameters: JsonObject) -> tuple[str, ...]:
    """Return the names of the address sources that the parameters choose, such as ``pool storage`` and ``DHCP``."""
    providers = tuple(f"{kind} {name}" for kind, name in (parameters.get("addressFrom") or {}).items())
    return (*providers, "DHCP") if values.BOOLEAN.normalise(parameters.get("dhcp")) is True else providers


def _assigned_subnets(link: PodLink) -> set[_Subnet]:
    """Return the subnets of the addresses that came from a provider or from DHCP, without the static ones."""
    if not _sources(link.parameters):
        return set()
    return _subnets(link.ips) - _subnets(link.parameters.get("addresses"))


def _subnets(addresses: Iterable[str] | None) -> set[_Subnet]:
    return {_interface(address).network for address in addresses or ()}


def _next_hops(routes: Iterable[JsonObject] | None) -> set[_Address]:
    return {ip_address(route["gateway"]) for route in routes or () if route.get("gateway")}


def _gateways(link: PodLink, version: int) -> set[_Address]:
    return {gateway for gateway in map(ip_address, link.assignment.gateways) if gateway.version == version}


def _range_gateways(spec: JsonObject, entry: JsonObject) -> set[_Address]:
    """Return the gateways that a link gets from one range: the range's own, and the next hops of the pool's routes."""
    subnet = _subnet(entry)
    named = _next_hops([entry, *(spec.get("routes") or ())])
    return {hop for hop in named if _is_on_link(hop, subnet)}


def _is_on_link(hop: _Address, subnet: _Subnet) -> bool:
    both_ipv6 = hop.version == 6 and subnet.version == 6
    return hop in subnet or (both_ipv6 and hop.is_link_local)


def _subnet(entry: JsonObject) -> _Subnet:
    return _network(entry["cidr"])


def _assigns(entry: JsonObject, address: _Address) -> bool:
    subnet = _subnet(entry)
    first = ip_address(entry["start"]) if entry.get("start") else subnet.network_address
    last = ip_address(entry["end"]) if entry.get("end") else subnet.broadcast_address
    return subnet.version == address.version and int(first) <= int(address) <= int(last)


def _is_wider(subnet: _Subnet, other: _Subnet) -> bool:
    return subnet.prefixlen < other.prefixlen and other.network_address in subnet
