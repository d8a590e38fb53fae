"""Decides what a node answers for one of its leases, and what it writes into that lease's reservation.

It has no I/O and no clock. The reservation alone says who may answer for the addresses. The agent reports the state of
each link that has a role through ``choose_role``, and ``decide`` compares the two:

    the reservation's holder    the link          the answer    the write
    another lease               any               standby
    this lease, to hand over    unmuted           handover
    this lease, to hand over    may be unmuted    standby
    this lease, to hand over    silent            standby       release
    this lease                  silent            active        take, which renews the holder
    this lease                  any other         active        the addresses, if they differ
    none, and no successor      unmuted           active        take, as after a restore of etcd
    none                        silent            active        take, after the delay for this pod
    none                        any other         standby

The answer is *permanent* instead of active if the address does not fail over. A link without a role gets no answer. Its
lease is made the holder again if that is possible, and gets a role once the controller marks the reservation.
"""

import enum
from dataclasses import dataclass, replace
from typing import NamedTuple, Protocol

from dragoman_addresses.model import _failover
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import SPEC_KEY, STATE_KEY, Holder, Reservation, random_mac
from dragoman_addresses.model.spec import addresses_of
from dragoman_hookspecs import AddressRole, AssignedAddresses

NO_ROLE_KEY = "cannotStandBy"
"""Set in the state of a holder's lease that gets no role, even if the controller marks its reservation later."""
TAKEN_OVER_BY = "dragoman.dev/taken-over-by"
"""Annotation with the lease that last took the reservation as a standby."""

UNREADY_DELAY = 0.4
"""For how many seconds an unready pod leaves a free reservation to the ready ones."""
SUCCESSOR_DELAY = 2.0
"""For how many seconds all pods leave it to the successor."""
VANISHED_DELAY = 3.0
"""For how many seconds they leave a reservation that was removed by force to the link that still answers."""
_LOST_SECONDS = 2.0
"""The time between two reads of a reservation that a link without a role has lost. No watch shows its release."""
_OUTDATED_SECONDS = 30.0
"""The time between two reads of a pool that no longer has a standby's address."""

_MUTED = (AddressRole.STANDBY, AddressRole.UNCONFIRMED)
_MUTING = (AddressRole.STANDBY, AddressRole.HANDOVER)
_UNMUTING = (AddressRole.ACTIVE, AddressRole.PERMANENT)


class Report(NamedTuple):
    """What the agent last reported about a link."""

    role: AddressRole | None
    works: bool
    pod_name: str
    pod_uid: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """A lease of this node that has the addresses of a reservation, as its holder or as a standby."""

    id: str
    assigned: AssignedAddresses
    is_followed: bool = False
    """Whether the agent has been asked to report its link."""
    pod_uid: str = ""
    """Known for a standby from its start, and for any other link from its first report."""
    report: Report | None = None
    answer: AddressRole | None = None
    """The role that its link should have, or None while that is unknown."""
    is_silent: bool = False
    """Whether its link is a standby, and the agent has no answer on which it could unmute it."""
    free_since: float | None = None
    """Since when it has been waiting to take a free reservation."""

    @property
    def reservation(self) -> str:
        """The name of its reservation."""
        return str(self.assigned.state[STATE_KEY])


class Lookups(Protocol):
    """This node, and the facts that cost a request. ``decide`` asks only for those that it needs."""

    node: str
    label: str
    """The label value by which the node finds its reservations."""

    def is_in_service(self) -> bool:
        """Return whether the Node exists, and has not been declared out of service."""

    def pod(self, namespace: str, name: str) -> Pod | None:
        """Return a pod that has not ended."""

    def fails_over(self, reservation: Reservation) -> bool:
        """Return whether the reservation's item in the pool has ``failoverSeconds``."""

    def is_wanted(self, reservation: Reservation) -> bool:
        """Return whether the pool still has the reservation's slot."""


class Write(enum.Enum):
    """A change of the reservation."""

    TAKE = enum.auto()
    """Make the lease the holder, with its link's MAC."""
    RELEASE = enum.auto()
    """Leave the reservation to the successor."""
    HOLD_AGAIN = enum.auto()
    """Make a lease without a role the holder."""
    ADDRESSES = enum.auto()
    """List the addresses that the holder's link has."""


