"""A node's side of stable addresses, which a recreated pod or a migrating virtual machine gets again.

To assign them, the node writes its lease into their AddressReservation as the holder (see ``_reservations``), and then
has ``_choices`` store the addresses. It stays the holder until no link has them, and ``_reconciler``
then gives the reservation up.
"""

import contextlib
import time
from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus

from dragoman_addresses.model import _failover, _first_use
from dragoman_addresses.model._identity import Identity
from dragoman_addresses.model._matching import LAST_USE
from dragoman_addresses.model._reservations import (
    SECOND_LABEL,
    SPEC_KEY,
    STATE_KEY,
    Holder,
    Reservation,
    read_reservation,
)
from dragoman_addresses.model.blocks import HOLDER_LABEL, holder_label
from dragoman_addresses.model.spec import Pool, drawn_of
from dragoman_addresses.model.whereabouts._ip_pools import IpPoolReader
from dragoman_addresses.model.whereabouts._records import KEPT, Whereabouts
from dragoman_addresses.pool._waiting import AddressHeld, AddressUnavailable, Exhausted
from dragoman_addresses.pool.reservations import _full_pool
from dragoman_addresses.pool.reservations._choices import Choices, addresses_in_use, store_addresses
from dragoman_addresses.pool.reservations._ipam_claims import (
    check_one_interface,
    check_user,
    inherit_restored,
    is_migration,
)
from dragoman_addresses.pool.reservations._reconciler import Reconciler
from dragoman_hookspecs import (
    ApiRefused,
    AssignAddresses,
    AssignedAddresses,
    Cluster,
    Context,
    DeviceError,
)
from dragoman_kit.pools import ipset, kinds

_NOT_SET_UP = (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)
"""The API server's answers if the CRD is missing, RBAC denies the request, or the CRD's schema refuses the object."""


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
    """Makes this node's leases the holders of reservations. Thread-safe."""

    def __init__(self, context: Context, cluster: Cluster, ip_pools: IpPoolReader, reconciler: Reconciler) -> None:
        self._ip_pools = ip_pools
        self._reconciler = reconciler
        self._cluster = cluster
        self._node = context.node_name
        self._driver = context.driver_name
        self._label = holder_label(context.driver_name, context.node_name)

    def assign(self, request: AssignAddresses, identity: Identity, pool: Pool, choices: Choices) -> AssignedAddresses:
        """Make the request's lease a holder of its reservation, and return the reservation's addresses.

        ``identity`` says which reservation that is. Its ``blank`` is the reservation as it would be newly created.
        For a lease that has addresses already, call this within ``Reconciler.reassigning``.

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
            self._reconciler.begin(holder.lease, blank.name)

        self._reconciler.watch(HOLDER_LABEL)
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
            reservation = self._choose_or_reclaim(reservation, request, identity, pool, choices)
        assigned = pool.configuration(addresses_in_use(reservation, pool) if shared else reservation.addresses)
        if first_use := _first_use.read(reservation):
            drawn = drawn_of(assigned, set(first_use.drawn_families).difference(choices.requested))
            assigned = replace(assigned, drawn=drawn, is_mac_unproven=True)
        # A virtual machine has a MAC of its own, so its links do not get the reservation's. If a migration's target had
        # the same MAC as its source, it would draw the traffic to its own switch port.
        mac = None if blank.owner.can_migrate or identity.instance else reservation.mac
        if identity.fixed and identity.fixed.mac and not shared:
            mac = identity.fixed.mac
        # The ledger keeps the reservation's spec, from which the reconciler can recreate a lost reservation.
        state = assigned.state | {STATE_KEY: blank.name, SPEC_KEY: blank.body["spec"] | {"mac": reservation.mac}}
        if identity.fixed:
            state[kinds.FIXED_KEY] = [str(ipset.ip(address)) for address in identity.fixed.addresses]
        forwarding = bool(identity.fixed and identity.fixed.forwarding)
        answer = replace(assigned, mac=mac, shared=shared, state=state, forwarding=forwarding)
        self._reconciler.record(holder.lease, answer)
        return answer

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

        if self._reconciler.is_in_a_pod(reservation):
            raise AddressUnavailable(f"{what} is still in a pod on this node; this pod starts once that has ended")
        if holder in holders[1:]:
            self._reconciler.watch(SECOND_LABEL)

        is_being_removed = reservation.deleted and not reservation.holders
        changed = _first_use.recorded(_failover.without_successor(reservation).with_holders(holders), first_use)
        held = None if is_being_removed else changed.write(self._cluster)
        if not held:
            raise AddressUnavailable(
                f"AddressReservation {reservation.name} is being changed or deleted; the kubelet will retry"
            )
        return held

    def _choose_or_reclaim(
        self, reservation: Reservation, request: AssignAddresses, identity: Identity, pool: Pool, choices: Choices
    ) -> Reservation:
        """Like ``_choose``. In a full pool, an operator's replica may free one address of each IP family first."""
        for _ in pool.usable:
            try:
                return self._choose(reservation, request, pool, choices)
            except Exhausted as error:
                if not (identity.is_of_operator and _full_pool.free_from_own_set(self._cluster, reservation, error)):
                    raise
        return self._choose(reservation, request, pool, choices)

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
