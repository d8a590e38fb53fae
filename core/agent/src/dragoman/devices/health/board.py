"""Works out the health of each device, for the kubelet's health stream and for the taints in the ResourceSlices.

There are two sources. A *scan* is a manager's listing of its devices on the host. A *watch* is the manager's optional
hook ``watch_health``, which sends reports that are each valid for a timeout.

A device is unhealthy if its pod lost it or its scan says so. Otherwise its manager's watch decides, until the report
times out. Without a watch, a device is healthy while scans list it and the links it depends on work. A manager with
``health_from_scans`` combines both: its watch decides only for the devices that its scans do not list.

Only unhealthy devices are tainted. Recovery is reported after a delay, which the module ``debounce`` chooses.
"""

import math
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple, Protocol

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.wakeup import Wakeup
from dragoman.devices.health.debounce import Debouncer, Observation, Outage
from dragoman.devices.inventory import MergedInventory, NodeDevice
from dragoman.devices.scanner import Degraded, NodeInventory
from dragoman.model.causes import current_cause
from dragoman.plugins.hooks import Hooks, PluginMissing
from dragoman_hookspecs import DragomanError, Health, HealthReport, Problem, Taint
from dragoman_kit.wording import as_utf8

DEFAULT_TIMEOUT = 30.0
"""Seconds for which a report without a timeout is valid (the kubelet's default)."""
_FLAPPING = ""
"""The manager's name in a saved report that only records that the device keeps failing and recovering.

The ``timeout`` of such a report is how long the device must be stable.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class HealthTimes:
    """The intervals of health reporting, in seconds."""

    settle: float = 10.0
    """The delay until a recovery is reported."""
    resend: float = 10.0
    """The time between unchanged reports."""
    lease: float = 120.0
    """How long a scan's verdict is valid."""


class ReportStore(Protocol):
    """Persists the reports of unhealthy devices, so that a restart does not lift their taints."""

    def load(self) -> Sequence[tuple[str, HealthReport]]:
        """Return the saved reports, each with its manager."""

    def save(self, reports: Sequence[tuple[str, HealthReport]]) -> None:
        """Save them. Raises ``DragomanError``."""


class _Key(NamedTuple):
    manager: str
    device: str


class _Entry(NamedTuple):
    report: HealthReport
    expires: float


