"""Blocks with exceptions, against Python's own subnets."""

from ipaddress import ip_address, ip_network

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_policy._policy import read_policy

pytestmark = pytest.mark.variation

SUBNETS = st.builds(
    lambda n, bits: ip_network((f"192.0.2.{n}", bits), strict=False), st.integers(0, 63), st.integers(26, 32)
)


@settings(derandomize=True, deadline=None)
@given(st.lists(st.tuples(SUBNETS, st.lists(SUBNETS, max_size=3)), min_size=1, max_size=4))
def test_a_rule_has_the_addresses_of_any_block_outside_that_blocks_exceptions(drawn):
    blocks = [(outer, [each for each in inner if each.overlaps(outer)]) for outer, inner in drawn]
    peers = [{"ipBlock": {"cidr": str(outer), "except": list(map(str, inner))}} for outer, inner in blocks]
    [rule] = read_policy({"spec": {"ingress": [{"from": peers}]}}).rules["ingress"]
    for address in (ip_address("192.0.2.0") + each for each in range(-1, 65)):
        expected = any(address in outer and not any(address in each for each in inner) for outer, inner in blocks)
        assert (int(address) in rule.blocks.get(4, ())) == expected
