"""Builds JSON values straight from libyaml's events.

PyYAML's loaders first build a node graph with two position objects per scalar, which costs several times the time and
memory of the values themselves. Working on events also enforces the limits before anything is expanded.

An *anchor* (``&a``) names a value, and an *alias* (``*a``) repeats it. Nested aliases let a few lines stand for a huge
document, so the depth and the number of values that aliases add are limited.
"""

import codecs
import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from io import BytesIO
from typing import Any, Final

import yaml
from yaml import AliasEvent, MappingEndEvent, MappingStartEvent, ScalarEvent, SequenceEndEvent

from dragoman_kit.documents import _scalars
from dragoman_kit.documents._errors import DocumentError, type_name

MAX_DEPTH: Final = 256
"""Levels of nesting in YAML, with aliases expanded."""
MAX_ALIASED_VALUES: Final = 5_000_000
"""Values that aliases may add to one input; a string counts once more for every 16 characters."""
_ALIASED_PER_BYTE = 100
"""A small input has a lower limit, so that a few lines cannot keep a command busy for minutes."""
_ALWAYS_ALIASED = 100_000
"""The limit is never lower than this."""

_COLLECTION_TAGS: Final = frozenset({None, "!", f"{_scalars.TAG}map", f"{_scalars.TAG}seq"})
"""The tags that a mapping or a list may have: none, or the standard ones."""
_TOO_DEEP: Final = f"it is nested too deeply: the limit is {MAX_DEPTH} levels"
_UNFINISHED = sentinel("_UNFINISHED")
"""Stands for an anchor whose value is still being read, so that an alias inside that value can be refused."""
_QUOTED_INPUT: Final = re.compile(r"""(?:, but found|(?<=character)|(?<=handle)) (['"]).*\1""")
"""Matches the piece of input that PyYAML quotes in an error if it runs without libyaml. Messages leave that out."""


def documents(data: bytes, schema: _scalars.Schema, progress: Callable[[float], None] | None) -> Iterator[Any]:
    """Yield the documents of UTF-8 YAML. Raises ``DocumentError``."""
    try:
        parser: Any = getattr(yaml, "CBaseLoader", yaml.BaseLoader)(_Input(data, progress))
        max_aliased = min(MAX_ALIASED_VALUES, max(_ALWAYS_ALIASED, _ALIASED_PER_BYTE * len(data)))
        builder = _Builder(parser.get_event, schema, max_aliased)
        for event in iter(parser.get_event, None):
            if isinstance(event, yaml.DocumentStartEvent):
                yield builder.document()
    except yaml.MarkedYAMLError as error:
        raise _syntax_error(error, data) from None
    except yaml.reader.ReaderError as error:
        raise DocumentError(str(error).partition("\n")[0], data.count(b"\n", 0, error.position) + 1) from None
    except RecursionError:
        raise DocumentError(_TOO_DEEP) from None


def _syntax_error(error: yaml.MarkedYAMLError, data: bytes) -> DocumentError:
    problem = _QUOTED_INPUT.sub("", " ".join(filter(None, (error.problem, error.context))))
    if error.problem_mark is None:
        return DocumentError(problem)

    if (mark := data.find(b"\n" + codecs.BOM_UTF8)) >= 0:
        problem = "the line starts with a byte order mark; delete it, or pass the files that were joined one by one"
        return DocumentError(problem, data.count(b"\n", 0, mark) + 2)

    # Find the line of the error. At the end of the input, libyaml points past the last line, which is then used.
    number, line = 0, b""
    for number, line in enumerate(BytesIO(data)):  # noqa: B007 - the last line read is used below
        if number == error.problem_mark.line:
            break

    if line.lstrip(b" ").startswith(b"\t"):
        problem = "a tab is used for indentation; YAML allows only spaces"
    elif line.startswith(b"```"):
        problem = "remove the Markdown code fence"
    elif b"{{" in line:
        problem += "; if this is a template, render it first"
    elif "\N{NO-BREAK SPACE}".encode() in line:
        problem += "; the line contains a no-break space"
    return DocumentError(problem, number + 1)


class _Input(BytesIO):
    """Reports which fraction of the input the parser has read."""

    def __init__(self, data: bytes, progress: Callable[[float], None] | None) -> None:
        super().__init__(data)
        self._size, self._progress = len(data) or 1, progress

    def read(self, size: int | None = -1, /) -> bytes:
        if self._progress is not None:
            self._progress(self.tell() / self._size)
        return super().read(size)


