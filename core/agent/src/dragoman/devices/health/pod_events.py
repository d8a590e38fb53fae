"""Reports a device's outages as events of the pods that have it."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from dragoman.aio.clock import Clock
from dragoman.devices.health.debounce import Outage
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman_kit.causes import DeviceOutage
from dragoman_kit.timestamps import format_time
from dragoman_kit.wording import as_utf8

_MAX_CAUSE = 512


class _Start(NamedTuple):
    """When a device's last outage began, and the pods that had it then. A later pod did not suffer from it."""

    monotonic: float
    time: str
    pod_uids: set[str]


class OutageEvents:
    """Emits an event when a device's outage begins or ends.

    ``users`` returns the sandboxes that have a device now, each with the device's title.
    """

    def __init__(
        self, clock: Clock, users: Callable[[str], Sequence[tuple[Sandbox, str]]], emit: Callable[[Event], None]
    ) -> None:
        self._clock = clock
        self._users = users
        self._emit = emit
        self._starts: dict[str, _Start] = {}

    def report(self, outage: Outage) -> None:
        """Emit the start or the end of an outage, for each pod that has had the device since the outage began."""
        device = outage.device
        cause = as_utf8(outage.cause[:_MAX_CAUSE])
        pods = {sandbox.pod_uid: (sandbox, title) for sandbox, title in self._users(device)}

        start = self._starts.get(device)
        if start is None or start.monotonic != outage.began:
            start = _Start(outage.began, self._time(outage.began), pod_uids=set(pods))
            self._starts[device] = start

        ended = "" if outage.ended is None else self._time(outage.ended)
        for uid in start.pod_uids & pods.keys():
            self._emit(_event(*pods[uid], DeviceOutage(device=device, cause=cause, began=start.time, ended=ended)))

    def _time(self, monotonic: float) -> str:
        return format_time(self._clock.now() - (self._clock.monotonic() - monotonic))


def _event(sandbox: Sandbox, title: str, outage: DeviceOutage) -> Event:
    why = f": {outage.cause}" if outage.cause else ""
    if outage.ended:
        event = Event.on_pod(sandbox, "DeviceRecovered", f"{title} was down {outage.period}{why}")
    else:
        message = f"{title} is unhealthy{why}; dragoman status --cluster says what to check on the node"
        event = Event.on_pod(sandbox, "DeviceUnhealthy", message)
    return replace(event, warning=not outage.ended, annotations=tuple(outage.annotations().items()))
