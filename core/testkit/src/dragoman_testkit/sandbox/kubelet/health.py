"""The fake kubelet's cache of the device health that drivers report on their streams."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Final

from dragoman.aio.clock import Clock

STATES: Final = ("Unknown", "Healthy", "Unhealthy")
"""The states, in the order of their numbers in the gRPC API."""
UNKNOWN: Final = ("Unknown", "")
MESSAGE_LIMIT: Final = 1024

type Device = tuple[str, str, str]
"""Driver, pool and device: shares of a device have one health."""


@dataclass(frozen=True, slots=True)
class _Report:
    state: str
    message: str
    deadline: float


class HealthCache:
    """The last report of each device. Age counts from its receipt; one that is too old reads as unknown.

    Unlike the real kubelet's cache, it does not survive a restart, after which every stream sends all devices again.
    """

    def __init__(self, clock: Clock, default_timeout: float) -> None:
        self._clock = clock
        self._default = default_timeout
        self._reports: dict[Device, _Report] = {}

    def update(self, driver: str, response: Any) -> None:
        """Store a message of the stream. Devices that it leaves out keep their last report."""
        for item in response.devices:
            timeout = item.health_check_timeout_seconds
            timeout = timeout if timeout > 0 else self._default
            state = STATES[item.health] if item.health < len(STATES) else "Unknown"
            report = _Report(state, item.message[:MESSAGE_LIMIT], self._clock.monotonic() + timeout)
            self._reports[driver, item.device.pool_name, item.device.device_name] = report

    def clear(self, driver: str) -> None:
        """Forget a driver's devices."""
        self._reports = {device: report for device, report in self._reports.items() if device[0] != driver}

    def read(self, device: Device) -> tuple[str, str]:
        """Return state and message of a device now."""
        report = self._reports.get(device)
        if report is None or self._clock.monotonic() > report.deadline:
            return UNKNOWN
        return report.state, report.message

    def __iter__(self) -> Iterator[Device]:
        return iter(self._reports)
