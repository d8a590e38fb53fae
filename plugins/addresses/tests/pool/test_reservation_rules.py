"""The table by which a node answers for its leases, and writes their reservation."""

from dataclasses import dataclass, field, replace

import pytest

from dragoman_addresses.model import _failover
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import (
    STATE_KEY,
    Holder,
    Reservation,
)
from dragoman_addresses.pool.reservations._reservation_rules import (
    NO_ROLE_KEY,
    SUCCESSOR_DELAY,
    TAKEN_OVER_BY,
    UNREADY_DELAY,
    VANISHED_DELAY,
    Lease,
    Problem,
    Report,
    Write,
    answered,
    changed,
    decide,
    reported,
)
from dragoman_hookspecs import AddressRole
from dragoman_kit.generated import annotation

from .fixed_address import ASSIGNED, BLANK, FREE, MAC

ACTIVE, STANDBY, UNCONFIRMED, PERMANENT = map(AddressRole, ("active", "standby", "unconfirmed", "permanent"))
HANDOVER = AddressRole.HANDOVER
READY = Pod(uid="pod-uid", ready_status="True")

OWN = Holder(node="a", lease="own", pod="pod", pod_uid="pod-uid", label="label-a")
HELD = FREE.with_holders([OWN])
MARKED = _failover.recorded(HELD, _failover.Failover(seconds=3))
TO_HAND_OVER = _failover.with_successor(MARKED, "other-uid")
TO_GIVE_WAY = _failover.with_successor(HELD, "other-uid")
"""Marked for one move, since its item does not fail over."""
RELEASED = TO_HAND_OVER.with_holders(())
OF_ANOTHER = MARKED.with_holders([replace(OWN, lease="other")])
OF_ANOTHER_NODE = MARKED.with_holders([replace(OWN, node="b", label="label-b")])
MIGRATING = MARKED.with_holders([OWN, replace(OWN, node="b", label="label-b")])
DELETED = Reservation(FREE.body | {"metadata": FREE.body["metadata"] | {"deletionTimestamp": "now"}})

PLAIN = Lease(id="own", assigned=ASSIGNED)


@dataclass(kw_only=True)
class Facts:
    node: str = "a"
    label: str = "label-a"
    in_service: bool = True
    own_pod: Pod | None = field(default=READY)
    item_fails_over: bool = False
    has_item: bool = True

    def is_in_service(self):
        return self.in_service

    def pod(self, _namespace, _name):
        return self.own_pod

    def fails_over(self, _reservation):
        return self.item_fails_over

    def is_wanted(self, _reservation):
        return self.has_item


def report(role, *, works=True):
    return Report(role, works, "pod", "pod-uid")


def link(role, answer=None, *, works=True):
    """Return a lease whose link has been reported in this role, and has then got this answer."""
    lease = reported(replace(PLAIN, is_followed=True), report(role, works=works))
    return answered(lease, lease, answer) if answer else lease


def with_state(state):
    return replace(PLAIN, assigned=replace(ASSIGNED, state=state))


