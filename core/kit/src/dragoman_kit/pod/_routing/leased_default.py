"""Implements ``dhcpDefaultRoute``, which puts the default route of a lease before that of the pod's ``eth0``.

The route has the protocol ``LEASED_DEFAULT``, by which it is found again. To *pin* a link is to add policy rules that
keep the replies from its addresses on that link, whichever link has the default route. The *workload* is whatever runs
in the pod, ``inside`` is a netlink handle there, and ``index`` is the index of the link with the lease.
"""

from dragoman_kit.netlink import Entry, Netlink, _configure
from dragoman_kit.pod._routing import defaults, entries, numbers, pins, routes, subnets
from dragoman_kit.pod._routing.withholding import Precedence


def set_default(
    inside: Netlink,
    index: int,
    wanted: Entry | None,
    *,
    is_preferred: bool,
    had_router: bool,
    precedence: Precedence | None = None,
) -> None:
    """Make ``wanted`` the link's default route from DHCP, or remove that route if it is None. Raises ``OSError``.

    A new router takes the rank of the previous one. With ``is_preferred``, a new route goes before the default routes
    of the pod's other extra links; otherwise it goes behind them.

    ``had_router`` means that the previous lease had a router too, and so has demoted the route of ``eth0``. If that
    route is first again, the workload has put it there, and no route is added. ``precedence`` is the rank that the
    link's route had among the workload's default routes when the previous lease ended.
    """
    with entries.LOCK:
        pins.pin(inside, index)
        old = next((route for route in inside.routes(index) if route["proto"] == numbers.LEASED_DEFAULT), None)
        if old and wanted and old.get("gateway") == wanted.get("gateway"):
            return

        if old and wanted:
            place = {"table": old["table"], "priority": entries.metric(old), "proto": numbers.LEASED_DEFAULT}
            _configure.add_route(inside, index, wanted | place, append=True)
        elif wanted:
            workload_prefers_cluster = had_router and defaults.has_cluster_first(inside)
            if not workload_prefers_cluster:
                _add(inside, index, wanted, is_preferred=is_preferred, precedence=precedence)
        if old:
            entries.delete_route(inside, old)


def _add(inside: Netlink, index: int, route: Entry, *, is_preferred: bool, precedence: Precedence | None) -> None:
    """Add the route before that of ``eth0``, and before or behind the other default routes that precede ``eth0``."""
    rivals = defaults.before_cluster(inside)
    metric = 0
    if is_preferred:
        # The new router cannot carry the replies of links in other subnets.
        for displaced in set(map(entries.link_of, rivals)) - subnets.peers(inside, index):
            pins.pin(inside, displaced)
    elif rivals:
        metric = entries.metric(rivals[-1]) + 1
    routes.add_route(
        inside, index, route | {"proto": numbers.LEASED_DEFAULT, "priority": metric}, precedence=precedence
    )
