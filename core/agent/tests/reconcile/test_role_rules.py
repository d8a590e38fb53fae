"""The table that decides the next step for a link that has a role."""

import itertools
from dataclasses import replace

import pytest

from dragoman.reconcile.addresses.roles.rules import RULES, TRANSITIONS, Step, next_step
from dragoman.reconcile.addresses.roles.state import ANSWER_SECONDS, FIRST_PROBE_DELAY, LinkState, Phase
from dragoman_hookspecs import AddressRole

ACTIVE, STANDBY = AddressRole.ACTIVE, AddressRole.STANDBY
UNCONFIRMED, PERMANENT = AddressRole.UNCONFIRMED, AddressRole.PERMANENT
NOW = 100.0


def link(role, phase, answer, **facts):
    """Return a link with carrier, whose provider has just been asked."""
    muted_for = role if role in (STANDBY, UNCONFIRMED) else None
    state = LinkState(**{"muted_for": muted_for, "has_carrier": True} | facts, role=role, phase=phase, answer=answer)
    return replace(state, now=NOW, shown=state.report)


def holder(answer=ACTIVE, phase=Phase.OPEN, **facts):
    return link(ACTIVE, phase, answer, **facts)


def muted(role, answer, **facts):
    return link(role, Phase.MUTED, answer, **facts)


def unmuting(role, answer, **facts):
    return link(ACTIVE, Phase.UNMUTING, answer, muted_for=role, **facts)


def outside(role, answer):
    return link(role, Phase.UNKNOWN, answer, is_attached=False, has_carrier=None, muted_for=None)


DEAD = {"has_carrier": False, "is_stored_as_dead": True}
CASES = {
    "a holder": (holder(), None),
    "a holder without an answer": (holder(None), None),
    "a holder that is displaced": (holder(STANDBY), Step.MUTE),
    "a holder that hands over": (holder(STANDBY, is_handing_over=True), Step.RESET),
    "a handover without carrier": (holder(STANDBY, is_handing_over=True, has_carrier=False), Step.MUTE),
    "a handover after a loss of carrier": (holder(STANDBY, is_handing_over=True, has_lost_carrier=True), Step.MUTE),
    "a handover before an inspection": (holder(STANDBY, Phase.UNKNOWN, is_handing_over=True), Step.MUTE),
    "a handover of an unconfirmed link": (muted(UNCONFIRMED, STANDBY, is_handing_over=True), Step.MUTE),
    "a holder without carrier": (holder(has_carrier=False), Step.MUTE),
    "a holder whose carrier was gone": (holder(has_lost_carrier=True), Step.MUTE),
    "a holder that was just muted": (holder(phase=Phase.MUTED, muted_for=UNCONFIRMED), Step.STORE_MUTED),
    "a holder after a restart": (holder(None, Phase.UNKNOWN), Step.INSPECT),
    "a holder whose provider has news": (holder(is_answer_outdated=True), Step.ASK),
    "a holder that keeps its address": (holder(PERMANENT), Step.END_ROLE),
    "a holder that was just unmuted": (holder(PERMANENT, Phase.UNMUTED), Step.ANNOUNCE),
    "a holder that is being announced": (holder(PERMANENT, Phase.ANNOUNCING), None),
    "a holder that was announced": (holder(PERMANENT, Phase.ANNOUNCED), Step.FINISH),
    "a displaced holder in no pod": (outside(ACTIVE, STANDBY), Step.STORE_MUTED),
    "a successor in no pod": (outside(STANDBY, ACTIVE), None),
    "a link that gets a role": (link(None, Phase.OPEN, ACTIVE), Step.STORE_ACTIVE),
    "a link without a role or an answer": (link(None, Phase.OPEN, None), None),
    "a link without a role or carrier": (link(None, Phase.OPEN, None, **DEAD), None),
    "a displaced link without a role": (link(None, Phase.OPEN, STANDBY), Step.MUTE),
    "a standby": (muted(STANDBY, STANDBY), None),
    "a standby without an answer": (muted(STANDBY, None, silent_at=NOW), None),
    "a standby after a restart": (link(STANDBY, Phase.UNKNOWN, None), Step.MUTE),
    "a standby whose rules are gone": (muted(STANDBY, STANDBY, has_damaged_rules=True), Step.MUTE),
    "a standby that has lost its carrier": (muted(STANDBY, STANDBY, has_carrier=False), Step.STORE_CARRIER),
    "a successor": (muted(STANDBY, ACTIVE), Step.PROBE),
    "a successor without carrier": (muted(STANDBY, ACTIVE, **DEAD), None),
    "a successor that was answered": (muted(STANDBY, ACTIVE, probe_at=NOW + 1), None),
    "a successor that heard nobody": (muted(STANDBY, ACTIVE, silent_at=NOW), Step.STORE_ACTIVE),
    "a successor that heard nobody long ago": (muted(STANDBY, ACTIVE, silent_at=NOW - 2), Step.PROBE),
    "a successor for good": (muted(STANDBY, PERMANENT), Step.PROBE),
    "a successor for good whose probe is off": (muted(STANDBY, PERMANENT, is_probe_off=True), Step.STORE_ACTIVE),
    "a successor in a failover whose probe is off": (muted(STANDBY, ACTIVE, is_probe_off=True), Step.PROBE),
    "a stored successor": (unmuting(STANDBY, ACTIVE, silent_at=NOW), Step.UNMUTE),
    "a stored successor without an answer": (unmuting(STANDBY, None, silent_at=NOW), None),
    "a slowly stored successor": (unmuting(STANDBY, ACTIVE, silent_at=NOW - 2, confirmed_at=NOW), Step.PROBE),
    "an unconfirmed link without an answer": (muted(UNCONFIRMED, None), Step.PROBE),
    "an unconfirmed link that heard nobody": (muted(UNCONFIRMED, None, silent_at=NOW), Step.STORE_ACTIVE),
    "an unconfirmed link that is displaced": (muted(UNCONFIRMED, STANDBY), Step.MUTE),
    "a confirmed link": (muted(UNCONFIRMED, ACTIVE), Step.STORE_ACTIVE),
    "a confirmed link without carrier": (muted(UNCONFIRMED, ACTIVE, **DEAD), None),
    "a confirmed link whose carrier was gone": (muted(UNCONFIRMED, ACTIVE, has_lost_carrier=True), Step.ASK),
    "a stored confirmed link": (unmuting(UNCONFIRMED, ACTIVE, confirmed_at=NOW), Step.UNMUTE),
    "a slowly stored confirmed link": (unmuting(UNCONFIRMED, ACTIVE, confirmed_at=NOW - 2), Step.PROBE),
}


