"""Watches the health of claimed devices, most of which are in pods, where a scan of the host cannot see them.

Links send events, and RDMA ports have to be polled. ``ClaimedDevice`` turns their states into health reports.

A device is *due* when it is new, and again every ``_RENEW_SECONDS``. Nothing cached is trusted for a due device: its
link is read again, the name of its RDMA device is looked up again, and its report is sent even if it is unchanged.
"""

import contextlib
import threading
import time
from collections.abc import Iterable, Mapping

from dragoman_hookspecs import DeviceError, HealthReport, Link, Record, WatchHealth
from dragoman_kit.hardware.rdma import RdmaMover
from dragoman_kit.hardware.rdma_only import RdmaOnly
from dragoman_kit.pod import LinkWatcher
from dragoman_netdev._claimed_device import ClaimedDevice, RdmaPorts

_TICK_SECONDS = 0.5
"""How often the loop looks for added devices and for the events of links."""
_PORT_SECONDS = 2.0
"""How often RDMA ports are polled."""
_RENEW_SECONDS = 30.0


class _Interval:
    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._ends_at = 0.0

    def has_passed(self, now: float) -> bool:
        """Return whether the interval is over. If so, the next one begins."""
        if now < self._ends_at:
            return False
        self._ends_at = now + self._seconds
        return True


class HealthWatch:
    """The claimed devices, and the loop that reports their health.

    Hooks add and remove devices from any thread. Only the thread of ``run`` reads and updates them.
    """

    def __init__(self, mover: RdmaMover, rdma_only: RdmaOnly) -> None:
        """Both arguments serve to read RDMA ports.

        ``mover`` finds the RDMA device that goes with a link, and reads the ports of any RDMA device. ``rdma_only``
        finds an RDMA device that has no link.
        """
        self._mover = mover
        self._rdma_only = rdma_only
        self._lock = threading.Lock()
        self._devices: dict[str, ClaimedDevice] = {}

    def add(self, record: Record) -> None:
        """Watch a device that has just been prepared or attached."""
        if _needs_watch(record):
            with self._lock:
                self._devices[record.allocation.device.name] = ClaimedDevice(record, attached_at=time.monotonic())

    def restore(self, records: Iterable[Record]) -> None:
        """Watch the devices of the agent's records. One that is already watched in a pod keeps its history."""
        with self._lock:
            for record in filter(_needs_watch, records):
                known = self._devices.get(record.allocation.device.name)
                in_other_pod = known is not None and record.netns not in (None, known.record.netns)
                if known is None or in_other_pod:
                    self._devices[record.allocation.device.name] = ClaimedDevice(record)

    def remove(self, record: Record) -> None:
        """Stop watching a device, unless another claim has it by now."""
        with self._lock:
            known = self._devices.get(record.allocation.device.name)
            if known and known.record.allocation.claim_uid == record.allocation.claim_uid:
                del self._devices[record.allocation.device.name]

    def run(self, request: WatchHealth) -> None:
        """Report changes, and renew all reports from a new reading, until stopped."""
        before: dict[str, ClaimedDevice] = {}  # the devices of the previous round
        renewal = _Interval(_RENEW_SECONDS)
        port_poll = _Interval(_PORT_SECONDS)
        with contextlib.closing(LinkWatcher()) as links:
            while not request.stopped.wait(_TICK_SECONDS):
                now = time.monotonic()
                with self._lock:
                    devices = dict(self._devices)
                added = {name for name, device in devices.items() if before.get(name) is not device}
                removed = [device for name, device in before.items() if name not in devices]
                before = devices

                due = set(devices) if renewal.has_passed(now) else added
                if port_poll.has_passed(now) or due:
                    # When a pod sets its link down, the RDMA port can be down before the link's event arrives. Read the
                    # link of a changed port at once, or the pod's own action would be reported as an outage.
                    due |= self._update_ports(devices, due)
                reports = [device.final_report() for device in removed] + _reports(links, devices, due, now)
                if reports:
                    request.report(reports)

    def _update_ports(self, devices: Mapping[str, ClaimedDevice], due: set[str]) -> set[str]:
        """Read the RDMA ports, and return the names of the devices whose ports have changed."""
        changed = set()
        for name, device in devices.items():
            if device.has_rdma:
                before = device.ports
                last_name = "" if name in due else before.device
                device.ports = self._read_ports(device, last_name)
                if device.ports != before:
                    changed.add(name)
        return changed

    def _read_ports(self, device: ClaimedDevice, last_name: str) -> RdmaPorts:
        """Read the ports of a device's RDMA device.

        ``last_name`` is the name that the RDMA device had before, or "". It is tried first, because a lookup costs far
        more. The lookup is still needed if that fails, because udev may have renamed the device.
        """
        record = device.record
        with contextlib.suppress(DeviceError):  # the pod has ended
            if last_name and (states := self._mover.port_states(last_name, record.netns)):
                return RdmaPorts(last_name, states)
            if device.has_link:
                names = self._mover.current(record)
            else:
                names = [rdma_device.name for rdma_device in self._rdma_only.current(record)]
            if names:
                return RdmaPorts(names[0], self._mover.port_states(names[0], record.netns))
        return RdmaPorts()


def _needs_watch(record: Record) -> bool:
    """Return whether scans cannot see the device's health. They see a link until it is in its pod."""
    if record.prepared is None:
        return False
    if not isinstance(record.prepared.target, Link):
        return True
    return bool(record.attached and record.netns)


def _reports(links: LinkWatcher, devices: Mapping[str, ClaimedDevice], due: set[str], now: float) -> list[HealthReport]:
    """Pass the changes of links on to their devices, and return the reports that have changed or are due."""
    with_link = {name: device.record for name, device in devices.items() if device.has_link}
    for name, changes in links.poll(with_link, reread=due).items():
        devices[name].link_changed(changes, now)

    reports = []
    for name, device in devices.items():
        if report := device.next_report(now, renew=name in due):
            reports.append(report)
    return reports
