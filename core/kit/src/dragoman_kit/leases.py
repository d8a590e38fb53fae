"""DHCP leases of links in pods: acquired at attach, renewed in the background, released at detach.

Each lease is a file, so the next agent continues to renew it. The address has the lease's lifetime in the kernel, so
a pod stops using an expired address even while no agent runs.
"""

from __future__ import annotations

import contextlib
import dataclasses
import json
import logging
import threading
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DeviceError, Netns, Route
from dragoman_kit import configure, dhcp, files, neighbours, netns, routing, tags
from dragoman_kit.dhcp import Lease, LeaseRefused
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.wire import Entry

ACQUIRE_SECONDS = 10.0
"""How long an attach waits for a server. Many servers ping an address for up to three seconds before offering it."""

_RENEW_SECONDS = 3.0
_MAX_WAITING = 12
_PROTO_DHCP, _ON_LINK = 16, 0x4


@dataclass(frozen=True, slots=True, kw_only=True)
class LeasedLink:
    """A link in a pod that uses DHCP. ``routes`` are its own IPv4 routes, which the kernel drops with the address."""

    identity: str
    target: Netns
    index: int
    client_id: str
    table: int
    routes: Sequence[Entry]
    detect_conflicts: bool
    probe_on: int | None


class Leases:
    """The leases of one manager, stored in ``folder``. Thread-safe; each lease has a thread that mostly sleeps."""

    def __init__(self, folder: Path, logger: logging.Logger) -> None:
        self._folder = folder
        self._logger = logger
        self._lock = threading.Lock()
        self._renewals: dict[Path, _Renewal] = {}
        # A dead server must not occupy every hook thread of the manager.
        self._waiting = threading.Semaphore(_MAX_WAITING)

    def acquire(self, link: LeasedLink) -> None:
        """Get a lease, put its address and routes on the link, and renew it. Raises ``DeviceError`` or ``OSError``."""
        self.release(link.identity)
        renewal = _Renewal(self._path(link.identity), link, None, self._logger)
        if not self._waiting.acquire(blocking=False):
            raise DeviceError(f"{_MAX_WAITING} other links are waiting for a DHCP server; this one is tried again")
        try:
            renewal.refresh()
        except LeaseRefused as error:
            raise DeviceError(str(error)) from None
        finally:
            self._waiting.release()
        self._start(renewal)

    def release(self, identity: str) -> None:
        """Stop renewing a link's lease, and return it to the server if the link is still in its pod."""
        path = self._path(identity)
        with self._lock:
            renewal = self._renewals.pop(path, None)
        if renewal := renewal or self._load(path):
            renewal.release()

    def resume(self) -> None:
        """Continue renewing the leases that a previous agent stored. Those of vanished links are deleted when due."""
        for path in self._folder.glob("*.json"):
            if path not in self._renewals and (renewal := self._load(path)):
                self._start(renewal)

    def stop(self) -> None:
        """Stop renewing. The leases stay valid and stored."""
        with self._lock:
            renewals, self._renewals = self._renewals.values(), {}
        for renewal in renewals:
            renewal.stopped.set()
        for renewal in renewals:
            renewal.join()

    def _start(self, renewal: _Renewal) -> None:
        with self._lock:
            if self._renewals.setdefault(renewal.path, renewal) is renewal:
                renewal.start()

    def _path(self, identity: str) -> Path:
        return self._folder / f"{tags.digest(identity, 32)}.json"

    def _load(self, path: Path) -> _Renewal | None:
        try:
            stored = json.loads(path.read_bytes())
            link = LeasedLink(**stored["link"] | {"target": Netns(**stored["link"]["target"])})
            return _Renewal(path, link, Lease(**stored["lease"]), self._logger)
        except FileNotFoundError:
            return None
        except (OSError, ValueError, KeyError, TypeError) as error:
            self._logger.error("the DHCP lease in %s cannot be read and is not renewed: %r", path, error)  # noqa: TRY400 - no traceback needed
            return None


class _LinkGone(DeviceError):
    """The link or its pod no longer exists."""


