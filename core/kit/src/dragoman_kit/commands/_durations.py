"""Timeouts on the command line."""

from typing import Final

from dragoman_hookspecs.values import DURATION

LONGEST: Final = 24 * 3600.0


def seconds(text: str) -> float:
    """Parse a duration, such as ``30``, ``30s`` or ``1m30s``.

    Raises ``ValueError`` if it is malformed, not positive, or longer than a day.
    """
    if DURATION.error(text) or not 0 < DURATION.parse(text) <= LONGEST:
        raise ValueError(f"must be a duration of up to a day, such as 30s or 2m, not {text!r}")
    return float(DURATION.parse(text))
