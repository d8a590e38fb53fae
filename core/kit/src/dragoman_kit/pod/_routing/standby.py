"""Leads the unicast of a standby's muted link over the pod's other link to that subnet, its *peer*.

The link's own routes stay as they are, so the pod routes like any holder once these rules are deleted. Say link 3
stands by for 192.0.2.50/24, and link 4 has 192.0.2.220/24::

    32764  from 192.0.2.50 lookup 4000003          the routes of both links, over link 3: this address stays muted
    32765  to 192.0.2.0/24 lookup main suppress_prefixlength 23 suppress_ifgroup 2000003
                                                   a route over another link wins, unless it is less specific
    32765  to 192.0.2.0/24 lookup 5000003          the routes of link 3, over link 4

The first rule also records that the link stands by, for a peer that is attached later. Until then its table is empty.
Connections that were opened over the peer keep its address, and so outlast the takeover (``pins``).

Multicast stays on the muted link, and nothing is led over ``eth0``. ``inside`` is a netlink handle in the pod.
"""

import contextlib
import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence

from dragoman_hookspecs import Route
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure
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
        rule = entries.lookup(entries.family_of(host), FIRST_MUTED_TABLE + link.index, protocol=STANDBY)
        entries.add_rule_entry(inside, rule | entries.selector("src", host) | {"priority": numbers.BEFORE_WRITTEN})


def remove(inside: Netlink, index: int) -> None:
    """Undo ``mark`` and ``update``, also after an interrupted call. Raises ``OSError``."""
    with entries.LOCK:
        marks, others = _rules(inside)
        if own := [rule for rule in marks if rule["table"] == FIRST_MUTED_TABLE + index]:
            detours.replace(inside, others, wanted=[])  # A pod has only one link that can stand by.
            _fill(inside, FIRST_PEER_TABLE + index, ())
            _fill(inside, FIRST_MUTED_TABLE + index, ())
            for rule in own:
                inside.delete_rule(rule)


def update(inside: Netlink) -> None:
    """Rebuild the tables and the detours from the pod's present links and routes. Raises ``OSError``."""
    marks, _ = _rules(inside)
    for index in sorted({rule["table"] - FIRST_MUTED_TABLE for rule in marks}):
        if link := inside.link_at(index):
            _update_link(inside, link)
        else:
            remove(inside, index)


def _rules(inside: Netlink) -> tuple[list[Entry], list[Entry]]:
    """List the rules of ``mark``, and those of ``update``."""
    rules = entries.rules_of(inside, STANDBY)
    return [rule for rule in rules if "src" in rule], [rule for rule in rules if "src" not in rule]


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
        yield _rule(_IPV4_GROUPS, MAIN_TABLE)
    for destination in destinations:
        unless_wider = {"suppress_prefixlen": destination.prefixlen - 1} if destination.prefixlen else {}
        yield _rule(destination, MAIN_TABLE) | {"suppress_ifgroup": group} | unless_wider
        yield _rule(destination, FIRST_PEER_TABLE + index)


def _rule(destination: Subnet, table: int) -> Entry:
    rule = entries.lookup(entries.family_of(destination), table, protocol=STANDBY)
    return rule | entries.selector("dst", destination)
