"""Shares watches of the API server among the controller's plugins: one for each collection, however many follow it.

The first plugin that watches a collection starts its *feed*, and the last one that leaves ends it. Plugins start at
different times and keep different fields, so a feed keeps every object whole, to replay it to a plugin that comes
later. It keeps them compressed, with a few of them as zlib's dictionary, because objects of one kind differ little.
Each plugin decodes its own copy in its own thread. So it may modify the object, and a slow plugin delays no other.

Watches with different selectors have different feeds: a plugin that asks for a few pods must not cause a watch of all.
The exception are collections that some controller reads whole anyway. Each of them has one feed without selectors, and
each plugin's selectors are applied in this process.

Besides Kubernetes' event types there is ``SYNCED``, which says that all objects that exist have been delivered.
"""

import asyncio
import contextlib
import queue
import re
import threading
import zlib
from collections.abc import Awaitable, Callable, Iterator, Mapping
from concurrent.futures import Future
from dataclasses import dataclass, field
from typing import Any, Final

import msgspec

from dragoman.aio.clock import Clock
from dragoman.kube.client.collection import SYNCED, Emit, follow
from dragoman.kube.client.known_objects import Key, key_of
from dragoman.kube.client.pages import split_query
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.retry import persistently
from dragoman.kube.cluster import KubeCluster
from dragoman.kube.stopping import until_stopped
from dragoman_hookspecs import JsonObject

_READ_COMPLETELY: Final = re.compile(
    r"/apis/(dragoman\.dev/\w+/\w+|resource\.k8s\.io/\w+/(resourceslices|resourceclaims|deviceclasses))"
)
"""The collections that some controller reads whole: Dragoman's own kinds, and slices, claims and classes."""
_EQUALITY: Final = re.compile(r"([\w./-]+)==?([\w.-]+)")
"""A selector's term of the form ``key=value`` or ``key==value``."""
_DICTIONARY_BYTES: Final = 16_000
_GOOD_RATIO: Final = 10
"""An object that shrinks less than this is unlike those in the dictionary."""


class _Packed(msgspec.Struct, frozen=True, gc=False):
    """A compressed object."""

    data: bytes
    dictionary: bytes

    @classmethod
    def of(cls, text: bytes, dictionary: bytes) -> _Packed:
        compressor = zlib.compressobj(zdict=dictionary)
        return cls(compressor.compress(text) + compressor.flush(), dictionary)

    def unpack(self) -> JsonObject:
        return msgspec.json.decode(zlib.decompressobj(zdict=self.dictionary).decompress(self.data), type=dict[str, Any])


class _Packer:
    """Compresses the objects of one feed.

    The first object need not be typical: a claim may be unallocated, or another driver's. So the 1st, 2nd, 4th, 8th...
    object that compresses badly joins the dictionary. Each version of the dictionary lives as long as one object needs
    it, and in this way there are only about twenty after a million events.
    """

    def __init__(self) -> None:
        self._dictionary = b""
        self._misfits = 0

    def pack(self, item: JsonObject) -> _Packed:
        text = msgspec.json.encode(item)
        packed = _Packed.of(text, self._dictionary)
        if len(packed.data) * _GOOD_RATIO > len(text):
            self._misfits += 1
            if self._misfits.bit_count() == 1:
                self._dictionary = (self._dictionary + text)[-_DICTIONARY_BYTES:]
        return packed


type _Inbox = queue.SimpleQueue[tuple[str, _Packed] | Future[None] | None]
"""A subscriber's events. If the watch ends, its future follows them, so that the subscriber can raise its error."""


class _Feed:
    """The objects of one watch, and its subscribers. Thread-safe. ``start`` begins the watch."""

    def __init__(self, start: Callable[[Emit], Future[None]]) -> None:
        self._lock = threading.Lock()
        self._inboxes: list[_Inbox] = []
        self._objects: dict[Key, _Packed] = {}
        self._packer = _Packer()
        self._synced: _Packed | None = None
        """The event ``SYNCED``, once it has come, to be replayed after the objects."""
        self.watch = start(self._publish)
        self.watch.add_done_callback(self._end)

    def subscribe(self) -> _Inbox:
        """Return a new inbox, which already has an event for each known object."""
        inbox: _Inbox = queue.SimpleQueue()
        with self._lock:
            if self.watch.done():
                inbox.put(self.watch)
            for packed in self._objects.values():
                inbox.put(("ADDED", packed))
            if self._synced:
                inbox.put((SYNCED, self._synced))
            self._inboxes.append(inbox)
        return inbox

    def unsubscribe(self, inbox: _Inbox) -> bool:
        """Return whether it was the last subscriber."""
        with self._lock:
            self._inboxes.remove(inbox)
            return not self._inboxes

    def _publish(self, type_: str, item: JsonObject) -> None:
        packed = self._packer.pack(item)
        with self._lock:
            if type_ == SYNCED:
                self._synced = packed
            elif type_ == "DELETED":
                self._objects.pop(key_of(item), None)
            else:
                self._objects[key_of(item)] = packed
            for inbox in self._inboxes:
                inbox.put((type_, packed))

    def _end(self, watch: Future[None]) -> None:
        with self._lock:
            self._objects.clear()
            for inbox in self._inboxes:
                inbox.put(watch)


