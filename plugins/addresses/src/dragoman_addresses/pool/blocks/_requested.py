"""Serves the parameter ``requestedAddresses``, with which a claim asks a pool for particular addresses.

It may lie beside the ranges, elsewhere in their subnet, if the class names the addresses that a claim can ask for.

If another node's block has the address, that node is asked to return it, and the claim waits.
"""

from collections.abc import Callable, Iterable, Sequence

from dragoman_addresses.model.blocks import NodeBlocks, State
from dragoman_addresses.model.spec import Pool, StoredPool
from dragoman_addresses.pool import _known
from dragoman_addresses.pool._waiting import AddressHeld, AddressUnavailable
from dragoman_hookspecs import AssignAddresses, DeviceError, merge_parameters
from dragoman_hookspecs.values import HOST_ADDRESS
from dragoman_kit.json_access import object_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


def requested(request: AssignAddresses, pool: Pool, all_pools: Callable[[], Sequence[StoredPool]]) -> dict[int, int]:
    """Return the requested addresses by IP family. Raises ``DeviceError`` for one that the claim cannot have."""
    by_family = {}
    for text in request.allocation.parameters.requested_addresses:
        address = ipset.number(text, pool.network)
        if not pool.assigns(address) and (
            why := _why_not_beside_ranges(request, pool, address) or _other_owner(pool, address, all_pools())
        ):
            raise DeviceError(f"the requested address {text} {why}; ask for another one")
        if address in _known.held(request, pool):
            raise DeviceError(f"the requested address {text} is in use by a node or as a static address")
        by_family[ipset.family(address)] = address
    return by_family


def _why_not_beside_ranges(request: AssignAddresses, pool: Pool, address: int) -> str:
    """Return why a claim cannot have an address that the pool does not assign by itself, or ""."""
    subnets = [subnet for subnet in pool.subnets if address in subnet.network]
    if not subnets:
        # The title names the Network or Multus definition that the pool comes from.
        return f"{'is outside' if pool.origin else 'is in no range of'} {pool.title}"
    if address in pool.fixed_addresses:
        return f"is a fixed address of {pool.object_title}"
    if any(address in subnet.withheld or address in subnet.bounds for subnet in subnets):
        return f"is excluded from {pool.title}"
    if not _class_names_addresses(request):
        rule = "allowed.requestedAddresses does not cover it with within or values"
        return f"is in the subnet, but outside {pool.title}, and {rule}"
    return "is a gateway" if address in _known.routers(request, pool) else ""


def _class_names_addresses(request: AssignAddresses) -> bool:
    """Return whether the class limits the requested addresses to some. The agent has enforced that limit already."""
    limits = [object_at(entry, "allowed", "requestedAddresses") for entry in request.class_parameters]
    if any(limits):
        return any(limit.get("within") or limit.get("values") for limit in limits)
    of_class = merge_parameters(request.class_parameters).get("requestedAddresses") or ()
    return set(map(HOST_ADDRESS.normalise, of_class)) >= set(request.allocation.parameters.requested_addresses)


def _other_owner(pool: Pool, address: int, stored: Iterable[StoredPool]) -> str:
    """Return why another pool in the same subnet keeps a claim from an address, or ""."""
    for other in (each.pool for each in stored if each.name != pool.name):
        if not isinstance(other, Pool) or other.retired:
            continue
        if address in other.gateways:
            return f"is a gateway of {other.title}"
        if address in other.fixed_addresses:
            return f"is a fixed address of {other.object_title}"
        if other.assigns(address) and not (pool.allow_overlap and other.allow_overlap):
            return f"belongs to {other.title}"
    return ""


def obtain(blocks: NodeBlocks, address: int) -> None:
    """Make sure that the address is in one of the caller's ``blocks``, by creating a block for it if need be.

    Raises ``AddressUnavailable`` if the address is in another's block. If that is a node, it is asked to return it.
    """
    ip = ipset.ip(address)
    ours, others = blocks.covering(address)
    for other in others:
        node = other["spec"]["nodeName"]
        if not node:  # The block belongs to an AddressReservation.
            raise AddressHeld(f"address {ip} is reserved; 'dragoman addresses {ip}' shows for whom", address=address)
        blocks.ask_for(other)
    if others:
        message = f"address {ip} is in use on node {node}, or that node's agent has not returned it"
        raise AddressHeld(message, IpSet.of([address]), address=address)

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
