"""Serves a pool's field ``fixed``, whose addresses only certain pods get. See ``dragoman_kit.pools.fixed``.

Each slot has an AddressReservation, which the matching pods hold in turn. So they wait for each other as the pods of
one replica do, and the reservation's blocks make them wait for a running pod that got the address before it was fixed.

A reservation that no pod holds may still have the address: that of a replica from before the edit, or that of another
slot before an edit or a rename. It gives the address up when a pod needs it, so an edit that is undone frees nothing.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence

from dragoman_addresses.model._identity import Identity, blank_reservation
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import (
    FIXED,
    Owner,
    Reservation,
    list_reservations,
    owner_of_block,
    read_reservation,
)
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import BLOCKS, Pool
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError, api_path
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import FixedItem, Slot, first_match


def item_of(pool: Pool, pod: Pod) -> FixedItem | None:
    """Return the item that matches a pod."""
    items = [pool.fixed[position] for position in pool.fixed_index.candidates(pod.namespace, pod.labels)]
    return first_match(items, pod.namespace, pod.labels, pod.replica.set_name if pod.replica else None)


def slots_of(pool: Pool, pod: Pod) -> tuple[Slot, ...]:
    """Return the slots of which a pod gets one, unless they are kept from it (see ``_jobs``)."""
    if (item := item_of(pool, pod)) is None:
        return ()
    return item.slots_of(pod.replica.ordinal if pod.replica else None)


def item_for(reservation: Reservation, pool: Pool) -> FixedItem | None:
    """Return the item that has a reservation's slot."""
    owner = reservation.owner
    item, _ = pool.fixed_slots.get(owner.name, (None, None))
    return item if item and owner.kind == FIXED and item.spec.namespace == reservation.namespace else None


def owner_of(slot: Slot) -> Owner:
    """Return the owner of a slot's reservation."""
    return Owner(kind=FIXED, name=slot.name)


def is_wanted(reservation: Reservation, pool: Pool) -> bool:
    """Return whether the pool still has the slot of a reservation."""
    return item_for(reservation, pool) is not None


def superseded(reservation: Reservation, pool: Pool) -> list[int]:
    """Return a reservation's addresses for which its slot has others now, as after an edit of an item with a MAC."""
    if not is_wanted(reservation, pool):
        return []
    _, slot = pool.fixed_slots[reservation.owner.name]
    fixed = {ipset.family(address): address for address in slot.addresses}
    return [address for address in reservation.addresses if fixed.get(ipset.family(address), address) != address]


def check_static(request: AssignAddresses, pool: Pool) -> None:
    """Raise ``DeviceError`` if the parameter ``addresses`` has a fixed address, even one that the class allows."""
    if request.was_prepared:
        return
    for text in request.allocation.parameters.addresses:
        if (address := ipset.number(text, pool.network)) in pool.fixed_addresses:
            what = f"the static address {ipset.ip(address)}"
            raise DeviceError(f"{what} is a fixed address of {pool.object_title}; choose another")


def read_reservations(
    cluster: Cluster, driver: str, pool: Pool, namespace: str, slots: Sequence[Slot]
) -> dict[Slot, Reservation]:
    """Read the reservation of each slot with one request, like ``by_slot``. Raises ``DragomanError``."""
    if len(slots) == 1:
        return by_slot(lambda name: read_reservation(cluster, name), driver, pool, namespace, slots)
    listed = list_reservations(cluster, {"spec.pool": pool.name, "spec.namespace": namespace})
    by_name = {reservation.name: reservation for reservation in listed}
    return by_slot(by_name.get, driver, pool, namespace, slots)


def by_slot(
    find: Callable[[str], Reservation | None], driver: str, pool: Pool, namespace: str, slots: Sequence[Slot]
) -> dict[Slot, Reservation]:
    """Return the reservation of each slot, which ``find`` looks up by its name; a blank one if it does not exist."""
    blanks = {slot: blank_of(driver, pool, namespace, slot) for slot in slots}
    return {slot: find(blank.name) or blank for slot, blank in blanks.items()}


def select(
    reservations: Iterable[Reservation], pool: Pool, namespace: str, slots: Sequence[Slot]
) -> Iterator[tuple[Slot, Reservation]]:
    """Yield those of the reservations that belong to these slots, each with its slot."""
    by_name = {slot.name: slot for slot in slots}
    place = pool.name, namespace
    for reservation in reservations:
        # This runs for each pod and each reservation, so most are ruled out before an ``Owner`` is built.
        slot = by_name.get(reservation.body["spec"]["owner"]["name"])
        if slot and reservation.owner.kind == FIXED and (reservation.pool, reservation.namespace) == place:
            yield slot, reservation


def blank_of(driver: str, pool: Pool, namespace: str, slot: Slot) -> Reservation:
    """Return a slot's reservation as it would be created."""
    blank = blank_reservation(driver, pool.name, namespace, owner_of(slot), device="")
    return Reservation(blank.body | {"spec": blank.body["spec"] | {"mac": slot.mac or blank.mac}})


def vacate(cluster: Cluster, identity: Identity, pool: Pool, lease: str) -> bool:
    """Take an identity's fixed addresses from the reservations that no other lease holds. Raises ``DragomanError``.

    Returns whether there were any. ``lease`` itself holds one if its item got another MAC while its pod waited.
    """
    if identity.fixed is None or pool.hand_edited:
        return False

    is_vacated = False
    for address in identity.fixed.addresses:
        _, blocks = NodeBlocks(cluster, node="", driver="").covering(address)
        for block in blocks:
            owner = owner_of_block(block)
            other = read_reservation(cluster, owner) if owner not in ("", identity.blank.name) else None
            if other is None or any(holder.lease != lease for holder in other.holders):
                continue
            # The stable addresses of another pool belong to that pool's name.
            if not (other.pool == pool.name or other.owner.kind == FIXED):
                continue
            # The write fails if a pod has taken the reservation meanwhile. A later one deletes the unlisted block.
            rest = tuple(kept for kept in other.addresses if kept != address)
            if other.with_holders(other.holders).with_addresses(rest).write(cluster):
                cluster.delete(api_path(BLOCKS, block["metadata"]["name"]), uid=block["metadata"]["uid"])
                is_vacated = True
    return is_vacated
