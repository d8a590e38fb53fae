"""Whose MAC or GUID a VF has: the claim's, the workload's, the administrator's or a generated one."""

import errno
import re
from contextlib import nullcontext
from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Recovered, Recovery
from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings
from dragoman_testkit.bench import allocate
from dragoman_testkit.sriov import ICE, IGB, INFINIBAND, MLX5

from .node import MAC, OTHER_MAC, claim, sh

pytestmark = pytest.mark.kernel


def refusing(profile, code):
    return replace(profile, refusal=lambda change: code if change.mac or change.node_guid else 0)


@pytest.mark.parametrize(
    ("profile", "values"),
    [
        (refusing(IGB, errno.EOPNOTSUPP), {"mac": MAC}),
        (refusing(IGB, errno.EIO), {"driver": "vfio-pci"}),
        (refusing(INFINIBAND, errno.EOPNOTSUPP), {}),
    ],
)
def test_a_refused_address_fails_the_claim_unless_the_vf_can_choose_its_own(node, values):
    with pytest.raises(DeviceError, match="on VF 0 of pf0"):
        node.prepare(**values)


@pytest.mark.parametrize(
    ("profile", "trust", "opened", "mac", "drift"),
    [
        (IGB, True, True, OTHER_MAC, False),
        (IGB, False, True, OTHER_MAC, True),
        (IGB, True, False, OTHER_MAC, True),
        (IGB, True, True, NO_MAC, True),
        (MLX5, True, True, OTHER_MAC, True),
    ],
)
def test_another_mac_under_vfio_is_drift_unless_the_workload_can_have_set_it(node, trust, opened, mac, drift):
    record = node.prepare(driver="vfio-pci", mac=MAC, trust=trust)
    with node.card.opened(0) if opened else nullcontext():
        node.card.configure(0, VfSettings(mac=mac))
        assert bool(node.bench.verify(record)[0].drift) is drift


def test_another_mac_of_a_trusted_vf_is_drift_while_no_pod_has_the_link(node):
    record = node.prepare(mac=MAC, trust=True)
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    assert node.bench.verify(record)[0].drift == (f"mac is {OTHER_MAC}, not {MAC}",)


@pytest.mark.parametrize("changed", [OTHER_MAC, NO_MAC])
def test_the_mac_of_an_open_vf_is_reported_as_it_is_and_not_written(node, changed):
    record = node.prepare(driver="vfio-pci")
    with node.card.opened(0) as first:
        node.card.configure(0, VfSettings(mac=changed))
        record = node.recover(record)
    assert node.card.settings(0).mac == changed
    assert node.metadata(record).network_data.hardware_address == (first if changed == NO_MAC else changed)


@pytest.mark.parametrize("profile", [IGB, MLX5])
def test_the_link_gets_the_claims_mac_although_the_pf_already_shows_it(node):
    node.card.configure(0, VfSettings(mac=MAC))
    node.prepare(mac=MAC)
    assert node.link("address") == MAC


@pytest.mark.parametrize("profile", [IGB, MLX5])
@pytest.mark.parametrize("mac", [OTHER_MAC, None])
def test_a_vf_is_set_up_again_from_its_plan_when_its_fixed_mac_is_corrected(node, mac):
    before = node.state()
    record = node.prepare(mac=MAC)
    node.bench.free(record)

    allocation = replace(record.allocation, parameters=replace(record.allocation.parameters, mac=mac))
    record = replace(record, allocation=allocation, prepared=node.bench.setup(allocation, record.plan))
    assert node.link("address") == mac if mac else node.link("address") != MAC
    assert not node.bench.verify(record)[0].drift

    node.bench.free(record)
    assert node.state() == before


@pytest.mark.parametrize("profile", [IGB, ICE])
def test_a_mac_that_was_set_on_the_pf_during_a_claim_is_removed(node):
    record = node.prepare()
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    node.bench.free(record)
    assert not node.card.has_admin_mac(0)


@pytest.mark.parametrize("profile", [MLX5])
def test_an_mlx5_vf_gets_back_the_mac_of_its_link_beside_the_administrators(node):
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    before = node.state()
    node.bench.free(node.prepare(mac=MAC))
    assert node.state() == before


@pytest.mark.parametrize("profile", [MLX5, IGB])
def test_of_vfs_without_a_driver_only_mlx5s_get_a_generated_mac_for_their_link(node, profile):
    node.card.rebind(0, None)
    node.card.configure(0, VfSettings(mac=NO_MAC))
    record = node.prepare()
    assert node.card.settings(0).mac == node.link("address")
    assert node.card.has_admin_mac(0) is (profile is MLX5)
    node.bench.free(record)
    assert (node.driver(), node.card.has_admin_mac(0)) == (None, False)


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_an_infiniband_vf_under_vfio_has_a_guid_and_no_mac(node):
    node.card.rebind(0, "vfio-pci")
    before = node.state()
    record = node.prepare()
    assert node.card.settings(0).port_guid != NO_GUID
    assert node.metadata(record).network_data.hardware_address is None
    node.bench.free(record)
    assert node.state() == before


def test_a_generated_mac_is_not_taken_for_the_administrators_when_recovery_is_repeated(node):
    node.card.configure(0, VfSettings(mac=OTHER_MAC))
    record = node.prepare(driver="vfio-pci")
    node.card.reload()
    node.card.rebind(0, None)
    node.card.configure(0, VfSettings(mac=NO_MAC))
    node.bench.recover(record)
    assert re.fullmatch("02(:..){5}", node.card.settings(0).mac)
    node.bench.free(node.recover(record))
    assert node.card.settings(0).mac == OTHER_MAC


@pytest.mark.parametrize(("profile", "values"), [(IGB, {"mac": MAC}), (INFINIBAND, {"guid": f"02:00:{MAC}"})])
def test_recovery_does_not_rebind_a_vf_that_has_its_address(node, values):
    assert node.bench.recover(node.prepare(**values)) == [Recovered(outcome=Recovery.INTACT)]


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_a_repeated_setup_completes_a_generated_guid(node):
    record = node.prepare()
    node.card.configure(0, VfSettings(port_guid=NO_GUID))
    node.bench.setup(record.allocation, record.plan)
    assert node.card.settings(0).port_guid == node.card.settings(0).node_guid != NO_GUID


@pytest.mark.parametrize("profile", [INFINIBAND])
def test_no_guid_is_generated_while_one_from_the_firmware_would_not_show(node):
    allocation = allocate(node.bench.scan().devices[0], claim())
    plan = node.bench.plan(allocation)
    node.card.rebind(0, None)
    node.bench.setup(allocation, plan)
    assert node.card.settings(0).node_guid == NO_GUID


def test_the_claims_mac_is_removed_from_the_pf_although_a_trusted_vf_has_changed_it(node):
    record = node.prepare(mac=MAC, trust=True)
    sh(f"ip link set pf0v0 address {OTHER_MAC}")
    node.bench.free(record)
    assert not node.card.has_admin_mac(0)


def test_a_link_that_is_rebound_for_a_claim_keeps_its_own_mac(node):
    record, mac = node.prepare(), node.link("address")
    node.card.rebind(0, None)
    node.recover(record)
    assert node.link("address") == mac
