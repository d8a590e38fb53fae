"""RDMA devices without a link, on a fake sysfs. tests/lab moves a real one."""

import shutil
import threading
from dataclasses import replace
from functools import partial

import pytest

from dragoman_hookspecs import CheckConfig, DeviceError, HostPaths, Parameters, Recovery, Verified, WatchDevices
from dragoman_netdev import plugin
from dragoman_netdev.manager import Netdev
from dragoman_netdev.parameters import NetdevParameters
from dragoman_netdev.settings import NetdevSettings, Selector
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.contract import ManagerContract, ObservedDevice
from dragoman_testkit.rdma import SimulatedRdma
from dragoman_testkit.sysfs import FakeSysfs

GUID = "b859:9f03:00d4:fe2a"
SETTINGS = NetdevSettings(selectors=(Selector(vendor_ids=("8086",)),))


class Host:
    """Two cards, with the RDMA devices mlx5_0 and mlx5_1."""

    def __init__(self, folder, *, exclusive=False):
        self.folder, self.sysfs = folder, FakeSysfs(folder / "sys")
        self.first, self.second = (self.sysfs.add_pf(f"ib{bus}", bus=bus, vfs=0) for bus in (1, 2))
        for function in (self.first, self.second):
            shutil.rmtree(function / "net")
        self.rdma = SimulatedRdma(self.sysfs.root, exclusive=exclusive)
        self.rdma.add("mlx5_0", self.first, guid=GUID)
        self.rdma.add("mlx5_1", self.second)

    def manager(self, settings=SETTINGS):
        descriptor = replace(plugin, create=partial(Netdev, mover=self.rdma))
        return Bench.of(descriptor, settings, self.folder, 30, host=HostPaths(sys=self.sysfs.root))

    def probe_in_reverse(self):
        """Each card gets the other's name and character device."""
        self.rdma.remove("mlx5_0")
        self.rdma.remove("mlx5_1")
        self.rdma.add("mlx5_0", self.second)
        self.rdma.add("mlx5_1", self.first, guid=GUID)


@pytest.fixture
def host(tmp_path):
    return Host(tmp_path)


class TestSharedMode(ManagerContract):
    descriptor = plugin
    exclusive = False

    @pytest.fixture(autouse=True)
    def _host(self, tmp_path):
        self.host = Host(tmp_path, exclusive=self.exclusive)

    def settings(self):
        return SETTINGS

    def parameters(self):
        return Parameters()

    def host_paths(self):
        return HostPaths(sys=self.host.sysfs.root)

    def start_manager(self, folder):
        return self.host.manager()

    def device_state(self):
        return [self.host.rdma.pod_of(self.host.rdma.name_of(each)) for each in (self.host.first, self.host.second)]

    def observe_device(self, record, pod):
        name = self.host.rdma.name_of(self.host.first)
        assert self.host.rdma.pod_of(name) == (pod.netns if self.exclusive else None)
        return ObservedDevice(device_nodes=self.host.rdma.nodes_of(name), attributes={"rdmaDevice": name})

    def simulate_reboot(self, record):
        self.host.probe_in_reverse()

    def simulate_loss(self, record, pod):
        self.host.probe_in_reverse()

    def test_a_rename_by_udev_reaches_the_pod_without_taking_the_device_from_it(self, bench, prepared, pod):
        record = bench.attach(prepared, pod.netns) if self.exclusive else prepared
        self.host.rdma.rename("mlx5_0", "ibp1s0")
        self.host.rdma.rename("mlx5_1", "mlx5_0")
        [found] = bench.verify(record)
        assert not found.lost
        assert found.attached or found.drift
        record = replace(record, attached=found.attached, prepared=bench.recover(record)[0].prepared or record.prepared)
        assert bench.describe("device_metadata", record).attributes["rdmaDevice"] == "ibp1s0"
        assert (
            '"rdma_dev":"ibp1s0"' in bench.describe("container_edits", record).env["PCIDEVICE_NET_EXAMPLE_COM_NET_INFO"]
        )
        assert bench.verify(record) == [Verified()]

    def test_a_reboot_into_the_other_mode_changes_whether_the_device_is_attached(self, bench, prepared):
        self.host.rdma.set_mode(exclusive=not self.exclusive)
        assert "mode has changed" in bench.verify(prepared)[0].lost
        assert (bench.recover(prepared)[0].prepared.target is None) is self.exclusive


