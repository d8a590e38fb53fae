"""Parses the label selector in a Service's annotation, which has the syntax of ``kubectl -l``."""

import re
from typing import Literal

from dragoman_hookspecs import InvalidConfig
from dragoman_kit.labels import LabelRequirement, LabelSelector

MAX_LENGTH = 4096
_WORD = r"[^\s,=!()]"
# One condition and the comma after it: "!key", "key", "key=value" (or ==, !=), or "key in (a,b)" (or notin).
# A comma at the very end does not match. The quantifiers are possessive (*+, ++), so matching never backtracks in them.
_TERM = re.compile(
    rf"""\s*+(?:
        !\s*+(?P<absent>{_WORD}++)
        | (?P<key>{_WORD}++)(?:
            \s*+(?P<sign>==?|!=)\s*+(?P<value>{_WORD}*+)
            | \s++(?P<word>in|notin)\s*+\((?P<values>[^()]*+)\)
        )?
    )\s*+(?:,(?!\s*+\Z)|\Z)""",
    re.VERBOSE,
)
_EXPECTED = "must be a label selector such as 'app=db,tier in (a,b)'"


def parse(text: str) -> LabelSelector:
    """Parse a selector with at least one condition. Raises ``ValueError`` with a message to print after its name."""
    if len(text) > MAX_LENGTH:
        raise ValueError(f"must have at most {MAX_LENGTH} characters")

    requirements: list[LabelRequirement] = []
    position = 0
    while position < len(text) or not requirements:
        if not (term := _TERM.match(text, position)):
            raise ValueError(f"{_EXPECTED}, not {text[position:][:60]!r}")
        try:
            requirements.append(_requirement(term))
        except InvalidConfig as error:
            raise ValueError(f"{_EXPECTED}, but {error.faults[0].message[:200]}") from None
        position = term.end()
    return LabelSelector(match_expressions=tuple(requirements))


def _requirement(term: re.Match[str]) -> LabelRequirement:
    if term["absent"]:
        return LabelRequirement(key=term["absent"], operator="DoesNotExist")
    if not (written := term["sign"] or term["word"]):
        return LabelRequirement(key=term["key"], operator="Exists")
    operator: Literal["In", "NotIn"] = "NotIn" if written in ("!=", "notin") else "In"
    values = [term["value"]] if term["sign"] else term["values"].split(",")
    return LabelRequirement(key=term["key"], operator=operator, values=tuple(value.strip() for value in values))
