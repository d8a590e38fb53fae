"""Attaching, freeing and recovering a VF that something else has changed, and the records of interrupted calls."""

import shutil
import threading
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, Record, Recovery, Start, Verified, WatchDevices
from dragoman_kit.hardware.vf_settings import NO_MAC, VfSettings
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings
from dragoman_sriov.settings import Iface
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, within
from dragoman_testkit.sriov import INFINIBAND_WITHOUT_IPOIB, MLX5

from .node import MAC, OTHER_MAC, PF, as_released, sh

pytestmark = pytest.mark.kernel


def test_a_vf_that_was_recreated_after_setup_enters_the_pod_in_its_vlan_and_gets_back_its_own_state(node):
    record = node.prepare(vlan=100)
    node.card.reload()
    node.card.configure(0, VfSettings(vlan=8))
    before = node.state()
    with netns.pod() as pod:
        record = node.bench.attach(record, pod.netns)
        assert (node.card.settings(0).vlan, node.bench.verify(record)) == (100, [Verified()])
        node.bench.free(node.bench.detach(record, pod.netns))
    assert node.state() == before


def test_a_vf_is_freed_although_a_new_link_took_its_name(node):
    with netns.pod() as pod:
        record = node.bench.attach(node.prepare(vlan=100), pod.netns)
        sh("ip link add pf0v0 type bridge")
        node.bench.free(node.bench.detach(record, pod.netns))
    assert node.card.settings(0).vlan == 0
    assert node.link("name") != "pf0v0"


def test_a_link_that_came_back_by_itself_gets_what_it_had_before_the_attach(node):
    with netns.pod() as pod, Path("/proc/thread-self/ns/net").open("rb") as host:
        record = node.bench.attach(node.prepare(pod_if_name="net1", mtu=1300), pod.netns)
        with pod.entered(), Netlink() as netlink:
            netlink.set_link(netlink.link("net1").index, net_ns_fd=host.fileno())
        node.bench.detach(record, pod.netns)
    assert (node.link("name"), node.link("mtu")) == ("pf0v0", "1500")


@pytest.mark.parametrize(
    ("planned", "renamed", "expected"),
    [("eth0", "ens1v0", "ens1v0"), ("eth0", "eth5", "eth0"), ("ens1v0", "blue0", "ens1v0")],
)
def test_a_name_from_udev_is_not_replaced_by_the_kernels_first_one(node, planned, renamed, expected):
    sh(f"ip link set pf0v0 name {planned}")
    record = node.prepare()
    sh(f"ip link set {planned} name {renamed}")
    node.bench.free(record)
    assert node.link("name") == expected


def test_a_vf_stays_in_its_vlan_while_a_process_has_it_open(node):
    node.card.rebind(0, "vfio-pci")
    record = node.prepare(vlan=100)
    with node.card.opened(0), pytest.raises(DeviceError):
        node.bench.free(record)
    assert node.card.settings(0).vlan == 100


@pytest.mark.parametrize("released", [False, True])
def test_recovery_does_not_change_the_mac_of_a_vf_that_a_container_may_use(node, released):
    record = node.prepare(driver="vfio-pci", mac=MAC)
    with node.card.opened(0):
        node.card.configure(0, VfSettings(mac=OTHER_MAC))
        node.recover(as_released(record) if released else record)
    assert node.card.settings(0).mac == OTHER_MAC


def test_recovery_applies_the_mac_again_before_a_pod_has_the_link(node):
    record = node.prepare(mac=MAC)
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    [answer] = node.bench.recover(record)
    assert (answer.outcome, node.card.settings(0).mac) == (Recovery.RESTORED, MAC)


def test_recovery_leaves_a_link_alone_whose_attach_was_interrupted(node):
    record = node.bench.remember(node.prepare(mac=MAC))
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    [answer] = node.bench.recover(record)
    assert (answer.outcome, node.card.settings(0).mac) == (Recovery.INTACT, OTHER_MAC)


def test_recovery_reports_a_new_name_of_the_link(node):
    record = node.prepare()
    sh("ip link set pf0v0 name blue0")
    [answer] = node.bench.recover(record)
    assert (answer.outcome, answer.prepared.target.name) == (Recovery.RESTORED, "blue0")


def test_the_record_of_an_interrupted_setup_is_completed_and_one_without_a_plan_is_lost(node):
    record = node.prepare(vlan=100)
    unplanned = Record(allocation=record.allocation)
    answers = node.bench.recover(replace(record, prepared=None), unplanned)
    assert [(each.outcome, each.prepared) for each in answers] == [
        (Recovery.RESTORED, record.prepared),
        (Recovery.LOST, None),
    ]
    assert node.bench.verify(unplanned) == [Verified()]


@pytest.mark.parametrize("recreated", [False, True])
def test_the_claims_mac_shows_whether_the_vf_of_an_older_record_is_the_same(node, recreated):
    record = as_released(node.prepare(mac=MAC.upper(), vlan=100))
    if recreated:
        node.card.reload()
    node.card.configure(0, VfSettings(vlan=8))
    node.bench.free(node.recover(record))
    assert node.card.settings(0).vlan == (8 if recreated else 0)


