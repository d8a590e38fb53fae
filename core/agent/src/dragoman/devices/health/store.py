"""Saves the unhealthy devices in the ledger's ``meta`` table, so that a restart does not remove their taints."""

from collections.abc import Callable, Sequence

import msgspec
from loguru import logger

from dragoman_hookspecs import Health, HealthReport

_KEY = "unhealthy devices"


class _Entry(msgspec.Struct):
    manager: str
    device: str
    message: str
    timeout: float


class LastHealth:
    """The health board's ``ReportStore``, on top of ``Ledger.meta`` and ``Ledger.set_meta``."""

    def __init__(self, meta: Callable[[str], str | None], set_meta: Callable[[str, str], None]) -> None:
        self._meta = meta
        self._set_meta = set_meta

    def load(self) -> Sequence[tuple[str, HealthReport]]:
        """Return the saved reports, each with its manager; none if they cannot be read."""
        try:
            entries = msgspec.json.decode(self._meta(_KEY) or "[]", type=list[_Entry])
        except msgspec.MsgspecError as error:
            logger.warning("the last unhealthy devices cannot be read: {}", error)
            return []
        return [
            (
                entry.manager,
                HealthReport(
                    device=entry.device, health=Health.UNHEALTHY, message=entry.message, timeout=entry.timeout
                ),
            )
            for entry in entries
        ]

    def save(self, reports: Sequence[tuple[str, HealthReport]]) -> None:
        """Save the reports of unhealthy devices, each with its manager."""
        entries = [_Entry(manager, report.device, report.message, report.timeout) for manager, report in reports]
        self._set_meta(_KEY, msgspec.json.encode(entries).decode())
