"""Finds the line and column of a value in YAML or JSON text.

The readers keep no positions, so the text is parsed again when an error needs one. A value is named by a path such as
``spec.items[2].config``. The path may continue into JSON that a string contains, or end in ``@N`` for the character at
offset N of a string.
"""

import re
from collections.abc import Iterator
from functools import cached_property, lru_cache
from typing import Any, Final

import yaml

from dragoman_kit.documents._errors import DocumentError
from dragoman_kit.documents._text import decode

MAX_BYTES: Final = 4 << 20
"""A larger input is a dump, whose node graph would cost more than its positions are worth."""

_BLANK: Final = " \t\r\n\x85\u2028\u2029"
_BLANK_ESCAPES: Final = frozenset({*_BLANK, *"tnrNLP"})
"""What follows the backslash in an escape that stands for a blank."""
_PROPERTIES: Final = re.compile(r"(?:[&!]\S*+\s++)*+")
"""The anchor (``&a``) and the tag (``!t``) that may precede a scalar."""
_ANY: Final = re.compile(".", re.DOTALL)
_CHARACTER: Final = {"'": re.compile("''|.", re.DOTALL), '"': re.compile(r"\\(?:x..|u.{4}|U.{8}|.)|.", re.DOTALL)}
"""By the kind of quotes, a pattern for the source of one character, which may be an escape."""
_INDEX: Final = re.compile(r"\[([0-9]{1,9})\]")
_AFTER_KEY: Final = re.compile(r"[.\[@]")
_OFFSET: Final = re.compile(r"@([0-9]{1,9})")


class Positions:
    """The positions in one input that has been read without an error."""

    def __init__(self, data: bytes) -> None:
        self._data = data

    def find(self, document: int, path: str) -> tuple[int, int] | None:
        """Return the line and column of the value at ``path``, or else of the deepest part of that path that exists.

        Lines and columns count from 1, and documents from 0. The result is None if the document cannot be parsed.
        """
        if document >= len(self._documents):
            return None
        offset = _find(self._text, self._documents[document], path)
        line = self._text.count("\n", 0, offset) + 1
        column = offset - self._text.rfind("\n", 0, offset)
        return line, column

    @cached_property
    def _text(self) -> str:
        """The input with only line feeds as line ends."""
        return decode(self._data).replace("\r\n", "\n").replace("\r", "\n")

    @cached_property
    def _documents(self) -> list[Any]:
        """The root node of each document. Empty for JSON that is not also YAML, such as JSON Lines."""
        try:
            return list(yaml.compose_all(self._text, Loader=getattr(yaml, "CBaseLoader", yaml.BaseLoader)))
        except yaml.YAMLError, DocumentError, RecursionError:
            return []


def _find(text: str, node: Any, path: str) -> int:
    """Return the offset in ``text`` of the last key or item of ``path`` that exists below the YAML ``node``."""
    position: int = node.start_mark.index
    while path:
        child = next(_children(node, path.removeprefix(".")), None)
        if child is None:
            break
        key_or_item, node, path = child
        position = key_or_item.start_mark.index
    if not path or not isinstance(node, yaml.ScalarNode):
        return position

    # The rest of the path leads into a string: to an offset, or into the JSON that it contains.
    if offset := _OFFSET.fullmatch(path):
        return _in_scalar(text, node, int(offset[1]))
    if (inner := _embedded(node.value)) is None:
        return position
    return _in_scalar(text, node, _find(node.value, inner, path))


def _children(node: Any, path: str) -> Iterator[tuple[Any, Any, str]]:
    """Yield the key or item with which the path starts, its value, and the rest of the path."""
    index = _INDEX.match(path) if isinstance(node, yaml.SequenceNode) else None
    if index and int(index[1]) < len(node.value):
        item = node.value[int(index[1])]
        yield item, item, path[index.end() :]
    if not isinstance(node, yaml.MappingNode):
        return

    # A key may contain dots, so the longest wins.
    entries = _entries(node)
    ends = [*(match.start() for match in _AFTER_KEY.finditer(path)), len(path)]
    spellings = [(path[:end], end) for end in ends]
    spellings += [(path[2 : end - 2], end) for end in ends if path.startswith('["') and path.endswith('"]', 2, end)]
    for name, end in sorted(spellings, key=lambda spelling: -len(spelling[0])):
        for key, value in entries.get(name, ()):
            yield key, value, path[end:]

    # The key may also come from the mappings that YAML's merge key brings in.
    merged = [value for _, value in entries.get("<<", ())]
    for value in merged:
        for source in value.value if isinstance(value, yaml.SequenceNode) else (value,):
            yield from _children(source, path)


@lru_cache(maxsize=32)
def _entries(mapping: Any) -> dict[str, list[tuple[Any, Any]]]:
    """Index a mapping's keys and values by name. Of equal keys, which only JSON in a string can have, the last wins."""
    by_name: dict[str, list[tuple[Any, Any]]] = {}
    for key, value in reversed(mapping.value):
        if isinstance(key, yaml.ScalarNode):
            by_name.setdefault(key.value, []).append((key, value))
    return by_name


@lru_cache(maxsize=1)
def _embedded(text: str) -> Any:
    """Return the node of the JSON in a string, or None.

    The loader in Python is used, because the one in C would overflow its stack on deep nesting.
    """
    try:
        is_json = text.lstrip().startswith(("{", "["))
        return yaml.compose(text.replace("\t", " "), Loader=yaml.BaseLoader) if is_json else None
    except yaml.YAMLError, RecursionError:
        return None


def _in_scalar(text: str, node: Any, offset: int) -> int:
    """Return where a character of a scalar's value is written.

    Indentation and folding change only blanks. So the nth non-blank character of the value is the nth of its source.
    """
    value: str = node.value
    non_blanks_before = min(offset, len(value)) - sum(value.count(blank, 0, offset) for blank in _BLANK)
    spans = _visible_spans(text, node)
    # For an offset that points at a blank, the result is the end of the last non-blank character before it.
    is_gap = value[offset : offset + 1] in _BLANK
    if non_blanks_before < len(spans) and not (is_gap and non_blanks_before):
        return spans[non_blanks_before][0]
    start: int = node.start_mark.index
    return spans[min(non_blanks_before, len(spans)) - 1][1] if spans else start


@lru_cache(maxsize=1)
def _visible_spans(text: str, node: Any) -> list[tuple[int, int]]:
    """Cached, because one string can have thousands of errors."""
    return [character.span() for character in _visible(text, node)]


def _visible(text: str, node: Any) -> Iterator[re.Match[str]]:
    """Yield the source of each character of a scalar that is not blank."""
    properties = _PROPERTIES.match(text, node.start_mark.index)
    start = properties.end() if properties else node.start_mark.index
    end = node.end_mark.index
    # Skip the header line of a block scalar, or the quotes of a quoted one.
    if node.style in ("|", ">"):
        header_end = text.find("\n", start, end)
        start = end if header_end == -1 else header_end + 1
    elif node.style:
        start, end = start + 1, end - 1

    for character in _CHARACTER.get(node.style, _ANY).finditer(text, start, end):
        source = character[0]
        # A numeric escape, such as \x20, may stand for a blank too.
        if source.startswith("\\") and len(source) > 2:
            source = chr(int(source[2:], 16))
        if source not in _BLANK and source[1:] not in _BLANK_ESCAPES:
            yield character
