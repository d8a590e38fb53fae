"""Parse timestamps for validation as the API server's ``metav1.Time`` does, with the errors of Go's ``time.Parse``."""

import re
from datetime import UTC, datetime
from typing import Final, Self

_LAYOUT: Final = "2006-01-02T15:04:05Z07:00"
"""RFC 3339 as Go describes it, by an example: 2006 stands for the year, 01 for the month, and so on."""
_PARTS: Final = (
    (r"\d{4}", "2006"), ("-", "-"), (r"\d{2}", "01"), ("-", "-"), (r"\d{2}", "02"), ("T", "T"), (r"\d{2}", "15"),
    (":", ":"), (r"\d{2}", "04"), (":", ":"), (r"\d{2}(?:[.,]\d+)?", "05"), (r"Z|[+-]\d{2}:\d{2}", "Z07:00"),
)  # fmt: skip
"""For each part of a timestamp, its pattern and its name in Go's layout."""

_CYCLE: Final = 400
"""Years after which the calendar repeats; year 0, which Python does not have, is like year 400."""
_CYCLE_SECONDS: Final = 146_097 * 86_400
"""The seconds in those 400 years, which have 146,097 days."""


class Instant(int):
    """A point in time, in nanoseconds since 1970. Go's zero time, in the year 1, is false."""

    ZERO: Final = -62135596800 * 10**9
    """Go's zero time, 0001-01-01T00:00:00Z, which stands for a time that is not set."""

    def __bool__(self) -> bool:
        return int(self) != Instant.ZERO

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read RFC 3339. Raises ``ValueError`` with Go's text."""
        values, rest = [], text
        for pattern, name in _PARTS:
            part = re.match(pattern, rest, re.ASCII)
            if part is None:
                raise ValueError(f'parsing time "{text}" as "{_LAYOUT}": cannot parse "{rest}" as "{name}"')
            values.append(part[0])
            rest = rest[part.end() :]
        if rest:
            raise ValueError(f'parsing time "{text}": extra text: "{rest}"')
        return cls(_nanoseconds(text, values))


def _nanoseconds(text: str, values: list[str]) -> int:
    """Check the ranges of a timestamp's parts, which are in the order of ``_PARTS``, and return the time."""
    # The odd indexes are the separators, except for the last, which is the time zone.
    year, month, day, hour, minute = (int(values[index]) for index in (0, 2, 4, 6, 8))
    second, _, fraction = values[10].replace(",", ".").partition(".")
    for name, number, limit in (("hour", hour, 23), ("minute", minute, 59), ("second", int(second), 59)):
        if number > limit:
            raise ValueError(f'parsing time "{text}": {name} out of range')
    if not 1 <= month <= 12:
        raise ValueError(f'parsing time "{text}": month out of range')

    try:
        moment = datetime(year or _CYCLE, month, day, hour, minute, int(second), tzinfo=UTC)
    except ValueError:
        raise ValueError(f'parsing time "{text}": day out of range') from None

    seconds = int((moment - datetime(1970, 1, 1, tzinfo=UTC)).total_seconds())
    if year == 0:
        seconds -= _CYCLE_SECONDS
    return (seconds - _offset(values[11])) * 10**9 + int(fraction[:9].ljust(9, "0"))


def _offset(zone: str) -> int:
    if zone == "Z":
        return 0
    seconds = int(zone[1:3]) * 3600 + int(zone[4:6]) * 60
    return -seconds if zone[0] == "-" else seconds
