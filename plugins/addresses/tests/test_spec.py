import pytest
from hypothesis import given
from hypothesis import strategies as st

from dragoman_addresses.controller.status import Counts, pool_status
from dragoman_addresses.model.spec import Pool, RefusedPool, read_pool, read_pools
from dragoman_hookspecs import InvalidConfig, Route
from dragoman_kit.pools import ipset

STORAGE = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1", "exclude": ["192.0.2.0/28"]}


def body(*ranges, name="storage", created="2026-01-01T00:00:00Z", **spec):
    return {"metadata": {"name": name, "creationTimestamp": created}, "spec": {"ranges": list(ranges), **spec}}


@pytest.mark.parametrize(
    ("entry", "first", "size"),
    [
        (STORAGE, "192.0.2.16", 256 - 16 - 1),
        ({"cidr": "192.0.2.0/29", "gateway": "192.0.2.1", "exclude": ["192.0.2.2"]}, "192.0.2.3", 4),
        ({"cidr": "192.0.2.0/31", "exclude": None}, "192.0.2.0", 2),
        ({"cidr": "2001:DB8::/64", "gateway": "fe80::1"}, "2001:db8::1", 2**64 - 1),
        ({"cidr": "192.0.2.77/24", "start": "192.0.2.30", "end": "192.0.2.70"}, "192.0.2.30", 41),
        ({"cidr": "192.0.2.0/24", "start": "192.0.2.0", "end": "192.0.2.255"}, "192.0.2.1", 254),
        ({"cidr": "192.0.2.0/24", "end": "192.0.2.9", "exclude": ["192.0.2.1 - 192.0.2.7"]}, "192.0.2.8", 2),
        ({"cidr": "192.0.2.0/28", "exclude": ["192.0.2.5/29", "192.0.2.9-192.0.3.0"]}, "192.0.2.8", 1),
        ({"cidr": "2001:db8::/64", "start": "2001:DB8::a", "exclude": ["2001:db8::b-2001:db9::"]}, "2001:db8::a", 1),
    ],
)
def test_reserved_addresses_are_not_usable(entry, first, size):
    (usable,) = read_pool(body(entry)).usable.values()

    assert (str(ipset.ip(usable.nth(0))), usable.size) == (first, size)


def test_routes_use_the_gateway_of_the_range_that_the_address_is_in():
    pool = read_pool(
        body(
            STORAGE,
            {"cidr": "198.51.100.0/25", "gateway": "198.51.100.126"},
            {"cidr": "2001:db8::/64"},
            routes=[
                {"destination": "default", "metric": 500},
                {"destination": "203.0.113.0/24", "gateway": "192.0.2.2"},
                {"destination": "2001:db8:1::/48"},
            ],
        )
    )

    assigned = pool.configuration(map(ipset.number, ["198.51.100.7", "2001:db8::7"]))

    assert assigned.addresses == ("198.51.100.7/25", "2001:db8::7/64")
    assert assigned.routes == (
        Route(destination="default", gateway="198.51.100.126", metric=500),
        Route(destination="2001:db8:1::/48"),
    )


def routes_of(address, destination, *ranges):
    pool = read_pool(body(*ranges, routes=[{"destination": destination}]))
    return [(str(each.network), each.gateway) for each in pool.configuration([ipset.number(address)]).routes]


@pytest.mark.parametrize(
    ("prefix", "length", "everything", "spellings"),
    [
        ("192.0.2.", 24, "0.0.0.0/0", ["default", "Default", "0.0.0.0/0"]),
        ("2001:db8::", 64, "::/0", ["default", "::/0", "0::0/0", "0:0:0:0:0:0:0:0/0"]),
    ],
)
def test_all_spellings_of_a_default_route_mean_the_same(prefix, length, everything, spellings):
    plain = {"cidr": f"{prefix}0/{length}", "end": f"{prefix}9"}
    routed = {"cidr": f"{prefix}0/{length}", "start": f"{prefix}10", "gateway": f"{prefix}1"}
    for each in spellings:
        assert routes_of(f"{prefix}2", each, plain) == [(everything, None)]
        assert routes_of(f"{prefix}20", each, plain, routed) == [(everything, f"{prefix}1")]
        assert routes_of(f"{prefix}2", each, plain, routed) == []


def test_the_gateway_of_one_family_does_not_remove_the_written_default_route_of_the_other():
    ranges = {"cidr": "192.0.2.0/24", "gateway": "192.0.2.1"}, {"cidr": "2001:db8::/64"}
    assert routes_of("2001:db8::2", "::/0", *ranges) == [("::/0", None)]


