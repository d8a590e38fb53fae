"""Finds the address that a pod waits for, and has ``Diagnosis`` say why, for ``dragoman explain`` and ``status``.

That can be the pod's fixed or stable address, an address that it requests, or any address of a pool that is full.

A ``request`` is the question to answer. Its ``subject`` is the waiting pod, ``claims`` are that pod's claims, and
``objects`` lists the objects of the cluster or of a dump.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from dragoman_addresses._lookups import node_states, readable_scope, usages_in
from dragoman_addresses._pod_links import PodLink, read_sources, standby_obstacle
from dragoman_addresses.claims import Usage, named_pools
from dragoman_addresses.pool import _fixed, _jobs
from dragoman_addresses.pool._diagnosis import Diagnosis, Wait, WaitState
from dragoman_addresses.pool._identity import machine_instance
from dragoman_addresses.pool._pods import has_ended
from dragoman_addresses.pool._reservations import (
    ADDRESS_RESERVATIONS,
    DAEMON_SET,
    FIXED,
    IPAM_CLAIM,
    MACHINE_INSTANCE,
    Owner,
    Reservation,
)
from dragoman_addresses.pool._standby_rules import IPVLAN_ON_SAME_NODE
from dragoman_addresses.pool._workloads import deployment_of
from dragoman_addresses.pool.blocks import ADDRESS_BLOCKS, network_of, whole_segments
from dragoman_addresses.spec import Pool, valid_pool
from dragoman_hookspecs import ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS, PODS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot


@dataclass(frozen=True, slots=True)
class CommandView:
    """A ``View`` of the objects that the command's user may list."""

    request: ExplainSubject

    def of_slots(self, pool: Pool, namespace: str, slots: Sequence[Slot]) -> dict[Slot, Reservation]:
        return _fixed.by_slot(self.reservation, self.request.driver, pool, namespace, slots)

    def reservation(self, name: str) -> Reservation | None:
        return _reservations_by_name(self.request.objects).get(name)

    def blocks(self, address: int) -> Sequence[JsonObject]:
        segment = whole_segments(range(address, address + 1)).start
        return [body for body in _blocks(self.request.objects).get(segment, ()) if address in network_of(body)]

    def usage(self, address: int, node: str) -> Usage | None:
        objects = self.request.objects
        by_address = _holders_by_address(objects, readable_scope(self.request, objects))
        found = (usage for usage in by_address.get(address, ()) if node in ("", usage.node))
        return min(found, key=lambda usage: not usage.live, default=None)

    def node(self, name: str) -> NodeState | None:
        nodes = node_states(self.request.objects)
        # A dump may have only some nodes. One that lacks the pod's own node proves no deletion.
        is_complete = text_at(self.request.subject, "spec", "nodeName") in nodes
        return nodes.get(name, None if is_complete else NodeState(name=name))

    def pod(self, namespace: str, name: str) -> JsonObject | None:
        if not (pods := _pods_by_name(self.request.objects, namespace)):
            return {}
        return None if name not in pods or has_ended(pods[name]) else pods[name]

    def may_name(self, _namespace: str, /) -> bool:
        return True


@once_per_reader
def _pods_by_name(objects: ObjectReader, namespace: str) -> dict[str, JsonObject]:
    """Return the pods of a namespace, or none if they cannot be listed."""
    return {pod["metadata"]["name"]: pod for pod in objects.list(PODS, namespace) or ()}


@once_per_reader
def _reservations_by_name(objects: ObjectReader) -> dict[str, Reservation]:
    return {each.name: each for each in map(Reservation, objects.list(ADDRESS_RESERVATIONS) or ())}


@once_per_reader
def _blocks(objects: ObjectReader) -> dict[int, list[JsonObject]]:
    """Return the blocks by the first address of their segment."""
    by_segment = defaultdict(list)
    for body in objects.list(ADDRESS_BLOCKS) or ():
        if network := network_of(body):
            by_segment[whole_segments(network).start].append(body)
    return by_segment


@once_per_reader
def _holders_by_address(objects: ObjectReader, namespace: str) -> dict[int, list[Usage]]:
    by_address = defaultdict(list)
    for usage in usages_in(objects, namespace):
        if usage.pool and not usage.standby:
            by_address[usage.address].append(usage)
    return by_address


@once_per_reader
def _pool_bodies(objects: ObjectReader) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(ADDRESS_POOLS) or ()}


@once_per_reader
def _pool(objects: ObjectReader, name: str) -> Pool | None:
    return valid_pool(_pool_bodies(objects).get(name))


def diagnosis(request: ExplainSubject) -> Diagnosis:
    """Return the diagnosis of the subject."""
    return Diagnosis(CommandView(request), request.subject)


def awaited(request: ExplainSubject, parameters: JsonObject) -> Wait | None:
    """Return why a device with these parameters gets no address from its pool, if somebody else has it.

    Raises ``ValueError`` if the parameters request an invalid address.
    """
    if (pool := _pool(request.objects, text_at(parameters, "addressFrom", "pool"))) is None:
        return None
    if not (pool.fixed or pool.stable or _is_exhausted(request, pool) or _needs_certain_address(request, parameters)):
        return None
    request = replace(request, subject=_whole_pod(request))
    # Nodes return their unused addresses on request, so a block alone is no cause.
    causes = (wait for wait in _waits(request, parameters, pool) if wait and wait.state is not WaitState.IN_BLOCK)
    return next(causes, None)


