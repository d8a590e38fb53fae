"""Decides which slot of a pool's ``fixed`` a link gets, and when.

The kubelet prepares each claim of a pod by itself, and keeps a prepared claim while it retries the others. Two routers
with a claim on ``left`` and one on ``right`` could so get one address each, and wait for each other for ever. Two rules
prevent that, for a link whose own slot is free:

- It waits while other pods have all slots of another of the pod's links.
- The claims go in the order of their pools' names, so two pods that start together compete for the same address first.
  A claim waits only briefly for that, since the earlier claim may fail, or may get no address at all.

The links of one claim need neither, because a claim that fails releases all its addresses.
"""

import contextlib
import functools
import secrets
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from dragoman_addresses.model import _fixed, _jobs
from dragoman_addresses.model._identity import Identity, machine_instance
from dragoman_addresses.model._pod import Pod, PodRef
from dragoman_addresses.model._reservations import Reservation, find_claim
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.pool._waiting import AddressHeld
from dragoman_addresses.pool._warning_checks import WarningChecks
from dragoman_hookspecs import AddressLease, AssignAddresses, Cluster, DeviceError
from dragoman_kit.claims import allocated_devices
from dragoman_kit.controllers import warn
from dragoman_kit.json_access import list_at, objects_at, text_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import EXEMPT_LABEL, Slot

_KEPT_REASON = "FixedAddressKept"
_TURN_SECONDS = 3.0
"""How long a claim waits for an earlier one whose addresses are free."""
_FIRST_PAUSE, _PAUSE_GROWTH = 0.05, 1.5


class _OtherLink(NamedTuple):
    """A link of the same pod, for which another pool has fixed addresses."""

    claim: str
    lease: str
    pool: Pool
    slots: Sequence[Slot]


