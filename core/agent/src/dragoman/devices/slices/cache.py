"""Caches this node's ResourceSlices as the API server has them, from lists, watch events and our own writes."""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import Any

import msgspec

from dragoman.devices.slices.plan import StoredSlice


class SliceObject(msgspec.Struct):
    """A ResourceSlice as received."""

    metadata: dict[str, Any] | None = None
    spec: dict[str, Any] | None = None

    def stored(self) -> StoredSlice:
        """Convert it for the planner, without the large and unused managedFields."""
        metadata = {key: value for key, value in (self.metadata or {}).items() if key != "managedFields"}
        return StoredSlice(metadata=metadata, spec=self.spec or {})


class SliceList(msgspec.Struct):
    """A list of slices."""

    metadata: dict[str, Any] | None = None
    items: list[SliceObject] | None = None

    @property
    def resource_version(self) -> str:
        """The version to start a watch from."""
        return str((self.metadata or {}).get("resourceVersion") or "")


class SliceCache:
    """The stored slices by name. The response to our own write is never overwritten by an older watch event.

    ``changed(deleted)`` is called for each change by another client.
    """

    def __init__(self, changed: Callable[[bool], None]) -> None:
        self._changed = changed
        self._slices: dict[str, StoredSlice] = {}
        self._deleted: set[str] = set()
        """The UIDs of the slices that we have deleted since the last list. Late events for them are ignored."""
        self._held: dict[str, list[tuple[str, StoredSlice]]] = {}
        """By slice name, the events that have arrived during our write."""

    def all(self) -> Collection[StoredSlice]:
        """Return all cached slices."""
        return tuple(self._slices.values())

    def find(self, name: str) -> StoredSlice | None:
        """Return the slice of this name, if any."""
        return self._slices.get(name)

    def replace(self, listed: SliceList) -> None:
        """Replace the content with a list. No write may be in flight."""
        stored = [item.stored() for item in listed.items or ()]
        self._slices = {slice_.name: slice_ for slice_ in stored}
        self._deleted.clear()

    @contextmanager
    def writing(self, name: str) -> Iterator[None]:
        """Buffer a slice's events during our write, because they can arrive before its response."""
        self._held[name] = []
        try:
            yield
        finally:
            for kind, slice_ in self._held.pop(name):
                self.see(kind, slice_)

    def wrote(self, slice_: StoredSlice) -> None:
        """Record the response to our write."""
        self._slices[slice_.name] = slice_

    def deleted(self, slice_: StoredSlice) -> None:
        """Record our deletion."""
        self._slices.pop(slice_.name, None)
        self._deleted.add(slice_.uid)

    def see(self, kind: str, slice_: StoredSlice) -> None:
        """Apply an ADDED, MODIFIED or DELETED event."""
        held = self._held.get(slice_.name)
        if held is not None:
            held.append((kind, slice_))
            return

        known = self._slices.get(slice_.name)
        if known is not None and known.uid != slice_.uid:
            known = None  # another object of the same name

        if kind == "DELETED":
            if known is not None:
                del self._slices[slice_.name]
                self._changed(True)
        elif slice_.uid not in self._deleted and (known is None or _newer(slice_, known)):
            self._slices[slice_.name] = slice_
            self._changed(False)


def _newer(received: StoredSlice, known: StoredSlice) -> bool:
    new_version, old_version = received.resource_version, known.resource_version
    # Resource versions are comparable numbers, which Kubernetes guarantees since 1.35. If they are not numbers, any
    # other version counts as newer.
    if new_version.isdigit() and old_version.isdigit():
        return int(new_version) > int(old_version)
    return new_version != old_version
