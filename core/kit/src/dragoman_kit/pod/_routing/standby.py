"""Leads the unicast of a standby's muted link over the pod's other link to that subnet, its *peer*.

The link's own routes stay as they are, so the pod routes like any holder once these rules are deleted. Say link 3
stands by for 192.0.2.50/24, and link 4 has 192.0.2.220/24::

    32764  from 192.0.2.50 lookup 4000003          the routes of both links, over link 3: this address stays muted
    32765  to 192.0.2.0/24 lookup main suppress_prefixlength 23 suppress_ifgroup 2000003
                                                   a route over another link wins, unless it is less specific
    32765  to 192.0.2.0/24 lookup 5000003          the routes of link 3, over link 4

The first rule also records that the link stands by, for a peer that is attached later. Until then its table is empty.

Connections that were opened over the peer keep its address, and stay on that link after the takeover. Within the subnet
``pins`` sees to that. One that leads through a gateway gets a host route in table 5000003, and the rule ``from
192.0.2.220 lookup 5000003``, since a source check or a strict ``rp_filter`` would end it on link 3.

Multicast stays on the muted link, and nothing is led over ``eth0``. ``inside`` is a netlink handle in the pod.
"""

import contextlib
import ipaddress
import socket
from collections.abc import Iterable, Iterator, Mapping, Sequence

from dragoman_hookspecs import Route
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, _sock_diag
from dragoman_kit.pod._routing import detours, entries, numbers, subnets
from dragoman_kit.pod._routing.entries import Subnet
from dragoman_kit.pod._routing.numbers import FIRST_MUTED_TABLE, FIRST_PEER_TABLE, MAIN_TABLE, STANDBY
from dragoman_kit.pod._routing.owners import Owners

_IPV4_GROUPS = ipaddress.ip_network("224.0.0.0/3")
"""Multicast and the limited broadcast address. Those of IPv6 are in the local table, which comes first."""
_ROUTE_KEYS = ("family", "dst", "dst_len", "type", "scope", "priority", "gateway", "metrics")


def mark(inside: Netlink, link: LinkInfo) -> None:
    """Record that a link with its addresses stands by. Call ``update`` next. Raises ``OSError``."""
    for host in map(subnets.host, filter(subnets.is_routable, inside.addresses(link.index))):
        rule = _rule_from(host, FIRST_MUTED_TABLE + link.index)
        entries.add_rule_entry(inside, rule | {"priority": numbers.BEFORE_WRITTEN})


def remove(inside: Netlink, index: int) -> None:
    """Undo ``mark`` and ``update``, but for open connections. Call it in the pod's namespace. Raises ``OSError``."""
    with entries.LOCK:
        if any(rule["table"] == FIRST_MUTED_TABLE + index for rule in _rules(inside)[0]):
            _remove(inside, index, kept=_routes_in_use(inside, FIRST_PEER_TABLE + index))


def _remove(inside: Netlink, index: int, kept: Sequence[Entry]) -> None:
    """Replace a link's rules and routes by those for the ``kept`` host routes. The marks go last, for a repeat."""
    marks, others = _rules(inside)  # A pod has only one link that can stand by.
    table = FIRST_PEER_TABLE + index
    sources = map(ipaddress.ip_network, dict.fromkeys(route["prefsrc"] for route in kept))
    detours.replace(inside, others, wanted=[_rule_from(source, table) for source in sources])
    _fill(inside, table, kept)
    _fill(inside, FIRST_MUTED_TABLE + index, ())
    for rule in marks:
        if rule["table"] == FIRST_MUTED_TABLE + index:
            inside.delete_rule(rule)


def _routes_in_use(inside: Netlink, table: int) -> list[Entry]:
    """Return a host route for each remote address that a connection reaches through one of a table's gateways."""
    through_gateway = [route for route in inside.table(table) if "gateway" in route]
    if not through_gateway:
        return []

    sources = {_configure.own_ip(each) for route in through_gateway for each in inside.addresses(route["oif"])}
    ends: set[tuple[str, str]] = set()
    with contextlib.suppress(OSError), _sock_diag.connect() as diag:  # The kernel may lack CONFIG_INET_DIAG.
        for protocol in (socket.IPPROTO_TCP, socket.IPPROTO_UDP):
            ends.update((str(each.local), str(each.remote)) for each in _sock_diag.connections(diag, protocol))

    routes = []
    for local, remote in sorted(ends):
        host = ipaddress.ip_network(remote)
        covering = (route for route in through_gateway if entries.contains(entries.destination(route), host))
        used = inside.look_up_route(remote) if local in sources else None
        if route := next((route for route in covering if _next_hop(route) == _next_hop(used or {})), None):
            routes.append(_over(route, route["oif"]) | entries.selector("dst", host) | {"prefsrc": local})
    return routes


def update(inside: Netlink) -> None:
    """Rebuild the tables and the detours from the pod's present links and routes. Raises ``OSError``."""
    marks, _ = _rules(inside)
    for index in sorted({rule["table"] - FIRST_MUTED_TABLE for rule in marks}):
        if link := inside.link_at(index):
            _update_link(inside, link)
        else:
            _remove(inside, index, kept=())


def _rules(inside: Netlink) -> tuple[list[Entry], list[Entry]]:
    """List the rules of ``mark``, and the others."""
    rules = entries.rules_of(inside, STANDBY)
    marks = [rule for rule in rules if rule["priority"] == numbers.BEFORE_WRITTEN]
    return marks, [rule for rule in rules if rule not in marks]


