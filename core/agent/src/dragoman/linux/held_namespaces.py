"""Keeps the network namespaces of pods alive while devices are in them.

CRI-O removes a namespace before it reports that the sandbox has stopped. The kernel would then delete the virtual
links in it, and nothing could be sent from there any more, such as a DHCP release.
"""

import os
from collections.abc import Hashable

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import step


class HeldNamespaces:
    """Holds namespaces by keeping one file descriptor open for each. A holder is a key, such as a device's."""

    def __init__(self) -> None:
        self._cookies: dict[Hashable, str] = {}
        """The cookie, which identifies a namespace, by holder."""
        self._descriptors: dict[str, int] = {}
        """The open descriptor by cookie."""

    def hold(self, holder: Hashable, namespace: Netns) -> None:
        """Keep the namespace alive. A holder has only one, so an earlier one is released. Raises ``DeviceError``."""
        if self._cookies.get(holder) != namespace.cookie:
            self.release(holder)
        if namespace.cookie not in self._descriptors:
            # ``step`` turns a failure into a ``DeviceError`` with this description.
            with step(f"open the network namespace {namespace.path}"), netns.opened(namespace) as handle:
                self._descriptors[namespace.cookie] = os.dup(handle)
        self._cookies[holder] = namespace.cookie

    def find(self, holder: Hashable) -> Netns | None:
        """Return the holder's namespace, by a path that also works in child processes."""
        if (cookie := self._cookies.get(holder)) is None:
            return None
        # Not os.getpid(): /proc may belong to another PID namespace.
        return Netns(path=f"{os.path.realpath('/proc/self')}/fd/{self._descriptors[cookie]}", cookie=cookie)

    def release(self, holder: Hashable) -> None:
        """Let the kernel destroy the holder's namespace, unless it has other holders."""
        cookie = self._cookies.pop(holder, None)
        if cookie is not None and cookie not in self._cookies.values():
            os.close(self._descriptors.pop(cookie))

    def release_all(self) -> None:
        """Release every namespace."""
        for holder in tuple(self._cookies):
            self.release(holder)
