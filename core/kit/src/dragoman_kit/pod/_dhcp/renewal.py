"""The DHCP client of one link: a thread that gets a lease, renews it, and keeps the pod in line with it.

Each lease is stored in a file, from which the next agent continues. The lease is stored as not *applied* before its
address and routes are added, and as applied afterwards. So the next agent can interpret a missing address or route. If
the lease is not applied, the work was interrupted and is now finished. If it is applied, the pod's workload has removed
the address or route, which stays removed.

If a guest has taken over the link, the lease is only renewed, and nothing is changed in the pod.

The *workload* is whatever runs in the pod; it may change routes itself. ``inside`` is a netlink handle in the pod.
"""

import contextlib
import dataclasses
import logging
import math
import socket
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from dragoman_hookspecs import AddressConflict, DeviceError, Netns, Route
from dragoman_kit import files, netns
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, _configure
from dragoman_kit.pod import _conflicts, _neighbours
from dragoman_kit.pod._attached import guest_mac
from dragoman_kit.pod._dhcp import lease_file
from dragoman_kit.pod._dhcp.client import Acquisition, Client, Lease, LeaseRefused, open_socket
from dragoman_kit.pod._dhcp.lease_file import LeasedLink, StoredLease
from dragoman_kit.pod._routing import changes, leased_default, numbers, routes, withholding
from dragoman_kit.pod._routing.withholding import Precedence

ACQUIRE_SECONDS = 10.0
"""How long one attempt waits for a server. Many servers ping an address for up to three seconds before offering it."""

_RENEW_SECONDS = 3.0
"""How long one attempt to renew a lease waits for an answer."""
_MIN_DELAY, _MAX_DELAY = 1.0, 60.0
"""The bounds of the seconds between a failed attempt and the next."""
_WARNING_INTERVAL = 60.0
_DECLINE_DELAY = 10.0
"""The least seconds to wait after declining an address that another host uses (RFC 2131, section 3.1)."""
_ON_LINK = 0x4
"""RTNH_F_ONLINK: the kernel accepts the route's gateway even if that is outside the link's subnets."""
_LAST_SECONDS = 10.0
"""If a renewal fails this close to the lease's end, the rank of the default route is noted before the route expires."""
_NO_ANSWER = (
    "no DHCP server answered yet; the link stays up and the client keeps trying. A spanning-tree port forwards after "
    "30 to 50 s; if it takes longer, check the cable, the VLAN and the server"
)


class _LinkGone(DeviceError):
    """The link or its pod no longer exists."""


