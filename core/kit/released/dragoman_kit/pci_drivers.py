"""A released path. New code uses ``dragoman_kit.hardware.pci_drivers``."""

from dragoman_kit.hardware.pci_drivers import (
    VFIO_CONTAINER,
    VFIO_PCI,
    Binding,
    bind,
    bind_default,
    binding,
    is_open,
    is_vfio,
    require_driver,
    unbind,
    vfio_group_node,
)

__all__ = [
    "VFIO_CONTAINER",
    "VFIO_PCI",
    "Binding",
    "bind",
    "bind_default",
    "binding",
    "is_open",
    "is_vfio",
    "require_driver",
    "unbind",
    "vfio_group_node",
]
