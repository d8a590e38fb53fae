"""Lists and watches any collection, like client-go's informer."""

from __future__ import annotations

from collections.abc import Callable
from http import HTTPStatus
from typing import Any, Final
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
PAGE: Final = 500
"""Objects per page of a list."""

_FINAL: Final = frozenset({401, 403, 404, 405})
"""Statuses that end a watch: access is denied or the kind is not served."""

Emit = Callable[[str, JsonObject], None]


class Page(msgspec.Struct):
    """One page of a list."""

    metadata: dict[str, Any] = {}
    items: list[JsonObject] | None = None


async def read_all(client: KubeClient, path: str) -> tuple[list[JsonObject], str]:
    """Return all objects of a collection and the list's resourceVersion. Raises like ``KubeClient.get``."""
    items: list[JsonObject] = []
    path, selectors = _split_query(path)
    query = {"limit": str(PAGE)}
    while True:
        try:
            page = decode(f"list {path}", await client.get(path, selectors | query), Page)
        except ApiError as error:
            if error.status != HTTPStatus.GONE or "continue" not in query:
                raise
            # The continue token expired. An unpaginated list cannot expire.
            items, query = [], {}
            continue
        items += page.items or ()
        if not (token := page.metadata.get("continue")):
            return items, str(page.metadata.get("resourceVersion", ""))
        query = {"limit": str(PAGE), "continue": str(token)}


async def follow(client: KubeClient, clock: Clock, path: str, emit: Emit) -> None:
    """Call ``emit(type, object)`` with ADDED for each existing object, then SYNCED, then each change, until cancelled.

    After a reconnect only differences are emitted; an object deleted meanwhile has only its metadata. Raises
    ``ApiError`` if access is denied or the kind is not served.
    """
    changes = _Changes(client, path, emit)
    await Reflector(client, clock, path, position=changes.position, on_event=changes.on_event, final=_FINAL).run()


class _Changes:
    """Remembers what was emitted, to turn a new list into events."""

    def __init__(self, client: KubeClient, path: str, emit: Emit) -> None:
        self._client = client
        self._path = path
        self._emit = emit
        self._known: dict[tuple[str, str], dict[str, str]] = {}
        self._synced = False

    async def position(self) -> Position:
        items, version = await read_all(self._client, self._path)
        gone = dict(self._known)
        for item in items:
            gone.pop(_key(item), None)
            self._observe("MODIFIED" if _key(item) in self._known else "ADDED", item)
        for metadata in gone.values():
            self._observe("DELETED", {"metadata": metadata})
        if not self._synced:
            self._synced = True
            self._emit(SYNCED, {})
        path, selectors = _split_query(self._path)
        return path, {**selectors, **watch_query(version)}

    def on_event(self, event: WatchEvent) -> None:
        self._observe(event.type, read(event.object, dict[str, Any]))

    def _observe(self, type_: str, item: JsonObject) -> None:
        key, metadata = _key(item), item["metadata"]
        if type_ == "DELETED":
            if self._known.pop(key, None) is not None:
                self._emit(type_, item)
            return
        known = self._known.get(key)
        stub = {name: str(metadata.get(name, "")) for name in ("name", "namespace", "uid", "resourceVersion")}
        if known is not None and known["uid"] != stub["uid"]:
            self._emit("DELETED", {"metadata": known})
            known = None
        if known is None or known["resourceVersion"] != stub["resourceVersion"]:
            self._known[key] = stub
            self._emit("ADDED" if known is None else "MODIFIED", item)


def _split_query(path: str) -> tuple[str, dict[str, str]]:
    path, _, query = path.partition("?")
    return path.removesuffix("/"), dict(parse_qsl(query))


def _key(item: JsonObject) -> tuple[str, str]:
    metadata = item["metadata"]
    return str(metadata.get("namespace", "")), str(metadata["name"])
