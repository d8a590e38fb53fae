"""The search for pools near a range."""

from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.overlap import Footprint
from dragoman_network._state._spans import SpanIndex

SPANS = st.builds(lambda start, size: range(start, start + size), st.integers(0, 200), st.integers(1, 70))
RANGES = st.lists(SPANS, max_size=3)


def footprint(name, spans):
    return Footprint(name, tuple(IpSet([span]) for span in spans), shared=False)


@given(st.lists(st.tuples(st.sampled_from("abcde"), st.none() | RANGES)), RANGES)
def test_it_finds_exactly_the_overlapping_pools_after_any_changes(changes, wanted):
    index = SpanIndex()
    for name, spans in changes:
        index.set(name, None if spans is None else footprint(name, spans))

    latest = {name: spans or () for name, spans in changes}
    expected = {name for name in latest if any(ipset.overlap(own, other) for own in latest[name] for other in wanted)}
    assert index.near(footprint("new", wanted)) == expected
