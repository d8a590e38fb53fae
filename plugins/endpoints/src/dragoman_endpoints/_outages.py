"""Reads from NodeReports which devices do not work. The kubelet probes ``eth0``, so a pod stays ready without its link.

A report changes once for an outage, however many pods have the device. Only the reports with an outage are cached.
"""

from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.causes import NodeCauses
from dragoman_kit.json_access import object_at

_OF_ONE_POD = "LinkLost"
"""One pod has lost its link. Its claim says so, and the other pods of a shared device still work."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """The unhealthy devices of one node."""

    node: str
    devices: frozenset[str]


def read_outage(report: JsonObject, driver: str) -> Outage | None:
    """Read a report. Return None if all devices work, or if it is another driver's."""
    if not object_at(report, "status").get("unhealthy") or not (causes := NodeCauses.of(report, driver)):
        return None
    devices = frozenset(name for name, cause in causes.unhealthy.items() if cause.reason != _OF_ONE_POD)
    return Outage(node=causes.name, devices=devices) if devices else None
