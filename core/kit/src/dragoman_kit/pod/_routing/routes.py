"""Adds a link's routes beside those that the pod has."""

from __future__ import annotations

import errno
import itertools
import socket

from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters
from dragoman_kit.pod._routing import defaults
from dragoman_kit.pod._routing.entries import LOCK, metric
from dragoman_kit.pod._routing.numbers import CLUSTER_LINK, IPV6_METRIC, KERNEL
from dragoman_kit.pod._routing.withholding import Precedence


def add_route(
    inside: Netlink, index: int, entry: Entry, former_index: int | None = None, *, precedence: Precedence | None = None
) -> None:
    """Add a route in a pod. A default route without a metric takes precedence over those of other given links.

    Any other route that another link already has is added behind that one. ``precedence`` is what the link's
    default route had when its lease ended. Raises ``OSError``.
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


def _add_behind(inside: Netlink, index: int, entry: Entry) -> None:
    """Add a route with the next free metric, so that it serves sockets bound to its link, and as a fallback."""
    listed = inside.table(entry["table"], family=entry["family"], where=_prefilters.may_share_destination(entry))
    rivals = {metric(other): other for other in listed if other.get("dst") == entry.get("dst")}
    if any((other.get("oif"), other.get("gateway")) == (index, entry.get("gateway")) for other in rivals.values()):
        return

    wanted = metric(entry) or (IPV6_METRIC if entry["family"] == socket.AF_INET6 else 0)
    cluster = inside.link(CLUSTER_LINK)
    # Behind a route of the same link or of the cluster's, it would silently never be used.
    if wanted not in rivals or rivals[wanted].get("oif") in (index, cluster.index if cluster else index):
        raise OSError(errno.EEXIST, "the pod already has a route there; set a different metric or table")
    free = next(number for number in itertools.count(wanted) if number not in rivals)
    _configure.add_route(inside, index, entry | {"priority": free})
