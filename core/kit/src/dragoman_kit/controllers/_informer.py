"""A cache of one collection of Kubernetes objects, such as all pods, kept current by ``Cluster.watch``."""

import sys
import threading
from collections.abc import Callable, Container, Sequence
from http import HTTPStatus
from typing import Any

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject
from dragoman_kit.controllers._index import Index


class Informer[T]:
    """Caches what ``transform`` returns for each object, by ``name`` or ``namespace/name``. Thread-safe.

    ``transform`` picks the fields in use, or returns None to leave the object out. ``on_change(key, old, new)`` is
    called for each key after the first list, then whenever a cached value changes; None means absent. Both run in the
    informer's thread. Of several ``paths``, such as the versions of a kind, the first that is served is watched.
    ``indexes`` are updated in order, before ``on_change`` is called.

    While the API server answers with a status in ``tolerate``, such as 404 for a missing CRD, ``refusal`` is set, the
    cache keeps its content, and the informer tries again every ``retry_seconds``. ``on_refusal`` is called when that
    begins or the status changes. An ``optional`` informer is not waited for in this state. Any other failure becomes
    ``error`` and stops the informer. ``synced`` is set once the cache has held a complete list.
    """

    def __init__(
        self,
        cluster: Cluster,
        *paths: str,
        transform: Callable[[JsonObject], T | None],
        on_change: Callable[[str, T | None, T | None], object] = lambda *_: None,
        tolerate: Container[int] = (),
        on_refusal: Callable[[ApiRefused], object] = lambda _: None,
        retry_seconds: float = 10.0,
        optional: bool = False,
        indexes: Sequence[Index[Any, T]] = (),
    ) -> None:
        if not paths:
            raise TypeError("an Informer needs the path of a collection")
        self.paths = paths
        self.synced = False
        self.refusal: ApiRefused | None = None
        self.error: BaseException | None = None
        self._cluster = cluster
        self._transform = transform
        self._on_change = on_change
        self._tolerate = tolerate
        self._on_refusal = on_refusal
        self._retry_seconds = retry_seconds
        self._optional = optional
        self._indexes = indexes
        self._items: dict[str, T] = {}
        self._listing: dict[str, T] | None = None
        """The list that is being read. It replaces the cache at once, so nobody acts on half a list."""
        self._ready = threading.Event()
        self._stopped = threading.Event()

    def get(self, key: str) -> T | None:
        """Return one cached value. Do not modify it."""
        return self._items.get(key)

    def snapshot(self) -> dict[str, T]:
        """Return all cached values by key. Do not modify them."""
        return self._items.copy()

    def start(self) -> None:
        """Watch in the background."""
        threading.Thread(target=self._run, name=f"informer {self.paths[0]}", daemon=True).start()

    def stop(self) -> None:
        """Stop without waiting. An informer cannot be started again."""
        self._stopped.set()

    def wait(self, timeout: float) -> bool:
        """Wait up to ``timeout`` seconds for the first complete list, and return whether it has arrived.

        For an ``optional`` informer, a tolerated refusal counts as that. Raises ``error`` if the informer has failed.
        """
        ready = self._ready.wait(timeout)
        if self.error:
            raise self.error
        return ready

    def _run(self) -> None:
        try:
            while not self._stopped.is_set():
                try:
                    self._watch()
                except ApiRefused as refusal:
                    self._refused(refusal)
                self._stopped.wait(self._retry_seconds)
        except BaseException as error:  # noqa: BLE001 - raised again by wait and run
            self.error = error
            self._ready.set()

    def _watch(self) -> None:
        for path in self.paths:
            self._listing = {}
            try:
                self._cluster.watch(path, self._apply, self._stopped)
            except ApiRefused as refusal:
                if refusal.status != HTTPStatus.NOT_FOUND or path == self.paths[-1]:
                    raise
            else:
                return

    def _refused(self, refusal: ApiRefused) -> None:
        if refusal.status not in self._tolerate:
            raise refusal
        previous, self.refusal = self.refusal, refusal
        if previous is None or previous.status != refusal.status:
            self._on_refusal(refusal)
        if self._optional:
            self._ready.set()

    def _apply(self, type_: str, body: JsonObject) -> None:
        """Handle one event of the watch. The objects of the first list come as events too, and then ``SYNCED``."""
        if type_ == "SYNCED":
            self._replace()
            return

        # Several informers cache the same objects, and so can share their keys.
        key = sys.intern("/".join(filter(None, (body["metadata"].get("namespace"), body["metadata"]["name"]))))
        items = self._items if self._listing is None else self._listing
        old = items.get(key)
        new = None if type_ == "DELETED" else self._transform(body)
        if new is None:
            items.pop(key, None)
        else:
            items[key] = new

        if self._listing is None and new != old:
            self._changed(key, old, new)

    def _replace(self) -> None:
        """Make the list that has been read the cache, and report every key of the old and the new one."""
        old, new = self._items, self._listing or {}
        self._items = new
        self._listing = None
        self.refusal = None
        self.synced = True
        for key in old | new:
            self._changed(key, old.get(key), new.get(key))
        self._ready.set()

    def _changed(self, key: str, old: T | None, new: T | None) -> None:
        for index in self._indexes:
            index.update(key, old, new)
        self._on_change(key, old, new)
