"""Turns an error of Python's JSON parser into a message that names the mistake, such as a trailing comma.

People write this JSON into YAML strings, where no editor checks it, and often leave a template's variable in it.
"""

import json
import re
import unicodedata
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import Fault

_VARIABLE: Final = re.compile(
    r"""\{\{(?!\s*")[^{}]{1,200}\}\} | \{%[^{}]{1,200}%\}  # Go templates and Jinja
    | \$\{[^{}]{1,200}\} | \$\([^()]{1,200}\) | \$[A-Za-z_]\w{0,200}  # shells, Flux and Kustomize
    | <[A-Za-z][\w .-]{0,60}> | \b__[A-Z][A-Z_0-9]{0,60}__  # placeholders in guides and for sed""",
    re.VERBOSE,
)
_STRING: Final = r'"(?:[^"\\]++|\\.)*+"'
"""A JSON string with its quotes and escapes. The pattern never backtracks."""
_TOKEN: Final = re.compile(rf"(?P<string>{_STRING})(?P<colon>\s*+:)?|[][{{}}]")
"""A JSON string or a bracket. A string that is followed by a colon is a key."""
_TYPOGRAPHIC_QUOTE: Final = re.compile("[\u2018-\u201f\u00ab\u00bb]")
_CLOSING: Final = {"{": "}", "[": "]"}
_QUOTE_IT: Final = "has a value without quotes; put it in double quotes"
_UNCLOSED_STRING: Final = "lacks the closing quote of a string"
_MAX_SHOWN_KEY: Final = 40


@dataclass(frozen=True, slots=True)
class SyntaxFault(Fault):
    """An error with which a definition fails under Multus too."""


def unrendered(value: object) -> str:
    """Return the message for a string that has a template's variable, or ""."""
    variable = _VARIABLE.search(value) if isinstance(value, str) else None
    return _render_it(variable[0]) if variable else ""


def of_syntax(error: json.JSONDecodeError, path: str) -> SyntaxFault:
    """Return the likeliest cause of a parse error, with the key before it. No value is shown: it may be a password."""
    text = error.doc
    fallback = (error.pos, f"is not valid JSON: {error.msg.removesuffix(' at').lower()}")
    offset, cause = next(_causes(error), fallback)

    keys = [token["string"] for token in _TOKEN.finditer(text, 0, offset) if token["colon"]]
    where = [f"after {keys[-1]}"] if keys and len(keys[-1]) <= _MAX_SHOWN_KEY else []
    if "\n" in text.strip():
        line = text.count("\n", 0, offset) + 1
        where.append(f"in line {line} of the JSON")
    return SyntaxFault(path, f"{cause} ({', '.join(where)})" if where else cause, location=f"{path}@{offset}")


def _render_it(variable: str) -> str:
    return f"has the unrendered variable {' '.join(variable.split())}; render the template first, or write the value"


def _causes(error: json.JSONDecodeError) -> Iterator[tuple[int, str]]:
    """Yield possible causes with their offsets, the likeliest first."""
    text, at = error.doc, error.pos
    before, rest = text[:at].rstrip(), text[at:]

    for variable in _VARIABLE.finditer(text):
        if variable.start() <= at < variable.end():
            yield variable.start(), _render_it(variable[0])
    if rest.startswith(("//", "/*", "#")):
        yield at, "has a comment, which JSON does not allow; remove it"
    # The parser points at a comma before a bracket, but behind one at the end of the text.
    comma = len(before) - 1 if before.endswith(",") else at
    if re.match(r",\s*+(?:[]}]|\Z)", text[comma:]):
        yield comma, "has a trailing comma, which JSON does not allow; remove it"
    # Search the line up to the error. The parser takes a typographic closing quote for text, and so fails only later.
    line_start = text.rfind("\n", 0, at) + 1
    if quote := _TYPOGRAPHIC_QUOTE.search(text, line_start, at + 1):
        yield quote.start(), f'has a typographic quote, the {_character(quote[0])}; write " instead'
    if rest.startswith("'"):
        yield at, "has single quotes, which JSON does not allow; use double quotes"
    if not rest[:1].isascii():
        yield at, f"has a {_character(rest[0])}; replace or remove it"
    has_line_break_in_string = error.msg.startswith("Invalid control") and rest[0] in "\r\n"
    if error.msg.startswith("Unterminated") or has_line_break_in_string:
        yield at, _UNCLOSED_STRING
    if error.msg.startswith(("Expecting", "Extra")):
        yield from _unbalanced(error, before, rest)
        yield from _missing(error, before, rest)


