"""Keeps the reservations in step with a node's leases, with one reconciler for each reservation.

A pass reads the reservation, does for each of its leases what ``_reservation_rules`` decides, and then removes the
holders whose leases have ended. Every answer for a link follows a read or a write, never a watch alone. So nothing
moves while the API server is away.
"""

import contextlib
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from http import HTTPStatus

from dragoman_addresses.model import _first_use, _fixed
from dragoman_addresses.model._pod import Pod, PodRef
from dragoman_addresses.model._pods import find_holder_pod, find_pod
from dragoman_addresses.model._reservations import (
    MACHINE_INSTANCE,
    RESERVATIONS,
    SECOND_LABEL,
    SPEC_KEY,
    Holder,
    Reservation,
    find,
    may_hold,
    read_reservation,
)
from dragoman_addresses.model.blocks import HOLDER_LABEL, holder_label
from dragoman_addresses.model.spec import ANY_REFUSAL, POOLS, valid_pool
from dragoman_addresses.pool.reservations import _reservation_rules
from dragoman_addresses.pool.reservations._leases import Leases
from dragoman_addresses.pool.reservations._pool_watches import RETRY_SECONDS, PoolWatches
from dragoman_addresses.pool.reservations._reservation_rules import Decision, Lease, Problem, Report, Write
from dragoman_hookspecs import (
    AddressLease,
    AddressRole,
    ApiRefused,
    AssignedAddresses,
    ChooseRole,
    Cluster,
    Context,
    DragomanError,
    RecoverAddresses,
    api_path,
)
from dragoman_kit.controllers import Informer, WorkQueue, warn
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import FixedItem

_RECHECK_SECONDS = 5.0
_LONGEST_DELAY = 300.0
_LEFTOVERS = "the address reservations of this node"
"""The queue's key for the search for reservations that name this node."""
_HOLDERS = "the holders to ask"
"""The queue's key for ``PoolWatches.report_holders``. All other keys are names of reservations."""


@dataclass(slots=True, kw_only=True)
class _ApiLookups:
    """Implements ``Lookups`` by reading from the API server."""

    cluster: Cluster
    node: str
    label: str

    def is_in_service(self) -> bool:
        return may_hold(self.cluster, self.node)

    def pod(self, namespace: str, name: str) -> Pod | None:
        return find_pod(self.cluster, namespace, name)

    def fails_over(self, reservation: Reservation) -> bool:
        item = self._item(reservation)
        return item is not None and item.fails_over

    def is_wanted(self, reservation: Reservation) -> bool:
        return self._item(reservation) is not None

    def _item(self, reservation: Reservation) -> FixedItem | None:
        pool = valid_pool(find(self.cluster, api_path(POOLS, reservation.pool)))
        return _fixed.item_for(reservation, pool) if pool else None


