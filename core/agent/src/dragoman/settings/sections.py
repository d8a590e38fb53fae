"""Decodes a plugin's section of the settings."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from dragoman.aio import overdue
from dragoman.settings import device_counts
from dragoman.text import bounded
from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_hookspecs.descriptors import Schema
from dragoman_hookspecs.values import BOOLEAN
from dragoman_kit.schema import UnusableSchema, decode, json_errors

RESERVED_KEY = "enabled"
"""The key of every section that turns the plugin on and off; no settings class may use it."""


class BrokenSettingsClass(InvalidConfig):
    """The plugin's own checks crashed, so the error is in the plugin rather than in its section."""


class CheckOverdue(BrokenSettingsClass):
    """The plugin's own checks have timed out, and still run."""


_REMEMBERED = 4
_accepted: dict[Schema, tuple[tuple[str, Any], ...]] = {}
"""The last sections that each settings class has accepted, as text, with their settings.

So a check that blocks cannot hold up a reload that leaves its section alone, nor the event loop.
"""


def is_disabled(section: Mapping[str, Any]) -> bool:
    """Return whether a section turns its plugin off."""
    return BOOLEAN.normalise(section.get(RESERVED_KEY)) is False


def decode_section(cls: Schema, section: object, path: str) -> tuple[bool, Any]:
    """Return whether the plugin is enabled, and its settings. None is an empty section. Raises ``InvalidConfig``."""
    section = {} if section is None else section
    enabled: object = True
    if isinstance(section, Mapping):
        section = dict(section)
        enabled = BOOLEAN.normalise(section.pop(RESERVED_KEY, True))
    faults = [] if isinstance(enabled, bool) else [Fault(f"{path}.{RESERVED_KEY}", "must be true or false")]

    try:
        settings = _decode_in_time(cls, section, path)
    except InvalidConfig as error:
        faults.extend(replace(fault, message=bounded(fault.message)) for fault in error.faults)
    except UnusableSchema as error:
        raise BrokenSettingsClass([*faults, Fault(path, bounded(str(error)))]) from error
    except overdue.Overdue as error:
        raise CheckOverdue([*faults, Fault(path, str(error))]) from error
    else:
        faults.extend(device_counts.errors(settings, path))
    if faults:
        raise InvalidConfig(faults)
    return bool(enabled), settings


def _decode_in_time(cls: Schema, section: object, path: str) -> Any:
    """Decode a section, which runs the plugin's own checks. Raises as ``decode`` does, or ``Overdue``."""
    if json_errors(section):
        return decode(cls, section, path)  # raises before any check runs

    text = repr(section)
    accepted = _accepted.get(cls, ())
    for known, settings in accepted:
        if known == text:
            return settings

    name = "the plugin's check of its settings"
    key: tuple[object, str] = (cls, text)
    settings = overdue.call(name, lambda: decode(cls, section, path), overdue.TIMEOUT, key=key)
    _accepted[cls] = ((text, settings), *accepted)[:_REMEMBERED]
    return settings
