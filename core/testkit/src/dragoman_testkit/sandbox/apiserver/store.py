"""The fake API server's storage, in the role of etcd: the objects, and the log of changes that watches read."""

import asyncio
import bisect
from collections.abc import Iterable
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver.errors import expired
from dragoman_testkit.sandbox.apiserver.resources import Resource

_LOG = 20_000
"""The most changes that the log keeps."""

type Key = tuple[str, str]
"""Namespace ("" for cluster-wide kinds) and name."""


@dataclass(frozen=True, slots=True)
class Change:
    """One write in the change log."""

    version: int
    resource: Resource
    old: JsonObject | None
    """None for a new object."""
    new: JsonObject
    gone: bool = False
    """Whether the object was removed. ``new`` is then its last form."""


class Store:
    """Objects in memory, for use from one event loop. Stored objects are never changed in place."""

    def __init__(self) -> None:
        self.version = 1000
        """The resource version of the latest change."""
        self.compacted = 0
        """The oldest version from which a watch can start."""
        self._objects: dict[str, dict[Key, JsonObject]] = {}
        self._log: list[Change] = []
        self._waiters: list[asyncio.Future[None]] = []

    def get(self, resource: Resource, key: Key) -> JsonObject | None:
        """Find one object."""
        return self._objects.get(resource.full_name, {}).get(key)

    def all(self, resource: Resource, version: int | None = None) -> Iterable[JsonObject]:
        """List the objects of a kind by namespace and name, now or at an earlier version. Raises like ``since``."""
        if version is not None:
            return self._all_at(resource, version)
        return [obj for _, obj in sorted(self._objects.get(resource.full_name, {}).items())]

    def _all_at(self, resource: Resource, version: int) -> Iterable[JsonObject]:
        """Return the objects as of an earlier version, by undoing the later changes."""
        objects: dict[Key, JsonObject | None] = dict(self._objects.get(resource.full_name, {}))
        for change in reversed(self.since(version)):
            if change.resource == resource:
                objects[key_of(change.new)] = change.old
        return [obj for _, obj in sorted(objects.items()) if obj is not None]

    def put(self, resource: Resource, obj: JsonObject) -> JsonObject:
        """Store an object under the next version and wake the watches."""
        stored = self._stamped(obj)
        objects = self._objects.setdefault(resource.full_name, {})
        old = objects.get(key_of(stored))
        objects[key_of(stored)] = stored
        self._append(Change(self.version, resource, old, stored))
        return stored

    def remove(self, resource: Resource, obj: JsonObject) -> JsonObject:
        """Remove an object; its last form carries the version of the removal."""
        last = self._stamped(obj)
        old = self._objects[resource.full_name].pop(key_of(obj))
        self._append(Change(self.version, resource, old, last, gone=True))
        return last

    def since(self, version: int) -> list[Change]:
        """Return the changes after a version. Raises ``StatusError`` 410 when they are compacted."""
        if version < self.compacted:
            raise expired(version, self.compacted)
        return self._log[bisect.bisect(self._log, version, key=lambda change: change.version) :]

    def compact(self) -> None:
        """Forget the log: watches from an earlier version are refused."""
        self.compacted = self.version
        self._log.clear()

    def replace(self, other: Store) -> None:
        """Take the objects and the version of another store, without its log."""
        self._objects = {kind: dict(objects) for kind, objects in other._objects.items()}
        self.version = other.version
        self.compact()

    async def wait(self, version: int) -> None:
        """Return once there is a change after that version, or on ``wake``."""
        if self.version > version:
            return
        future = asyncio.get_running_loop().create_future()
        self._waiters.append(future)
        try:
            await future
        finally:
            if future in self._waiters:
                self._waiters.remove(future)

    def wake(self) -> None:
        """End every pending ``wait``, so that the callers check their conditions again."""
        waiters, self._waiters = self._waiters, []
        for future in waiters:
            if not future.done():
                future.set_result(None)

    def _stamped(self, obj: JsonObject) -> JsonObject:
        self.version += 1
        return {**obj, "metadata": {**obj["metadata"], "resourceVersion": str(self.version)}}

    def _append(self, change: Change) -> None:
        self._log.append(change)
        if len(self._log) > _LOG:
            # Compact, as etcd does. A watch that is this far behind gets 410.
            del self._log[: _LOG // 2]
            self.compacted = self._log[0].version - 1
        self.wake()


def key_of(obj: JsonObject) -> Key:
    """Return the key of an object."""
    metadata = obj["metadata"]
    return metadata.get("namespace", ""), metadata["name"]
