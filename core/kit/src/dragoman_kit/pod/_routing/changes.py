"""Updates the routing tables and rules of a pod after a link has been attached, has changed, or has left.

In a pod with several links, a reply should leave over the link that has its source address. So a link can get a routing
table of its own, with *copies* of its routes, and policy rules that lead there. Both are derived from the link's
addresses and routes, and these functions derive them again. The package's docstring lists the tables and rules.

The *workload* is whatever runs in the pod, and *given* addresses and routes are those that it did not add. *Written*
routes come from the claim's parameters. A *detour* is a rule that sends one destination to a link's table. A link's
*peers* are the pod's other links in the same subnet. A *confined* link has the parameter ``confineRoutes``, which moves
its routes from the main table to its own. ``inside`` is a netlink handle in the pod, and ``index`` is the link's index.
"""

import contextlib
import socket
from collections.abc import Collection, Iterable, Sequence

from dragoman_hookspecs import Parameters
from dragoman_kit.netlink import Entry, Netlink, _prefilters
from dragoman_kit.pod._routing import (
    cluster,
    confinement,
    entries,
    link_tables,
    numbers,
    pins,
    standby,
    subnets,
    written,
)

_RULE_PROTOCOLS = (numbers.DERIVED, numbers.CONFINED_MARK, numbers.PIN, numbers.CONFINEMENT, numbers.STANDBY)
_MAY_BE_DERIVED = _prefilters.is_rule_of(*_RULE_PROTOCOLS)


def update(inside: Netlink, index: int, *, gateways: Sequence[str] = (), routes: Iterable[Entry] = ()) -> None:
    """Follow a link's addresses and routes; call it whenever you have changed them. Raises ``OSError``.

    The link has a table of its own with ``sourceRouting`` or ``keepClusterRoutes``, or if another link is in its
    subnet. ``gateways`` serve as default routes there. ``routes`` are the written routes. If one of them names another
    table, that table gets the link's subnet routes too.
    """
    written_routes = list(routes)
    with entries.LOCK:
        if not (_has_derived(inside) or _named_tables(written_routes, index) or subnets.peers(inside, index)):
            return
        if gateways and _wants_default(link_tables.rules(inside, index)):
            link_tables.add_defaults(inside, index, gateways)
        _update_link(inside, index, written_routes, given_ips=None)
        refresh(inside)


def follow_lease(inside: Netlink, index: int, routes: Sequence[Entry], lease_ip: str) -> None:
    """Like ``update``, for a link on which the workload may have added addresses and routes. Raises ``OSError``."""
    with entries.LOCK:
        _update_link(inside, index, routes, given_ips=[lease_ip])
        refresh(inside)


def follow_ipv6(
    inside: Netlink, index: int, routes: Sequence[Entry], gateways: Sequence[str], ips: Collection[str]
) -> None:
    """Like ``update``, for a running pod's link whose IPv6 was restored. ``ips`` are all its given addresses."""
    with entries.LOCK:
        if _wants_default(link_tables.rules(inside, index)):
            link_tables.add_defaults(inside, index, [gateway for gateway in gateways if ":" in gateway])
        _update_link(inside, index, routes, given_ips=ips)
        refresh(inside)


def refresh(inside: Netlink) -> None:
    """Rebuild the detours, which depend on the routes of all links. Raises ``OSError``."""
    with entries.LOCK:
        pins.update(inside)
        standby.update(inside)
        confinement.update(inside)


def prune(inside: Netlink) -> None:
    """Remove the derived rules of links that have left the pod. Raises ``OSError``."""
    with entries.LOCK:
        if _has_derived(inside):
            link_tables.prune(inside)
            refresh(inside)


def undo(inside: Netlink, parameters: Parameters, inherited_rules: Iterable[Entry]) -> None:
    """Undo the routing of a link that has left. Errors are ignored: they must not keep a device from returning."""
    written.undo(inside, parameters)
    written.remove_rules(inside, inherited_rules)
    with contextlib.suppress(OSError), entries.LOCK:
        if parameters.keep_cluster_routes or parameters.confine_routes:
            cluster.prune(inside)
        prune(inside)


def _has_derived(inside: Netlink) -> bool:
    """Return whether the pod has rules or copies that must follow its links. Most pods have none."""
    has_rules = any(rule.get("protocol") in _RULE_PROTOCOLS for rule in inside.rules(where=_MAY_BE_DERIVED))
    return has_rules or bool(link_tables.with_copies(inside))


def _named_tables(routes: Iterable[Entry], index: int) -> set[int]:
    """Return the tables of these routes, except the main table and the link's own."""
    return {route["table"] for route in routes} - {numbers.MAIN_TABLE, numbers.table_of(index)}


def _wants_default(rules: Iterable[Entry]) -> bool:
    """Return whether a link's table needs a default route, because a rule sends the link's bound sockets there."""
    return any("oifname" in rule for rule in rules)


def _update_link(inside: Netlink, index: int, routes: Sequence[Entry], *, given_ips: Collection[str] | None) -> None:
    """Update a link's own table, the rules that lead there, and its subnet routes in the tables of ``routes``.

    ``given_ips`` is set while the pod is running, as for a call from the DHCP client. What the workload has added to
    the link is then left out.
    """
    named_tables = _named_tables(routes, index)
    rules = link_tables.rules(inside, index)
    peers = subnets.peers(inside, index)
    has_table = bool(rules or peers) or index in link_tables.with_copies(inside)
    if not has_table and not named_tables:
        return
    link = inside.link_at(index)
    if link is None or link.master:  # A VRF keeps its links apart by itself.
        return

    addresses = inside.addresses(index)
    if given_ips is not None:
        # Besides these addresses, those that already have a rule are given. Any other is the workload's.
        given = {*given_ips, *(rule.get("src") for rule in rules)}
        addresses = [address for address in addresses if address.get("local", address["address"]) in given]
    # Only a link with source routing has a rule for each address. Others could before 0.1.5, and lose those here.
    source_routed_addresses = addresses if link_tables.is_source_routed(rules) else []
    link_tables.set_sources(inside, index, source_routed_addresses)
    if confinement.is_confined(inside, index):
        confinement.take_routes(inside, index, addresses, routes)

    # Collect all copies that the link should have, and replace the present ones with them.
    present = entries.routes_of(inside, index) if given_ips is None else link_tables.given_routes(inside, index)
    wanted: list[Entry] = []
    for table in named_tables:
        wanted += link_tables.hidden_subnets(present, index, table)
    if has_table:
        subnets.separate_arp(inside, [index, *peers])
        wanted += link_tables.copies(present, index)
    if _wants_default(rules):
        wanted += link_tables.guessed_defaults(present, index)
    link_tables.set_copies(inside, index, present, wanted)

    if peers:
        for member in (index, *peers):
            _remove_gateway_copies(inside, member)


def _remove_gateway_copies(inside: Netlink, index: int) -> None:
    """Remove the copied IPv4 routes through a gateway from a link's table, if the link has a default route from DHCP.

    This is for a link with peers, which can reach their routers too. With the copies, its packets would always use its
    own router. Without them, the main table chooses the router.
    """
    routes = [route for route in entries.routes_of(inside, index) if route["family"] == socket.AF_INET]
    is_leased = any(route["proto"] == numbers.LEASED_DEFAULT for route in routes)
    if is_leased and not _wants_default(link_tables.rules(inside, index)):
        through_gateway = [route for route in routes if "gateway" in route]
        link_tables.set_copies(inside, index, present=through_gateway, wanted=())
