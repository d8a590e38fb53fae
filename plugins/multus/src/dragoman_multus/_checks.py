"""Checks NetworkAttachmentDefinitions for ``dragoman config check``."""

from __future__ import annotations

from collections.abc import Sequence

from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_multus._translate import translate


def check_definitions(objects: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return each definition's probable mistakes. None is an error, because Multus may keep serving it."""
    return [_warnings(each) for each in objects]


def _warnings(definition: JsonObject) -> list[Fault]:
    try:
        return translate(definition).warnings
    except InvalidConfig as error:
        return [ConfigWarning(each.path, f"{each.message} (Dragoman cannot serve it)") for each in error.faults]
