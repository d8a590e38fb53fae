"""Parsing of DHCP replies. The lab tests the client against dnsmasq."""

import contextlib

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_kit.dhcp import LeaseRefused, parse_reply

ACK, NAK = 5, 6
OPTIONS = {53: [ACK], 54: [192, 0, 2, 1], 51: [0, 0, 3, 32], 1: [255, 255, 255, 0], 3: [192, 0, 2, 254]}


def parse(options, server=None):
    """Parse a reply for 192.0.2.50, laid out as in RFC 2131, to a request sent at time 1000."""
    header = (b"\x02\x01\x06" + bytes(13) + bytes([192, 0, 2, 50])).ljust(236, b"\0") + bytes([99, 130, 83, 99])
    body = b"".join(bytes([code, len(value), *value]) for code, value in (OPTIONS | options).items())
    return parse_reply(header + body + b"\xff", ACK, bytes(6), 1000, server)


def test_a_lease_of_800_seconds_has_the_default_timers():
    lease = parse({})
    assert (lease.address, lease.routes) == ("192.0.2.50/24", [("0.0.0.0/0", "192.0.2.254")])
    assert (lease.renew_at, lease.rebind_at, lease.expires_at) == (1400, 1700, 1800)


def test_classless_routes_replace_the_router():
    lease = parse({121: [9, 10, 128, 192, 0, 2, 7, 32, 10, 0, 0, 1, 0, 0, 0, 0]})
    assert lease.routes == [("10.128.0.0/9", "192.0.2.7"), ("10.0.0.1/32", "")]


def test_an_infinite_lease_is_not_negative():
    assert parse({51: [255] * 4}).expires_at == 1000 + 2**32 - 1


def test_only_the_chosen_server_can_refuse():
    assert parse({53: [NAK]}, server="192.0.2.2") is None
    with pytest.raises(LeaseRefused, match="wrong network"):
        parse({53: [NAK], 56: b"wrong network"}, server="192.0.2.1")


@settings(max_examples=200, derandomize=True)
@given(st.dictionaries(st.sampled_from([*OPTIONS, 56, 58, 59, 61, 121, 200]), st.binary(max_size=10), max_size=3))
def test_any_options_give_a_consistent_lease_or_none(options):
    with contextlib.suppress(LeaseRefused):
        lease = parse(options)
        assert lease is None or 1000 < lease.renew_at <= lease.rebind_at < lease.expires_at
