"""Points in time as the Kubernetes API writes them (RFC 3339)."""

from datetime import UTC, datetime
from typing import Literal

__all__ = ["format_time", "parse_time"]


def format_time(
    time: float | datetime, precision: Literal["seconds", "milliseconds", "microseconds"] = "seconds"
) -> str:
    """Return a text such as ``2026-01-31T12:00:00Z``, cut off after ``precision``.

    A number counts seconds since the epoch and is written in UTC. A ``datetime`` keeps its offset.
    """
    aware = time if isinstance(time, datetime) else datetime.fromtimestamp(time, UTC)
    return aware.isoformat(timespec=precision).replace("+00:00", "Z")


def parse_time(text: str | None) -> float | None:
    """Return the seconds since the epoch, or None if the text is missing or invalid."""
    try:
        return datetime.fromisoformat(text).timestamp() if text else None
    except ValueError:
        return None
