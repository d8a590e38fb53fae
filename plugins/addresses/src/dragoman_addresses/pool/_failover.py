"""The annotation through which the controller moves a fixed address between running pods.

It is on a reservation while its pool has ``failoverSeconds``. That is how a running holder learns of the field, since
nodes do not watch pools. It is not in the spec, because agents of 0.1.9 must be able to write the reservation.

A *successor* is the standby that is to have the address next. The holder's agent mutes its link and releases the
reservation, and the other standbys leave it to the successor for a moment.
"""

import msgspec

from dragoman_addresses.pool._reservations import Reservation, random_mac

ANNOTATION = "dragoman.dev/failover"


class Failover(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The annotation's value."""

    successor: str = ""
    """The UID of a pod."""
    predecessor: str = ""
    """The lease that held the reservation when the successor was named."""


def read(reservation: Reservation) -> Failover | None:
    """Return the record, unless it is missing or malformed."""
    return reservation.record(ANNOTATION, Failover)


def recorded(reservation: Reservation, record: Failover | None) -> Reservation:
    """Return a copy with this record, or without any."""
    return reservation.with_annotation(ANNOTATION, "" if record is None else msgspec.json.encode(record).decode())


def successor(reservation: Reservation) -> str:
    """Return the UID of the successor's pod, or "". It is void once another lease holds the reservation."""
    record = read(reservation)
    if record is None or any(holder.lease != record.predecessor for holder in reservation.holders):
        return ""
    return record.successor


def with_successor(reservation: Reservation, pod_uid: str) -> Reservation:
    """Return a copy that asks its holder to hand over to this pod."""
    predecessor = reservation.holders[0].lease if reservation.holders else ""
    return recorded(reservation, Failover(successor=pod_uid, predecessor=predecessor))


def without_successor(reservation: Reservation) -> Reservation:
    """Return a copy that names no successor."""
    return reservation if read(reservation) is None else recorded(reservation, Failover())


def released(reservation: Reservation, pod_uid: str) -> Reservation:
    """Return a copy without a holder, for this successor. It has a new MAC, because the holder's link keeps its own."""
    return with_successor(reservation, pod_uid).with_holders(()).with_mac(random_mac())
