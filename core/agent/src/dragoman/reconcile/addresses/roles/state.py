"""What is known of a link that has a role, and how each event changes that. It has no I/O, and times are in seconds."""

import enum
import math
from dataclasses import dataclass
from typing import Final, NamedTuple

from dragoman_hookspecs import AddressRole

FRESH_SECONDS: Final = 1.0
"""For how long a silent probe or a confirmation allows unmuting. After that, another link may have taken over."""
ANSWER_SECONDS: Final = 0.2
"""How long a provider gets to confirm a link, which saves the packets of a probe."""
FIRST_PROBE_DELAY: Final = 0.5
LAST_PROBE_DELAY: Final = 5.0
"""The time until an answered probe is repeated doubles from the first to the last."""

_CONFIRMATIONS: Final = (AddressRole.ACTIVE, AddressRole.PERMANENT)


class Phase(enum.Enum):
    """How far a link in a pod has got between muted and answering."""

    UNKNOWN = enum.auto()
    """This run has not looked at it yet, or it is in no pod."""
    MUTED = enum.auto()
    UNMUTING = enum.auto()
    """It is stored as active, and still muted."""
    UNMUTED = enum.auto()
    ANNOUNCING = enum.auto()
    ANNOUNCED = enum.auto()
    OPEN = enum.auto()
    """It answers, and nothing remains to be done."""


class Report(NamedTuple):
    """What a provider is shown of a link."""

    role: AddressRole | None
    works: bool


