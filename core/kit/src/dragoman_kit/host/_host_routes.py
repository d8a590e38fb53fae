"""The routes, nexthop objects and policy rules in a link's snapshot: which are recorded, and how they are restored.

A *snapshot* is the record of a link's state on the host. It is taken before the link moves into a pod, because the
kernel deletes the link's routes then, and it is restored when the link returns.

Routes, addresses and rules are dictionaries with the kernel's netlink fields; ``priority`` is a route's metric. A *hop*
is one of the ways of a multipath route. A *nexthop object* is a hop that exists on its own, and that routes name by ID.
"""

import ipaddress
import socket
from collections.abc import Iterable, Sequence

from dragoman_kit.host import _nexthop_objects, _route_order, _view, identity, multipath
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure, _prefilters
from dragoman_kit.netlink._configure import noting
from dragoman_kit.netlink._link_snapshot import LinkSnapshot

# rtnetlink(7) and if_addr.h
_PROTO_REDIRECT, _PROTO_KERNEL, _PROTO_RA = 1, 2, 9
_TYPE_UNICAST = 1
_FLAG_CLONED = 0x200
_MAIN_TABLE, _LOCAL_TABLE = 254, 255
_STANDING_TABLES = frozenset({253, _MAIN_TABLE, _LOCAL_TABLE})
"""The tables default, main and local, which every host has."""
_IFA_F_NOPREFIXROUTE = 0x200
_SUBNET_METRIC = {socket.AF_INET: 0, socket.AF_INET6: 256}
"""The metric of the subnet route that the kernel adds for an address."""


def record(
    snapshot: LinkSnapshot, netlink: Netlink, link: LinkInfo, master: LinkInfo | None, addresses: Sequence[Entry]
) -> None:
    """Fill in ``routes`` and ``rules`` of a new snapshot, and ``nexthops``, ``dead_hops`` and ``order`` if needed."""
    # A link that Dragoman created (it has a tag) and that is down has no routing on the host.
    if not link.up and identity.tag_of(link) is not None:
        return

    # The table in which the kernel puts the link's subnet routes.
    table = master.vrf_table if master and master.vrf_table else _MAIN_TABLE
    listed = netlink.routes(link.index, where=_prefilters.is_not_local_route)
    routes = [_as_recorded(entry) for entry in listed if not _is_automatic(entry, addresses, table)]
    if link.up:
        snapshot["routes"] = routes
        if nexthops := _nexthop_objects.record(netlink, link.index):
            snapshot["nexthops"] = nexthops
    # A link that is down keeps only its hops in IPv4 multipath routes.
    elif dead_hops := [entry for entry in routes if "multipath" in entry]:
        snapshot["dead_hops"] = dead_hops

    if order := _route_order.record(netlink, link.index, listed):
        snapshot["order"] = order
    snapshot["rules"] = _rules(netlink, link, snapshot["routes"], addresses)


def _as_recorded(route: Entry) -> Entry:
    """Return a listed route in the form for a snapshot. The ID of its nexthop object is kept under ``nexthop``."""
    request = multipath.with_weights(_configure.as_request(route))
    return request | {"nexthop": route["nh_id"]} if "nh_id" in route else request


def withdraw(netlink: Netlink, link: LinkInfo, snapshot: LinkSnapshot) -> None:
    """Take a link out of the host's multipath routes, unless it is known to be in none.

    The check saves time, because the kernel walks all routes to list those of one link. It misses nothing: the snapshot
    has the kernel's answer from a moment ago, and the cache of the host's routes has every hop that was added since.
    """
    has_recorded_hops = snapshot.get("dead_hops") or any("multipath" in route for route in snapshot["routes"])
    if has_recorded_hops or (link.up and _view.of(netlink).routes.may_have_hop(netlink, link.index)):
        multipath.withdraw(netlink, link.index)


