"""Today's managers continue from the ledger that each release wrote on these cards, in another boot."""

import json
from dataclasses import replace

import pytest

import dragoman_bond
import dragoman_netdev
import dragoman_rxqueue
import dragoman_sriov
from dragoman_hookspecs import AttachDevice, Recovery, Verified
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench
from tests.compat.stored import RELEASES, SINCE_0_1_2, records
from tests.lab.features import QUEUE_LEASES, needs
from tests.lab.hardware import NICS, add_netdevsim, ip, sh
from tests.lab.rdma import rdma_devices
from tests.lab.sriov import vfs

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("nics")]


def start(plugin, folder):
    """A held device needs no settings."""
    return Bench.of(plugin, plugin.settings(), folder, 120)


def recovered(bench, record):
    record = replace(record, snapshot=None, attached=None, netns=None)
    [answer] = bench.recover(record)
    assert answer.outcome is not Recovery.LOST, answer.message
    record = replace(record, prepared=answer.prepared or record.prepared)
    assert bench.verify(record) == [Verified()]
    return record


def nodes(bench, record):
    return {node.path for node in bench.describe("container_edits", record).device_nodes}


@pytest.mark.parametrize("stored", RELEASES, ids=str)
def test_vfs_are_recovered_and_freed(stored, tmp_path):
    vfs.create(2)
    bench = start(dragoman_sriov.plugin, tmp_path)
    link, vfio = (recovered(bench, records(stored.cards)[pod]) for pod in ("link", "vfio"))
    assert [each["vlan_list"] for each in vfs.settings()] == [[{"vlan": 100}], [{"vlan": 200}]]
    assert nodes(bench, vfio) == {"/dev/vfio/vfio", f"/dev/vfio/{(vfs.path(1) / 'iommu_group').resolve().name}"}
    with netns.pod() as pod:
        link = bench.attach(link, pod.netns)
        assert ip("link show net1", pod.netns.path)[0]["address"] == vfs.MAC
        link = bench.detach(link, pod.netns)

    for record in (link, vfio):
        bench.free(record)
    assert [(each["vlan_list"], each["rate"]["max_tx"]) for each in vfs.settings()] == [([{}], 0)] * 2
    assert vfs.driver(0) == vfs.driver(1) == "igbvf"


@pytest.mark.parametrize("stored", RELEASES, ids=str)
def test_an_attached_nic_with_rdma_is_verified_and_returns_with_its_configuration(stored, tmp_path):
    bench = start(dragoman_netdev.plugin, tmp_path)
    with rdma_devices(NICS["pf2"].path), netns.pod() as pod:
        record = replace(records(stored.cards)["nic"], netns=pod.netns)
        sh(f"ip link set pf2 mtu 1300 netns {pod.netns.path} name rdma0")
        assert bench.verify(record)[0].lost == ""
        assert nodes(bench, record) == {"/dev/infiniband/uverbs0", "/dev/infiniband/rdma_cm"}
        bench.free(bench.detach(record, pod.netns))

    assert "203.0.113.0/24 via 192.0.2.2" in sh("ip route show table 100")
    assert ip("link show pf2")[0]["mtu"] == 1400
    sh("ip rule del priority 100; ip neighbour flush dev pf2 nud permanent")


@pytest.mark.parametrize("stored", RELEASES, ids=str)
@needs(QUEUE_LEASES)
def test_a_queue_is_leased_again_and_freed(stored, tmp_path):
    add_netdevsim("ens1f0")
    bench = start(dragoman_rxqueue.plugin, tmp_path)
    record = recovered(bench, records(stored.cards)["queue"])
    with netns.pod() as pod:
        sh("ip link add primary numrxqueues 2 type netkit mode l2 peer name eth0 numrxqueues 2", pod.netns.path)
        record = bench.attach(record, pod.netns)
        assert record.attached.state["physicalQueueID"] == 3
        assert bench.verify(record) == [Verified()]
        sh("ip link del eth0", pod.netns.path)
        bench.free(bench.detach(record, pod.netns))


@pytest.mark.parametrize("stored", SINCE_0_1_2, ids=str)
def test_a_bond_in_a_running_pod_gets_its_member_back_and_is_recreated_as_it_was(stored, tmp_path):
    was, bench = json.loads(stored.path("bond.json").read_text()), start(dragoman_bond.plugin, tmp_path)
    with netns.pod() as pod:
        found = {name: replace(each, netns=pod.netns) for name, each in records(stored.path("bond.db")).items()}
        record, path = replace(found.pop("app/bond"), siblings=list(found.values())), pod.netns.path
        for member in record.siblings:
            sh(f"ip link add {member.attached.interface} address {member.attached.mac} type dummy", path)
        sh("ip link add bond0 up type bond mode active-backup fail_over_mac active miimon 50", path)
        sh(f"ip link set bond0 alias {was['ifalias']}; ip link set net1 master bond0", path)

        assert bench.verify(record)[0].drift == ("net2 is not a port of bond0",)
        assert bench.recover(record)[0].outcome is Recovery.INTACT
        assert [each["ifname"] for each in ip("link show master bond0", path)] == ["net1", "net2"]

        record = bench.detach(record, pod.netns)
        assert "bond0" not in sh("ip link show", path)
        attached = bench.call("attach_device", AttachDevice(record=record, netns=pod.netns))
        [now] = ip("link show bond0", path)

    assert (attached.ips, now["ifalias"], now["address"]) == (("192.0.2.9/24",), was["ifalias"], was["address"])
    for option in ("mode", "miimon", "fail_over_mac", "active_slave"):
        assert now["linkinfo"]["info_data"][option] == was["linkinfo"]["info_data"][option]
