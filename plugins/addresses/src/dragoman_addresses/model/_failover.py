"""The annotation through which the controller moves a fixed address between running pods.

It *marks* a reservation while its item has ``failoverSeconds``. That is how running pods learn of the field, since
nodes do not watch pools. Without the field, a reservation is marked only while one move lasts.

A *successor* is the standby that is to have the address next. The holder's agent mutes its link and releases the
reservation, and the other standbys leave it to the successor for a moment.
"""

import copy

import msgspec

from dragoman_addresses.model._reservations import Reservation, random_mac
from dragoman_kit.pools.holders import FAILOVER_ANNOTATION

UNREADY_SECONDS = 10
"""The wait for an unready holder without ``failoverSeconds``. It doubles each time the address returns to that pod."""


class Failover(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The annotation's value."""

    seconds: int | None = None
    """The item's ``failoverSeconds``, or 0 in a mark for one move. It is missing if 0.1.10 wrote the mark."""
    askers: tuple[str, ...] = ()
    """The UIDs of the standbys' pods that ask the holder on the wire."""
    successor: str = ""
    """The UID of a pod."""
    predecessor: str = ""
    """The lease that held the reservation when the successor was named."""


def read(reservation: Reservation) -> Failover | None:
    """Return the record, unless it is missing or malformed."""
    return reservation.record(FAILOVER_ANNOTATION, Failover)


def fails_over(reservation: Reservation) -> bool:
    """Return whether it is marked for more than one move."""
    record = read(reservation)
    return record is not None and record.seconds != 0


def seconds(reservation: Reservation) -> int:
    """Return the ``failoverSeconds`` in its mark, or 0."""
    record = read(reservation)
    return (record and record.seconds) or 0


def askers(reservation: Reservation) -> tuple[str, ...]:
    """Return the UIDs of the pods that ask the holder on the wire."""
    record = read(reservation)
    return record.askers if record else ()


def recorded(reservation: Reservation, record: Failover | None) -> Reservation:
    """Return a copy with this record, or without any."""
    text = "" if record is None else msgspec.json.encode(record).decode()
    return reservation.with_annotation(FAILOVER_ANNOTATION, text)


def successor(reservation: Reservation) -> str:
    """Return the UID of the successor's pod, or "". It is void once another lease holds the reservation."""
    record = read(reservation)
    if record is None or any(holder.lease != record.predecessor for holder in reservation.holders):
        return ""
    return record.successor


def with_successor(reservation: Reservation, pod_uid: str) -> Reservation:
    """Return a copy that asks its holder to hand over to this pod. If it had no mark, it gets one for this move."""
    predecessor = reservation.holders[0].lease if reservation.holders else ""
    record = read(reservation) or Failover(seconds=0)
    return recorded(reservation, copy.replace(record, successor=pod_uid, predecessor=predecessor))


def without_successor(reservation: Reservation) -> Reservation:
    """Return a copy that names no successor. A mark for one move is removed."""
    if (record := read(reservation)) is None:
        return reservation
    return recorded(reservation, None if record.seconds == 0 else copy.replace(record, successor="", predecessor=""))


def released(reservation: Reservation, pod_uid: str) -> Reservation:
    """Return a copy without a holder, for this successor. It has a new MAC, because the holder's link keeps its own."""
    return with_successor(reservation, pod_uid).with_holders(()).with_mac(random_mac())
