"""The decisions of the RX queue manager. Leases and the contract suite need a NIC and run in tests/lab."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import CheckConfig, DeviceError, InvalidConfig, Parameters
from dragoman_kit.hardware.queues import RxQueue
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_rxqueue import plugin
from dragoman_rxqueue.nic import Nic
from dragoman_rxqueue.settings import Iface, RxQueueSettings
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.netns import private_host

LINK = LinkInfo(index=2, name="ens1", up=True, parent_bus="pci", parent_device="0000:3b:00.0")
NIC = Nic(link=LINK, rx_queues={queue: RxQueue(busy=queue == 6) for queue in range(8)})


def test_the_highest_free_queue_of_the_reservation_is_chosen():
    assert [NIC.choose_queue(3, taken) for taken in ([], [7], [5])] == [7, 5, 7]
    with pytest.raises(DeviceError, match="queues 5 to 7 of ens1 are all in use"):
        NIC.choose_queue(3, [5, 7])


@pytest.mark.parametrize(
    ("nic", "count", "reason"),
    [
        (replace(NIC, can_lease=False), 1, "this kernel cannot lease"),
        (replace(NIC, link=replace(LINK, parent_device=None)), 1, "virtual link"),
        (replace(NIC, link=replace(LINK, up=False)), 1, "is down"),
        (NIC, 8, "needs 9 active RX queues"),
    ],
)
def test_health_and_prepare_report_the_same_reason(nic, count, reason, tmp_path):
    device = nic.device(Iface(if_name="ens1", count=count), tmp_path)
    assert reason in device.unhealthy
    assert device.cause.links == (("ens1",) if nic.can_lease else ())
    assert ("ens1" if nic.can_lease else "kernel") in device.cause.advice
    with pytest.raises(DeviceError, match=reason):
        nic.choose_queue(count, [])


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"consumed_capacity": {"net.example.com/rxQueues": "1"}}, None),
        ({"share_id": None}, "DRAConsumableCapacity"),
        ({"consumed_capacity": {}}, "not 0"),
        ({"consumed_capacity": {"rxQueues": "2"}}, "not 2"),
    ],
)
def test_an_allocation_must_be_a_share_of_one_queue(changes, reason, tmp_path):
    device = NIC.device(Iface(if_name="ens1"), tmp_path)
    request = CheckConfig(device=device, allocation=replace(allocate(device, Parameters()), **changes))
    refusal = Bench.of(plugin, RxQueueSettings(), tmp_path, 60).call("check_config", request)
    assert reason in str(refusal) if reason else refusal is None


def test_invalid_settings_name_the_field():
    with pytest.raises(InvalidConfig, match="count: must be 1 or more"):
        Iface(if_name="ens1", count=0)
    with pytest.raises(InvalidConfig, match="ifName"):
        Iface(if_name="a/b")
    with pytest.raises(InvalidConfig, match=r"ifaces\[1\].ifName: ens1 is listed twice"):
        RxQueueSettings(ifaces=(Iface(if_name="ens1"),) * 2)


@pytest.mark.kernel
def test_a_missing_link_is_reported_and_a_virtual_one_is_unhealthy(tmp_path):
    with private_host(), Netlink() as netlink:
        netlink.add_link("v0", "veth", peer="v1")
        bench = Bench.of(plugin, RxQueueSettings(ifaces=(Iface(if_name="absent"), Iface(if_name="v0"))), tmp_path, 60)
        inventory = bench.scan()
    assert [(device.name, bool(device.unhealthy)) for device in inventory.devices] == [("v0", True)]
    assert "absent are not offered" in inventory.warnings[0]
    assert [(each.reason, each.links) for each in inventory.causes] == [("NoParent", ("absent",))]
