"""Reads settings files, which people type and paste: YAML, JSON or TOML."""

import re
import tomllib
import unicodedata
from typing import Any, Final

from dragoman_kit.documents._errors import DocumentError
from dragoman_kit.documents._text import decode, parse
from dragoman_kit.documents._yaml_events import MAX_DEPTH

_SPACE: Final = r"[\xa0\u2000-\u200a\u202f\u205f\u3000]"
_INVISIBLE: Final = r"[\xad\u200b\u200e\u200f\u2060]|(?<=[^\n])\ufeff"
_STRING: Final = r""" "(?:[^"\\\n]++|\\.)*+" | '[^'\n]*+' """
# Finds invisible characters and unusual spaces; strings and comments are matched only to skip them. Between two words
# such a space is text. Elsewhere YAML would silently make it part of a key or value.
_MISPLACED: Final = re.compile(
    rf"{_STRING} | \#.* | (?P<character> {_INVISIBLE} | (?<!\w){_SPACE} | {_SPACE}(?!\w) )", re.VERBOSE
)
_DEEP_KEY: Final = re.compile(
    rf"^[ \t[]*+ (?: (?:[\w-]++ | {_STRING}) [ \t]*+ \. [ \t]*+ ){{{MAX_DEPTH}}}", re.VERBOSE | re.MULTILINE
)
"""Finds a dotted TOML key with too many parts. tomllib needs memory for the square of their number."""
_FOREIGN_LINES: Final = {
    r"^```": "remove the Markdown code fence",
    r"^[ \t]*+/[/*]": "remove this comment: JSON has none, and those of YAML and TOML start with #",
}
_TOML_ERROR: Final = re.compile(r"(?P<problem>.*) \(at line (?P<line>\d+), (?P<column>column \d+)\)", re.DOTALL)


def parse_settings(data: bytes, *, toml: bool = False) -> list[Any]:
    """Return the non-empty documents of a YAML or JSON file, or the one document of a TOML file.

    In YAML, unquoted ``yes``, ``on`` and ``0x10`` stay strings.

    Unlike ``parse``, it refuses no-break spaces and invisible characters outside quotes and comments. TOML's dates and
    ``inf`` are returned although JSON lacks them. Raises ``DocumentError``.
    """
    text = decode(data)
    if not text.isascii():
        _refuse_misplaced_characters(text)
    try:
        if toml:
            return [_toml(text)]
        return [document for document in parse(text, json_scalars=True) if document is not None]
    except DocumentError:
        # The parser often stops at a later line, for a reason that does not help.
        for pattern, advice in _FOREIGN_LINES.items():
            if match := re.search(pattern, text, re.MULTILINE):
                raise DocumentError(advice, _line(text, match.start())) from None
        raise


def _refuse_misplaced_characters(text: str) -> None:
    for match in _MISPLACED.finditer(text):
        if character := match["character"]:
            column = match.start() - text.rfind("\n", 0, match.start())
            name = f"{unicodedata.name(character).lower()} (U+{ord(character):04X})"
            advice = "replace it with an ordinary space" if character.isspace() else "delete it"
            raise DocumentError(f"{name} in column {column}; {advice}", _line(text, match.start()))


def _toml(text: str) -> dict[str, Any]:
    if deep := _DEEP_KEY.search(text):
        raise DocumentError("it is nested too deeply", _line(text, deep.start()))
    try:
        return tomllib.loads(text)
    except RecursionError:
        raise DocumentError("it is nested too deeply") from None
    except ValueError as error:
        if parts := _TOML_ERROR.fullmatch(str(error)):
            raise DocumentError(f"invalid TOML: {parts['problem']} ({parts['column']})", int(parts["line"])) from None
        last = _line(text, len(text.rstrip())) if isinstance(error, tomllib.TOMLDecodeError) else None
        raise DocumentError(f"invalid TOML: {error}", last) from None


def _line(text: str, position: int) -> int:
    return text.count("\n", 0, position) + 1
