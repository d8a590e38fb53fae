"""Finds the links that the host uses or depends on, such as its uplink, so that no manager gives them to a pod.

An *upper* link is one that is stacked on another, as a VLAN link is. The *view* is this process's cache of the host's
addresses and routes (``_view``).

A route is an ``Entry``, a dictionary with the kernel's netlink fields: ``priority`` is its metric, ``dst_len`` its
prefix length, and ``prefsrc`` its source address. ``outgoing`` returns the indexes of a route's links.

All functions look at the calling thread's namespace. If the kernel cannot be read, they raise ``OSError`` or
``DumpInterrupted``; they never return an empty result instead, which would make every link look free.
"""

import ipaddress
import socket
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from dragoman_kit.host import _cluster_network, _uppers, _view
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _nexthops, _route_lookup, step
from dragoman_kit.netlink._nexthops import outgoing

# Constants of <linux/rtnetlink.h>.
_TYPE_LOCAL = 2
_TABLE_MAIN = 254
_PROTO_RA = 9
_RTM_F_LOOKUP_TABLE = 0x1000
"""Makes an IPv4 lookup name the table that has the route. Without this flag, the reply always names the main table."""
_RTM_F_FIB_MATCH = 0x2000
"""Makes a lookup return the whole matching route, with all its hops, instead of only the hop that was chosen."""
_DEAD, _LINK_DOWN = 0x1, 0x10
"""The flags of a hop that cannot be used."""
_PREFERENCE_RANK = {1: 0, 0: 1, 3: 2}
"""The rank of the kernel's values for high, medium and low router preference (RFC 4191). The lowest rank wins."""
_UNROUTED = ("192.0.0.8", "100:0:0:1::1")
"""Dummy addresses (RFC 7600, RFC 9780), for which the kernel chooses a default route. Nothing is sent to them."""


@dataclass(frozen=True, slots=True)
class HostUse:
    """How the host uses one of its links."""

    reason: str
    """A sentence that names the link."""
    essential: bool
    """No device may take an essential link. Other used links may be taken only if the settings select them by name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeEndpoints:
    """The node's primary IP address of each family, and the address and TCP port of each API server."""

    addresses: tuple[str, ...] = ()
    api_servers: tuple[tuple[str, int], ...] = ()


_endpoints = NodeEndpoints()


def set_node_endpoints(endpoints: NodeEndpoints) -> None:
    """Set the endpoints whose links ``host_use`` protects. The agent calls this for all managers of its process."""
    global _endpoints  # noqa: PLW0603 - a process serves one node, and no manager may have a rule of its own
    _endpoints = endpoints


def node_endpoints() -> NodeEndpoints:
    """Return what the agent has set. It is empty until the agent knows the node."""
    return _endpoints


def host_use(netlink: Netlink, links: Sequence[LinkInfo], *, other_namespaces: bool = True) -> Mapping[str, HostUse]:
    """Return the links that the host uses, by name. ``links`` are all of its links.

    These links are essential:

    - those of the main table's best default routes, of the node's primary addresses and of the routes to the API
      server, with all that they are built on;
    - those of a table to which a rule sends the address of a pod, as AWS's VPC plugin does;
    - ports of a bridge, bond or the like;
    - links under an upper link that Dragoman did not create.

    Links with another default route, ports of a VRF and the known tunnels of cluster networks are used but not
    essential. So is the link of the best default route of an IP family in which the node has no address and no API
    server.

    With ``other_namespaces``, upper links are also looked for in pods, which costs about 0.5 ms for each new pod.
    """
    by_index = {link.index: link for link in links}
    defaults = _default_routes(netlink)
    below = _below(links)
    by_name: dict[str, HostUse] = {}

    def add(index: int, what: str, *, essential: bool) -> None:
        """Record a use of a link, unless it has one. ``what`` completes the sentence "link NAME ..."."""
        if link := by_index.get(index):
            by_name.setdefault(link.name, HostUse(f"link {link.name} {what}", essential))

    def add_with_lower(uses: Sequence[tuple[int, str]], *, essential: bool) -> None:
        """Record these uses, and then the links on which the used links are built."""
        for index, what in uses:
            add(index, what, essential=essential)
        for index, what in uses:
            if index not in by_index:
                continue
            for lower in _with_lower([index], below):
                add(lower, f"is part of {by_index[index].name}, which {what}", essential=essential)

    # The first use that is added for a link counts, so the essential ones come first.
    add_with_lower(list(_node_links(netlink, defaults, _endpoints)), essential=True)
    uplinks = {index for route in defaults for index in outgoing(route)}
    pod_exits = _cluster_network.pod_exits(netlink, by_index, uplinks, partial(route_to, netlink))
    add_with_lower(list(pod_exits), essential=True)
    uppers_in_pods = _uppers.elsewhere(netlink) if other_namespaces else []
    for upper in (*_uppers.here(links), *uppers_in_pods):
        where = f"in network namespace {upper.namespace}" if upper.namespace else "of the host"
        add(upper.lower, f"carries {_described(upper.link)} {where}", essential=True)

    ports = [(link.index, by_index[link.master]) for link in links if link.master in by_index]
    for index, master in ports:
        add(index, f"is a port of {_described(master)} of the host", essential=master.kind != "vrf")

    others = [(index, _carries_default_route(route)) for route in defaults for index in outgoing(route)]
    add_with_lower([*others, *_cluster_network.tunnels(links)], essential=False)
    return by_name