def _needs_certain_address(request: ExplainSubject, parameters: JsonObject) -> bool:
    is_in_parameters = parameters.get("requestedAddresses") or parameters.get("ipamClaim")
    return bool(is_in_parameters or machine_instance(request.subject))


def _waits(request: ExplainSubject, parameters: JsonObject, pool: Pool) -> Iterator[Wait | None]:
    of_pod = diagnosis(request)
    requested = {ipset.number(text, pool.network): text for text in parameters.get("requestedAddresses") or ()}
    if not requested and (slots := _awaited_slots(request, pool)):
        yield _of_fixed(request, pool, slots)
        return

    own = list(_reservations(request, parameters, pool))
    for reservation in own:
        wait = of_pod.of_stable(reservation)
        # The target of a migration shares the addresses of its source.
        may_share = len(reservation.holders) == 1 and reservation.holders[0].instance
        yield None if wait and may_share and wait.state is WaitState.IN_USE else wait
    for address, text in requested.items():
        if all(address not in reservation.addresses for reservation in own):
            yield of_pod.of_address(address, f"the requested address {text}")
    if not (own or requested) and _is_exhausted(request, pool):
        for node, block in _nodes_with(request.objects, pool):
            yield of_pod.of_node(node, f"part of {pool.title}, which is full", block)


def _of_fixed(request: ExplainSubject, pool: Pool, slots: Sequence[Slot]) -> Wait | None:
    obstacle = _obstacle(request, pool, slots[0]) if len(slots) == 1 else ""
    wait = diagnosis(request).of_fixed(pool, slots, obstacle)
    if wait is None or wait.state < WaitState.IN_USE:
        return wait
    item = _fixed.item_of(pool, request.subject)
    is_update = wait.state is WaitState.OLD_POD and deployment_of(request.subject)
    if item and item.allows_standby and not obstacle and (pool.failover_seconds or is_update):
        return None  # It waits for something else, or its node says why it cannot stand by.
    return wait


def _obstacle(request: ExplainSubject, pool: Pool, slot: Slot) -> str:
    """Return why the subject cannot stand by for the holder, as far as its manifests show, or ""."""
    pod, namespace = request.subject, request.subject["metadata"]["namespace"]
    links = read_sources(request.objects, namespace).links(pod, namespace)
    names = {pool.name, *links, *(name for claim in request.claims for name in named_pools(claim))}
    pools = filter(None, (_pool(request.objects, name) for name in names))
    items = {each.name: item for each in pools if (item := _fixed.item_of(each, pod))}

    link = links.get(pool.name, PodLink(pool.name, obstacle="", is_ipvlan=False))
    if link.is_ipvlan and CommandView(request).usage(slot.addresses[0], text_at(pod, "spec", "nodeName")):
        return IPVLAN_ON_SAME_NODE
    return standby_obstacle(pod, link, items)


def _awaited_slots(request: ExplainSubject, pool: Pool) -> Sequence[Slot]:
    """Return the fixed addresses that the subject needs. A Job from which they are kept uses the ranges."""
    pod = request.subject
    stored = _reservations_by_name(request.objects).values() if _jobs.may_use_ranges(pool, pod) else ()
    return () if _jobs.kept_for(pool, pod, stored) else _fixed.slots_of(pool, pod)


def _whole_pod(request: ExplainSubject) -> JsonObject:
    """Return the subject with its labels and owners. For ``dragoman status``, it has only its name."""
    metadata = request.subject["metadata"]
    if "spec" in request.subject:
        return request.subject
    return _pods_by_name(request.objects, metadata["namespace"]).get(metadata["name"], request.subject)


def _is_exhausted(request: ExplainSubject, pool: Pool) -> bool:
    """Return whether a pool has nothing left to give.

    That is also so if all addresses are in nodes' blocks. Running nodes then return their free addresses, so those
    that stay in blocks are in use or on a node that is down.
    """
    status = object_at(_pool_bodies(request.objects)[pool.name], "status")
    return status.get("free") == 0 or status.get("unclaimed") == 0


def _reservations(request: ExplainSubject, parameters: JsonObject, pool: Pool) -> Iterator[Reservation]:
    """Yield the reservations in this pool that belong to the explained pod."""
    ipam_claim = text_at(parameters, "ipamClaim", "name")
    may_have_reservation = bool(ipam_claim or pool.stable or machine_instance(request.subject))
    if not may_have_reservation:
        return
    place = pool.name, request.subject["metadata"]["namespace"]
    for reservation in _reservations_by_name(request.objects).values():
        is_candidate = (reservation.pool, reservation.namespace) == place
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


def _nodes_with(objects: ObjectReader, pool: Pool) -> Iterator[tuple[str, JsonObject | None]]:
    """Yield the nodes that have some of a pool's addresses, each with a block.

    Blocks also show the unused addresses of a node, but a dump may have only claims.
    """
    if not (segments := _blocks(objects)):
        in_use = (usage for found in _holders_by_address(objects, "").values() for usage in found)
        yield from ((usage.node, None) for usage in in_use if pool.assigns(usage.address))
    for block in (block for blocks in segments.values() for block in blocks):
        node = text_at(block, "spec", "nodeName")
        if node and any(usable.within(network_of(block)) for usable in pool.usable.values()):
            yield node, block
