"""Machines on which vfio is unsafe or impossible. Binding itself is tested in the lab."""

import pytest

from dragoman_hookspecs import DeviceError
from dragoman_kit.hardware import pci_drivers
from dragoman_testkit.sysfs import FakeSysfs

VF = "0000:03:10.0"


@pytest.fixture
def pf(tmp_path):
    return FakeSysfs(tmp_path).add_pf("ens1", bus=3, vfs=1)


def test_vfio_needs_an_iommu_group_that_holds_nothing_else_but_bridges(pf, tmp_path):
    with pytest.raises(DeviceError, match="has no IOMMU"):
        pci_drivers.vfio_group_node(tmp_path, VF)

    group = tmp_path / "kernel/iommu_groups/42"
    (group / "devices").mkdir(parents=True)
    for member in (pf, pf.parent / VF):
        (group / "devices" / member.name).symlink_to(member)
        (member / "iommu_group").symlink_to(group)
    with pytest.raises(DeviceError, match=r"shares IOMMU group 42 with 0000:03:00\.0"):
        pci_drivers.vfio_group_node(tmp_path, VF)

    (pf / "class").write_text("0x060400\n")
    assert pci_drivers.vfio_group_node(tmp_path, VF) == "/dev/vfio/42"

    (tmp_path / "class/vfio/noiommu-42").mkdir(parents=True)
    with pytest.raises(DeviceError, match="has no IOMMU"):
        pci_drivers.vfio_group_node(tmp_path, VF)


def test_a_function_keeps_its_driver_if_the_new_one_is_not_loaded(pf, tmp_path):
    with pytest.raises(DeviceError, match="modprobe vfio-pci"):
        pci_drivers.bind(tmp_path, VF, pci_drivers.Binding("vfio-pci"))
    assert not (pf / "virtfn0/driver/unbind").exists()
