"""Finds out whether a running pod lacks the fixed address of the item that matches it. Does no I/O.

A pod keeps the addresses with which it has started. So it lacks one if the item came later, as when a Network's edit
and the pod are both applied while the controller is away.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from dragoman_addresses.model import _fixed, _jobs
from dragoman_addresses.model._identity import machine_instance
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import Reservation
from dragoman_addresses.model._workloads import is_of_job
from dragoman_addresses.model.claims import Usage
from dragoman_addresses.model.spec import Pool
from dragoman_kit.json_access import text_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import EXEMPT_LABEL, Slot
from dragoman_kit.wording import some

REASON: Final = "FixedAddressMissing"


class MissedAddress(NamedTuple):
    """What a pod should have, and what it has instead."""

    title: str
    """The Network or pool."""
    slots: Sequence[Slot]
    addresses: Sequence[int]
    advice: str

    def text(self, pod: str) -> str:
        """Return the finding. ``pod`` is what to call the pod."""
        has = " and ".join(str(ipset.ip(address)) for address in self.addresses)
        return f"{self.title} fixes {some([str(slot) for slot in self.slots])} for {pod}, but it has {has}"


def missed_address(
    pool: Pool, pod: Pod, usages: Iterable[Usage], reservations: Iterable[Reservation] | None
) -> MissedAddress | None:
    """Return what a pod lacks. ``usages`` are those of all its claims, and ``reservations`` is None if unknown."""
    slots = _fixed.slots_of(pool, pod)
    own = [usage for usage in usages if usage.pool == pool.name]
    if not slots or any(usage.standby for usage in own):
        return None

    links: defaultdict[tuple[str, str], list[Usage]] = defaultdict(list)
    for usage in own:
        if not usage.ipam_claim:
            links[usage.claim, usage.interface].append(usage)
    # One link gets the addresses, unless it asks for others. The further links use the ranges.
    candidates = [link for link in links.values() if any(_wanted(slot, link) for slot in slots)]
    if not candidates or any(_has(link, slot) for link in candidates for slot in slots):
        return None

    stored = None if reservations is None else _of_slots(pool, pod, reservations)
    if was_kept(pool, pod, stored):
        return None
    had = [usage.address for usage in candidates[0]]
    return MissedAddress(pool.object_title, slots, had, _advice(pod, slots, stored or ()))


def was_kept(pool: Pool, pod: Pod, reservations: Iterable[Reservation] | None) -> bool:
    """Return whether a pod that has other addresses than its item's has them by the rule for Jobs.

    The reservation's record of the workload may have expired since. The rule can then have applied only if the
    reservation is older than the pod.
    """
    if not _jobs.may_use_ranges(pool, pod):
        return False
    if reservations is None:
        return True
    stored = _of_slots(pool, pod, reservations)
    if _jobs.kept_for(pool, pod, stored):
        return True

    started = pod.started_at or pod.created_at
    older = [each for each in stored if text_at(each.body, "metadata", "creationTimestamp") <= started]
    # A pod without an owner may also have got its labels later. An expired record is gone, unlike that of such a pod.
    return any(is_of_job(pod) or not _jobs.LastUse.read(each).pod_uid for each in older)


def _has(link: Sequence[Usage], slot: Slot) -> bool:
    wanted = _wanted(slot, link)
    return bool(wanted) and wanted <= {_bare(usage.address) for usage in link}


def _wanted(slot: Slot, link: Sequence[Usage]) -> set[int]:
    """Return the slot's addresses of the IP families for which the link requests none."""
    requested = {ipset.family(usage.address) for usage in link if usage.is_requested}
    return {_bare(address) for address in slot.addresses if ipset.family(address) not in requested}


def _bare(address: int) -> int:
    """Return an address without the name of its network, which an edit may have changed."""
    return ipset.on_network(address, "")


def _of_slots(pool: Pool, pod: Pod, reservations: Iterable[Reservation]) -> list[Reservation]:
    selected = _fixed.select(reservations, pool, pod.namespace, _fixed.slots_of(pool, pod))
    return [reservation for _, reservation in selected]


def _advice(pod: Pod, slots: Sequence[Slot], stored: Sequence[Reservation]) -> str:
    recreate = "restart its virtual machine" if machine_instance(pod) else "recreate the pod"
    held = (reservation.holders for reservation in stored if reservation.holders)
    of_others = [holders for holders in held if all(holder.pod_uid != pod.uid for holder in holders)]
    if len(of_others) < len(slots):
        return f"to get that address, {recreate}"
    return (
        "another pod has that address, so a replacement would wait or stand by; "
        f"list an address for each pod, or give this one the label {EXEMPT_LABEL}"
    )