def _update_link(inside: Netlink, link: LinkInfo) -> None:
    peers = _peers(inside, link)
    over_link, over_peer = [], []
    if peers:
        owners = Owners(inside)
        given = [route for route in owners.main_table() if _is_unicast(entries.destination(route))]
        # The routes to the subnets are not in the main table if a link has ``confineRoutes``.
        direct = [_direct_route(subnet) for subnet in peers]
        own = [*direct, *(route for route in given if entries.link_of(route) == link.index)]
        of_peers = [route for route in given if entries.link_of(route) in peers.values()]

        over_link = [_over(route, link.index) for route in (*own, *of_peers) if _peer_for(route, peers)]
        over_peer = [_over(route, peer) for route in own if (peer := _peer_for(route, peers))]
        if entries.rules_of(inside, numbers.CONFINED_MARK):  # A detour for all destinations would hide its rules.
            over_peer = [route for route in over_peer if route["dst_len"] > 1]

    _fill(inside, FIRST_MUTED_TABLE + link.index, over_link)
    _fill(inside, FIRST_PEER_TABLE + link.index, over_peer)
    wanted = list(_detours(over_peer, link.index, Owners(inside).group(link.index))) if over_peer else []
    # Equal rules are replaced too, which puts them behind those of pins that have changed.
    detours.replace(inside, _rules(inside)[1], wanted)


def _peers(inside: Netlink, link: LinkInfo) -> dict[Subnet, int]:
    """Return the first other link in each of the link's subnets that has one. A VRF keeps its links apart."""
    addresses = list(filter(subnets.is_routable, inside.addresses(0)))  # index 0: of all links
    own = {subnets.subnet(address) for address in addresses if address["index"] == link.index and not link.master}
    peers: dict[Subnet, int] = {}
    for address in addresses:
        if address["index"] != link.index and subnets.subnet(address) in own:
            other = inside.link_at(address["index"])
            if other and other.up and not other.master and other.name != numbers.CLUSTER_LINK:
                peers.setdefault(subnets.subnet(address), other.index)
    return peers


def _is_unicast(destination: Subnet) -> bool:
    is_ipv6_link_local = destination.version == 6 and destination.is_link_local
    return not (destination.is_multicast or is_ipv6_link_local or entries.contains(_IPV4_GROUPS, destination))


def _direct_route(subnet: Subnet) -> Entry:
    return _configure.route_entry(Route(destination=str(subnet)))


def _peer_for(route: Entry, peers: Mapping[Subnet, int]) -> int:
    """Return the peer that shares the subnet of a route's gateway or else its IP family, or 0."""
    if route.keys() & {"via", "multipath"}:
        return 0
    gateway = ipaddress.ip_address(route["gateway"]) if "gateway" in route else None
    for subnet, peer in peers.items():
        is_reached = gateway is None or gateway in subnet or gateway.is_link_local
        if entries.family_of(subnet) == route["family"] and is_reached:
            return peer
    return 0


def _over(route: Entry, index: int) -> Entry:
    """Return a route over another link of the same subnet, without its preferred source."""
    kept = {key: route[key] for key in _ROUTE_KEYS if key in route}
    return kept | {"oif": index, "proto": STANDBY, "flags": route.get("flags", 0) & entries.ON_LINK}


def _fill(inside: Netlink, table: int, routes: Iterable[Entry]) -> None:
    """Give a table the first of these routes to each destination. Those that it has already stay in use meanwhile."""
    wanted: dict[Subnet, Entry] = {}
    for route in routes:
        wanted.setdefault(entries.destination(route), route)

    for route in inside.table(table):
        if _next_hop(route) != _next_hop(wanted.get(entries.destination(route), {})):
            entries.delete_route(inside, route)
    for route in _configure.in_order(wanted.values()):
        # It exists, or the kernel does not take it on that link. The second must not keep an address from moving.
        with contextlib.suppress(OSError):
            inside.add_route(route | {"table": table})


def _next_hop(route: Entry) -> tuple[object, object]:
    return route.get("oif"), route.get("gateway")


def _detours(routes: Sequence[Entry], index: int, group: int) -> Iterator[Entry]:
    """Yield the rules that send these routes' destinations to the peer, if the muted link would get them."""
    destinations = sorted(dict.fromkeys(map(entries.destination, routes)), key=lambda network: -network.prefixlen)
    if any(entries.contains(destination, _IPV4_GROUPS) for destination in destinations):
        yield _rule_to(_IPV4_GROUPS, MAIN_TABLE)
    for destination in destinations:
        unless_wider = {"suppress_prefixlen": destination.prefixlen - 1} if destination.prefixlen else {}
        yield _rule_to(destination, MAIN_TABLE) | {"suppress_ifgroup": group} | unless_wider
        yield _rule_to(destination, FIRST_PEER_TABLE + index)


def _rule_from(source: Subnet, table: int) -> Entry:
    return entries.lookup(entries.family_of(source), table, protocol=STANDBY) | entries.selector("src", source)


def _rule_to(destination: Subnet, table: int) -> Entry:
    rule = entries.lookup(entries.family_of(destination), table, protocol=STANDBY)
    return rule | entries.selector("dst", destination)
