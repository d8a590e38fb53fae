"""Namespaces that are listed or selected."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit.namespace_access import NamespaceAccess

NAMES = st.sampled_from(["a", "b", "c"])
LABELS = st.dictionaries(st.sampled_from(["team", "tier"]), st.sampled_from(["x", "y"]))
CONDITIONS = st.sampled_from(
    [
        {"key": "team", "operator": "DoesNotExist"},
        {"key": "tier", "operator": "NotIn", "values": ["x"]},
        {"key": "kubernetes.io/metadata.name", "operator": "In", "values": ["a", "b"]},
    ]
)
SELECTORS = st.fixed_dictionaries({"matchLabels": LABELS, "matchExpressions": st.lists(CONDITIONS, max_size=2)})
ACCESS = st.fixed_dictionaries({"namespaces": st.lists(NAMES)}, optional={"namespaceSelector": SELECTORS}).map(
    NamespaceAccess.of
)


@given(ACCESS, ACCESS, NAMES, LABELS)
def test_narrowing_admits_nobody_whom_either_side_refuses_and_is_done_at_once(written, in_force, name, labels):
    narrowed = NamespaceAccess.of(written.within(in_force).written_into({}))
    by_both = written.admits(name, labels) and in_force.admits(name, labels)

    assert written.covers(narrowed)
    is_listed_once = (name in written.names) != (name in in_force.names)
    if written.selector and in_force.selector and is_listed_once:
        assert narrowed.admits(name, labels) <= by_both
    else:
        assert narrowed.admits(name, labels) == by_both
    if written.covers(in_force):
        assert by_both == in_force.admits(name, labels)


@pytest.mark.parametrize("selector", [None, {}, {"matchLabels": {}}, {"matchLabel": {"team": "x"}}, "team=x", [1]])
def test_a_selector_that_is_empty_or_invalid_admits_nobody(selector):
    assert NamespaceAccess.of({"namespaceSelector": selector}).is_closed
