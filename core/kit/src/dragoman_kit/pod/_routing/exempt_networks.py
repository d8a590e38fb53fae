"""Decides which parts of the cluster's networks a pod with confined links keeps on ``eth0``.

In a cloud's VPC, a network of the cluster often contains the subnet of a link. Exempting all of that network would cut
the pod off from the link's neighbours, so the link's subnet and its more specific routes are left out. With the
network 10.128.0.0/14, a link in 10.130.0.0/16 and routes to 10.0.0.0/8 and 10.131.0.0/17, this remains exempt::

    10.128.0.0/15    10.131.128.0/17

A network that contains no link's subnet is exempt as a whole, whatever routes the links have.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from dragoman_kit.netlink import Netlink
from dragoman_kit.pod._routing import entries, link_tables, subnets
from dragoman_kit.pod._routing.entries import Subnet
from dragoman_kit.pod._routing.numbers import MAIN_TABLE, table_of


@dataclass(frozen=True, slots=True)
class LinkNetworks:
    """The networks that a link leads to."""

    subnets: Collection[Subnet]
    destinations: Collection[Subnet]
    """The destinations of the link's routes, without the workload's."""

    @classmethod
    def read(cls, inside: Netlink, index: int) -> LinkNetworks:
        """Read them from the pod's kernel state. Raises ``OSError``."""
        routes = link_tables.given_routes(inside, index)
        return cls(
            subnets={subnets.subnet(address) for address in inside.addresses(index)},
            destinations={entries.destination(r) for r in routes if r["table"] in (MAIN_TABLE, table_of(index))},
        )

    def parts_of(self, network: Subnet) -> list[Subnet]:
        """Return the parts of a cluster's network that belong to the link: none, unless it contains a subnet."""
        own = [subnet for subnet in self.subnets if entries.contains(network, subnet)]
        if not own:
            return []
        more_specific = (each for each in self.destinations if each != network and entries.contains(network, each))
        return [*own, *more_specific]


def without_links(network: Subnet, links: Iterable[LinkNetworks]) -> Iterator[Subnet]:
    """Yield the fewest networks that cover a cluster's network, except for the parts that belong to the links."""
    return _subtract(network, [part for link in links for part in link.parts_of(network)])


def is_superseded(earlier: Subnet, networks: Collection[Subnet], link: LinkNetworks) -> bool:
    """Return whether an earlier link's exemption must make way for a new link, which brings its own ``networks``.

    The earlier link has cut a network into pieces. Such a piece no longer shows that it belongs to a network that
    contains the new link's subnet, so it would hide the new link's more specific routes.
    """
    if earlier in networks:
        return False
    wider = (network for network in networks if entries.contains(network, earlier))
    return any(earlier.overlaps(part) for network in wider for part in link.parts_of(network))


def _subtract(network: Subnet, parts: Iterable[Subnet]) -> Iterator[Subnet]:
    overlapping = [part for part in parts if part.overlaps(network)]
    if not overlapping:
        yield network
    elif not any(entries.contains(part, network) for part in overlapping):
        for half in network.subnets():
            yield from _subtract(half, overlapping)
