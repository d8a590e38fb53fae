"""Decides whether a link's default route enters the main table beside default routes of the workload.

The *workload* is whatever runs in the pod, such as a VPN client. A *tunnel* is any link that it has created.

A route that must not enter is *withheld*: it goes into the link's own table. In the main table, even behind the
workload's route, it would carry the sockets that are bound to its link, and all traffic once a tunnel fails. A *given*
link or route is one from the container runtime or from Dragoman (``owners``). ::

    the workload's default route                the link's route
    has the same or a lower metric              is withheld
    leads into a tunnel                         is withheld
    is a backup over eth0                       enters
    is unreachable, or uses another given link  enters only if it was in force when its DHCP lease ended

A route of the last kind may be a *kill switch*, which keeps traffic from leaking while a VPN is down. When a link or
its lease returns, the pod's routes do not show whether the link's route was in use before, or whether a VPN had
replaced it and is now down. So the DHCP client records a ``Precedence`` before it removes an address, and with it the
route. If the link itself is lost, nothing is recorded.
"""

import socket
from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_kit.netlink import Entry, Netlink, _prefilters
from dragoman_kit.pod._routing import entries, numbers
from dragoman_kit.pod._routing.entries import link_of, metric
from dragoman_kit.pod._routing.numbers import DEMOTION, FALLBACK_METRIC, IPV6_METRIC, MAIN_TABLE
from dragoman_kit.pod._routing.owners import Owners


@dataclass(frozen=True, slots=True, kw_only=True)
class Precedence:
    """Records that a link's IPv4 default route came before all those of the workload."""

    metrics: Sequence[int]
    """The metrics of the workload's default routes."""
    tunnels: Sequence[str]
    """The names of the workload's links that had routes, and so may have kept traffic off the link's route."""


def precedence(inside: Netlink, index: int) -> Precedence | None:
    """Return what a link's IPv4 default route comes before; None if it is not in force. Raises ``OSError``."""
    owners = Owners(inside)
    given, of_workload = _main_defaults(inside, owners, socket.AF_INET)
    own = next((route for route in given if link_of(route) == index), None)
    if own is None or not of_workload:
        return None
    if metric(of_workload[0]) <= metric(own):
        return None
    return Precedence(metrics=[metric(route) for route in of_workload], tunnels=sorted(_tunnels(inside, owners)))


def must_withhold(inside: Netlink, owners: Owners, entry: Entry, former: Precedence | None) -> bool:
    """Return whether a default route with its final metric must stay out of the main table. Raises ``OSError``.

    ``former`` is what was recorded when the link's previous lease ended, if anything.
    """
    given, of_workload = _main_defaults(inside, owners, entry["family"])
    # The metrics of the workload's routes that the link's route came before until its lease ended. It may pass them
    # again, unless a tunnel has disappeared since: that looks like a VPN that is down.
    passable: Sequence[int] = ()
    if former and _tunnels(inside, owners).issuperset(former.tunnels):
        passable = former.metrics

    # This is the table of the module's docstring.
    own_metric = metric(entry) or _usual_metric(entry)
    for route in of_workload:
        # Dragoman adds ``DEMOTION`` to the metric of a route of eth0 that makes way. A route with so high a metric is
        # neither a backup nor a kill switch, unless it is an unreachable route and no given route is left.
        is_last_barrier = not given and route["type"] != entries.UNICAST
        if metric(route) >= DEMOTION and not is_last_barrier:
            continue
        if metric(route) <= own_metric or _leads_into_tunnel(route, owners):
            return True
        is_backup = link_of(route) == owners.cluster
        if not is_backup and metric(route) not in passable:
            return True
    return False


def missed_families(inside: Netlink, index: int) -> list[int]:
    """Return the families in which a link's default route is withheld and nothing replaces it. Raises ``OSError``."""
    defaults = inside.table(numbers.table_of(index), where=_prefilters.is_default_route)
    # A withheld route is recognized by this metric in the link's own table.
    withheld = {route["family"] for route in defaults if metric(route) == FALLBACK_METRIC}
    return [family for family in sorted(withheld) if not _is_replaced(inside, index, family)]


def _is_replaced(inside: Netlink, index: int, family: int) -> bool:
    """Return whether the pod's best default route is a first choice, and no kill switch or fallback."""
    best = min(_defaults(inside, family), key=metric, default=None)
    if best is None or best["type"] != entries.UNICAST:
        return False
    if metric(best) <= _usual_metric(best) or link_of(best) == index:
        return True
    return _leads_into_tunnel(best, Owners(inside))


def _defaults(inside: Netlink, family: int) -> list[Entry]:
    return inside.table(MAIN_TABLE, family=family, where=_prefilters.is_default_route)


def _main_defaults(inside: Netlink, owners: Owners, family: int) -> tuple[list[Entry], list[Entry]]:
    """Return the given default routes and the workload's. Each list is best first.

    Unicast routes from ``FALLBACK_METRIC`` on are a last resort, and are in neither list.
    """
    routes = sorted(_defaults(inside, family), key=metric)
    given = owners.given(route for route in routes if metric(route) < FALLBACK_METRIC)
    candidates = (route for route in routes if metric(route) < FALLBACK_METRIC or route["type"] != entries.UNICAST)
    return given, [route for route in candidates if route not in given]


def _usual_metric(route: Entry) -> int:
    return IPV6_METRIC if route["family"] == socket.AF_INET6 else 0


def _leads_into_tunnel(route: Entry, owners: Owners) -> bool:
    return route["type"] == entries.UNICAST and link_of(route) not in owners.links


def _tunnels(inside: Netlink, owners: Owners) -> set[str]:
    """Return the names of the workload's links that have an IPv4 route beyond their subnet, in any table."""
    names = set()
    for link in inside.links():
        routes = [] if link.index in owners.links else entries.routes_of(inside, link.index)
        if any(route["family"] == socket.AF_INET and route["proto"] != numbers.KERNEL for route in routes):
            names.add(link.name)
    return names
