"""A released path. New code uses ``dragoman_kit.hardware.vf_settings``."""

from dragoman_kit.hardware.vf_settings import (
    NO_GUID,
    NO_MAC,
    LinkState,
    VfSettings,
    VlanProtocol,
    changes,
    list_vfs,
    of_vf,
    read,
    set_vf,
    when_ready,
    write,
)

__all__ = [
    "NO_GUID",
    "NO_MAC",
    "LinkState",
    "VfSettings",
    "VlanProtocol",
    "changes",
    "list_vfs",
    "of_vf",
    "read",
    "set_vf",
    "when_ready",
    "write",
]
