"""The node's addresses that a pool must skip."""

import ipaddress

from hypothesis import given
from hypothesis import strategies as st

from dragoman_addresses.pool._known import _common_start
from dragoman_kit.pools import ipset

GROUPS = st.lists(st.sampled_from([0, 0, 1, 0xAB, 0xFD00]), min_size=8, max_size=8)
IPV6 = GROUPS.map(lambda groups: ipaddress.ip_address(":".join(f"{group:x}" for group in groups)))


@given(st.ip_addresses(v=4) | IPV6, st.integers(0, 128))
def test_the_text_of_an_address_begins_like_every_subnet_that_has_it(address, length):
    subnet = ipaddress.ip_network((address, length % (address.max_prefixlen + 1)), strict=False)
    assert str(address).startswith(_common_start(ipset.parse(str(subnet))))


def test_the_addresses_of_services_begin_differently_from_a_pool():
    assert not "10.96.0.1".startswith(_common_start(ipset.parse("10.9.0.0/16")))
    assert not "fd00:96::1".startswith(_common_start(ipset.parse("fd00:9::/64")))