class _Builder:
    """Builds the value of one document after another from a parser's events, and enforces the limits."""

    def __init__(self, next_event: Callable[[], Any], schema: _scalars.Schema, max_aliased: int) -> None:
        self._next = next_event
        # The cache also makes equal strings share memory; a dump repeats most of them.
        self._resolve = lru_cache(maxsize=1 << 16)(schema.resolve)
        self._anchors: dict[str, Any] = {}
        self._measured: dict[int, tuple[int, int, object]] = {}
        """The results of ``_measure`` by the value's ``id``, each with the value itself."""
        self._aliased = 0
        """How many values aliases have added in all documents so far."""
        self._max_aliased = max_aliased

    def document(self) -> Any:
        self._anchors.clear()
        self._measured.clear()
        return self._value(self._next(), depth=0)

    def _value(self, event: Any, depth: int) -> Any:
        """Build the value that begins with ``event``, and remember it if it has an anchor."""
        kind, anchor = type(event), event.anchor
        value: Any
        try:
            if kind is ScalarEvent:
                if event.tag is not None:
                    value = _scalars.tagged(event.tag, event.value)
                else:
                    # A scalar with a style is quoted or a block, and so is always text. The schema types a plain one.
                    value = event.value if event.style else self._resolve(event.value)
            elif kind is AliasEvent:
                return self._alias(anchor, depth)
            else:
                value = self._collection(event, depth + 1)
        except DocumentError:
            raise
        except ValueError as error:
            raise DocumentError(str(error), _line(event)) from None
        if anchor is not None:
            self._anchors[anchor] = value
        return value

    def _collection(self, start: Any, depth: int) -> Any:
        if depth > MAX_DEPTH:
            raise ValueError(_TOO_DEEP)
        if start.tag not in _COLLECTION_TAGS:
            raise _scalars.unsupported()
        if start.anchor is not None:
            self._anchors[start.anchor] = _UNFINISHED
        if type(start) is MappingStartEvent:
            return self._mapping(depth)
        items = []
        while type(event := self._next()) is not SequenceEndEvent:
            items.append(self._value(event, depth))
        return items

    def _mapping(self, depth: int) -> dict[str, Any]:
        """Build a mapping. Its own keys win over those that the merge key ``<<`` brings in."""
        fields: dict[str, Any] = {}
        merged: dict[str, Any] = {}
        key_events: dict[str, Any] = {}
        while type(event := self._next()) is not MappingEndEvent:
            key = self._value(event, depth)
            if type(key) is not str:
                key = _key_text(key, event)
            elif key == "<<" and type(event) is ScalarEvent and not event.style:
                merged |= _merge_sources(self._value(self._next(), depth), event)
                continue
            if key in key_events:
                hint = "; separate documents with ---" if depth == 1 and key in ("apiVersion", "kind") else ""
                raise DocumentError(
                    f"duplicate key {key!r}, first on line {_line(key_events[key])}{hint}", _line(event)
                )
            key_events[key] = event
            fields[key] = self._value(self._next(), depth)
        return merged | fields if merged else fields

    def _alias(self, anchor: str, depth: int) -> Any:
        if anchor not in self._anchors:
            raise ValueError("an alias has no anchor earlier in this document; put text that starts with * in quotes")
        value = self._anchors[anchor]
        if value is _UNFINISHED:
            raise ValueError("an alias refers to a value that contains it")

        count, height = self._measure(value)
        self._aliased += count
        if self._aliased > self._max_aliased:
            raise ValueError(f"aliases expand to more than {self._max_aliased} values")
        if depth + height > MAX_DEPTH:
            raise ValueError(_TOO_DEEP)
        return value

    def _measure(self, value: Any) -> tuple[int, int]:
        """Return the number of values and the levels of nesting in ``value``, visiting shared parts once."""
        if isinstance(value, str):
            return 1 + len(value) // 16, 0
        if not isinstance(value, dict | list):
            return 1, 0

        if id(value) not in self._measured:
            parts = [*value, *value.values()] if isinstance(value, dict) else value
            sizes = list(map(self._measure, parts))
            count = 1 + sum(part_count for part_count, _ in sizes)
            height = 1 + max((part_height for _, part_height in sizes), default=0)
            # Holding on to the value keeps its id from being reused.
            self._measured[id(value)] = count, height, value
        count, height, _ = self._measured[id(value)]
        return count, height


def _key_text(key: Any, event: Any) -> str:
    """Return a number or a boolean as the text of a key, because JSON has no other keys. Raises ``DocumentError``."""
    if isinstance(key, int | float):
        return str(key).lower()
    hint = "; if this is a template, render it first" if isinstance(key, dict) else ""
    raise DocumentError(f"a key is {type_name(key)} where a string is expected{hint}", _line(event))


def _merge_sources(value: Any, event: Any) -> dict[str, Any]:
    """Return what a merge key adds. In a list, earlier mappings win (https://yaml.org/type/merge.html)."""
    merged: dict[str, Any] = {}
    for source in reversed(value) if isinstance(value, list) else (value,):
        if not isinstance(source, dict):
            raise DocumentError(f"<< merges objects, not {type_name(source)}", _line(event))
        merged |= source
    return merged


def _line(event: Any) -> int:
    return int(event.start_mark.line) + 1