class Reconciler:
    """The leases of this node that have a reservation, and the background queue that serves them. Thread-safe."""

    def __init__(self, context: Context, cluster: Cluster, known: RecoverAddresses) -> None:
        """Start from ``known``: the leases in the ledger, each with the addresses that it was ``assigned``."""
        self._cluster = cluster
        self._logger = context.logger
        self._driver = context.driver_name
        self._label = holder_label(context.driver_name, context.node_name)
        self._lookups = _ApiLookups(cluster=cluster, node=context.node_name, label=self._label)
        self._unrecorded = known.unrecorded
        self._role_changed = known.role_changed

        self._leases = Leases(known.leases)
        self._lost: set[str] = set()
        """The leases whose loss of their reservation has been logged."""

        self._closed = threading.Event()
        self._queue = WorkQueue(self._work, self._logger, workers=8, max_backoff=RETRY_SECONDS)
        self._pool_watches = PoolWatches(cluster, self._leases, self._pool_changed, known.holder_changed)
        self._informers = {
            key: Informer(
                cluster,
                api_path(RESERVATIONS, labels={key: self._label}),
                transform=Reservation,
                on_change=lambda name, *_: self._queue.add(name),
                tolerate=ANY_REFUSAL,
                retry_seconds=RETRY_SECONDS,
            )
            for key in (HOLDER_LABEL, SECOND_LABEL)
        }
        """The watches of this node's reservations, as first and as second holder. One selector cannot cover both."""
        self._unstarted = dict(self._informers)

        self._leftovers_delay = 1.0
        self._queue.add(_LEFTOVERS)
        for lease in self._leases.assigned():
            self._queue.add(lease.reservation)
            if lease.is_followed:
                self._role_changed(lease.id)
        self._pool_watches.update()
        self._queue.start(self._closed)

    def begin(self, lease: str, reservation: str) -> None:
        """Enter a lease without addresses, before it is written into a reservation."""
        earlier = self._leases.reservation_of(lease)
        self._leases.begin(lease, reservation)
        if earlier and earlier != reservation:
            self._queue.add(earlier)

    def record(self, lease: str, assigned: AssignedAddresses, pod_uid: str = "") -> None:
        """Note the addresses that a lease has got, as a holder or a standby."""
        self._leases.assign(lease, assigned, pod_uid)
        self._pool_watches.update()
        if assigned.role:
            self._role_changed(lease)

    @contextlib.contextmanager
    def reassigning(self, lease: AddressLease, reservation: str | None) -> Iterator[None]:
        """Keep a lease's reservation while the block assigns it other addresses, and give up the one that is left over.

        ``reservation`` is that of the new addresses, and None for ordinary ones. After an error the lease is unchanged.
        """
        if lease.assigned is None:
            yield
            return

        former = self._leases.begin(lease.id, None)
        try:
            yield
        except BaseException:
            if former:
                self.record(lease.id, former.assigned)
            raise
        finally:
            self._leases.note_end(lease.id, is_unused=former is None or lease.assigned.is_mac_unproven)
            self._leases.settle(lease.id)
            self._pool_watches.update()
            if former:
                self._queue.add(former.reservation)
            if reservation:
                self._queue.add(reservation)

    def release(self, lease: AddressLease) -> None:
        """Give up a lease's reservation in the background, so that a pod can end while the API server is away."""
        self._lost.discard(lease.id)
        if lease.id not in self._leases:
            return

        if name := self._leases.reservation_of(lease.id):
            self._leases.note_end(lease.id, is_unused=bool(lease.assigned and lease.assigned.is_mac_unproven))
        self._leases.remove(lease.id)
        # Which reservation an unfinished assignment has taken is unknown, so search for it.
        self._queue.add(name or _LEFTOVERS)
        self._pool_watches.update()

    def choose_role(self, request: ChooseRole) -> AddressRole | None:
        """Note the state of a link, and return the role that it should have as far as that is known."""
        assigned, known = request.lease.assigned, self._leases.get(request.lease.id)
        if assigned and assigned.role and known and not known.is_followed:  # The agent has found its link muted.
            self.record(known.id, assigned)
            known = self._leases.get(known.id)
        if assigned is None or known is None:
            return None
        if not known.is_followed:  # After None, the agent would go on asking for as long as the pod runs.
            return AddressRole.PERMANENT
        report = Report(assigned.role, request.link_works, request.pod_name, request.pod_uid)
        if (states := self._leases.update(known, lambda lease: _reservation_rules.reported(lease, report))) is None:
            return None

        old, new = states
        if new.answer is AddressRole.PERMANENT and assigned.role is None:
            self.record(new.id, assigned)
            self._queue.add(new.reservation)  # The controller may have marked it meanwhile.
        elif new != old:
            self._queue.add(new.reservation)
        return new.answer

    def pods_with_role(self, reservation: str, *, except_lease: str) -> list[str]:
        """Return the UIDs of the pods whose links here have a role for a reservation. One may be unknown, and so ""."""
        followed = (lease for lease in self._leases.assigned() if lease.is_followed and lease.id != except_lease)
        return [lease.pod_uid for lease in followed if lease.reservation == reservation]

    def has_lease(self, lease: str) -> bool:
        """Return whether a lease has a reservation, or is about to get one."""
        return lease in self._leases

    def is_first_holder(self, lease: str) -> bool:
        """Return whether the watch shows that no other lease holds the reservation ahead of this one."""
        watched = self._informers[HOLDER_LABEL].get(self._leases.reservation_of(lease) or "")
        return bool(watched and watched.holders and watched.holders[0].lease == lease)

    def is_in_a_pod(self, reservation: Reservation) -> bool:
        """Return whether a pod on this node has one of the addresses without a lease."""
        unrecorded = {ipset.number(text) for text in self._unrecorded()}
        return any(ipset.on_network(address, "") in unrecorded for address in reservation.addresses)

    def watch(self, label: str) -> None:
        """Start the informer for a label, unless it runs.

        It shows a write that took effect although its request timed out, and the removal of this node as a holder.
        """
        if informer := self._unstarted.pop(label, None):
            informer.start()

    def close(self) -> None:
        """Stop writing reservations, because one that names this node from now on may be the next agent's."""
        self._closed.set()
        self._queue.stop()
        self._pool_watches.close()
        for informer in self._informers.values():
            informer.stop()

    def _pool_changed(self, reservation: str) -> None:
        self._queue.add(_HOLDERS)
        if self.pods_with_role(reservation, except_lease=""):
            self._queue.add(reservation)

    def _work(self, name: str) -> None:
        try:
            if name == _LEFTOVERS:
                self._find_leftovers()
            elif name == _HOLDERS:
                self._pool_watches.report_holders()
            else:
                self._reconcile(name)
        except DragomanError:
            raise
        except Exception as error:  # It would stop the queue, which nothing restarts in an agent.
            raise DragomanError(f"unexpected {error!r}") from error

    def _reconcile(self, name: str) -> None:
        self._queue.add(_HOLDERS)  # A lease may have come or gone, or its pod is known now.
        leases = [lease for lease in self._leases.assigned() if lease.reservation == name]
        stored = read_reservation(self._cluster, name)

        # A request that fails ends the pass, so begin with the links that may have to be muted.
        for lease in sorted(leases, key=lambda lease: lease.is_silent):
            decision = _reservation_rules.decide(stored, lease, self._lookups, time.monotonic())
            if self._follow(lease, decision) and decision.write:
                stored = self._write(_reservation_rules.changed(stored, lease, decision.write, self._lookups), decision)
                if stored is None:  # Another writer came first, so start again.
                    self._queue.add(name)
                    return
                self._follow(lease, Decision(answer=decision.answer_after_write))

        for holder in stored.holders if stored else ():
            if stored and holder.label == self._label and not self._leases.keeps(holder.lease, name):
                self._give_up(stored, holder)

    def _follow(self, seen: Lease, decision: Decision) -> bool:
        """Do all of a decision but its write. Return whether the lease is still as it was before the read."""

        def change(lease: Lease) -> Lease:
            lease = replace(lease, free_since=decision.free_since, is_followed=lease.is_followed or decision.needs_role)
            return _reservation_rules.answered(lease, seen, decision.answer) if decision.answer else lease

        if self._closed.is_set() or (states := self._leases.update(seen, change)) is None:
            return False
        old, new = states
        if new.is_followed != old.is_followed:
            self._pool_watches.update()
        if (new.answer, new.is_followed) != (old.answer, old.is_followed):
            self._role_changed(new.id)
        if decision.recheck is not None:
            self._queue.add(new.reservation, after=decision.recheck)
        if decision.problem:
            self._report(seen, decision.problem)
        return new.report is seen.report  # After a newer report, the reservation is in the queue again.

    def _write(self, changed: Reservation, decision: Decision) -> Reservation | None:
        if decision.write is Write.ADDRESSES:
            # Create the blocks first. If that is interrupted, the addresses still differ, and the next pass repeats it.
            for address in changed.addresses:
                changed.blocks(self._cluster).create(ipset.enclosing(address, size=1))
        return changed.write(self._cluster)

    def _report(self, lease: Lease, problem: Problem) -> None:
        if problem is Problem.LOST and lease.id not in self._lost:
            self._lost.add(lease.id)
            message = "AddressReservation %s was taken from this node, but its pod has not ended here"
            self._logger.error(message, lease.reservation)
        elif problem is Problem.OUTDATED and lease.report:
            reservation = Reservation({"spec": lease.assigned.state[SPEC_KEY]})
            pod = PodRef(reservation.namespace, lease.report.pod_name, lease.report.pod_uid)
            message = f"this pod's link stays muted, because AddressPool {reservation.pool} no longer has "
            message += f"{reservation.title}; recreate the pod to give it another address"
            warn(self._cluster, pod.reference, "StandbyOutdated", message, component=self._driver)

    def _find_leftovers(self) -> None:
        """Enqueue the reservations that name this node, because they can outlive the ledger that used them.

        A node without any opens no watch and logs nothing.
        """
        if self._leases.assigned():
            self.watch(HOLDER_LABEL)

        try:
            # Second holders are listed first. In the other order, one that becomes the first holder between the two
            # requests would be in neither list.
            second = self._cluster.list(self._informers[SECOND_LABEL].paths[0])
            first = self._cluster.list(self._informers[HOLDER_LABEL].paths[0])
        except DragomanError as error:
            # A 403 is not final: an API server that is starting denies everything.
            crd_is_missing = isinstance(error, ApiRefused) and error.status == HTTPStatus.NOT_FOUND
            if not crd_is_missing:
                self._queue.add(_LEFTOVERS, after=self._leftovers_delay)
                self._leftovers_delay = min(self._leftovers_delay * 2, _LONGEST_DELAY)
            return

        if second:
            self.watch(SECOND_LABEL)
        for body in (*second, *first):
            self.watch(HOLDER_LABEL)
            self._queue.add(Reservation(body).name)

    def _give_up(self, reservation: Reservation, holder: Holder) -> None:
        """Remove a holder whose lease has ended or has got another reservation, once no pod can have the addresses."""
        if self._closed.is_set():
            return
        # A lease that this agent has not released itself may have been lost from the ledger while its pod still runs.
        may_be_lost = self._leases.is_unknown(holder.lease)
        namespace = reservation.namespace
        if self.is_in_a_pod(reservation) or (may_be_lost and find_holder_pod(self._cluster, namespace, holder)):
            self._queue.add(reservation.name, after=_RECHECK_SECONDS)
            return

        # A VirtualMachineInstance keeps its addresses only while it runs, so its last holder returns them to the pool.
        ends_with_holder = reservation.owner.kind == MACHINE_INSTANCE and reservation.holders == (holder,)
        current = self._return_addresses(reservation) if ends_with_holder else reservation
        if current is not None:
            first_use = _first_use.read(current) if self._leases.has_ended_unused(holder.lease) else None
            current = _first_use.recorded(current.without(holder), first_use).write(self._cluster)
        if current is None:  # Another writer came first, so start again.
            self._queue.add(reservation.name)

    def _return_addresses(self, held: Reservation) -> Reservation | None:
        """Clear a reservation's addresses and delete its blocks. Returns None if another writer came first.

        The node stays the holder meanwhile, so that it repeats an attempt that was interrupted.
        """
        # List the blocks before the write. The write fails if a new lease has taken the reservation since it was read,
        # so after a successful write this list cannot contain a block that a new lease has created.
        blocks = held.read_blocks(self._cluster)

        # The addresses go first. The controller would recreate the block of an address that is still listed.
        # ``with_holders`` renews the reservation's nonce, which makes the write count as a change in any case.
        cleared = held.with_holders(held.holders).with_addresses(()).write(self._cluster)
        if cleared:
            for block in list(blocks.blocks.values()):
                blocks.give_back(block)
        return cleared
