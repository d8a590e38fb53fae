"""Delays recoveries, so that a device's taint does not come and go.

An unhealthy device is tainted, so that the scheduler avoids it. After a single outage, a device is reported healthy
again once it has worked for a few seconds (``settle``). A device that fails again soon is *flapping*, and must then be
stable for longer than it was between its failures (``hold``).

Health comes from a manager's *scans*, which list its devices on the host, or from its *watch*, which sends reports.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from dragoman.model.devices.host_links import HostLink, moved_link
from dragoman.model.devices.inventory import MergedInventory, NodeDevice
from dragoman_hookspecs import Health, HealthReport, Problem

MIN_HOLD, MAX_HOLD = 120.0, 300.0
"""Seconds for which a flapping device must be stable. Failures more than ``MAX_HOLD`` apart are unrelated."""
_BOUNCES = 2
"""Failures in quick succession that are still one outage: a cable that is plugged in often negotiates twice."""
_RETURN_GRACE = 30.0
"""Seconds after a claim in which a device's own link may lose its carrier: moving a link takes it down."""


class Observation(NamedTuple):
    """A device's health at this moment, before any delay."""

    item: NodeDevice
    report: HealthReport
    by_links: bool
    """Whether its health comes from scans and the state of the host's links, not only from its manager's watch."""
    in_pod: bool = False
    """Whether its manager watches it inside a pod, where scans cannot see it."""
    missed: int = 0
    """How many outages were too short for that manager to report."""


class Outage(NamedTuple):
    """A period in which a device failed or flapped, in monotonic time. ``ended`` is None while it lasts."""

    device: str
    cause: str
    began: float
    ended: float | None = None


@dataclass(slots=True)
class _History:
    """The recent failures of one device."""

    last_failure: float = -math.inf
    """When the device was last known to fail."""
    failing: bool = False
    """Whether it failed at the last observation."""
    settling: bool = False
    """Whether it fails, or has only just recovered."""
    failures: int = 0
    """How often it has failed since it was last stable for ``MAX_HOLD``."""
    hold: float = 0.0
    """The seconds for which it must be stable. It is 0 unless the device flaps."""
    cause: str = ""
    """The message of the last failure that was counted."""
    outage: Outage | None = None
    """The outage that has been announced and has not ended."""

    def count(self, failures: int, now: float, settle: float) -> None:
        """Record new failures, and set ``hold`` if they show that the device flaps."""
        stable_seconds = 0.0 if self.failing else now - self.last_failure
        if stable_seconds > MAX_HOLD:
            self.failures, self.hold = 0, 0.0

        # It flaps if it has failed more often than one outage explains, or again after it counted as recovered.
        gap = stable_seconds if self.failures else 0.0
        self.failures += failures
        if self.failures > _BOUNCES or gap >= settle:
            self.hold = min(max(self.hold, MIN_HOLD, 2 * gap), MAX_HOLD)
        self.last_failure = now

    def is_flapping(self, now: float) -> bool:
        return bool(self.hold) and (self.failing or now < self.last_failure + self.hold)

    def delay_recovery(self, report: HealthReport, now: float, settle: float) -> HealthReport:
        """Return the report, changed to unhealthy while the device flaps or has only just recovered."""
        if self.is_flapping(now):
            # One message for both states of the link, so that a flap does not rewrite the pod's status.
            message = f"it is flapping, and stays unhealthy until it has been stable for {self.hold:.0f} s"
            why = report.message if self.failing else self.cause
            if why:
                message += f"; last failure: {why}"
            advice = "wait; if a link keeps failing, check its cable and its switch port"
        elif self.settling and not self.failing:
            message = f"it works again, but has not yet been stable for {settle:.0f} s"
            advice = "wait; it recovers by itself"
        else:
            return report

        cause = report.cause if self.failing else Problem(reason="NotYetStable", message=message, advice=advice)
        return replace(report, health=Health.UNHEALTHY, message=message, cause=cause)


