"""Keeps the cluster reachable over a pod's ``eth0``, the *cluster's link*, when another link takes the default route.

Two parameters of a claim are implemented here. ``keepClusterRoutes`` (``keep``) adds routes to the cluster's networks
through the gateway of ``eth0``. ``removeDefaultRoute`` (``remove_defaults``) moves the default route of ``eth0`` to
``REMOVED_TABLE``, to which no rule leads. There it carries nothing, whether or not the agent runs, but a link that is
attached later can still read the cluster's gateway from it.

A route is *demoted* by adding ``DEMOTION`` to its metric, so that another link's route comes first. The *workload* is
whatever runs in the pod, and a *given* route is one that it did not add. Routes that Dragoman derives from others have
the protocol ``DERIVED``. ``inside`` is a netlink handle in the pod. A route with a ``dst_len`` of 0 is a default route.
"""

import ipaddress
import socket
from collections.abc import Iterable

from dragoman_kit.netlink import Entry, Netlink, _configure
from dragoman_kit.pod._routing import defaults, entries, link_tables, subnets
from dragoman_kit.pod._routing.numbers import (
    CLUSTER_LINK,
    DEMOTION,
    DERIVED,
    FALLBACK_METRIC,
    MAIN_TABLE,
    REMOVED_TABLE,
    table_of,
)
from dragoman_kit.pod._routing.owners import Owners

_REMOVAL = 50 * DEMOTION
"""Added to the metric of a removed default route, to put it behind the demoted routes of all other links."""
_LINK_LOCAL = "169.254.0.0/16"
"""Node-local DNS caches listen there."""
_POD_RANGE_LENGTHS = {socket.AF_INET: 16, socket.AF_INET6: 48}
"""The prefix length by which the cluster's pod range is guessed from the pod's own address.

No API reports that range for every CNI plugin. Their default ranges have these sizes, or fill such a part first.
"""


def guessed_networks(inside: Netlink) -> list[entries.Subnet]:
    """Return the cluster's networks that no API reports: the link-local one and the pod range. Raises ``OSError``."""
    networks = [ipaddress.ip_network(_LINK_LOCAL)]
    if cluster := inside.link(CLUSTER_LINK):
        for address in filter(subnets.is_routable, inside.addresses(cluster.index)):
            length = _POD_RANGE_LENGTHS[address["family"]]
            networks.append(subnets.subnet(address | {"prefixlen": length}))
    return networks


def keep(inside: Netlink, index: int, networks: Iterable[str]) -> None:
    """Add routes to the cluster's networks through the gateway of ``eth0``, while link ``index`` is in the pod.

    Replies from the address of ``eth0`` also leave over ``eth0`` (``pins``), so the kubelet's probes work even from an
    address outside ``networks``. Raises ``OSError``.
    """
    cluster = inside.link(CLUSTER_LINK)
    if cluster is None or cluster.index == index:
        return
    with entries.LOCK:
        # The best default route of the cluster's link in each family. It supplies the gateway for the new routes.
        removed = _defaults(inside, cluster.index, REMOVED_TABLE)
        in_main = Owners(inside).given(_defaults(inside, cluster.index, MAIN_TABLE))
        by_family: dict[int, Entry] = {}
        for route in (*removed, *in_main):  # best first
            by_family.setdefault(route["family"], route)
        if not by_family:
            return

        # This high metric loses against any other route to the network. It also encodes a link's index: ``prune``
        # deletes the route once that link has left the pod.
        # If the default route was removed, the index is that of the cluster's link, so that the route stays for good.
        metric = FALLBACK_METRIC + (cluster.index if removed else index)
        for network in dict.fromkeys([*map(ipaddress.ip_network, networks), *guessed_networks(inside)]):
            default = by_family.get(entries.family_of(network))
            if default and network.prefixlen:
                route = entries.changed(default, table=MAIN_TABLE, proto=DERIVED, priority=metric)
                _configure.add_route(inside, cluster.index, route | entries.selector("dst", network), append=True)
        pin(inside, cluster.index)


def pin(inside: Netlink, index: int) -> None:
    """Copy the routes of the cluster's link into its own table. Raises ``OSError``.

    The module ``pins`` adds the rules that send replies from the link's address to that table.
    """
    routes = entries.routes_of(inside, index)
    wanted = link_tables.copies(routes, index)
    # The removed default route is copied only for IPv4. If IPv6 finds no route, it chooses a source address and looks
    # again, so all of the pod's traffic would reach the copy.
    for route in _defaults(inside, index, REMOVED_TABLE):
        if route["family"] == socket.AF_INET:
            wanted.append(link_tables.copy(route, table_of(index)))

    # A specific route through the default router adds nothing, and may be the workload's.
    routers = {route["gateway"] for route in wanted if not route["dst_len"] and "gateway" in route}
    needed = [route for route in wanted if not route["dst_len"] or route.get("gateway") not in routers]
    link_tables.set_copies(inside, index, routes, needed)


def remove_defaults(inside: Netlink, index: int) -> None:
    """Take the default routes from the cluster's link for the rest of the pod's life. Raises ``OSError``."""
    cluster = inside.link(CLUSTER_LINK)
    if cluster is None or cluster.index == index:
        return
    with entries.LOCK:
        # First mark the routes by a high metric, and then move the marked ones. After a crash in between, the next call
        # can tell what is left to move from a default route that the workload has added since.
        if not _defaults(inside, cluster.index, REMOVED_TABLE):
            for route in _defaults(inside, cluster.index, MAIN_TABLE):
                if entries.metric(route) < DEMOTION:
                    defaults.shift(inside, route, _REMOVAL)

        for route in _defaults(inside, cluster.index, MAIN_TABLE):
            if entries.metric(route) >= DEMOTION:
                _configure.add_route(inside, cluster.index, entries.changed(route, table=REMOVED_TABLE), append=True)
                entries.delete_route(inside, route)
        if inside.table(table_of(cluster.index)):
            pin(inside, cluster.index)


def prune(inside: Netlink) -> None:
    """Undo ``keep`` for links that have left the pod, unless the cluster's link has no default route to use instead."""
    cluster = inside.link(CLUSTER_LINK)
    if cluster is None:
        return
    if inside.table(REMOVED_TABLE) or not _defaults(inside, cluster.index, MAIN_TABLE):
        return

    needed = False
    for route in inside.routes(cluster.index):
        if (route["table"], route["proto"]) != (MAIN_TABLE, DERIVED):
            continue
        kept_for = route["priority"] - FALLBACK_METRIC  # ``keep`` has put a link's index into the metric.
        if inside.link_at(kept_for):
            needed = True
        else:
            entries.delete_route(inside, route)
    if not needed:
        link_tables.clear(inside, cluster.index)


def _defaults(inside: Netlink, index: int, table: int) -> list[Entry]:
    return [route for route in inside.routes(index) if route["table"] == table and not route["dst_len"]]
