"""Several links with one ``podIfName`` get numbers."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_kit import link_names


@pytest.mark.parametrize(
    ("links", "taken", "expected"),
    [
        ("a:net1", "net1", "net1"),
        ("a:net1 a:net1", "", "net1 net2"),
        ("a:rdma0 a:rdma0", "", "rdma0 rdma1"),
        ("a:lan a:lan b:wan", "", "lan1 lan2 wan"),
        ("a:p09 a:p09", "", "p09 p10"),
        ("a:net1 b:net1", "", "net1 net1"),
        ("a:net{n}", "", "net1"),
        ("a:net{n} b:net{n} c:net2", "net3", "net1 net4 net2"),
        ("a:r{n}x a:r{n}x b:s{n}", "", "r1x r2x s1"),
    ],
)
def test_names(links, taken, expected):
    pairs = [tuple(each.split(":")) for each in links.split()]
    assert link_names.resolve(pairs, taken.split()) == expected.split()


@given(st.lists(st.sampled_from(["n{n}", "n1{n}", "{n}.{n}"])), st.sets(st.sampled_from(["n1", "n11", "n2", "1.1"])))
def test_numbered_names_are_free_and_fit_their_pattern(patterns, taken):
    names = link_names.resolve([("a", each) for each in patterns], taken)
    assert len(set(names) - taken) == len(patterns)
    assert all(map(link_names.may_become, patterns, names, strict=False))