class Debouncer:
    """Remembers the recent failures of each device. ``settle`` is the delay after a single outage, in seconds.

    ``on_outage`` is called when a device turns unhealthy, and when it is healthy again.
    """

    def __init__(self, settle: float, on_outage: Callable[[Outage], None]) -> None:
        self._settle = settle
        self._on_outage = on_outage
        self._histories: dict[str, _History] = {}
        self._merged = MergedInventory()
        """The node's devices and host links at the last update."""
        self._present: set[str] = set()
        """The devices that were observed in the last update."""
        self._released: dict[str, float] = {}
        """When each device was last held by a claim, within ``_RETURN_GRACE``."""

    def update(self, merged: MergedInventory, observed: Sequence[Observation], now: float) -> list[HealthReport]:
        """Record the observations of all devices, and return what to report for each."""
        missed = {} if merged is self._merged else missed_outages(self._merged.links, merged.links)
        self._released = {name: at for name, at in self._released.items() if now < at + _RETURN_GRACE}
        self._released |= dict.fromkeys(self._merged.held | merged.held, now)

        reports = [self._debounce(observation, missed if observation.by_links else {}, now) for observation in observed]
        self._merged, self._present = merged, {report.device for report in reports}

        # A device that has vanished no longer counts as failing. A history is dropped once it is too old to matter.
        for name, history in list(self._histories.items()):
            if name not in self._present:
                history.failing = history.settling = False
                history.outage = None
            if not history.failing and now > history.last_failure + MAX_HOLD:
                del self._histories[name]
        return reports

    def is_unhealthy(self, device: str) -> bool:
        """Return whether the device fails, or has only just recovered."""
        return device in self._histories and self._histories[device].settling

    def flapping(self, now: float) -> dict[str, float]:
        """Return the devices that flap, each with the seconds for which it must be stable."""
        return {name: history.hold for name, history in self._histories.items() if history.is_flapping(now)}

    def restore(self, device: str, hold: float, now: float) -> None:
        """Continue with a device that flapped before a restart. It must be stable for the whole time again."""
        self._histories[device] = _History(last_failure=now, failures=_BOUNCES + 1, hold=hold)

    def deadlines(self) -> Iterator[float]:
        """Yield the times at which a report may change without a new observation."""
        for history in self._histories.values():
            if not history.failing:
                yield from (history.last_failure + self._settle, history.last_failure + history.hold)

    def _debounce(self, observation: Observation, missed: Mapping[str, int], now: float) -> HealthReport:
        """Add one observation to the device's history, and return what to report.

        ``missed`` is the result of ``missed_outages``, by host link.
        """
        report = observation.report
        failing = report.health is Health.UNHEALTHY
        if not (failing or missed or observation.missed or report.device in self._histories):
            return report

        history = self._histories.setdefault(report.device, _History())
        failures, cause = self._new_failures(observation, missed, was_failing=history.failing)
        if failures:
            history.count(failures, now, self._settle)
            history.cause = cause
        elif failing and not history.failing and not history.is_flapping(now):
            # The device has just turned unhealthy, but that was not counted as a failure, as when its link was moved.
            # Forget the older failures, or the update of ``last_failure`` below would make it flap again.
            history.failures, history.hold = 0, 0.0

        # The delay of a recovery counts from the end of the outage. ``failing`` is from this observation, while
        # ``history.failing`` is still from the previous one. ``settling`` lasts from a failure until that delay ends.
        if failing or history.failing:
            history.last_failure = now
        recent = report.health is Health.HEALTHY and now < history.last_failure + self._settle
        history.failing, history.settling = failing, failing or (history.settling and recent)

        delayed = history.delay_recovery(report, now, self._settle)
        self._follow_outage(history, delayed, now, has_failed=bool(failures))
        return delayed

    def _follow_outage(self, history: _History, report: HealthReport, now: float, *, has_failed: bool) -> None:
        """Call ``on_outage`` if this report begins or ends an outage, or a failure was too short to be reported."""
        outage = history.outage
        if report.health is Health.UNHEALTHY:
            if outage is None:
                history.outage = Outage(report.device, report.message, now)
                self._on_outage(history.outage)
            return

        # The device is healthy, or its health is unknown. Only a healthy one has an end of its outage to announce.
        history.outage = None
        if outage and report.health is Health.HEALTHY:
            cause = "; ".join(filter(None, (history.cause, "it was flapping"))) if history.hold else outage.cause
            self._on_outage(outage._replace(cause=cause, ended=max(history.last_failure, outage.began)))
        elif has_failed:
            self._on_outage(Outage(report.device, history.cause, now, now))

    def _new_failures(
        self, observation: Observation, missed: Mapping[str, int], *, was_failing: bool
    ) -> tuple[int, str]:
        """Return how often the device has failed since the last update, and why."""
        device, report = observation.item.device, observation.report
        if device.name not in self._present:
            return 0, ""  # a device that has just appeared has no earlier state from which it could have failed

        # A device's own link goes down whenever it is moved into a pod or back, which is not a failure. So while a
        # claim holds the device, and shortly after, that link's carrier losses are ignored. An unhealthy report is
        # expected then too, unless it comes from inside the pod or is about a link that the device depends on.
        own_link = moved_link(device)
        moved = own_link is not None and device.name in self._released
        expected = moved and not (observation.in_pod or observation.item.link_problem)
        links = (*device.depends_on, *(() if moved or own_link is None else (own_link,)))

        # The largest count, not the sum: a VF loses its carrier with its PF, and both may show in the report.
        counts = [(missed[name], f"host link {name} lost its carrier") for name in links if name in missed]
        if report.health is Health.UNHEALTHY and not was_failing and not expected:
            counts.append((1 + observation.missed, report.message))
        elif observation.missed:
            counts.append((observation.missed, "it lost its link"))
        return max(counts, default=(0, ""))


def missed_outages(before: Mapping[str, HostLink], after: Mapping[str, HostLink]) -> dict[str, int]:
    """Return how often each link lost its carrier and got it back between two readings, if it did."""
    missed = {}
    for name, link in after.items():
        old = before.get(name)
        if old and old.identity == link.identity and old.up and link.up:
            is_down_now = old.carrier and not link.carrier  # this loss shows in the reading, so it was not missed
            missed[name] = link.carrier_losses - old.carrier_losses - is_down_now
    return {name: count for name, count in missed.items() if count > 0}
