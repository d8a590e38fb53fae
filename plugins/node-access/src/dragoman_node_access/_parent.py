"""Decides which routes a node needs to reach a pod, from the addresses and routes that it has on the pod's parent.

The kernel passes no traffic between a parent and the macvlan or ipvlan links on it. So the routes lead over the *node
link*, the node's own link of that kind on the parent. Where the administrator has set up such a link already, and it
serves the pod, the plugin adds nothing.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from ipaddress import ip_address, ip_network
from pathlib import Path

from dragoman_kit.netlink import Entry, LinkInfo, Netlink
from dragoman_node_access import _routes
from dragoman_node_access._routes import Ip, NodeRoute

# Flags of an address (if_addr.h).
_TEMPORARY, _DEPRECATED, _TENTATIVE = 0x01, 0x20, 0x40
_SCOPE_LINK = 253
_STRICT = 1  # a value of rp_filter


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """What the node and one pod's link need to reach each other."""

    routes: frozenset[NodeRoute] = frozenset()
    """The node's routes to the pod."""
    node_addresses: frozenset[Ip] = frozenset()
    """The node's addresses that the pod must find."""
    problem: str = ""
    """Why there are no routes. If this is empty too, none are needed: the administrator's link serves the pod."""


class Parent:
    """A link of the node that carries pods' links of one ``kind``, as it was when read. Raises ``OSError``."""

    def __init__(self, netlink: Netlink, proc: Path, link: LinkInfo, kind: str) -> None:
        self.link = link
        self.kind = kind
        self._netlink = netlink
        self._proc = proc
        # An expiring address serves as the source only if there is no other.
        usable = filter(_is_usable, netlink.addresses(link.index))
        entries = sorted(usable, key=lambda entry: entry["flags"] & _DEPRECATED)
        self.addresses = [ip_address(entry.get("local") or entry["address"]) for entry in entries]

    def carries(self, link: LinkInfo | None) -> bool:
        """Return whether a link of the node reaches the pods on this parent."""
        return link is not None and (link.kind, link.lower) == (self.kind, self.link.index)

    def no_address(self, where: str = "") -> str:
        """Return the message for a parent without a usable address."""
        return (
            f"parent {self.link.name} has no address{where}; give the node one on that link, or turn node access off "
            f"for this network"
        )

    def access(self, addresses: Sequence[Ip], routes: Sequence[NodeRoute], *, over: int | None, metric: int) -> Access:
        """Return what a pod's addresses need.

        ``routes`` are the node's routes that cover those addresses. ``over`` is the index of the node link if it
        exists; routes over that link are the plugin's own, and are ignored. ``metric`` is for the new routes.

        An address gets a route in each table that would send its packets out of the parent. So the node's source
        routing keeps working, and a pod never attracts what the node sends elsewhere.
        """
        if not addresses:
            return Access(problem="the pod's link has no address")

        foreign_routes = routes if over is None else [route for route in routes if route.link != over]
        wanted: set[NodeRoute] = set()
        is_served = False
        for address in addresses:
            # The route that the node would use for the address in each table, were it not for the node link.
            best = _routes.best(foreign_routes, address)
            # If the administrator's own link leads to the pod, add no route. A second way to the pod would make
            # rp_filter drop what arrives on that link.
            other_links = {route.link for route in best if route.link} - {self.link.index}
            if any(self.carries(self._netlink.link_at(index)) for index in other_links):
                is_served = True
                continue
            wanted.update(self._host_routes(address, best, over=over, metric=metric))

        # No check is needed if the administrator's link serves the pod, and the plugin adds no route.
        versions = {route.destination.version for route in wanted}
        if wanted or not is_served:
            problem = self._problem(addresses, versions)
            if problem:
                return Access(problem=problem)

        node_addresses = frozenset(address for address in self.addresses if address.version in versions)
        return Access(routes=frozenset(wanted), node_addresses=node_addresses)

    def _host_routes(
        self, address: Ip, best: Sequence[NodeRoute], *, over: int | None, metric: int
    ) -> Iterator[NodeRoute]:
        """Yield a route to the address over the node link, for each ``best`` route that leads out of the parent."""
        for route in best:
            source = self._source(route) if route.link == self.link.index else None
            if source:
                yield NodeRoute(
                    destination=ip_network(address), table=route.table, metric=metric, link=over, source=source
                )

    def _source(self, route: NodeRoute) -> Ip | None:
        """Return the address from which the node reaches the other hosts of that route."""
        candidates = [address for address in self.addresses if address.version == route.destination.version]
        # Prefer the route's own source, then an address within its destination.
        return min(candidates, key=lambda ip: (ip != route.source, ip not in route.destination), default=None)

    def _problem(self, addresses: Sequence[Ip], versions: Collection[int]) -> str:
        """Return why the node cannot reach a pod on this parent, or "". ``versions`` are those that got a route."""
        name = self.link.name
        if not self.link.up:
            return f"parent {name} is down"
        if self.link.master:
            return f"parent {name} is in a VRF; use a parent outside it, or turn node access off for this network"
        if not versions:
            return self.no_address(f" in the subnet of {' or '.join(map(str, addresses))}")
        # ipvlan delivers a pod's packets on the parent, while the route back leads over the node link.
        if self.kind == "ipvlan" and 4 in versions and self._rp_filter() == _STRICT:
            return f"rp_filter of parent {name} is strict and would drop an ipvlan pod's packets; set it to 2 there"
        return ""

    def _rp_filter(self) -> int:
        """Return the parent's effective ``rp_filter``: the kernel uses the higher of its own and that of "all"."""
        folder = self._proc / "sys/net/ipv4/conf"
        return max(int((folder / name / "rp_filter").read_text()) for name in ("all", self.link.name))


def _is_usable(address: Entry) -> bool:
    """Return whether an address can be the source of the node's packets: a lasting one, with global or site scope."""
    # Only IPv6 addresses can be temporary or tentative. For IPv4, the bit of "temporary" means "secondary".
    is_ipv6 = ":" in address["address"]
    unusable = (_TEMPORARY | _TENTATIVE) if is_ipv6 else 0
    return bool(address["scope"] < _SCOPE_LINK and not address["flags"] & unusable)
