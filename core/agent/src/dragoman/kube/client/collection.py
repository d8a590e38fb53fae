"""Follows any collection of API objects, and turns its lists and watches into one stream of changes.

This is what ``Cluster.watch`` gives to plugins. ``Reflector`` runs the requests. When it has to list again, the list is
compared with the versions already emitted, so the caller sees only what has changed.
"""

from collections.abc import Awaitable, Callable
from typing import Any, Final

import msgspec

from dragoman.aio.clock import Clock
from dragoman.kube.client.decoding import read
from dragoman.kube.client.known_objects import Key, KnownObjects, Version, key_of, split_key
from dragoman.kube.client.pages import Page, read_pages, split_query
from dragoman.kube.client.reflector import Position, Reflector
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.watch import WatchEvent, watch_query
from dragoman_hookspecs import JsonObject

SYNCED: Final = "SYNCED"
"""The type of our own event, which says that all existing objects have been emitted."""
_BATCH: Final = 25
"""Objects of a list that are emitted before waiting for the caller to process them. Decoded objects take five times the
memory of their JSON, so they must not pile up."""

_FINAL: Final = frozenset({401, 403, 404, 405})
"""Statuses that end a watch: access is denied or the kind is not served."""

type Emit = Callable[[str, JsonObject], None]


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
        client,
        clock,
        split_query(path)[0],  # The collection's name in the log, without the selectors, which can be very long.
        position=changes.list_and_emit,
        on_event=changes.on_event,
        can_resume=changes.known.can_resume,
        size=lambda: len(changes.known.versions),
        final=_FINAL,
    ).run()


class _Changes:
    """Remembers what was emitted, to turn a new list into events.

    ``known`` has the emitted versions. It also gets every list and event (``check_listed``, ``note_*``), from which it
    notices a restore of etcd.
    """

    def __init__(
        self, client: KubeClient, path: str, emit: Emit, drain: Callable[[], Awaitable[object]] | None
    ) -> None:
        self._client = client
        self._path = path
        self._emit = emit
        self._drain = drain
        self.known = KnownObjects(client, path)
        self._synced = False

    async def list_and_emit(self) -> Position:
        """List the collection, emit what differs from the known versions, and return where the watch begins."""
        gone: set[Key] = set()
        async for is_first, page in read_pages(self._client, self._path, Page[msgspec.Raw]):
            if is_first:  # There is another first page if the list expires and starts over.
                gone = set(self.known.versions)
            for count, raw in enumerate(page.items or (), start=1):
                item = read(raw, dict[str, Any])
                key, version = key_of(item), Version.of(item)
                gone.discard(key)
                self.known.check_listed(key, version)
                self._update(item, version)
                if self._drain and count % _BATCH == 0:
                    await self._drain()

        for key in sorted(gone):
            self._forget(key)
        self.known.note_list(page.version)
        if not self._synced:
            self._synced = True
            self._emit(SYNCED, {})

        path, selectors = split_query(self._path)
        return path, {**selectors, **watch_query(page.version)}

    def on_event(self, event: WatchEvent) -> None:
        item = read(event.object, dict[str, Any])
        if event.type != "DELETED":
            self._update(item, Version.of(item))
        elif self.known.versions.pop(key_of(item), None):
            self._emit("DELETED", item)
        self.known.note_event(event.type, item)

    def _update(self, item: JsonObject, version: Version) -> None:
        key, versions = key_of(item), self.known.versions
        # An object with another UID was deleted and recreated, so emit both.
        if key in versions and versions[key].uid != version.uid:
            self._forget(key)
        if (previous := versions.get(key)) != version:
            versions[key] = version
            self._emit("MODIFIED" if previous else "ADDED", item)

    def _forget(self, key: Key) -> None:
        version = self.known.versions.pop(key)
        namespace, name = split_key(key)
        metadata = {
            "name": name,
            "namespace": namespace,
            "uid": version.uid,
            "resourceVersion": version.resource_version,
        }
        self._emit("DELETED", {"metadata": metadata})
