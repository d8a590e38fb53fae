"""The host-link rule as a table."""

import pytest

from dragoman.model.devices.host_links import (
    HostLink,
    Topology,
    as_prepared,
    conflict,
    dependency_problem,
    needs_topology,
)
from dragoman_hookspecs import Device, Link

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


def test_many_devices_may_depend_on_one_link_even_an_uplink():
    assert conflict(device("a", depends_on=("eth0",)), [device("b", depends_on=("eth0",))], HOST) == ""


def test_a_link_in_a_pod_does_not_block_the_link_that_now_has_its_name():
    assert reason(device("a", depends_on=("eth1",)), device("b", identity="pci:2", link="eth1")) == ""


@pytest.mark.parametrize(
    ("link", "problem"), [("eth2", "is down"), ("eth3", "has no carrier"), ("x", "does not exist")]
)
def test_a_broken_dependency_is_named(link, problem):
    assert dependency_problem(device(depends_on=("enp0", link)), HOST) == f"host link {link} {problem}"