@pytest.mark.parametrize(("state", "step"), CASES.values(), ids=CASES)
def test_the_next_step(state, step):
    assert next_step(state) is step


def test_each_rule_decides_a_case():
    deciding = {next((rule for rule in RULES if rule.applies(state)), None) for state, _ in CASES.values()}
    assert deciding == {*RULES, None}


def test_a_holder_that_cannot_be_muted_still_reports_its_carrier():
    assert next_step(holder(has_carrier=False), unavailable={Step.MUTE}) is Step.STORE_CARRIER


@pytest.mark.parametrize(
    ("state", "unavailable"),
    [
        (holder(None, Phase.UNKNOWN, is_answer_outdated=True), Step.INSPECT),
        (link(STANDBY, Phase.UNKNOWN, None), Step.MUTE),
        (holder(phase=Phase.MUTED, muted_for=UNCONFIRMED, is_answer_outdated=True), Step.STORE_MUTED),
        (link(None, Phase.OPEN, ACTIVE, is_answer_outdated=True), Step.ASK),
        (holder(ACTIVE, Phase.ANNOUNCED, is_answer_outdated=True), Step.ASK),
        (holder(PERMANENT, is_answer_outdated=True), Step.ASK),
    ],
)
def test_a_link_waits_for_a_step_that_has_failed(state, unavailable):
    assert (next_step(state), next_step(state, {unavailable})) == (unavailable, None)


@pytest.mark.parametrize(
    ("before", "has_carrier", "was_down", "is_news"),
    [
        (None, True, False, True),
        (True, True, False, False),
        (True, True, True, True),
        (True, False, True, True),
        (False, False, True, False),
        (False, True, True, True),
    ],
)
def test_only_a_change_or_an_interruption_of_the_carrier_is_news(before, has_carrier, was_down, is_news):
    state = holder(has_carrier=before)
    assert state.record_carrier(has_carrier=has_carrier, was_down=was_down) is is_news
    assert state.works is (has_carrier and not was_down)