def _is_automatic(route: Entry, addresses: Sequence[Entry], table: int) -> bool:
    """Return whether the kernel adds the route again by itself, so that it need not be recorded.

    The route's protocol does not prove that, because NetworkManager adds routes with ``proto kernel`` too.
    """
    # Cached routes, and those from ICMP redirects.
    if route["flags"] & _FLAG_CLONED or route["proto"] == _PROTO_REDIRECT:
        return True
    if route["proto"] not in (_PROTO_KERNEL, _PROTO_RA):
        return False
    # The local and broadcast routes of the link's addresses.
    if route["type"] != _TYPE_UNICAST or route["table"] == _LOCAL_TABLE:
        return True

    # The route to an address's subnet, if it has the table and the metric that the kernel would give it.
    owners = [address for address in addresses if _configure.is_subnet_route(route, address)]
    for address in owners:
        if address["flags"] & _IFA_F_NOPREFIXROUTE:  # The kernel adds no route for such an address.
            continue
        kernel_metric = address.get("rt_priority") or _SUBNET_METRIC[address["family"]]
        if route["table"] == table and route.get("priority", 0) == kernel_metric:
            return True

    # A route from a router advertisement returns with the next one. But if an address of its subnet has the flag
    # NOPREFIXROUTE, a daemon has added the route, and not the kernel.
    advertised = route["proto"] == _PROTO_RA or "expires" in _configure.as_request(route)
    return advertised and not any(address["flags"] & _IFA_F_NOPREFIXROUTE for address in owners)


def _rules(netlink: Netlink, link: LinkInfo, routes: Iterable[Entry], addresses: Sequence[Entry]) -> list[Entry]:
    """Return the rules that name the link, send its addresses to one of its tables, or lead to a table of its own."""
    tables = {entry["table"] for entry in routes} - _STANDING_TABLES
    own = {number for number in tables if not any(_over_another(entry, link) for entry in netlink.table(number))}
    names = {link.name, *link.altnames}

    def belongs_to_link(rule: Entry) -> bool:
        if rule.get("iifname") in names or rule.get("oifname") in names:
            return True
        return rule["table"] in own or (rule["table"] in tables and _is_from(rule, addresses))

    # Without tables, only a rule that names the link can belong to it, so the others need not be decoded.
    candidates = netlink.rules() if tables else netlink.rules(where=_prefilters.mentioning(*names))
    return [rule for rule in candidates if belongs_to_link(rule)]


def _over_another(entry: Entry, link: LinkInfo) -> bool:
    hops = entry.get("multipath") or [entry]
    return entry["type"] == _TYPE_UNICAST and any(hop.get("oif") != link.index for hop in hops)


def _is_from(rule: Entry, addresses: Iterable[Entry]) -> bool:
    if "src" not in rule:
        return False
    network = ipaddress.ip_network((rule["src"], rule["src_len"]), strict=False)
    return any(ipaddress.ip_address(_configure.own_ip(entry)) in network for entry in addresses)


def restore(netlink: Netlink, index: int, snapshot: LinkSnapshot, failures: list[str]) -> None:
    """Restore what ``record`` filled in, on a link that has its addresses. Appends to ``failures``."""
    # First what makes gateways reachable, which nexthop objects need as well.
    direct = [entry for entry in snapshot["routes"] if not entry.keys() & {"gateway", "via", "multipath", "nexthop"}]
    for entry in direct:
        with noting(failures, f"add route {_configure.describe_route(entry)}"):
            _add(netlink, index, snapshot["ifindex"], entry)

    objects: set[int] = set()
    with noting(failures, "restore its nexthop objects"):
        objects = _nexthop_objects.restore(netlink, index, snapshot.get("nexthops", ()))
    # A route whose nexthop object could not be restored is added with its hops spelled out, unless the host has that
    # route again over another object.
    for entry in _configure.in_order(entry for entry in snapshot["routes"] if entry not in direct):
        with noting(failures, f"add route {_configure.describe_route(entry)}"):
            if entry.get("nexthop") in objects:
                _nexthop_objects.add_route(netlink, entry)
            elif not _nexthop_objects.is_routed(netlink, entry):
                _add(netlink, index, snapshot["ifindex"], {key: entry[key] for key in entry if key != "nexthop"})

    with noting(failures, "put its routes ahead of those of other links"):
        _route_order.restore(netlink, index, snapshot.get("order", ()))
    for entry in snapshot["rules"]:
        with noting(failures, f"add the rule of priority {entry.get('priority')} to table {entry['table']}"):
            _configure.add_rule(netlink, entry)


def _add(netlink: Netlink, index: int, former_index: int, entry: Entry) -> None:
    """Add a recorded route, or merge its hops into the host's. ``former_index`` is the link's index in the snapshot."""
    if "multipath" in entry:
        multipath.rejoin(netlink, index, former_index, entry)
        return
    # Other links can have a route with this destination and metric, as NetworkManager's fe80::/64. IPv6 routes with a
    # gateway are then hops of one route.
    is_hop = entry["family"] == socket.AF_INET6 and "gateway" in entry
    try:
        _configure.add_route(netlink, index, entry, former_index, append=not is_hop)
    except FileExistsError:
        multipath.rejoin(netlink, index, former_index, entry)
