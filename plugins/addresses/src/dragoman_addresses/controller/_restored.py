"""Repairs the AddressReservations and AddressBlocks that a backup tool such as Velero has recreated from manifests.

A backup tool drops UIDs and owner references. So a reservation comes back with a holder that is long gone, and its
block comes back without the reservation. Either would keep the restored pod from its address for ever.

A restored reservation is a *fresh copy* until its first write. That write gives it a label, which it keeps until a pod
has its addresses again. ``taken_over()`` returns the reservation without that label.
"""

from dragoman_addresses.controller._watches import BlockRecord, Watches
from dragoman_addresses.model._pods import find_holder_pod, find_pod
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model.blocks import HOLDER_LABEL, holder_label
from dragoman_addresses.model.spec import BLOCKS
from dragoman_hookspecs import Cluster, Context, api_path
from dragoman_kit.controllers import WorkQueue

_RECHECK_SECONDS = 30.0


class RestoredObjects:
    """The part of the controller that frees restored reservations of their old holders, and deletes orphaned blocks."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._watches = watches
        self._reservations = WorkQueue(self._reconcile, context.logger, workers=2)
        self._blocks = WorkQueue(self._delete_if_ownerless, context.logger)
        self.queues = (self._reservations, self._blocks)
        watches.subscribe(watches.reservations, lambda name, *_: self._reservations.add(name))
        watches.subscribe(watches.blocks, lambda name, *_: self._blocks.add(name))

    def _reconcile(self, name: str) -> None:
        if (reservation := self._watches.reservations.get(name)) is None:
            return
        if reservation.is_fresh_copy:
            self._drop_old_holders(reservation)
        elif reservation.is_restored and reservation.holders:
            self._unlabel_once_in_use(reservation)

    def _unlabel_once_in_use(self, reservation: Reservation) -> None:
        """Remove the label of a restored reservation once its pod runs. Agents before 0.1.4 stored such objects."""
        pod = find_pod(self._cluster, reservation.namespace, reservation.holders[0].pod)
        if pod and pod.phase == "Running":
            reservation.taken_over().write(self._cluster)
        else:
            self._reservations.add(reservation.name, after=_RECHECK_SECONDS)

    def _drop_old_holders(self, reservation: Reservation) -> None:
        """Remove the holders whose pods are gone from a reservation that has just been restored.

        No node has to confirm this, because the original object could be deleted only after its holders released it.
        """
        running = [
            holder for holder in reservation.holders if find_holder_pod(self._cluster, reservation.namespace, holder)
        ]
        tidied = reservation.with_holders(running)  # This also adds the label.
        if running:
            tidied.taken_over().write(self._cluster)
        elif tidied.labels != reservation.labels or reservation.holders:  # Otherwise there is nothing to write.
            self._logger.info("AddressReservation %s was restored for %s", reservation.name, reservation.owner)
            tidied.write(self._cluster)

    def _delete_if_ownerless(self, name: str) -> None:
        """Delete a block that belongs to neither a node nor a reservation."""
        block = self._watches.blocks.get(name)
        reservations = self._watches.reservations
        if block is None or block.node or block.metadata.get("ownerReferences"):
            return

        # `kubectl delete --cascade=orphan` also removes the reference, while a pod may still have the address. So keep
        # the block while the reservation that created it may exist.
        if not reservations.synced or any(_was_created_for(block, kept) for kept in reservations.snapshot().values()):
            self._blocks.add(name, after=_RECHECK_SECONDS)
        else:
            self._cluster.delete(api_path(BLOCKS, name), uid=block.uid)


def _was_created_for(block: BlockRecord, reservation: Reservation) -> bool:
    """Return whether the block's label has the hash of the reservation's UID. A suffix may follow the hash."""
    label: str = (block.metadata.get("labels") or {}).get(HOLDER_LABEL, "")
    return label.startswith(holder_label(driver="", node=reservation.uid))
