"""Decodes the API server's JSON as tolerantly as Go does.

The server stores opaque parameters and device data unchecked: with invalid UTF-8, lone surrogates, or nested as deeply
as 10 KiB allow. One such object must not make its whole list unreadable.
"""

import contextlib
import functools
import re
from typing import Any, Final

import msgspec
from loguru import logger

from dragoman_allocator.texts import well_formed

LEVELS: Final = 200
"""The deepest nesting that is decoded. It keeps the decoder and later code below the recursion limit."""
TOO_DEEP: Final = "(nested too deeply to be read)"
"""Replaces values that are nested more deeply."""

_TOO_DEEP_JSON: Final = f'"{TOO_DEEP}"'.encode()
_TOKEN: Final = re.compile(rb'"[^"\\]*(?:\\.[^"\\]*)*"|[\[\]{}]', re.DOTALL)
"""A JSON string with its escapes, or one bracket or brace. Matching strings skips the brackets inside them."""
_AS_ARRAYS: Final = bytes.maketrans(b"{}", b"[]")
_NEITHER: Final = bytes(set(range(256)) - set(b'[]{}"'))
"""All bytes that are neither a bracket, a brace nor a quote."""
_TEXT: Final = re.compile(rb'"[^"]*"')


class _Shape(msgspec.Struct):
    """A list, an event of a watch, or an object."""

    kind: str = ""
    items: list[msgspec.Raw] | None = None
    object: msgspec.Raw | None = None


class _Head(msgspec.Struct):
    kind: str = ""
    metadata: dict[str, Any] = {}


def read[T](json: bytes | msgspec.Raw, kind: type[T]) -> T:
    """Decode JSON, replacing invalid text with U+FFFD and overly deep values with ``TOO_DEEP``.

    Raises ``msgspec.DecodeError`` for invalid JSON or the wrong type.
    """
    text = bytes(json)
    if _is_deep(text):
        flat = _flat(well_formed(text))
        decoded = msgspec.json.decode(flat, type=kind)
        _warn(flat)
        return decoded

    try:
        return msgspec.json.decode(text, type=kind)
    except msgspec.DecodeError:
        return msgspec.json.decode(well_formed(text), type=kind)


def _is_deep(text: bytes) -> bool:
    """Return whether the JSON is nested more than ``LEVELS`` deep, more cheaply than decoding it would.

    The text is reduced to its brackets outside strings. Each round of the loop then removes the innermost pairs. Every
    step is a single call into C.
    """
    # Remove escaped backslashes and quotes, turn braces into brackets, and keep only brackets and quotes.
    marks = text.replace(rb"\\", b"").replace(rb"\"", b"").translate(_AS_ARRAYS, _NEITHER)
    # Remove the strings. Most are now "", which is dropped first because that is quicker. It is safe even if the two
    # quotes belong to different strings, because no bracket lies between them.
    marks = _TEXT.sub(b"", marks.replace(b'""', b""))
    for _ in range(LEVELS):
        if not marks:
            return False
        marks = marks.replace(b"[]", b"")
    return bool(marks)


def _flat(text: bytes) -> bytes:
    """Replace overly deep values with ``TOO_DEEP``."""
    kept: list[bytes] = []
    # Copy the text from ``begin`` up to each bracket that opens too deep, and go on after the one that closes it.
    depth = begin = 0
    for token in _TOKEN.finditer(text):
        if token[0] in b"{[":
            depth += 1
            if depth == LEVELS + 1:
                kept += text[begin : token.start()], _TOO_DEEP_JSON
        elif token[0] in b"}]":
            depth -= 1
            if depth == LEVELS:
                begin = token.end()
    return b"".join([*kept, text[begin:]])


def _warn(text: bytes) -> None:
    """Log a warning for each object in the response that had a value replaced with ``TOO_DEEP``."""
    # Some responses are not named objects.
    with contextlib.suppress(msgspec.DecodeError):
        shape = msgspec.json.decode(text, type=_Shape)
        # The objects are the items of a list, the object of a watch event, or else the whole response.
        raw_objects = shape.items or [shape.object or msgspec.Raw(text)]
        for item in map(bytes, raw_objects):
            if _TOO_DEEP_JSON in item:
                head = msgspec.json.decode(item, type=_Head)
                names = (str(head.metadata.get(name, "")) for name in ("namespace", "name", "uid"))
                _warn_once(head.kind or shape.kind.removesuffix("List"), *names)


@functools.lru_cache(maxsize=1024)
def _warn_once(kind: str, namespace: str, name: str, _uid: str) -> None:
    """Warn once per object: the cache skips repeated calls, and the UID is only a part of its key."""
    logger.warning(
        "{} {} is read without what is nested more than {} levels deep in it: parameters or data of devices have to be "
        "written flatter",
        kind or "object",
        "/".join(filter(None, (namespace, name))),
        LEVELS,
    )
