"""Delays the report that a device has recovered, so that the device's taint does not come and go.

An unhealthy device is tainted, so that the scheduler avoids it. A failure is reported at once. How soon the recovery is
reported depends on the device's recent failures. A device can be:

- *failing*: it does not work now.
- *recovering*: it works again, but has not yet done so for the *settle time* of a few seconds.
- *flapping*: it has failed repeatedly. It must then work for its *hold time* of two to five minutes.

In each of these states the device is reported as unhealthy. For each observation of a device, the ``Debouncer`` counts
the new failures, records them in the device's ``_History``, and lets that history adjust the report. It also announces
when an outage begins and ends, for the events of the device's pods.

A failure can be over before anyone looks. Such a *missed outage* counts towards flapping too. It shows in a host link's
counter of carrier losses, or in the manager's health report.
"""

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from dragoman.devices.inventory import MergedInventory, NodeDevice
from dragoman.model.devices.host_links import HostLink, moved_link
from dragoman_hookspecs import Health, HealthReport, Problem

MIN_HOLD, MAX_HOLD = 120.0, 300.0
"""The limits of the hold time, in seconds. Failures that are more than ``MAX_HOLD`` apart are unrelated."""
_BOUNCES = 2
"""Failures in quick succession that are still one outage: a cable that is plugged in often negotiates twice."""
_RETURN_GRACE = 30.0
"""Seconds for which a link may still lose its carrier after its claim has ended, because it returns to the host."""


class Observation(NamedTuple):
    """A device's health at this moment, before any delay."""

    item: NodeDevice
    report: HealthReport
    follows_host_links: bool
    """Whether the state of the host's links counts for its health. Otherwise only its manager's reports do."""
    in_pod: bool = False
    """Whether the report comes from a manager that checks the device inside its pod."""
    missed_outages: int = 0
    """How many missed outages the manager has reported since the last observation."""


class Outage(NamedTuple):
    """A period in which a device failed or flapped, in monotonic time. ``ended`` is None while it lasts."""

    device: str
    cause: str
    began: float
    ended: float | None = None


class _Failures(NamedTuple):
    """How often a device has failed between two observations, and why."""

    number: int
    cause: str


_NO_FAILURES = _Failures(number=0, cause="")


@dataclass(slots=True)
class _History:
    """The recent failures of one device, and the state that follows from them."""

    settle_seconds: float
    is_failing: bool = False
    is_recovering: bool = False
    hold_seconds: float = 0.0
    """The hold time. It is 0 unless the device has begun to flap."""
    last_failure: float = -math.inf
    """When the device was last known to fail. The settle time and the hold time both count from here."""
    failure_count: int = 0
    """How often it has failed since it last worked for ``MAX_HOLD``."""
    cause: str = ""
    """The message of the last failure that was counted."""
    outage: Outage | None = None
    """The outage whose beginning has been announced, and which has not ended."""

    def is_flapping(self, now: float) -> bool:
        if not self.hold_seconds:
            return False
        return self.is_failing or now < self.last_failure + self.hold_seconds

    def count(self, failures: _Failures, now: float) -> None:
        """Count new failures, and set the hold time if they show that the device flaps."""
        # For how long the device has worked between its previous failure and these.
        uptime = 0.0
        if self.failure_count and not self.is_failing:
            uptime = now - self.last_failure
        if uptime > MAX_HOLD:
            # The earlier failures are unrelated, so this one counts as the first.
            self.forget_failures()
            uptime = 0.0

        self.failure_count += failures.number
        self.last_failure = now
        self.cause = failures.cause

        failed_after_recovery = uptime >= self.settle_seconds
        if self.failure_count > _BOUNCES or failed_after_recovery:
            # With twice the uptime, a device that keeps failing at this pace stays unhealthy in between.
            self.hold_seconds = min(max(self.hold_seconds, MIN_HOLD, 2 * uptime), MAX_HOLD)

    def forget_failures(self) -> None:
        self.failure_count = 0
        self.hold_seconds = 0.0

    def advance(self, health: Health, now: float) -> None:
        """Move to the state that follows from the observed health."""
        if health is Health.UNHEALTHY:
            self.is_failing = True
            self.is_recovering = False
            self.last_failure = now
            return

        if self.is_failing:
            # The failure has lasted until now, so the settle time begins.
            self.is_failing = False
            self.is_recovering = True
            self.last_failure = now

        has_settled = now >= self.last_failure + self.settle_seconds
        if has_settled or health is not Health.HEALTHY:
            self.is_recovering = False

    def delay_recovery(self, report: HealthReport, now: float) -> HealthReport:
        """Return the report, changed to unhealthy while the device is flapping or recovering."""
        if self.is_flapping(now):
            # One message for both states of the link, so that a flap does not rewrite the pod's status.
            message = f"it is flapping, and stays unhealthy until it has been stable for {self.hold_seconds:.0f} s"
            why = report.message if self.is_failing else self.cause
            if why:
                message += f"; last failure: {why}"
            advice = "wait; if a link keeps failing, check its cable and its switch port"
        elif self.is_recovering:
            message = f"it works again, but has not yet been stable for {self.settle_seconds:.0f} s"
            advice = "wait; it recovers by itself"
        else:
            return report

        cause = report.cause if self.is_failing else Problem(reason="NotYetStable", message=message, advice=advice)
        return replace(report, health=Health.UNHEALTHY, message=message, cause=cause)


