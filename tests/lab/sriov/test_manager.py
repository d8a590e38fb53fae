"""The hooks on real VFs, without an agent."""

import itertools
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, HostPaths, InvalidConfig, Parameters, Record, Recovery, Verified
from dragoman_sriov import SriovParameters, SriovSettings, plugin
from dragoman_sriov.settings import Iface
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.contract import ManagerContract
from dragoman_testkit.crashes import crash_after
from dragoman_testkit.sysfs import FakeSysfs
from tests.lab import hardware
from tests.lab.hardware import ip, sh
from tests.lab.rdma import rdma_devices
from tests.lab.sriov import vfs


@pytest.fixture(scope="module", autouse=True)
def _only_one_card():
    """The contract suite compares all of the host's links many times, which is slow under emulation."""
    others = " ".join(hardware.NICS.keys() - {"pf0"})
    sh(f"ip netns add parked; for link in {others}; do ip link set $link netns parked; done")
    yield
    hardware.reset()


@pytest.mark.extended
class TestContract(ManagerContract):
    descriptor = plugin
    limit = 120.0

    @pytest.fixture(scope="class", autouse=True)
    @staticmethod
    def _vfs():
        vfs.create(2)
        yield
        vfs.set_count(0)

    def host_namespace(self):
        return nullcontext()

    def prepare_host(self, netlink):
        """Undo what the previous test left; creating the VFs again would take seconds."""
        for link in netlink.links():
            if link.kind:
                netlink.delete_link(link.index)
        for index in (0, 1):
            if not (vfs.path(index) / f"net/pf0v{index}").exists():
                vfs.rebind(index, "igbvf")
                sh(f"ip link set {next(vfs.path(index).glob('net/*')).name} name pf0v{index}")
        sh("ip link set pf0 vf 0 vlan 0")

    def settings(self):
        return SriovSettings(ifaces=(Iface(if_name="pf0"),))

    def parameters(self):
        return replace(super().parameters(), vlan=100)

    def device_state(self):
        return vfs.state()

    def lose_link(self, record):
        vfs.rebind(record.allocation.device.attributes["vfID"], None)


@pytest.fixture
def sriov(tmp_path):
    vfs.create(1)
    yield vfs.manager(tmp_path)
    vfs.set_count(0)


def claim(sriov, parameters):
    return allocate(sriov.scan().devices[0], parameters)


def test_a_vf_is_not_freed_while_a_process_uses_its_device_nodes(sriov):
    sh("ip link set pf0 vf 0 vlan 9 qos 2; ip link set pf0v0 mtu 1400 up; ip address add 192.0.2.9/24 dev pf0v0")
    before = vfs.state()
    record = sriov.prepare(claim(sriov, vfs.vfio(vlan=100)))

    with vfs.opened([node.path for node in sriov.describe("container_edits", record).device_nodes], "0000:01:10.0"):
        with pytest.raises(DeviceError, match="a process still has it open"):
            sriov.free(record)
        assert vfs.settings()[0]["vlan_list"] == [{"vlan": 100}]
    sriov.free(record)

    assert vfs.state() == before
    assert ip("-4 address show pf0v0")[0]["addr_info"][0]["local"] == "192.0.2.9"


def test_drift_is_repaired_under_dpdk_and_the_next_pod_can_set_its_mac(sriov):
    before = vfs.state()
    record = sriov.prepare(claim(sriov, vfs.vfio(vlan=100)))
    with vfs.opened(("/dev/vfio/vfio", hardware.vfio_node(vfs.path(0))), "0000:01:10.0"):
        sh("ip link set pf0 vf 0 vlan 0")
        assert sriov.verify(record) == [Verified(drift=("vlan is 0, not 100",))]
        sriov.recover(record)
        [vf], reported = vfs.settings(), sriov.describe("device_metadata", record).network_data.hardware_address
        assert (vf["vlan_list"], vf["address"]) == ([{"vlan": 100}], reported)
    sriov.free(record)
    assert vfs.state() == before
    sh(f"ip link set pf0v0 address {vfs.MAC}")


@pytest.mark.extended
def test_a_vf_whose_mac_was_changed_on_the_host_leaves_its_pod_and_is_unlocked(sriov):
    before = vfs.state()
    with netns.pod() as pod:
        record = sriov.attach(sriov.prepare(claim(sriov, Parameters(mac=vfs.MAC, pod_if_name="net1"))), pod.netns)
        sh("ip link set pf0 vf 0 mac 02:00:00:00:aa:02")
        assert sriov.verify(record) == [Verified(drift=(f"mac is 02:00:00:00:aa:02, not {vfs.MAC}",))]
        sh("ip link set net1 down; ip link set net1 up", pod.netns.path)
        sriov.free(sriov.detach(record, pod.netns))
    assert vfs.state() == before
    sh(f"ip link set pf0v0 address {vfs.MAC}")


@pytest.mark.extended
def test_a_vf_under_a_vlan_interface_of_the_host_is_not_unbound(sriov):
    allocation = claim(sriov, vfs.vfio())
    plan = sriov.plan(allocation)
    sh("ip link add storage link pf0v0 type vlan id 7")
    with pytest.raises(DeviceError, match="pf0v0 carries vlan storage"):
        sriov.setup(allocation, plan)
    sriov.free(Record(allocation=allocation, plan=plan))
    sh("ip link delete storage")


