"""DHCP leases of links in pods: acquired at attach, renewed in the background, released at detach.

Each lease is a file, so the next agent continues to renew it. The address has the lease's lifetime in the kernel, so
a pod stops using an expired address even while no agent runs.
"""

import contextlib
import logging
import threading
from pathlib import Path

from dragoman_hookspecs import AttachPending, Netns
from dragoman_kit.host import tags
from dragoman_kit.pod._dhcp import lease_file
from dragoman_kit.pod._dhcp.client import Lease
from dragoman_kit.pod._dhcp.lease_file import LeasedLink
from dragoman_kit.pod._dhcp.renewal import ACQUIRE_SECONDS, Renewal

_MAX_WAITING = 12


class Leases:
    """The leases of one manager, stored in ``folder``. Thread-safe; each lease has a thread that mostly sleeps.

    ``wait`` is how many seconds the first ``acquire`` for a link blocks.
    """

    def __init__(self, folder: Path, logger: logging.Logger, *, wait: float = ACQUIRE_SECONDS) -> None:
        self._folder = folder
        self._logger = logger
        self._wait = wait
        self._lock = threading.Lock()
        self._renewals: dict[Path, Renewal] = {}
        """The running clients, by the path of their lease's file. That path is derived from the link's identity."""
        self._pending: dict[Path, Renewal] = {}
        """Those of the clients for which ``acquire`` has not yet returned successfully."""
        # Limits how many callers wait for a lease, so that a dead DHCP server cannot occupy every hook thread.
        self._waiting = threading.Semaphore(_MAX_WAITING)

    def acquire(self, link: LeasedLink) -> None:
        """Get a lease, put its address and routes on the link, and renew it. Raises ``DeviceError`` or ``OSError``.

        After ``AttachPending`` the client keeps trying until ``release``. Call again to learn whether it has succeeded.
        """
        path = self._path(link.identity)
        if self.pending(link.identity, link.target) is None:
            self.release(link.identity)  # An earlier attach of the link may have left a client or a file.
            self._begin(Renewal(path, link, self._logger))
        renewal = self._pending[path]
        if not renewal.bound.is_set():
            raise AttachPending(renewal.problem)
        del self._pending[path]

    def pending(self, identity: str, target: Netns) -> LeasedLink | None:
        """Return the link if its last ``acquire`` in that namespace raised ``AttachPending`` and can be repeated."""
        renewal = self._pending.get(self._path(identity))
        return renewal.link if renewal and renewal.is_alive() and renewal.link.target == target else None

    def lease(self, identity: str) -> Lease | None:
        """Return a link's latest lease, which may have ended; None if none is known."""
        path = self._path(identity)
        if renewal := self._renewals.get(path):
            return renewal.lease
        with contextlib.suppress(OSError, ValueError):  # ``resume`` reports a damaged file
            return lease_file.read(path).lease
        return None

    def release(self, identity: str, target: Netns | None = None) -> None:
        """Stop the client of a link, and return its lease to the server if the link is still in its pod.

        ``target`` is the pod's namespace, for when the runtime has removed the path under which it was attached.
        """
        path = self._path(identity)
        with self._lock:
            renewal = self._renewals.pop(path, None)
            self._pending.pop(path, None)
        if renewal is None:
            renewal = self._load(path)
        if renewal is not None:
            renewal.release(target)

    def resume(self) -> None:
        """Continue renewing the leases that a previous agent stored. Those of vanished links are deleted when due."""
        for path in self._folder.glob("*.json"):
            if path not in self._renewals and (renewal := self._load(path)):
                self._start(renewal)

    def stop(self) -> None:
        """Stop renewing. The leases stay valid and stored."""
        with self._lock:
            renewals = self._renewals.values()
            self._renewals = {}
        for renewal in renewals:
            renewal.stopped.set()
        for renewal in renewals:
            renewal.join()

    def _begin(self, renewal: Renewal) -> None:
        """Start the client of a new link, and wait for its first lease unless too many callers wait already."""
        renewal.check()
        with self._lock:
            # A concurrent ``resume`` may have started a client for the lease that was just released.
            if previous := self._renewals.get(renewal.path):
                previous.stopped.set()
            self._renewals[renewal.path] = self._pending[renewal.path] = renewal
            renewal.start()

        if self._waiting.acquire(blocking=False):
            renewal.bound.wait(self._wait)
            self._waiting.release()

    def _start(self, renewal: Renewal) -> None:
        with self._lock:
            if self._renewals.setdefault(renewal.path, renewal) is renewal:
                renewal.start()

    def _path(self, identity: str) -> Path:
        return self._folder / f"{tags.digest(identity, 32)}.json"

    def _load(self, path: Path) -> Renewal | None:
        try:
            stored = lease_file.read(path)
        except FileNotFoundError:
            return None
        except (OSError, ValueError) as error:
            self._logger.error("the DHCP lease in %s cannot be read and is not renewed: %r", path, error)  # noqa: TRY400 - no traceback needed
            return None
        return Renewal(
            path, stored.link, self._logger, stored.lease, applied=stored.applied, precedence=stored.precedence
        )
