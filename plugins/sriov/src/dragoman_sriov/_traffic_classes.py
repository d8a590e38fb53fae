"""Preserves the traffic classes that the node has set on a VF's RDMA device.

A traffic class is the QoS value that RDMA packets carry. Each rebind of the VF's driver replaces the RDMA device with a
new one, which lacks the node's values. So they are recorded before a claim, and written again after each rebind.

The ledger stores them inside the snapshot of the VF's interface.
"""

import contextlib

from dragoman_hookspecs import DeviceError, JsonObject
from dragoman_kit.hardware import TrafficClasses
from dragoman_kit.netlink import step
from dragoman_sriov.access import VfAccess

_KEY = "traffic_classes"


def record(vf: VfAccess) -> JsonObject:
    """Return what to add to the snapshot of the VF's interface. Raises ``DeviceError``."""
    with step(f"read the traffic class of VF {vf.address}"):
        classes = TrafficClasses(vf.kernel.sys).snapshot(vf.address)
    return {_KEY: classes} if classes else {}


def recorded(link: JsonObject | None) -> JsonObject:
    """Return the classes in a snapshot of the VF's interface."""
    return dict(link.get(_KEY, {})) if link else {}


def without(link: JsonObject | None) -> JsonObject | None:
    """Return a snapshot of the VF's interface without its classes."""
    if link is None:
        return None
    return {key: value for key, value in link.items() if key != _KEY}


def restore(vf: VfAccess, classes: JsonObject) -> None:
    """Set the traffic classes that a VF with its kernel driver lacks. A failure is logged."""
    if not classes:
        return
    with contextlib.suppress(DeviceError):
        vf.wait_for_rdma()
    TrafficClasses(vf.kernel.sys, vf.kernel.write).restore(vf.address, classes)