# The reservation, the lease, other facts; the answer, the write, and the answer after the write.
ROWS = {
    "another lease holds it": (OF_ANOTHER, link(ACTIVE, ACTIVE), {}, STANDBY, None, None),
    "another node has a lease of that ID": (OF_ANOTHER_NODE, link(UNCONFIRMED), {}, STANDBY, None, None),
    "a holder stays": (MARKED, link(ACTIVE), {}, ACTIVE, None, None),
    "a holder is confirmed": (MARKED, link(UNCONFIRMED), {}, ACTIVE, None, None),
    "a holder gets its first role": (MARKED, link(None), {}, ACTIVE, None, None),
    "the mark is still to come": (HELD, link(ACTIVE), {"item_fails_over": True}, ACTIVE, None, None),
    "the role ends without failover": (HELD, link(ACTIVE), {}, PERMANENT, None, None),
    "a holder is muted before it releases": (TO_HAND_OVER, link(ACTIVE, HANDOVER), {}, HANDOVER, None, None),
    "a holder that is displaced in a handover": (RELEASED, link(ACTIVE, HANDOVER), {}, STANDBY, None, None),
    "a handover whose mark is lost": (HELD.with_holders(()), link(ACTIVE, HANDOVER), {}, STANDBY, None, None),
    "an unconfirmed link could unmute": (TO_HAND_OVER, link(UNCONFIRMED), {}, STANDBY, None, None),
    "a standby could unmute on its answer": (TO_HAND_OVER, link(STANDBY, ACTIVE), {}, STANDBY, None, None),
    "a silent holder releases": (TO_HAND_OVER, link(STANDBY), {}, STANDBY, Write.RELEASE, None),
    "a holder without failover is muted": (TO_GIVE_WAY, link(None), {}, HANDOVER, None, None),
    "a holder without failover releases": (TO_GIVE_WAY, link(STANDBY), {}, STANDBY, Write.RELEASE, None),
    "a silent holder renews": (MARKED, link(STANDBY, STANDBY), {}, None, Write.TAKE, ACTIVE),
    "a holder renews only once": (MARKED, link(STANDBY, ACTIVE), {}, ACTIVE, None, None),
    "the addresses are restored": (MARKED.with_addresses(()), link(ACTIVE), {}, ACTIVE, Write.ADDRESSES, None),
    "a holder takes it back": (FREE, link(ACTIVE, ACTIVE), {"item_fails_over": True}, None, Write.TAKE, ACTIVE),
    "a holder recreates it": (None, link(ACTIVE, ACTIVE), {"item_fails_over": True}, None, Write.TAKE, ACTIVE),
    "a displaced holder is muted": (RELEASED, link(ACTIVE, ACTIVE), {}, STANDBY, None, None),
    "a link that is being muted waits": (FREE, link(ACTIVE, STANDBY), {}, STANDBY, None, None),
    "an unconfirmed link becomes a standby": (FREE, link(UNCONFIRMED), {}, STANDBY, None, None),
    "a node is out of service": (FREE, link(ACTIVE), {"in_service": False}, STANDBY, None, None),
    "a standby takes it": (FREE, link(STANDBY), {"item_fails_over": True}, None, Write.TAKE, ACTIVE),
    "a standby takes it for good": (FREE, link(STANDBY), {}, None, Write.TAKE, PERMANENT),
    "a successor of one move": (_failover.released(HELD, "pod-uid"), link(STANDBY), {}, None, Write.TAKE, PERMANENT),
    "reserved, but without an item": (FREE, link(STANDBY), {"has_item": False}, None, Write.TAKE, PERMANENT),
    "a standby has no carrier": (FREE, link(STANDBY, works=False), {}, STANDBY, None, None),
    "a standby's pod has ended": (FREE, link(STANDBY), {"own_pod": None}, STANDBY, None, None),
    "a standby's pod was replaced": (FREE, link(STANDBY), {"own_pod": replace(READY, uid="new")}, STANDBY, None, None),
    "a standby is ending": (FREE, link(STANDBY), {"own_pod": replace(READY, is_terminating=True)}, STANDBY, None, None),
    "it is being deleted": (DELETED, link(STANDBY), {}, None, None, None),
    "no role, and nothing to do": (HELD, PLAIN, {}, None, None, None),
    "no role, and other addresses": (HELD.with_addresses(()), PLAIN, {}, None, Write.ADDRESSES, None),
    "two holders keep their addresses": (MIGRATING.with_addresses(()), link(ACTIVE), {}, ACTIVE, None, None),
    "no role, and no holder": (FREE, PLAIN, {}, None, Write.HOLD_AGAIN, None),
    "no role, and no reservation": (None, PLAIN, {}, None, Write.HOLD_AGAIN, None),
    "a standby is not reported yet": (
        FREE,
        replace(PLAIN, assigned=replace(ASSIGNED, role=STANDBY)),
        {},
        None,
        None,
        None,
    ),
}


@pytest.mark.parametrize("row", ROWS.values(), ids=ROWS)
def test_the_answer_and_the_write(row):
    stored, lease, facts, *expected = row
    decision = decide(stored, lease, Facts(**facts), now=100)
    assert [decision.answer, decision.write, decision.answer_after_write] == expected
    assert decision.problem is None


@pytest.mark.parametrize(
    ("stored", "lease", "facts", "problem"),
    [
        (OF_ANOTHER, PLAIN, {}, Problem.LOST),
        (DELETED, PLAIN, {}, Problem.LOST),
        (FREE, PLAIN, {"in_service": False}, Problem.LOST),
        (None, with_state({STATE_KEY: "r"}), {}, Problem.LOST),
        (BLANK, link(STANDBY), {"has_item": False}, Problem.OUTDATED),
    ],
)
def test_a_link_that_cannot_have_its_reservation_is_reported_and_looked_at_again(stored, lease, facts, problem):
    decision = decide(stored, lease, Facts(**facts), now=100)
    assert (decision.problem, decision.write) == (problem, None)
    assert decision.recheck


@pytest.mark.parametrize(
    ("stored", "lease", "needs_role"),
    [
        (HELD, PLAIN, False),
        (MARKED, PLAIN, True),
        (TO_GIVE_WAY, PLAIN, True),
        (TO_GIVE_WAY, with_state(ASSIGNED.state | {NO_ROLE_KEY: True}), False),
        (MARKED.with_holders([replace(OWN, instance="guest")]), PLAIN, False),
        (MARKED, with_state({STATE_KEY: "r"}), False),
        (MIGRATING, PLAIN, False),
        (OF_ANOTHER, PLAIN, False),
    ],
)
def test_a_holder_that_can_be_muted_gets_a_role_once_its_reservation_is_marked(stored, lease, needs_role):
    assert decide(stored, lease, Facts(), now=100).needs_role is needs_role


