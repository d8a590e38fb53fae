"""Finds single values that are not what their author meant.

These are texts with invisible characters, unquoted texts that kubectl reads as numbers, and capacity requests that are
no Kubernetes quantities.
"""

import re
import unicodedata
from collections.abc import Collection, Iterator
from typing import Any, Final

from dragoman_allocator.quantity import InvalidQuantity, parse_text
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_hookspecs.values import RATE
from dragoman_kit.schema import dotted

type _Path = tuple[str | int, ...]

_UNQUOTED_NUMBER: Final = re.compile(r"(?:[:-] |[\[,]) *+(0\d++|\d++[eE]\d++)(?= *+(?:[,\]}#\r\n]|\Z))", re.ASCII)
"""A YAML value that is digits with a leading zero, such as ``0644``, or with an exponent, such as ``1e3``.

It follows a colon, a hyphen, a bracket or a comma, and ends at a comma, a bracket, a comment or the end of the line.
"""
_OUR_GROUPS: Final = ("resource.k8s.io/", "dragoman.dev/")
"""The API groups in which such values are reported. Elsewhere a leading zero is usual, as in ``defaultMode: 0644``."""


def invisible_characters(settings: JsonObject) -> Iterator[Fault]:
    """Yield a warning for each text with a character that cannot be seen. The text may be secret, and is not shown."""
    for path, text in _strings(settings):
        if invisible := next((char for char in text if not char.isprintable() and not char.isascii()), None):
            name = f"{unicodedata.name(invisible, 'character').lower()} (U+{ord(invisible):04X})"
            yield ConfigWarning(dotted(path), f"contains a {name}; delete it unless it is meant")
        elif text != text.strip(" "):
            yield ConfigWarning(dotted(path), "begins or ends with a space; delete it unless it is meant")


def unquoted_numbers(text: str) -> set[str]:
    """Return the unquoted values in a YAML file that are text to Dragoman's reader, but numbers to kubectl."""
    return set(_UNQUOTED_NUMBER.findall(text))


def changed_by_kubectl(body: JsonObject, unquoted: Collection[str]) -> Iterator[Fault]:
    """Yield a warning for each value in an object's spec that is among the ``unquoted_numbers`` of its file."""
    if unquoted and str(body.get("apiVersion")).startswith(_OUR_GROUPS):
        advice = "put text in quotes, and write a number in plain decimal"
        for path, text in _strings(body.get("spec"), ("spec",)):
            if text in unquoted:
                octal = "an octal" if re.fullmatch("0[0-7]+", text) else "a"
                yield ConfigWarning(dotted(path), f"kubectl sends this as {octal} number, not as typed; {advice}")


def invalid_quantities(body: JsonObject) -> Iterator[Fault]:
    """Yield an error for each capacity request that is no quantity. The API server names neither field nor value."""
    for path, text in _strings(body.get("spec"), ("spec",)):
        # The path ends in ``capacity.requests.NAME``. Inside a driver's parameters, these keys mean something else.
        if path[-3:-1] == ("capacity", "requests") and "parameters" not in path:
            try:
                parse_text(text.strip())
            except InvalidQuantity:
                # If the text is a rate with a unit, as parameters allow it, suggest the same rate as a number.
                advice = "a number and a suffix without a unit, such as 10G" if RATE.error(text) else RATE.parse(text)
                yield Fault(dotted(path), f"{text!r} is not a Kubernetes quantity; write {advice}")


def _strings(value: Any, path: _Path = ()) -> Iterator[tuple[_Path, str]]:
    if isinstance(value, str):
        yield path, value
    elif isinstance(value, dict | list):
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _strings(item, (*path, key))