class HealthBoard:
    """Collects the health of all devices from scans, managers and pods. It is the health streams' ``HealthSource``."""

    def __init__(
        self,
        *,
        hooks: Hooks,
        inventory: NodeInventory,
        clock: Clock,
        driver: str,
        times: HealthTimes | None = None,
        last: ReportStore | None = None,
        on_outage: Callable[[Outage], None] = lambda _: None,
    ) -> None:
        self._hooks = hooks
        self._inventory = inventory
        self._clock = clock
        self._times = times or HealthTimes()
        self._store = last
        self._saved: Mapping[_Key, float] = {}
        """The timeout of each report in the store."""
        self._taint = Taint(key=f"{driver}/unhealthy", value="true", effect="NoSchedule")

        self._entries: dict[_Key, _Entry] = {}
        """The latest reports of the managers' watches."""
        self._failed: set[str] = set()
        """The managers whose health watch has failed."""
        self._lost: Mapping[str, str] = {}
        """The devices that are missing from their running pods, each with the reason."""
        self._missed: Counter[tuple[str, str]] = Counter()
        """How many outages were too short to show in a watch's reports, by manager and device."""

        self._debouncer = Debouncer(self._times.settle, on_outage)
        self._shown: dict[str, Health] = {}
        """The health of each device at the last notification."""
        self._latest: tuple[MergedInventory | None, tuple[HealthReport, ...]] = (None, ())
        """The result of the last ``reports``, with the inventory that it was computed from."""
        self._touched: frozenset[str] = frozenset()
        """The devices whose reports are sent with a timeout that is one second longer; see ``touch``."""

        self._changed = Wakeup()
        """Wakes ``run`` when one of the sources has news."""
        self._watchers: set[Wakeup] = set()
        """One wakeup for each running ``watch``, which is a reader of the results and not a manager's watch."""
        self._listeners: list[Callable[[], None]] = []
        hooks.on_health(self.receive)
        inventory.on_change(self._changed.set)

    def on_change(self, callback: Callable[[], None]) -> None:
        """Call back on the event loop when the health of a device changes."""
        self._listeners.append(callback)

    async def run(self) -> None:
        """Notify watchers of changes, expired reports and recoveries, until cancelled."""
        self._load()
        while True:
            self._update()
            now = self._clock.monotonic()
            deadlines = (*self._debouncer.deadlines(), *(entry.expires for entry in self._entries.values()))
            delays = [deadline - now for deadline in deadlines if now < deadline < math.inf]
            await self._changed.wait(self._clock, min(delays, default=None))

    def receive(self, manager: str, reports: Sequence[HealthReport] | None) -> None:
        """Record a manager's reports. None means that its watch failed, which voids the earlier ones."""
        self._failed.discard(manager)
        if reports is None:
            self._failed.add(manager)
            self._entries = {key: entry for key, entry in self._entries.items() if key.manager != manager}

        for received in reports or ():
            report = received if received.timeout > 0 else replace(received, timeout=DEFAULT_TIMEOUT)
            self._entries[_Key(manager, report.device)] = _Entry(report, self._clock.monotonic() + report.timeout)
            self._missed[manager, report.device] += max(report.missed_outages, 0)
        self._changed.set()

    def set_lost(self, lost: Mapping[str, str]) -> None:
        """Set the devices that are missing from their running pods, each with the reason."""
        if lost != self._lost:
            self._lost = dict(lost)
            self._changed.set()

    def reports(self) -> tuple[HealthReport, ...]:
        """Return the current health of every device that is not withheld, sorted by name.

        Each call also records the present state in the debouncer, and may so begin or end an outage.
        """
        degraded = self._inventory.degraded()
        inventory = self._inventory.merged()
        observed = [self._observe(item, degraded.get(item.manager)) for item in inventory.devices if not item.withheld]
        debounced = self._debouncer.update(inventory, observed, self._clock.monotonic())
        self._missed.clear()

        # A device that its pod has lost is unhealthy, whatever the other sources say. But a share that was lost with a
        # former parent must not keep new pods off the present one. Its claim still reports the loss.
        lost = self._lost.keys() - inventory.moved
        reports = tuple(
            self._lost_report(observation) if report.device in lost else report
            for observation, report in zip(observed, debounced, strict=True)
        )
        self._latest = inventory, reports
        return reports

    def taints(self) -> Mapping[str, Taint]:
        """Return the taint of each unhealthy device, by name."""
        return {report.device: self._taint for report in self.reports() if report.health is Health.UNHEALTHY}

    def touch(self, devices: Iterable[str]) -> None:
        """Make the kubelet sync the pods of devices that were attached late, instead of retrying in 10 to 15 s.

        The kubelet syncs a pod, from version 1.36 on, when the report of one of its devices changes. So each call
        switches the timeout in these devices' reports between its real value and one second more, which has no other
        effect.
        """
        self._touched ^= frozenset(devices)
        self._wake_watchers()

    async def watch(self) -> AsyncIterator[Sequence[HealthReport]]:
        """Yield a complete list at once, on each change, and again within a third of the shortest timeout."""
        changed = Wakeup()
        self._watchers.add(changed)
        try:
            reports = self.reports()
            while True:
                self._touched &= {report.device for report in reports}
                yield [
                    replace(report, timeout=max(report.timeout, 1) + 1) if report.device in self._touched else report
                    for report in reports
                ]

                shortest = min((report.timeout for report in reports), default=DEFAULT_TIMEOUT)
                await changed.wait(self._clock, min(shortest / 3, self._times.resend))
                # ``run`` refreshes ``_latest`` after every change, except when the ledger changes the inventory.
                inventory, reports = self._latest
                if inventory is not self._inventory.merged():
                    reports = self.reports()
        finally:
            self._watchers.discard(changed)

    def _wake_watchers(self) -> None:
        for watcher in self._watchers:
            watcher.set()

    def _observe(self, item: NodeDevice, degraded: Degraded | None) -> Observation:
        """Return a device's health before any delay. ``degraded`` is set while its manager cannot be scanned."""
        try:
            scans_decide = self._hooks.health_from_scans(item.manager)
        except PluginMissing as error:
            return Observation(item, _unknown(item.device.name, str(error)), follows_host_links=False)

        # A device that scans do not list (``seen``) is taken to be in a pod, where only a watch can check it.
        watched_in_pod = scans_decide and not item.seen and self._hooks.has_health(item.manager)
        report = self._report(item, degraded, scans_decide=scans_decide, watched_in_pod=watched_in_pod)
        missed = self._missed.get((item.manager, item.device.name), 0)
        return Observation(item, report, follows_host_links=scans_decide, in_pod=watched_in_pod, missed_outages=missed)

    def _report(
        self, item: NodeDevice, degraded: Degraded | None, *, scans_decide: bool, watched_in_pod: bool
    ) -> HealthReport:
        """Return the device's present health, by the first source that applies.

        With ``scans_decide``, the manager has no watch, or has ``health_from_scans``.
        """
        name, manager = item.device.name, item.manager
        if item.device.unhealthy:
            return self._unhealthy(item, item.device.unhealthy, current_cause(item.device))
        if scans_decide and item.link_problem:
            return self._unhealthy(item, item.link_problem.message, item.link_problem)
        if watched_in_pod or not scans_decide:
            return self._report_of_watch(manager, name)
        if degraded:
            return _unknown(name, f"manager {manager} cannot be scanned: {degraded.reason}")
        if not item.seen:
            return _unknown(name, f"the {manager} manager cannot check it while it is inside a pod")
        return HealthReport(device=name, health=Health.HEALTHY, timeout=self._times.lease)

    def _unhealthy(self, item: NodeDevice, message: str, cause: Problem | None = None) -> HealthReport:
        return HealthReport(
            device=item.device.name, health=Health.UNHEALTHY, message=message, cause=cause, timeout=self._times.lease
        )

    def _lost_report(self, observation: Observation) -> HealthReport:
        item, message = observation.item, self._lost[observation.report.device]
        if observation.report.health is Health.UNHEALTHY:
            # Readers take LinkLost to mean that the other pods of a shared device still work.
            return self._unhealthy(item, message, observation.report.cause)

        # A problem refuses a text that is empty or not UTF-8, and the reason may be a plugin's.
        cause = Problem(reason="LinkLost", message=as_utf8(message) or "its pod has lost it")
        return self._unhealthy(item, message, cause)

    def _report_of_watch(self, manager: str, name: str) -> HealthReport:
        entry = self._entries.get(_Key(manager, name))
        if entry is None:
            state = "has failed" if manager in self._failed else "has not reported it yet"
            return _unknown(name, f"the health watch of manager {manager} {state}")
        if self._clock.monotonic() >= entry.expires:
            return _unknown(name, f"manager {manager} has not reported its health for {entry.report.timeout:g} s")
        return entry.report

    def _update(self) -> None:
        """Save the state, and notify if a device's health changed. A new message alone waits for the next resend."""
        reports, now = self.reports(), self._clock.monotonic()
        shown = {report.device: report.health for report in reports}
        # Forget the expired reports on devices that are gone.
        self._entries = {
            key: entry for key, entry in self._entries.items() if key.device in shown or now < entry.expires
        }
        self._save(now)
        if shown == self._shown:
            return

        for report in reports:
            if report.health is Health.UNHEALTHY and self._shown.get(report.device) is not Health.UNHEALTHY:
                logger.bind(device=report.device).warning("device {} is unhealthy: {}", report.device, report.message)
        self._shown = shown
        self._wake_watchers()
        for callback in self._listeners:
            callback()

    def _load(self) -> None:
        """Restore the unhealthy and the flapping devices of the previous run. Each report gets its full timeout."""
        now = self._clock.monotonic()
        for manager, report in self._store.load() if self._store else ():
            if manager == _FLAPPING:
                self._debouncer.restore(report.device, report.timeout, now)
            else:
                self._entries.setdefault(_Key(manager, report.device), _Entry(report, now + report.timeout))

    def _save(self, now: float) -> None:
        """Store the unhealthy and the flapping devices, if they have changed."""
        unhealthy = {
            key: report
            for key, (report, expires) in self._entries.items()
            if now < expires and (report.health is Health.UNHEALTHY or self._debouncer.is_unhealthy(report.device))
        }
        for name, hold in self._debouncer.flapping(now).items():
            unhealthy[_Key(_FLAPPING, name)] = HealthReport(device=name, health=Health.UNHEALTHY, timeout=hold)

        timeouts = {key: report.timeout for key, report in unhealthy.items()}
        if self._store and timeouts != self._saved:
            try:
                self._store.save([(key.manager, unhealthy[key]) for key in sorted(unhealthy)])
                self._saved = timeouts
            except DragomanError as error:
                logger.warning("cannot save which devices are unhealthy: {}", error)


def _unknown(device: str, message: str) -> HealthReport:
    return HealthReport(device=device, health=Health.UNKNOWN, message=message, timeout=DEFAULT_TIMEOUT)
