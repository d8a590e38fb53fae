"""Decides the roles of this node's links whose fixed address can move between running pods.

The reservation alone says who may answer. The agent reports each link's role through ``choose_role``, and a background
queue compares that with the reservation:

    the reservation's holder    the link       the answer    the write
    this lease                  not a standby  active
    this lease, no failover     active         permanent
    this lease                  a standby      active        renews the holder first
    this lease, to hand over    any            standby       removes the holder, once the link is muted
    another lease               any            standby
    none                        active         active        restores the holder, as after a restore of etcd
    none                        muted          active        takes it, after the delay for this pod

Every answer follows a read or a write, never the watch alone. So nothing moves while the API server is away. A node
watches a reservation only while it has such a link.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_addresses._pod import Pod, PodRef
from dragoman_addresses.pool import _failover, _fixed
from dragoman_addresses.pool._pods import find_pod
from dragoman_addresses.pool._reservations import (
    RESERVATIONS,
    SPEC_KEY,
    STATE_KEY,
    Holder,
    Reservation,
    find,
    may_hold,
    random_mac,
    read_reservation,
)
from dragoman_addresses.pool.blocks import holder_label
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_addresses.spec import POOLS, addresses_of, valid_pool
from dragoman_hookspecs import (
    AddressRole,
    AssignedAddresses,
    ChooseRole,
    Cluster,
    Context,
    DragomanError,
    api_path,
)
from dragoman_kit.controllers import Informer, WorkQueue, warn

NO_ROLE_KEY = "cannotStandBy"
"""Set in the state of a holder's lease that gets no role, even if its pool gets ``failoverSeconds`` later."""
_UNREADY_DELAY = 0.4
"""For how many seconds an unready pod leaves a free reservation to the ready ones."""
_SUCCESSOR_DELAY = 2.0
"""For how many seconds all pods leave it to the successor."""
_RETRY_SECONDS = 1.0
_OUTDATED_SECONDS = 30.0
"""The time between two reads of a pool that no longer has a standby's address."""


class _Report(NamedTuple):
    """What the agent last reported about a link."""

    role: AddressRole | None
    works: bool
    pod_name: str
    pod_uid: str


@dataclass(slots=True)
class _Link:
    """A link that has a role. ``answer`` is the role that it should have, once that is known."""

    lease: str
    assigned: AssignedAddresses
    pod_uid: str = ""
    report: _Report | None = None
    answer: AddressRole | None = None
    is_silent: bool = False
    """Whether the link is muted, and the agent has no answer on which it could unmute it."""
    free_since: float | None = None

    @property
    def reservation(self) -> str:
        return str(self.assigned.state[STATE_KEY])


