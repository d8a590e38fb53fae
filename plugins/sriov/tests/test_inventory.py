"""Cards and faults that the lab cannot emulate, on a fake sysfs tree."""

import shutil

import pytest

from dragoman_hookspecs import HostPaths, Match
from dragoman_sriov import SriovSettings, plugin
from dragoman_sriov.holdings import Holdings
from dragoman_sriov.provisioning import Provisioner
from dragoman_sriov.settings import Iface
from dragoman_testkit.bench import Bench
from dragoman_testkit.sysfs import FakeSysfs

ALL = SriovSettings(offer="all")


@pytest.fixture
def tree(tmp_path):
    return FakeSysfs(tmp_path)


def inventory(tree, settings=ALL):
    return Bench.of(plugin, settings, tree.root, 60, host=HostPaths(sys=tree.root)).scan()


def scan(tree, settings=ALL):
    return {device.attributes["kernelIfName"]: device for device in inventory(tree, settings).devices}


def provisioner(tree, *, reconcile=False, **counts):
    ifaces = tuple(Iface(if_name=name, vf_count=count) for name, count in counts.items())
    return Provisioner(tree.root, SriovSettings(ifaces=ifaces, reconcile_vfs=reconcile), Holdings())


def vf_count(pf):
    return int((pf / "sriov_numvfs").read_text())


def test_the_last_of_128_vfs_has_its_attributes_and_answers_every_pool_filter(tree):
    pf = tree.add_pf("ens1", bus=3, vfs=128)
    (pf / "virtfn127/numa_node").write_text("1\n")
    devices = scan(tree)
    assert [device.attributes["vfID"] for device in devices.values()] == list(range(128))
    last = devices["ens1v127"]
    assert (last.name, last.depends_on) == ("0000-04-0f-6", ("ens1",))
    assert last.attributes == {
        "resource.kubernetes.io/pciBusID": "0000:04:0f.6",
        "resource.kubernetes.io/pcieRoot": "pci0000:00",
        "resource.kubernetes.io/numaNode": 1,
        "pfName": "ens1",
        "pfPciBusID": "0000:03:00.0",
        "vfID": 127,
        "vendor": "0x8086",
        "deviceID": "0x10ca",
        "driver": "igbvf",
        "kernelIfName": "ens1v127",
        "rdma": False,
    }
    assert last.filter_values == {
        "ifNames": "ens1v127",
        "pfNames": "ens1",
        "parentIfNames": Match.ALWAYS,
        "pciAddrs": "0000:04:0f.6",
        "vendorIDs": "0x8086",
        "deviceIDs": "0x10ca",
        "drivers": "igbvf",
    }


@pytest.mark.parametrize(
    ("settings", "offered"),
    [
        (SriovSettings(), set()),
        (ALL, {"ens1v0", "ens2v0"}),
        (SriovSettings(ifaces=(Iface(if_name="ens1"),)), {"ens1v0", "ens2v0"}),
        (SriovSettings(ifaces=(Iface(if_name="ens1"),), offer="listed"), {"ens1v0"}),
    ],
)
def test_the_settings_select_among_ethernet_pfs(tree, settings, offered):
    tree.add_pf("ens1", bus=1, vfs=1)
    tree.add_pf("ens2", bus=2, vfs=1)
    (tree.add_pf("ib0", bus=3, vfs=1) / "class").write_text("0x020700\n")
    assert set(scan(tree, settings)) == offered


@pytest.mark.parametrize("port_name", ["pf0vf0", "c1pf0vf12", "pf0sf88", "c1pf0", "pf0", "0", None])
def test_a_representor_is_not_taken_for_the_pf(tree, port_name):
    tree.add_link(tree.add_pf("uplink", bus=3, vfs=1, port_name="p0"), "rep0", port_name)
    assert scan(tree)["uplinkv0"].attributes["pfName"] == "uplink"
    [problem] = provisioner(tree, rep0=4).run()
    assert problem.message == "PF rep0: it is a representor; name the PF's own interface, uplink"


