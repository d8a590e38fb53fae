"""The base class of the host view's parts: a subscription to events, a lock, and the reload after lost events."""

from __future__ import annotations

import contextlib
import sys
import threading
from abc import ABC, abstractmethod
from collections.abc import Iterator

from dragoman_kit.netlink import Netlink
from dragoman_kit.netlink._subscription import Event, Subscription


class Part(ABC):
    """A copy of some kernel state. Thread-safe. Reads raise ``OSError`` or ``DumpInterrupted``."""

    def __init__(self, *, follows: bool) -> None:
        self._follows = follows
        self._lock = threading.Lock()
        self._events: Subscription | None = None
        self._valid = False

    def catch_up(self) -> None:
        """Apply the queued events. The next read reloads after an error."""
        with self._lock, contextlib.suppress(OSError):
            self._apply_pending()

    def close(self) -> None:
        """Stop following events, without waiting for a read that hangs in the kernel."""
        self._follows = False
        if self._lock.acquire(timeout=1):
            if self._events:
                self._events.close()
            self._events, self._valid = None, False
            self._lock.release()

    @abstractmethod
    def _subscribe(self) -> Subscription: ...

    @abstractmethod
    def _load(self, netlink: Netlink) -> None:
        """Replace the copy. Events from during the load are applied afterwards."""

    @abstractmethod
    def _apply(self, event: Event) -> bool:
        """Update the copy, or return False if it must be loaded again."""

    @contextlib.contextmanager
    def _current(self, netlink: Netlink) -> Iterator[bool]:
        """Hold the lock on an up-to-date copy. Yield whether it has just been loaded."""
        with self._lock:
            if self._follows and self._events is None:
                with contextlib.suppress(PermissionError):  # every read then loads
                    self._events = self._subscribe()
            self._apply_pending()
            stale = not self._valid
            if stale:
                self._reload(netlink)
            yield stale

    def _reload(self, netlink: Netlink) -> None:
        self._valid = False
        self._load(netlink)
        self._valid = self._events is not None

    def _apply_pending(self) -> None:
        valid, self._valid = self._valid, False
        for event in self._events.pending() if self._events else ():
            valid = valid and event is not None and self._apply(event)
        self._valid = valid


def link_index(message: bytes) -> int:
    """Return the link of a message about a link or an address."""
    return int.from_bytes(message[20:24], sys.byteorder)
