"""Reads from NodeReports which devices do not work. The kubelet probes ``eth0``, so a pod stays ready without its link.

A report changes once for an outage, however many pods have the device. Only the reports with an outage are cached.
"""

from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.causes import NodeCauses
from dragoman_kit.json_access import object_at

_LINKS_WORK = ("LinkLost", "NotYetStable")
"""The reasons for which an unhealthy device still serves its pods.

With the first, one pod has lost its link, and its claim says so. With the second, an outage is over, and only new pods
are kept away, for up to five minutes.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Outage:
    """The unhealthy devices of one node."""

    node: str
    devices: frozenset[str]


def read_outage(report: JsonObject, driver: str) -> Outage | None:
    """Read a report. Return None if all devices work, or if it is another driver's."""
    if not object_at(report, "status").get("unhealthy") or not (causes := NodeCauses.of(report, driver)):
        return None
    devices = frozenset(name for name, cause in causes.unhealthy.items() if cause.reason not in _LINKS_WORK)
    return Outage(node=causes.name, devices=devices) if devices else None
