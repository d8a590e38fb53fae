"""The parameter ``requestedAddresses``, and how a particular address is obtained from the node whose block has it."""

from __future__ import annotations

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool._waiting import AddressUnavailable
from dragoman_addresses.pool.blocks import NodeBlocks, State
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignAddresses, DeviceError
from dragoman_kit.nodes import shutdown_advice


def requested(request: AssignAddresses, pool: Pool, held: IpSet) -> dict[int, int]:
    """Return the requested addresses by IP family. Raises ``DeviceError`` for one that the pool cannot assign."""
    found = {}
    for text in request.allocation.parameters.requested_addresses:
        address = ipset.number(text, pool.network)
        if address not in pool.usable.get(ipset.family(address), IpSet()):
            inside = any(address in each.network for each in pool.subnets)
            why = "is excluded from" if inside else "is outside" if pool.origin else "is in no range of"
            raise DeviceError(f"the requested address {text} {why} {pool.title}; ask for another one")
        if address in held:
            raise DeviceError(f"the requested address {text} is in use by a node or as a static address")
        found[ipset.family(address)] = address
    return found


def obtain(blocks: NodeBlocks, address: int) -> None:
    """Make sure that a held block covers the address.

    Raises ``AddressUnavailable``, after asking its holder to return it.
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
    if any(each.state is not State.RETURNING for each in ours):
        return
    for returning in ours:
        blocks.give_back(returning)
    block = blocks.create(ipset.enclosing(address, 1))
    if block and not blocks.verify(block):
        blocks.give_back(block)
    if block is None or block.state is not State.HELD:
        raise AddressUnavailable(f"another node took address {ip} at the same moment; the kubelet will retry")
