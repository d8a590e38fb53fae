"""Claims of VFs across a reboot, a reload of the PF's driver, and changes that others make on the host."""

import asyncio

import pytest

from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.lab import daemons, hardware
from tests.lab.hardware import NICS, vfio_node
from tests.lab.node import eventually
from tests.lab.sriov import vfs
from tests.lab.sriov.vfs import FIRST, SECOND, THIRD

pytestmark = pytest.mark.extended

VFIO = {"driver": "vfio-pci"}


def on(pf):
    return objects.request(selectors=[{"cel": {"expression": f'device.attributes["{DRIVER}"].pfName == "{pf}"'}}])


def index_of(lab, pod):
    return (FIRST, SECOND, THIRD).index(lab.device_of(pod))


def vlan(index):
    return vfs.settings()[index]["vlan_list"][0].get("vlan")


def nodes_of(index, pf="pf0"):
    return {"/dev/vfio/vfio", vfio_node(vfs.path(index, pf))}


async def test_after_a_reboot_pods_have_their_vlan_and_driver_and_are_told_the_present_mac(lab):
    await lab.offer(SECOND, deviceManagerConfigs=vfs.section({"ifName": "pf0", "vfCount": 2}))
    lab.start_pod("kernel", {"vlan": 100, "podIfName": "net1"})
    lab.start_pod("dpdk", {"vlan": 200, **VFIO})
    await lab.running("kernel", "dpdk")

    async with lab.reboot():
        assert vfs.count() == 0
    await lab.running("kernel", "dpdk")

    kernel, dpdk = index_of(lab, "kernel"), index_of(lab, "dpdk")
    assert (vlan(kernel), vlan(dpdk), vfs.driver(dpdk)) == (100, 200, "vfio-pci")
    for pod, mac in {"kernel": lab.pod_links("kernel")["net1"].mac, "dpdk": vfs.settings()[dpdk]["address"]}.items():
        await lab.reports_mac(pod, mac)


@pytest.mark.parametrize("keep_cdi", [False, True], ids=["cdi-emptied", "cdi-kept"])
async def test_a_pod_waits_for_its_pf_after_a_reboot_and_never_gets_the_group_of_another(lab, keep_cdi):
    section = vfs.section({"ifName": "pf0", "vfCount": 1}, {"ifName": "pf1", "vfCount": 1})
    await lab.offer(FIRST, "0000-02-10-0", deviceManagerConfigs=section)
    lab.start_pod("late", VFIO, on("pf0"))
    lab.start_pod("punctual", VFIO, on("pf1"))
    await lab.running("late", "punctual")
    old = nodes_of(0)

    async with lab.reboot(keep_cdi=keep_cdi):
        await lab.sh("ip link set pf0 down; ip link set pf0 name unnamed0")
    await lab.running("punctual")
    assert set(lab.node.pods.container("punctual").device_nodes) == nodes_of(0, "pf1") == old
    await lab.until(lambda: lab.events("late", "Failed"), "the other pod is refused")
    assert lab.phase("late") == "Pending"

    await lab.sh("ip link set unnamed0 name pf0 up")
    await lab.running("late")
    assert set(lab.node.pods.container("late").device_nodes) == nodes_of(0) != old


async def test_a_vfio_claim_holds_containers_back_while_its_pfs_driver_is_reloaded_and_then_recovers(lab):
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section({"ifName": "pf0", "vfCount": 1}))
    lab.start_pod("dpdk", {"vlan": 100, **VFIO})
    await lab.running("dpdk")
    old = nodes_of(0)

    await asyncio.to_thread(hardware.unbind_driver, NICS["pf0"])
    try:
        await eventually(lambda: lab.next_container("dpdk") is None, "new containers are held back")
        await lab.until(lambda: lab.events("dpdk", "DeviceLost"), "the pod has an event")
        # Another VF takes the IOMMU group now: once the driver is back, the agent may be quicker.
        vfs.set_count(1, "pf1")
        assert nodes_of(0, "pf1") == old
    finally:
        await asyncio.to_thread(hardware.bind_driver, NICS["pf0"])
    await lab.sh(f"ip link set {NICS['pf0'].link_name()} name pf0 up")

    await eventually(lambda: lab.next_container("dpdk"), "containers can be created again")
    assert set(lab.next_container("dpdk").device_nodes) == nodes_of(0) != old
    assert (vfs.driver(0), vlan(0)) == ("vfio-pci", 100)
    await lab.reports_mac("dpdk", vfs.settings()[0]["address"])