class Problem(enum.Enum):
    """Why a link cannot have its reservation."""

    LOST = enum.auto()
    """It has no role, and so goes on answering."""
    OUTDATED = enum.auto()
    """It stays muted, because its addresses are neither reserved nor fixed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """What to do for one lease, in the order of the fields."""

    answer: AddressRole | None = None
    """None leaves the present answer."""
    needs_role: bool = False
    """Whether to ask the agent to report a link that has no role."""
    free_since: float | None = None
    """The lease's new ``free_since``."""
    problem: Problem | None = None
    recheck: float | None = None
    """The seconds after which to decide again, even if nothing changes."""
    write: Write | None = None
    answer_after_write: AddressRole | None = None


def reported(lease: Lease, report: Report) -> Lease:
    """Return a lease after a call of ``choose_role``, which returns its ``answer``. If it differs, decide again.

    A muted link may have waited for its disk or its carrier while the addresses moved. So when its report changes, only
    a read that begins afterwards lets it unmute.
    """
    if report != lease.report:
        involves_muting = report.role in _MUTED or (lease.report is not None and lease.report.role in _MUTED)
        answer = None if involves_muting and lease.answer in _UNMUTING else lease.answer
        lease = replace(lease, report=report, pod_uid=report.pod_uid, answer=answer)
    return replace(lease, is_silent=report.role is AddressRole.STANDBY and lease.answer not in _UNMUTING)


def answered(current: Lease, seen: Lease, role: AddressRole) -> Lease:
    """Return a lease with the answer that was decided for ``seen``, its state before the reservation was read."""
    if role in _MUTING:
        return replace(current, answer=role)
    # By identity, since a carrier that goes and returns during the read leaves an equal report.
    if current.report is not seen.report:
        return current
    return replace(current, answer=role, is_silent=False)


def decide(stored: Reservation | None, lease: Lease, lookups: Lookups, now: float) -> Decision:
    """Return what to do for a lease, as it was before ``stored`` was read. ``now`` is in seconds.

    Raises what ``lookups`` raises.
    """
    if lease.report is None:
        return _without_report(stored, lease, lookups)
    if stored is None or not stored.holders:
        return _when_free(stored, lease, lease.report, lookups, now)

    if not _is_own(stored.holders[0], lease, lookups):
        return Decision(answer=AddressRole.STANDBY)
    if _failover.successor(stored) not in ("", lease.report.pod_uid):
        answer = AddressRole.STANDBY if lease.report.role in _MUTED else AddressRole.HANDOVER
        return Decision(answer=answer, write=Write.RELEASE if lease.is_silent else None)
    if lease.report.role is AddressRole.STANDBY and lease.answer not in _UNMUTING:
        # A request that releases it may still be on its way. This write makes that fail.
        return _take(stored, lookups)
    return Decision(answer=_holders_role(stored, lookups), write=_address_repair(stored, lease))


def changed(stored: Reservation | None, lease: Lease, write: Write, lookups: Lookups) -> Reservation:
    """Return the reservation to store for a write that ``decide`` has chosen."""
    reservation = stored or _recreated(lease)
    pod, pod_uid = (lease.report.pod_name, lease.report.pod_uid) if lease.report else ("", "")
    holder = Holder(node=lookups.node, lease=lease.id, pod=pod, pod_uid=pod_uid, label=lookups.label)
    match write:
        case Write.TAKE:
            if lease.is_silent:
                reservation = reservation.with_annotation(TAKEN_OVER_BY, lease.id)
            taken = _failover.without_successor(reservation).with_holders([holder])
            return taken.with_mac(lease.assigned.mac or reservation.mac)
        case Write.RELEASE:  # The link keeps its MAC, so the next new pod needs another.
            return reservation.without(reservation.holders[0]).with_mac(random_mac())
        case Write.HOLD_AGAIN:
            return reservation.with_holders([holder])
        case Write.ADDRESSES:
            return reservation.with_addresses(addresses_of(lease.assigned))


