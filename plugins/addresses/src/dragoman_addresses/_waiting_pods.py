"""Finds the address that a pod waits for, and has ``Diagnosis`` say why, for ``dragoman explain`` and ``status``.

That can be the pod's fixed or stable address, an address that it requests, or any address of a pool that is full.

A ``request`` is the question to answer. Its ``subject`` is the waiting pod, ``claims`` are that pod's claims, and
``objects`` lists the objects of the cluster or of a dump.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from dragoman_addresses._lookups import node_states, pods_by_name, pooled_by_address, readable_scope
from dragoman_addresses._pod_links import PodLink, read_sources, standby_obstacle
from dragoman_addresses.model import _fixed, _jobs
from dragoman_addresses.model._diagnosis import UNKNOWN_POD, Diagnosis, Wait, WaitState
from dragoman_addresses.model._identity import machine_instance
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import DAEMON_SET, FIXED, IPAM_CLAIM, MACHINE_INSTANCE, Owner, Reservation
from dragoman_addresses.model._standby_rules import IPVLAN_ON_SAME_NODE
from dragoman_addresses.model.blocks import ADDRESS_BLOCKS, network_of, whole_segments
from dragoman_addresses.model.claims import Usage, named_pools
from dragoman_addresses.model.spec import Pool, valid_pool
from dragoman_hookspecs import ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import ADDRESS_POOLS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.pools.holders import ADDRESS_RESERVATIONS


@dataclass(frozen=True, slots=True)
class CommandView:
    """A ``View`` of the objects that the command's user may list."""

    request: ExplainSubject
    own_node: str
    """The node of the waiting pod."""

    def of_slots(self, pool: Pool, namespace: str, slots: Sequence[Slot]) -> dict[Slot, Reservation]:
        return _fixed.by_slot(self.reservation, self.request.driver, pool, namespace, slots)

    def reservation(self, name: str) -> Reservation | None:
        return _reservations_by_name(self.request.objects).get(name)

    def blocks(self, address: int) -> Sequence[JsonObject]:
        segment = whole_segments(range(address, address + 1)).start
        return [body for body in _blocks(self.request.objects).get(segment, ()) if address in network_of(body)]

    def usage(self, address: int, node: str) -> Usage | None:
        objects = self.request.objects
        by_address = pooled_by_address(objects, readable_scope(self.request, objects))
        found = (usage for usage in by_address.get(address, ()) if not usage.standby and node in ("", usage.node))
        return min(found, key=lambda usage: not usage.live, default=None)

    def node(self, name: str) -> NodeState | None:
        nodes = node_states(self.request.objects)
        # A dump may have only some nodes. One that lacks the pod's own node proves no deletion.
        is_complete = self.own_node in nodes
        return nodes.get(name, None if is_complete else NodeState(name=name))

    def pod(self, namespace: str, name: str) -> Pod | None:
        if not (bodies := pods_by_name(self.request.objects, namespace)):
            return UNKNOWN_POD
        if name not in bodies:
            return None
        pod = Pod.of(bodies[name])
        return None if pod.has_ended else pod

    def may_name(self, _namespace: str, /) -> bool:
        return True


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
def _pool_bodies(objects: ObjectReader) -> dict[str, JsonObject]:
    return {body["metadata"]["name"]: body for body in objects.list(ADDRESS_POOLS) or ()}


@once_per_reader
def _pool(objects: ObjectReader, name: str) -> Pool | None:
    return valid_pool(_pool_bodies(objects).get(name))


def diagnosis(request: ExplainSubject, pod: Pod) -> Diagnosis:
    """Return the diagnosis of a pod."""
    return Diagnosis(CommandView(request, pod.node), pod)


def awaited(request: ExplainSubject, parameters: JsonObject) -> Wait | None:
    """Return why a device with these parameters gets no address from its pool, if somebody else has it.

    Raises ``ValueError`` if the parameters request an invalid address.
    """
    if (pool := _pool(request.objects, text_at(parameters, "addressFrom", "pool"))) is None:
        return None
    if not (pool.fixed or pool.stable or _is_exhausted(request, pool) or _needs_certain_address(request, parameters)):
        return None
    waits = _waits(request, _whole_pod(request), parameters, pool)
    # Nodes return their unused addresses on request, so a block alone is no cause.
    causes = (wait for wait in waits if wait and wait.state is not WaitState.IN_BLOCK)
    return next(causes, None)


def _needs_certain_address(request: ExplainSubject, parameters: JsonObject) -> bool:
    is_in_parameters = parameters.get("requestedAddresses") or parameters.get("ipamClaim")
    return bool(is_in_parameters or machine_instance(Pod.of(request.subject)))


def _waits(request: ExplainSubject, pod: Pod, parameters: JsonObject, pool: Pool) -> Iterator[Wait | None]:
    of_pod = diagnosis(request, pod)
    requested = {ipset.number(text, pool.network): text for text in parameters.get("requestedAddresses") or ()}
    if not requested and (slots := _awaited_slots(request, pod, pool)):
        yield _of_fixed(request, pod, pool, slots)
        return

    own = list(_reservations(request, pod, parameters, pool))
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


