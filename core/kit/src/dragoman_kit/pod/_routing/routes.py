"""Adds a link's route in a pod, where another link may already have a route to the same destination.

``inside`` is a netlink handle in the pod, and ``index`` is the index of the link there.
"""

import errno
import itertools
import socket
from collections.abc import Iterable, Iterator

from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters
from dragoman_kit.pod._routing import defaults
from dragoman_kit.pod._routing.entries import LOCK, destination, metric
from dragoman_kit.pod._routing.numbers import CLUSTER_LINK, IPV6_METRIC, KERNEL, LOCAL_TABLE, MAIN_TABLE
from dragoman_kit.pod._routing.withholding import Precedence

_KERNEL_MULTICAST_METRIC = 256
_LAST_MULTICAST_METRIC = 200
"""Below that of the kernel's multicast routes, with room for the same route over further links."""


def add_route(
    inside: Netlink, index: int, entry: Entry, former_index: int | None = None, *, precedence: Precedence | None = None
) -> None:
    """Add a route in a pod. A default route without a metric goes before those of the runtime and of Dragoman.

    Any other route that another link already has is added behind that one. For a route that is inherited from the host,
    ``former_index`` is the index that the link had there. ``precedence`` is the rank that the link's default route had
    when its last DHCP lease ended. Raises ``OSError``.
    """
    # Several links can inherit one subnet route, such as fe80::/64, or a hop of one route.
    shared = entry.get("proto") == KERNEL or "multipath" in entry
    with LOCK:
        if not entry["dst_len"]:
            entry = defaults.make_room(inside, index, entry, precedence)
        try:
            _configure.add_route(inside, index, entry, former_index, append=shared)
        except FileExistsError:
            _add_behind(inside, index, entry)


def multicast_copies(routes: Iterable[Entry]) -> Iterator[Entry]:
    """Yield a copy for the local table of each route to IPv6 multicast groups on the link.

    That table comes before the main one, and has the route ff00::/8 for every link, of which that of ``eth0`` is first.
    """
    for route in routes:
        is_on_link = route["table"] == MAIN_TABLE and "gateway" not in route
        if route["family"] == socket.AF_INET6 and is_on_link and destination(route).is_multicast:
            priority = min(metric(route) or IPV6_METRIC, _LAST_MULTICAST_METRIC)
            yield route | {"table": LOCAL_TABLE, "priority": priority}


def _add_behind(inside: Netlink, index: int, entry: Entry) -> None:
    """Add a route with the next free metric, so that it serves sockets bound to its link, and as a fallback."""
    listed = inside.table(entry["table"], family=entry["family"], where=_prefilters.may_share_destination(entry))
    rivals = {metric(other): other for other in listed if other.get("dst") == entry.get("dst")}  # by metric
    for number, other in rivals.items():
        if entry["table"] == LOCAL_TABLE and number == _KERNEL_MULTICAST_METRIC:
            continue  # Every link has this route, behind that of eth0.
        if other.get("oif") == index and other.get("gateway") == entry.get("gateway"):
            return  # The link has this route already.

    usual_metric = IPV6_METRIC if entry["family"] == socket.AF_INET6 else 0
    wanted = metric(entry) or usual_metric
    # Behind a route of the same link or of the cluster's ``eth0``, the new route would silently never be used.
    cluster = inside.link(CLUSTER_LINK)
    hiding_links = {index, cluster.index} if cluster else {index}
    if wanted not in rivals or rivals[wanted].get("oif") in hiding_links:
        raise OSError(errno.EEXIST, "the pod already has a route there; set a different metric or table")
    free = next(number for number in itertools.count(wanted) if number not in rivals)
    _configure.add_route(inside, index, entry | {"priority": free})