def _without_report(stored: Reservation | None, lease: Lease, lookups: Lookups) -> Decision:
    """Decide for a link that has no role, or whose first report is still to come."""
    holders = stored.holders if stored else ()
    can_recreate = SPEC_KEY in lease.assigned.state
    if stored and any(_is_own(holder, lease, lookups) for holder in holders):
        if len(holders) > 1:  # A guest is migrating.
            return Decision()
        can_have_role = can_recreate and NO_ROLE_KEY not in lease.assigned.state and not holders[0].instance
        return Decision(needs_role=can_have_role and _is_marked(stored), write=_address_repair(stored, lease))
    if lease.assigned.role:
        return Decision()

    # A node loses a reservation when etcd goes back in time, or when it is declared out of service.
    is_free = not (holders or stored.deleted) if stored else can_recreate
    if is_free and lookups.is_in_service():
        return Decision(write=Write.HOLD_AGAIN, recheck=_LOST_SECONDS)
    return Decision(problem=Problem.LOST, recheck=_LOST_SECONDS)


def _when_free(stored: Reservation | None, lease: Lease, report: Report, lookups: Lookups, now: float) -> Decision:
    free = stored or _recreated(lease)
    if free.deleted:  # The watch shows when it is gone.
        return Decision()

    successor = _failover.successor(free)
    is_answering = report.role not in _MUTED and lease.answer not in _MUTING
    if is_answering and not successor and lookups.is_in_service():
        return _take(free, lookups)
    if not (lease.is_silent and report.works):
        return Decision(answer=AddressRole.STANDBY)
    return _when_able_to_take(stored, lease, report, lookups, now)


def _when_able_to_take(
    stored: Reservation | None, lease: Lease, report: Report, lookups: Lookups, now: float
) -> Decision:
    """Decide for a silent link with carrier, whose reservation has no holder."""
    free = stored or _recreated(lease)
    pod = lookups.pod(free.namespace, report.pod_name)
    if pod is None or pod.uid != report.pod_uid or pod.is_terminating:
        return Decision(answer=AddressRole.STANDBY)

    free_since = now if lease.free_since is None else lease.free_since
    waiting = Decision(answer=AddressRole.STANDBY, free_since=free_since)
    remaining_delay = free_since + _delay(pod, _failover.successor(free), has_vanished=stored is None) - now
    if remaining_delay > 0:
        return replace(waiting, recheck=remaining_delay)
    # A reservation that has lost the link's addresses has not kept them from other pods, unless they are fixed.
    if set(free.addresses) >= set(addresses_of(lease.assigned)) or lookups.is_wanted(free):
        return replace(_take(free, lookups), free_since=free_since)
    return replace(waiting, problem=Problem.OUTDATED, recheck=_OUTDATED_SECONDS)


def _take(reservation: Reservation, lookups: Lookups) -> Decision:
    return Decision(write=Write.TAKE, answer_after_write=_holders_role(reservation, lookups))


def _holders_role(reservation: Reservation, lookups: Lookups) -> AddressRole:
    """Return the answer for a link that holds the reservation, and is not to hand it over.

    With a role, a loss of carrier mutes a link, and only a running agent unmutes it. So only failover keeps the role.
    Without failover no holder is ever displaced, so a link whose probe is turned off also takes over without one.
    """
    # The controller marks a reservation only once its holder has started, so the pool counts too.
    fails_over = _failover.fails_over(reservation) or lookups.fails_over(reservation)
    return AddressRole.ACTIVE if fails_over else AddressRole.PERMANENT


def _is_marked(reservation: Reservation) -> bool:
    return _failover.fails_over(reservation) or bool(_failover.successor(reservation))


def _address_repair(stored: Reservation, lease: Lease) -> Write | None:
    differs = len(stored.holders) == 1 and stored.addresses != addresses_of(lease.assigned)
    return Write.ADDRESSES if differs else None


def _is_own(holder: Holder, lease: Lease, lookups: Lookups) -> bool:
    return (holder.label, holder.lease) == (lookups.label, lease.id)


def _recreated(lease: Lease) -> Reservation:
    return Reservation({"metadata": {"name": lease.reservation}, "spec": lease.assigned.state[SPEC_KEY]})


def _delay(pod: Pod, successor: str, *, has_vanished: bool) -> float:
    """Return for how many seconds a standby leaves a free reservation to the others."""
    if successor == pod.uid:
        return 0.0
    for_former_holder = VANISHED_DELAY if has_vanished else 0.0
    for_successor = SUCCESSOR_DELAY if successor else 0.0
    for_ready_pods = 0.0 if pod.ready_status == "True" else UNREADY_DELAY
    return for_former_holder + for_successor + for_ready_pods