@pytest.mark.parametrize(
    ("pool", "path"),
    [
        (body(), "spec.ranges"),
        (body({"cidr": "192.0.2.0"}), "spec.ranges[0].cidr"),
        (body(STORAGE | {"gateway": "198.51.100.1"}), "spec.ranges[0].gateway"),
        (body(STORAGE | {"exclude": ["198.51.100.0/28"]}), "spec.ranges[0].exclude[0]"),
        (body(STORAGE | {"exclude": ["192.0.2.9-192.0.2.1"]}), "spec.ranges[0].exclude[0]"),
        (body(STORAGE | {"exclude": ["2001:db8::-192.0.2.1"]}), "spec.ranges[0].exclude[0]"),
        (body(STORAGE | {"exclude": ["192.0.2.1-9"]}), "spec.ranges[0].exclude[0]"),
        (body(STORAGE | {"exclude": ["192.0.2.1@blue"]}), "spec.ranges[0].exclude[0]"),
        (body(STORAGE | {"start": "192.0.3.1"}), "spec.ranges[0].start"),
        (body(STORAGE | {"start": "192.0.2.9", "end": "192.0.2.8"}), "spec.ranges[0].end"),
        (body(STORAGE | {"end": "192.0.2.9"}, STORAGE | {"start": "192.0.2.9"}), "spec.ranges[1].cidr"),
        (body(STORAGE, network="VLAN 5"), "spec.network"),
        (body(STORAGE, whereabouts={"namespace": "Kube System"}), "spec.whereabouts.namespace"),
        (body(STORAGE | {"excludes": []}), "spec.ranges[0].excludes"),
        (body(STORAGE, {"cidr": "192.0.2.128/25"}), "spec.ranges[1].cidr"),
        (body(STORAGE, routes=[{"destination": "2001:db8::/32"}]), "spec.routes[0]"),
        (body(STORAGE, namespaces="team-a"), "spec.namespaces"),
        (body(STORAGE, namespaces=["Team A"]), "spec.namespaces[0]"),
        (body(STORAGE, namespaceSelector={}), "spec.namespaceSelector"),
        (body(STORAGE, routes=[{"destination": "default", "table": 0}]), "spec.routes[0].table"),
        (body(STORAGE, routes=[{"destination": "default", "scope": "link"}]), "spec.routes[0].scope"),
    ],
)
def test_an_invalid_field_is_named(pool, path):
    with pytest.raises(InvalidConfig) as refused:
        read_pool(pool)

    assert refused.value.faults[0].path == path


KEYS = st.sampled_from(["cidr", "start", "end", "gateway", "exclude", "destination", "metric"])
SCALARS = st.sampled_from([None, 1, True, "", "default", "192.0.2.0/24", "192.0.2.1", "::/0", "fe80::1%x", "::-::1"])
ENTRIES = st.dictionaries(KEYS, SCALARS | st.lists(SCALARS, max_size=2), max_size=2)


@given(ENTRIES, st.lists(ENTRIES | SCALARS, max_size=1))
def test_no_pool_breaks_another(entry, routes):
    pools = read_pools([body(STORAGE | entry, routes=routes), body({"cidr": "198.51.100.0/24"}, name="good")])

    assert isinstance(pools["good"], Pool)


def test_the_newer_of_two_overlapping_pools_is_refused():
    later = "2026-01-02T00:00:00Z"
    inside, excluded = ({"cidr": cidr} for cidr in ("192.0.2.128/25", "192.0.2.0/28"))

    pools = read_pools([body(inside, name="a", created=later), body(excluded, name="b", created=later), body(STORAGE)])

    assert {name: type(pool) for name, pool in pools.items()} == {"storage": Pool, "a": RefusedPool, "b": Pool}
    assert "older pool storage at 192.0.2.129" in pools["a"].message


def hosts(pool):
    return {ipset.ip(each).packed[-1] for usable in pool.usable.values() for part in usable.intervals for each in part}


def between(first, last, **more):
    return {"cidr": "192.0.2.0/24", "start": f"192.0.2.{first}", "end": f"192.0.2.{last}", **more}


def test_ranges_of_one_subnet_have_their_own_gateways_and_skip_all_of_them():
    ranges = between(1, 3, gateway="192.0.2.11"), between(10, 12, gateway="192.0.2.2")
    routes = [{"destination": "default"}, {"destination": "10.0.0.0/8", "gateway": "192.0.2.12"}]
    pool = read_pool(body(*ranges, routes=routes, network="blue"))

    assigned = pool.configuration([ipset.number("192.0.2.10", "blue")])

    assert hosts(pool) == {1, 3, 10}
    assert (assigned.addresses, assigned.gateways) == (("192.0.2.10/24",), ("192.0.2.2",))
    assert [route.gateway for route in assigned.routes] == ["192.0.2.2", "192.0.2.12"]


def test_no_pool_assigns_the_gateway_of_another_on_its_network():
    routed = body(between(10, 20, gateway="192.0.2.1"))

    pools = read_pools([routed, body(between(1, 2), name="same"), body(between(1, 2), name="other", network="red")])

    assert (hosts(pools["same"]), hosts(pools["other"])) == ({2}, {1, 2})


HOST = st.integers(1, 12)
SMALL_POOLS = st.tuples(HOST, HOST, st.sets(HOST, max_size=4), st.sampled_from(["", "blue"]), st.booleans())


@pytest.mark.variation
@given(st.lists(SMALL_POOLS, max_size=6))
def test_a_pool_is_refused_exactly_if_it_shares_an_address_without_both_allowing_it(drawn):
    bodies, accepted = [], {}
    for index, (one, other, excluded, network, shares) in enumerate(drawn):
        first, last = sorted((one, other))
        entry = between(first, last, exclude=[f"192.0.2.{each}" for each in excluded])
        bodies.append(body(entry, name=f"p{index}", network=network, allowOverlap=shares))
        own = {(network, each) for each in range(first, last + 1) if each not in excluded}
        if not any(own & older and not (shares and too) for older, too in accepted.values()):
            accepted[f"p{index}"] = own, shares

    assert {name for name, pool in read_pools(bodies).items() if isinstance(pool, Pool)} == accepted.keys()


def test_the_default_network_can_be_named():
    named = body(STORAGE, network="default")
    status = pool_status(named, [Counts(size=239, free=239, unclaimed=239)], (), "2026-01-01T00:00:00Z")
    pool = read_pool(named | {"status": status})
    assert (pool.network, pool.renamed) == ("", False)