@pytest.mark.parametrize("profile", [MLX5])
def test_an_older_record_has_its_rdma_device(node):
    assert node.metadata(as_released(node.prepare())).attributes["rdmaDevice"] == node.rdma()[0]


@pytest.mark.parametrize("profile", [MLX5])
def test_a_missing_rdma_device_is_a_loss_except_in_the_middle_of_an_attach(node):
    prepared = node.prepare()
    attaching = node.bench.remember(prepared)
    with netns.pod() as pod:
        attached = node.bench.attach(node.prepare(1), pod.netns)
        for name in ("infiniband", "infiniband_verbs"):
            shutil.rmtree(node.card.sys / "class" / name)
        lost = [each.lost for each in node.bench.verify(prepared, attaching, attached)]
    assert ["no longer exists" in each for each in lost] == [True, False, True]


def test_a_new_iommu_group_is_a_loss(node):
    record = node.prepare(driver="vfio-pci")
    (group := node.card.path(0) / "iommu_group").unlink()
    group.symlink_to("../999")
    assert "IOMMU group 999" in node.bench.verify(record)[0].lost


def test_a_lost_vf_is_reported_until_it_is_freed_although_the_settings_offer_none(node):
    record = node.prepare()
    bench = Bench.of(node.descriptor, SriovSettings(), node.folder, 60, host=node.paths)
    bench.call("start", Start(records=(record,)))
    node.card.reload(0)
    assert [each.name for each in bench.scan().devices if each.unhealthy] == [record.allocation.device.name]
    bench.free(record)
    assert bench.scan().devices == ()


def test_the_vf_count_changes_only_after_a_complete_recovery_and_once_no_vf_is_held(node):
    def provision():
        stopped = threading.Event()
        within(60, "watch", bench.manager.watch_devices, WatchDevices(changed=stopped.set, stopped=stopped))
        return " ".join(bench.scan().warnings)

    record = node.prepare()
    settings = SriovSettings(ifaces=(Iface(selectors=PF, vf_count=1),), reconcile_vfs=True)
    bench = Bench.of(node.descriptor, settings, node.folder, 60, host=node.paths)
    bench.recover(record)
    assert "not recovered yet" in provision()
    bench.recover(record, complete=True)
    bench.recover(record)
    assert "claim default/claim-0 holds VF" in provision()
    bench.free(record)
    assert (provision(), len(bench.scan().devices)) == ("", 1)


@pytest.mark.variation
@pytest.mark.parametrize(
    ("claimed", "driver", "mac"),
    [("kernel", "vfio-pci", NO_MAC), ("vfio-pci", "vfio-pci", OTHER_MAC), ("kernel", "igbvf", OTHER_MAC)],
)
def test_what_the_administrator_gave_a_recreated_vf_is_restored(node, claimed, driver, mac):
    node.card.rebind(0, "vfio-pci" if claimed == "vfio-pci" else "igbvf")
    record = node.prepare(driver=claimed, mac=MAC)
    node.card.reload()
    node.card.configure(0, VfSettings(mac=mac))
    node.card.rebind(0, driver)
    before = node.state()
    node.bench.free(node.recover(record))
    assert node.state() == before


def test_an_older_record_of_a_vf_without_a_link_is_recovered_after_a_reboot(node):
    node.card.rebind(0, "vfio-pci")
    record = as_released(node.prepare(vlan=100))
    node.card.reload()
    node.card.configure(0, VfSettings(vlan=8))
    node.bench.free(node.recover(record))
    assert node.card.settings(0).vlan == 8


@pytest.mark.parametrize("profile", [INFINIBAND_WITHOUT_IPOIB])
def test_recovery_reports_a_new_name_of_the_rdma_device(node):
    record = node.prepare()
    node.card.rename_rdma_device(0, "rocep1s0v0")
    assert node.bench.recover(record)[0].outcome is Recovery.RESTORED


def test_the_loss_of_a_rebound_vf_names_its_driver(node):
    record = node.prepare()
    node.card.rebind(0, "vfio-pci")
    assert "its driver is now vfio-pci" in node.bench.verify(record)[0].lost


def test_a_recreated_vf_is_noticed_even_if_it_never_had_a_link(node):
    node.card.rebind(0, "vfio-pci")
    record = node.prepare()
    node.card.reload()
    assert "was recreated" in node.bench.verify(record)[0].lost


def test_a_held_vf_is_published_with_the_link_of_the_recreated_one_after_a_restart(node):
    record = node.prepare(driver="vfio-pci")
    node.card.reload()
    record = node.recover(record)
    node.start().call("start", Start(records=(record,)))
    assert node.bench.scan().devices[0].link == "eth0"


def test_a_pod_can_end_although_its_vf_was_recreated_without_a_link(node):
    with netns.pod() as pod:
        record = node.bench.attach(node.prepare(vlan=100), pod.netns)
        node.card.reload()
        node.card.rebind(0, "vfio-pci")
        node.bench.free(node.bench.detach(record, pod.netns))
    assert node.driver() == "vfio-pci"
