"""The device behind a link, as sysfs and its driver show it.

Each kind of hardware has a module: ``pci``, ``pci_drivers`` and ``vfio`` for PCI functions, ``vf_settings`` for SR-IOV,
``rdma`` and ``rdma_only`` for RDMA devices, and ``queues`` for RX queues.
"""

from dragoman_kit.hardware._ethtool import set_features
from dragoman_kit.hardware._sriov_kernel import LinuxKernel, SriovKernel
from dragoman_kit.hardware._sysfs import (
    device_of,
    has_link_elsewhere,
    is_netvsc,
    link_count,
    list_folder,
    name_of,
    read_attribute,
    with_lower_links,
)
from dragoman_kit.hardware._traffic_classes import TrafficClasses
from dragoman_kit.hardware._vf_counters import VfCounters

__all__ = [
    "LinuxKernel",
    "SriovKernel",
    "TrafficClasses",
    "VfCounters",
    "device_of",
    "has_link_elsewhere",
    "is_netvsc",
    "link_count",
    "list_folder",
    "name_of",
    "read_attribute",
    "set_features",
    "with_lower_links",
]
