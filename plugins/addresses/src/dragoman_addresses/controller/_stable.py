"""The controller's care of AddressReservations, in which pods and virtual machines keep stable addresses.

The controller deletes a reservation whose owner is gone or whose pool is no longer stable, and removes a holder whose
node is shut down. It also keeps one AddressBlock for each reserved address, which keeps nodes from assigning that
address, and reports the reservations whose pool is gone.

The caches only say where to look. Whatever would free an address is first confirmed with the API server.
"""

import time
from collections import defaultdict
from typing import NamedTuple

from dragoman_addresses.controller._shutdown import NEVER, POD_SECONDS, Shutdowns, read_node
from dragoman_addresses.controller._watches import (
    BATCH_SECONDS,
    BlockRecord,
    ClaimRecord,
    NodeRecord,
    PoolRecord,
    Watches,
    pool_of,
)
from dragoman_addresses.model import _fixed, _identity
from dragoman_addresses.model._pods import find_holder_pod, find_pod, is_running, list_pods
from dragoman_addresses.model._reservations import (
    DAEMON_SET,
    FIXED,
    IPAM_CLAIM,
    KIND,
    MACHINE_INSTANCE,
    Holder,
    Reservation,
    find,
    find_claim,
    read_reservation,
)
from dragoman_addresses.model.spec import BLOCKS, POOLS, Pool, StoredPool
from dragoman_addresses.settings import ControllerSettings
from dragoman_hookspecs import Cluster, Context, Problem, api_path
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.controllers import Index, WorkQueue
from dragoman_kit.pools import ipset
from dragoman_kit.wording import some

_OWNER_SECONDS = 30.0
"""The time between two reads of an unused reservation's owner. Most clusters have too few of those for a watch."""
_OWNERS_PER_SECOND = 10
"""Lengthens that time if there are many, as after a DaemonSet has left thousands of nodes."""


class _ReservationRef(NamedTuple):
    name: str
    uid: str


class _Missing(NamedTuple):
    """Since when the node or the owner of a reservation has been missing."""

    version: str
    """The reservation's resourceVersion at that time."""
    since: float