@pytest.mark.extended
def test_a_vfio_setup_and_its_undoing_can_be_interrupted_at_every_step(sriov):
    before, allocation = vfs.state(), claim(sriov, vfs.vfio(vlan=100, mac=vfs.MAC))
    record = Record(allocation=allocation, plan=sriov.plan(allocation))
    for changes in itertools.count():
        interrupted = [
            crash_after(changes, sriov.setup, allocation, record.plan),
            crash_after(changes, sriov.free, record),
        ]
        sriov.free(record)
        assert vfs.state() == before, f"interrupted after {changes} changes"
        if not any(interrupted):
            break
    assert changes >= 5


def test_a_vf_that_was_bound_to_vfio_can_be_claimed_as_an_interface_and_returns_to_vfio(sriov):
    vfs.rebind(0, "vfio-pci")
    before = vfs.state()
    with pytest.raises(InvalidConfig, match="mtu: needs a network interface"):
        sriov.plan(claim(sriov, Parameters(mtu=1400)))

    record = sriov.prepare(claim(sriov, Parameters(own=SriovParameters(driver="kernel"))))
    assert (vfs.path(0) / "net" / record.prepared.target.name).exists()
    sriov.free(record)

    assert vfs.state() == before


@pytest.mark.extended
def test_recovery_after_a_reboot_binds_again_and_finds_the_new_iommu_group(sriov, tmp_path):
    record = sriov.prepare(claim(sriov, vfs.vfio(vlan=100)))
    old_group = (vfs.path(0) / "iommu_group").resolve().name
    vfs.set_count(0)
    assert sriov.recover(record)[0].outcome is Recovery.LOST
    vfs.set_count(1, "pf1")  # takes the number of the group

    rebooted = vfs.manager(tmp_path, vf_count=1)
    [answer] = rebooted.recover(record, complete=True)
    vfs.set_count(0, "pf1")

    group = (vfs.path(0) / "iommu_group").resolve().name
    assert group != old_group
    edits = rebooted.describe("container_edits", replace(record, prepared=answer.prepared))
    assert [node.path for node in edits.device_nodes] == ["/dev/vfio/vfio", f"/dev/vfio/{group}"]
    assert (vfs.driver(0), vfs.settings()[0]["vlan_list"]) == ("vfio-pci", [{"vlan": 100}])


@pytest.mark.extended
def test_a_vf_that_was_recreated_after_setup_enters_the_pod_in_its_vlan(sriov):
    record = sriov.prepare(claim(sriov, Parameters(vlan=100)))
    vfs.set_count(0)
    vfs.set_count(1)
    with netns.pod() as pod:
        sriov.attach(record, pod.netns)
        assert vfs.settings()[0]["vlan_list"] == [{"vlan": 100}]


@pytest.mark.extended
def test_a_vf_is_freed_although_a_new_link_took_its_name(sriov):
    with netns.pod() as pod:
        record = sriov.attach(sriov.prepare(claim(sriov, Parameters(vlan=100))), pod.netns)
        sh("ip link add pf0v0 type dummy")
        sriov.free(sriov.detach(record, pod.netns))
    sh("ip link delete pf0v0")
    assert vfs.settings()[0]["vlan_list"] == [{}]
    assert sriov.scan().devices[0].link


@pytest.mark.extended
def test_a_vf_that_someone_else_uses_is_neither_healthy_nor_prepared(sriov):
    allocation = claim(sriov, vfs.vfio())
    sh("ip link set pf0v0 netns parked")
    assert sriov.scan().devices[0].unhealthy == "its interface is in another network namespace"
    with pytest.raises(DeviceError, match="not available: its interface is in another network namespace"):
        sriov.plan(allocation)


def test_what_the_card_cannot_do_is_refused_with_the_reason_and_undone(sriov):
    before = vfs.state()
    with pytest.raises(DeviceError, match="mtu 9000 exceeds the MTU of PF pf0, 1500"):
        sriov.plan(claim(sriov, Parameters(mtu=9000)))
    for own, message in (
        (SriovParameters(vlan_protocol="802.1ad"), r"802.1ad\) on VF 0 of pf0: Protocol not supported"),
        (SriovParameters(trust=True, min_tx_rate=10), "minimum 10, .*: Invalid argument"),
    ):
        allocation = claim(sriov, Parameters(vlan=100, own=own))
        plan = sriov.plan(allocation)
        with pytest.raises(DeviceError, match=message):
            sriov.setup(allocation, plan)
        sriov.free(Record(allocation=allocation, plan=plan))
        assert vfs.state() == before


@pytest.mark.extended
def test_the_rdma_device_of_a_vf_comes_with_it(sriov):
    with rdma_devices(Path("/sys/class/net/pf0v0/device").resolve()):
        allocation = claim(sriov, Parameters())
        assert allocation.device.attributes["rdma"] is True
        record = sriov.prepare(allocation)
        assert [each.name for each in record.prepared.target.companions] == ["rxe0"]
        nodes = {node.path for node in sriov.describe("container_edits", record).device_nodes}
        assert nodes == {"/dev/infiniband/uverbs0", "/dev/infiniband/rdma_cm"}


def test_the_fake_sysfs_of_the_unit_tests_gives_the_same_devices_as_the_kernel(sriov, tmp_path):
    FakeSysfs(tmp_path / "sys").add_pf("pf0", bus=1, vfs=1)
    fake = Bench.of(plugin, SriovSettings(offer="all"), tmp_path, 120, host=HostPaths(sys=tmp_path / "sys"))
    assert fake.scan() == sriov.scan()
