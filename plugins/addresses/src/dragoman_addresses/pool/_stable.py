"""A node's side of stable addresses, which a recreated pod or a migrating virtual machine gets again.

To assign them, the node writes its lease into their AddressReservation as the holder (see ``_reservations``), and then
has ``_choices`` store the addresses. It stays the holder until no link has them.

A background queue compares the reservations with the node's leases: it gives up those that are no longer used, and
repairs those that a restore of etcd has changed.
"""

import contextlib
import threading
import time
from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus

from dragoman_addresses.pool import _failover, _first_use
from dragoman_addresses.pool._choices import Choices, addresses_in_use, store_addresses
from dragoman_addresses.pool._identity import Identity
from dragoman_addresses.pool._ip_pools import IpPoolReader
from dragoman_addresses.pool._ipam_claims import check_one_interface, check_user, inherit_restored, is_migration
from dragoman_addresses.pool._matching import LAST_USE
from dragoman_addresses.pool._pods import find_holder_pod
from dragoman_addresses.pool._reservations import (
    MACHINE_INSTANCE,
    RESERVATIONS,
    SECOND_LABEL,
    SPEC_KEY,
    STATE_KEY,
    Holder,
    Reservation,
    may_hold,
    read_reservation,
)
from dragoman_addresses.pool._roles import Roles
from dragoman_addresses.pool._waiting import AddressHeld, AddressUnavailable
from dragoman_addresses.pool._whereabouts import KEPT, Whereabouts
from dragoman_addresses.pool.blocks import HOLDER_LABEL, holder_label
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_addresses.spec import Pool, addresses_of, drawn_of
from dragoman_hookspecs import (
    AddressLease,
    ApiRefused,
    AssignAddresses,
    AssignedAddresses,
    Cluster,
    Context,
    DeviceError,
    DragomanError,
    RecoverAddresses,
    api_path,
)
from dragoman_kit.controllers import Informer, WorkQueue
from dragoman_kit.pools import ipset, kinds

_NOT_SET_UP = (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)
"""The API server's answers if the CRD is missing, RBAC denies the request, or the CRD's schema refuses the object."""
_RECHECK_SECONDS = 5.0
_WATCH_RETRY_SECONDS = 2.0
_LONGEST_DELAY = 300.0
_ENDED_KEPT = 4096
"""How many released leases are remembered."""
_LEFTOVERS = "the address reservations of this node"
"""The queue's key for the search for reservations that name this node. All other keys are names of reservations."""


class CrdOutdated(DeviceError):
    """The CRD of reservations is missing, or its schema refuses this one."""


@contextlib.contextmanager
def setup_advice(pool: Pool) -> Iterator[None]:
    """Turn the API server's refusal of a request for reservations into an error that says what to install."""
    try:
        yield
    except ApiRefused as error:
        if error.status not in _NOT_SET_UP:
            raise
        advice = "install the AddressReservation CRD and the agent's rights to it"
        # An API server that is starting denies everything, so a 403 shows nothing about the CRD.
        refusal = DeviceError if error.status == HTTPStatus.FORBIDDEN else CrdOutdated
        raise refusal(f"{pool.title} cannot keep addresses: {error}; {advice}") from error