@pytest.mark.variation
class TestExclusiveMode(TestSharedMode):
    exclusive = True

    def test_the_device_is_held_until_it_is_back_from_its_pod(self, bench, prepared, pod):
        record = bench.attach(prepared, pod.netns)
        with pytest.raises(DeviceError, match="not back on the host"):
            bench.detach(record, None)
        pod.end()
        bench.detach(record, None)

    def test_a_device_that_left_its_pod_is_lost(self, bench, prepared, pod):
        record = bench.attach(prepared, pod.netns)
        self.host.rdma.move("mlx5_0", None)
        assert "has left the pod" in bench.verify(record)[0].lost

    def test_a_link_that_appeared_since_prepare_is_not_destroyed_by_the_move(self, bench, prepared, pod):
        self.host.sysfs.add_link(self.host.first, "ib7")
        with pytest.raises(DeviceError, match="now has a link"):
            bench.attach(prepared, pod.netns)


def test_a_device_is_published_like_a_nic(host):
    first, second = host.manager().scan().devices
    assert (first.name, first.link, first.unhealthy) == ("nic-0000-01-00-0", None, "")
    assert first.attributes == {
        "driver": "igb",
        "vendor": "0x8086",
        "product": "0x10c9",
        "rdma": True,
        "rdmaDevice": "mlx5_0",
        "linkLayer": "InfiniBand",
        "guid": GUID,
        "speed": 200_000,
        "carrier": True,
        "resource.kubernetes.io/pciBusID": "0000:01:00.0",
        "resource.kubernetes.io/pcieRoot": "pci0000:00",
    }
    assert "guid" not in second.attributes


@pytest.mark.parametrize(
    ("selector", "count"),
    [(Selector(drivers=("igb",)), 2), (Selector(pci_addrs=("02:00.0",)), 1), (Selector(if_names=("*",)), 0)],
)
def test_selectors_match_the_hardware(host, selector, count):
    assert len(host.manager(NetdevSettings(selectors=(selector,))).scan().devices) == count


def test_a_function_that_has_or_will_get_a_link_is_no_rdma_only_device(host):
    host.sysfs.add_link(host.first, "ib7")
    host.rdma.remove("mlx5_1")
    host.rdma.add("mlx5_1", host.second, link_layer="Ethernet")
    assert host.manager().scan().devices == ()


def test_a_port_that_stops_being_active_causes_a_scan_and_is_unhealthy(host):
    bench, changed, stopped = host.manager(), threading.Semaphore(0), threading.Event()
    request = WatchDevices(changed=changed.release, stopped=stopped)
    watch = threading.Thread(target=bench.manager.watch_devices, args=(request,))
    watch.start()
    try:
        assert changed.acquire(timeout=30)
        host.rdma.set_port_state("mlx5_0", "INIT")
        assert changed.acquire(timeout=30)
    finally:
        stopped.set()
        watch.join()
    assert "no subnet manager" in bench.scan().devices[0].unhealthy


def test_a_device_that_is_gone_or_replaced_by_another_card_is_lost(host):
    bench = host.manager()
    first, second = (bench.prepare(allocate(device, Parameters())) for device in bench.scan().devices)
    host.rdma.remove("mlx5_0")
    (host.second / "device").write_text("0x1021\n")
    assert bench.verify(first) == [Verified(lost="RDMA device mlx5_0 no longer exists")]
    assert [answer.outcome for answer in bench.recover(first, second)] == [Recovery.LOST] * 2


@pytest.mark.parametrize(
    ("parameters", "path"),
    [(Parameters(mtu=9000), "mtu"), (Parameters(own=NetdevParameters(driver="vfio-pci")), "driver")],
)
def test_parameters_that_need_a_link_or_vfio_are_refused(host, parameters, path):
    bench = host.manager()
    allocation = allocate(bench.scan().devices[0], parameters)
    error = bench.call("check_config", CheckConfig(device=allocation.device, allocation=allocation))
    assert [fault.path for fault in error.faults] == [path]


def test_the_variable_lists_all_devices_of_a_claim_also_after_a_restart(host):
    bench = host.manager()
    records = [bench.prepare(allocate(device, Parameters())) for device in bench.scan().devices]
    later = host.manager()
    later.recover(*records)
    env = later.describe("container_edits", records[0]).env
    assert env["PCIDEVICE_NET_EXAMPLE_COM_NET"] == "0000:01:00.0,0000:02:00.0"
