"""Each kind of value: its spellings, what is refused with which advice, and properties of the parsers."""

import ipaddress
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from dragoman_hookspecs import values as v

FORMATS = {name: each for name, each in vars(v).items() if isinstance(each, v.Format)}
quick = settings(max_examples=30, derandomize=True, deadline=None, database=None)


@pytest.mark.parametrize(
    ("format_", "normal", "spellings"),
    [
        (v.INTEGER, 1500, ["1500", 1500.0]),
        (v.NUMBER, 0.5, ["0.5"]),
        (v.BOOLEAN, True, ["true", "Yes", "ON", "1", 1]),
        (v.BOOLEAN, False, ["False", "no", "off", "0", 0]),
        (v.one_of("802.1Q", "802.1ad"), "802.1Q", ["802.1q"]),
        (v.SYSCTL, "1", [1, True, "on", " 1 ", "0x1"]),
        (v.SYSCTL, "-1", [-1]),
        (v.GUID, "00:02:c9:03:00:01:02:03", ["0x0002C90300010203", "0002:c903:0001:0203"]),
        (v.PCI_ADDRESS, "0000:3b:00.1", ["3b:00.1", "0000:3B:00.1", "00000000:3B:00.1"]),
        (v.PCI_ADDRESS, "10000:01:00.0", []),
        (v.PCI_ID, "0x15b3", ["15b3", "15B3", "0X15B3"]),
        (v.INTERFACE_ADDRESS, "2001:db8::1/64", ["2001:DB8:0::1/64"]),
        (v.NETWORK, "192.0.2.7/32", ["192.0.2.7"]),
        (v.ROUTE_DESTINATION, "2001:db8::7/128", ["2001:db8::7"]),
        (v.ROUTE_DESTINATION, "default", ["Default"]),
        (v.RATE, "10G", ["10Gbit", "10 Gbit/s", "10Gbps", "10Gb/s", "10gbit", "10g", "10000M", "1e10", 10**10]),
        (v.RATE, "2500M", ["2.5G", "2500mbit", 2.5e9]),
        (v.RATE, "1Gi", ["1Gibit", "1024Mi"]),
        (v.MEGABITS, 2500, ["2500", "2.5G", "2500Mbit", "2500mbit", "2500000000bit"]),
        (v.DURATION, 90, ["90", "90s", "1m30s", "1.5m", "1 min 30 sec", "90000ms", 90.0]),
        (v.DURATION, 90_000, ["1d1h"]),
        (v.QUANTITY, "0.5", [0.5]),
    ],
)
def test_spellings_have_one_normal_form(format_, normal, spellings):
    assert {repr(format_.parse(each)) for each in (normal, *spellings)} == {repr(normal)}


@pytest.mark.parametrize(
    ("format_", "value", "message"),
    [
        (v.INTEGER, "0100", "without leading zeros"),
        (v.INTEGER, True, "must be a whole number, not true"),
        (v.INTEGER, "1\u00a0500", r'not "1\u00a0500"'),
        (v.INTEGER, "1500\n", "must be a whole number"),
        (v.one_of("802.1Q"), "802x1Q", "must be one of 802.1Q"),
        (v.one_of("ab", "AB"), "Ab", "must be one of ab, AB"),
        (v.MAC, 20000000001, "put it in quotes"),
        (v.MAC, "02:00:00:00:00", "such as 02:00:00:00:00:01"),
        (v.PCI_ADDRESS, "nonsense", "such as 0000:3b:00.1"),
        (v.PCI_ID, 0x8086, 'in quotes: "0x8086"'),
        (v.PCI_ID, 0x1017, '"4119" if you typed 4119, "0x1017" if you typed 0x1017'),
        (v.PCI_ID, 15e3, "put it in quotes"),
        (v.IP_ADDRESS, "fe80::1%eth0", "must be an IP address"),
        (v.INTERFACE_ADDRESS, "192.0.2.7", "as in 192.0.2.7/24"),
        (v.INTERFACE_ADDRESS, "192.0.2.7/255.255.0.0", "write 192.0.2.7/16"),
        (v.NETWORK, "192.0.2.7/24", "write 192.0.2.0/24, or 192.0.2.7 for that host alone"),
        (v.ROUTE_DESTINATION, "::", "write ::/0"),
        (v.RATE, "10GB/s", "B stands for bytes"),
        (v.RATE, "100m", "write 100M"),
        (v.MEGABITS, "500kbit", "must be whole Mbit/s"),
        (v.DURATION, "1M", "such as 30s"),
        (v.DURATION, "1m30", "such as 30s"),
    ],
)
def test_an_ambiguous_or_invalid_value_gets_a_message_that_says_what_to_write(format_, value, message):
    with pytest.raises(ValueError, match=re.escape(message)):
        format_.parse(value)


@pytest.mark.variation
@pytest.mark.parametrize("name", FORMATS)
@quick
@given(data=st.data())
def test_any_value_is_refused_or_has_a_normal_form_that_is_stable(name, data):
    format_ = FORMATS[name]
    scalars = st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=8) | st.just([])
    for value in (data.draw(st.from_regex(format_.pattern, fullmatch=True)), data.draw(scalars)):
        normal = format_.normalise(value)
        assert repr(format_.normalise(normal)) == repr(normal)
        assert (format_.error(value) or "must be ").startswith("must be ")


@quick
@given(st.binary(min_size=6, max_size=6))
def test_each_notation_of_a_mac_gives_its_bytes(raw):
    notations = [raw.hex(":"), raw.hex("-").upper(), raw.hex(".", 2), raw.hex("-", 2), raw.hex()]
    assert {v.MAC.parse(each) for each in notations} == {raw.hex(":")}


@quick
@given(st.ip_addresses().filter(lambda ip: not ip.is_unspecified and "." not in ip.exploded.partition(":")[2]))
def test_an_address_alone_is_the_network_of_that_host(ip):
    assert list(ipaddress.ip_network(v.NETWORK.parse(ip.exploded))) == [ip]


@quick
@given(st.integers(1, 10**5), st.sampled_from(list(enumerate("kMGT", 1))), st.sampled_from(["", "bit", "bps", "b/s"]))
def test_a_rate_keeps_its_amount(amount, prefix, unit):
    power, letter = prefix
    assert v.bits_per_second(v.RATE.parse(f"{amount}{letter}{unit}")) == amount * 1000**power
    assert v.bits_per_second(v.RATE.parse(f"{amount}{letter}i{unit}")) == amount * 1024**power


@quick
@given(st.integers(0, 999), st.integers(0, 59), st.integers(0, 59))
def test_the_parts_of_a_duration_add_up(hours, minutes, seconds):
    assert v.DURATION.parse(f"{hours}h{minutes}m{seconds}s") == (hours * 60 + minutes) * 60 + seconds
