"""Serves the parameter ``requestedAddresses``, with which a claim asks a pool for particular addresses.

Such an address may be in another node's *block*, the part of the pool which that node has claimed. That node is then
asked to return the address, and the claim waits. Addresses are integers, see ``ipset``.
"""

from dragoman_addresses.pool._waiting import AddressUnavailable
from dragoman_addresses.pool.blocks import NodeBlocks, State
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, DeviceError
from dragoman_kit.nodes import shutdown_advice
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


def requested(request: AssignAddresses, pool: Pool, held: IpSet) -> dict[int, int]:
    """Return the requested addresses by IP family. ``held`` are in use elsewhere.

    Raises ``DeviceError`` for an address that the pool cannot assign.
    """
    by_family = {}
    for text in request.allocation.parameters.requested_addresses:
        address = ipset.number(text, pool.network)
        if address not in pool.usable.get(ipset.family(address), IpSet()):
            if any(address in subnet.network for subnet in pool.subnets):
                why = "is excluded from"
            elif pool.origin:  # The title names the Network or Multus definition that the pool comes from.
                why = "is outside"
            else:
                why = "is in no range of"
            raise DeviceError(f"the requested address {text} {why} {pool.title}; ask for another one")
        if address in held:
            raise DeviceError(f"the requested address {text} is in use by a node or as a static address")
        by_family[ipset.family(address)] = address
    return by_family


def obtain(blocks: NodeBlocks, address: int) -> None:
    """Make sure that the address is in one of the caller's ``blocks``, by creating a block for it if need be.

    Raises ``AddressUnavailable`` if the address is in another's block. If that is a node, it is asked to return it.
    """
    ip = ipset.ip(address)
    ours, others = blocks.covering(address)
    for other in others:
        node = other["spec"]["nodeName"]
        if not node:  # The block belongs to an AddressReservation.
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

    # A block that is being returned must not be used again, so finish its deletion and create a new one.
    if any(own.state is not State.RETURNING for own in ours):
        return
    for returning in ours:
        blocks.give_back(returning)

    block = blocks.create(ipset.enclosing(address, size=1))
    if block and not blocks.verify(block):  # Another node has created an overlapping block meanwhile.
        blocks.give_back(block)
    if block is None or block.state is not State.HELD:
        raise AddressUnavailable(f"another node took address {ip} at the same moment; the kubelet will retry")
