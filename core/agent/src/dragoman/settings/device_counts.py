"""Limits how many devices a manager's settings ask for, before any is built.

A settings class, or the class of a list's items, declares that number as ``device_count``. The numbers of a section add
up: two entries with ``count: 3000`` ask for 6,000 devices, and the second is the one that is reported.
"""

import dataclasses
from collections.abc import Iterator
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, json_key
from dragoman_kit.entries import MAX_DEVICES
from dragoman_kit.schema import below

MANY_DEVICES: Final = 4096
"""Above this number, a fragment's entry is refused, and a manager's other settings get a warning."""


def device_count(entry: object) -> int:
    """Return how many devices decoded settings, or one entry of them, declare by themselves."""
    count = getattr(entry, "device_count", 0)
    return count if isinstance(count, int) else 0


def errors(settings: object, path: str) -> Iterator[Fault]:
    """Yield an error if the decoded section at ``path`` asks for more than ``MAX_DEVICES``."""
    for place, total, advice in _excess(settings, path, MAX_DEVICES):
        yield Fault(place, f"gives this manager {total} devices, but it can have at most {MAX_DEVICES}; {advice}")


def warnings(settings: object, path: str) -> Iterator[ConfigWarning]:
    """Yield a warning if the decoded section at ``path`` asks for more than ``MANY_DEVICES``."""
    for place, total, advice in _excess(settings, path, MANY_DEVICES):
        cost = f"more than {MANY_DEVICES} slow the agent down, and take much memory"
        yield ConfigWarning(place, f"gives this manager {total} devices; {cost}; {advice}")


def _excess(settings: object, path: str, limit: int) -> Iterator[tuple[str, int, str]]:
    """Yield the path of the entry with which the section passes the limit, the devices up to there, and advice."""
    total = 0
    for place, entry in _entries(settings, path):
        total += device_count(entry)
        if total > limit:
            advice = "offer fewer, or use shared: true" if hasattr(entry, "shared") else "offer fewer"
            yield below(place, "count") if hasattr(entry, "count") else place, total, advice
            return


def _entries(settings: object, path: str) -> Iterator[tuple[str, object]]:
    """Yield the section itself and the items of its lists, each with its path."""
    yield path, settings
    for field in dataclasses.fields(settings) if dataclasses.is_dataclass(settings) else ():
        if isinstance(items := getattr(settings, field.name, None), tuple | list):
            yield from ((f"{below(path, json_key(field.name))}[{index}]", item) for index, item in enumerate(items))
