"""A Network's ``mtu`` does not raise a PF that the node itself uses."""

import subprocess

import pytest

from dragoman_hookspecs import HostPaths
from dragoman_kit.host import Selector
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings, plugin
from dragoman_sriov._groups import Group
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.provisioning import Provisioner
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench
from dragoman_testkit.sysfs import FakeSysfs

pytestmark = pytest.mark.kernel

PFS = (Selector(if_names=("ens1",)),)
VFS = Group(name="network-sriov-ens1-0123456789", pfs=PFS)
JUMBO = Group(name="network-sriov-ens1-abcdefabcd", pfs=PFS, mtu=9000)
ADDRESS = "ip address add 192.0.2.9/24 dev ens1"


@pytest.fixture
def sys(tmp_path):
    with netns.private_host():
        sh("ip link add ens1 up type veth peer name wire; ip link set wire up")
        tree = FakeSysfs(tmp_path)
        tree.add_pf("ens1", bus=1, vfs=1)
        yield tree.root


def sh(script):
    subprocess.run(["sh", "-ec", script], check=True)


def provision(sys, *groups):
    """Return the problems, and the PF's MTU afterwards."""
    problems = Provisioner(sys, SriovSettings(groups=groups), Holdings()).run()
    with Netlink() as netlink:
        return problems, netlink.link("ens1").mtu


@pytest.mark.parametrize(
    ("use", "evidence"),
    [
        (ADDRESS, "has the address 192.0.2.9/24"),
        ("ip route add default dev ens1", "carries a default route"),
        ("ip link add br0 type bridge; ip link set ens1 master br0", "is a port of bridge br0"),
        ("ip link add own link ens1 type macvlan", "carries macvlan own"),
        ("ip link add ens1v0 type veth; ip address add 192.0.2.9/24 dev ens1v0", "ens1v0 has the address"),
    ],
)
def test_a_used_pf_keeps_its_mtu_and_the_cause_names_the_use(sys, use, evidence):
    sh(use)
    (problem,), mtu = provision(sys, VFS, JUMBO)
    assert (mtu, problem.entries) == (1500, (JUMBO.name,))
    assert evidence in problem.evidence


def test_a_pf_is_raised_once_it_has_only_autoconfigured_addresses(sys):
    sh(f"{ADDRESS}; ip address add 2001:db8::9/64 dev ens1 valid_lft 600 preferred_lft 600")
    assert provision(sys, VFS, JUMBO)[1] == 1500
    sh("ip address del 192.0.2.9/24 dev ens1")
    assert provision(sys, VFS, JUMBO) == ([], 9000)


def test_a_hand_written_group_still_raises_a_used_pf(sys):
    sh(ADDRESS)
    (problem,), mtu = provision(sys, JUMBO, Group(name="own", pfs=PFS, mtu=4000))
    assert (mtu, problem.entries) == (4000, (JUMBO.name,))
    assert provision(sys, JUMBO, Group(name="own", pfs=PFS, mtu=9000)) == ([], 9000)


def test_the_vfs_of_a_network_show_the_mtu_of_their_pf(sys):
    (sys / "bus/pci/devices/0000:01:00.0/net/ens1/mtu").write_text("1500")
    (device,) = Bench.of(plugin, SriovSettings(groups=(VFS,)), sys, 60, host=HostPaths(sys=sys)).scan().devices
    assert device.attributes["parentMtu"] == 1500
