"""Distinguishes a pod's *given* routes, which came from the container runtime or from Dragoman, from its workload's.

The *workload* is whatever runs in the pod, such as a VPN client. Dragoman may reorder or bypass given routes, but never
the workload's.

A route over a link that the workload created, such as a tunnel, is the workload's, and so is one without a link. On
Dragoman's links the protocol decides: ``ip route`` and VPN clients leave it at ``boot``, and routing daemons have their
own. The runtime also uses ``boot``, so the protocol cannot decide on its links. There, all routes to subnets count as
given, and of several default routes only the one with the highest metric.

A *given link* is one from the runtime or from Dragoman. Each gets an interface group of its own, whose number is a base
plus the link's index. The group marks the link, and lets a rule recognize the routes over it.
"""

from collections.abc import Iterable

from dragoman_kit.host import identity
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _prefilters
from dragoman_kit.pod._routing import entries, numbers

PROTOCOLS = frozenset(
    {numbers.KERNEL, numbers.STATIC, numbers.ADVERTISED, numbers.DHCP, numbers.DERIVED, numbers.LEASED_DEFAULT}
)
"""The protocols of the given routes over Dragoman's links."""

_OUR_GROUPS = 2_000_000
_RUNTIME_GROUPS = 4_000_000
_ATTACHED_KINDS = frozenset({"veth", "netkit", "macvlan", "ipvlan", "vlan", "bond", "ipoib"})
"""The virtual links that network plugins give to pods."""


def mark_attached(inside: Netlink, link: LinkInfo) -> None:
    """Mark a link as Dragoman's. A group that it has from the host or a link plugin stays. Raises ``OSError``."""
    if not link.group:
        inside.set_link(link.index, group=_OUR_GROUPS + link.index)


def mark_runtime_links(inside: Netlink) -> None:
    """Mark the links of other network plugins.

    Once any link is marked, this does nothing, because links that have appeared since may be the workload's.
    """
    with entries.LOCK:
        links = inside.links()
        if any(link.group == _RUNTIME_GROUPS + link.index for link in links):
            return
        for link in links:
            # A *tag* in a link's alias shows that Dragoman has created the link.
            is_of_other_plugin = (link.kind in _ATTACHED_KINDS or _is_hardware(link)) and not identity.tag_of(link)
            if not link.group and (is_of_other_plugin or link.name == numbers.CLUSTER_LINK):
                inside.set_link(link.index, group=_RUNTIME_GROUPS + link.index)


def _is_ours(link: LinkInfo) -> bool:
    """Return whether Dragoman attached the link."""
    if link.group == _OUR_GROUPS + link.index or identity.tag_of(link):
        return True
    # The link has no mark if it was attached before 0.1.5, or brought a group of its own. A workload cannot create
    # hardware, and is unlikely to set a group on a link that it creates.
    return _is_hardware(link) or bool(link.group and link.kind in _ATTACHED_KINDS)


def _is_hardware(link: LinkInfo) -> bool:
    return link.kind is None and link.name != "lo"


def _is_of_runtime(link: LinkInfo) -> bool:
    return link.name == numbers.CLUSTER_LINK or link.group == _RUNTIME_GROUPS + link.index


class Owners:
    """Decides which routes of a pod are given.

    ``links`` are the links from the runtime and from Dragoman, by index. ``cluster`` is the index of ``eth0``.
    """

    def __init__(self, inside: Netlink) -> None:
        self._inside = inside
        self.links = {link.index: link for link in inside.links() if _is_of_runtime(link) or _is_ours(link)}
        self.cluster = next((link.index for link in self.links.values() if link.name == numbers.CLUSTER_LINK), None)

    def group(self, index: int) -> int:
        """Return the interface group of a given link, and set one if it has none. Raises ``OSError``."""
        link = self.links[index]
        if link.group:
            return link.group
        group = index + (_RUNTIME_GROUPS if _is_of_runtime(link) else _OUR_GROUPS)
        self._inside.set_link(index, group=group)
        return group

    def main_table(self) -> list[Entry]:
        """List the given routes of the main table, by metric. A daemon's many routes are not even decoded."""
        may_be_given = _prefilters.is_route_of(numbers.BOOT, *PROTOCOLS)
        return self.given(self._inside.table(numbers.MAIN_TABLE, where=may_be_given))

    def given(self, routes: Iterable[Entry]) -> list[Entry]:
        """Return the given ones among the routes of one table, by metric."""
        given_routes = []
        last_defaults = {}
        for route in sorted(routes, key=entries.metric):
            link = self.links.get(entries.link_of(route))
            if link is None or route["type"] != entries.UNICAST:
                continue
            is_default = not route["dst_len"]
            if route["proto"] in PROTOCOLS or (_is_of_runtime(link) and not is_default):
                given_routes.append(route)
            elif _is_of_runtime(link) and not self._has_lost_defaults(link):
                last_defaults[link.index, route["family"]] = route  # A route with a higher metric replaces this one.
        return sorted([*given_routes, *last_defaults.values()], key=entries.metric)

    def _has_lost_defaults(self, link: LinkInfo) -> bool:
        """Return whether ``removeDefaultRoute`` took the link's default routes. Any new one is the workload's."""
        return link.index == self.cluster and bool(self._inside.table(numbers.REMOVED_TABLE))
