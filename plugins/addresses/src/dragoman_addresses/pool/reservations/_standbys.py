"""Assigns a fixed address that another pod holds to a standby, and gives a holder its role.

A standby writes nothing, so any number can start. ``_reconciler`` takes the reservation for one once it is free.
"""

import threading
from dataclasses import replace

from dragoman_addresses.model import _fixed, _standby_rules, _workloads
from dragoman_addresses.model._identity import Identity
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._pods import StartingPods, find_holder_pod
from dragoman_addresses.model._reservations import (
    SPEC_KEY,
    STATE_KEY,
    Holder,
    Reservation,
    random_mac,
    read_reservation,
)
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.pool._waiting import AddressHeld, AddressUnavailable
from dragoman_addresses.pool.reservations._choices import Choices
from dragoman_addresses.pool.reservations._reconciler import Reconciler
from dragoman_addresses.pool.reservations._reservation_rules import NO_ROLE_KEY
from dragoman_addresses.pool.reservations._stable import StableAddresses
from dragoman_hookspecs import AddressRole, AssignAddresses, AssignedAddresses, Cluster
from dragoman_kit.pools import ipset, kinds
from dragoman_kit.pools.fixed import FixedItem, Slot

_IPVLAN_MODES = ("l2", "l3", "l3s")
_NEW_RANGE = "it also needs an address from a range that was added or changed after that pod started"


class Standbys:
    """Assigns fixed addresses. Thread-safe."""

    def __init__(
        self, cluster: Cluster, node: str, pods: StartingPods, stable: StableAddresses, reconciler: Reconciler
    ) -> None:
        self._cluster = cluster
        self._node = node
        self._pods = pods
        self._stable = stable
        self._reconciler = reconciler
        self._lock = threading.Lock()

    def hold_or_stand_by(
        self, request: AssignAddresses, identity: Identity, pool: Pool, choices: Choices
    ) -> AssignedAddresses:
        """Make a lease the holder of its fixed addresses, or else a standby. Raises like ``StableAddresses.assign``."""
        self._check_ipvlan(request, identity)
        try:
            held = self._stable.assign(request, identity, pool, choices)
        except AddressUnavailable as busy:
            if not _fixed.vacate(self._cluster, identity, pool, request.lease.id):
                return self._stand_by(request, identity, pool, busy)
            held = self._stable.assign(request, identity, pool, choices)
        answer = self._with_role(request, identity, pool, held)
        self._reconciler.record(request.lease.id, answer)
        return answer

    def is_further_link(self, request: AssignAddresses, identity: Identity) -> bool:
        """Return whether another link of the pod has a role for these fixed addresses."""
        return request.pod_uid in self._reconciler.pods_with_role(identity.blank.name, except_lease=request.lease.id)

    def _check_ipvlan(self, request: AssignAddresses, identity: Identity) -> None:
        """Raise ``AddressUnavailable`` for an ipvlan link whose addresses another link on this node has."""
        if _is_ipvlan(request) and self._reconciler.pods_with_role(identity.blank.name, except_lease=request.lease.id):
            raise AddressUnavailable(
                f"the fixed address {identity.fixed} is in use on this node, and this pod waits for it; "
                f"it cannot stand by, because {_standby_rules.IPVLAN_ON_SAME_NODE}"
            )

    def _with_role(
        self, request: AssignAddresses, identity: Identity, pool: Pool, held: AssignedAddresses
    ) -> AssignedAddresses:
        """Return the answer for a link that has just become the holder."""
        item = _movable_item(identity, pool)
        if item is None or item.spec.mac or (pod := self._pods.find(request)) is None:
            return held
        if _obstacle(request, identity, pod):
            return replace(held, state=held.state | {NO_ROLE_KEY: True})
        return replace(held, role=AddressRole.ACTIVE) if item.fails_over else held

    def _stand_by(
        self, request: AssignAddresses, identity: Identity, pool: Pool, busy: AddressUnavailable
    ) -> AssignedAddresses:
        """Return the answer for a standby. If the pod has to wait, raise ``busy``, with the reason if there is one."""
        slot, item = identity.fixed, _movable_item(identity, pool)
        if slot is None or item is None or request.lease.assigned:
            raise busy
        pod = self._pods.find(request)
        if pod is None or not (item.failover_seconds or _workloads.deployment_of(pod)):
            raise busy
        stored = read_reservation(self._cluster, identity.blank.name)
        if stored is None or len(stored.holders) != 1:
            raise busy

        (holder,) = stored.holders
        if holder.lease == request.lease.id or holder.pod_uid == request.pod_uid or holder.instance:
            raise busy
        if not (item.failover_seconds or self._is_rolling_update(stored, holder, pod)):
            raise busy
        if obstacle := _obstacle(request, identity, pod) or self._ipvlan_obstacle(request, holder):
            raise _with_obstacle(busy, obstacle)
        if stored.is_fresh_copy or not stored.addresses:  # The holder is still starting.
            raise busy
        if (addresses := _addresses(slot, stored, pool)) is None:
            raise _with_obstacle(busy, _NEW_RANGE)

        assigned = pool.configuration(addresses)
        mac = random_mac()
        state = {
            STATE_KEY: stored.name,
            SPEC_KEY: identity.blank.body["spec"] | {"mac": mac},
            kinds.FIXED_KEY: [str(ipset.ip(address)) for address in slot.addresses],
        }
        answer = replace(
            assigned,
            mac=mac if request.takes_mac else None,
            shared=True,
            role=AddressRole.STANDBY,
            forwarding=slot.forwarding,
            state=assigned.state | state,
        )
        with self._lock:  # Another claim may have come first.
            if self.is_further_link(request, identity):
                raise busy
            self._check_ipvlan(request, identity)
            self._reconciler.record(request.lease.id, answer, request.pod_uid)
        return answer

    def _ipvlan_obstacle(self, request: AssignAddresses, holder: Holder) -> str:
        return _standby_rules.IPVLAN_ON_SAME_NODE if _is_ipvlan(request) and holder.node == self._node else ""

    def _is_rolling_update(self, stored: Reservation, holder: Holder, pod: Pod) -> bool:
        old = find_holder_pod(self._cluster, stored.namespace, holder)
        return old is not None and _workloads.is_replaced_by(old, pod)


