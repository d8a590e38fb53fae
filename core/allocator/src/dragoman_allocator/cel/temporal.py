"""Parse and print CEL's durations and timestamps as Go does, and convert a timestamp to the date in a time zone.

Both are integers of nanoseconds. Calls of ``work`` count towards a limit on an evaluation's time and memory.
"""

import re
from calendar import monthrange
from datetime import UTC, date, datetime, timedelta, tzinfo
from decimal import Decimal
from math import trunc
from typing import Final, NamedTuple
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from dragoman_allocator import amounts
from dragoman_allocator.cel import work
from dragoman_allocator.cel.errors import EvaluationError
from dragoman_allocator.cel.operators import bounded
from dragoman_allocator.cel.values import Duration, Timestamp

_SECOND: Final = 10**9
_UNITS: Final = {
    "ns": 1,
    "us": 1_000,
    "µs": 1_000,
    "μs": 1_000,
    "ms": 10**6,
    "s": _SECOND,
    "m": 60 * _SECOND,
    "h": 3600 * _SECOND,
}
_PART: Final = re.compile(r"(?P<whole>[0-9]*)(?:\.(?P<fraction>[0-9]*))?(?P<unit>ns|us|µs|μs|ms|s|m|h)(?![a-zµμ])")
"""One part of a duration, such as ``1.5h``."""
_TIME: Final = re.compile(
    r"(?P<year>[0-9]{4})-(?P<month>[0-9]{2})-(?P<day>[0-9]{2})"
    r"T(?P<hour>[0-9]{1,2}):(?P<minute>[0-9]{2}):(?P<second>[0-9]{2})(?:[.,](?P<fraction>[0-9]+))?"
    r"(?:Z|(?P<sign>[+-])(?P<offset_hours>[0-9]{2}):(?P<offset_minutes>[0-9]{2}))"
)
_EPOCH: Final = date(1970, 1, 1).toordinal()
_LIMIT: Final = 2**63
"""The magnitude of the most negative duration. The most positive one is 1 less."""
_NUMBER: Final = re.compile("[+-]?[0-9]+")
_LOOKING_UP: Final = 128
"""The work that looking up a time zone counts as, because an unknown one is searched for in files every time."""
_CYCLE: Final = 146_097 * 86_400
"""Seconds of 400 years, after which the calendar repeats itself."""
_SAFE: Final = 60_000_000_000
"""Within this many seconds of 1970, a time is in the years that ``datetime`` supports, whatever its time zone."""


def _no_duration() -> EvaluationError:
    return EvaluationError("type conversion error from 'string' to 'google.protobuf.Duration'")


def parse_duration(text: str) -> Duration:
    """Read a duration such as ``1h30m`` or ``-1.5s``. Raises ``EvaluationError``."""
    negative = text[:1] == "-"
    rest = text[1:] if text[:1] in ("-", "+") else text
    if rest == "0":
        return Duration(0)

    total, at = 0, 0
    while at < len(rest):
        work.elements(1)
        match = _PART.match(rest, at)
        if match is None or not (match["whole"] or match["fraction"]):
            raise _no_duration()
        total += _nanoseconds(match["whole"], match["fraction"] or "", _UNITS[match["unit"]])
        if total > _LIMIT:
            raise _no_duration()
        at = match.end()

    if not rest or (total == _LIMIT and not negative):
        raise _no_duration()
    return Duration(-total if negative else total)


def _nanoseconds(whole: str, part: str, unit: int) -> int:
    if len(whole.lstrip("0")) > 19:  # more digits than 64 bits hold
        raise _no_duration()
    return int(whole.lstrip("0") or "0") * unit + _part_of_unit(part, unit)


def _part_of_unit(digits: str, unit: int) -> int:
    """Return the fraction of a unit as Go calculates it: in doubles, from as many digits as 64 bits hold."""
    value, scale = 0, 1.0
    work.characters(len(digits))
    for digit in digits:
        longer = value * 10 + int(digit)
        if value > (_LIMIT - 1) // 10 or longer > _LIMIT:
            break
        value, scale = longer, scale * 10
    return int(value * (unit / scale))


def text_of_duration(value: Duration) -> str:
    """Print a duration in seconds."""
    whole = abs(int(value)) // _SECOND
    seconds = float(whole) + (abs(int(value)) % _SECOND) / 1e9
    text = f"{Decimal(repr(seconds)):f}"
    return ("-" if value < 0 else "") + text.removesuffix(".0") + "s"


