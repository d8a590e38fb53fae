"""The one place that decides what happens next to a link that has a role.

``next_step`` returns the step of the first rule in ``RULES`` that applies. It has no side effects: the link's executor
runs the step, records the result in the ``LinkState``, and asks again. A standby that takes over goes through:

    ask (active), probe (silent), ask, store active, ask (active), unmute, announce, finish

The table and the diagram of roles in docs/development/architecture.md are generated from this module.
"""

import enum
from collections.abc import Callable, Container, Mapping
from typing import Final, NamedTuple

from dragoman.reconcile.addresses.roles.state import LinkState, Phase
from dragoman_hookspecs import AddressRole


class Step(enum.StrEnum):
    """What an executor can do."""

    RESET = "reset"
    """Drop arriving packets, and reset the TCP connections of the addresses. It is tried only once."""
    MUTE = "mute"
    """Give the link the rules that drop its packets. A standby's unicast then uses its pod's second link."""
    INSPECT = "inspect"
    """Read whether the link is muted. If so, it is at best unconfirmed."""
    STORE_MUTED = "store muted"
    """Store the role `standby` or `unconfirmed`."""
    STORE_CARRIER = "store carrier"
    """Store whether the link has carrier, for the claim's status."""
    ASK = "ask"
    """Call `choose_role` with the stored role."""
    STORE_ACTIVE = "store active"
    """Store the role `active`. A muted link is marked as unfinished."""
    PROBE = "probe"
    """Ask the wire whether another machine answers. If one does, the link keeps its muted role."""
    UNMUTE = "unmute"
    """Remove the rules."""
    ANNOUNCE = "announce"
    """Turn the kernel's announcements on, and announce the addresses."""
    FINISH = "finish"
    """Remove the mark, and report that the link answers."""
    END_ROLE = "end role"
    """Store that the link has no role."""


class Rule(NamedTuple):
    """When a step is due."""

    step: Step
    when: str
    applies: Callable[[LinkState], bool]


RULES: Final = (
    Rule(
        Step.RESET,
        "the provider answers `handover` for a link that answers and has carrier",
        lambda link: link.needs_reset,
    ),
    Rule(
        Step.MUTE,
        "the provider answers `standby`, an active link has lost its carrier, or a muted link lacks its rules",
        lambda link: link.needs_muting,
    ),
    Rule(
        Step.INSPECT,
        "the agent has started, or the link was attached",
        lambda link: link.is_attached and link.phase is Phase.UNKNOWN and not link.needs_muting,
    ),
    Rule(
        Step.STORE_MUTED,
        "the link is muted or in no pod, and is stored with another role",
        lambda link: link.has_wrong_role and not link.needs_muting,
    ),
    Rule(
        Step.STORE_CARRIER,
        "the carrier has changed",
        lambda link: link.has_carrier is not None and link.has_carrier == link.is_stored_as_dead,
    ),
    Rule(
        Step.ASK,
        "the role or the carrier has changed, a probe has ended, or the provider may have another answer",
        lambda link: link.is_consistent and not link.has_current_answer,
    ),
    Rule(
        Step.STORE_ACTIVE,
        "the provider gives a role to a running link that had none",
        lambda link: link.role is None and link.answer is AddressRole.ACTIVE and link.is_ready,
    ),
    Rule(
        Step.PROBE,
        "a standby is to take over, an unconfirmed link gets no answer, or the last check is over a second old",
        lambda link: link.may_unmute and link.needs_probe and link.now >= link.probe_at,
    ),
    Rule(
        Step.STORE_ACTIVE,
        "the probe was silent, an unconfirmed link is confirmed, or the answer is `permanent` and the probe is off",
        lambda link: link.may_unmute and not link.needs_probe and link.phase is Phase.MUTED,
    ),
    Rule(
        Step.UNMUTE,
        "that still holds after the provider has seen the role `active`",
        lambda link: link.may_unmute and not link.needs_probe and link.phase is Phase.UNMUTING,
    ),
    Rule(
        Step.ANNOUNCE,
        "the link was unmuted",
        lambda link: link.phase is Phase.UNMUTED and link.is_ready,
    ),
    Rule(
        Step.FINISH,
        "the link was announced",
        lambda link: link.phase is Phase.ANNOUNCED and link.is_ready,
    ),
    Rule(
        Step.END_ROLE,
        "the provider answers `permanent` for a link that answers",
        lambda link: (
            link.role is AddressRole.ACTIVE
            and link.answer is AddressRole.PERMANENT
            and link.phase is Phase.OPEN
            and link.is_ready
        ),
    ),
)
"""In order of priority. Each is safe by itself, because an earlier one is skipped after its step has failed."""

TRANSITIONS: Final[Mapping[tuple[AddressRole | None, AddressRole | None], str]] = {
    (None, AddressRole.ACTIVE): "its addresses can move",
    (None, AddressRole.STANDBY): "another link has them",
    (None, AddressRole.UNCONFIRMED): "found muted",
    (AddressRole.STANDBY, AddressRole.ACTIVE): "given them, and a silent probe",
    (AddressRole.ACTIVE, AddressRole.STANDBY): "handed over or displaced",
    (AddressRole.ACTIVE, AddressRole.UNCONFIRMED): "lost carrier, attached again or found muted",
    (AddressRole.UNCONFIRMED, AddressRole.ACTIVE): "confirmed, or a silent probe",
    (AddressRole.UNCONFIRMED, AddressRole.STANDBY): "displaced",
    (AddressRole.ACTIVE, None): "permanent",
}
"""Each change of the stored role that the rules make, with its cause."""


def next_step(link: LinkState, unavailable: Container[Step] = ()) -> Step | None:
    """Return the step of the first rule that applies, or None if nothing can be done now.

    ``unavailable`` are the steps that are still running, or have just failed.
    """
    return next((rule.step for rule in RULES if rule.step not in unavailable and rule.applies(link)), None)
