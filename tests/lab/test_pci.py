"""The kit's PCI facts against the topology that QEMU was asked for."""

from pathlib import Path

from dragoman_kit.hardware import pci
from tests.lab.hardware import NICS

SYSFS = Path("/sys")


def test_a_card_on_the_second_root_has_its_root_and_numa_node():
    card = pci.read(SYSFS, "0000:81:00.0")
    assert (card.vendor, card.device, card.driver) == ("0x8086", "0x10c9", "igb")
    assert (SYSFS / f"kernel/iommu_groups/{card.iommu_group}/devices/0000:81:00.0").exists()
    assert card.standard_attributes() == {
        "resource.kubernetes.io/pciBusID": "0000:81:00.0",
        "resource.kubernetes.io/pcieRoot": "pci0000:80",
        "resource.kubernetes.io/numaNode": 1,
    }


def test_links_and_addresses_map_to_each_other():
    for nic in NICS.values():
        assert pci.address_of_link(SYSFS, nic.name) == nic.address
        assert pci.link_names(SYSFS, nic.address) == [nic.name]
    assert pci.address_of_link(SYSFS, "lo") is None
