"""Convert the text of a CEL literal to its value: numbers within 64 bits, and strings and bytes with their escapes."""

import re
from typing import Final

from dragoman_allocator.cel.values import INT_MAX, INT_MIN, UINT_MAX, Uint

_SIMPLE: Final = {
    "a": "\a", "b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v",
    "\\": "\\", "'": "'", '"': '"', "`": "`", "?": "?",
}  # fmt: skip
_ESCAPED: Final = re.compile(
    r"\\(?:[xX](?P<hex2>..)|u(?P<hex4>....)|U(?P<hex8>........)|(?P<octal>[0-3][0-7]{2})|(?P<simple>.))", re.DOTALL
)
"""An escape: two, four or eight hexadecimal digits, three octal digits, or one character of ``_SIMPLE``."""


def int_value(text: str) -> int:
    """Read an int literal with its sign. Raises ``ValueError`` beyond 64 bits."""
    value = _number(text)
    if not INT_MIN <= value <= INT_MAX:
        raise ValueError("invalid int literal")
    return value


def uint_value(text: str) -> Uint:
    """Read a uint literal with its suffix. Raises ``ValueError`` beyond 64 bits."""
    value = _number(text[:-1])
    if value > UINT_MAX:
        raise ValueError("invalid uint literal")
    return Uint(value)


def _number(text: str) -> int:
    digits = text.removeprefix("-")
    # Python refuses to read thousands of digits. The first 40 are enough to exceed 64 bits, which the callers reject.
    value = int(digits, 16) if digits.startswith("0x") else int(digits.lstrip("0")[:40] or "0")
    return -value if text.startswith("-") else value


def double_value(text: str) -> float:
    """Read a double literal. Raises ``ValueError`` where it is beyond the range."""
    value = float(text)
    if value in (float("inf"), float("-inf")):
        raise ValueError("invalid double literal")
    return value


def string_value(text: str) -> str:
    """Read a string literal with its quotes. Raises ``ValueError`` for an escape that is no character."""
    body, raw = _unquote(text)
    return body if raw else _ESCAPED.sub(_character, body)


def bytes_value(text: str) -> bytes:
    """Read a bytes literal with its quotes; ``\\x`` and octal escapes are single bytes. Raises ``ValueError``."""
    body, raw = _unquote(text[1:])
    if raw:
        return body.encode()

    parts: list[bytes] = []
    end = 0
    for match in _ESCAPED.finditer(body):
        parts += (body[end : match.start()].encode(), _byte(match))
        end = match.end()
    return b"".join((*parts, body[end:].encode()))


def _unquote(text: str) -> tuple[str, bool]:
    """Return a literal's text without its quotes, and whether it is a raw string."""
    text = text.replace("\r\n", "\n").replace("\r", "\n")
    raw = text[0] in "rR"
    if raw:
        text = text[1:]
    has_triple_quotes = len(text) >= 6 and text[:3] in ('"""', "'''")
    width = 3 if has_triple_quotes else 1
    return text[width:-width], raw


def _character(match: re.Match[str]) -> str:
    hex_digits = match["hex2"] or match["hex4"] or match["hex8"]
    if hex_digits is not None:
        return _code_point(int(hex_digits, 16))
    if match["octal"] is not None:
        return _code_point(int(match["octal"], 8))
    return _SIMPLE[match["simple"]]


def _code_point(value: int) -> str:
    if value > 0x10FFFF or 0xD800 <= value <= 0xDFFF:  # beyond Unicode, or a surrogate
        raise ValueError("invalid unicode code point")
    return chr(value)


def _byte(match: re.Match[str]) -> bytes:
    if match["hex2"] is not None:
        return bytes([int(match["hex2"], 16)])
    if match["octal"] is not None:
        return bytes([int(match["octal"], 8)])
    if match["simple"] is None:  # the escapes with four and eight digits are only for strings
        raise ValueError("unable to unescape string")
    return _SIMPLE[match["simple"]].encode()
