"""Records in a reservation that no link of this cluster has had its addresses yet.

Until then, an address that the pool has drawn may be exchanged, and another cluster may be using the same MAC.

Only the holder's node sees the first attach, and its ledger stores that, so the attach needs no request. The record
therefore counts only for that holder. It passes to the next one if the node releases the reservation and knows that no
link has had it. The record names the reservation's nonce, so any other change of the holders voids it:

    the holder is removed by                       for the next pod, the addresses are
    its node, and the pod never had its link       unused
    its node, after the pod has had its link       used
    its node, which a kill has left in doubt       used
    the controller, or an agent before 0.1.10      used
"""

import secrets

import msgspec

from dragoman_addresses.model._reservations import STATE_KEY, Holder, Reservation
from dragoman_hookspecs import AssignAddresses

ANNOTATION = "dragoman.dev/first-use"


class FirstUse(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """The claim whose link would be the first to have a reservation's addresses."""

    claim: str
    """Its UID."""
    drawn_families: tuple[int, ...] = ()
    """The IP families whose addresses the pool has drawn for this claim."""
    nonce: str = ""


def read(reservation: Reservation) -> FirstUse | None:
    """Return the record, unless it is missing or void."""
    record = reservation.record(ANNOTATION, FirstUse)
    if record is None or record.nonce != reservation.body["spec"].get("nonce"):
        return None
    return msgspec.structs.replace(record, nonce="")


def recorded(reservation: Reservation, record: FirstUse | None) -> Reservation:
    """Return a copy with this record for its present holders, or without any."""
    if record is None:
        return reservation.with_annotation(ANNOTATION, "")
    spec = {"nonce": secrets.token_hex(8)} | reservation.body["spec"]  # One without a holder has no nonce yet.
    text = msgspec.json.encode(msgspec.structs.replace(record, nonce=spec["nonce"])).decode()
    return Reservation(reservation.body | {"spec": spec}).with_annotation(ANNOTATION, text)


def of_holder(stored: Reservation, holder: Holder, request: AssignAddresses) -> FirstUse | None:
    """Return the record for a lease that takes a reservation, or None if a link may have had the addresses."""
    claim = request.allocation.claim_uid
    if any(other.lease != holder.lease for other in stored.holders):  # It joins the source of a migration.
        return None
    if stored.is_restored or not stored.addresses:
        return FirstUse(claim=claim)

    former = request.lease.assigned
    if former and former.state.get(STATE_KEY) == stored.name:
        is_unused = former.is_mac_unproven
    elif stored.holders:
        # An earlier attempt for this pod has left its entry. A node that has lost its ledger cannot tell what followed.
        is_unused = stored.holders == (holder,) and bool(former or not request.was_prepared)
    else:
        is_unused = True

    if not is_unused or (record := read(stored)) is None:
        return None
    return record if record.claim == claim else FirstUse(claim=claim)
