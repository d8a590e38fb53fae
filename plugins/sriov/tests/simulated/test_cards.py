"""MACs, GUIDs and drivers on cards that behave differently."""

import errno
import itertools
import sys
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, InvalidConfig, Record
from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings
from dragoman_kit.netlink import Netlink
from dragoman_sriov import SriovSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.crashes import crash_after, is_exempt
from dragoman_testkit.sriov import BNXT, ICE, IGB, INFINIBAND, INFINIBAND_WITHOUT_IPOIB, MLX5

from .node import MAC, OTHER_MAC, claim

pytestmark = pytest.mark.kernel
GUID = "02:11:22:33:44:55:66:77"
ETHERNET = pytest.mark.parametrize("profile", [IGB, ICE, BNXT, MLX5], ids=lambda profile: profile.pf_driver)
CLAIMS = pytest.mark.parametrize(
    "values", [{}, {"mac": MAC}, {"driver": "vfio-pci"}, {"driver": "vfio-pci", "mac": MAC}], ids=str
)


def reported_mac(node, record):
    return node.metadata(record).network_data.hardware_address


@pytest.mark.variation
@ETHERNET
@pytest.mark.parametrize("values", [{"mac": MAC}, {"driver": "vfio-pci"}], ids=str)
def test_the_next_pod_can_set_its_own_mac(node, values):
    before = node.state()
    node.bench.free(node.prepare(vlan=100, **values))
    assert node.state() == before
    node.prepare()
    assert node.card.request_mac(0, OTHER_MAC)


@pytest.mark.variation
@CLAIMS
@pytest.mark.parametrize("rebound", [False, True])
def test_a_mac_that_the_administrator_set_is_used_and_stays_set(node, values, rebound):
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    if rebound:
        node.card.rebind(0, "igbvf")
    record = node.prepare(**values)
    assert node.card.settings(0).mac == values.get("mac", OTHER_MAC)
    node.bench.free(record)
    assert (node.card.settings(0).mac, node.card.has_admin_mac(0)) == (OTHER_MAC, True)


def test_a_vf_that_rests_under_vfio_is_not_locked_by_a_claim_for_its_interface(node):
    node.card.rebind(0, "vfio-pci")
    before = node.state()
    node.bench.free(node.prepare(driver="kernel"))
    assert node.state() == before


@pytest.mark.variation
@ETHERNET
def test_a_vfio_workload_gets_the_reported_mac_also_after_a_reboot(node):
    record = node.prepare(driver="vfio-pci")
    for _ in range(2):
        with node.card.opened(0) as mac:
            assert mac == reported_mac(node, record)
        node.card.reload()
        record = node.recover(record)


@pytest.mark.parametrize("changed", [OTHER_MAC, NO_MAC])
def test_the_reported_mac_follows_the_host_if_the_claim_names_none(node, changed):
    record = node.prepare(driver="vfio-pci")
    node.card.configure(0, VfSettings(mac=changed))
    assert node.bench.verify(record)[0].drift
    record = node.recover(record)
    assert not node.bench.verify(record)[0].drift
    with node.card.opened(0) as mac:
        assert mac == reported_mac(node, record)


@pytest.mark.parametrize("profile", [replace(IGB, refusal=lambda change: errno.EOPNOTSUPP if change.mac else 0)])
def test_no_mac_is_reported_if_the_card_takes_none(node):
    assert reported_mac(node, node.prepare(driver="vfio-pci")) is None


@pytest.mark.parametrize(
    ("profile", "values", "needed"),
    [
        (MLX5, {}, True),
        (replace(MLX5, rdma=False), {"spoof_check": True}, True),
        (replace(MLX5, rdma=False), {}, False),
        (IGB, {"spoof_check": True}, False),
    ],
)
def test_an_interface_gets_an_admin_mac_only_for_mlx5s_rdma_and_spoof_check(node, profile, values, needed):
    mac = node.link("address")
    node.prepare(**values)
    assert (node.card.has_admin_mac(0), node.link("address"), node.link("name")) == (needed, mac, "pf0v0")
    assert not profile.rdma or node.rdma()[1].strip("0:")


@pytest.mark.variation
@pytest.mark.parametrize("profile", [INFINIBAND])
@pytest.mark.parametrize("previous", [NO_GUID, "02:00:00:00:00:00:00:09"])
@pytest.mark.parametrize("guid", [None, GUID])
def test_an_infiniband_vf_has_a_guid_while_it_is_claimed(node, previous, guid):
    node.card.configure(0, VfSettings(node_guid=previous, port_guid=previous))
    node.card.rebind(0, "mlx5_core")
    before = node.state()
    with netns.pod() as pod:
        record = node.bench.attach(node.prepare(guid=guid, link_state="enable"), pod.netns)
        settings, (_, node_guid, nodes) = node.card.settings(0), node.rdma()
        assert settings.port_guid == settings.node_guid != NO_GUID
        assert (guid or previous) in (NO_GUID, settings.node_guid)
        assert node_guid.replace(":", "") == settings.node_guid.replace(":", "")
        assert node.metadata(record).attributes["guid"] == node_guid
        assert {each.path for each in node.bench.describe("container_edits", record).device_nodes} == nodes
        if guid:
            node.card.configure(0, VfSettings(port_guid=NO_GUID))
            assert node.bench.verify(record)[0].drift == (f"portGuid is {NO_GUID}, not {guid}",)
        node.bench.free(node.bench.detach(record, pod.netns))
    assert node.state() == before


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_a_guid_from_the_firmware_is_kept_and_restored(node):
    [device] = node.card.path(0).glob("infiniband/*")
    (device / "node_guid").write_text("0c42:a103:0000:0001\n")
    (device / "ports/1/gids/0").write_text("fe80:0000:0000:0000:0c42:a103:0000:0002\n")
    node.bench.free(record := node.prepare())
    assert node.metadata(record).attributes["guid"] == "0c42:a103:0000:0001"
    node.bench.free(node.prepare(guid=GUID))
    settings = node.card.settings(0)
    assert (settings.node_guid, settings.port_guid) == ("0c:42:a1:03:00:00:00:01", "0c:42:a1:03:00:00:00:02")


