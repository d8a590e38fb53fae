"""Reads from a running pod's events when its devices were down."""

from collections.abc import Iterable

from dragoman_explain._model.pods import Event
from dragoman_kit.causes import DeviceOutage


def outages_of(device: str, events: Iterable[Event]) -> list[DeviceOutage]:
    """Return the outages of one device, oldest first. The event of an end replaces that of its start."""
    by_start: dict[str, DeviceOutage] = {}
    for event in events:
        outage = DeviceOutage.of(event.metadata.annotations or {})
        if outage and outage.device == device and (outage.ended or outage.began not in by_start):
            by_start[outage.began] = outage
    return [by_start[began] for began in sorted(by_start)]
