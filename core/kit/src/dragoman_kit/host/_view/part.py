"""The base class of the parts of the *host view*, a cache of the host's links, addresses and routes.

A part loads its copy with a netlink dump, and then keeps it current from the kernel's events. If events were lost, or a
subclass cannot apply one, the next read loads the copy again.
"""

import contextlib
import sys
import threading
from abc import ABC, abstractmethod
from collections.abc import Iterator

from dragoman_kit.netlink import Netlink
from dragoman_kit.netlink._subscription import Event, Subscription


class Part(ABC):
    """A copy of some kernel state. Thread-safe. Reads raise ``OSError`` or ``DumpInterrupted``.

    With ``follows=False``, it subscribes to no events, and so loads its copy at every read.
    """

    def __init__(self, *, follows: bool) -> None:
        self._follows = follows
        self._lock = threading.Lock()
        self._events: Subscription | None = None
        self._valid = False
        """Whether the copy is loaded and has had all events since."""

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
            self._events = None
            self._valid = False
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
        valid = self._valid
        self._valid = False  # It stays so if an exception interrupts the loop.
        events = self._events.pending() if self._events else ()
        # The queue is emptied even once the copy is invalid.
        for event in events:
            if event is None:  # Some events were lost.
                valid = False
            elif valid:
                valid = self._apply(event)
        self._valid = valid


def link_index(message: bytes) -> int:
    """Return the link of a message about a link or an address."""
    return int.from_bytes(message[20:24], sys.byteorder)  # the same offset in ifinfomsg and ifaddrmsg
