"""The verdicts on the two flows."""

from tests.chaos.rules import OLD_RELEASE
from tests.chaos.traffic import Target, Verdicts

POD = Target("node-1", 7, 1, "node-1-resident-1", "198.18.0.2")


def see(verdicts, *, forbidden=False, allowed=True):
    return [(each.rule, each.known) for each in verdicts.see(POD, forbidden=forbidden, allowed=allowed)]


def test_an_open_pod_is_excused_only_after_an_old_agent_and_until_it_was_isolated():
    verdicts = Verdicts()
    assert see(verdicts, forbidden=True) == [("forbidden flow passed", "")]
    verdicts.old_boots.add(POD.boot)
    assert see(verdicts, forbidden=True) == [("forbidden flow passed", OLD_RELEASE)]
    assert see(verdicts) == []
    assert see(verdicts, forbidden=True) == [("forbidden flow passed", "")]


def test_an_allowed_flow_may_lose_two_probes_in_a_row_but_not_three():
    verdicts = Verdicts()
    found = [see(verdicts, allowed=each) for each in (False, False, True, False, False, False)]
    assert found == [[]] * 5 + [[("allowed flow dropped", "")]]
