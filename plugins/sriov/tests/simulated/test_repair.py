"""Verification, repair, and VFs that were recreated."""

import json
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Record, Recovery, Verified
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import allocate
from dragoman_testkit.crashes import crash_after
from dragoman_testkit.sriov import ICE, INFINIBAND, MLX5

from .node import MAC, OTHER_MAC, as_released, claim, sh

pytestmark = pytest.mark.kernel
KINDS = pytest.mark.parametrize("driver", ["kernel", "vfio-pci"])
CLAIMED = {"vlan": 100, "vlan_qos": 3, "vlan_protocol": "802.1ad", "trust": False, "spoof_check": True}
CLAIMED |= {"min_tx_rate": 10, "max_tx_rate": 50, "link_state": "auto"}


@pytest.mark.parametrize("profile", [ICE])
def test_each_setting_is_reported_and_repaired_under_a_running_workload(node):
    changes = {
        "vlan is 0, not 100": VfSettings(vlan=0),
        "vlanQos is 7, not 3": VfSettings(vlan_qos=7),
        "vlanProtocol is 802.1Q, not 802.1ad": VfSettings(vlan_protocol="802.1Q"),
        "trust is true, not false": VfSettings(trust=True),
        "spoofCheck is false, not true": VfSettings(spoof_check=False),
        "minTxRate is 0, not 10": VfSettings(min_tx_rate=0),
        "maxTxRate is 0, not 50": VfSettings(max_tx_rate=0),
        "linkState is disable, not auto": VfSettings(link_state="disable"),
    }
    linked, dpdk = node.prepare(0, **CLAIMED), node.prepare(1, driver="vfio-pci", **CLAIMED)
    with netns.pod() as pod, node.card.opened(1):
        for index, record in enumerate((node.bench.attach(linked, pod.netns), dpdk)):
            before = node.card.settings(index)
            node.card.start_reset(index, 0)
            for message, change in changes.items():
                node.card.configure(index, change)
                assert node.bench.verify(record) == [Verified(drift=(message,))]
                assert node.recover(record) == record
                node.card.start_reset(index, 0)
                assert node.card.settings(index) == before


def test_what_the_claim_did_not_set_is_no_drift_and_the_pf_is_read_once(node):
    records = node.prepare(0, vlan=100), node.prepare(1, vlan=200)
    node.card.configure(0, VfSettings(trust=True, max_tx_rate=5, mac=MAC))
    before = node.card.listings
    assert node.bench.verify(*records) == [Verified(), Verified()]
    assert node.card.listings == before + 1


@KINDS
def test_a_mac_that_was_changed_on_the_host_stays_reported_and_the_vf_can_be_freed(node, driver):
    before = node.state()
    record = node.prepare(driver=driver, mac=MAC, vlan=100)
    with netns.pod() as pod:
        record = node.bench.attach(record, pod.netns) if driver == "kernel" else record
        node.card.configure(0, VfSettings(mac=OTHER_MAC, vlan=0))
        record = node.recover(record)
        assert node.bench.verify(record) == [Verified(drift=(f"mac is {OTHER_MAC}, not {MAC}",))]
        node.bench.free(node.bench.detach(record, pod.netns) if record.attached else record)
    assert node.state() == before


def test_a_trusted_pod_may_change_its_mac_but_the_host_is_noticed(node):
    with netns.pod() as pod:
        record = node.bench.attach(node.prepare(mac=MAC, trust=True, pod_if_name="net1"), pod.netns)
        assert node.card.request_mac(0, OTHER_MAC)
        assert node.bench.verify(record)[0].drift
        with pod.entered():
            sh(f"ip link set net1 address {OTHER_MAC}")
        assert node.bench.verify(record) == [Verified()]


def test_a_setting_that_cannot_be_written_does_not_cost_the_pod_its_vf(node):
    record = node.prepare(driver="vfio-pci", vlan=100, max_tx_rate=50)
    node.card.configure(0, VfSettings(vlan=0, min_tx_rate=1, max_tx_rate=9))  # igb refuses any minimum
    assert node.bench.recover(record)[0].outcome is Recovery.INTACT
    assert node.bench.verify(record) == [Verified(drift=("maxTxRate is 9, not 50",))]


@KINDS
@pytest.mark.parametrize(
    ("event", "reason"),
    [
        (lambda card: card.reload(0), "no longer exists"),
        (lambda card: card.reload(), "was recreated"),
        (lambda card: card.rebind(0, None), "its driver is now none"),
    ],
)
def test_a_loss_has_its_reason(node, driver, event, reason):
    record = node.prepare(driver=driver)
    event(node.card)
    assert reason in node.bench.verify(record)[0].lost


@pytest.mark.variation
@pytest.mark.parametrize("values", [{}, {"mac": MAC}, {"driver": "vfio-pci"}], ids=str)
@pytest.mark.parametrize("recovered", [True, False])
def test_a_recreated_vf_gets_back_its_own_state_and_not_its_predecessors(node, values, recovered):
    node.card.configure(0, VfSettings(vlan=7, trust=True))
    sh("ip link set pf0v0 mtu 1400")
    with netns.pod() as pod:
        record = node.prepare(vlan=100, **values)
        record = node.bench.attach(record, pod.netns) if record.prepared.target else record
        node.card.reload()
        node.card.configure(0, VfSettings(vlan=8))
        sh("ip link set eth0 name blue0")
        before = node.state()
        if record.attached:
            record = node.bench.detach(node.recover(record), pod.netns)
    assert node.state() == before
    if recovered:
        record = node.recover(record)
        assert node.card.settings(0).vlan == 100
        assert node.metadata(record).attributes["kernelIfName"] == ("" if "driver" in values else "blue0")
    node.start().free(record)
    assert node.state() == before