class Renewal(threading.Thread):
    """The thread that keeps one link supplied with a lease.

    ``bound`` is set once the link has its first lease. Until then, ``problem`` says why it has none.
    """

    def __init__(
        self,
        path: Path,
        link: LeasedLink,
        logger: logging.Logger,
        lease: Lease | None = None,
        *,
        applied: bool | None = None,
        precedence: Precedence | None = None,
    ) -> None:
        super().__init__(name="dhcp", daemon=True)
        self.path = path
        self.link = link
        self.lease = lease
        self.problem = _NO_ANSWER
        self.bound = threading.Event()
        self.stopped = threading.Event()
        self._applied = applied
        """Whether the lease's address and routes were put on the link. None in files of earlier releases."""
        self._precedence = precedence
        """How the link's default route ranked among the workload's default routes when the last lease ended.

        The default route of the next lease gets the same rank.
        """
        self._logger = logger
        self._began = time.monotonic()
        self._acquisition: Acquisition | None = None
        """Set while the link has no valid lease and asks for one."""
        self._warned_at = -math.inf
        if lease is not None:
            self.bound.set()

    def check(self) -> None:
        """Raise ``DeviceError`` or ``OSError`` if DHCP can never work on the link."""
        with self._client():  # Opening a client makes all the checks.
            pass

    def run(self) -> None:
        """Work until ``stopped`` is set or the link is gone."""
        # Begin at once if there is no lease, or if applying it was interrupted.
        delay = self._until_due() if self.lease and self._applied is not False else 0
        while not self.stopped.wait(delay):
            try:
                self._refresh()
                delay = self._until_due()
            except _LinkGone:
                # Delete the lease's file only if the folder of the pods' namespaces is there. An agent in which that
                # folder is not mounted sees every pod as gone.
                if Path(self.link.target.path).parent.exists():
                    files.remove(self.path, durable=False)
                return
            except (OSError, DeviceError, LeaseRefused) as error:
                delay = self._failed(error)

    def release(self, target: Netns | None = None) -> None:
        """Stop the thread, release the lease if possible, and delete its file.

        ``target`` replaces the stored path to the pod's namespace if it is the same namespace (it has the same cookie).
        """
        self.stopped.set()
        if self.is_alive():
            self.join()
        if target is not None and target.cookie == self.link.target.cookie:
            self.link = dataclasses.replace(self.link, target=target)
        if lease := self.lease:
            with contextlib.suppress(OSError, DeviceError), self._client() as (inside, _, client):
                # Keep the lease at the server if its address stays in use: the link had this address on the host and
                # gets it back there, or a guest may have migrated to another node with it.
                if lease.ip != self.link.host_ip and not client.is_for_guest:
                    client.release(lease)
                self._remove_address(inside, lease)
        files.remove(self.path, durable=False)

    def _until_due(self) -> float:
        assert self.lease is not None
        return max(min(self.lease.renew_at, self.lease.expires_at) - time.monotonic(), _MIN_DELAY)

    def _failed(self, error: Exception) -> float:
        """Report a failed attempt, and return the seconds until the next."""
        # A timeout does not replace the problem: if a conflict or a refusal came before, that is usually its cause.
        if not isinstance(error, TimeoutError):
            self.problem = f"the DHCP client keeps trying: {getattr(error, 'strerror', None) or error}"

        now = time.monotonic()
        if self._acquisition and isinstance(error, TimeoutError):
            if now - self._warned_at >= _WARNING_INTERVAL:
                self._warned_at = now
                self._warn(error)
            return 0  # The acquisition's backoff spaces the messages, and an offer may still arrive.

        self._warn(error)
        # With a lease, wait a quarter of the distance to its end, so that retries are most frequent around that moment.
        # Without one, wait a thirtieth of the time for which the client has tried, so that retries become rarer.
        delay = abs(self.lease.expires_at - now) / 4 if self.lease else (now - self._began) / 30
        least = _DECLINE_DELAY if isinstance(error, AddressConflict) else _MIN_DELAY
        return min(max(delay, least), _MAX_DELAY)

    def _warn(self, error: Exception) -> None:
        """Log why a lease is not renewed. Before the first lease, the pod's event has the cause."""
        if self.lease is None or self.stopped.is_set():
            return
        left = self.lease.expires_at - time.monotonic()
        state = f"expires in {left:.0f} s" if left > 0 else "has ended"
        self._logger.warning("the DHCP lease of %s %s: %s", self.lease.ip, state, error)

    def _refresh(self) -> None:
        """Renew the lease, get a new one if it has ended, or finish applying it."""
        with self._client() as (inside, link, client):
            old = self.lease
            if old is not None and client.is_for_guest:
                self._renew_for_guest(client, old)
                return

            if old is None or old.expires_at <= time.monotonic():
                new = self._acquire(inside, client, old)
            elif self._applied is False:
                # The lease is valid, but applying it was interrupted. That is finished without asking the server.
                new = old
            else:
                new = self._renew(inside, client, old)

            if old is not None and old.address == new.address and time.monotonic() < old.expires_at:
                self._extend(inside, old, new)
            else:
                self._bind(inside, link, client, new)
        self._acquisition = None
        self.bound.set()

    def _acquire(self, inside: Netlink, client: Client, ended: Lease | None) -> Lease:
        """Ask for a new lease, preferably of the previous address. The first attempt removes the ``ended`` lease."""
        if self._acquisition is None:
            if ended is not None:
                self._end(inside, ended)
            self._acquisition = Acquisition()
        preferred = ended.ip if ended else self.link.host_ip
        return client.acquire(ACQUIRE_SECONDS, preferred, acquisition=self._acquisition)

    def _renew(self, inside: Netlink, client: Client, lease: Lease) -> Lease:
        """Return the extended lease. If the server refuses, take the lease off the link and raise ``LeaseRefused``."""
        try:
            return client.renew(lease, min(_RENEW_SECONDS, lease.expires_at - time.monotonic()))
        except LeaseRefused:
            self._end(inside, lease)
            raise
        except TimeoutError:
            # The kernel may remove the expired address, and its routes, before this thread runs again.
            if lease.expires_at - time.monotonic() < _LAST_SECONDS:
                self._note_precedence(inside, lease)
            raise

    def _note_precedence(self, inside: Netlink, lease: Lease) -> None:
        """Record the rank of the link's default route, unless the kernel has already removed it with the address."""
        precedence = withholding.precedence(inside, self.link.index)
        if self._has_address(inside, lease):
            self._precedence = precedence

    def _has_address(self, inside: Netlink, lease: Lease) -> bool:
        return any(entry["address"] == lease.ip for entry in inside.addresses(self.link.index))

    def _renew_for_guest(self, client: Client, lease: Lease) -> None:
        """Ask for the same address, also after the lease has ended: KubeVirt has given it to the guest for good."""
        self._acquisition = None
        try:
            new = client.renew(lease, _RENEW_SECONDS)
        except LeaseRefused:
            self._store_as_ended(lease)
            raise
        if new.ip != lease.ip:
            self._store_as_ended(lease)
            raise LeaseRefused(f"DHCP server {new.server} assigns {new.ip}, which a running guest cannot take")
        self._store(new, applied=True)

    def _store_as_ended(self, lease: Lease) -> None:
        self._store(dataclasses.replace(lease, expires_at=min(lease.expires_at, time.monotonic())), applied=False)

    def _end(self, inside: Netlink, lease: Lease) -> None:
        """Take a lease's address and routes off the link."""
        if self._applied is not False:
            self._note_precedence(inside, lease)
        # Stored first. After a crash, the next agent would otherwise find a valid lease without its address, and
        # conclude that the workload has removed the address.
        self._store_as_ended(lease)
        self._remove_address(inside, lease)
        # The kernel keeps the routes if the link has another IPv4 address.
        self._remove_routes(inside, keep=[])
        self._update_derived_routes(inside, lease, default=None)

    def _bind(self, inside: Netlink, link: LinkInfo, client: Client, new: Lease) -> None:
        """Put an address on the link that it does not have now."""
        if old := self.lease:
            self._end(inside, old)
        target, probe_on, required = self.link.target, self.link.probe_on, self.link.detect_conflicts
        try:
            if self.link.probes or required:
                account = _conflicts.account_in_hook(target, link, self.link.identity)
                _conflicts.probe(account, [new.address], host_link=probe_on, required=required)
        except AddressConflict:
            client.decline(new)
            raise

        if old and old.address != new.address:
            self._logger.warning("DHCP changed the address of a pod's link from %s to %s", old.address, new.address)
        self._store(new, applied=False)
        self._add_address(inside, new)
        # The claim's routes went with the previous address. After the first lease, the attach adds them itself.
        self._add_routes(inside, new, old, with_claim_routes=old is not None)
        _neighbours.announce(self.link.target, link, [new.ip])
        self._store(new, applied=True)

    def _extend(self, inside: Netlink, old: Lease, new: Lease) -> None:
        """Update the lifetime and the routes of a lease whose address stays the same.

        An address that the workload has removed stays removed. So does a route, unless the server has changed it.
        """
        interrupted = self._applied is False
        if interrupted or self._has_address(inside, new):
            self._add_address(inside, new)
            if interrupted:
                self._add_routes(inside, new, old=None, with_claim_routes=True)
            elif self._applied is None or old.routes != new.routes:
                self._add_routes(inside, new, old, with_claim_routes=False)
        self._store(new, applied=True)

    @contextlib.contextmanager
    def _client(self) -> Iterator[tuple[Netlink, LinkInfo, Client]]:
        """Yield a handle on the pod, the link as it is now, and a client on it. Raises ``_LinkGone``."""
        if not netns.same(self.link.target):
            raise _LinkGone("the pod ended while its link waited for DHCP")
        with netns.opened(self.link.target) as handle, Netlink.inside(handle) as inside:
            link = inside.link_at(self.link.index)
            if link is None:
                raise _LinkGone("the link vanished while it waited for DHCP")
            if not _neighbours.is_ethernet(link):
                raise DeviceError(f"link {link.name} is not Ethernet and cannot use dhcp")

            # KubeVirt makes the link a port of a bridge when a guest takes it over.
            mac = guest_mac(inside.links(), link) if link.master else None
            with netns.entered(handle):
                packets = open_socket(link.name, mac)
            with packets:
                # An ipvlan link receives unicast only for addresses that it already has.
                broadcast = link.kind == "ipvlan"
                client = Client(packets, self.link.client_id, broadcast, self.stopped, link.mtu, self.link.host_name)
                yield inside, link, client

    def _store(self, lease: Lease, *, applied: bool) -> None:
        """Make this the current lease, and write it to the file. A failed write raises only before the first lease."""
        self.lease, self._applied = lease, applied
        if applied:
            self._precedence = None
        stored = StoredLease(link=self.link, lease=lease, applied=applied, precedence=self._precedence)
        try:
            lease_file.write(self.path, stored)
        except OSError as error:
            # A running pod follows its lease even on a full disk. A new pod must wait, because the next agent would not
            # renew a lease that has no file.
            if not self.bound.is_set():
                raise
            self._logger.error("the DHCP lease of %s cannot be stored in %s: %s", lease.ip, self.path, error)  # noqa: TRY400 - no traceback needed

    def _add_address(self, inside: Netlink, lease: Lease) -> None:
        # Two seconds longer than the lease, so that the kernel never drops an address that still counts as valid here.
        # The lifetime is a field of 32 bits.
        seconds = min(max(int(lease.expires_at - time.monotonic()), 0) + 2, 0xFFFFFFFF)
        lifetime = {"cacheinfo": {"ifa_preferred": seconds, "ifa_valid": seconds}, "index": self.link.index}
        inside.add_address(_configure.address_entry(lease.address) | lifetime, replace=True)

    def _remove_address(self, inside: Netlink, lease: Lease) -> None:
        with contextlib.suppress(OSError):
            inside.delete_address(_configure.address_entry(lease.address) | {"index": self.link.index})

    @property
    def _metric(self) -> int:
        # So high that the server's default route does not take the pod off the cluster network unasked.
        return numbers.FALLBACK_METRIC + self.link.index

    def _route_entries(self, lease: Lease) -> list[Entry]:
        return [
            _configure.route_entry(
                Route(destination=to, gateway=via or None, metric=self._metric, table=self.link.table)
            )
            | {"proto": numbers.DHCP, "flags": _ON_LINK if via else 0}
            for to, via in lease.routes
        ]

    def _removed_by_workload(self, inside: Netlink, lease: Lease) -> list[Entry]:
        """Return the routes of an applied lease that the link no longer has."""
        protocols = (numbers.DHCP, numbers.LEASED_DEFAULT)
        present = {_key(entry) for entry in inside.routes(self.link.index) if entry["proto"] in protocols}
        return [entry for entry in self._route_entries(lease) if _key(entry) not in present]

    def _add_routes(self, inside: Netlink, lease: Lease, old: Lease | None, *, with_claim_routes: bool) -> None:
        """Replace the routes from the DHCP server with those of ``lease``.

        Routes of the ``old`` lease that the workload has removed are not added again.

        ``with_claim_routes`` also adds the link's other routes, such as those in the claim's parameters.
        """
        removed = self._removed_by_workload(inside, old) if old and self._applied else []
        wanted = [route for route in self._route_entries(lease) if route not in removed]
        default = next((route for route in wanted if _is_default(route)), None)
        if self.link.default_route:
            # With dhcpDefaultRoute, ``_update_derived_routes`` adds the default route, so it is left out here. A second
            # route to the router would stay when the workload replaces the first.
            wanted = [route for route in wanted if not _is_default(route)]
        self._remove_routes(inside, keep=wanted)

        for entry in wanted:
            with self._logging_failure(entry, lease):
                _configure.add_route(inside, self.link.index, entry)
        if with_claim_routes:
            for entry in self.link.routes:
                with self._logging_failure(entry, lease):
                    routes.add_route(inside, self.link.index, entry, precedence=self._precedence)

        had_router = old is not None and any(to == "0.0.0.0/0" for to, _ in old.routes)
        self._update_derived_routes(inside, lease, default, had_router=had_router)

    @contextlib.contextmanager
    def _logging_failure(self, entry: Entry, lease: Lease) -> Iterator[None]:
        """Log a route that cannot be added, instead of raising."""
        try:
            yield
        except OSError as error:
            route = _configure.describe_route(entry)
            self._logger.warning("route %s cannot be added with DHCP address %s: %s", route, lease.ip, error)

    def _update_derived_routes(
        self, inside: Netlink, lease: Lease, default: Entry | None, *, had_router: bool = False
    ) -> None:
        """Update the routing that is derived from the lease. Failures are only logged.

        That is the route of ``dhcpDefaultRoute``, and what ``changes.follow_lease`` maintains, such as the link's own
        routing table. ``default`` is the lease's default route, if any. ``had_router``: the previous lease had one.
        """
        # The routes that are written in the claim's parameters, as opposed to those inherited from the host.
        written = [entry for entry in self.link.routes if entry["proto"] == numbers.STATIC]
        try:
            if self.link.default_route:
                leased_default.set_default(
                    inside,
                    self.link.index,
                    default,
                    is_preferred=self.link.default_route == "preferred",
                    had_router=had_router,
                    precedence=self._precedence,
                )
            changes.follow_lease(inside, self.link.index, written, lease.ip)
        except OSError as error:
            self._logger.warning("routing cannot follow the DHCP lease of %s: %s", self.link.identity, error)

    def _remove_routes(self, inside: Netlink, *, keep: list[Entry]) -> None:
        """Remove the routes that any lease of this link has brought, except those in ``keep``."""
        kept = set(map(_key, keep))
        for entry in inside.routes(self.link.index):
            origin = (entry["family"], entry["proto"], entry.get("priority"))
            if origin == (socket.AF_INET, numbers.DHCP, self._metric) and _key(entry) not in kept:
                with contextlib.suppress(ProcessLookupError):  # ESRCH: it went with the address meanwhile
                    inside.delete_route(entry | {"flags": entry["flags"] & _ON_LINK})


def _is_default(route: Entry) -> bool:
    return not route["dst_len"]


def _key(route: Entry) -> tuple[object, ...]:
    return route.get("dst"), route["dst_len"], route.get("gateway")