class Roles:
    """The links on this node that have a role, by the ID of their lease. Thread-safe."""

    def __init__(self, context: Context, cluster: Cluster, changed: Callable[[str], None]) -> None:
        """``changed`` wakes the agent for a lease."""
        self._cluster = cluster
        self._driver = context.driver_name
        self._node = context.node_name
        self._label = holder_label(context.driver_name, context.node_name)
        self._changed = changed

        self._lock = threading.Lock()
        self._links: dict[str, _Link] = {}
        self._watches: dict[str, Informer[Reservation]] = {}
        """By the name of the reservation."""
        self._closed = threading.Event()
        self._queue = WorkQueue(self._work, context.logger, workers=8, max_backoff=_RETRY_SECONDS * 2)
        self._is_started = False

    def add(self, lease: str, assigned: AssignedAddresses, pod_uid: str = "") -> None:
        """Decide the role of a lease from now on, unless that is done already for the same addresses."""
        with self._lock:
            known = self._links.get(lease)
            if self._closed.is_set() or (known and known.assigned == assigned):
                return
            self._links[lease] = _Link(lease, assigned, pod_uid)
            self._update_watches()
            if not self._is_started:
                self._is_started = True
                self._queue.start(self._closed)
        self._changed(lease)

    def adopt(self, lease: str, assigned: AssignedAddresses, held: Reservation) -> None:
        """Give a role to a running holder once the controller has marked its reservation for failover."""
        is_guest = bool(held.holders[0].instance)
        can_have_role = SPEC_KEY in assigned.state and NO_ROLE_KEY not in assigned.state and not is_guest
        if can_have_role and lease not in self._links and _failover.read(held) is not None:
            self.add(lease, assigned)

    def remove(self, lease: str) -> None:
        """Stop deciding the role of a lease. Whoever has assigned it gives up its reservation."""
        with self._lock:
            if self._links.pop(lease, None):
                self._update_watches()

    def has_role(self, lease: str) -> bool:
        """Return whether the agent follows the answers for a lease."""
        link = self._links.get(lease)
        return link is not None and bool(link.assigned.role or link.report)

    def pods_of(self, reservation: str, *, except_lease: str) -> list[str]:
        """Return the UIDs of the pods whose links here have a role for a reservation. One may be unknown, and so ""."""
        links = self._links.copy().values()
        return [link.pod_uid for link in links if link.reservation == reservation and link.lease != except_lease]

    def choose(self, request: ChooseRole) -> AddressRole | None:
        """Note the state of a link, and return the role that it should have as far as that is known."""
        role = request.lease.assigned.role if request.lease.assigned else None
        report = _Report(role, request.link_works, request.pod_name, request.pod_uid)
        with self._lock:
            link = self._links.get(request.lease.id)
            if link is None:
                return None

            is_silent = role is AddressRole.STANDBY and link.answer is not AddressRole.ACTIVE
            if report != link.report or is_silent != link.is_silent:
                if role is AddressRole.UNCONFIRMED and link.answer is not AddressRole.STANDBY:
                    link.answer = None  # Only a read that begins from now on confirms it.
                link.report = report
                link.pod_uid = report.pod_uid
                link.is_silent = is_silent
                self._queue.add(link.lease)
            return link.answer

    def close(self) -> None:
        """Stop writing reservations."""
        self._closed.set()
        self._queue.stop()
        with self._lock:
            self._links.clear()
            self._update_watches()

    def _update_watches(self) -> None:
        names = {link.reservation for link in self._links.values()}
        for name in self._watches.keys() - names:
            self._watches.pop(name).stop()
        for name in names - self._watches.keys():
            self._watches[name] = Informer(
                self._cluster,
                api_path(RESERVATIONS, fields={"metadata.name": name}),
                transform=Reservation,
                on_change=self._reservation_changed,
                tolerate=ANY_REFUSAL,
                retry_seconds=_RETRY_SECONDS,
            )
            self._watches[name].start()

    def _reservation_changed(self, name: str, *_: object) -> None:
        for link in self._links.copy().values():
            if link.reservation == name:
                self._queue.add(link.lease)

    def _work(self, lease: str) -> None:
        try:
            if (link := self._links.get(lease)) and (report := link.report):
                self._reconcile(link, report)
        except DragomanError:
            raise
        except Exception as error:  # It would stop the queue, which nothing restarts in an agent.
            raise DragomanError(f"unexpected {error!r}") from error

    def _reconcile(self, link: _Link, report: _Report) -> None:
        stored = read_reservation(self._cluster, link.reservation)
        if stored is None or not stored.holders:
            self._reconcile_free(link, report, stored)
            return

        link.free_since = None
        holder = stored.holders[0]
        if (holder.label, holder.lease) != (self._label, link.lease):
            self._answer(link, report, AddressRole.STANDBY)
        elif _failover.successor(stored) not in ("", report.pod_uid):
            self._answer(link, report, AddressRole.STANDBY)
            if link.is_silent:
                # The link keeps its MAC, so the next new pod needs another.
                self._write(link, stored.without(holder).with_mac(random_mac()))
        elif report.role is AddressRole.STANDBY and link.answer is not AddressRole.ACTIVE:
            # A request that releases it may still be on its way. This write makes that fail.
            self._take(link, report, stored)
        elif report.role in (AddressRole.ACTIVE, None) and not self._fails_over(stored):
            # With a role, a loss of carrier would mute the link, and only a running agent would unmute it.
            self._answer(link, report, AddressRole.PERMANENT)
        else:
            self._answer(link, report, AddressRole.ACTIVE)

    def _reconcile_free(self, link: _Link, report: _Report, stored: Reservation | None) -> None:
        """Take a reservation that has no holder, if the link should have it."""
        free = stored or Reservation({"metadata": {"name": link.reservation}, "spec": link.assigned.state[SPEC_KEY]})
        if free.deleted:  # The watch shows when it is gone.
            return

        successor = _failover.successor(free)
        is_answering = report.role in (AddressRole.ACTIVE, None) and link.answer is not AddressRole.STANDBY
        if is_answering and not successor and may_hold(self._cluster, self._node):
            self._take(link, report, free)
            return

        self._answer(link, report, AddressRole.STANDBY)
        if not (link.is_silent and report.works):
            return

        now = time.monotonic()
        link.free_since = link.free_since or now
        pod = find_pod(self._cluster, free.namespace, report.pod_name)
        if pod is None or pod.uid != report.pod_uid or pod.is_terminating:
            return
        remaining_delay = link.free_since + _delay(pod, successor) - now
        if remaining_delay > 0:
            self._queue.add(link.lease, after=remaining_delay)
        # A reservation that has lost the link's addresses has not kept them from other pods, unless they are fixed.
        elif set(free.addresses) >= set(addresses_of(link.assigned)) or self._is_wanted(free):
            self._take(link, report, free)
        else:
            self._queue.add(link.lease, after=_OUTDATED_SECONDS)
            self._report_outdated(free, report)

    def _report_outdated(self, reservation: Reservation, report: _Report) -> None:
        pod = PodRef(reservation.namespace, report.pod_name, report.pod_uid)
        message = f"this pod's link stays muted, because AddressPool {reservation.pool} no longer has "
        message += f"{reservation.title}; recreate the pod to give it another address"
        warn(self._cluster, pod.reference, "StandbyOutdated", message, component=self._driver)

    def _take(self, link: _Link, report: _Report, reservation: Reservation) -> None:
        holder = Holder(
            node=self._node, lease=link.lease, pod=report.pod_name, pod_uid=report.pod_uid, label=self._label
        )
        taken = _failover.without_successor(reservation).with_holders([holder])
        if self._write(link, taken.with_mac(link.assigned.mac or reservation.mac)):
            link.free_since = None
            self._answer(link, report, AddressRole.ACTIVE)

    def _write(self, link: _Link, reservation: Reservation) -> bool:
        """Store a reservation. If another writer came first, start again and return False."""
        if self._links.get(link.lease) is not link:  # It was released during the read.
            return False
        if reservation.write(self._cluster) is None:
            self._queue.add(link.lease)
            return False
        return True

    def _answer(self, link: _Link, report: _Report, role: AddressRole) -> None:
        with self._lock:
            # After a newer report, the lease is in the queue again.
            if link.answer is role or (role is not AddressRole.STANDBY and link.report is not report):
                return
            link.answer = role
            if role is AddressRole.ACTIVE:
                link.is_silent = False
        self._changed(link.lease)

    def _fails_over(self, reservation: Reservation) -> bool:
        if _failover.read(reservation) is not None:
            return True
        # The controller marks a reservation only once its holder has started.
        pool = valid_pool(find(self._cluster, api_path(POOLS, reservation.pool)))
        return pool is not None and bool(pool.failover_seconds)

    def _is_wanted(self, reservation: Reservation) -> bool:
        pool = valid_pool(find(self._cluster, api_path(POOLS, reservation.pool)))
        return pool is not None and _fixed.is_wanted(reservation, pool)


def _delay(pod: Pod, successor: str) -> float:
    """Return for how many seconds a standby leaves a free reservation to the others."""
    if successor == pod.uid:
        return 0.0
    for_successor = _SUCCESSOR_DELAY if successor else 0.0
    for_ready_pods = 0.0 if pod.ready_status == "True" else _UNREADY_DELAY
    return for_successor + for_ready_pods