class Debouncer:
    """Keeps the history of each device that has failed recently. ``settle`` is the settle time, in seconds.

    ``on_outage`` is called when a device is first reported as unhealthy, and when it is reported as healthy again.
    """

    def __init__(self, settle: float, on_outage: Callable[[Outage], None]) -> None:
        self._settle_seconds = settle
        self._on_outage = on_outage
        self._histories: dict[str, _History] = {}
        self._last_inventory = MergedInventory()
        """The devices of all managers and the host's links, as of the last update."""
        self._last_devices: set[str] = set()
        """The devices that were observed in the last update."""
        self._last_claimed: dict[str, float] = {}
        """When a claim last held each device. A device is dropped ``_RETURN_GRACE`` after that."""

    def update(self, inventory: MergedInventory, observed: Sequence[Observation], now: float) -> list[HealthReport]:
        """Record the observations of all devices, and return what to report for each."""
        missed_by_link: dict[str, int] = {}
        if inventory is not self._last_inventory:
            missed_by_link = missed_outages(self._last_inventory.links, inventory.links)

        self._last_claimed = {name: at for name, at in self._last_claimed.items() if now < at + _RETURN_GRACE}
        for name in self._last_inventory.held | inventory.held:
            self._last_claimed[name] = now

        reports = [self._debounce(observation, missed_by_link, now) for observation in observed]

        self._last_inventory = inventory
        self._last_devices = {report.device for report in reports}
        self._prune(now)
        return reports

    def is_unhealthy(self, device: str) -> bool:
        """Return whether the device is failing or recovering."""
        history = self._histories.get(device)
        return history is not None and (history.is_failing or history.is_recovering)

    def flapping(self, now: float) -> dict[str, float]:
        """Return the devices that flap, each with its hold time."""
        return {name: history.hold_seconds for name, history in self._histories.items() if history.is_flapping(now)}

    def restore(self, device: str, hold: float, now: float) -> None:
        """Continue with a device that flapped before a restart. Its hold time begins again."""
        self._histories[device] = _History(
            self._settle_seconds, hold_seconds=hold, last_failure=now, failure_count=_BOUNCES + 1
        )

    def deadlines(self) -> Iterator[float]:
        """Yield the times at which a report may change without a new observation."""
        for history in self._histories.values():
            if not history.is_failing:
                yield history.last_failure + history.settle_seconds
                yield history.last_failure + history.hold_seconds

    def _debounce(self, observation: Observation, missed_by_link: Mapping[str, int], now: float) -> HealthReport:
        """Add one observation to the device's history, and return what to report."""
        report = observation.report
        is_unhealthy = report.health is Health.UNHEALTHY
        if not observation.follows_host_links:
            missed_by_link = {}

        # The common case: the device has no history, and nothing has gone wrong.
        may_have_failed = is_unhealthy or missed_by_link or observation.missed_outages
        if report.device not in self._histories and not may_have_failed:
            return report

        history = self._histories.setdefault(report.device, _History(self._settle_seconds))
        turned_unhealthy = is_unhealthy and not history.is_failing
        failures = self._new_failures(observation, missed_by_link, turned_unhealthy=turned_unhealthy)
        if failures.number:
            history.count(failures, now)
        elif turned_unhealthy and not history.is_flapping(now):
            # This failure does not count, as when the link was only moved. It must not restart an expired hold time.
            history.forget_failures()
        history.advance(report.health, now)

        delayed = history.delay_recovery(report, now)
        self._announce(history, delayed, now, has_new_failures=failures.number != 0)
        return delayed

    def _new_failures(
        self, observation: Observation, missed_by_link: Mapping[str, int], *, turned_unhealthy: bool
    ) -> _Failures:
        """Return how often the device has failed since the last update, and why."""
        device = observation.item.device
        if device.name not in self._last_devices:
            return _NO_FAILURES  # a device that has just appeared has no earlier state from which it could have failed

        # Some devices are host links that move into the pod, such as a NIC. A link goes down whenever it is moved,
        # which is not a failure. So that link is ignored while a claim holds the device, and shortly after.
        own_link = moved_link(device)
        may_have_moved = own_link is not None and device.name in self._last_claimed
        relevant_links = list(device.depends_on)
        if own_link is not None and not may_have_moved:
            relevant_links.append(own_link)

        # A move does not explain a report from inside the pod, or a problem of a host link that the device depends on.
        has_other_cause = observation.in_pod or observation.item.link_problem
        explained_by_move = may_have_moved and not has_other_cause

        # Each source of failures has its own count.
        counts = [
            _Failures(missed_by_link[link], f"host link {link} lost its carrier")
            for link in relevant_links
            if link in missed_by_link
        ]
        if turned_unhealthy and not explained_by_move:
            counts.append(_Failures(1 + observation.missed_outages, observation.report.message))
        elif observation.missed_outages:
            counts.append(_Failures(observation.missed_outages, "it lost its link"))

        # The largest count, not the sum, because sources overlap: a VF loses its carrier together with its PF.
        return max(counts, default=_NO_FAILURES)

    def _announce(self, history: _History, report: HealthReport, now: float, *, has_new_failures: bool) -> None:
        """Call ``on_outage`` if an outage begins or ends with this report."""
        ongoing = history.outage
        if report.health is Health.UNHEALTHY:
            if ongoing is None:
                history.outage = Outage(report.device, report.message, began=now)
                self._on_outage(history.outage)
            return

        history.outage = None
        if ongoing and report.health is Health.HEALTHY:
            # The device has recovered. The outage ended with its last failure, and not only after the delay.
            cause = ongoing.cause
            if history.hold_seconds:
                cause = f"{history.cause}; it was flapping" if history.cause else "it was flapping"
            self._on_outage(ongoing._replace(cause=cause, ended=max(history.last_failure, ongoing.began)))
        elif has_new_failures:
            # A missed outage, which is over already.
            self._on_outage(Outage(report.device, history.cause, began=now, ended=now))

    def _prune(self, now: float) -> None:
        """Reset the state of devices that have vanished, and drop the histories that are too old to matter."""
        for name, history in list(self._histories.items()):
            if name not in self._last_devices:
                history.is_failing = False
                history.is_recovering = False
                history.outage = None
            if not history.is_failing and now > history.last_failure + MAX_HOLD:
                del self._histories[name]


def missed_outages(before: Mapping[str, HostLink], after: Mapping[str, HostLink]) -> dict[str, int]:
    """Return the links that lost their carrier and got it back between two readings, each with how often."""
    missed = {}
    for name, link in after.items():
        old = before.get(name)
        if old is None or old.identity != link.identity:
            continue
        if not (old.up and link.up):
            continue  # a link that is set down loses its carrier too

        losses = link.carrier_losses - old.carrier_losses
        if old.carrier and not link.carrier:
            losses -= 1  # the last loss shows in this reading, so it was not missed
        if losses > 0:
            missed[name] = losses
    return missed
