"""Ranks the default routes of a pod's links by metric. A route that makes way for another is *demoted*.

Equal metrics would not do: IPv6 balances between such routes, and IPv4 switches whenever a neighbour turns stale.
Only *given* routes are ranked: those from the container runtime or from Dragoman, and not the workload's (``owners``).
The *workload* is whatever runs in the pod.

The lowest metric wins. Demoting adds ``DEMOTION`` to a metric, and ``promote`` takes it off again. Routes at or above
``FALLBACK_METRIC`` are a last resort and are not ranked. The *cluster's link* is ``eth0``, and a link's *peers* are the
pod's other links in the same subnet. ``inside`` is a netlink handle in the pod, and ``index`` that of the new route's
link.
"""

import ipaddress
import itertools
import logging
import socket
from collections.abc import Sequence

from dragoman_kit.netlink import Entry, Netlink, _configure
from dragoman_kit.pod._routing import entries, numbers, subnets, withholding
from dragoman_kit.pod._routing.entries import metric
from dragoman_kit.pod._routing.numbers import DEMOTION, FALLBACK_METRIC, IPV6_METRIC, MAIN_TABLE
from dragoman_kit.pod._routing.owners import Owners
from dragoman_kit.pod._routing.withholding import Precedence

_HIGH_PREFERENCE = 1
"""The kernel's value for the router preference "high" of an IPv6 route."""

_log = logging.getLogger(__name__)


def make_room(inside: Netlink, index: int, entry: Entry, former: Precedence | None = None) -> Entry:
    """Return the default route ``entry`` with the metric and table with which to add it. Raises ``OSError``.

    If no lower metric is free, the routes of other links are demoted first. If the workload has a default route of its
    own, the new route may be *withheld*: it goes into its link's own table instead of the main one. The module
    ``withholding`` decides that with the help of ``former``, the route's rank when its last DHCP lease ended.
    """
    table = entry["table"] or MAIN_TABLE
    present = _listed(inside).get((entry["family"], table), [])
    if not present and table != MAIN_TABLE:
        return entry
    owners = Owners(inside)
    given = owners.given(present)
    others = [route for route in given if entries.link_of(route) != index]

    # Choose the metric. A link that shares its subnet with the link of the best route goes behind that route.
    follows_peer = False
    if others:
        leading_link = entries.link_of(others[0])
        may_follow = _yields_to_peer(entry, others[0]) and leading_link != owners.cluster
        follows_peer = may_follow and leading_link in subnets.peers(inside, index)
    ranked = entry
    if follows_peer:
        ranked = entry | {"priority": metric(others[0])}
    elif others and entry["family"] == socket.AF_INET6:
        ranked = _with_ipv6_metric(entry, others, present)

    # The workload's own default route may keep this one out of the main table.
    if table == MAIN_TABLE and withholding.must_withhold(inside, owners, ranked, former):
        _log.info("a pod has a default route of its own, so it does not get %s", _configure.describe_route(entry))
        return entry | {"table": numbers.table_of(index), "priority": FALLBACK_METRIC}

    # If another link's route has this metric, demote it and all routes behind it, the worst first.
    if not follows_peer and metric(ranked) in map(metric, others):
        for other in reversed(given if entry["family"] == socket.AF_INET6 else others):
            if metric(other) >= metric(ranked):
                shift(inside, other, DEMOTION)
    return ranked


def _yields_to_peer(entry: Entry, first: Entry) -> bool:
    """Return whether a new default route goes behind ``first``, the best route so far, if their links share a subnet.

    The earlier link stays first, unless the new route explicitly asks for metric 0 at another router.
    """
    if numbers.LEASED_DEFAULT in (entry.get("proto"), first["proto"]):  # ``dhcpDefaultRoute`` chooses its own rank.
        return False
    insists = entry.get("priority") == 0 and entry.get("gateway") != first.get("gateway")
    competes = metric(entry) in (0, metric(first))  # Any other metric ranks the route by itself.
    return competes and not insists


def _with_ipv6_metric(entry: Entry, others: Sequence[Entry], present: Sequence[Entry]) -> Entry:
    """Return the IPv6 default route with the metric that ranks it among ``others``, the given routes of other links.

    A route without a metric is to come first. It gets the kernel's usual metric if possible, because
    ``ip route replace default`` replaces only a route that has that metric. ``present`` includes the workload's routes.
    """
    if metric(entry):
        # A route with a metric of its own is demoted too, if it would otherwise overtake a demoted route that had a
        # lower metric.
        is_behind_demoted = any(0 < metric(other) - DEMOTION < metric(entry) for other in others)
        return entry | {"priority": metric(entry) + DEMOTION} if is_behind_demoted else entry

    # The kernel drops a router's advertisements if a static route through that router has the usual metric. So that
    # metric is avoided if the gateway could send advertisements, or if some router has sent them.
    may_advertise = ipaddress.ip_address(entry.get("gateway", "::")).is_link_local
    is_reserved = may_advertise or any(route["proto"] == numbers.ADVERTISED for route in present)
    if metric(others[0]) == IPV6_METRIC and not is_reserved:
        # ``make_room`` then demotes the route that has this metric now.
        return entry | {"priority": IPV6_METRIC, "pref": _HIGH_PREFERENCE}
    # Go just ahead of the best route. The kernel would turn a metric of 0 into the usual one.
    return entry | {"priority": max(1, min(IPV6_METRIC, metric(others[0]) - 1))}


def before_cluster(inside: Netlink) -> list[Entry]:
    """Return the given IPv4 default routes that the pod prefers to that of the cluster's link, best first."""
    owners = Owners(inside)
    routes = owners.given(_listed(inside).get((socket.AF_INET, MAIN_TABLE), []))
    return list(itertools.takewhile(lambda route: entries.link_of(route) != owners.cluster, routes))


def has_cluster_first(inside: Netlink) -> bool:
    """Return whether the cluster's link has an IPv4 default route that no other can precede."""
    cluster = Owners(inside).cluster
    routes = _listed(inside).get((socket.AF_INET, MAIN_TABLE), [])
    return any(entries.link_of(route) == cluster and not metric(route) for route in routes)


def promote(inside: Netlink) -> None:
    """Give demoted routes their metrics back if no other route comes before them. Raises ``OSError``."""
    with entries.LOCK:
        for routes in _listed(inside).values():
            # What all demotions have added to the metric of the best route.
            amount = metric(routes[0]) // DEMOTION * DEMOTION
            if not amount:
                continue
            given = Owners(inside).given(routes)
            for route in routes:
                if route not in given:  # No route may overtake one of the workload.
                    break
                shift(inside, route, -amount)


def shift(inside: Netlink, route: Entry, amount: int) -> None:
    """Change the metric of a route. Raises ``OSError``."""
    # Add before delete: a crash in between leaves a duplicate, never a pod without its route.
    shifted = entries.changed(route, priority=metric(route) + amount)
    _configure.add_route(inside, route.get("oif", 0), shifted)
    entries.delete_route(inside, route)


def _listed(inside: Netlink) -> dict[tuple[int, int], list[Entry]]:
    """Return the default routes of each family and table, best first."""
    by_table: dict[tuple[int, int], list[Entry]] = {}
    for route in sorted(inside.default_routes(), key=metric):
        if metric(route) < FALLBACK_METRIC:
            by_table.setdefault((route["family"], route["table"]), []).append(route)
    return by_table
