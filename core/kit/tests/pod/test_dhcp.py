"""Parsing of DHCP replies. The lab tests the client against dnsmasq."""

import contextlib
import ipaddress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_kit.pod._dhcp.client import LeaseRefused, parse_reply

ACK, NAK = 5, 6
OPTIONS = {53: [ACK], 54: [192, 0, 2, 1], 51: [0, 0, 3, 32], 1: [255, 255, 255, 0], 3: [192, 0, 2, 254]}


def encode(options):
    return b"".join(bytes([code, len(value), *value]) for code, value in options)


def reply(options, file=b"", sname=b""):
    """Return a reply for 192.0.2.50, laid out as in RFC 2131."""
    header = (b"\x02\x01\x06" + bytes(13) + bytes([192, 0, 2, 50])).ljust(44, b"\0")
    return header + sname.ljust(64, b"\0") + file.ljust(128, b"\0") + bytes([99, 130, 83, 99]) + options + b"\xff"


def parse(options, server=None, **fields):
    """Parse the reply to a request sent at time 1000."""
    return parse_reply(reply(encode((OPTIONS | options).items()), **fields), ACK, bytes(6), 1000, server)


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


@pytest.mark.parametrize(
    ("overload", "networks"), [({}, [1]), ({52: [1]}, [1, 2]), ({52: [2]}, [1, 3]), ({52: [3]}, [1, 2, 3])]
)
def test_file_and_sname_hold_options_only_if_option_52_says_so(overload, networks):
    first, file, sname = ([8, number, 192, 0, 2, 7] for number in (1, 2, 3))
    lease = parse({121: first} | overload, file=encode([(121, file)]) + b"\xff", sname=encode([(121, sname)]) + b"\xff")
    assert lease.routes == [(f"{number}.0.0.0/8", "192.0.2.7") for number in networks]


def test_a_repeated_option_with_one_value_is_read_once():
    twice = encode(OPTIONS.items()) * 2
    assert parse_reply(reply(twice), ACK, bytes(6), 1000) == parse({})


def test_a_reply_that_is_cut_off_inside_an_option_is_not_used():
    whole = reply(encode((OPTIONS | {121: [8, 10, 192, 0, 2, 7] * 2}).items()))
    assert parse_reply(whole[:-7], ACK, bytes(6), 1000) is None


@st.composite
def networks(draw):
    return ipaddress.IPv4Network((draw(st.integers(0, 2**32 - 1)), draw(st.integers(0, 32))), strict=False)


@pytest.mark.variation
@settings(max_examples=100, derandomize=True)
@given(st.lists(st.tuples(networks(), st.ip_addresses(v=4)), min_size=1, max_size=80), st.randoms(use_true_random=True))
def test_a_lease_is_the_same_however_its_options_are_split_and_spread(routes, random):
    classless = b"".join(
        bytes([to.prefixlen]) + to.network_address.packed[: -(-to.prefixlen // 8)] + via.packed for to, via in routes
    )
    left = {code: bytes(value) for code, value in (OPTIONS | {121: classless}).items()}
    parts = []
    while left:
        code, size = random.choice(list(left)), random.choice([0, 1, 3, 40, 255])
        parts.append(bytes(random.randrange(2)) + encode([(code, left[code][:size])]))
        left = {key: rest for key, value in left.items() if (rest := value[size:] if key == code else value)}
    fields, overload = {}, random.randrange(4)
    for name, bit, room in (("sname", 2, 63), ("file", 1, 127)):
        field = b""
        while overload & bit and parts and len(parts[-1] + field) <= room:
            field = parts.pop() + field
        fields[name] = field + b"\xff" if overload & bit else random.randbytes(room)

    lease = parse_reply(reply(b"".join(parts) + encode([(52, [overload])]), **fields), ACK, bytes(6), 1000)

    assert (lease.address, lease.server, lease.expires_at) == ("192.0.2.50/24", "192.0.2.1", 1800)
    assert lease.routes == [(str(to), str(via) if int(via) else "") for to, via in routes]


@pytest.mark.variation
@settings(max_examples=200, derandomize=True)
@given(st.dictionaries(st.integers(0, 280), st.integers(0, 255), max_size=6), st.integers(0, 300))
def test_a_damaged_reply_gives_a_consistent_lease_or_none(damage, length):
    routes = encode([(121, [8, 10, 192, 0, 2, 7])])
    data = bytearray(reply(encode((OPTIONS | {52: [3]}).items()) + routes, file=routes, sname=routes).ljust(281, b"\0"))
    for offset, value in damage.items():
        data[offset] = value
    for message in (bytes(data), bytes(data[:length])):
        with contextlib.suppress(LeaseRefused):
            lease = parse_reply(message, ACK, bytes(6), 1000)
            assert lease is None or 1000 < lease.renew_at <= lease.rebind_at < lease.expires_at
