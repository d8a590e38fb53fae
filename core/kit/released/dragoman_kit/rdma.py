"""A released path. New code uses ``dragoman_kit.hardware.rdma``."""

from dragoman_kit.hardware.rdma import (
    STATE_KEY,
    Instance,
    RdmaDevice,
    RdmaMover,
    character_devices,
    device_nodes,
    devices,
    from_state,
    instances,
    is_exclusive,
    names_of,
    of_link,
    of_parent,
    of_record,
    prepared_names,
    to_state,
)

__all__ = [
    "STATE_KEY",
    "Instance",
    "RdmaDevice",
    "RdmaMover",
    "character_devices",
    "device_nodes",
    "devices",
    "from_state",
    "instances",
    "is_exclusive",
    "names_of",
    "of_link",
    "of_parent",
    "of_record",
    "prepared_names",
    "to_state",
]
