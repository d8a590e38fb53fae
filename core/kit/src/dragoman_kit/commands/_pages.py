"""Reads a list page by page, and keeps a long one compressed.

As dicts, objects take about seven times the size of their JSON. Those of a page resemble each other, so compressed
they take a small fraction of it. Several plugins can thus go through all claims, which the API server sends only once.
"""

import contextlib
import zlib
from collections.abc import Callable, Iterator, Sequence
from http import HTTPStatus
from typing import Final, overload
from urllib.parse import urlencode

import msgspec

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, ObjectKind
from dragoman_kit.commands.kinds import RESOURCE_SLICES
from dragoman_kit.commands.terminal import status_line
from dragoman_kit.json_access import object_at

_PAGE: Final = 250
_PAGE_OF_SLICES: Final = 50
"""A page of ResourceSlices is smaller, because each slice has up to 128 devices."""
_MAX_UNCOMPRESSED_PAGES: Final = 2


def with_query(path: str, query: JsonObject) -> str:
    """Add parameters to a path that may have some."""
    return path + ("&" if "?" in path else "?") + urlencode(query)


def read_pages[T](cluster: Cluster, kind: ObjectKind, path: str, reduce: Callable[[list[JsonObject]], T]) -> list[T]:
    """Return what ``reduce`` keeps of each page, and show the progress on a terminal."""
    limit = _PAGE_OF_SLICES if kind == RESOURCE_SLICES else _PAGE
    query: JsonObject = {"limit": limit}
    reduced: list[T] = []
    count = 0
    with status_line() as show:
        while True:
            try:
                page = cluster.get(with_query(path, query))
            except ApiRefused as error:
                if error.status != HTTPStatus.GONE or "continue" not in query:
                    raise
                # The continue token expired. An unpaginated list cannot expire.
                query = {"limit": 0}
                reduced = []
                count = 0
                continue

            items, metadata = page.get("items") or [], object_at(page, "metadata")
            count += len(items)
            reduced.append(reduce(items))
            if not (token := metadata.get("continue")):
                return reduced

            del page, items  # Or two pages would be in memory.
            remaining = metadata.get("remainingItemCount")
            show(f"reading {kind.plural}: {count:,}" + (f" of {count + remaining:,}" if remaining else ""))
            query = {"limit": limit, "continue": token}


def read_compressed(cluster: Cluster, kind: ObjectKind, path: str, header: JsonObject) -> Sequence[JsonObject]:
    """Return the objects, each with the keys of ``header``: its ``apiVersion`` and ``kind``."""
    pages = read_pages(cluster, kind, path, lambda items: _Page([body | header for body in items]))
    # A short list is decompressed once, because callers search it again and again.
    return _Pages(pages) if len(pages) > _MAX_UNCOMPRESSED_PAGES else list(_Pages(pages))


class _Page:
    """One page of objects, compressed if possible."""

    def __init__(self, objects: list[JsonObject]) -> None:
        self.count = len(objects)
        self._content: bytes | list[JsonObject] = objects
        with contextlib.suppress(ValueError, RecursionError):  # a claim's parameters can be nested too deeply
            self._content = zlib.compress(msgspec.json.Encoder().encode_lines(objects), level=1)

    def __iter__(self) -> Iterator[JsonObject]:
        """Decode one object at a time. Each then reuses the memory of the last, which is twice as fast."""
        if isinstance(self._content, list):
            return iter(self._content)
        return map(msgspec.json.decode, zlib.decompress(self._content).split(b"\n")[:-1])


class _Pages(Sequence[JsonObject]):
    """The objects of several pages as one sequence, which decompresses a page at a time."""

    def __init__(self, pages: Sequence[_Page]) -> None:
        self._pages = pages

    def __len__(self) -> int:
        return sum(page.count for page in self._pages)

    def __iter__(self) -> Iterator[JsonObject]:
        for page in self._pages:
            yield from page

    def __reversed__(self) -> Iterator[JsonObject]:
        for page in reversed(self._pages):
            yield from reversed(list(page))

    @overload
    def __getitem__(self, index: int) -> JsonObject: ...
    @overload
    def __getitem__(self, index: slice) -> Sequence[JsonObject]: ...
    def __getitem__(self, index: int | slice) -> JsonObject | Sequence[JsonObject]:
        if isinstance(index, slice):
            return list(self)[index]
        position = index + len(self) if index < 0 else index
        for page in self._pages:
            if 0 <= position < page.count:
                return list(page)[position]
            position -= page.count
        raise IndexError(index)
