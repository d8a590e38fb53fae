"""Whether two selectors exclude each other, compared with trying every node."""

import itertools

from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_network._translation._node_sets import NodeSet

KEYS, VALUES = ("site", "rack"), ("a", "b", "")
NODES = [
    {key: value for key, value in zip(KEYS, values, strict=True) if value is not None}
    for values in itertools.product((*VALUES, "other", None), repeat=len(KEYS))
]
keys, values = st.sampled_from(KEYS), st.sampled_from(VALUES)
conditions = st.builds(
    LabelRequirement, key=keys, operator=st.sampled_from(["In", "NotIn"]), values=st.tuples(values, values)
) | st.builds(LabelRequirement, key=keys, operator=st.sampled_from(["Exists", "DoesNotExist"]), values=st.just(()))
selectors = st.builds(
    LabelSelector,
    match_labels=st.dictionaries(keys, values, max_size=1),
    match_expressions=st.lists(conditions, max_size=2).map(tuple),
).filter(lambda selector: any(map(selector.matches, NODES)))


@given(selectors, selectors)
def test_selectors_exclude_each_other_if_no_node_matches_both(one, other):
    has_common_node = any(one.matches(labels) and other.matches(labels) for labels in NODES)
    assert NodeSet.of(one).excludes(NodeSet.of(other)) != has_common_node