@pytest.mark.variation
@pytest.mark.parametrize("values", [{"mac": MAC}, {"driver": "vfio-pci"}], ids=str)
def test_a_recovery_that_died_does_not_take_the_claims_settings_for_the_vfs_own(node, values):
    for changes in range(20):
        record = node.prepare(vlan=100, **values)
        node.card.reload()
        died = crash_after(changes, node.bench.recover, record)
        node.start().free(node.recover(record))
        assert (node.card.settings(0).vlan, node.card.has_admin_mac(0), node.driver()) == (0, False, "igbvf")
        assert node.link("address") != MAC
        if not died:
            break
    assert 3 <= changes < 19


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_a_recreated_vf_that_has_no_driver_yet_gets_its_ipoib_link_again(node):
    record = node.prepare()
    node.card.reload()
    node.card.rebind(0, None)
    assert node.recover(record).prepared.target.name == node.link("name")


def test_a_setup_that_died_with_the_node_leaves_the_new_vf_alone(node):
    allocation = allocate(node.bench.scan().devices[0], claim(vlan=100))
    plan = node.bench.plan(allocation)
    node.card.reload()
    before = node.state()
    node.bench.free(Record(allocation=allocation, plan=plan))
    assert node.state() == before


@pytest.mark.parametrize("profile", [MLX5])
@pytest.mark.parametrize("attached", [False, True])
def test_an_rdma_device_is_described_under_the_name_that_udev_gave_it(node, attached):
    record = node.prepare(resource_name="example.com/roce-a")
    with netns.pod() as pod:
        record = node.bench.attach(record, pod.netns) if attached else record
        node.card.rename_rdma_device(0, "rocep1s0v0")
        [found] = node.bench.verify(record)
        assert bool(found.lost) is not attached
        record = replace(record, attached=found.attached) if attached else node.recover(record)
        assert node.bench.verify(record) == [Verified()]
    environment = node.bench.describe("container_edits", record).env
    assert environment["PCIDEVICE_EXAMPLE_COM_ROCE-A"] == environment["PCIDEVICE_EXAMPLE_COM_ROCE_A"] == "0000:01:10.0"
    assert (
        json.loads(environment["PCIDEVICE_EXAMPLE_COM_ROCE-A_INFO"])["0000:01:10.0"]["rdma"]["rdma_dev"] == "rocep1s0v0"
    )
    assert node.metadata(record).attributes["rdmaDevice"] == "rocep1s0v0"


@pytest.mark.parametrize("profile", [ICE])
def test_a_vf_that_is_resetting_is_read_again(node):
    node.card.configure(0, VfSettings(vlan=7))
    before = node.state()
    node.card.start_reset(0, 3)
    record = node.prepare(vlan=100)
    node.card.start_reset(0, 1)
    assert node.bench.verify(record) == [Verified()]
    node.card.start_reset(0, 3)
    node.bench.free(record)
    assert node.state() == before


@KINDS
@pytest.mark.parametrize("rebooted", [False, True])
def test_a_record_of_the_previous_release_is_verified_recovered_and_freed(node, driver, rebooted):
    before = node.state()
    record = as_released(node.prepare(driver=driver, vlan=100))
    if rebooted:
        node.card.reload()
        before = node.state()
    assert (node.bench.verify(record) != [Verified()]) is rebooted
    [answer] = node.bench.recover(record)
    assert answer.outcome is (Recovery.RESTORED if rebooted else Recovery.INTACT)
    record = replace(record, prepared=answer.prepared)
    assert (node.bench.verify(record), node.card.settings(0).vlan) == ([Verified()], 100)
    node.bench.free(record)
    assert node.state() == before


def test_a_vf_under_a_link_of_the_host_is_not_shared_prepared_or_unbound(node):
    allocation = allocate(node.bench.scan().devices[0], claim(driver="vfio-pci"))
    plan = node.bench.plan(allocation)
    sh("ip link add storage link pf0v0 type macvlan")
    before = node.state()
    for attempt in (lambda: node.bench.plan(allocation), lambda: node.bench.setup(allocation, plan)):
        with pytest.raises(DeviceError, match="pf0v0 carries macvlan storage"):
            attempt()
    assert node.state() == before

    [shared] = node.start(bandwidth="1G").scan().devices
    assert (shared.capacity["vfs"].value, shared.takes_over) == ("1", ("pf0v1",))
    assert node.metadata(node.prepare()).attributes["vfID"] == 1


def test_a_recreated_vf_that_the_host_has_put_to_use_is_lost(node):
    record = node.prepare(vlan=100)
    node.card.reload()
    sh("ip link add br0 type bridge; ip link set eth0 master br0")
    [answer] = node.bench.recover(record)
    assert (answer.outcome, node.card.settings(0).vlan) == (Recovery.LOST, 0)
    assert "port of bridge br0" in answer.message
