"""Listens to rtnetlink in the pods with a source check, so that its rules can follow their links and addresses."""

import contextlib
import select
import threading
from collections.abc import Callable, Collection
from typing import Final

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Rtnl

_GROUPS: Final = 0x1 | 0x10 | 0x100  # links, IPv4 and IPv6 addresses (rtnetlink.h)
_STOP_SECONDS: Final = 1.0


class Watcher:
    """One thread that polls a netlink socket in each watched namespace, and calls ``on_change(key)``. Thread-safe.

    A socket keeps its namespace alive, so the caller removes a key when its link leaves.
    """

    def __init__(self, on_change: Callable[[str], object]) -> None:
        self._on_change = on_change
        self._lock = threading.Lock()
        self._sockets: dict[str, Rtnl] = {}
        self._poll = select.epoll()

    def start(self, stopped: threading.Event) -> None:
        """Watch in the background."""
        threading.Thread(target=self._run, args=(stopped,), name="source check", daemon=True).start()

    def add(self, key: str, namespace: Netns) -> None:
        """Watch a namespace, unless that is done. Raises ``FileNotFoundError`` once it is gone."""
        with self._lock:
            if key not in self._sockets and not self._poll.closed:
                with netns.opened(namespace) as handle, netns.entered(handle):
                    self._sockets[key] = Rtnl(_GROUPS)
                self._poll.register(self._sockets[key], select.EPOLLIN)

    def remove(self, keys: Collection[str]) -> None:
        """Stop watching the namespaces of these keys."""
        with self._lock:
            for events in filter(None, (self._sockets.pop(key, None) for key in keys)):
                with contextlib.suppress(ValueError):  # the thread has ended
                    self._poll.unregister(events)
                events.close()

    def _run(self, stopped: threading.Event) -> None:
        while not stopped.is_set():
            ready = dict(self._poll.poll(_STOP_SECONDS))
            with self._lock:
                changed = [key for key, events in self._sockets.items() if events.fileno() in ready and events.drain()]
            for key in changed:
                self._on_change(key)
        with self._lock:
            self._poll.close()