@dataclass(slots=True)
class _Filter:
    """Passes on what a watch with these selectors would show: an object that stops matching counts as deleted."""

    labels: Mapping[str, str]
    driver: str | None
    changed: Emit
    shown: set[Key] = field(default_factory=set)
    """The objects that match at present, and that ``changed`` has been told about."""

    def __call__(self, type_: str, item: JsonObject) -> None:
        if type_ == SYNCED:
            self.changed(type_, item)
            return
        key = key_of(item)
        if type_ != "DELETED" and self._matches(item):
            self.changed("MODIFIED" if key in self.shown else "ADDED", item)
            self.shown.add(key)
        elif key in self.shown:
            self.changed("DELETED", item)
            self.shown.remove(key)

    def _matches(self, item: JsonObject) -> bool:
        has_labels = self.labels.items() <= (item["metadata"].get("labels") or {}).items()  # a test for a subset
        return has_labels and (self.driver is None or item["spec"].get("driver") == self.driver)


class SharingCluster(KubeCluster):
    """The API client that the controller's plugins get. It shares watches, and repeats reads that fail."""

    def __init__(self, client: KubeClient, clock: Clock, loop: asyncio.AbstractEventLoop, *, manager: str) -> None:
        super().__init__(client, clock, loop, manager=manager)
        self._feeds: dict[str, _Feed] = {}
        self._lock = threading.Lock()

    def watch(self, path: str, changed: Emit, stopped: threading.Event) -> None:
        """Follow a collection until ``stopped``; ``changed`` is called in the caller's thread."""
        path, changed = _widen(path, changed)
        with self._subscription(path) as inbox:
            for event in until_stopped(inbox, stopped):
                if isinstance(event, Future):
                    event.result()  # the feed's watch has ended, so raise its error
                else:
                    type_, packed = event
                    changed(type_, packed.unpack())

    async def _read[T](self, send: Callable[[], Awaitable[T]]) -> T:
        """Repeat a read, because a reconcile that needs many of them would start over, and might never finish."""
        return await persistently(send)

    @contextlib.contextmanager
    def _subscription(self, path: str) -> Iterator[_Inbox]:
        def start(emit: Emit) -> Future[None]:
            # A long list pauses for the loop's other work, such as renewing the lease.
            return self._submit(follow(self._client, self._clock, path, emit, lambda: asyncio.sleep(0)))

        with self._lock:
            feed = self._feeds.get(path)
            if feed is None or feed.watch.done():
                feed = _Feed(start)
                self._feeds[path] = feed
            inbox = feed.subscribe()
        try:
            yield inbox
        finally:
            with self._lock:
                was_last = feed.unsubscribe(inbox)
                if was_last and self._feeds.get(path) is feed:
                    self._feeds.pop(path).watch.cancel()


def _widen(path: str, changed: Emit) -> tuple[str, Emit]:
    """Return the path to watch and the callback for it.

    For a collection that is read completely anyway, drop the selectors from the path, and apply them in the callback.
    That works only for equalities on labels and ``spec.driver``. Any other query is left to the server.
    """
    collection, query = split_query(path)
    if not (query and _READ_COMPLETELY.fullmatch(collection)):
        return path, changed
    labels = _equalities(query.pop("labelSelector", ""))
    fields = _equalities(query.pop("fieldSelector", ""))
    if query or labels is None or fields is None:
        return path, changed
    if any(name != "spec.driver" for name in fields):
        return path, changed
    return collection, _Filter(labels, fields.get("spec.driver"), changed)


def _equalities(selector: str) -> dict[str, str] | None:
    """Return the values that a selector requires, or None if it has another kind of term."""
    required: dict[str, str] = {}
    for term in filter(None, selector.split(",")):
        match = _EQUALITY.fullmatch(term)
        if match is None or match[1] in required:
            return None
        required[match[1]] = match[2]
    return required
