"""Which VF a claim gets, and what is refused before anything changes."""

import shutil

import pytest

from dragoman_hookspecs import CheckConfig, DeviceError, InvalidConfig, Link, Recovery
from dragoman_testkit.bench import allocate
from dragoman_testkit.sriov import INFINIBAND, INFINIBAND_WITHOUT_IPOIB

from .node import claim

pytestmark = pytest.mark.kernel


def first_device(node, **values):
    return allocate(node.bench.scan().devices[0], claim(**values))


def test_the_managers_own_rules_and_the_common_ones_are_checked(node):
    for values, path in (({"vlan_qos": 3}, "vlanQos"), ({"mtu": 1}, "mtu")):
        allocation = first_device(node, **values)
        refusal = node.bench.call("check_config", CheckConfig(device=allocation.device, allocation=allocation))
        assert [fault.path for fault in refusal.faults] == [path]


def test_a_vf_that_is_held_open_or_gone_is_refused(node):
    allocation = first_device(node, driver="vfio-pci")
    record = node.bench.prepare(allocation)
    with pytest.raises(DeviceError, match="another claim holds it"):
        node.bench.plan(allocation, [record])
    with node.card.opened(0), pytest.raises(DeviceError, match="a process has it open"):
        node.bench.plan(allocation)
    node.card.reload(0)
    with pytest.raises(DeviceError, match="no longer exists; recreate the pod"):
        node.bench.plan(allocation)


def test_a_share_gets_a_vf_that_is_neither_held_nor_open_and_an_interface_however_that_is_bound(node):
    node.start(bandwidth="1G")
    allocation = first_device(node)
    node.card.rebind(0, "vfio-pci")
    with node.card.opened(0):
        first = node.bench.prepare(allocation)
    second = node.bench.prepare(allocation, [first])

    assert [node.metadata(each).attributes["vfID"] for each in (first, second)] == [1, 0]
    assert node.driver(0) == "igbvf"
    with pytest.raises(DeviceError, match="has no free VF"):
        node.bench.plan(allocation, [first, second])


def test_a_vf_that_rests_under_vfio_stays_there_and_takes_no_parameter_of_a_link(node):
    node.card.rebind(0, "vfio-pci")
    with pytest.raises(InvalidConfig, match="mtu: needs a network interface"):
        node.prepare(mtu=1400)
    assert node.prepare().prepared.target is None
    assert node.driver() == "vfio-pci"


def test_the_mtu_is_limited_by_the_pfs(node):
    node.prepare(mtu=1500)
    with pytest.raises(DeviceError, match="mtu 1501 exceeds the MTU of PF pf0, 1500"):
        node.prepare(1, mtu=1501)


@pytest.mark.parametrize(
    ("missing", "message"), [("kernel/iommu_groups", "no IOMMU"), ("bus/pci/drivers/vfio-pci", "modprobe")]
)
def test_only_a_claim_for_vfio_needs_an_iommu_and_the_module(node, missing, message):
    shutil.rmtree(node.card.sys / missing)
    with pytest.raises(DeviceError, match=message):
        node.bench.plan(first_device(node, driver="vfio-pci"))
    assert node.prepare().prepared.target.name == "pf0v0"


@pytest.mark.parametrize("profile", [INFINIBAND, INFINIBAND_WITHOUT_IPOIB])
def test_an_infiniband_vf_without_a_driver_gets_a_link_if_its_pf_has_one(node, profile):
    node.card.rebind(0, None)
    record = node.prepare()
    assert isinstance(record.prepared.target, Link) is profile.links
    assert node.metadata(record).attributes["rdmaDevice"] == node.rdma()[0]


def test_the_vf_of_another_card_in_the_same_slot_is_left_alone(node):
    record = node.prepare(vlan=100)
    node.card.reload()
    (node.card.path(0) / "device").write_text("0x1520\n")
    before = node.state()

    [answer] = node.bench.recover(record)
    node.bench.free(record)

    assert (answer.outcome, node.state()) == (Recovery.LOST, before)


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_a_plan_has_guids_only_for_a_claim_with_one_because_older_agents_cannot_read_them(node):
    for guid in (None, "02:00:00:00:00:00:00:01"):
        assert ("node_guid" in node.bench.plan(first_device(node, guid=guid))["settings"]) is bool(guid)
