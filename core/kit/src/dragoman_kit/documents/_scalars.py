"""Converts a YAML scalar to its JSON value.

PyYAML's own rules would read the PCI address ``0000:03:00.1`` as a base-60 number and ``2026-01-01`` as a date.
"""

import contextlib
import math
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

type Scalar = str | int | float | bool | None

TAG: Final = "tag:yaml.org,2002:"


@dataclass(frozen=True, slots=True)
class Schema:
    """Which unquoted scalars are not strings."""

    words: Mapping[str, bool | None]
    integer: re.Pattern[str]
    decimal: re.Pattern[str]

    def resolve(self, text: str) -> Scalar:
        """Return the value of an unquoted scalar. Raises ``ValueError`` for a number that is too large."""
        if text in self.words:
            return self.words[text]
        if self.integer.fullmatch(text):
            return int(text, 0)
        return finite(text) if self.decimal.fullmatch(text) else text


def _spellings(words: Mapping[str, bool | None]) -> dict[str, bool | None]:
    return {form: value for word, value in words.items() for form in (word, word.title(), word.upper())}


JSON: Final = Schema(
    _spellings({"": None, "~": None, "null": None, "true": True, "false": False}),
    re.compile(r"-?(?:0|[1-9][0-9]*)"),
    re.compile(r"-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?"),
)
"""For settings: only JSON's words and numbers, so that ``no`` and ``0x10`` stay text."""
KUBERNETES: Final = Schema(
    {**JSON.words, **_spellings({"yes": True, "on": True, "no": False, "off": False})},
    re.compile(r"[-+]?(?:0|[1-9][0-9]*|0x[0-9a-fA-F]+)"),
    re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+\.[0-9]*)(?:[eE][-+]?[0-9]+)?"),
)
"""For manifests: what kubectl reads as booleans and numbers."""


def finite(text: str) -> float:
    """Parse a number. Raises ``ValueError`` for infinity and NaN, which JSON cannot hold."""
    try:
        number = float(text)
    except ValueError:
        number = math.nan
    if not math.isfinite(number):
        raise ValueError("a value is not a finite number; put it in quotes if it is text")
    return number


def tagged(tag: str, text: str) -> Scalar:
    """Return the value of a scalar with an explicit tag, such as ``!!str 1``. Raises ``ValueError``."""
    match tag.removeprefix(TAG):
        case "str" | "!":
            return text
        case "null":
            return None
        case "int":
            with contextlib.suppress(ValueError):
                return int(text, 0)
        case "float":
            return finite(text)
        case "bool" if isinstance(value := KUBERNETES.words.get(text.lower()), bool):
            return value
    raise unsupported()


def unsupported() -> ValueError:
    """Return the error for a tag that JSON cannot represent."""
    return ValueError("a value with this tag has no JSON form; put text that starts with ! in quotes")
