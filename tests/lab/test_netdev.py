"""Whole NICs in pods, on emulated igb and virtio cards, with software RDMA."""

import json
from pathlib import Path

import pytest
import yaml

from dragoman_hookspecs import DeviceError, Parameters, Verified
from dragoman_kit.hardware.rdma import RdmaMover
from dragoman_netdev import plugin
from dragoman_netdev.settings import NetdevSettings, Selector
from dragoman_testkit import netns, objects
from dragoman_testkit.bench import Bench, allocate
from tests.lab.features import RXE_MOVES, needs
from tests.lab.hardware import NICS, rename, sh
from tests.lab.nics import PF0, PF2, VIRT0, configured, selecting
from tests.lab.node import eventually
from tests.lab.rdma import rdma_devices

EXAMPLES = Path(__file__).parents[2] / "deploy/examples"
VIRTIO = Path("/sys/bus/pci/drivers/virtio-pci")


def example(name):
    return yaml.safe_load_all((EXAMPLES / name).read_text())


@pytest.mark.extended
async def test_a_nic_takes_its_addresses_into_a_pod_and_is_restored(lab):
    with configured("pf0") as state:
        before = state()
        await lab.sh("ip address add 192.0.2.2/24 dev pf1 metric 9; ip route add default dev pf1")
        await lab.offer(PF0, **selecting(vendorIDs=["8086"], ifNames=["pf[01]"]))
        assert list(lab.published()) == [PF0], "pf1 is the uplink"
        lab.apply(*example("host-nic.yaml"))
        await lab.running("host-nic")

        assert NICS["pf0"].link_name() is None
        assert (await lab.ip("route get 198.51.100.5", "host-nic"))[0]["gateway"] == "192.0.2.2"
        await eventually(lambda: lab.pings("host-nic", "192.0.2.2"), "the pod reaches another card")
        await lab.sh(rename("net1", "mine"), "host-nic")
        await lab.sh("ip link set mine mtu 1300 address 02:00:00:00:00:77", "host-nic")
        await lab.sh("ip address flush dev pf1 scope global")

        lab.delete_pod("host-nic")
        await lab.ended("host-nic")
        assert state() == before


@pytest.mark.extended
async def test_a_nic_known_by_mac_is_restored_when_it_returns_late(lab):
    with configured("virt0") as state:
        before = state()
        await lab.offer(VIRT0, **selecting(pciAddrs=["03:00.0"]))
        lab.start_pod("app", {"podIfName": "net1"})
        await lab.running("app")
        handle = lab.node.pods.netns("app")
        with handle.open():  # Keeps the namespace alive, as a hanging process would.
            await lab.agent.kill()
            lab.delete_pod("app")
            await eventually(lambda: not handle.exists(), "the runtime removes the namespace's handle")
            await lab.agent.start()
            await eventually(lambda: "not back on the host" in lab.agent.log.read_text(), "the agent misses the link")
        await lab.ended("app")
        assert state() == before


@pytest.fixture
def _rdma_on_pf0_and_pf2(lab):
    with rdma_devices(NICS["pf0"].path, NICS["pf2"].path):
        yield


@pytest.mark.extended
@pytest.mark.usefixtures("_rdma_on_pf0_and_pf2")
async def test_a_gpu_gets_the_rdma_nic_on_its_pcie_root_and_only_its_character_devices(lab):
    await lab.offer(PF0, PF2, **selecting(drivers=["igb", "igbvf"]))
    attributes = {name: next(iter(value.values())) for name, value in lab.published()[PF2]["attributes"].items()}
    assert attributes == {
        "deviceManager": "netdev",
        "pool": "",
        "ifName": "pf2",
        "mac": NICS["pf2"].mac,
        "mtu": 1500,
        "speed": 1000,
        "carrier": True,
        "driver": "igb",
        "vendor": "0x8086",
        "product": "0x10c9",
        "rdma": True,
        "rdmaDevice": "rxe1",
        "resource.kubernetes.io/pciBusID": "0000:81:00.0",
        "resource.kubernetes.io/pcieRoot": "pci0000:80",
        "resource.kubernetes.io/numaNode": 1,
    }
    # A VF on the second root plays the GPU. It is only allocated, with admin access, so its PF is free to move.
    rdma_class, template, pod = example("gpu-and-rdma-nic.yaml")
    template["spec"]["spec"]["devices"]["requests"][0]["exactly"]["adminAccess"] = True
    await lab.sh(f"echo 1 > {NICS['pf2'].path}/sriov_numvfs")
    await lab.until(lambda: "nic-0000-81-10-0" in lab.published(), "the new VF is published")
    gpus = objects.device_class("gpu.example.com", 'device.attributes["net.dragoman.dev"].driver == "igbvf"')
    lab.apply(gpus, rdma_class, template, pod)
    await lab.running("trainer")

    assert (await lab.ip("link show rdma0", "trainer"))[0]["address"] == NICS["pf2"].mac
    devices = [device for path in lab.node.cdi_dir.glob("*.json") for device in json.loads(path.read_text())["devices"]]
    nodes = {node["path"] for device in devices for node in device["containerEdits"].get("deviceNodes", ())}
    assert nodes == {"/dev/infiniband/uverbs1", "/dev/infiniband/rdma_cm"}
    await lab.sh("; ".join(f"test -c {node}" for node in nodes))