def test_only_a_muted_link_with_a_new_report_loses_its_answer():
    unchanged, changed = muted(UNCONFIRMED, ACTIVE), replace(muted(UNCONFIRMED, ACTIVE), shown=None)
    answering = replace(holder(), shown=None)
    for state in (unchanged, changed, answering):
        state.begin_asking()
    assert (unchanged.answer, changed.answer, answering.answer) == (ACTIVE, None, ACTIVE)


def test_an_unconfirmed_link_gives_its_provider_a_moment_before_it_probes():
    state = replace(muted(UNCONFIRMED, None), shown=None)
    state.begin_asking()
    assert (next_step(state), next_step(replace(state, now=NOW + ANSWER_SECONDS))) == (None, Step.PROBE)


@pytest.mark.parametrize(
    ("role", "before", "answer", "delay", "step"),
    [
        (STANDBY, None, ACTIVE, 0.0, Step.PROBE),
        (STANDBY, None, ACTIVE, FIRST_PROBE_DELAY, None),
        (UNCONFIRMED, ACTIVE, None, 0.0, None),
    ],
)
def test_a_confirmation_ends_the_wait_for_a_probe_unless_one_was_answered(role, before, answer, delay, step):
    state = muted(role, before, probe_delay=delay, probe_at=NOW + 0.1)
    state.record_answer(answer)
    assert next_step(state) is step


def test_a_probe_counts_once_and_is_followed_by_a_call_of_the_provider():
    state = muted(STANDBY, ACTIVE, is_probing=True)
    assert (state.record_probe(is_answered=False), state.record_probe(is_answered=False)) == (True, False)
    assert next_step(state) is Step.ASK


def states():
    """Yield the links in a pod, in each combination of the facts that concern their safety."""
    places = [(role, Phase.UNKNOWN, None) for role in (None, ACTIVE, STANDBY, UNCONFIRMED)]
    places += [(None, Phase.OPEN, None), (ACTIVE, Phase.OPEN, None), (STANDBY, Phase.MUTED, STANDBY)]
    for muted_for in (STANDBY, UNCONFIRMED):
        places += [(role, Phase.MUTED, muted_for) for role in (None, ACTIVE, UNCONFIRMED)]
        places += [(ACTIVE, phase, muted_for) for phase in (Phase.UNMUTING, Phase.UNMUTED, Phase.ANNOUNCED)]
    answers = (None, ACTIVE, STANDBY, PERMANENT)
    names = ("has_carrier", "has_lost_carrier", "has_damaged_rules", "is_answer_outdated")
    for (role, phase, muted_for), answer, silent_at in itertools.product(places, answers, (NOW, 0.0)):
        if phase is Phase.UNMUTING and answer is STANDBY:  # That answer ends the phase.
            continue
        for values in itertools.product((False, True), repeat=len(names)):
            facts = dict(zip(names, values, strict=True))
            yield link(role, phase, answer, muted_for=muted_for, silent_at=silent_at, **facts)


def test_no_rule_is_unsafe_even_if_those_before_it_are_skipped():
    for state in states():
        due = {rule.step for rule in RULES if rule.applies(state)}
        has_rules = state.is_muted and not state.has_damaged_rules
        if Step.STORE_MUTED in due or (Step.ASK in due and state.role is STANDBY):
            assert has_rules, state
        if due & {Step.UNMUTE, Step.ANNOUNCE}:
            assert (state.role, state.has_carrier, state.has_lost_carrier) == (ACTIVE, True, False), state
            assert state.answer is not STANDBY, state
            assert not state.is_answer_outdated, state
        if Step.UNMUTE in due:
            assert state.silent_at == NOW, state


def test_the_diagram_has_exactly_the_changes_of_role_that_the_rules_make():
    changes = set()
    for state in states():
        stored = {Step.STORE_MUTED: state.muted_role, Step.STORE_ACTIVE: ACTIVE, Step.END_ROLE: None}
        if (step := next_step(state)) in stored:
            changes.add((state.role, stored[step]))
    assert changes == set(TRANSITIONS)
