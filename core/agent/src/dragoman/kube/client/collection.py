"""Lists any collection page by page, and turns lists and watches into one stream of changes."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable
from http import HTTPStatus
from typing import Any, Final, Generic, NamedTuple, TypeVar
from urllib.parse import parse_qsl

import msgspec

from dragoman.aio.clock import Clock
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.kube.client.watch import WatchEvent, watch_query
from dragoman_hookspecs import JsonObject

SYNCED: Final = "SYNCED"
PAGE: Final = 250
"""Objects per page of a list. A page of Nodes takes 3 MB."""
_BATCH: Final = 25
"""Objects of a page that are decoded at once. Decoded, they take five times the memory."""

_FINAL: Final = frozenset({401, 403, 404, 405})
"""Statuses that end a watch: access is denied or the kind is not served."""

T = TypeVar("T")
Emit = Callable[[str, JsonObject], None]


class Page(msgspec.Struct, Generic[T]):
    """One page of a list."""

    metadata: dict[str, Any] = {}
    items: list[T] | None = None

    @property
    def version(self) -> str:
        """The list's resourceVersion."""
        return str(self.metadata.get("resourceVersion", ""))


async def read_all(client: KubeClient, path: str) -> tuple[list[JsonObject], str]:
    """Return all objects of a collection and the list's resourceVersion. Raises like ``KubeClient.get``."""
    items: list[JsonObject] = []
    async for is_first, page in _pages(client, path, Page[JsonObject]):
        if is_first:
            items.clear()
        items += page.items or ()
    return items, page.version


async def _pages(client: KubeClient, path: str, kind: type[Page[T]]) -> AsyncIterator[tuple[bool, Page[T]]]:
    """Yield each page, and whether it is a first one: a list starts over if it expires."""
    path, selectors = _split_query(path)
    query = {"limit": str(PAGE)}
    while True:
        try:
            page = decode(f"list {path}", await client.get(path, selectors | query), kind)
        except ApiError as error:
            if error.status != HTTPStatus.GONE or "continue" not in query:
                raise
            query = {}  # An unpaginated list cannot expire.
            continue
        yield "continue" not in query, page
        if not (token := page.metadata.get("continue")):
            return
        page.items = None  # Or two pages would be in memory.
        query = {"limit": str(PAGE), "continue": str(token)}


async def follow(
    client: KubeClient, clock: Clock, path: str, emit: Emit, drain: Callable[[], Awaitable[object]] | None = None
) -> None:
    """Call ``emit(type, object)`` with ADDED for each existing object, then SYNCED, then each change, until cancelled.

    ``drain`` is awaited every few objects of a list, so that they do not pile up. After a new list only
    differences are emitted; an object deleted meanwhile has only its metadata. Raises ``ApiError`` if access is denied
    or the kind is not served.
    """
    changes = _Changes(client, path, emit, drain)
    await Reflector(
        client, clock, path, position=changes.position, on_event=changes.on_event, resume=True, final=_FINAL
    ).run()


class _Version(NamedTuple):
    uid: str
    resource_version: str


class _Changes:
    """Remembers what was emitted, to turn a new list into events."""

    def __init__(
        self, client: KubeClient, path: str, emit: Emit, drain: Callable[[], Awaitable[object]] | None
    ) -> None:
        self._client = client
        self._path = path
        self._emit = emit
        self._drain = drain
        self._known: dict[tuple[str, str], _Version] = {}
        self._synced = False

    async def position(self) -> Position:
        gone: set[tuple[str, str]] = set()
        async for is_first, page in _pages(self._client, self._path, Page[msgspec.Raw]):
            if is_first:
                gone = set(self._known)
            for count, raw in enumerate(page.items or (), start=1):
                item = read(raw, dict[str, Any])
                gone.discard(_key(item))
                self._update(item)
                if self._drain and count % _BATCH == 0:
                    await self._drain()
        for key in sorted(gone):
            self._forget(key)
        if not self._synced:
            self._synced = True
            self._emit(SYNCED, {})
        path, selectors = _split_query(self._path)
        return path, {**selectors, **watch_query(page.version)}

    def on_event(self, event: WatchEvent) -> None:
        item = read(event.object, dict[str, Any])
        if event.type != "DELETED":
            self._update(item)
        elif self._known.pop(_key(item), None):
            self._emit("DELETED", item)

    def _update(self, item: JsonObject) -> None:
        key, metadata = _key(item), item["metadata"]
        version = _Version(str(metadata.get("uid", "")), str(metadata.get("resourceVersion", "")))
        if key in self._known and self._known[key].uid != version.uid:
            self._forget(key)
        if (known := self._known.get(key)) != version:
            self._known[key] = version
            self._emit("MODIFIED" if known else "ADDED", item)

    def _forget(self, key: tuple[str, str]) -> None:
        (namespace, name), (uid, version) = key, self._known.pop(key)
        metadata = {"name": name, "namespace": namespace, "uid": uid, "resourceVersion": version}
        self._emit("DELETED", {"metadata": metadata})


def _split_query(path: str) -> tuple[str, dict[str, str]]:
    path, _, query = path.partition("?")
    return path.removesuffix("/"), dict(parse_qsl(query))


def _key(item: JsonObject) -> tuple[str, str]:
    metadata = item["metadata"]
    return str(metadata.get("namespace", "")), str(metadata["name"])
