"""When new rules replace those of a running pod."""

from dragoman_policy._node.rollout import Rollout
from dragoman_policy._node.ruleset import Ruleset
from dragoman_policy._peers import PodQuery


def needing(query):
    return Ruleset(peers={query: PodQuery(networks=frozenset())})


def test_under_constant_edits_the_rules_keep_up_and_never_lack_their_peers():
    rollout = Rollout()
    for second in range(60):
        rollout.propose(needing(f"q{second}"), second, has_pod=True)
        rollout.advance({f"q{second - 2}"}, second)
        assert rollout.applied == (needing(f"q{second - 2}") if second >= 2 else None)
    assert rollout.queries == {"q57", "q58", "q59"}


def test_without_answers_the_newest_rules_apply_ten_seconds_after_the_first_edit():
    rollout = Rollout()
    rollout.propose(needing("first"), 0, has_pod=True)
    rollout.propose(needing("second"), 9, has_pod=True)
    assert (rollout.advance((), 9), rollout.applied) == (1, None)
    assert (rollout.advance((), 10), rollout.applied) == (None, needing("second"))


def test_rules_for_an_unknown_pod_wait_unless_they_are_needed_at_once():
    rollout = Rollout()
    rollout.propose(Ruleset(), 0, has_pod=False)
    assert (rollout.advance((), 0), rollout.applied) == (10, None)
    assert (rollout.advance((), 0, at_once=True), rollout.applied) == (None, Ruleset())


def test_proposing_the_newest_rules_again_does_not_make_them_wait_again():
    rollout, rules = Rollout(), needing("q")
    rollout.propose(rules, 0, has_pod=True)
    rollout.advance((), 10)
    rollout.propose(rules, 11, has_pod=True)
    assert (rollout.advance((), 11), rollout.applied) == (None, rules)