def parse_timestamp(text: str) -> Timestamp:
    """Read a point in time of RFC 3339. Raises ``EvaluationError``."""
    match = _TIME.fullmatch(text)
    if match is None or not _valid(match):
        raise EvaluationError("type conversion error from 'string' to 'google.protobuf.Timestamp'")
    year, month, day, hour, minute, second = map(int, match.group("year", "month", "day", "hour", "minute", "second"))
    if year == 0:
        raise EvaluationError("timestamp overflow")

    offset = 0
    if match["sign"]:
        offset = int(match["offset_hours"]) * 3600 + int(match["offset_minutes"]) * 60
        if match["sign"] == "-":
            offset = -offset
    seconds = (date(year, month, day).toordinal() - _EPOCH) * 86400 + hour * 3600 + minute * 60 + second - offset
    nanos = int((match["fraction"] or "0")[:9].ljust(9, "0"))
    timestamp: Timestamp = bounded(Timestamp, seconds * _SECOND + nanos)  # raises outside the years 1 to 9999
    return timestamp.at(offset)  # remembers the offset for printing


def _valid(match: re.Match[str]) -> bool:
    year, month, day = map(int, match.group("year", "month", "day"))
    # Year 0, which Python lacks, is a leap year like year 4.
    if not 1 <= month <= 12 or not 1 <= day <= monthrange(year or 4, month)[1]:
        return False
    if int(match["hour"]) > 23 or int(match["minute"]) > 59 or int(match["second"]) > 59:
        return False
    # Go accepts offsets up to 24 hours and 60 minutes.
    return not match["sign"] or (int(match["offset_hours"]) <= 24 and int(match["offset_minutes"]) <= 60)


def text_of_timestamp(value: Timestamp) -> str:
    """Print a point in time with the offset that it was written with."""
    seconds, nanos = divmod(int(value), _SECOND)
    shown = civil(seconds + value.offset)
    part = f".{nanos:09d}".rstrip("0") if nanos else ""
    hours, minutes = divmod(abs(value.offset) // 60, 60)
    zone = f"{'-' if value.offset < 0 else '+'}{hours:02d}:{minutes:02d}" if value.offset else "Z"
    return f"{shown.year:04d}-{shown.moment:%m-%dT%H:%M:%S}{part}{zone}"


class Civil(NamedTuple):
    """A date and time without a zone. ``year`` replaces that of ``moment``, as ``datetime`` cannot hold every year."""

    year: int
    moment: datetime


def civil(seconds: int) -> Civil:
    """Return date and time of seconds since 1970."""
    # Move a time near the limits of ``datetime`` by 400 years towards 1970, and correct the year afterwards.
    cycles = 0
    if seconds > _SAFE:
        cycles = 1
    elif seconds < -_SAFE:
        cycles = -1
    moment = datetime(1970, 1, 1) + timedelta(seconds=seconds - cycles * _CYCLE)
    return Civil(moment.year + 400 * cycles, moment)


def local(value: Timestamp, zone: str = "UTC") -> Civil:
    """Return date and time in a zone: a name of the IANA data base or an offset. Raises ``EvaluationError``."""
    seconds = int(value) // _SECOND
    return civil(seconds + _offset_at(seconds, zone))


def _offset_at(seconds: int, name: str) -> int:
    """Return a zone's offset from UTC at the given time, in seconds."""
    if ":" in name:
        return _offset(name)
    if name in ("", "UTC", "Local"):  # the scheduler's container has no zone of its own
        return 0

    inside = min(max(seconds, -_SAFE), _SAFE)
    moment = datetime(1970, 1, 1, tzinfo=UTC) + timedelta(seconds=inside)
    offset = moment.astimezone(_zone(name)).utcoffset()
    assert offset is not None
    return int(offset.total_seconds())


def _zone(name: str) -> tzinfo:
    work.elements(_LOOKING_UP)
    try:
        return ZoneInfo(name)
    except ZoneInfoNotFoundError, ValueError, OSError:
        raise EvaluationError(f"unknown time zone {name}") from None


def _offset(text: str) -> int:
    """Return the seconds of ``hours:minutes``, which may be any numbers: what is too large wraps at 64 bits."""
    hours, minutes = map(_number, text.split(":", 1))
    total = amounts.wrap64(hours * 60 - minutes if text[0] == "-" else hours * 60 + minutes)
    return trunc(amounts.wrap64(total * 60 * _SECOND) / _SECOND)


def _number(text: str) -> int:
    if not _NUMBER.fullmatch(text):
        raise EvaluationError(f'strconv.Atoi: parsing "{text}": invalid syntax')
    # By way of Decimal, because int() refuses a text of more than 4,300 digits, even if they are leading zeros.
    if len(text.lstrip("+-0")) > 19 or not amounts.fits64(int(Decimal(text))):
        raise EvaluationError(f'strconv.Atoi: parsing "{text}": value out of range')
    return int(Decimal(text))
