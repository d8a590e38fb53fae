"""Which PFs the settings mean, their MTU, and drivers that accept a VF count without creating the VFs."""

import shutil
import subprocess

import pytest

from dragoman_hookspecs import HostPaths, InvalidConfig
from dragoman_kit.host import Selector
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings, plugin
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.provisioning import Provisioner
from dragoman_sriov.settings import Iface
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench
from dragoman_testkit.sysfs import FakeSysfs

pytestmark = pytest.mark.kernel

INTEL = (Selector(vendor_ids=("8086",)),)


def sh(script):
    subprocess.run(["sh", "-ec", script], check=True)


class Node:
    """PFs in a fake sysfs tree, each with a veth link. ``limit`` is how many VFs their driver really creates."""

    def __init__(self, root):
        self.tree = FakeSysfs(root)
        self.now, self.limit, self.writes = 0.0, 128, []
        self.brought_up = []

    def add(self, name, bus, vfs=0):
        sh(f"ip link add {name} up type veth peer name wire{bus}")
        return self.tree.add_pf(name, bus=bus, vfs=vfs)

    def provisioner(self, *ifaces, **settings):
        settings = SriovSettings(ifaces=ifaces, **settings)
        return Provisioner(self.tree.root, settings, Holdings(), self._write, lambda: self.now, bring_up=self._bring_up)

    def _bring_up(self, pf):
        self.brought_up.append((pf.name, len(self.writes)))

    def _write(self, path, text):
        self.writes.append((path.parent.name, int(text)))
        path.write_text(str(min(int(text), self.limit)))


@pytest.fixture
def node(tmp_path):
    with netns.private_host():
        yield Node(tmp_path)


def messages(problems):
    return [each.message for each in problems]


def mtu(name):
    with Netlink() as netlink:
        return netlink.link(name).mtu


def test_a_name_wins_over_selectors_and_the_first_selectors_over_later_ones(node):
    for bus in (1, 2, 3):
        node.add(f"ens{bus}", bus)
    (node.add("ens4", 4) / "sriov_totalvfs").unlink()
    problems = node.provisioner(
        Iface(selectors=(Selector(pci_addrs=("03:00.0",)),), vf_count=3),
        Iface(selectors=INTEL, vf_count=2),
        Iface(if_name="ens1", vf_count=1),
        Iface(selectors=(Selector(if_names=("ens[12]",)),), vf_count=9),
        Iface(selectors=(Selector(if_names=("ens4",)),), vf_count=9),
    ).run()
    assert sorted(node.writes) == [("0000:01:00.0", 1), ("0000:02:00.0", 2), ("0000:03:00.0", 3)]
    assert messages(problems) == [
        "PF ifaces[3]: it means PF 0000:01:00.0, which belongs to ifaces[2]",
        "PF ifaces[4]: its selectors match no card with SR-IOV",
    ]


def test_only_the_vfs_of_selected_pfs_are_offered_with_their_entrys_bandwidth(node):
    node.tree.add_link(node.add("ens1", 1, vfs=2), "ens9", "pf0vf0")
    node.add("other", 2, vfs=1)
    settings = SriovSettings(ifaces=(Iface(selectors=(Selector(if_names=("ens*",)),), bandwidth="1G"),), offer="listed")
    inventory = Bench.of(plugin, settings, node.tree.root, 60, host=HostPaths(sys=node.tree.root)).scan()
    assert [device.name for device in inventory.devices] == ["0000-01-00-0-vfs"]


def test_a_pf_without_a_link_matches_only_on_infiniband(node):
    for bus, class_ in ((1, "0x020000"), (2, "0x020700")):
        pf = node.tree.add_pf(f"gone{bus}", bus=bus, vfs=0)
        shutil.rmtree(pf / "net")
        (pf / "class").write_text(class_)
    by_name = Iface(selectors=(Selector(if_names=("*",)),), vf_count=9)
    node.provisioner(by_name, Iface(selectors=INTEL, vf_count=2)).run()
    assert node.writes == [("0000:02:00.0", 2)]


def test_the_pf_of_the_default_route_is_provisioned_once_the_route_exists(node):
    node.add("ens1", 1)
    node.add("ens2", 2)
    provisioner = node.provisioner(Iface(selectors=(Selector(default_route=True),), vf_count=2))
    assert messages(provisioner.run()) == ["PF ifaces[0]: the node has no default route"]
    sh("ip route add default dev ens2")
    assert (provisioner.run(), node.writes) == ([], [("0000:02:00.0", 2)])


