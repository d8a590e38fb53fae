"""Addresses that a pool covers, but that are not free because they are known from elsewhere.

A node cannot tell which of its links lead to a pool's network: two cards may be on one switch. So these addresses count
on every network. Skipping one too many costs an address; assigning one twice breaks two pods.
"""

from __future__ import annotations

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses


def held(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the addresses of this node and its devices, and those that the controller found on other nodes."""
    here = (*request.allocation.parameters.addresses, *request.in_use, *request.host_addresses())
    return IpSet.of((*pool.reserved, *(ipset.number(each, pool.network) for each in here)))


def routers(request: AssignAddresses, pool: Pool) -> IpSet:
    """Return the gateways that claims on this node name. A pod that acts as a router may ask for one of them."""
    gateways = {*request.gateways, *(route.gateway for route in request.allocation.parameters.routes)}
    return IpSet.of(ipset.number(each, pool.network) for each in gateways if each)