@pytest.mark.parametrize("profile", [replace(INFINIBAND, refusal=lambda new: errno.EIO * (new.node_guid == NO_GUID))])
def test_a_guid_is_taken_from_the_vf_even_if_the_firmware_refuses_zero(node):
    node.bench.free(node.prepare(guid=GUID))
    assert node.card.settings(0).port_guid == "ff:ff:ff:ff:ff:ff:ff:ff"


@pytest.mark.parametrize("profile", [MLX5])
def test_a_vf_is_usable_where_the_host_does_not_manage_the_switch(node):
    for index in (0, 1):
        node.card.start_reset(index, 10**6)
    node.bench.free(node.prepare())


@pytest.mark.variation
@pytest.mark.parametrize(
    ("profile", "values"),
    [(INFINIBAND, {}), (IGB, {"mac": MAC})],
)
def test_addresses_are_restored_wherever_setup_and_free_are_interrupted(node, values):
    before, allocation = node.state(), allocate(node.bench.scan().devices[0], claim(**values))
    for changes in itertools.count():
        record = Record(allocation=allocation, plan=node.bench.plan(allocation))
        died = [
            crash_after(changes, node.bench.setup, allocation, record.plan),
            crash_after(changes, node.bench.free, record),
        ]
        node.bench.free(record)
        assert node.state() == before, f"interrupted after {changes} changes"
        if not any(died):
            break
    assert changes >= 4


@pytest.mark.parametrize(
    ("profile", "values", "message"),
    [
        (IGB, {"guid": GUID}, "guid: applies only to InfiniBand"),
        (INFINIBAND, {"vlan": 5}, "vlan: applies only to Ethernet"),
        (INFINIBAND_WITHOUT_IPOIB, {"guid": GUID}, "guid: .*ib_ipoib"),
        (INFINIBAND_WITHOUT_IPOIB, {"addresses": ("192.0.2.1/24",)}, "addresses: needs a network interface"),
    ],
)
def test_a_parameter_of_another_kind_of_vf_is_refused(node, values, message):
    with pytest.raises(InvalidConfig, match=message):
        node.prepare(**values)


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_infiniband_vfs_are_offered_only_for_a_listed_pf(node):
    assert [device.attributes["linkLayer"] for device in node.bench.scan().devices] == ["InfiniBand"] * 2
    assert Bench.of(node.descriptor, SriovSettings(offer="all"), node.folder, 60, host=node.paths).scan().devices == ()


@pytest.mark.parametrize("profile", [IGB, replace(IGB, pf_driver="unknown")])
def test_a_vf_gets_its_driver_although_autoprobe_is_off(node, profile):
    node.card.write(node.card.path(0) / "physfn/sriov_drivers_autoprobe", "0")
    node.card.reload()
    if profile is not IGB:
        with pytest.raises(DeviceError, match="sriov_drivers_autoprobe"):
            node.prepare()
        node.card.rebind(1, "igbvf")
    before = node.state()
    record = node.prepare(mac=MAC)
    assert (node.driver(), node.link("address")) == ("igbvf", MAC)
    node.bench.free(record)
    assert node.state() == before


@pytest.mark.parametrize("profile", [BNXT])
def test_a_claim_is_recovered_once_its_pf_is_up_and_has_vfs(node):
    record = node.prepare(vlan=100)
    node.card.reload(0)
    with Netlink() as netlink:
        netlink.set_link(netlink.link("pf0").index, up=False)
    assert "no longer exists" in node.start().recover(record)[0].message
    node.start(vf_count=2)
    node.recover(record)
    assert node.card.settings(0).vlan == 100


def test_need_vhost_net_adds_its_device_nodes(node):
    edits = node.bench.describe("container_edits", node.prepare(driver="vfio-pci", need_vhost_net=True))
    assert {"/dev/vhost-net", "/dev/net/tun"} < {each.path for each in edits.device_nodes}


class Udev:
    """Renames the new link of VF 0 just before the manager's n-th access to netlink or a file (PEP 578)."""

    current = None

    def __init__(self, node, steps):
        self.node, self.steps, self.folder = node, steps, node.card.path(0) / "net/eth0"

    @classmethod
    def audit(cls, event, _):
        self = cls.current
        if self and event in ("dragoman_kit.request", "open", "os.listdir") and not is_exempt():
            self.steps -= self.folder.exists()
            if self.steps < 0:
                cls.current = None
                with Netlink() as netlink:
                    if link := netlink.link("eth0"):
                        netlink.set_link(link.index, ifname="pf0v0")
                self.node.card.path(0)


@pytest.mark.variation
def test_a_rename_by_udev_at_any_moment_fails_no_step(node):
    sys.addaudithook(Udev.audit)
    before = node.state()
    for steps in itertools.count():
        record = node.prepare(driver="vfio-pci")
        Udev.current = Udev(node, steps)
        try:
            node.bench.free(record)
        finally:
            missed, Udev.current = Udev.current, None
        assert node.state() == before, f"renamed after {steps} steps"
        if missed:
            break
    assert steps > 5