def test_an_mtu_is_raised_and_never_lowered(node):
    node.add("ens1", 1)
    node.add("ens2", 2)
    sh("ip link set ens2 mtu 9200")
    assert node.provisioner(Iface(selectors=INTEL, mtu=9000)).run() == []
    assert (mtu("ens1"), mtu("ens2")) == (9000, 9200)


def test_an_mtu_that_the_card_refuses_is_reported_and_the_vfs_are_still_created(node):
    sh("ip link add lower type veth; ip link add ens1 link lower type macvlan")  # It cannot exceed 1500.
    node.tree.add_pf("ens1", bus=1, vfs=0)
    [problem] = node.provisioner(Iface(if_name="ens1", mtu=9000, vf_count=2)).run()
    assert problem.message.startswith("PF ens1: cannot raise its MTU from 1500 to 9000")
    assert node.writes == [("0000:01:00.0", 2)]


def test_a_count_that_a_pf_ignores_while_down_is_written_again_as_soon_as_it_is_up(node):
    pf, node.limit = node.add("ens1", 1), 0
    provisioner = node.provisioner(Iface(if_name="ens1", vf_count=4))
    expected = ["PF ens1: its driver accepted a count of 4 VFs, but it has 0; bring the PF up"]
    assert messages(provisioner.run()) == messages(provisioner.run()) == expected
    assert len(node.writes) == 1
    node.limit = 128
    (pf / "net/ens1/flags").write_text("0x1003\n")
    assert (provisioner.run(), len(node.writes)) == ([], 2)


def test_retries_become_rarer_up_to_five_minutes(node):
    (node.add("ens1", 1) / "net/ens1/flags").write_text("0x1003\n")
    node.limit, times = 0, []
    provisioner = node.provisioner(Iface(if_name="ens1", vf_count=4))
    assert "see the kernel's log" in provisioner.run()[0].message
    for node.now in range(1000):
        if provisioner.is_due():
            provisioner.run()
            times.append(node.now)
    assert times == [10, 30, 70, 150, 310, 610, 910]
    assert len(node.writes) == 1 + len(times)


def test_a_pf_is_brought_up_before_the_first_count_and_not_for_a_retry(node):
    node.add("ens1", 1)
    node.limit = 0
    provisioner = node.provisioner(Iface(if_name="ens1", vf_count=4))
    for node.now in (0, 1000):
        provisioner.run()
    assert (node.brought_up, len(node.writes)) == ([("ens1", 0)], 2)


def test_a_pf_is_not_brought_up_for_a_resize_or_after_its_vfs_were_removed(node):
    pf = node.add("ens1", 1, vfs=2)
    provisioner = node.provisioner(Iface(if_name="ens1", vf_count=4), reconcile_vfs=True)
    provisioner.holdings_complete = True
    provisioner.run()
    for vf in pf.glob("virtfn*"):
        vf.unlink()
    provisioner.run()
    assert (node.brought_up, [count for _, count in node.writes]) == ([], [0, 4, 4])


@pytest.mark.parametrize("count", [None, 0, 999])
def test_a_pf_that_gets_no_count_is_not_brought_up(node, count):
    node.add("ens1", 1)
    node.provisioner(Iface(if_name="ens1", vf_count=count, mtu=9000)).run()
    assert (node.brought_up, node.writes) == ([], [])


def test_fewer_vfs_than_asked_for_are_reported_and_kept(node):
    pf, node.limit = node.add("ens1", 1, vfs=2), 3
    provisioner = node.provisioner(Iface(if_name="ens1", vf_count=8), reconcile_vfs=True)
    provisioner.holdings_complete = True
    assert "accepted a count of 8 VFs, but it has 3" in provisioner.run()[0].message
    assert (pf / "sriov_numvfs").read_text() == "3"


@pytest.mark.parametrize(
    ("iface", "message"),
    [
        ({}, "ifName: is required unless selectors"),
        ({"if_name": "ens1", "selectors": INTEL}, "ifName: cannot be combined"),
        ({"if_name": "ens1", "mtu": 0}, "mtu: must be between"),
    ],
)
def test_invalid_entries_are_refused(iface, message):
    with pytest.raises(InvalidConfig, match=message):
        Iface(**iface)
