import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

INTERVAL = st.builds(range, st.integers(0, 40), st.integers(0, 40))
INTERVALS = st.lists(INTERVAL, max_size=5)


def members(addresses):
    return [addresses.nth(index) for index in range(addresses.size)]


@given(INTERVALS, INTERVALS, INTERVAL, st.sampled_from([1, 2, 4, 16]))
@example([range(2), range(2, 4)], [], range(4), 4)
def test_it_behaves_like_a_set(first, second, window, size):
    plain = set().union(*first)
    aligned = [range(start, start + size) for start in range(0, 48, size)]

    assert members(IpSet(first) - IpSet(second)) == sorted(plain.difference(*second))
    assert members(IpSet(first) & IpSet(second)) == sorted(plain & set().union(*second))
    assert members(IpSet(first).within(window)) == sorted(plain.intersection(window))
    assert (IpSet(first) == IpSet(second)) is (plain == set().union(*second))
    assert IpSet(first) == IpSet.of(plain) != plain
    assert {each for each in range(42) if each in IpSet(first)} == plain
    assert list(IpSet(first).networks(size)) == [each for each in aligned if plain.issuperset(each)]


def test_the_families_do_not_meet():
    everything = IpSet([ipset.parse("::/0"), ipset.parse("0.0.0.0/0")])

    assert [ipset.cidr(each) for each in everything.intervals] == ["::/0", "0.0.0.0/0"]
    assert everything.size == 2**128 + 2**32


@pytest.mark.parametrize(
    ("address", "family"), [("0.0.0.0", 4), ("255.255.255.255", 4), ("::", 6), (":".join(["ffff"] * 8), 6)]
)
def test_the_first_and_last_address_of_each_family_keep_their_family(address, family):
    number = ipset.number(address)
    assert (ipset.family(number), str(ipset.ip(number))) == (family, address)


@given(st.ip_addresses(), st.sampled_from(["", "a", "blue-1", "z" * 63]))
def test_an_address_keeps_its_network_and_differs_from_that_of_another(address, network):
    number = ipset.number(str(address), network)

    assert (ipset.ip(number), ipset.family(number), ipset.network_name(number)) == (address, address.version, network)
    assert ipset.parse(ipset.cidr(ipset.enclosing(number, 4))) == ipset.enclosing(number, 4)
    assert ipset.on_network(number, "red") == ipset.number(str(address), "red") != number


@pytest.mark.parametrize(("text", "size"), [("192.0.2.1-192.0.2.9", 9), ("::5-::5", 1), ("192.0.2.1", 1)])
def test_a_range_includes_both_ends(text, size):
    found = ipset.parse(text)
    assert (ipset.label(found.start), len(found)) == (text.partition("-")[0], size)


@pytest.mark.parametrize("text", ["192.0.2.9-192.0.2.1", "::1-192.0.2.1"])
def test_a_range_that_runs_backwards_or_across_families_is_refused(text):
    with pytest.raises(ValueError, match="does not follow"):
        ipset.parse(text)
