"""Finds the objects in an informer's cache by something other than their names, such as pods by their node."""

import threading
from collections.abc import Callable, Hashable, Iterable


class Index[K: Hashable, T]:
    """Finds the values of one ``Informer`` by other keys. Pass it in the informer's ``indexes``. Thread-safe.

    ``keys(name, value)`` returns the keys of a cached value, always the same ones; ``name`` is the informer's key.
    After a change, the informer's thread calls each of ``listeners`` with each key that the value had or now has.
    """

    def __init__(self, keys: Callable[[str, T], Iterable[K]]) -> None:
        self.listeners: list[Callable[[K], object]] = []
        self._keys = keys
        self._values: dict[K, dict[str, T]] = {}
        self._lock = threading.Lock()

    def get(self, key: K) -> list[T]:
        """Return the values of a key. Do not modify them."""
        with self._lock:
            return list(self._values.get(key, {}).values())

    def first(self, key: K) -> T | None:
        """Return one value of a key."""
        with self._lock:
            return next(iter(self._values.get(key, {}).values()), None)

    def snapshot(self) -> dict[K, T]:
        """Return one value of each key."""
        with self._lock:
            return {key: next(iter(values.values())) for key, values in self._values.items()}

    def update(self, name: str, old: T | None, new: T | None) -> None:
        """Apply a change of the cache. The informer calls this."""
        before = set() if old is None else set(self._keys(name, old))
        after = set() if new is None else set(self._keys(name, new))

        with self._lock:
            for key in before:
                del self._values[key][name]
                if not self._values[key]:
                    del self._values[key]
            if new is not None:
                for key in after:
                    self._values.setdefault(key, {})[name] = new

        for key in before | after:
            for listener in self.listeners:
                listener(key)