def default_link(netlink: Netlink, links: Sequence[LinkInfo]) -> LinkInfo | None:
    """Return the link of the main table's best default route: of IPv4 if there is one, and of its first hop.

    The answer stays the same while that link has no carrier.
    """
    defaults = _default_routes(netlink)
    by_index = {link.index: link for link in links}
    indexes = (index for route in _best(defaults) for index in outgoing(route))
    return next((by_index[index] for index in indexes if index in by_index), None)


def host_addresses() -> list[str]:
    """Return the addresses of all links, and the gateways of the default routes. Raises only ``DeviceError``."""
    with step("read the node's addresses"), Netlink() as netlink:
        hops = (hop for route in _default_routes(netlink) for hop in route.get("multipath") or [route])
        return [*filter(None, map(_nexthops.gateway_of, hops)), *_view.of(netlink).addresses.read(netlink)]


def _default_routes(netlink: Netlink) -> Sequence[Entry]:
    return _view.of(netlink).default_routes.read(netlink, lambda known: _kernel_agrees(netlink, known))


def _kernel_agrees(netlink: Netlink, defaults: Sequence[Entry]) -> bool:
    """Check the cached default routes: return whether the kernel's lookups lead over the links that they predict."""
    for address in _UNROUTED:
        known = [route for route in defaults if route["family"] == _family(address)]
        # If the kernel has no route, the cache must have no default route in the main table either.
        if not (chosen := route_to(netlink, address)):
            if _best(known):
                return False
            continue
        table = chosen["table"]
        expected = _in_use(known) if table == _TABLE_MAIN else [route for route in known if route["table"] == table]
        expected_links = {index for route in expected for index in outgoing(route)}
        # The cache is wrong if the kernel chose a more specific route, or a link that no expected route leads over.
        if chosen["dst_len"] or not expected_links.issuperset(outgoing(chosen)):
            return False
    return True


def route_to(netlink: Netlink, address: str) -> Entry | None:
    """Ask the kernel which route it uses for an address."""
    return next(iter(_nexthops.expanded(netlink, _look_up(netlink, address, port=0, all_hops=True))), None)


def _in_use(defaults: Sequence[Entry]) -> list[Entry]:
    """Return the best default routes, and the best of those that have carrier."""
    # While the best route has no carrier, the next one may be all that the node has.
    return [*_best(defaults), *_best(filter(_has_carrier, defaults))]


def _node_links(netlink: Netlink, defaults: Sequence[Entry], endpoints: NodeEndpoints) -> Iterator[tuple[int, str]]:
    """Yield the index of each link that the node needs to reach the cluster, with the reason."""
    of_endpoints = list(_endpoint_links(netlink, endpoints))
    needed_anyway = {index for index, _ in of_endpoints}
    families = _needed_families(defaults, endpoints)
    for route in (default for default in _in_use(defaults) if default["family"] in families):
        what = f"carries a default route of the host ({_origin(route)}), and {families[route['family']]}"
        # The advice on changing the route is left out if the link would stay essential for another reason.
        for index in outgoing(route):
            yield index, what if index in needed_anyway else f"{what}; {_advice_to_free(route)}"
    yield from of_endpoints


def _needed_families(defaults: Sequence[Entry], endpoints: NodeEndpoints) -> dict[int, str]:
    """Return the IP families whose best default route the node may depend on, each with the evidence."""
    servers = [server for server, _ in endpoints.api_servers]
    # Loopback addresses count only if there are no others: the name of a local proxy for the API server resolves in
    # both families, whichever the cluster has.
    remote = [server for server in servers if not ipaddress.ip_address(server).is_loopback]
    evidence = {_family(server): f"the API server is at {server}" for server in remote or servers}
    evidence |= {_family(address): f"the node's address is {address}" for address in endpoints.addresses}

    # A family can be ruled out only if the API server is known, and so is the node's address or a default route of
    # the API server's family. Otherwise both families count as needed.
    has_uplink = any(route["family"] in evidence for route in _best(defaults))
    can_rule_out = servers and (endpoints.addresses or has_uplink)
    if not can_rule_out:
        for family in (socket.AF_INET, socket.AF_INET6):
            evidence.setdefault(family, "it is not known whether the cluster uses that IP family")
    return evidence


