"""Finds the addresses in a pool's ranges that a node must not assign, because hosts, other claims or routers have them.

A node cannot tell which of its links lead to a pool's network: two cards may be on one switch. So these addresses count
on every network. Skipping one too many costs an address; assigning one twice breaks two pods.
"""

from __future__ import annotations

import struct
from collections.abc import Sequence
from itertools import takewhile

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses


def held(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the addresses of this node and its devices, and those that the controller found on other nodes."""
    here = (*request.allocation.parameters.addresses, *request.in_use, *_maybe_in(pool, request.host_addresses()))
    return IpSet.of((*pool.reserved, *(ipset.number(address, pool.network) for address in here)))


def _maybe_in(pool: Pool, addresses: Sequence[str]) -> list[str]:
    """Drop most addresses outside the pool without parsing them: a node may have one for each of 20,000 Services."""
    starts = tuple({_common_start(subnet.network) for subnet in pool.subnets})
    return [address for address in addresses if address.startswith(starts)]


def _common_start(network: range) -> str:
    """Return how the canonical text of all addresses in a network begins.

    For IPv6 it ends before the first group that is zero, because the canonical text may leave such groups out.
    """
    first, length = ipset.ip(network.start), ipset.prefix_length(network)
    if first.version == 4:
        return "".join(f"{octet}." for octet in first.packed[: min(length // 8, 3)])
    groups = struct.unpack("!8H", first.packed)[: min(length // 16, 7)]
    return "".join(f"{group:x}:" for group in takewhile(bool, groups))


def routers(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the gateways that claims on this node name. A pod that acts as a router may ask for one of them."""
    gateways = {*request.gateways, *(route.gateway for route in request.allocation.parameters.routes)}
    return IpSet.of(ipset.number(gateway, pool.network) for gateway in gateways if gateway)