class _Renewal(threading.Thread):
    """Keeps one link supplied with a lease."""

    def __init__(self, path: Path, link: LeasedLink, lease: Lease | None, logger: logging.Logger) -> None:
        super().__init__(name="dhcp", daemon=True)
        self.path = path
        self.stopped = threading.Event()
        self._link = link
        self._lease = lease
        self._logger = logger

    def run(self) -> None:
        assert self._lease is not None
        delay = self._lease.renew_at - time.monotonic()
        while not self.stopped.wait(max(delay, 1)):
            try:
                self.refresh()
                delay = self._lease.renew_at - time.monotonic()
            except _LinkGone:
                # An agent that lacks the mount of the namespaces sees every pod as gone.
                if Path(self._link.target.path).parent.exists():
                    files.remove(self.path, durable=False)
                return
            except (OSError, DeviceError, LeaseRefused) as error:
                left = self._lease.expires_at - time.monotonic()
                state = f"expires in {left:.0f} s" if left > 0 else "has ended"
                if not self.stopped.is_set():
                    self._logger.warning("the DHCP lease of %s %s: %s", self._lease.ip, state, error)
                delay = min(abs(left) / 4, 60)

    def refresh(self) -> None:
        """Renew the lease, or get a new one if there is no valid one."""
        old = self._lease
        with self._client() as (inside, link, client):
            if old is None or old.expires_at <= time.monotonic():
                new = self._acquire(link, client)
            else:
                new = self._renew(inside, client, old)
            # A workload that removed a valid address keeps its change.
            held = old is not None and old.address == new.address and time.monotonic() < old.expires_at
            if old is not None and old.address != new.address:
                self._remove_address(inside, old)
                self._logger.warning("DHCP changed the address of a pod's link from %s to %s", old.ip, new.ip)
            if not held or any(entry["address"] == new.ip for entry in inside.addresses(link.index)):
                self._add_address(inside, new)
            self._store(new)
            if not held:
                self._add_routes(inside, new)
                neighbours.announce(self._link.target, link, [new.ip])
                for entry in self._link.routes if old else ():
                    routing.add_route(inside, link.index, entry)

    def release(self) -> None:
        """Stop, notify the server if possible, and delete the file."""
        self.stopped.set()
        if self.is_alive():
            self.join()
        assert self._lease is not None
        with contextlib.suppress(OSError, DeviceError), self._client() as (inside, _, client):
            client.release(self._lease)
            self._remove_address(inside, self._lease)
        files.remove(self.path, durable=False)

    def _acquire(self, link: LinkInfo, client: dhcp.Client) -> Lease:
        lease = client.acquire(ACQUIRE_SECONDS, self._lease.ip if self._lease else None)
        if self._link.detect_conflicts:
            try:
                neighbours.probe(self._link.target, link.index, [lease.ip], host_link=self._link.probe_on)
            except neighbours.AddressConflict:
                client.decline(lease)
                raise
        return lease

    def _renew(self, inside: Netlink, client: dhcp.Client, lease: Lease) -> Lease:
        try:
            return client.renew(lease, _RENEW_SECONDS)
        except LeaseRefused:
            self._store(dataclasses.replace(lease, expires_at=time.monotonic()))
            self._remove_address(inside, lease)
            raise

    @contextlib.contextmanager
    def _client(self) -> Iterator[tuple[Netlink, LinkInfo, dhcp.Client]]:
        if not netns.same(self._link.target):
            raise _LinkGone("the pod ended while its link waited for DHCP")
        with netns.opened(self._link.target) as handle, Netlink.inside(handle) as inside:
            link = inside.link_at(self._link.index)
            if link is None:
                raise _LinkGone("the link vanished while it waited for DHCP")
            if not neighbours.is_ethernet(link):
                raise DeviceError(f"link {link.name} is not Ethernet and cannot use dhcp")
            with netns.entered(handle):
                socket = dhcp.open_socket(link.name)
            with socket:
                # An ipvlan link receives unicast only for addresses that it already has.
                yield inside, link, dhcp.Client(socket, self._link.client_id, link.kind == "ipvlan", self.stopped)

    def _store(self, lease: Lease) -> None:
        self._lease = lease
        stored = {"link": dataclasses.asdict(self._link), "lease": dataclasses.asdict(lease)}
        files.write_atomic(self.path, json.dumps(stored).encode(), durable=False)  # No pod survives a power loss.

    def _add_address(self, inside: Netlink, lease: Lease) -> None:
        # Rounded up, so that the kernel never drops an address that still counts as valid here.
        seconds = min(max(int(lease.expires_at - time.monotonic()), 0) + 2, 0xFFFFFFFF)
        lifetime = {"cacheinfo": {"ifa_preferred": seconds, "ifa_valid": seconds}, "index": self._link.index}
        inside.add_address(configure.address_entry(lease.address) | lifetime, replace=True)

    def _remove_address(self, inside: Netlink, lease: Lease) -> None:
        with contextlib.suppress(OSError):
            inside.delete_address(configure.address_entry(lease.address) | {"index": self._link.index})

    def _add_routes(self, inside: Netlink, lease: Lease) -> None:
        # The server's default route must not take the pod off the cluster network unasked.
        metric = routing.FALLBACK_METRIC + self._link.index
        for destination, gateway in lease.routes:
            route = Route(destination=destination, gateway=gateway or None, metric=metric, table=self._link.table)
            entry = configure.route_entry(route) | {"proto": _PROTO_DHCP, "flags": _ON_LINK if gateway else 0}
            try:
                configure.add_route(inside, self._link.index, entry)
            except OSError as error:
                self._logger.warning("route %s from DHCP server %s is ignored: %s", destination, lease.server, error)
