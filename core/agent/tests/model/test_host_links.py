"""The host-link rule as a table."""

from dataclasses import replace

import pytest

from dragoman.devices.health.debounce import missed_outages
from dragoman.model.devices.host_links import (
    HostLink,
    Topology,
    as_prepared,
    conflict,
    dependencies,
    dependency_problem,
    needs_topology,
    taken,
)
from dragoman_hookspecs import Device, Link, LinkSource

LINKS = [
    HostLink(name="eth0"),
    HostLink(name="eth1", identity="pci:1"),
    HostLink(name="eth2", up=False),
    HostLink(name="eth3", carrier=False),
    HostLink(name="bond0", built_on=("eth1",)),
    HostLink(name="vlan7", built_on=("bond0",)),
]
HOST = Topology(links={link.name: link for link in LINKS} | {"enp0": LINKS[0]}, uplinks=frozenset({"eth0"}))
RELEASED_PASSTHRU = {"attributes": {"mode": "passthru"}, "filter_values": {"parentIfNames": "eth0"}}


def device(name="a", identity="pci:1", **fields):
    return Device(name=name, identity=identity, **fields)


def reason(new, *in_use):
    return conflict(new, in_use, HOST) if needs_topology(new, in_use) else ""


@pytest.mark.parametrize("fields", [{"link": "eth0"}, {"link": "enp0"}, {"takes_over": ("eth0",)}, RELEASED_PASSTHRU])
def test_no_uplink_is_taken(fields):
    assert "eth0 carries a default route" in reason(device(**fields))


def test_an_undeclared_host_link_is_checked_once_setup_has_named_it():
    assert "default route" in reason(as_prepared(device(), Link(name="eth0", identity="pci:0")))


@pytest.mark.parametrize("taker", [{"link": "eth1"}, {"takes_over": ("eth1",)}])
@pytest.mark.parametrize(
    "user",
    [
        {"depends_on": ("eth1",)},
        {"depends_on": ("vlan7",)},
        {"takes_over": ("eth1",)},
        {"link": "eth1", "allow_multiple_allocations": True},
        {"filter_values": {"pfNames": "eth1"}},
    ],
)
def test_taking_and_needing_a_link_exclude_each_other(taker, user):
    a, b = device("a", **taker), device("b", **user)
    assert "device b" in reason(a, b)
    assert "device a" in reason(b, a)
    assert reason(a, a) == reason(b, b) == ""


def test_a_conflict_says_that_the_other_device_is_in_use_only_if_that_device_needs_the_link():
    taker, user = device("a", link="eth1"), device("b", depends_on=("eth1",))
    assert reason(taker, user).endswith("device b, which is in use")
    assert "in use" not in reason(user, taker)


def test_many_devices_may_depend_on_one_link_even_an_uplink():
    assert conflict(device("a", depends_on=("eth0",)), [device("b", depends_on=("eth0",))], HOST) == ""


def test_a_link_in_a_pod_does_not_block_the_link_that_now_has_its_name():
    topology = Topology(links={"eth1": HostLink(name="eth1", identity="pci:0000:01:00.0")})
    moved = device("b", identity="pci:0000:02:00.0", link="eth1")
    assert conflict(device("a", depends_on=("eth1",)), [moved], topology) == ""


@pytest.mark.parametrize(
    ("link", "problem"), [("eth2", "is down"), ("eth3", "has no carrier"), ("x", "does not exist")]
)
def test_a_broken_dependency_is_named(link, problem):
    assert dependency_problem(device(depends_on=("enp0", link)), HOST).message == f"host link {link} {problem}"


def test_a_link_that_the_host_can_do_without_goes_only_to_a_device_selected_by_name():
    host = replace(HOST, host_use={"eth0": "link eth0 has the node's address", "eth3": "link eth3 is in a VRF"})
    assert conflict(device(link="eth3"), [], host).startswith("link eth3 is in a VRF; it is offered only if")
    assert conflict(device(link="eth3", selected_by_name=True), [], host) == ""
    assert conflict(device(link="eth0", selected_by_name=True), [], host) == "link eth0 has the node's address"