def test_a_pf_of_which_only_a_representor_is_left_makes_only_its_own_vfs_unhealthy(tree):
    tree.add_pf("rep", bus=1, vfs=1, port_name="pf0vf0")
    tree.add_pf("ens2", bus=2, vfs=1)
    devices = scan(tree)
    assert "PF 0000:01:00.0" in devices["repv0"].unhealthy
    assert "PF 0000:01:00.0" in devices["repv0"].cause.advice
    assert not devices["ens2v0"].unhealthy


def test_broken_vfs_are_reported_and_do_not_affect_the_others(tree):
    pf = tree.add_pf("ens1", bus=3, vfs=4)
    shutil.rmtree((pf / "virtfn0").resolve())
    (pf / "virtfn1/vendor").unlink()
    (pf / "virtfn2/numa_node").unlink()
    shutil.rmtree(pf / "virtfn3/net")
    assert {device.attributes["vfID"]: device.unhealthy for device in scan(tree).values()} == {
        2: "",
        3: "its driver igbvf provides no network interface",
    }
    assert [line.partition(":")[0] for line in inventory(tree).warnings] == [
        f"VF {n} of ens1 cannot be read" for n in (0, 1)
    ]
    assert [each.reason for each in inventory(tree).causes] == ["VfUnreadable"] * 2


def test_an_rdma_device_is_found_by_the_pci_address_of_its_vf(tree):
    pf = tree.add_pf("ens1", bus=3, vfs=2)
    (tree.root / "class/infiniband/mlx5_3").mkdir(parents=True)
    (tree.root / "class/infiniband/mlx5_3/device").symlink_to(pf / "virtfn1")
    assert [device.attributes["rdma"] for device in scan(tree).values()] == [False, True]


def test_pfs_that_cannot_get_their_vfs_do_not_keep_the_others_from_it(tree):
    small, plain, broken, good = (tree.add_pf(f"ens{bus}", bus=bus, vfs=0) for bus in (1, 2, 3, 4))
    (plain / "sriov_totalvfs").unlink()
    (broken / "sriov_numvfs").unlink()
    (broken / "sriov_numvfs").mkdir()
    problems = provisioner(tree, missing=1, ens1=129, ens2=1, ens3=1, ens4=8).run()
    reasons = ("no PCI network interface", "at most 128", "does not support SR-IOV", "cannot set its VF count to 1")
    for reason, problem in zip(reasons, problems, strict=True):
        assert reason in problem.message
    assert [each.links for each in problems] == [("missing",), ("ens1",), ("ens2",), ("ens3",)]
    assert (vf_count(small), vf_count(good)) == (0, 8)


def test_a_count_changes_only_if_asked_after_recovery_and_while_the_host_uses_no_vf(tree):
    pf = tree.add_pf("ens1", bus=3, vfs=2)
    assert "keeps its 2 VFs although vfCount is 4" in provisioner(tree, ens1=4).run()[0].message
    reconciler = provisioner(tree, reconcile=True, ens1=4)
    assert "not recovered yet" in reconciler.run()[0].message
    reconciler.holdings_complete = True
    (pf / "virtfn1/net/ens1v1/flags").write_text("0x1003\n")
    assert "its interface ens1v1 is up" in reconciler.run()[0].message
    assert vf_count(pf) == 2
    (pf / "virtfn1/net/ens1v1/flags").write_text("0x1002\n")
    assert reconciler.run() == []
    assert vf_count(pf) == 4


def test_a_failed_count_is_not_retried_at_once_unless_the_card_was_plugged_in_again(tree):
    pf = tree.add_pf("ens1", bus=3, vfs=0)
    (pf / "sriov_numvfs").unlink()
    (pf / "sriov_numvfs").mkdir()
    creator = provisioner(tree, ens1=4)
    [failure] = creator.run()
    (pf / "sriov_numvfs").rmdir()
    assert creator.run() == [failure]
    (pf / "net/ens1/ifindex").write_text("99\n")
    assert creator.run() == []
    assert vf_count(pf) == 4