def _origin(route: Entry) -> str:
    family = "IPv6" if route["family"] == socket.AF_INET6 else "IPv4"
    return f"{family}, from a router advertisement" if route["proto"] == _PROTO_RA else family


def _advice_to_free(route: Entry) -> str:
    """Return the advice on how to free a link that this default route makes essential."""
    change = "give it a higher metric than the uplink's"
    if route["proto"] == _PROTO_RA:
        change += " or turn off accept_ra_defrtr for the link"
    return f"if the node does not need that route, {change}, and select the link by its exact name"


def _endpoint_links(netlink: Netlink, endpoints: NodeEndpoints) -> Iterator[tuple[int, str]]:
    """Yield the index of each link that has a node address or leads to an API server, with the reason."""
    for address in endpoints.addresses:
        yield from ((index, f"has the node's address {address}") for index in holders(netlink, address))
    for server, port in endpoints.api_servers:
        for route in _routes_to(netlink, server, port, endpoints.addresses):
            yield from ((index, f"carries the route to the API server at {server}") for index in outgoing(route))


def _best(defaults: Iterable[Entry]) -> list[Entry]:
    """Return the main table's best routes of each family, IPv4 first. The kernel may use any of equal rank."""

    def rank(route: Entry) -> tuple[int, int]:
        return route.get("priority", 0), _PREFERENCE_RANK.get(route.get("pref", 0), 1)

    # A route that is limited to certain sources or to a type of service is no general default route.
    main = [route for route in defaults if route["table"] == _TABLE_MAIN and not (route["src_len"] or route["tos"])]
    return [
        route
        for route in main
        if rank(route) == min(rank(other) for other in main if other["family"] == route["family"])
    ]


def _has_carrier(route: Entry) -> bool:
    return any(not hop.get("flags", 0) & (_DEAD | _LINK_DOWN) for hop in route.get("multipath") or [route])


def _carries_default_route(route: Entry) -> str:
    """Return the words for a link's use by this route."""
    if route["table"] == _TABLE_MAIN:
        return f"carries a default route with metric {route.get('priority', 0)} ({_origin(route)})"
    return f"carries a default route in table {route['table']} ({_origin(route)})"


def _family(address: str) -> int:
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def holders(netlink: Netlink, address: str) -> list[int]:
    """Return the links that have an address: those that the view knows, and that of the kernel's local route."""
    indexes = _view.of(netlink).addresses.holders(netlink, address)
    route = route_to(netlink, address)
    if route and route["type"] == _TYPE_LOCAL and route["dst_len"] == ipaddress.ip_address(address).max_prefixlen:
        indexes.update(outgoing(route))
    return sorted(indexes)


def _routes_to(netlink: Netlink, server: str, port: int, node_addresses: Sequence[str]) -> Iterator[Entry]:
    """Yield the routes of connections to an API server. The kernel is asked, so that policy rules apply.

    The kernel routes a connection twice: without a source address in order to choose one, and then from that address.
    Both lookups are made here. A third is from the node's address, because the kubelet's replies come from there.
    """
    chosen = [route["prefsrc"] for route in _look_up(netlink, server, port) if "prefsrc" in route]
    for source in dict.fromkeys(("", *chosen, *node_addresses)):
        if not source or _family(source) == _family(server):
            yield from _nexthops.expanded(netlink, _look_up(netlink, server, port, source, all_hops=True))


def _look_up(netlink: Netlink, destination: str, port: int, source: str = "", *, all_hops: bool = False) -> list[Entry]:
    """Ask the kernel for the route of a TCP packet, as ``ip route get`` does. The list is empty if there is none."""
    fields: Entry = {"ip_proto": socket.IPPROTO_TCP, "dport": port}
    if source:
        fields |= {"src": source, "src_len": ipaddress.ip_address(source).max_prefixlen}
    fields["flags"] = _RTM_F_FIB_MATCH if all_hops else 0
    if _family(destination) == socket.AF_INET:  # IPv6 always names the table, and refuses the flag.
        fields["flags"] |= _RTM_F_LOOKUP_TABLE

    route = _route_lookup.look_up(netlink, destination, fields)
    return [route] if route else []


def _described(link: LinkInfo) -> str:
    return f"{link.kind or 'link'} {link.name}"


def _below(links: Iterable[LinkInfo]) -> dict[int, set[int]]:
    """Return by index what each link is built on: its ports, and the link that it is stacked on."""
    below: dict[int, set[int]] = {}
    for link in links:
        if link.master is not None:
            below.setdefault(link.master, set()).add(link.index)
        if link.lower is not None:
            below.setdefault(link.index, set()).add(link.lower)
    return below


def _with_lower(uplinks: Iterable[int], below: Mapping[int, set[int]]) -> set[int]:
    """Return these links with everything that they are built on."""
    reached: set[int] = set()
    todo = list(uplinks)
    while todo:
        index = todo.pop()
        if index not in reached:
            reached.add(index)
            todo += below.get(index, ())
    return reached