@dataclass(frozen=True, slots=True, kw_only=True)
class FixedLinks:
    """Finds the reservations of the links that get fixed addresses. Thread-safe."""

    cluster: Cluster
    driver: str
    warnings: WarningChecks
    read_pool: Callable[[str, str], Pool]
    """Returns a pool by its name, for a namespace. Raises ``DeviceError``."""
    is_leased: Callable[[str], bool]
    """Returns whether a lease on this node has a reservation, or is about to get one."""
    is_assigned: Callable[[str], bool]
    """Returns whether a lease on this node has addresses."""

    def identify(self, request: AssignAddresses, pod: Pod | None, pool: Pool) -> Identity | None:
        """Return the identity of a link that gets fixed addresses. Raises ``DragomanError``."""
        if pod is None or pod.uid != request.pod_uid:
            return None
        if not (slots := _wanted_slots(pool, pod, request.allocation.parameters.requested_addresses)):
            return None

        namespace, machine = request.allocation.claim_namespace, machine_instance(pod)
        instance = machine.uid if machine else ""
        stored = _fixed.read_reservations(self.cluster, self.driver, pool, namespace, slots)
        holders = [(slot, holder) for slot, reservation in stored.items() for holder in reservation.holders]
        own_slot = None
        for slot, holder in holders:
            if holder.pod_uid == request.pod_uid and holder.lease != request.lease.id and self.is_leased(holder.lease):
                return None  # A pod's further links use the ranges.
            if holder.lease == request.lease.id or (instance and holder.instance == instance):
                own_slot = slot
                break

        if own_slot is None:
            recorded = self._with_last_uses(pool, pod, stored)
            if kept := _jobs.kept_for(pool, pod, recorded):
                self._report(request, pool, kept)
                return None
            slots = _jobs.open_slots(pool, pod, slots, recorded)
        if slots[0].mac and not (request.takes_mac or request.was_prepared):
            raise DeviceError(
                f"{pool.object_title} fixes the MAC {slots[0].mac} for this pod, but its link cannot have a "
                "MAC of its own; remove mac from that item of fixed"
            )

        # A reservation that has its addresses need not wait for another pod's block. Chance keeps new pods apart.
        free = [slot for slot in slots if not stored[slot].holders]
        ready = [slot for slot in free if stored[slot].addresses]
        # A workload that moved through the whole list would keep all of it from Jobs.
        familiar = [slot for slot in ready if _jobs.was_last_used_by(stored[slot], pod)]
        slot = own_slot or secrets.choice(familiar or ready or free or slots[:1])

        others = list(self._other_links(request, pod, pool))
        # The target of a migration shares the addresses that its source holds.
        if free and not (own_slot or machine or request.was_prepared or request.lease.assigned):
            self._wait_for_turn(request, pod, pool, others)
        return Identity(
            _fixed.blank_of(self.driver, pool, namespace, slot),
            instance=instance,
            last_use=_jobs.LastUse.of(pod).encode(),
            fixed=slot,
            is_only_fixed_link=not others,
        )

    def _with_last_uses(self, pool: Pool, pod: Pod, stored: dict[Slot, Reservation]) -> list[Reservation]:
        """Return the reservations with the records of their present holders, if addresses can be kept from the pod."""
        if not _jobs.may_use_ranges(pool, pod):
            return []
        return [_jobs.corrected(self.cluster, reservation) or reservation for reservation in stored.values()]

    def _report(self, request: AssignAddresses, pool: Pool, kept: _jobs.Kept) -> None:
        """Write an event on a pod that does not get the address which its labels ask for."""
        pod = PodRef(request.allocation.claim_namespace, request.pod_name, request.pod_uid)
        message = (
            f"this pod gets an ordinary address of {pool.object_title}, because {kept}; "
            f"if that is intended, give it the label {EXEMPT_LABEL}, and otherwise an item of its own"
        )
        event = functools.partial(warn, self.cluster, pod.reference, _KEPT_REASON, message, component=self.driver)
        self.warnings.add(request, event)

    def _other_links(self, request: AssignAddresses, pod: Pod, own: Pool) -> Iterator[_OtherLink]:
        """Yield the pod's links that match an item of another pool."""
        allocation = request.allocation
        for name in dict.fromkeys(pod.claim_names):
            claim = find_claim(self.cluster, allocation.claim_namespace, name)
            # A shared claim gets the addresses of its first pod.
            users = [user.get("uid") for user in objects_at(claim, "status", "reservedFor")]
            if claim is None or users[:1] not in ([], [request.pod_uid]):
                continue

            for device in allocated_devices(claim, self.driver):
                parameters = device.parameters
                source = text_at(parameters, "addressFrom", "pool")
                if device.is_admin or source in ("", own.name) or parameters.get("ipamClaim"):
                    continue
                # That link's own prepare reports a pool that it cannot use, or an invalid address.
                with contextlib.suppress(DeviceError, ValueError):
                    pool = self.read_pool(source, allocation.claim_namespace)
                    if slots := _wanted_slots(pool, pod, list(map(str, list_at(parameters, "requestedAddresses")))):
                        other = replace(
                            allocation,
                            claim_uid=claim["metadata"]["uid"],
                            request=device.request,
                            pool=device.pool,
                            device=replace(allocation.device, name=device.name),
                            share_id=device.share_id,
                        )
                        yield _OtherLink(name, AddressLease.of(other).id, pool, slots)

    def _wait_for_turn(self, request: AssignAddresses, pod: Pod, pool: Pool, links: list[_OtherLink]) -> None:
        """Apply the two rules of this module. Raises ``AddressUnavailable`` or another ``DragomanError``."""
        own_claim = request.allocation.claim_name
        first_pool = min([pool.name, *(link.pool.name for link in links if link.claim == own_claim)])
        deadline, pause = time.monotonic() + _TURN_SECONDS, _FIRST_PAUSE
        while True:
            pending = [link for link in links if link.claim != own_claim and not self.is_assigned(link.lease)]
            awaited = [link for link in pending if self._needs_slot(pod, link)]
            if all(link.pool.name >= first_pool for link in awaited) or time.monotonic() > deadline:
                return
            time.sleep(pause)
            pause *= _PAUSE_GROWTH

    def _needs_slot(self, pod: Pod, link: _OtherLink) -> bool:
        """Return whether a link is going to take a slot. Raises ``AddressUnavailable`` if other pods have them all."""
        stored = _fixed.read_reservations(self.cluster, self.driver, link.pool, pod.namespace, link.slots)
        slots = _jobs.open_slots(link.pool, pod, link.slots, self._with_last_uses(link.pool, pod, stored))
        if not slots:
            return False
        for reservation in (stored[slot] for slot in slots):
            holders = reservation.holders
            if not holders or any(each.pod_uid == pod.uid or each.lease == link.lease for each in holders):
                return True

        raise AddressHeld.of(reservation, link.pool.name)


def _wanted_slots(pool: Pool, pod: Pod, requested: Sequence[str]) -> list[Slot]:
    """Return the slots of which a link gets one. A claim that asks for other addresses gets those."""
    families = {ipset.family(ipset.number(text)) for text in requested}
    return [slot for slot in _fixed.slots_of(pool, pod) if not families.issuperset(map(ipset.family, slot.addresses))]
