"""The verdicts on the two flows."""

from tests.chaos.traffic import Target, Verdicts

POD = Target("node-1", 7, 1, "node-1-resident-1", "198.18.0.2")


def see(verdicts, *, forbidden=False, allowed=True):
    return [(each.rule, each.known) for each in verdicts.see(POD, forbidden=forbidden, allowed=allowed)]


def test_a_forbidden_flow_is_a_violation_before_and_after_the_pod_was_isolated():
    verdicts = Verdicts()
    found = [see(verdicts, forbidden=each) for each in (True, False, True)]
    assert found == [[("forbidden flow passed", "")], [], [("forbidden flow passed", "")]]


def test_an_allowed_flow_may_lose_two_probes_in_a_row_but_not_three():
    verdicts = Verdicts()
    found = [see(verdicts, allowed=each) for each in (False, False, True, False, False, False)]
    assert found == [[]] * 5 + [[("allowed flow dropped", "")]]
