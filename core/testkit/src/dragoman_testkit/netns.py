"""Private network namespaces for tests: one to be the host, others to be pods. The machine's own is never touched."""

import contextlib
import os
from collections.abc import Iterator

from dragoman_hookspecs import Netns
from dragoman_kit import netns


class Pod:
    """A network namespace that stands for a pod. The namespace and its path exist until ``end`` is called."""

    def __init__(self) -> None:
        self._handle = netns.fresh()
        self.netns: Netns = netns.identify(f"/proc/{os.getpid()}/fd/{self._handle}")

    def end(self) -> None:
        """Release the namespace, as a runtime does when a sandbox stops. Idempotent."""
        if self._handle >= 0:
            os.close(self._handle)
            self._handle = -1

    @contextlib.contextmanager
    def entered(self) -> Iterator[None]:
        """Run the body in this namespace, in the calling thread."""
        with netns.entered(self._handle):
            yield


@contextlib.contextmanager
def pod() -> Iterator[Pod]:
    """Create a network namespace for a pod."""
    created = Pod()
    try:
        yield created
    finally:
        created.end()


@contextlib.contextmanager
def private_host() -> Iterator[None]:
    """Run the body, and the threads that it starts, in a new network namespace that acts as the host."""
    with pod() as host, host.entered():
        yield