def _with_obstacle(busy: AddressUnavailable, obstacle: str) -> AddressUnavailable:
    if isinstance(busy, AddressHeld):
        busy.obstacle = obstacle
    return busy


def _movable_item(identity: Identity, pool: Pool) -> FixedItem | None:
    """Return the item of these fixed addresses if all its pods compete for them. A guest migrates instead."""
    items = (item for item in pool.fixed if not item.spec.stateful_set and item.slots == (identity.fixed,))
    return None if identity.instance else next(items, None)


def _addresses(slot: Slot, stored: Reservation, pool: Pool) -> list[int] | None:
    """Return a standby's address of each IP family, or None if one would have to be drawn, which only a holder can.

    An update often follows an edit of the pool, so these may differ from the holder's.
    """
    usable = (*filter(pool.assigns, stored.addresses), *slot.addresses)
    by_family = {ipset.family(address): address for address in usable}
    return [by_family[family] for family in pool.usable] if by_family.keys() >= pool.usable.keys() else None


def _obstacle(request: AssignAddresses, identity: Identity, pod: Pod) -> str:
    """Return why the link cannot be a standby, or ""."""
    assert identity.fixed is not None
    parameters = request.allocation.parameters
    if obstacle := _standby_rules.pod_obstacle(pod, identity.fixed) or request.muting_obstacle:
        return obstacle
    if not identity.is_only_fixed_link:
        return _standby_rules.SEVERAL_LINKS
    has_mac, requests_addresses = bool(parameters.mac), bool(parameters.requested_addresses)
    return _standby_rules.parameter_obstacle(has_mac=has_mac, requests_addresses=requests_addresses)


def _is_ipvlan(request: AssignAddresses) -> bool:
    """Return whether the parent tells its links apart by their addresses. A VLAN link only has its parent's MAC."""
    return not request.takes_mac and request.allocation.device.attributes.get("mode") in _IPVLAN_MODES
