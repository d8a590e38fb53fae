"""Decides the health of one claimed device from the states of its link and its RDMA port.

The sibling module ``_health`` reads those states and passes them in. What the pod does to its link, such as setting it
down or changing its MTU, must not count as an outage, so the health is unknown then.
"""

import math
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from dragoman_hookspecs import Health, HealthReport, Link, Problem, Record
from dragoman_kit.causes import link_outage
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.pod import LinkChanges
from dragoman_netdev.parameters import uses_vfio

NEGOTIATION_SECONDS = 30.0
"""How long hardware may take to get its carrier after it was brought up."""
_VALID_SECONDS = 120.0
"""How long a report holds unless it is renewed."""
_RETURN_SECONDS = 10.0
"""How long the last report of an unhealthy device holds while the device returns from its pod to the host."""


class RdmaPorts(NamedTuple):
    """The states of an RDMA device's ports; none if they cannot be read."""

    device: str = ""
    states: Sequence[str] = ()


class ClaimedDevice:
    """The health history of one claimed device.

    Times are monotonic. ``attached_at`` is unknown for a device that was in its pod before this run of the agent.
    """

    def __init__(self, record: Record, *, attached_at: float = -math.inf) -> None:
        self.record = record
        self.ports = RdmaPorts()
        self._device = record.allocation.device
        target = record.prepared.target if record.prepared else None
        self._target = target if isinstance(target, Link) else None
        self.has_link = self._target is not None
        # A link's companions are the RDMA devices that move with it. A device that has no link and is not used through
        # vfio can only be an RDMA device, because this manager knows no fourth kind.
        if self._target:
            self.has_rdma = bool(self._target.companions)
        else:
            self.has_rdma = not uses_vfio(record.allocation)

        self._link: LinkInfo | None = None
        self._started_at = attached_at
        """When the link was last brought up or reset, unless it has been healthy since."""
        self._losses = 0
        """The losses of carrier since the last call of ``next_report``."""
        self._last: HealthReport | None = None

    def link_changed(self, changes: LinkChanges, now: float) -> None:
        """Follow the link, and count the losses of carrier that the pod did not cause."""
        if not changes.states:
            self._link = None
        for link in changes.states:
            before, self._link = self._link, link
            if before is None:
                continue
            if _is_restarted(before, link):
                self._started_at = now
            # If states were missed (not `complete`), the pod may have caused the losses by a change that was not seen.
            elif changes.complete and self._counts_losses(link, now):
                self._losses += max(link.carrier_losses - before.carrier_losses, 0)

    def next_report(self, now: float, *, renew: bool) -> HealthReport | None:
        """Return a report if there is news. With ``renew``, return one in any case, because reports expire."""
        before, report = self._last, self._present_health(now)
        if report.health is Health.HEALTHY:
            self._started_at = -math.inf

        # Count the outages that no report has shown. A report that turns unhealthy shows one of the losses itself.
        missed = self._losses
        turns_unhealthy = _is_unhealthy(report) and not _is_unhealthy(before)
        if turns_unhealthy and missed:
            missed -= 1

        self._last, self._losses = report, 0
        has_news = missed > 0 or report != before
        return replace(report, missed_outages=missed) if renew or has_news else None

    def final_report(self) -> HealthReport:
        """Return the report for a device that leaves its pod. It holds until a scan finds the device on the host.

        A dead link stays unhealthy meanwhile, so that the scheduler does not give it to another claim.
        """
        if self._last and _is_unhealthy(self._last):
            return replace(self._last, timeout=_RETURN_SECONDS)
        return self._unknown("it is on its way between the node and a pod")

    def _present_health(self, now: float) -> HealthReport:
        if self.has_link:
            return self._link_health(now)
        if self.has_rdma:
            return self._port_health()
        return self._unknown("under vfio the node sees that the NIC is present, but not whether it has a link")

    def _link_health(self, now: float) -> HealthReport:
        assert self._target is not None
        assert self.record.attached is not None
        name, on_node = self.record.attached.interface, self._target.name
        of_port = self._port_health()

        # An InfiniBand port works without its IPoIB link, while a RoCE port goes down with its link.
        if self._device.attributes.get("linkLayer") == "InfiniBand" and _is_unhealthy(of_port):
            return of_port
        if why := self._why_unknown(name, now, port_fails=_is_unhealthy(of_port)):
            return self._unknown(why)
        if self._link and self._link.carrier:
            return of_port
        return self._unhealthy(link_outage(f"link {name} ({on_node} on the node) has no carrier", no_carrier=[on_node]))

    def _why_unknown(self, name: str, now: float, *, port_fails: bool) -> str:
        """Return why the link's state says nothing about its cable, or ""."""
        if self._link is None:
            return f"link {name} cannot be found in its pod"
        if not _is_enabled(self._link):
            return f"the pod has set link {name} down"
        if self._link.kind == "tun" and not self._link.carrier:
            return f"no program has link {name} open"
        if self._is_negotiating(now) and (port_fails or not self._link.carrier):
            return f"link {name} is coming up"
        return ""

    def _port_health(self) -> HealthReport:
        name, states = self.ports
        if not self.has_rdma or "ACTIVE" in states:
            return HealthReport(device=self._device.name, health=Health.HEALTHY, timeout=_VALID_SECONDS)
        if not states:
            return self._unknown("the state of its RDMA port cannot be read")
        suspect = "the cable and the switch port" if states[0] == "DOWN" else "the subnet manager"
        message = f"the port of RDMA device {name} is in state {states[0]}"
        return self._unhealthy(Problem(reason="RdmaPortInactive", message=message, advice=f"check {suspect} of {name}"))

    def _counts_losses(self, link: LinkInfo, now: float) -> bool:
        """Return whether the link's losses of carrier count as outages.

        They do not count while the link negotiates. Nor do they for a VF, because the agent counts them at its PF, or
        for a tap, which loses its carrier whenever a program closes it.
        """
        is_vf = bool(self._device.depends_on)
        is_tap = link.kind == "tun"
        return not (self._is_negotiating(now) or is_vf or is_tap)

    def _is_negotiating(self, now: float) -> bool:
        # Only a virtual link has a kind.
        is_hardware = self.has_rdma or (self._link is not None and self._link.kind is None)
        return is_hardware and now < self._started_at + NEGOTIATION_SECONDS

    def _unknown(self, message: str) -> HealthReport:
        return HealthReport(device=self._device.name, health=Health.UNKNOWN, message=message, timeout=_VALID_SECONDS)

    def _unhealthy(self, cause: Problem) -> HealthReport:
        return replace(self._unknown(cause.message), health=Health.UNHEALTHY, cause=cause)


def _is_unhealthy(report: HealthReport | None) -> bool:
    return report is not None and report.health is Health.UNHEALTHY


def _is_enabled(link: LinkInfo) -> bool:
    return link.up and not link.proto_down


def _is_restarted(before: LinkInfo, after: LinkInfo) -> bool:
    """Return whether the pod set the link down or up, or made a change for which drivers reset it."""
    if not (_is_enabled(before) and _is_enabled(after)):
        return True
    return before.carrier and (before.mtu, before.xdp) != (after.mtu, after.xdp)