def test_a_link_that_is_in_a_pod_is_still_taken():
    assert "taken by device b" in reason(device("a", depends_on=("eth9",)), device("c"), device("b", link="eth9"))


def test_the_topology_is_not_read_where_nothing_can_conflict():
    child = device(depends_on=("eth1",))
    assert not needs_topology(child, [child])
    assert not needs_topology(device(), [device(link="eth1")])


@pytest.mark.parametrize(
    ("fields", "links"),
    [
        ({}, ()),
        ({"link": "eth1", "takes_over": ("eth2",)}, ("eth1", "eth2")),
        ({"link": "vf0", "link_source": LinkSource.CREATED}, ()),
        (RELEASED_PASSTHRU, ("eth0",)),
        (RELEASED_PASSTHRU | {"pool_attributes": ("mode",)}, ()),
    ],
)
def test_the_links_that_a_device_takes(fields, links):
    assert taken(device(**fields)) == links


def test_a_link_that_moves_does_not_need_what_it_is_built_on_or_itself():
    assert dependencies(device(link="eth1", filter_values={"pfNames": "eth1"})) == ()
    assert reason(device("a", link="vlan7"), device("b", takes_over=("eth1",))) == ""


CHOICE = {"takes_over": ("eth1", "eth2")}
SHARED_CHOICE = CHOICE | {"allow_multiple_allocations": True}


@pytest.mark.parametrize(
    ("fields", "target", "links"),
    [
        ({}, None, ()),
        ({}, Link(name="new0", identity="tag:1"), ()),
        ({"link": "eth1"}, Link(name="eth2", identity="tag:1"), ("eth2",)),
        (SHARED_CHOICE, Link(name="eth2", identity="pci:2"), ("eth2",)),
        (SHARED_CHOICE, Link(name="eth3", identity="pci:3"), ("eth3", "eth1", "eth2")),
        (CHOICE, Link(name="eth2", identity="pci:2"), ("eth2", "eth1", "eth2")),
    ],
)
def test_the_links_that_a_prepared_device_takes(fields, target, links):
    assert taken(as_prepared(device(**fields), target)) == links


@pytest.mark.parametrize(
    ("before", "after", "missed"),
    [
        ({}, {"carrier_losses": 5}, 0),
        ({}, {"carrier_losses": 6}, 1),
        ({}, {"carrier_losses": 6, "carrier": False}, 0),
        ({}, {"carrier_losses": 8, "carrier": False}, 2),
        ({"carrier": False}, {"carrier_losses": 6, "carrier": False}, 1),
        ({}, {"carrier_losses": 6, "identity": "pci:2"}, 0),
        ({"up": False}, {"carrier_losses": 6}, 0),
        ({}, {"carrier_losses": 6, "up": False}, 0),
    ],
)
def test_an_outage_between_two_readings_is_counted_unless_one_of_them_shows_it(before, after, missed):
    link = HostLink(name="eth1", identity="pci:1", carrier_losses=5)
    now = {"eth1": link._replace(**after), "new0": HostLink(name="new0", carrier_losses=1)}
    assert missed_outages({"eth1": link._replace(**before)}, now) == ({"eth1": missed} if missed else {})


def test_the_advice_for_a_vlan_without_carrier_names_the_port_below_it():
    links = HostLink("eth1", carrier=False), HostLink("storage", carrier=False, built_on=("eth1",))
    cause = dependency_problem(device(depends_on=("storage",)), Topology(links={each.name: each for each in links}))
    assert (cause.reason, cause.links, cause.advice.endswith("port of eth1")) == ("NoCarrier", ("eth1",), True)


def test_a_vlan_on_a_bond_without_carrier_names_only_the_ports_that_do_not_work():
    links = [
        HostLink("working"),
        HostLink("unplugged", carrier=False),
        HostLink("down", up=False),
        HostLink("bond0", carrier=False, built_on=("working", "unplugged", "down", "missing")),
        HostLink("storage", carrier=False, built_on=("bond0",)),
    ]
    cause = dependency_problem(device(depends_on=("storage",)), Topology(links={link.name: link for link in links}))
    assert sorted(cause.links) == ["down", "unplugged"]
