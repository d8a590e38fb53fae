"""Whole NICs under vfio, on emulated igb and virtio cards."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, Parameters, Recovery, Verified
from dragoman_netdev import plugin
from dragoman_netdev.parameters import NetdevParameters
from dragoman_netdev.settings import NetdevSettings, Selector
from dragoman_testkit import netns, objects
from dragoman_testkit.bench import Bench, allocate
from tests.lab.hardware import NICS, ip, sh
from tests.lab.nics import PF0, configured, selecting
from tests.lab.node import eventually

VFIO = Parameters(own=NetdevParameters(driver="vfio-pci"))


def manager(folder, nic):
    return Bench.of(plugin, NetdevSettings(selectors=(Selector(pci_addrs=(nic.address,)),)), folder, 120)


def driver(nic):
    return (nic.path / "driver").resolve().name, (nic.path / "driver_override").read_text().strip()


def rebind(nic, override=""):
    (nic.path / "driver/unbind").write_text(nic.address)
    (nic.path / "driver_override").write_text(f"{override}\n")
    Path("/sys/bus/pci/drivers_probe").write_text(nic.address)


def group_node(nic):
    return f"/dev/vfio/{(nic.path / 'iommu_group').resolve().name}"


@pytest.fixture(autouse=True)
def _kernel_drivers(nics):
    yield
    for nic in nics.values():
        if driver(nic)[0] == "vfio-pci":
            rebind(nic)


@pytest.mark.parametrize("name", ["pf0", pytest.param("virt0", marks=pytest.mark.extended)])
def test_a_nic_goes_to_vfio_again_after_a_reboot_and_returns_as_it_was(nics, tmp_path, name):
    nic, bench = nics[name], manager(tmp_path, nics[name])
    sh(f"ip link set {name} address 02:00:00:00:00:55")
    with configured(name) as state:
        before = state(), driver(nic)
        record = bench.prepare(allocate(bench.scan().devices[0], VFIO))
        nodes = {node.path for node in bench.describe("container_edits", record).device_nodes}
        assert nodes == {"/dev/vfio/vfio", group_node(nic)}
        assert bench.describe("device_metadata", record).network_data.hardware_address == nic.mac
        assert (bench.scan().devices, bench.verify(record)) == ((), [Verified()])

        rebind(nic)
        later = manager(tmp_path, nic)
        assert "not to vfio" in later.verify(record)[0].lost
        [answer] = later.recover(record)
        assert (answer.outcome, driver(nic)[0]) == (Recovery.RESTORED, "vfio-pci")

        later.free(replace(record, prepared=None))
        assert (state(), driver(nic)) == before


@pytest.mark.extended
def test_a_nic_that_the_host_uses_is_not_unbound(nics, tmp_path):
    nic, bench = nics["pf0"], manager(tmp_path, nics["pf0"])
    allocation = allocate(bench.scan().devices[0], VFIO)
    sh("ip link add pf0.7 link pf0 type vlan id 7")
    with pytest.raises(DeviceError, match=r"carries vlan pf0\.7"):
        bench.prepare(allocation)
    sh(f"ip link delete pf0.7; echo 1 > {nic.path}/sriov_numvfs")
    with pytest.raises(DeviceError, match="delete its VFs"):
        bench.prepare(allocation)
    sh(f"echo 0 > {nic.path}/sriov_numvfs; ip link set pf0 down")
    record = bench.prepare(allocation)

    rebind(nic)
    link = nic.link_name()
    sh(f"ip link set {link} up; ip address add 192.0.2.1/24 dev {link}; ip route add default via 192.0.2.2")
    assert "default route" in bench.recover(record)[0].message
    bench.free(record)
    assert [route["dev"] for route in ip("route show default")] == [link]


@pytest.mark.extended
def test_a_nic_that_rests_on_vfio_serves_either_driver_and_returns_to_vfio(nics, tmp_path):
    nic, bench = nics["pf0"], manager(tmp_path, nics["pf0"])
    rebind(nic, "vfio-pci")
    [device] = bench.scan().devices
    record = bench.prepare(allocate(device, Parameters()))
    assert group_node(nic) in {node.path for node in bench.describe("container_edits", record).device_nodes}
    bench.free(record)

    record = bench.prepare(allocate(device, Parameters(pod_if_name="net1", own=NetdevParameters(driver="kernel"))))
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        assert ip("link show net1", pod.netns.path)[0]["address"] == nic.mac
        bench.free(bench.detach(record, pod.netns))
    assert (device.name, driver(nic)) == (PF0, ("vfio-pci", "vfio-pci"))


@pytest.mark.extended
async def test_two_pods_share_a_nic_under_vfio_which_stays_published_and_is_repaired(lab):
    nic = NICS["pf0"]
    await lab.sh("modprobe --all tun vhost_net")
    await lab.offer(PF0, **selecting(pciAddrs=[nic.address]))
    parameters = {"driver": "vfio-pci", "needVhostNet": True, "resourceName": "example.com/dpdk"}
    lab.apply(
        objects.device_class("dpdk", parameters=parameters),
        objects.claim("nic", objects.devices([objects.request(device_class_name="dpdk")])),
        objects.pod("first", claims={"nic": "nic"}, host_network=True),
        objects.pod("second", claims={"nic": "nic"}),
    )
    await lab.running("first", "second")
    specs = [json.loads(path.read_text()) for path in lab.node.cdi_dir.glob("*.json")]
    edits = [device["containerEdits"] for spec in specs for device in spec["devices"]]
    nodes = {node["path"] for each in edits for node in each.get("deviceNodes", ())}
    assert nodes == {"/dev/vfio/vfio", group_node(nic), "/dev/vhost-net", "/dev/net/tun"}
    assert any(f"PCIDEVICE_EXAMPLE_COM_DPDK={nic.address}" in each.get("env", ()) for each in edits)
    assert list(lab.published()) == [PF0]

    rebind(nic)
    await eventually(lambda: driver(nic)[0] == "vfio-pci", "the agent binds the NIC to vfio again")
    for name in ("first", "second"):
        lab.delete_pod(name)
    await lab.ended("first", "second")
    await eventually(lambda: nic.link_name() == "pf0", "the link is back under its name")
