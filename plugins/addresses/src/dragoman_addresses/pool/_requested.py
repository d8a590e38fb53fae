"""Serves the parameter ``requestedAddresses``, with which a claim asks a pool for particular addresses.

Such an address may be in another node's *block*, the part of the pool that this node has claimed. That node is then
asked to return the address, and the claim waits.
"""

from __future__ import annotations

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool._waiting import AddressUnavailable
from dragoman_addresses.pool.blocks import NodeBlocks, State
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, DeviceError
from dragoman_kit.nodes import shutdown_advice


def requested(request: AssignAddresses, pool: Pool, held: IpSet) -> dict[int, int]:
    """Return the requested addresses by IP family. ``held`` are in use elsewhere.

    Raises ``DeviceError`` for an address that the pool cannot assign.
    """
    by_family = {}
    for text in request.allocation.parameters.requested_addresses:
        address = ipset.number(text, pool.network)
        if address not in pool.usable.get(ipset.family(address), IpSet()):
            inside = any(address in subnet.network for subnet in pool.subnets)
            why = "is excluded from" if inside else "is outside" if pool.origin else "is in no range of"
            raise DeviceError(f"the requested address {text} {why} {pool.title}; ask for another one")
        if address in held:
            raise DeviceError(f"the requested address {text} is in use by a node or as a static address")
        by_family[ipset.family(address)] = address
    return by_family


def obtain(blocks: NodeBlocks, address: int) -> None:
    """Make sure that one of ``blocks`` is held and covers the address, by creating a block for it if need be.

    Raises ``AddressUnavailable`` if another has the address, after asking that node to return it.
    """
    ip = ipset.ip(address)
    ours, others = blocks.covering(address)
    for other in others:
        if not (node := other["spec"]["nodeName"]):
            raise AddressUnavailable(
                f"address {ip} is the stable address of another pod or claim; 'dragoman addresses' shows which"
            )
        blocks.ask_for(other)
    if others:
        raise AddressUnavailable(
            f"address {ip} is in use on node {node}, or that node's agent has not returned it; free it there; "
            f"if that node is down, {shutdown_advice(node)}",
            IpSet.of([address]),
        )

    if any(own.state is not State.RETURNING for own in ours):
        return
    for returning in ours:
        blocks.give_back(returning)

    block = blocks.create(ipset.enclosing(address, 1))
    if block and not blocks.verify(block):
        blocks.give_back(block)
    if block is None or block.state is not State.HELD:
        raise AddressUnavailable(f"another node took address {ip} at the same moment; the kubelet will retry")
