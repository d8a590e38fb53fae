"""``Selector`` returns what ``split`` returns, whichever shapes it has seen before."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit.netlink import nlattr

# Few types and lengths, so that different shapes often have the same total length.
ATTRIBUTE = st.builds(nlattr.pack, st.sampled_from([1, 2, 3, 3 | nlattr.NESTED]), st.binary(max_size=6))
MESSAGE = st.lists(ATTRIBUTE | st.binary(max_size=5), max_size=4).map(lambda parts: b"head" + b"".join(parts))


@pytest.mark.variation
@given(st.lists(MESSAGE, min_size=5, max_size=30))
def test_selected_attributes_equal_split_ones_even_in_malformed_messages(messages):
    selector = nlattr.Selector({1, 3}, 4)
    for message in messages * 2:
        wanted = [pair for pair in nlattr.split(message, 4) if pair[0] in {1, 3}]
        assert list(zip(*selector.select(message), strict=True)) == wanted


def test_more_shapes_than_are_cached():
    selector = nlattr.Selector({1})
    for size in [*range(600)] * 2:
        assert selector.select(nlattr.pack(2, bytes(size)) + nlattr.pack(1, b"eth0")) == ((1,), (b"eth0",))
