"""Finds the addresses in a pool's ranges that a node must not assign, because hosts, other claims or routers have them.

A node cannot tell which of its links lead to a pool's network: two cards may be on one switch. So these addresses count
on every network. Skipping one too many costs an address; assigning one twice breaks two pods.

Addresses are integers that also encode the name of the pool's layer 2 network, ``pool.network`` (see ``ipset``).
"""

import struct
from collections.abc import Iterable, Sequence
from itertools import takewhile

from dragoman_addresses.model.spec import Pool, StoredPool, addresses_of
from dragoman_hookspecs import AssignAddresses, AssignedAddresses
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


def held(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the addresses of this node and its devices, and those that the controller found on other nodes."""
    static = request.allocation.parameters.addresses
    here = (*static, *request.in_use, *_maybe_in(pool, request.host_addresses()))
    on_other_nodes = pool.reserved
    return IpSet.of((*on_other_nodes, *(ipset.number(address, pool.network) for address in here)))


def _maybe_in(pool: Pool, addresses: Sequence[str]) -> list[str]:
    """Drop most addresses outside the pool without parsing them: a node may have one for each of 20,000 Services."""
    starts = tuple({_common_start(subnet.network) for subnet in pool.subnets})
    return [address for address in addresses if address.startswith(starts)]


def _common_start(network: range) -> str:
    """Return how the canonical text of all addresses in a subnet begins, such as ``10.1.`` for 10.1.16.0/20.

    For IPv6 it ends before the first group that is zero, because the canonical text may leave such groups out.
    """
    first, length = ipset.ip(network.start), ipset.prefix_length(network)
    # Take the octets or groups that the prefix covers whole. The last one never counts, as no separator follows it.
    if first.version == 4:
        octets = first.packed[:-1][: length // 8]
        return "".join(f"{octet}." for octet in octets)
    groups = struct.unpack("!8H", first.packed)[:-1][: length // 16]
    return "".join(f"{group:x}:" for group in takewhile(bool, groups))


def routers(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the gateways that claims on this node name. A pod that acts as a router may ask for one of them."""
    gateways = {*request.gateways, *(route.gateway for route in request.allocation.parameters.routes)}
    return IpSet.of(ipset.number(gateway, pool.network) for gateway in gateways if gateway)


def orphans(leases: Iterable[AssignedAddresses], pools: Iterable[StoredPool], pool: Pool) -> IpSet:
    """Return the addresses of this node's leases that their own pool no longer contains, on ``pool``'s network.

    The controller reserves them too, but not before it has accepted ``pool``.
    """
    valid = {stored.name: stored.pool for stored in pools if isinstance(stored.pool, Pool)}
    addresses = []
    for lease in leases:
        own_pool = valid.get(lease.state.get("pool", ""))
        addresses += [address for address in addresses_of(lease) if not (own_pool and own_pool.accounts_for(address))]
    return IpSet.of(ipset.on_network(address, pool.network) for address in addresses)