class Reservations:
    """The part of the controller that reconciles each reservation.

    Times count from when this process saw something missing, so a restart makes them longer, never shorter.
    """

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, settings: ControllerSettings) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._settings = settings
        self._report_problems = context.report_problems
        self._nodes = watches.nodes
        self._pools = watches.pools
        self._shutdowns = Shutdowns(watches, settings.grace_seconds)
        self._reservations = watches.reservations
        self._blocks: defaultdict[str, dict[str, BlockRecord]] = defaultdict(dict)
        """The reservations' blocks, by the name of the reservation and then of the block."""
        self._missing: dict[str, _Missing] = {}
        """By the name of the reservation."""
        self._polled: set[str] = set()
        """The reservations that wait for the next read of their owner."""
        self._standbys = Index[str, ClaimRecord](
            lambda _, claim: (link.reservation for link in claim.fixed_links if link.has_role)
        )
        """The claims whose links may take a free reservation, also that of a holder that has just released it."""
        self._queue = WorkQueue(self._reconcile, context.logger, workers=2)
        self._standbys.listeners.append(self._queue.add)
        watches.subscribe(watches.claims, self._standbys.update)
        self._report_queue: WorkQueue[str] = WorkQueue(self._report_missing_pools, context.logger)
        self.queues = [self._queue, self._report_queue]
        watches.on_any_change(self._report_soon, self._reservations)
        watches.subscribe(self._pools, self._pool_changed)
        watches.subscribe(self._reservations, lambda name, *_: self._queue.add(name))
        watches.subscribe(watches.blocks, self._block_changed)
        watches.subscribe(watches.nodes, self._node_changed)

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        if old is None or new is None:
            self._report_soon()

        was_ordinary = old is not None and _is_ordinary(old)
        has_other_slots = old and new and old.body["spec"].get("fixed") != new.body["spec"].get("fixed")
        if has_other_slots or (new and _is_ordinary(new) and not was_ordinary):
            for key, reservation in self._reservations.snapshot().items():
                if reservation.pool == name:
                    self._queue.add(key)

    def _report_soon(self) -> None:
        self._report_queue.add("missing pools", after=BATCH_SECONDS)

    def _report_missing_pools(self, _key: str) -> None:
        """Report the reservations whose pool is gone. They are kept, because the pool may be created again."""
        by_pool: defaultdict[str, list[str]] = defaultdict(list)
        for name, reservation in self._reservations.snapshot().items():
            # The reservation of a running virtual machine ends with its pod, and that of a fixed address with its pool.
            if reservation.owner.kind not in (MACHINE_INSTANCE, FIXED) and self._pools.get(reservation.pool) is None:
                by_pool[reservation.pool].append(name)
        self._report_problems([_pool_missing(pool, names) for pool, names in sorted(by_pool.items())])

    def _block_changed(self, key: str, old: BlockRecord | None, new: BlockRecord | None) -> None:
        old_owner = _owner(old) if old else None
        if old_owner:
            self._blocks[old_owner.name].pop(key, None)
            if not self._blocks[old_owner.name]:
                del self._blocks[old_owner.name]
            self._queue.add(old_owner.name)

        new_owner = _owner(new) if new else None
        if new and new_owner:
            self._blocks[new_owner.name][key] = new
            self._queue.add(new_owner.name, after=BATCH_SECONDS)

    def _node_changed(self, node: str, old: NodeRecord | None, new: NodeRecord | None) -> None:
        # A Node that comes back needs nothing here, because each of its reservations already has a check queued.
        if new is None or self._shutdowns.is_shut_down(new):
            for name, reservation in self._reservations.snapshot().items():
                if any(holder.node == node for holder in reservation.holders):
                    self._queue.add(name)

    def _reconcile(self, name: str) -> None:
        """Repair a reservation's blocks, and then check its holders, or its owner if it has no holder."""
        reservation = self._reservations.get(name)
        blocks = list(self._blocks.get(name, {}).copy().values())
        self._match_blocks(name, reservation, blocks)
        was_missing = self._missing.pop(name, None)
        self._polled.discard(name)
        if reservation is None:
            return

        version, spec = reservation.body["metadata"]["resourceVersion"], reservation.body["spec"]
        if "lease" in spec and not spec.get("nodeName"):
            # An administrator has freed it by removing the holder's node name. This removes the rest of that holder.
            reservation.with_holders(reservation.holders).write(self._cluster)
            return

        # The wait for a missing node or owner starts again whenever the reservation changes.
        since = was_missing.since if was_missing and was_missing.version == version else time.monotonic()
        waited = time.monotonic() - since

        # ``IpamClaims`` watches the owner of an IPAMClaim's reservation, so that owner needs no polling here.
        is_owner_watched = reservation.owner.kind == IPAM_CLAIM and not reservation.is_restored
        is_missing = False
        if reservation.holders:
            for holder in reservation.holders:
                is_missing |= self._check_holder(reservation, holder, waited)
        elif not is_owner_watched:
            is_missing = self._check_owner(reservation, waited)
        if is_missing:
            self._missing[name] = _Missing(version, since)

    def _match_blocks(self, name: str, cached: Reservation | None, blocks: list[BlockRecord]) -> None:
        """Delete the blocks that no reservation needs, and recreate those that a reservation has lost."""
        orphans, uncovered = _differences(cached, blocks)
        if not (orphans or uncovered):
            return

        # The cache may lag, so read the reservation. A block is created after its reservation, and these blocks were
        # seen before this read. So if the read does not show a block's reservation, that has really been deleted.
        reservation = read_reservation(self._cluster, name)
        orphans, uncovered = _differences(reservation, blocks)
        for block in orphans:
            self._cluster.delete(api_path(BLOCKS, block.name), uid=block.uid)
        for address in uncovered:
            if reservation:
                self._recreate_block(reservation, address)

    def _recreate_block(self, reservation: Reservation, address: int) -> None:
        """Create the block that an address of a reservation lacks.

        A restored address may have been assigned again since the backup. Whoever has it now keeps it.
        """
        blocks = reservation.blocks(self._cluster)
        if reservation.is_restored:
            _, others = blocks.covering(address)
            for other in others:
                if other["spec"]["nodeName"]:  # A node returns the address on request, unless a pod has it.
                    blocks.ask_for(other)
            if others:
                self._queue.add(reservation.name, after=POD_SECONDS)
                return

        if blocks.create(ipset.enclosing(address, size=1)):
            self._logger.warning("recreated the AddressBlock of the stable address %s", ipset.label(address))

    def _check_holder(self, reservation: Reservation, holder: Holder, waited: float) -> bool:
        """Remove a holder whose node is shut down, once its pod is gone. Returns whether the Node object is missing.

        ``waited`` is for how many seconds it has been missing. A deleted node keeps its addresses for a grace period.
        """
        # The delay is ``NEVER`` for a node that is alive.
        if self._shutdowns.release_delay(self._nodes.get(holder.node)) == NEVER:
            return False

        node = read_node(self._cluster, holder.node)
        delay = self._shutdowns.release_delay(node)
        if waited < delay:
            self._queue.add(reservation.name, after=min(delay - waited, _OWNER_SECONDS))
        elif find_holder_pod(self._cluster, reservation.namespace, holder):
            self._queue.add(reservation.name, after=POD_SECONDS)
        elif reservation.without(holder).write(self._cluster):
            self._logger.warning("took %s from node %s, which counts as shut down", reservation.name, holder.node)
        return node is None

    def _check_owner(self, reservation: Reservation, waited: float) -> bool:
        """Delete a reservation without a holder once nobody has wanted it for the retention time.

        ``waited`` is for how many seconds it has been unwanted. Returns whether it is unwanted now.
        """
        owner, namespace = reservation.owner, reservation.namespace
        retention = self._settings.retention_seconds
        if self._standbys.get(reservation.name):
            unwanted = False  # Running pods keep their addresses after an edit, and one of these is to take over.
        elif owner.kind == FIXED:
            record = self._pools.get(reservation.pool)
            pool = record.stored.pool if record else None
            unwanted = pool is None or (isinstance(pool, Pool) and pool.retired)
            if isinstance(pool, Pool) and not (unwanted or pool.hand_edited or _fixed.is_wanted(reservation, pool)):
                unwanted = True
                retention = 0
        elif owner.kind == MACHINE_INSTANCE or self._is_pool_no_longer_stable(reservation):
            # No node will use it again, and it may be keeping the pool's last address from its own owner.
            unwanted = True
            retention = 0
        elif owner.kind == IPAM_CLAIM:
            unwanted = find(self._cluster, _identity.ipam_claim_path(namespace, owner.name)) is None
        elif owner.kind == DAEMON_SET:
            unwanted = self._is_daemon_gone(reservation)
        elif owner.ordinal is None:  # the owner is a ResourceClaim
            unwanted = find_claim(self._cluster, namespace, owner.name) is None
        elif self._has_stateful_set(namespace, owner.name):
            # Like its volumes, a pod's addresses outlast a scale-down. But a pod that runs without holding the
            # reservation has got another template or pool by now. One that is terminating has merely released it.
            unwanted = is_running(self._cluster, namespace, owner.instance)
        else:
            unwanted = not self._is_awaited(reservation)

        if not unwanted or waited < retention:
            self._polled.add(reservation.name)
            pause = min(max(retention, 1), _OWNER_SECONDS)
            self._queue.add(reservation.name, after=max(pause, len(self._polled) / _OWNERS_PER_SECOND))
        else:
            reservation.delete_if_unused(self._cluster)
        return unwanted

    def _is_pool_no_longer_stable(self, reservation: Reservation) -> bool:
        """Return whether the reservation needs a stable pool, and its pool is valid but not stable."""
        cached = self._pools.get(reservation.pool)
        if reservation.owner.can_migrate or cached is None or not _is_ordinary(cached):
            return False
        body = find(self._cluster, api_path(POOLS, reservation.pool))
        return body is not None and _is_ordinary(PoolRecord(body, StoredPool.of(body)))

    def _is_daemon_gone(self, reservation: Reservation) -> bool:
        """Return whether the DaemonSet or the Node is gone, or the pod there has got other addresses."""
        owner, namespace = reservation.owner, reservation.namespace
        if self._nodes.get(owner.node) is None and read_node(self._cluster, owner.node) is None:
            return True
        daemon_set = _identity.read_daemon_set(self._cluster, namespace, owner.name)
        if daemon_set is None or _identity.daemon_set_surges(daemon_set):
            return True
        on_node = api_path("/api/v1/namespaces", namespace, "pods", fields={"spec.nodeName": owner.node})
        return any(
            pod.is_running and _identity.daemon_set_member(pod) == owner for pod in list_pods(self._cluster, on_node)
        )

    def _is_awaited(self, reservation: Reservation) -> bool:
        """Return whether a replica's pod is going to take the reservation, although there is no StatefulSet."""
        pod = find_pod(self._cluster, reservation.namespace, reservation.owner.instance)
        if pod is None:
            return False
        # A restore creates the StatefulSet after its pods. An operator's set is of a kind that this role may not read.
        is_of_operator = pod.replica is not None and pod.replica.is_of_operator
        return reservation.is_restored or (is_of_operator and not pod.is_running)

    def _has_stateful_set(self, namespace: str, name: str) -> bool:
        body = find(self._cluster, api_path("/apis/apps/v1/namespaces", namespace, "statefulsets", name))
        return body is not None and "deletionTimestamp" not in body["metadata"]


