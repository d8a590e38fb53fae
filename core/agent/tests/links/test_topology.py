"""The topology that the host-link rule gets, from real links and a fake sysfs."""

import subprocess

import pytest

from dragoman.linux.topology import read_topology
from dragoman.model.devices.host_links import as_prepared, conflict
from dragoman_hookspecs import Device, Link, LinkSource
from dragoman_testkit import netns as namespaces
from dragoman_testkit.sysfs import FakeSysfs

pytestmark = pytest.mark.kernel


@pytest.fixture
def topology_after(tmp_path):
    """Return a function that runs ``ip`` commands on a host with pf0 and two VFs."""
    FakeSysfs(tmp_path).add_pf("pf0", bus=1, vfs=2)

    def run(*commands):
        links = [f"link add {name} up type ifb" for name in ("pf0", "pf0v0", "pf0v1")]
        subprocess.run(["ip", "-batch", "-"], input="\n".join([*links, *commands]), text=True, check=True)
        return read_topology(tmp_path)

    with namespaces.private_host():
        yield run


def nic(link, **fields):
    return Device(name=link, identity=link, link=link, **fields)


def test_the_pf_of_a_vf_that_the_host_uses_stays_but_its_other_vfs_are_free(topology_after):
    topology = topology_after("route add default dev pf0v0")
    assert conflict(nic("pf0", selected_by_name=True), [], topology).startswith("link pf0 is the PF of pf0v0")
    assert conflict(nic("pf0v1", depends_on=("pf0",)), [], topology) == ""


@pytest.mark.parametrize("link", ["pf0v0", "pf0"])
def test_a_secondary_default_route_needs_a_selector_with_the_name(topology_after, link):
    topology = topology_after("route add default dev pf0v0 table 100")
    assert "in table 100 (IPv4); it is offered only if" in conflict(nic(link), [], topology)
    assert conflict(nic(link, selected_by_name=True), [], topology) == ""


def test_a_share_is_checked_for_every_link_it_may_get_and_at_attach_for_the_one_it_got(topology_after):
    topology = topology_after("link add mv0 link pf0v0 type macvlan")
    fields = {"allow_multiple_allocations": True, "link_source": LinkSource.HOST, "takes_over": ("pf0v0", "pf0v1")}
    shared = Device(name="vfs", identity="vfs", **fields)
    assert conflict(shared, [], topology) == "link pf0v0 carries macvlan mv0 of the host"
    assert conflict(as_prepared(shared, Link(name="pf0v0", identity="pci:0")), [], topology)
    assert conflict(as_prepared(shared, Link(name="pf0v1", identity="pci:1")), [], topology) == ""
