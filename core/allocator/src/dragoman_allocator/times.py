"""Parse the timestamps of API objects (RFC 3339)."""

from datetime import datetime

from dragoman_allocator.errors import InvalidInput


def parse(text: str) -> datetime:
    """Parse a timestamp with a time zone, such as ``2026-01-31T12:00:00Z``. Raises ``InvalidInput``."""
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        moment = None
    if moment is None or moment.tzinfo is None or "T" not in text:
        raise InvalidInput(f"{text[:100]!r} is not a time such as 2026-01-31T12:00:00Z")
    return moment
