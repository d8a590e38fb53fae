"""Decides whether a claim's static address belongs to an AddressPool, for nodes and for ``dragoman config check``.

It does if the pool can assign it or has it as a gateway, and nothing shows that the claim's link leads to another wire.
A pool's wire is known from the links of its pods: those in its status, and those that the caller knows. So if the pool
``lan`` has had pods on eth1 alone, a claim may have one of its addresses on eth2 or on VLAN 7 of eth1, but not on eth1.

Until ``lan`` has a pod, it counts on the link that its Network or definition names, and nowhere else: whoever may write
a definition must not stop the pods of other wires. A hand-written pool names no link, and counts on all that leave the
node.
"""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import CheckAddresses, NetworkLink
from dragoman_kit.pools import ipset


class Clash(NamedTuple):
    """A static address that belongs to a pool."""

    address: int
    pool: Pool

    def __str__(self) -> str:
        ip, title = ipset.ip(self.address), self.pool.title
        consent = "or list addresses under allowed in the DeviceClass"
        if self.address in self.pool.fixed_addresses:
            return f"the static address {ip} is a fixed address of {self.pool.origin or title}; choose another"
        if self.address in self.pool.gateways:
            return f"the static address {ip} is a gateway of {title}; choose another, {consent}"
        return f"the static address {ip} is one that {title} assigns; choose another, exclude it there, {consent}"


def clashes(request: CheckAddresses, pools: Sequence[Pool], node_has_link: Callable[[str], bool]) -> Iterator[Clash]:
    """Yield the addresses that are refused. ``node_has_link`` returns whether the claim's node has a link's name."""
    for text in request.addresses:
        bare_address = ipset.number(text)
        for pool in pools:
            address = ipset.on_network(bare_address, pool.network)
            belongs_to_pool = pool.contains(address) or address in pool.gateways
            if belongs_to_pool and not _is_elsewhere(request, address, pool, pools, node_has_link):
                yield Clash(address, pool)
                break


def _is_elsewhere(
    request: CheckAddresses, address: int, pool: Pool, pools: Sequence[Pool], node_has_link: Callable[[str], bool]
) -> bool:
    """Return whether something shows that the request's link does not lead to the pool's wire."""
    own = request.link
    if not own.parent:
        return False

    # The default network may stand for many wires, so only a name ties pools together.
    on_network = [other for other in pools if other is pool or (pool.network and other.network == pool.network)]
    wires = {wire for other in on_network for wire in known_wires(other, request.others)}
    if (own.parent, own.vlan) in wires or any(is_declared_on(other, own) for other in on_network):
        return False
    if own.is_local or (pool.origin and not wires):
        return True
    if not wires:
        # One wire has a subnet only once, so another network with this subnet on the link rules the pool out.
        rivals = (other for other in pools if other.network != pool.network and _has_subnet_of(other, address))
        return any((own.parent, own.vlan) in known_wires(rival, request.others) for rival in rivals)

    # Another node may have another name for the same wire, so a name counts only if this node has it too.
    local_parents = {link.parent for link in request.others}
    if any(parent in local_parents or node_has_link(parent) for parent, _ in wires):
        return True
    return bool(own.vlan) and all(vlan not in (0, own.vlan) for _, vlan in wires)


def is_declared_on(pool: Pool, link: NetworkLink) -> bool:
    """Return whether the pool's Network or definition names this link, or its VLAN without a parent."""
    same_vlan = ("", link.vlan) if link.vlan else (link.parent, 0)
    return pool.declared_link in ((link.parent, link.vlan), same_vlan)


def known_wires(pool: Pool, links: Sequence[NetworkLink]) -> set[tuple[str, int]]:
    """Return the parents and VLANs on which the pool is known to be used."""
    users = (link for link in links if link.address_from.get("pool") == pool.name and link.parent)
    return {*pool.links, *((link.parent, link.vlan) for link in users)}


def _has_subnet_of(pool: Pool, address: int) -> bool:
    return any(ipset.on_network(address, pool.network) in subnet.network for subnet in pool.subnets)
