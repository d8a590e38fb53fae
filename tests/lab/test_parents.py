"""PFs and parents that selectors choose, on PCI hardware: stable names, locality, RDMA, MTU and late cards."""

import asyncio
import json
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Parameters, Recovery, Verified
from dragoman_kit.hardware.pci import NUMA_NODE, PCI_BUS_ID, PCIE_ROOT
from dragoman_kit.host import Selector
from dragoman_kit.managers import StackedParameters
from dragoman_macvlan import plugin
from dragoman_macvlan.settings import Iface, MacvlanSettings
from dragoman_testkit import objects
from dragoman_testkit.bench import Bench, allocate
from tests.lab.hardware import NICS, ip, reload_driver, rename, sh
from tests.lab.network import link_names
from tests.lab.node import eventually
from tests.lab.sriov import vfs

pytestmark = pytest.mark.extended

IGB = (Selector(vendor_ids=("8086",)),)


def manager(folder, **iface):
    return Bench.of(plugin, MacvlanSettings(ifaces=(Iface(shared=True, count=4, **iface),)), folder, 120)


def test_devices_and_claims_keep_their_nic_when_two_nics_swap_names(nics, tmp_path):
    vfs.set_count(1)
    bench = manager(tmp_path, selectors=IGB, vlans=(7,))
    names = ["0000-01-00-0-mv", "0000-02-00-0-mv", "0000-81-00-0-mv"]
    assert sorted(device.name for device in bench.scan().devices) == names
    [device] = (device for device in bench.scan().devices if device.name == names[0])
    record = bench.prepare(allocate(device, Parameters(vlan=7)))

    sh("ip link del pf0.7")
    for old, new in (("pf0", "was0"), ("pf1", "pf0"), ("was0", "was1")):
        sh(rename(old, new))
    try:
        rebooted = manager(tmp_path, selectors=IGB, vlans=(7,))
        parents = {device.name: device.attributes["parentIfName"] for device in rebooted.scan().devices}
        assert parents == dict(zip(names, ["was1", "pf0", "pf2"], strict=True))
        [result] = rebooted.recover(record, complete=True)
        record = replace(record, prepared=result.prepared)
        assert ip(f"link show {record.plan['name']}")[0]["link"] == "was1.7"
        assert rebooted.describe("device_metadata", record).attributes == {"parentIfName": "was1"}
        rebooted.free(record)
        assert "was1.7" not in link_names()
    finally:
        sh(rename("pf0", "pf1"))


def test_a_vlan_survives_a_change_from_a_name_to_selectors(nics, tmp_path):
    named = manager(tmp_path, parent_if_name="pf0", vlans=(7,))
    old = named.prepare(allocate(named.scan().devices[0], Parameters(vlan=7)))
    selected = manager(tmp_path, selectors=(Selector(pci_addrs=(NICS["pf0"].address,)),), vlans=(7,))
    selected.recover(old, complete=True)
    new = selected.prepare(allocate(selected.scan().devices[0], Parameters(vlan=7), 1))
    selected.free(old)
    restarted = manager(tmp_path, parent_if_name="pf0")
    assert restarted.recover(new, complete=True)[0].outcome is Recovery.INTACT
    restarted.free(new)
    assert "pf0.7" not in link_names()


def test_a_link_has_the_locality_of_the_nics_below_its_parent(nics, tmp_path):
    def locality(parent):
        attributes = manager(tmp_path, parent_if_name=parent).scan().devices[0].attributes
        return tuple(attributes.get(key) for key in (PCIE_ROOT, NUMA_NODE, PCI_BUS_ID))

    def enslave(port):
        sh(f"ip link set {port} down; ip link set {port} master up0")

    sh("ip link add up0 up type bond; ip link add v7 link up0 type vlan id 7")
    assert locality("virt0")[0] == "pci0000:00"
    enslave("pf2")
    assert locality("pf2") == locality("v7") == ("pci0000:80", 1, None)
    enslave("pf1")
    assert locality("v7") == (None, None, None)


def test_the_rdma_nodes_of_a_recreated_device_are_noticed(nics, tmp_path):
    sh("modprobe --all rdma_rxe rdma_ucm; rdma system set netns shared; ip link add v7 up link pf0 type vlan id 7")
    bench, parameters = manager(tmp_path, parent_if_name="v7"), Parameters(own=StackedParameters(parent_rdma=True))
    allocation = allocate(bench.scan().devices[0], parameters)
    with pytest.raises(DeviceError, match="its parent v7 has no RDMA device"):
        bench.prepare(allocation)
    sh("rdma link add first type rxe netdev pf0")
    record = bench.prepare(allocation)
    assert bench.verify(record) == [Verified()]
    sh("rdma link delete first; rdma link add other type rxe netdev pf1; rdma link add second type rxe netdev pf0")
    assert "uverbs1, not" in bench.verify(record)[0].lost
    record = replace(record, prepared=bench.recover(record)[0].prepared)
    nodes = [node.path for node in bench.describe("container_edits", record).device_nodes]
    assert nodes == ["/dev/infiniband/rdma_cm", "/dev/infiniband/uverbs1"]


async def test_a_claim_cannot_ask_for_rdma_and_a_pod_stays_when_the_default_route_moves(lab):
    await lab.sh("ip route add default dev virt0")
    section = {"macvlan": {"ifaces": [{"selectors": [{"defaultRoute": True}], "count": 2}]}}
    await lab.offer("0000-03-00-0-mv0", deviceManagerConfigs=section)
    lab.start_pod("app", {"podIfName": "net1"}, objects.request())
    await lab.running("app")
    await lab.sh("ip route replace default dev virt1")
    expected = {lab.device_of("app"), "0000-04-00-0-mv0", "0000-04-00-0-mv1"}
    await eventually(lambda: lab.published().keys() == expected, "the free devices follow the route")
    assert (await lab.ip("link show net1", "app"))[0]["link_index"] == ip("link show virt0")[0]["ifindex"]
    lab.start_pod("greedy", {"parentRdma": True}, objects.request())
    await lab.until(lambda: "parentRdma" in json.dumps(lab.events("greedy")), "the refusal")
    assert "only if the device class sets it" in json.dumps(lab.events("greedy"))


async def test_a_pf_is_provisioned_when_it_gets_its_name_and_when_it_reappears(lab):
    def provisioned():
        return vfs.count("pf1") == 2 and ip(f"link show {NICS['pf1'].link_name()}")[0]["mtu"] == 4000

    await lab.sh(rename("pf1", "unnamed0"))
    entry = {"selectors": [{"ifNames": ["pf[1]", "eth*"], "deviceIDs": ["10c9"]}], "vfCount": 2, "mtu": 4000}
    await lab.offer(deviceManagerConfigs=vfs.section(entry, offer="listed"))

    async def is_reported():
        return "its selectors match no card with SR-IOV" in (await lab.run("status")).out

    await eventually(is_reported, "the warning")
    await lab.sh(rename("unnamed0", "pf1"))
    await eventually(provisioned, "the renamed PF has its VFs and MTU")
    await lab.until(lambda: len(lab.published()) == 2, "the VFs are published")
    await asyncio.to_thread(reload_driver, NICS["pf1"])
    await eventually(provisioned, "the rebound PF has its VFs and MTU")
