"""Keeps a workload's fixed addresses from the Jobs and ownerless pods that have its labels.

A chart often gives its backup Job the labels of its Deployment. That Job would wait for the address, and take it when
the Deployment's pod is replaced. So a reservation records the workload of its last holder, with the pod's labels.
While those match the item, such pods take another of its addresses, or use the ranges if all are kept. A Job that holds
the reservation records no workload, so a CronJob that alone matches an item gets the address each time.

The controller removes the record once the workload has had no pod for the retention time (``_fixed_uses``).
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

import msgspec

from dragoman_addresses.model import _fixed
from dragoman_addresses.model._matching import LAST_USE
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._pods import find_holder_pod
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model._workloads import JOB_NAME_LABELS, Workload, is_of_job, workload_of
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import Cluster
from dragoman_kit.pools.fixed import Slot, first_match


class LastUse(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The annotation ``LAST_USE`` on the reservation of a fixed address."""

    pod_uid: str = msgspec.field(default="", name="podUID")
    workload: Workload | None = None
    labels: Mapping[str, str] = {}
    """The labels of the workload's pod."""

    @classmethod
    def of(cls, pod: Pod) -> LastUse:
        """Return the record for a pod that takes a reservation."""
        workload = workload_of(pod)
        labels = pod.labels if workload else {}
        return cls(pod_uid=pod.uid, workload=workload, labels=labels)

    @classmethod
    def read(cls, reservation: Reservation) -> LastUse:
        """Return a reservation's record; an empty one if it is missing or malformed."""
        return reservation.record(LAST_USE, cls) or cls()

    def encode(self) -> str:
        """Return the annotation's value."""
        return msgspec.json.encode(self).decode()


class Kept(NamedTuple):
    """Why a pod uses the ranges although an item matches it."""

    slot: Slot
    workload: Workload

    def __str__(self) -> str:
        return f"the fixed address {self.slot} is kept for {self.workload}, which has had it last"


def may_use_ranges(pool: Pool, pod: Pod) -> bool:
    """Return whether an item matches the pod, and the pod is one from which its addresses can be kept."""
    item = _fixed.item_of(pool, pod)
    if item is None or not JOB_NAME_LABELS.isdisjoint(item.spec.pod_labels or ()):
        return False
    return (is_of_job(pod) or not pod.owners) and workload_of(pod) is None


def kept_for(pool: Pool, pod: Pod, reservations: Iterable[Reservation]) -> Kept | None:
    """Return why the pod would use the ranges if it started now. ``reservations`` may include those of other items."""
    kept = list(_kept(pool, pod, reservations))
    return kept[0] if kept and len(kept) == len(_fixed.slots_of(pool, pod)) else None


def open_slots(pool: Pool, pod: Pod, slots: Sequence[Slot], reservations: Iterable[Reservation]) -> list[Slot]:
    """Return those of a pod's slots that are not kept from it."""
    kept = {each.slot for each in _kept(pool, pod, reservations)}
    return [slot for slot in slots if slot not in kept]


def was_last_used_by(reservation: Reservation, pod: Pod) -> bool:
    """Return whether a pod of the same workload had the reservation last."""
    workload = workload_of(pod)
    return workload is not None and LastUse.read(reservation).workload == workload


def _kept(pool: Pool, pod: Pod, reservations: Iterable[Reservation]) -> Iterator[Kept]:
    item = _fixed.item_of(pool, pod)
    if item is None or not may_use_ranges(pool, pod):
        return

    for slot, reservation in _fixed.select(reservations, pool, item.spec.namespace, item.slots):
        use = LastUse.read(reservation)
        if use.workload:
            stateful_set = use.workload.name if use.workload.kind == "StatefulSet" else None
            if first_match(pool.fixed, reservation.namespace, use.labels, stateful_set) is item:
                yield Kept(slot, use.workload)


def corrected(cluster: Cluster, reservation: Reservation) -> Reservation | None:
    """Return a copy with the record of its holder, or None if nothing changes. Raises ``DragomanError``.

    A standby takes a reservation without writing the record.
    """
    holders = reservation.holders
    if not holders or LastUse.read(reservation).pod_uid in (holder.pod_uid for holder in holders):
        return None
    if (pod := find_holder_pod(cluster, reservation.namespace, holders[0])) is None:
        return None
    return reservation.with_annotation(LAST_USE, LastUse.of(pod).encode())