async def test_settings_that_are_changed_on_the_host_are_repaired_and_the_pods_own_are_not(lab):
    vfs.create(2)
    await lab.offer(SECOND, deviceManagerConfigs=vfs.section())
    await lab.sh("ip link add tagged up link virt1 type vlan id 100; ip address add 192.0.2.1/24 dev tagged")
    lab.start_pod("kernel", {"vlan": 100, "maxTxRate": 50, "podIfName": "net1", "addresses": ["192.0.2.2/24"]})
    lab.start_pod("dpdk", {"vlan": 200, **VFIO})
    await lab.running("kernel", "dpdk")
    await lab.sh("ip link set net1 mtu 1300", "kernel")
    wanted = vfs.settings()

    await lab.sh("ip link set pf0 vf 0 vlan 0 max_tx_rate 0; ip link set pf0 vf 1 vlan 0 max_tx_rate 0")

    await eventually(lambda: vfs.settings() == wanted, "the settings are back")
    await eventually(lambda: lab.pings("kernel", "192.0.2.1"), "the pod reaches its VLAN")
    assert (await lab.ip("link show net1", "kernel"))[0]["mtu"] == 1300
    assert lab.events("kernel", "DeviceLost") == lab.events("dpdk", "DeviceLost") == []


async def test_one_vfio_claim_serves_several_pods_and_a_pod_on_the_host_network(lab):
    vfs.create(1)
    before = vfs.state()
    await lab.offer(FIRST, deviceManagerConfigs=vfs.section())
    lab.apply(objects.claim("shared", objects.devices([objects.request()], [objects.config({"vlan": 100, **VFIO})])))
    pods = ("host", "first", "second")
    lab.apply(*(objects.pod(name, claims={"nic": "shared"}, host_network=name == "host") for name in pods))
    await lab.running(*pods)
    for pod in pods:
        assert set(lab.node.pods.container(pod).device_nodes) == nodes_of(0)
        assert (await lab.metadata(pod))["networkData"]["hardwareAddress"] == vfs.settings()[0]["address"]

    await lab.end("first", "second")
    assert (set(lab.next_container("host").device_nodes), vlan(0)) == (nodes_of(0), 100)
    await lab.end("host")
    assert vfs.state() == before


async def test_a_vf_under_a_vlan_of_the_host_is_not_offered(lab):
    vfs.create(2)
    await lab.sh("ip link add storage link pf0v0 type vlan id 7")
    await lab.offer(SECOND, deviceManagerConfigs=vfs.section())
    assert set(lab.published()) == {SECOND}

    await lab.sh("ip link delete storage")
    await lab.until(lambda: FIRST in lab.published(), "the VF is offered once the host no longer uses it")


@pytest.mark.parametrize("resting_driver", ["igbvf", "vfio-pci"])
async def test_pods_that_start_together_get_their_own_vf_while_udev_renames_each_new_link(lab, resting_driver):
    """Two pods need the driver that their VF does not have, so links appear at the start or at the end."""
    other = "kernel" if resting_driver == "vfio-pci" else "vfio-pci"
    drivers = {"app0": "kernel", "app1": other, "app2": other}
    macs = {pod: f"02:00:00:00:bb:0{pod[-1]}" for pod in drivers}
    with daemons.udev():
        vfs.set_count(3)
        vfs.show_macs_to_pf()
        await lab.sh("udevadm settle")
        if resting_driver == "vfio-pci":
            for index in range(3):
                vfs.rebind(index, resting_driver)
        before = vfs.state()
        await lab.offer(FIRST, SECOND, THIRD, deviceManagerConfigs=vfs.section())

        for pod, driver in drivers.items():
            lab.start_pod(pod, {"driver": driver, "mac": macs[pod], "podIfName": "net1"})
        await lab.running(*drivers)
        for pod, driver in drivers.items():
            index = index_of(lab, pod)
            assert vfs.settings()[index]["address"] == macs[pod]
            if driver == "kernel":
                [link] = await lab.ip("link show net1", pod)
                assert link["address"] == macs[pod]
                assert hardware.pci_address("net1", lab.node.pods.netns(pod)) == vfs.path(index).name
        await lab.end(*drivers)

        await lab.sh("udevadm settle")
        assert vfs.state() == before
    assert [message for pod in drivers for message in lab.events(pod, "Failed")] == []