def prepare_virt0(folder):
    bench = Bench.of(plugin, NetdevSettings(selectors=(Selector(if_names=("virt0",)),)), folder, 120)
    return bench, bench.prepare(allocate(bench.scan().devices[0], Parameters(pod_if_name="net1")))


@pytest.mark.extended
def test_waiting_for_a_late_nic_ends_when_its_hardware_is_removed(nics, tmp_path):
    sh("ip link add same-mac link virt0 type vlan id 7")  # It stays on the host and must not be taken for the NIC.
    bench, record = prepare_virt0(tmp_path)
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        with pytest.raises(DeviceError, match="not back on the host"):
            bench.detach(record, None)
        (VIRTIO / "unbind").write_text(nics["virt0"].address)
        try:
            assert bench.detach(record, None).prepared.state["gone"]
        finally:
            (VIRTIO / "bind").write_text(nics["virt0"].address)


def test_software_rdma_is_not_promised_because_it_does_not_survive_the_move(nics, tmp_path):
    sh("modprobe rdma_rxe; rdma link add rxe0 type rxe netdev virt0")
    bench, record = prepare_virt0(tmp_path)
    assert record.allocation.device.attributes["rdma"] is False
    with netns.pod() as pod:
        bench.detach(bench.attach(record, pod.netns), pod.netns)
    sh("timeout 60 sh -c 'while test -e /sys/class/infiniband/rxe0; do sleep 0.2; done'")


@needs(RXE_MOVES)
def test_in_exclusive_mode_the_rdma_device_moves_with_its_nic(nics, tmp_path):
    with rdma_devices(nics["virt1"].path, nics["virt0"].path, exclusive=True), netns.pod() as pod:
        sh("rdma link delete rxe0")  # Frees uverbs0, which rxe1 takes when it moves.
        bench, record = prepare_virt0(tmp_path)
        record = bench.attach(record, pod.netns)
        assert ("rxe1" in sh("rdma dev"), "rxe1" in sh("rdma dev", pod.netns.path)) == (False, True)
        nodes = [node.path for node in bench.describe("container_edits", record).device_nodes]
        assert nodes == ["/dev/infiniband/rdma_cm", "/dev/infiniband/uverbs0"]
        assert bench.verify(record) == [Verified()]
        bench.detach(record, pod.netns)
        assert ("rxe1" in sh("rdma dev"), "rxe1" in sh("rdma dev", pod.netns.path)) == (True, False)


@pytest.mark.extended
@needs(RXE_MOVES)
def test_in_exclusive_mode_an_rdma_device_without_a_link_moves_by_itself(nics, tmp_path):
    host_bridge = Path("/sys/bus/pci/devices/0000:00:00.0")
    with rdma_devices(host_bridge, exclusive=True), netns.pod() as pod:
        bench = Bench.of(plugin, NetdevSettings(selectors=(Selector(pci_addrs=(host_bridge.name,)),)), tmp_path, 120)
        record = bench.attach(bench.prepare(allocate(bench.scan().devices[0], Parameters())), pod.netns)
        assert ("rxe0" in sh("rdma dev"), "rxe0" in sh("rdma dev", pod.netns.path)) == (False, True)
        assert bench.verify(record) == [Verified()]
        with pytest.raises(DeviceError, match="not back on the host"):
            bench.detach(record, None)

        RdmaMover(Path("/sys")).move_back("rxe0", pod.netns)
        assert "has left the pod" in bench.verify(record)[0].lost
        record = bench.attach(bench.detach(record, pod.netns), pod.netns)
        bench.free(bench.detach(record, pod.netns))
        assert ("rxe0" in sh("rdma dev"), "rxe0" in sh("rdma dev", pod.netns.path)) == (True, False)


@pytest.mark.extended
@pytest.mark.parametrize("exclusive", [False, pytest.param(True, marks=needs(RXE_MOVES))], ids=["shared", "exclusive"])
def test_the_state_of_an_rdma_port_is_read_where_the_pod_has_it(nics, tmp_path, exclusive):
    with rdma_devices(nics["virt0"].path, exclusive=exclusive), netns.pod() as pod:
        sh(f"mount -t sysfs none {tmp_path}")  # without the tmpfs that hides the ports
        try:
            mover = RdmaMover(tmp_path)
            mover.move_in("rxe0", pod.netns)
            for setting, state in (("up", "ACTIVE"), ("down", "DOWN")):
                sh(f"ip link set soft0 {setting}")
                assert mover.port_states("rxe0", pod.netns) == [state]
            assert mover.port_states("rxe1", pod.netns) == []
            mover.move_back("rxe0", pod.netns)
        finally:
            sh(f"umount {tmp_path}")