@dataclass(slots=True, kw_only=True)
class LinkState:
    """One link in one pod, or outside of any. The first five fields come from the ledger."""

    role: AddressRole | None
    is_attached: bool = True
    is_unfinished: bool = False
    """Whether it is stored as active, but may not have been announced."""
    is_stored_as_dead: bool = False
    is_probe_off: bool = False

    now: float = 0.0
    phase: Phase = Phase.UNKNOWN
    muted_for: AddressRole | None = None
    """The role for which it was last muted."""
    has_damaged_rules: bool = False
    """Whether the rules of a muted link may not be those for that role."""
    has_carrier: bool | None = None
    has_lost_carrier: bool = False
    """Whether it has had a loss of carrier that the provider has yet to see."""

    shown: Report | None = None
    """The last report to the provider."""
    answer: AddressRole | None = None
    confirmed_at: float = -math.inf
    """When the provider last confirmed it in the role ``UNCONFIRMED``, for which it has to check again."""
    is_answer_outdated: bool = False
    is_handing_over: bool = False
    """Whether the answer ``STANDBY`` was given as ``HANDOVER``, and the connections are yet to be reset."""

    is_probing: bool = False
    """Whether a probe is under way, and its result will still count."""
    silent_at: float = -math.inf
    """When the last silent probe ended."""
    probe_delay: float = 0.0
    """The delay after the last probe, or 0 if no probe was answered."""
    probe_at: float = -math.inf
    """The earliest time for the next probe."""

    # --- What follows from that ---------------------------------------------------------------------------------------

    @property
    def is_muted(self) -> bool:
        """Whether it has been muted, and not unmuted since."""
        return self.phase in (Phase.MUTED, Phase.UNMUTING)

    @property
    def works(self) -> bool:
        """Whether it is in its pod and has carrier, without a loss that the provider has yet to see."""
        return self.is_attached and bool(self.has_carrier) and not self.has_lost_carrier

    @property
    def muted_role(self) -> AddressRole | None:
        """The role for which it must be muted now, or None if it may answer."""
        reasons = (self.answer, self.role, self.muted_for if self.is_muted else None)
        if AddressRole.STANDBY in reasons:
            return AddressRole.STANDBY
        was_interrupted = self.role is AddressRole.ACTIVE and (self.has_lost_carrier or self.has_carrier is False)
        return AddressRole.UNCONFIRMED if was_interrupted or AddressRole.UNCONFIRMED in reasons else None

    @property
    def needs_muting(self) -> bool:
        """Whether it lacks the rules for ``muted_role``."""
        has_rules = self.is_muted and self.muted_for is self.muted_role and not self.has_damaged_rules
        return self.is_attached and self.muted_role is not None and not has_rules

    @property
    def needs_reset(self) -> bool:
        """Whether it is about to be muted for a handover, and can still reach its clients."""
        is_answering = not self.is_muted and self.phase is not Phase.UNKNOWN
        was_interrupted = self.has_lost_carrier or self.has_carrier is False
        return self.is_handing_over and is_answering and not was_interrupted

    @property
    def has_wrong_role(self) -> bool:
        """Whether it is not stored with ``muted_role``, although it is not about to be unmuted."""
        return self.muted_role not in (None, self.role) and self.phase is not Phase.UNMUTING

    @property
    def is_consistent(self) -> bool:
        """Whether the kernel and the ledger are known to agree with ``muted_role``."""
        is_unknown = self.is_attached and self.phase is Phase.UNKNOWN
        return not (is_unknown or self.needs_muting or self.has_wrong_role)

    @property
    def report(self) -> Report:
        """What the provider would be shown now."""
        return Report(self.role, self.works)

    @property
    def has_current_answer(self) -> bool:
        """Whether nothing has happened since the provider was last asked."""
        return self.shown == self.report and not (self.is_answer_outdated or self.has_lost_carrier)

    @property
    def is_ready(self) -> bool:
        """Whether it is consistent and has a current answer, as all steps towards answering require."""
        return self.is_consistent and self.has_current_answer

    @property
    def is_confirmed(self) -> bool:
        """Whether the provider says that it holds the addresses."""
        return self.answer in _CONFIRMATIONS

    @property
    def is_takeover(self) -> bool:
        """Whether it was muted as a standby, so that its neighbours know another MAC."""
        return self.muted_for is AddressRole.STANDBY

    @property
    def may_unmute(self) -> bool:
        """Whether at most a probe stands between a muted link and its addresses."""
        is_allowed = self.is_confirmed or (self.answer is None and not self.is_takeover)
        return self.is_muted and self.works and self.is_ready and is_allowed

    @property
    def needs_probe(self) -> bool:
        """Whether nothing recent shows that no other link answers."""
        if self.now - self.silent_at <= FRESH_SECONDS or (self.is_probe_off and self.answer is AddressRole.PERMANENT):
            return False
        if self.is_takeover or not self.is_confirmed:
            return True
        # Not before it is stored, so that an answered probe changes its role back, and has it confirmed again.
        return self.phase is Phase.UNMUTING and self.now - self.confirmed_at > FRESH_SECONDS

    @property
    def has_ended(self) -> bool:
        """Whether its provider has seen it without a role, and wants none."""
        return self.role is None and self.answer is AddressRole.PERMANENT and self.is_ready

    # --- Events -------------------------------------------------------------------------------------------------------

    def record_carrier(self, *, has_carrier: bool, was_down: bool) -> bool:
        """Note the carrier now, and whether it was down since the last call. Return whether that is news."""
        if has_carrier == self.has_carrier and not (has_carrier and was_down):
            return False
        self.has_carrier = has_carrier
        if was_down:
            self.has_lost_carrier = True
            self._start_over()
        return True

    def record_inspection(self, *, is_muted: bool) -> None:
        """Note how the previous run has left the link. One that was not answering is at best unconfirmed."""
        if is_muted or self.is_unfinished:
            self.phase, self.muted_for, self.has_damaged_rules = Phase.MUTED, AddressRole.UNCONFIRMED, True
        else:
            self.phase = Phase.OPEN

    def record_muted(self, role: AddressRole) -> None:
        """Note that the link has got the rules for a role."""
        self._start_over()
        self.phase, self.muted_for, self.has_damaged_rules = Phase.MUTED, role, False

    def record_stored(self, role: AddressRole | None) -> None:
        """Note that the ledger has a role."""
        if self.phase is Phase.MUTED and role is AddressRole.ACTIVE:
            self.phase = Phase.UNMUTING
        elif self.phase is Phase.ANNOUNCED:
            self.phase = Phase.OPEN
        self.role, self.is_unfinished = role, self.phase is Phase.UNMUTING

    def begin_asking(self) -> Report:
        """Return what to show the provider. Any event from now on has it asked again."""
        report = self.report
        if report != self.shown and self.is_muted:
            self.answer = None
            self.probe_at = max(self.probe_at, self.now + ANSWER_SECONDS)
        self.shown, self.has_lost_carrier, self.is_answer_outdated = report, False, False
        return report

    def record_answer(self, answer: AddressRole | None) -> None:
        """Note what the provider has returned."""
        if answer is AddressRole.HANDOVER and self.role is None:
            answer = AddressRole.ACTIVE  # It still holds them, so there is time to store a role before it is muted.
        self.is_handing_over = answer is AddressRole.HANDOVER
        if self.is_handing_over:
            answer = AddressRole.STANDBY
        if answer is self.answer:
            return
        self.answer = answer
        if self.is_confirmed and self.role is AddressRole.UNCONFIRMED:
            self.confirmed_at = self.now
        if answer is AddressRole.STANDBY:
            self._start_over()
            self.probe_delay, self.probe_at = 0.0, -math.inf
        elif self.is_confirmed and not self.probe_delay:
            self.probe_at = -math.inf

    def record_probe(self, *, is_answered: bool) -> bool:
        """Note the end of a probe, and return whether its result still counts."""
        if not self.is_probing:
            return False
        self.is_probing, self.is_answer_outdated = False, True
        if is_answered:
            self._start_over()
            self.probe_delay = min(2 * self.probe_delay or FIRST_PROBE_DELAY, LAST_PROBE_DELAY)
            self.probe_at = self.now + self.probe_delay
        else:
            self.silent_at = self.now
        return True

    def record_unmuted(self) -> None:
        """Note that the link answers."""
        self._start_over()
        self.phase, self.probe_delay = Phase.UNMUTED, 0.0

    def record_announcement(self, *, was_sent: bool) -> None:
        """Note the end of an announcement. The link may have been muted meanwhile."""
        if self.phase is Phase.ANNOUNCING:
            self.phase = Phase.ANNOUNCED if was_sent else Phase.UNMUTED

    def _start_over(self) -> None:
        """Discard all progress towards unmuting."""
        self.is_probing, self.silent_at = False, -math.inf
        if self.phase is Phase.UNMUTING:
            self.phase = Phase.MUTED