def _of_fixed(request: ExplainSubject, pod: Pod, pool: Pool, slots: Sequence[Slot]) -> Wait | None:
    obstacle = _obstacle(request, pod, pool, slots[0]) if len(slots) == 1 else ""
    wait = diagnosis(request, pod).of_fixed(pool, slots, obstacle)
    if wait is None or (wait.state < WaitState.IN_USE and wait.state is not WaitState.TERMINATING):
        return wait
    item = _fixed.item_of(pool, pod)
    if item and item.allows_standby and not obstacle and (item.fails_over or wait.is_of_update):
        return None  # It waits for something else, or its node says why it cannot stand by.
    return wait


def _obstacle(request: ExplainSubject, pod: Pod, pool: Pool, slot: Slot) -> str:
    """Return why the pod cannot stand by for the holder, as far as its manifests show, or ""."""
    links = read_sources(request.objects, pod.namespace).links(pod, pod.namespace)
    names = {pool.name, *links, *(name for claim in request.claims for name in named_pools(claim))}
    pools = filter(None, (_pool(request.objects, name) for name in names))
    items = {each.name: item for each in pools if (item := _fixed.item_of(each, pod))}

    link = links.get(pool.name, PodLink(pool.name, obstacle="", is_ipvlan=False))
    if link.is_ipvlan and CommandView(request, pod.node).usage(slot.addresses[0], pod.node):
        return IPVLAN_ON_SAME_NODE
    return standby_obstacle(pod, link, items)


def _awaited_slots(request: ExplainSubject, pod: Pod, pool: Pool) -> Sequence[Slot]:
    """Return the fixed addresses that the pod needs. A Job from which they are kept uses the ranges."""
    stored = _reservations_by_name(request.objects).values() if _jobs.may_use_ranges(pool, pod) else ()
    return () if _jobs.kept_for(pool, pod, stored) else _fixed.slots_of(pool, pod)


def _whole_pod(request: ExplainSubject) -> Pod:
    """Return the subject with its labels and owners. For ``dragoman status``, it has only its name."""
    pod = Pod.of(request.subject)
    if "spec" in request.subject:
        return pod
    body = pods_by_name(request.objects, pod.namespace).get(pod.name)
    return Pod.of(body) if body else pod


def _is_exhausted(request: ExplainSubject, pool: Pool) -> bool:
    """Return whether a pool has nothing left to give.

    That is also so if all addresses are in nodes' blocks. Running nodes then return their free addresses, so those
    that stay in blocks are in use or on a node that is down.
    """
    status = object_at(_pool_bodies(request.objects)[pool.name], "status")
    return status.get("free") == 0 or status.get("unclaimed") == 0


def _reservations(request: ExplainSubject, pod: Pod, parameters: JsonObject, pool: Pool) -> Iterator[Reservation]:
    """Yield the reservations in this pool that belong to the explained pod."""
    ipam_claim = text_at(parameters, "ipamClaim", "name")
    may_have_reservation = bool(ipam_claim or pool.stable or machine_instance(pod))
    if not may_have_reservation:
        return
    place = pool.name, pod.namespace
    for reservation in _reservations_by_name(request.objects).values():
        is_candidate = (reservation.pool, reservation.namespace) == place
        if is_candidate and _is_own(reservation.owner, pod, request.claims, ipam_claim):
            yield reservation


def _is_own(owner: Owner, pod: Pod, claims: Sequence[JsonObject], ipam_claim: str) -> bool:
    if owner.kind == MACHINE_INSTANCE:
        return owner == machine_instance(pod)
    if owner.kind == IPAM_CLAIM:
        return owner.name == ipam_claim
    if owner.kind in (DAEMON_SET, FIXED):  # No other node has a DaemonSet's address, and fixed ones are found by slot.
        return False
    if owner.ordinal is not None:  # Only a StatefulSet's pod has an ordinal.
        return owner.instance == pod.name
    return any(claim["metadata"]["name"] == owner.instance for claim in claims)


def _nodes_with(objects: ObjectReader, pool: Pool) -> Iterator[tuple[str, JsonObject | None]]:
    """Yield the nodes that have some of a pool's addresses, each with a block.

    Blocks also show the unused addresses of a node, but a dump may have only claims.
    """
    if not (segments := _blocks(objects)):
        in_use = (usage for found in pooled_by_address(objects, "").values() for usage in found if not usage.standby)
        yield from ((usage.node, None) for usage in in_use if pool.assigns(usage.address))
    for block in (block for blocks in segments.values() for block in blocks):
        node = text_at(block, "spec", "nodeName")
        if node and any(usable.within(network_of(block)) for usable in pool.usable.values()):
            yield node, block
