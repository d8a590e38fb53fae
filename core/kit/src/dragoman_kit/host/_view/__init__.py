"""A shared cache of the host's links, addresses and routes, so that the cost of a pod does not grow with the node.

The agent opens this *view* for itself and all plugins, and the kernel's events keep it current.

A read first applies the queued events. The kernel queues an event before it acknowledges the change, so a caller sees
its own changes. Each part has its own socket and is loaded at its first use, and again after it has lost events.

The kernel removes some routes without an event, so a copy of the routes cannot be kept current from events alone. The
default routes are therefore dumped again when they may have changed, and the other routes are only indexed. The route
to the API server is always looked up. ``test_view.py`` compares the view with fresh dumps after random changes.
"""

import contextlib
import fcntl
import os
import threading
from typing import Self
from weakref import WeakKeyDictionary

from dragoman_kit import netns
from dragoman_kit.host._view.addresses import Addresses
from dragoman_kit.host._view.default_routes import DefaultRoutes
from dragoman_kit.host._view.links import Links
from dragoman_kit.host._view.namespaces import Namespaces
from dragoman_kit.host._view.route_index import RouteIndex
from dragoman_kit.host._view.source_rules import SourceRules
from dragoman_kit.netlink import LinkInfo, Netlink

_SIOCGSKNS = 0x894C
"""The ioctl that opens the network namespace of a socket."""
_CATCH_UP_SECONDS = 2.0


class Parts:
    """What is known of one namespace. Unless it ``follows`` events, every read asks the kernel for everything."""

    def __init__(self, *, follows: bool) -> None:
        self.links = Links(follows=follows)
        self.addresses = Addresses(follows=follows)
        self.default_routes = DefaultRoutes(follows=follows)
        self.routes = RouteIndex(follows=follows)
        self.source_rules = SourceRules(follows=follows)
        self.namespaces = Namespaces(follows=follows)
        self.all = (self.links, self.addresses, self.default_routes, self.routes, self.source_rules, self.namespaces)


_open: dict[str, Parts] = {}
"""The open views, by the *cookie* of their namespace, which is its unique ID."""
_namespaces: WeakKeyDictionary[Netlink, str] = WeakKeyDictionary()
"""The cookie of each handle's namespace, which never changes. One reading of the host asks for it five times."""


class HostView:
    """While it is open, this package follows the events of the calling thread's namespace instead of repeating dumps.

    The agent opens one, so plugins need not. It is a context manager, and keeps the namespace alive.
    """

    def __init__(self) -> None:
        self._cookie = netns.own().cookie
        self._parts = _open[self._cookie] = Parts(follows=True)
        self._closed = threading.Event()
        threading.Thread(target=self._keep_up, name="host view", daemon=True).start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self.close()

    def close(self) -> None:
        """Stop following events. Idempotent."""
        self._closed.set()
        if _open.get(self._cookie) is self._parts:
            del _open[self._cookie]
        for part in self._parts.all:
            part.close()

    def _keep_up(self) -> None:
        """Empty the queues between reads, which may be hours apart."""
        while not self._closed.wait(_CATCH_UP_SECONDS):
            for part in self._parts.all:
                part.catch_up()


def of(netlink: Netlink) -> Parts:
    """Return the open view if both the handle and the calling thread are in its namespace.

    Otherwise return parts that cache nothing, and ask the kernel at every read.
    """
    with contextlib.suppress(OSError):
        if _open:
            cookie = netns.own().cookie
            parts = _open.get(cookie)
            if parts and _namespace_of(netlink) == cookie:
                return parts
    return Parts(follows=False)


def host_links(netlink: Netlink) -> list[LinkInfo]:
    """List the host's links like ``Netlink.links``, without reading the veth link of every pod again.

    For those links, a change of carrier can show a second late, and one of the GSO and GRO sizes only with their next
    event. Raises ``OSError``.
    """
    return of(netlink).links.read(netlink)


def _namespace_of(netlink: Netlink) -> str:
    if netlink not in _namespaces:
        handle = fcntl.ioctl(netlink.fileno(), _SIOCGSKNS)
        try:
            _namespaces[netlink] = netns.cookie(handle)
        finally:
            os.close(handle)
    return _namespaces[netlink]
