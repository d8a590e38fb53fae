"""Finds the node that is down and still has the address that a pod waits for, for ``dragoman explain`` and ``status``.

That can be the pod's *stable* address, which a reservation keeps for it across restarts; an address that the pod
requests; or any address of a pool that is full.

A ``request`` is the question to answer. Its ``subject`` is the waiting pod, ``claims`` are that pod's claims, and
``objects`` lists the objects of the cluster or of a dump. A *block* is a small part of a pool that a node has claimed.
"""

from collections.abc import Iterator, Sequence

from dragoman_addresses.controller._conflicts import DownNode
from dragoman_addresses.controller._watches import block_record
from dragoman_addresses.controller.claims import usages
from dragoman_addresses.pool import _fixed, _jobs
from dragoman_addresses.pool._identity import machine_instance
from dragoman_addresses.pool._reservations import (
    ADDRESS_RESERVATIONS,
    DAEMON_SET,
    FIXED,
    IPAM_CLAIM,
    MACHINE_INSTANCE,
    Owner,
    Reservation,
)
from dragoman_addresses.pool.blocks import ADDRESS_BLOCKS
from dragoman_addresses.spec import Pool, StoredPool
from dragoman_hookspecs import Cause, ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS, NODES, PODS, RESOURCE_CLAIMS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.nodes import NODE_DOWN, NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.pools.ipset import IpSet


def down_nodes(objects: ObjectReader) -> DownNode:
    """Return a function that looks up a node if it is down. The Nodes are listed when it is first called."""
    return lambda name: _down_by_name(objects).get(name)


@once_per_reader
def _down_by_name(objects: ObjectReader) -> dict[str, NodeState]:
    return {node.name: node for node in map(NodeState.of, objects.list(NODES) or ()) if node.is_down}


def held_by(node: NodeState, what: str) -> Cause:
    """Return the cause for a pod that needs ``what`` from that node."""
    return Cause(text=f"node {node.name} is {node.summary}, and still has {what}", advice=node.advice, reason=NODE_DOWN)


def awaited_node(request: ExplainSubject, parameters: JsonObject, down: DownNode) -> Cause | None:
    """Return the cause if a device with these parameters waits for a pool's address that a down node has.

    Raises ``ValueError`` if the parameters request an invalid address.
    """
    name = text_at(parameters, "addressFrom", "pool")
    for body in request.objects.list(ADDRESS_POOLS) or ():
        if body["metadata"]["name"] != name:
            continue
        for holder, what in _holders(request, parameters, body):
            if node := down(holder):
                return held_by(node, what)
    return None


def _holders(request: ExplainSubject, parameters: JsonObject, body: JsonObject) -> Iterator[tuple[str, str]]:
    """Yield each node that has what the device needs from this AddressPool, with a phrase for what it has."""
    pool = StoredPool.of(body).pool
    if not isinstance(pool, Pool):
        return

    if slots := _awaited_slots(request, pool):
        owners = set(map(_fixed.owner_of, slots))
        fixed = (
            each
            for each in map(Reservation, request.objects.list(ADDRESS_RESERVATIONS) or ())
            if each.pool == pool.name
        )
        nodes = [holder.node for each in fixed if each.owner in owners for holder in each.holders]
        nodes += _nodes_with(request.objects, IpSet.of(address for slot in slots for address in slot.addresses))
        yield from ((node, "this pod's fixed address") for node in nodes)
    elif reservations := list(_reservations(request, parameters, pool)):
        for reservation in reservations:
            yield from ((holder.node, "this pod's stable address") for holder in reservation.holders)
    elif requested := parameters.get("requestedAddresses"):
        for text in requested:
            holders = _nodes_with(request.objects, IpSet.of([ipset.number(text, pool.network)]))
            yield from ((node, f"the requested address {text}") for node in holders)
    elif _is_exhausted(object_at(body, "status")):
        for usable in pool.usable.values():
            holders = _nodes_with(request.objects, usable)
            yield from ((node, f"part of {pool.title}, which is full") for node in holders)


def _awaited_slots(request: ExplainSubject, pool: Pool) -> Sequence[Slot]:
    """Return the fixed addresses that the subject needs. A Job from which they are kept uses the ranges."""
    if not pool.fixed:
        return ()
    pod = _whole_pod(request)
    stored = request.objects.list(ADDRESS_RESERVATIONS) if _jobs.may_use_ranges(pool, pod) else None
    return () if _jobs.kept_for(pool, pod, map(Reservation, stored or ())) else _fixed.slots_of(pool, pod)


def _whole_pod(request: ExplainSubject) -> JsonObject:
    """Return the subject with its labels and owners. For ``dragoman status``, it has only its name."""
    metadata = request.subject["metadata"]
    pods = () if "spec" in request.subject else request.objects.list(PODS, metadata["namespace"]) or ()
    return next((pod for pod in pods if pod["metadata"]["name"] == metadata["name"]), request.subject)


def _is_exhausted(status: JsonObject) -> bool:
    """Return whether a pool has nothing left to give.

    That is also so if no address is *unclaimed*, which means outside all nodes' blocks. Running nodes then return their
    free addresses, so those that stay in blocks are in use or on a node that is down.
    """
    return status.get("free") == 0 or status.get("unclaimed") == 0


def _reservations(request: ExplainSubject, parameters: JsonObject, pool: Pool) -> Iterator[Reservation]:
    """Yield the reservations in this pool that belong to the explained pod."""
    ipam_claim = text_at(parameters, "ipamClaim", "name")
    may_have_reservation = bool(ipam_claim or pool.stable or machine_instance(request.subject))
    if not may_have_reservation:
        return
    for reservation in map(Reservation, request.objects.list(ADDRESS_RESERVATIONS) or ()):
        is_candidate = (
            reservation.pool == pool.name and reservation.namespace == request.subject["metadata"]["namespace"]
        )
        if is_candidate and _belongs_to_subject(reservation.owner, request, ipam_claim):
            yield reservation


def _belongs_to_subject(owner: Owner, request: ExplainSubject, ipam_claim: str) -> bool:
    if owner.kind == MACHINE_INSTANCE:
        return owner == machine_instance(request.subject)
    if owner.kind == IPAM_CLAIM:
        return owner.name == ipam_claim
    if owner.kind in (DAEMON_SET, FIXED):  # No other node has a DaemonSet's address, and fixed ones are found by slot.
        return False
    # Only a StatefulSet's pod has an ordinal. The remaining kind of owner is a claim.
    candidates = request.claims if owner.ordinal is None else [request.subject]
    return any(body["metadata"]["name"] == owner.instance for body in candidates)


def _nodes_with(objects: ObjectReader, addresses: IpSet) -> Iterator[str]:
    """Yield the nodes that have some of the addresses.

    Blocks also show the unused addresses of a node, but a dump may have only claims.
    """
    if blocks := objects.list(ADDRESS_BLOCKS):
        yield from (block.node for block in map(block_record, blocks) if addresses.within(block.network))
        return
    for claim in objects.list(RESOURCE_CLAIMS) or ():
        yield from (usage.node for usage in usages(claim) if usage.address in addresses and not usage.standby)