class StableAddresses:
    """The reservations that this node holds.

    It is thread-safe without a lock. A lease is entered in ``_leases`` before it is written into a reservation, and
    the queue looks at ``_leases`` only after reading the reservation. So it never takes a new holder for an ended one.
    """

    def __init__(
        self, context: Context, cluster: Cluster, known: RecoverAddresses, ip_pools: IpPoolReader, roles: Roles
    ) -> None:
        """Start from ``known``: the leases in the ledger, each with the addresses that it was ``assigned``."""
        self._ip_pools = ip_pools
        self._roles = roles
        self._cluster = cluster
        self._logger = context.logger
        self._node = context.node_name
        self._driver = context.driver_name
        self._label = holder_label(context.driver_name, context.node_name)
        self._unrecorded = known.unrecorded
        """Returns the addresses that pods on this node have although the ledger does not know them."""

        answers = {lease.id: lease.assigned for lease in known.leases if lease.assigned}
        self._assigned = {lease: answer for lease, answer in answers.items() if STATE_KEY in answer.state}
        """The stable addresses that each lease was given, by the lease's ID. ``STATE_KEY`` names their reservation."""
        names = {lease: answer.state[STATE_KEY] for lease, answer in self._assigned.items()}
        unfinished = [lease.id for lease in known.leases if not lease.assigned]
        self._leases = dict.fromkeys(unfinished) | names
        """The name of each lease's reservation, also while it is being assigned.

        It is None for a lease that keeps every reservation that names it: one that is being reassigned, or whose
        assignment the previous run began and did not finish.
        """
        self._ended = dict.fromkeys(answers.keys() - names.keys(), False)
        """The leases that have left a reservation here, or have ordinary addresses. A restore of etcd can bring them
        back as holders, with their pods. The value is True if no link had the reservation's addresses."""
        self._displaced: set[str] = set()
        """The leases whose loss of their reservation has been logged."""

        self._closed = threading.Event()
        self._queue = WorkQueue(self._work, self._logger, workers=4, max_backoff=_RECHECK_SECONDS)
        self._informers = {
            key: Informer(
                cluster,
                api_path(RESERVATIONS, labels={key: self._label}),
                transform=Reservation,
                on_change=lambda name, *_: self._queue.add(name),
                tolerate=ANY_REFUSAL,
                retry_seconds=_WATCH_RETRY_SECONDS,
            )
            for key in (HOLDER_LABEL, SECOND_LABEL)
        }
        """The watches of this node's reservations, as first and as second holder. One selector cannot cover both."""
        self._unstarted = dict(self._informers)

        for lease, answer in self._assigned.items():
            if answer.role:
                roles.add(lease, answer)

        self._leftovers_delay = 1.0
        for name in (_LEFTOVERS, *names.values()):
            self._queue.add(name)
        self._queue.start(self._closed)

    def assign(self, request: AssignAddresses, identity: Identity, pool: Pool, choices: Choices) -> AssignedAddresses:
        """Make the request's lease a holder of its reservation, and return the reservation's addresses.

        ``identity`` says which reservation that is. Its ``blank`` is the reservation as it would be newly created.
        For a lease that has addresses already, call this within ``reassigning``.

        Raises ``AddressUnavailable`` or another ``DragomanError``.
        """
        blank = identity.blank
        holder = Holder(
            node=self._node,
            lease=request.lease.id,
            pod=request.pod_name,
            pod_uid=request.pod_uid,
            label=self._label,
            instance=identity.instance,
        )
        if request.lease.assigned is None:  # Otherwise ``reassigning`` does this.
            self._assigned.pop(holder.lease, None)
            earlier_name = self._leases.get(holder.lease)
            self._leases[holder.lease] = blank.name
            if earlier_name and earlier_name != blank.name:
                self._queue.add(earlier_name)

        self._watch(HOLDER_LABEL)
        with setup_advice(pool):
            stored = read_reservation(self._cluster, blank.name)
            if stored is None:
                # An IPAMClaim that was restored from a backup takes over the addresses that it had before.
                stored = inherit_restored(self._cluster, blank, self._driver) or blank
            check_user(stored, identity)  # refuses an IPAMClaim that another pool or workload has used
            if identity.last_use:
                stored = stored.with_annotation(LAST_USE, identity.last_use)
            reservation = self._hold(stored, holder, request)

        if pool.hand_edited and not all(map(pool.assigns, reservation.addresses)):
            raise AddressUnavailable(
                f"AddressPool {pool.name} was edited by hand, and lacks {reservation.title}; "
                f"make the change in {pool.origin} instead, and check that dragoman controller undoes the edit"
            )

        # A second holder is the target of a migration, which must get exactly the addresses that the source has.
        shared = len(reservation.holders) > 1
        if not shared:
            reservation = self._choose(reservation, request, pool, choices)
        assigned = pool.configuration(addresses_in_use(reservation, pool) if shared else reservation.addresses)
        if first_use := _first_use.read(reservation):
            drawn = drawn_of(assigned, set(first_use.drawn_families).difference(choices.requested))
            assigned = replace(assigned, drawn=drawn, is_mac_unproven=True)
        # A virtual machine has a MAC of its own, so its links do not get the reservation's. If a migration's target had
        # the same MAC as its source, it would draw the traffic to its own switch port.
        mac = None if blank.owner.can_migrate or identity.instance else reservation.mac
        if identity.fixed and identity.fixed.mac and not shared:
            mac = identity.fixed.mac
        # The ledger keeps the reservation's spec, from which ``_hold_again`` can recreate a lost reservation.
        state = assigned.state | {STATE_KEY: blank.name, SPEC_KEY: blank.body["spec"] | {"mac": reservation.mac}}
        if identity.fixed:
            state[kinds.FIXED_KEY] = [str(ipset.ip(address)) for address in identity.fixed.addresses]
        forwarding = bool(identity.fixed and identity.fixed.forwarding)
        answer = replace(assigned, mac=mac, shared=shared, state=state, forwarding=forwarding)
        self._assigned[holder.lease] = answer
        return answer

    def record(self, lease: str, answer: AssignedAddresses) -> AssignedAddresses:
        """Note and return the final answer for a lease that ``assign`` was called for, as a holder or a standby."""
        self._assigned[lease] = answer
        if answer.role:
            self._roles.add(lease, answer)
        else:
            self._roles.remove(lease)
        return answer

    def end_role(self, lease: str, answer: AssignedAddresses) -> None:
        """Treat a holder whose link no longer has a role like any other."""
        self.record(lease, answer)
        self._queue.add(answer.state[STATE_KEY])  # Failover may have been turned on meanwhile.

    @contextlib.contextmanager
    def reassigning(self, lease: AddressLease, identity: Identity | None) -> Iterator[None]:
        """Keep a lease's reservation while the block assigns it other addresses, and give up the one that is left over.

        ``identity`` is that of the new addresses, and None for ordinary ones. After an error the lease is unchanged.
        """
        if lease.assigned is None:
            yield
            return

        self._leases[lease.id] = None
        former = self._assigned.pop(lease.id, None)
        self._roles.remove(lease.id)
        try:
            yield
        except BaseException:
            if former:
                self._assigned[lease.id] = former
            raise
        finally:
            self._end(lease.id, is_unused=former is None or lease.assigned.is_mac_unproven)
            if answer := self._assigned.get(lease.id):
                self._leases[lease.id] = answer.state[STATE_KEY]
                self.record(lease.id, answer)
            else:
                del self._leases[lease.id]
            if former:
                self._queue.add(former.state[STATE_KEY])
            if identity:
                self._queue.add(identity.blank.name)

    def is_first_holder(self, lease: str) -> bool:
        """Return whether the watch shows that no other lease holds the reservation ahead of this one."""
        watched = self._informers[HOLDER_LABEL].get(self._leases.get(lease) or "")
        return bool(watched and watched.holders and watched.holders[0].lease == lease)

    def has_lease(self, lease: str) -> bool:
        """Return whether a lease has a reservation, or is about to get one."""
        return lease in self._leases

    def release(self, lease: AddressLease) -> None:
        """Give up a lease's reservation in the background, so that a pod can end while the API server is away."""
        self._assigned.pop(lease.id, None)
        self._roles.remove(lease.id)
        self._displaced.discard(lease.id)
        if lease.id not in self._leases:
            return

        if name := self._leases[lease.id]:
            self._end(lease.id, is_unused=bool(lease.assigned and lease.assigned.is_mac_unproven))
        del self._leases[lease.id]
        # Which reservation an unfinished assignment has taken is unknown, so search for it.
        self._queue.add(name or _LEFTOVERS)

    def close(self) -> None:
        """Stop giving up reservations, because one that names this node from now on may be the next agent's."""
        self._closed.set()
        self._queue.stop()
        for informer in self._informers.values():
            informer.stop()

    def _end(self, lease: str, *, is_unused: bool) -> None:
        self._ended[lease] = is_unused
        for oldest in list(self._ended)[:-_ENDED_KEPT]:
            self._ended.pop(oldest, None)

    def _hold(self, reservation: Reservation, holder: Holder, request: AssignAddresses) -> Reservation:
        """Write the holder into a reservation. Raises ``AddressUnavailable`` while another pod may use it."""
        what = reservation.title
        first_use = _first_use.of_holder(reservation, holder, request)

        # A pod that waits for another machine's address asks at each retry, which must not cost a write.
        former = request.lease.assigned
        is_held = former and former.state.get(STATE_KEY) == reservation.name and reservation.holders == (holder,)
        if is_held and first_use == _first_use.read(reservation):
            return reservation

        # The same lease replaces its earlier entry.
        holders = [
            holder if (other.node, other.lease) == (holder.node, holder.lease) else other
            for other in reservation.holders
        ]
        if holder not in holders:
            # The holders of a freshly restored reservation date from the backup.
            if holders and reservation.is_fresh_copy:
                raise AddressUnavailable(
                    f"{what} was restored and is not released yet; check that dragoman controller runs"
                )
            check_one_interface(reservation, holder)
            if holders and not is_migration(self._cluster, reservation, holders, holder):
                raise AddressHeld.of(reservation)
            holders.append(holder)

        if self._is_in_a_pod(reservation):
            raise AddressUnavailable(f"{what} is still in a pod on this node; this pod starts once that has ended")
        if holder in holders[1:]:
            self._watch(SECOND_LABEL)

        is_being_removed = reservation.deleted and not reservation.holders
        changed = _first_use.recorded(_failover.without_successor(reservation).with_holders(holders), first_use)
        held = None if is_being_removed else changed.write(self._cluster)
        if not held:
            raise AddressUnavailable(
                f"AddressReservation {reservation.name} is being changed or deleted; the kubelet will retry"
            )
        return held

    def _choose(self, reservation: Reservation, request: AssignAddresses, pool: Pool, choices: Choices) -> Reservation:
        """Choose and store the addresses of a reservation that has no other holder.

        If the pool shares its ranges with the IPAM plugin whereabouts, they are also recorded in that plugin's objects.
        """

        def allocate(free: Pool) -> tuple[int, ...]:
            nonlocal reservation
            reservation = store_addresses(self._cluster, reservation, request, free, choices)
            return reservation.addresses

        # The records belong to no node, because a stable address outlives its use here. ``assign`` calls ``allocate``
        # with the pool less the addresses that whereabouts has given out, and does so again after a conflict.
        whereabouts = Whereabouts(
            self._cluster, node=KEPT, driver=self._driver, clock=time.monotonic, reader=self._ip_pools
        )
        whereabouts.assign(pool, allocate)
        return reservation

    def _watch(self, label: str) -> None:
        """Start the informer for a label, unless it runs.

        It shows a write that took effect although its request timed out, and the removal of this node as a holder.
        """
        if informer := self._unstarted.pop(label, None):
            informer.start()

    def _work(self, name: str) -> None:
        try:
            self._reconcile(name)
        except DragomanError:
            raise
        except Exception as error:  # It would stop the queue, which nothing restarts in an agent.
            raise DragomanError(f"unexpected {error!r}") from error

    def _reconcile(self, name: str) -> None:
        """Give up a reservation that no lease uses, or repair one that no longer matches its lease."""
        if name == _LEFTOVERS:
            self._find_leftovers()
            return

        answers = {lease: answer for lease, answer in self._assigned.copy().items() if answer.state[STATE_KEY] == name}
        reservation = read_reservation(self._cluster, name)
        if self._closed.is_set():
            return

        # Remove this node's holders whose leases have ended, or have got another reservation since.
        holders = reservation.holders if reservation else ()
        ours = {holder.lease: holder for holder in holders if holder.label == self._label}
        for holder in ours.values():
            if reservation and self._leases.get(holder.lease, "") not in (name, None):
                self._give_up(reservation, holder)

        # Make the reservation name each running lease as a holder again, and list the addresses that its pod has.
        for lease, answer in answers.items():
            if self._assigned.get(lease) is not answer:  # released or assigned again during the read
                continue
            if reservation and lease in ours and len(reservation.holders) == 1:
                self._roles.adopt(lease, answer, reservation)
                if reservation.addresses != addresses_of(answer):
                    self._store_again(reservation, addresses_of(answer))
            elif lease not in ours and not self._roles.has_role(lease):
                self._hold_again(name, reservation, lease, answer)

    def _find_leftovers(self) -> None:
        """Enqueue the reservations that name this node, because they can outlive the ledger that used them.

        A node without any opens no watch and logs nothing.
        """
        if self._assigned:
            self._watch(HOLDER_LABEL)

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
            self._watch(SECOND_LABEL)
        for body in (*second, *first):
            self._watch(HOLDER_LABEL)
            self._queue.add(Reservation(body).name)

    def _give_up(self, reservation: Reservation, holder: Holder) -> None:
        """Remove a holder whose lease has ended, once no pod can have the addresses."""
        # A lease that this agent has not released itself may have been lost from the ledger while its pod still runs.
        may_be_lost = holder.lease not in self._ended and holder.lease not in self._leases
        namespace = reservation.namespace
        if self._is_in_a_pod(reservation) or (may_be_lost and find_holder_pod(self._cluster, namespace, holder)):
            self._queue.add(reservation.name, after=_RECHECK_SECONDS)
            return

        # A VirtualMachineInstance keeps its addresses only while it runs, so its last holder returns them to the pool.
        ends_with_holder = reservation.owner.kind == MACHINE_INSTANCE and reservation.holders == (holder,)
        current = self._return_addresses(reservation) if ends_with_holder else reservation
        if current is not None:
            first_use = _first_use.read(current) if self._ended.get(holder.lease) else None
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

    def _hold_again(self, name: str, reservation: Reservation | None, lease: str, answer: AssignedAddresses) -> None:
        """Take back a reservation whose addresses a pod here has, or log an error if that is not possible.

        A node loses one when etcd goes back in time, or when it is declared out of service.
        """
        self._queue.add(name, after=_WATCH_RETRY_SECONDS)  # The watch does not show another node's release.
        if reservation is None and SPEC_KEY in answer.state:
            reservation = Reservation({"metadata": {"name": name}, "spec": answer.state[SPEC_KEY]})

        is_in_service = may_hold(self._cluster, self._node)
        is_free = reservation is not None and not (reservation.holders or reservation.deleted)
        if reservation and is_free and is_in_service:
            holder = Holder(node=self._node, lease=lease, pod="", pod_uid="", label=self._label)
            reservation.with_holders([holder]).write(self._cluster)
        elif lease not in self._displaced:
            self._displaced.add(lease)
            self._logger.error("AddressReservation %s was taken from this node, but its pod has not ended here", name)

    def _store_again(self, held: Reservation, addresses: tuple[int, ...]) -> None:
        """Write the addresses that a pod here has back into its reservation."""
        # Create the blocks first. If that is interrupted, the addresses still differ, and the next pass starts again.
        for address in addresses:
            held.blocks(self._cluster).create(ipset.enclosing(address, size=1))
        if not held.with_addresses(addresses).write(self._cluster):
            self._queue.add(held.name)

    def _is_in_a_pod(self, reservation: Reservation) -> bool:
        """Return whether a pod on this node has one of the addresses without a lease."""
        unrecorded = {ipset.number(text) for text in self._unrecorded()}
        return any(ipset.on_network(address, "") in unrecorded for address in reservation.addresses)
