"""A released path. New code uses ``dragoman_kit.hardware.vfio``."""

from dragoman_kit.hardware.vfio import (
    TUN,
    VHOST_NET,
    Function,
    container_edits,
    group_node,
    parameter_faults,
    require_usable,
    resource_name_faults,
    vhost_nodes,
)

__all__ = [
    "TUN",
    "VHOST_NET",
    "Function",
    "container_edits",
    "group_node",
    "parameter_faults",
    "require_usable",
    "resource_name_faults",
    "vhost_nodes",
]
