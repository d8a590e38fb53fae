"""What happens to a link's rules in each state."""

import itertools

import pytest

from dragoman_policy._node.decide import RULES, Action, LinkState, ListState, PodState, State, TableState, decide

TABLE = """
link      policies       pod               table           action
any       MISSING        any               any             KEEP
ENTERING  CLASS_UNKNOWN  any               any             APPLY
ENTERING  STORED,LIVE    any               any             APPLY
IN_USE    CLASS_UNKNOWN  any               any             KEEP
IN_USE    STORED,LIVE    any               WANTED,DAMAGED  APPLY
IN_USE    STORED,LIVE    any               OWN,EMPTY       ROLL_OUT
IN_USE    STORED         any               INHERITED       KEEP
IN_USE    LIVE           STORED            INHERITED       KEEP
IN_USE    LIVE           UNAVAILABLE,LIVE  INHERITED       ROLL_OUT
"""
ROWS = TABLE.strip().splitlines()[1:]


def states(row):
    columns = zip((LinkState, ListState, PodState, TableState), row.split(), strict=False)
    choices = [list(kind) if names == "any" else [kind[each] for each in names.split(",")] for kind, names in columns]
    return [State(link=a, policies=b, pod=c, table=d) for a, b, c, d in itertools.product(*choices)]


@pytest.mark.parametrize("row", ROWS, ids=lambda row: "-".join(row.split()))
def test_each_state_has_its_action(row):
    assert set(map(decide, states(row))) == {Action[row.split()[-1]]}


def test_the_table_has_every_state_once():
    found = [each for row in ROWS for each in states(row)]
    assert (len(found), set(found)) == (len(set(found)), set(states("any any any any")))


def test_every_rule_decides_some_state():
    assert {next(rule for rule in RULES if rule.applies(each)) for each in states("any any any any")} == set(RULES)