def _is_ordinary(record: PoolRecord) -> bool:
    """Return whether a pool is valid and not stable. A generated pool counts only as its controller wrote it."""
    pool = pool_of(record)
    if pool is None or pool.stable:
        return False
    return not pool.origin or PoolAnnotations(record.body).is_as_generated


def _pool_missing(pool: str, reservations: list[str]) -> Problem:
    return Problem(
        reason="AddressPoolMissing",
        message=f"AddressPool {pool} does not exist, but reservations keep its addresses: {some(sorted(reservations))}",
        advice="create it again under that name to keep them; otherwise their pods get other addresses, "
        "and `kubectl delete addressreservation NAME` frees these",
    )


def _owner(block: BlockRecord) -> _ReservationRef | None:
    """Return the reservation that a block belongs to."""
    for reference in block.metadata.get("ownerReferences") or ():
        if reference["kind"] == KIND:
            return _ReservationRef(reference["name"], reference["uid"])
    return None


def _differences(reservation: Reservation | None, blocks: list[BlockRecord]) -> tuple[list[BlockRecord], set[int]]:
    """Return the blocks of a deleted reservation of that name or of freed addresses, and the addresses without a block.

    A holder creates a block before it lists the address, so its blocks are left to it.
    """
    if reservation is None:
        return blocks, set()
    orphans = [block for block in blocks if _owner(block) != (reservation.name, reservation.uid)]
    if not reservation.holders:
        orphans += (
            block for block in blocks if block not in orphans and block.network.start not in reservation.addresses
        )
    return orphans, set(reservation.addresses) - {block.network.start for block in blocks if block not in orphans}