@pytest.mark.parametrize(
    ("stored", "pod", "delay"),
    [
        (FREE, replace(READY, ready_status="False"), UNREADY_DELAY),
        (RELEASED, READY, SUCCESSOR_DELAY),
        (RELEASED, replace(READY, ready_status=""), SUCCESSOR_DELAY + UNREADY_DELAY),
        (None, READY, VANISHED_DELAY),
    ],
)
def test_a_standby_leaves_a_free_reservation_to_better_pods_for_a_moment(stored, pod, delay):
    first = decide(stored, link(STANDBY), Facts(own_pod=pod), now=100)
    assert (first.answer, first.write, first.recheck) == (STANDBY, None, pytest.approx(delay))

    waiting = replace(link(STANDBY), free_since=first.free_since)
    assert decide(stored, waiting, Facts(own_pod=pod), now=100 + delay - 0.01).write is None
    assert decide(stored, waiting, Facts(own_pod=pod), now=100 + delay + 0.01).write is Write.TAKE
    assert decide(OF_ANOTHER, waiting, Facts(own_pod=pod), now=101).free_since is None


def test_the_successor_does_not_wait_even_if_it_is_unready():
    stored = _failover.released(OF_ANOTHER, "pod-uid")
    assert decide(stored, link(STANDBY), Facts(own_pod=Pod(uid="pod-uid")), now=100).write is Write.TAKE


@pytest.mark.parametrize(
    ("lease", "new", "answer"),
    [
        (link(ACTIVE, ACTIVE), report(UNCONFIRMED), None),
        (link(ACTIVE, PERMANENT), report(UNCONFIRMED), None),
        (link(UNCONFIRMED, ACTIVE, works=False), report(UNCONFIRMED), None),
        (link(UNCONFIRMED, ACTIVE), report(ACTIVE), None),
        (link(STANDBY, ACTIVE), report(ACTIVE), None),
        (link(STANDBY, PERMANENT), report(ACTIVE), None),
        (link(UNCONFIRMED, ACTIVE), report(UNCONFIRMED), ACTIVE),
        (link(STANDBY, ACTIVE), report(STANDBY), ACTIVE),
        (link(ACTIVE, STANDBY), report(UNCONFIRMED), STANDBY),
        (link(ACTIVE, PERMANENT), report(None), PERMANENT),
    ],
)
def test_a_muted_link_whose_report_changes_unmutes_on_no_earlier_answer(lease, new, answer):
    assert reported(lease, new).answer is answer


def test_a_read_that_began_before_the_latest_report_can_only_mute():
    seen = link(UNCONFIRMED)
    flapped = reported(reported(seen, report(UNCONFIRMED, works=False)), report(UNCONFIRMED))
    assert answered(flapped, seen, ACTIVE).answer is None
    assert answered(flapped, seen, STANDBY).answer is STANDBY


@pytest.mark.parametrize("withdrawn", [ACTIVE, PERMANENT])
def test_a_standby_is_silent_only_once_the_agent_has_seen_that_its_answer_is_withdrawn(withdrawn):
    about_to_unmute = reported(link(STANDBY, withdrawn), report(STANDBY))
    displaced = answered(about_to_unmute, about_to_unmute, STANDBY)
    assert not displaced.is_silent
    assert reported(displaced, report(STANDBY)).is_silent


def test_only_a_standby_that_may_not_unmute_is_silent():
    leases = link(STANDBY), link(STANDBY, ACTIVE), link(UNCONFIRMED), link(ACTIVE)
    assert [lease.is_silent for lease in leases] == [True, False, False, False]


def test_a_takeover_stores_the_pod_and_its_mac_and_ends_the_move():
    taken = changed(_failover.released(OF_ANOTHER, "pod-uid"), link(STANDBY), Write.TAKE, Facts())
    assert (taken.holders, taken.mac, annotation(taken.body, TAKEN_OVER_BY)) == ((OWN,), MAC, "own")
    assert (_failover.read(taken).successor, _failover.seconds(taken)) == ("", 3)


def test_a_release_keeps_the_successor_and_leaves_no_pod_the_links_mac():
    released = changed(TO_HAND_OVER.with_mac(MAC), link(STANDBY), Write.RELEASE, Facts())
    assert (released.holders, _failover.successor(released)) == ((), "other-uid")
    assert released.mac != MAC


def test_a_holder_that_holds_again_is_not_marked_as_having_taken_over():
    held = changed(FREE, link(ACTIVE), Write.HOLD_AGAIN, Facts())
    assert (held.holders, annotation(held.body, TAKEN_OVER_BY)) == ((OWN,), "")


def test_a_link_without_a_mac_of_its_own_does_not_change_the_reserved_mac():
    lease = replace(link(STANDBY), assigned=replace(ASSIGNED, mac=None))
    assert changed(FREE.with_mac(MAC), lease, Write.TAKE, Facts()).mac == MAC


def test_a_lease_that_was_never_reported_restores_its_reservation_and_then_the_addresses():
    held = changed(None, PLAIN, Write.HOLD_AGAIN, Facts())
    assert (held.owner, held.holders) == (FREE.owner, (replace(OWN, pod="", pod_uid=""),))
    assert changed(held, PLAIN, Write.ADDRESSES, Facts()).addresses == FREE.addresses
