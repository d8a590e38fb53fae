"""A released path. New code uses ``dragoman_kit.hardware.pci``."""

from dragoman_kit.hardware.pci import (
    NUMA_NODE,
    PCI_BUS_ID,
    PCIE_ROOT,
    PciDevice,
    address_of_link,
    device_path,
    driver,
    is_address,
    link_attributes,
    link_names,
    read,
)

__all__ = [
    "NUMA_NODE",
    "PCIE_ROOT",
    "PCI_BUS_ID",
    "PciDevice",
    "address_of_link",
    "device_path",
    "driver",
    "is_address",
    "link_attributes",
    "link_names",
    "read",
]
