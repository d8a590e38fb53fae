"""Decides from its AddressReservation whether a link still has the fixed address that its claim reports.

Only a node's agent writes a claim's status. So after a power cut, the dead pod's claim still says that it answers,
beside that of its successor. It is *displaced* until its agent reports again, whether or not its Node is ready.
"""

from enum import Enum, auto
from typing import Final

from dragoman_hookspecs import AddressRole, JsonObject, ObjectKind
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import object_at, text_at

__all__ = ["ADDRESS_RESERVATIONS", "FAILOVER_ANNOTATION", "Standing", "fixed_reservation", "standing"]

ADDRESS_RESERVATIONS: Final = ObjectKind("dragoman.dev/v1alpha1", "AddressReservation", "addressreservations")
FAILOVER_ANNOTATION: Final = "dragoman.dev/failover"
"""On a reservation whose address the controller may move between running pods."""


class Standing(Enum):
    """What a reservation says about a link that reports its addresses."""

    HOLDER = auto()
    DISPLACED = auto()
    """It has lost them, and its agent has not reported that."""


def fixed_reservation(state: JsonObject) -> str:
    """Return the name of the reservation in the state of a pool's answer, or "" unless that is of a fixed address."""
    is_fixed = text_at(state, "reservationSpec", "owner", "kind") == "FixedAddress"
    return text_at(state, "reservation") if is_fixed else ""


def standing(reservation: JsonObject, node: str, pod_uid: str, role: AddressRole | None) -> Standing | None:
    """Return the standing of a link that reports this role.

    It is None for a standby, and for a link that no failover has displaced, which is then a real duplicate.
    """
    spec = object_at(reservation, "spec")
    holder_uid, is_standby = text_at(spec, "podUID"), role is AddressRole.STANDBY
    # An agent that has taken a reservation back does not name the pod.
    if text_at(spec, "nodeName") == node and (holder_uid == pod_uid if holder_uid else not is_standby):
        return Standing.HOLDER
    can_move = role is not None or annotation(reservation, FAILOVER_ANNOTATION)
    return Standing.DISPLACED if can_move and not is_standby else None