def _unbalanced(error: json.JSONDecodeError, before: str, rest: str) -> Iterator[tuple[int, str]]:
    """Yield the causes that are a bracket too many or too few. ``before`` and ``rest`` surround the error."""
    if error.msg.startswith("Extra"):
        if rest.startswith(":"):
            yield 0, "lacks the opening {"
        if rest[0] in "]}":
            yield error.pos, f"has one {rest[0]} too many"
        if rest[0] in ',"':
            yield len(before) - 1, f"goes on after its last {before[-1]}; remove a {before[-1]} that closes too early"
        yield error.pos, "has text after the end of the JSON; remove it"

    # Collect the closing brackets that are still due at the error, the innermost last.
    expected: list[str] = []
    for token in _TOKEN.finditer(before):
        if token[0] in _CLOSING:  # an opening bracket
            expected.append(_CLOSING[token[0]])
        elif not token["string"]:  # a closing bracket
            expected.pop()
    if not expected:
        return

    # A bracket was left open if the text ends, or if what follows belongs to the enclosing object or list.
    is_other_bracket = rest[:1] in ("]", "}") and rest[0] != expected[-1]  # {"a": [1}
    is_next_item = rest.startswith("{") and before.endswith(",") and expected[-2:] == ["]", "}"]  # [{"a": 1, {
    is_next_key = rest.startswith(":") and expected[-1] == "]"  # {"a": [1, "b":
    if not rest or is_other_bracket or is_next_item or is_next_key:
        yield len(before), f"lacks a closing {expected[-1]}"


def _missing(error: json.JSONDecodeError, before: str, rest: str) -> Iterator[tuple[int, str]]:
    """Yield the causes that concern commas, colons, quotes and values. ``before`` and ``rest`` surround the error."""
    at = error.pos
    is_word = bool(re.match(r"[\w./:-]", rest))
    if rest.startswith(",") and before.endswith(","):
        yield at, "has two commas in a row; remove one"
    # A value breaks off with no space before the error, as in an unquoted 10.0.0.1, where the parser reads only 10.0.
    follows_directly = len(before) == at
    if "delimiter" in error.msg and is_word and follows_directly:
        start = len(before.rstrip("0123456789.-"))
        if before.endswith('"'):
            yield at - 1, _UNCLOSED_STRING
        is_padded = re.match(r"0[0-9]+(?![\w.:])", error.doc[start:])
        yield start, "has a number with a leading zero; remove the zero" if is_padded else _QUOTE_IT
    if "delimiter" in error.msg:
        yield len(before), "lacks a comma" if "','" in error.msg else "lacks a colon"
    if "property name" in error.msg and is_word:
        yield at, "has a key without quotes; put it in double quotes"
    if literal := re.match(r"(?i:true|false)\b", rest):
        yield at, f"has {literal[0]}; write {literal[0].lower()}"
    if not before:
        yield at, "is not JSON; write it with braces, and with keys in double quotes"
    if error.msg == "Expecting value":
        yield at, _QUOTE_IT if is_word else "lacks a value; if a template wrote this, one of its variables was empty"


def _character(character: str) -> str:
    return f"{unicodedata.name(character, 'character').lower()} (U+{ord(character):04X})"
