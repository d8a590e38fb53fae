"""Serves a pool's field ``fixed``, whose addresses only certain pods get. See ``dragoman_kit.pools.fixed``.

Each slot has an AddressReservation, which the matching pods hold in turn. So they wait for each other as the pods of
one replica do, and the reservation's blocks make them wait for a running pod that got the address before it was fixed.

A reservation that no pod holds may still have the address: that of a replica from before the edit, or that of another
slot before an edit or a rename. It gives the address up when a pod needs it, so an edit that is undone frees nothing.
"""

import secrets
from collections.abc import Callable, Sequence

from dragoman_addresses.pool._identity import Identity, blank_reservation, machine_instance, stateful_set_member
from dragoman_addresses.pool._reservations import FIXED, KIND, Owner, Reservation, list_reservations, read_reservation
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.spec import BLOCKS, Pool
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError, JsonObject, api_path
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot, first_match


def slots_of(pool: Pool, pod: JsonObject) -> tuple[Slot, ...]:
    """Return the slots of which a pod gets one."""
    replica = stateful_set_member(pod)
    namespace, labels = text_at(pod, "metadata", "namespace"), object_at(pod, "metadata", "labels")
    item = first_match(pool.fixed, namespace, labels, replica.name if replica else None)
    return item.slots_of(replica.ordinal if replica else None) if item else ()


def owner_of(slot: Slot) -> Owner:
    """Return the owner of a slot's reservation.

    A MAC goes first, so that two pods never have it at once, also if an edit changes the address beside it.
    """
    return Owner(kind=FIXED, name=slot.mac or str(ipset.ip(slot.addresses[0])))


def is_wanted(reservation: Reservation, pool: Pool) -> bool:
    """Return whether the pool still has the slot of a reservation."""
    return _slot_of(reservation, pool) is not None


def superseded(reservation: Reservation, pool: Pool) -> list[int]:
    """Return a reservation's addresses for which its slot has others now, as after an edit of an item with a MAC."""
    slot = _slot_of(reservation, pool)
    fixed = {ipset.family(address): address for address in slot.addresses} if slot else {}
    return [address for address in reservation.addresses if fixed.get(ipset.family(address), address) != address]


def _slot_of(reservation: Reservation, pool: Pool) -> Slot | None:
    owner = reservation.owner
    items = (item for item in pool.fixed if owner.kind == FIXED and item.spec.namespace == reservation.namespace)
    return next((slot for item in items for slot in item.slots if owner_of(slot) == owner), None)


def check_static(request: AssignAddresses, pool: Pool) -> None:
    """Raise ``DeviceError`` if the parameter ``addresses`` has a fixed address, even one that the class allows."""
    for text in () if request.was_prepared else request.allocation.parameters.addresses:
        if (address := ipset.number(text, pool.network)) in pool.fixed_addresses:
            title = pool.origin or pool.title
            raise DeviceError(f"the static address {ipset.ip(address)} is a fixed address of {title}; choose another")


def identify(
    cluster: Cluster,
    pod: JsonObject | None,
    request: AssignAddresses,
    pool: Pool,
    driver: str,
    is_leased: Callable[[str], bool],
) -> Identity | None:
    """Return the identity of a device that gets fixed addresses. Raises ``DragomanError``.

    ``is_leased`` returns whether this node has a lease.
    """
    if pod is None or pod["metadata"]["uid"] != request.pod_uid:
        return None
    # A claim that asks for other addresses gets those.
    requested = {ipset.family(ipset.number(text)) for text in request.allocation.parameters.requested_addresses}
    slots = [slot for slot in slots_of(pool, pod) if not requested.issuperset(map(ipset.family, slot.addresses))]
    if not slots:
        return None
    if slots[0].mac and not (request.takes_mac or request.was_prepared):
        raise DeviceError(
            f"{pool.origin or pool.title} fixes the MAC {slots[0].mac} for this pod, but its link cannot have a MAC of "
            "its own; remove mac from that item of fixed"
        )

    namespace, machine = request.allocation.claim_namespace, machine_instance(pod)
    identities = [
        Identity(
            _blank(driver, pool, namespace, slot),
            instance=machine.uid if machine else "",
            fixed=slot,
        )
        for slot in slots
    ]
    stored = _stored(cluster, identities)
    for identity in identities:
        for holder in stored[identity.blank.name].holders:
            if holder.pod_uid == request.pod_uid and holder.lease != request.lease.id and is_leased(holder.lease):
                return None  # A pod's further links use the ranges.
            if holder.lease == request.lease.id or (holder.instance and holder.instance == identity.instance):
                return identity

    # One that has its addresses already need not wait for another pod's block. Chance keeps new pods apart.
    free = [identity for identity in identities if not stored[identity.blank.name].holders]
    ready = [identity for identity in free if stored[identity.blank.name].addresses]
    return secrets.choice(ready or free or identities[:1])


def _blank(driver: str, pool: Pool, namespace: str, slot: Slot) -> Reservation:
    blank = blank_reservation(driver, pool.name, namespace, owner_of(slot), device="")
    return Reservation(blank.body | {"spec": blank.body["spec"] | {"mac": slot.mac or blank.mac}})


def _stored(cluster: Cluster, identities: Sequence[Identity]) -> dict[str, Reservation]:
    """Return the reservation of each identity by its name; a blank one if it does not exist."""
    first = identities[0].blank
    if len(identities) == 1:
        found = list(filter(None, [read_reservation(cluster, first.name)]))
    else:
        found = list_reservations(cluster, {"spec.pool": first.pool, "spec.namespace": first.namespace})
    return {each.name: each for each in (*(identity.blank for identity in identities), *found)}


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
            owners = [each["name"] for each in objects_at(block, "metadata", "ownerReferences") if each["kind"] == KIND]
            other = read_reservation(cluster, owners[0]) if owners and owners[0] != identity.blank.name else None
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
