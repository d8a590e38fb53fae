"""Assigns and releases the addresses of one node's devices.

An ordinary device gets addresses from the node's blocks (``NodeAllocator``). One that must keep them beyond its pod
gets those of a reservation (``StableAddresses``).
"""

import contextlib
import functools
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace

from dragoman_addresses.model import _fixed
from dragoman_addresses.model._identity import Identity, identify
from dragoman_addresses.model._pods import StartingPods
from dragoman_addresses.model._reservations import DAEMON_SET, MACHINE_INSTANCE, STATE_KEY, read_reservation
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import Pool, StoredPool, addresses_of, drawn_of
from dragoman_addresses.model.whereabouts._ip_pools import IpPoolReader, container_id
from dragoman_addresses.model.whereabouts._records import Whereabouts
from dragoman_addresses.pool import _admission, _groups, _known, _network_routes
from dragoman_addresses.pool._taken import TakenAddresses
from dragoman_addresses.pool._waiting import (
    AddressHeld,
    AddressUnavailable,
    AgentView,
    Exhausted,
    Waiters,
    held_message,
)
from dragoman_addresses.pool._warning_checks import WarningChecks
from dragoman_addresses.pool.blocks._maintenance import Maintenance
from dragoman_addresses.pool.blocks._requested import requested
from dragoman_addresses.pool.blocks.allocator import NodeAllocator
from dragoman_addresses.pool.blocks.cache import PoolCache
from dragoman_addresses.pool.reservations import _ipam_claims
from dragoman_addresses.pool.reservations._choices import Choices
from dragoman_addresses.pool.reservations._fixed_links import FixedLinks
from dragoman_addresses.pool.reservations._full_pool import FullPools
from dragoman_addresses.pool.reservations._guests import GuestLink
from dragoman_addresses.pool.reservations._reconciler import Reconciler
from dragoman_addresses.pool.reservations._stable import CrdOutdated, StableAddresses, setup_advice
from dragoman_addresses.pool.reservations._standbys import Standbys
from dragoman_hookspecs import (
    AddressLease,
    AssignAddresses,
    AssignedAddresses,
    AttachPending,
    Cluster,
    Context,
    DeviceError,
    RecoverAddresses,
)
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_SHUTDOWN_WAIT = 27.0
"""How long a claim waits for the addresses of a node that is shut down. Kubernetes deletes the pods of such nodes every
20 s, and the agent abandons an assignment after 30 s."""
_LOCK_TIMEOUT = 15.0
"""How long a claim waits for the session's lock.

If a request hangs while holding it, other claims fail with an error before the agent has to abandon their calls.
"""


class Session:
    """The provider's state between recovery and stop. A node that uses no pool opens no watch."""

    def __init__(
        self, context: Context, cluster: Cluster, known: RecoverAddresses, idle: float, taken: TakenAddresses
    ) -> None:
        answers = {lease.id: lease.assigned for lease in known.leases if lease.assigned}
        # Leave out stable addresses, whose state names a reservation. They are not in the node's blocks.
        leases = {lease: addresses_of(answer) for lease, answer in answers.items() if STATE_KEY not in answer.state}

        self._taken = taken
        self._context = context
        self._cluster = cluster
        self._driver = context.driver_name
        self._sources = {lease.id: lease.source for lease in known.leases if lease.id in leases}
        """The pool of each lease."""
        self._assigned = answers
        """The addresses of each lease, including the stable ones."""

        ip_pools = IpPoolReader(cluster, container_id(context.driver_name, context.node_name))
        self.reconciler = Reconciler(context, cluster, known)
        self._stable = StableAddresses(context, cluster, ip_pools, self.reconciler)
        self._pods = StartingPods(cluster)
        self._standbys = Standbys(cluster, context.node_name, self._pods, self._stable, self.reconciler)
        self._warning_checks = WarningChecks(context.logger)

        self._lock = threading.Lock()
        self._asking = threading.Lock()
        """Held by the one claim that is asking other nodes to return blocks."""
        self._closed = threading.Event()
        self._waiters = Waiters(self._closed)
        self._wakeup = threading.Event()
        """Set to make the background thread run a maintenance pass."""

        self._blocks = NodeBlocks(cluster, context.node_name, context.driver_name)
        self._full_pools = FullPools(cluster, self._blocks)
        self._allocator = NodeAllocator(self._blocks, leases, time.monotonic, known.unrecorded)
        self._cache = PoolCache(cluster, self._blocks, self._wakeup.set)
        self._fixed_links = FixedLinks(
            cluster=cluster,
            driver=self._driver,
            warnings=self._warning_checks,
            read_pool=self._cache.pool,
            is_leased=self.reconciler.has_lease,
            is_assigned=self._assigned.__contains__,
        )
        self._whereabouts = Whereabouts(
            cluster, context.node_name, context.driver_name, time.monotonic, ip_pools, self._wakeup.set
        )
        self.maintenance = Maintenance(
            context=context,
            cluster=cluster,
            blocks=self._blocks,
            allocator=self._allocator,
            cache=self._cache,
            whereabouts=self._whereabouts,
            taken=taken,
            pools_in_use=lambda: self._sources.copy().values(),
            unrecorded=known.unrecorded,
            lock=self._lock,
            closed=self._closed,
            wakeup=self._wakeup,
            idle_seconds=idle,
        )

        if leases:
            self._wakeup.set()
        threading.Thread(target=self.maintenance.run, name="dragoman address blocks", daemon=True).start()

    def assign(self, request: AssignAddresses, timeout: float) -> AssignedAddresses:
        """Assign a device's addresses. For a guest, also queue a check that warns if it may not keep them."""
        # An error in this lookup must fail the claim: a guest taken for an ordinary pod would lose its addresses.
        guest = GuestLink.find(self._context, self._cluster, self._pods, request)
        try:
            assigned = self._wait_for_addresses(request, guest, timeout)
        except Exhausted as error:
            raise AddressUnavailable(self._full_pools.message(error) + self._taken.note(error.pool)) from error
        except AddressHeld as error:
            node, namespace = self._context.node_name, request.allocation.claim_namespace
            view = AgentView(cluster=self._cluster, driver=self._driver, own_node=node, namespace=namespace)
            raise AddressUnavailable(held_message(error, request, view, self._cache.pool)) from error
        if guest and guest.is_migration_target and not request.allocation.network:
            # A guest that was started under Multus has no reservation to share, and would answer for its own address.
            assigned = replace(assigned, skips_probe=True)
        self._assigned[request.lease.id] = assigned
        if guest and request.lease.assigned is None:
            self._warning_checks.add(request, functools.partial(guest.warn_unless_kept, assigned))
        return assigned

    def reassign(self, request: AssignAddresses) -> AssignedAddresses:
        """Exchange a lease's drawn addresses that other machines have, and follow an edit of the pool."""
        lease, former = request.lease, request.lease.assigned
        assert former is not None
        if former.is_muted:  # It has the addresses of its reservation's holder.
            return former
        if request.taken:
            # Releases before 0.1.10 did not mark ordinary addresses as drawn.
            drawn = former.drawn or (() if STATE_KEY in former.state else former.addresses)
            numbers = set(map(ipset.number, drawn))
            taken = {address: mac for address, mac in request.taken.items() if ipset.number(address) in numbers}
            if not taken:
                return former
            self._taken.add(self._cache.pool(lease.source, request.allocation.claim_namespace), taken)
            self._wakeup.set()

        # Do not wait for an address: the runtime may start no other pod meanwhile, and the agent retries anyway.
        try:
            return self.assign(request, timeout=0)
        except AddressUnavailable as busy:
            raise AttachPending(str(busy)) from busy

    def _wait_for_addresses(
        self, request: AssignAddresses, guest: GuestLink | None, timeout: float
    ) -> AssignedAddresses:
        """Try to assign for ``timeout`` seconds, or longer if a node that is shut down has suitable addresses."""
        # These lookups ask the API server, so they run only when needed, and once for all attempts.
        identity = functools.cache(lambda: identify(self._cluster, self._pods, request, self._driver))
        all_pools = functools.cache(self._cache.all_pools)
        labels = functools.cache(lambda: _groups.node_labels(self._cluster, self._context.node_name))
        attempt = functools.partial(self._assign, request, identity, guest, all_pools, labels)

        deadline = time.monotonic() + _SHUTDOWN_WAIT
        try:
            return self._waiters.retry(attempt, timeout)
        except AddressUnavailable as busy:
            may_wait = bool(timeout)
            if may_wait and self._blocks.are_about_to_be_freed(busy.candidates):
                return self._waiters.retry(attempt, deadline - time.monotonic())
            raise
        finally:
            self._wakeup.set()

    def _assign(
        self,
        request: AssignAddresses,
        identity: Callable[[], Identity | None],
        guest: GuestLink | None,
        all_pools: Callable[[], list[StoredPool]],
        labels: Callable[[], Mapping[str, str]],
    ) -> AssignedAddresses:
        """Make one attempt. If the pool is exhausted, ask other nodes to return their free addresses."""
        with self._locked():
            self._cache.refresh()
        pool = self._cache.pool(request.lease.source, request.allocation.claim_namespace, all_pools)
        if pool.refusal and not request.was_prepared:
            raise DeviceError(f"{pool.title} cannot be used: {pool.refusal.message}")
        _admission.check_labels(self._cluster, request, pool)
        _admission.check_version(request, pool)
        _admission.check_retired(request, pool, all_pools)
        _fixed.check_static(request, pool)
        if pool.renamed:  # The name of its layer 2 network has changed, and its old blocks do not count on the new one.
            raise AddressUnavailable(
                f"the network of {pool.title} was changed, and the addresses that it assigned before are "
                "not reserved yet; check that dragoman controller runs"
            )

        pool = _groups.on_node(pool, request, labels)
        is_accepted_by_controller = pool.other_gateways is not None
        orphans = IpSet()
        if not is_accepted_by_controller:
            orphans = _known.orphans(self._assigned.copy().values(), all_pools(), pool)

        try:
            wanted = requested(request, pool, all_pools)
            lasting = self._lasting_identity(pool, request, identity, guest)
            with self.reconciler.reassigning(request.lease, lasting.blank.name if lasting else None):
                assigned = self._assign_from(pool, request, wanted, lasting, orphans)
        except Exhausted as error:
            # Normally the controller asks nodes for their free addresses, once it has marked the pool as low. That
            # does not happen while it is down, or if whereabouts has most of the addresses. Then this node asks.
            controller_asks = pool.low and is_accepted_by_controller
            if not controller_asks and self._asking.acquire(blocking=False):
                try:
                    self._blocks.ask_for_any(error.candidates)
                finally:
                    self._asking.release()
            raise

        if STATE_KEY in assigned.state:
            self._release_ordinary(request.lease.id)  # It has some if it has been given a fixed address since.
        return _network_routes.with_routes_of(assigned, request, pool)

    def _assign_from(
        self, pool: Pool, request: AssignAddresses, wanted: dict[int, int], lasting: Identity | None, orphans: IpSet
    ) -> AssignedAddresses:
        """Assign from the device's reservation if it has a lasting identity, and otherwise from the node's blocks.

        ``wanted`` are the claim's ``requestedAddresses``, by IP family.
        """
        if lasting and lasting.fixed:
            wanted = {ipset.family(address): address for address in lasting.fixed.addresses} | wanted
        pool = pool.including(wanted.values())

        # ``held`` are the addresses that nodes and devices have from elsewhere. Those of gateways, Services and the
        # machines that have answered a probe are assigned only to a claim that asks for them.
        held = _known.held(request, pool)
        asked_for = IpSet.of(wanted.values())
        routers = IpSet((*_known.routers(request, pool).intervals, *pool.service_addresses.intervals)) - asked_for

        if lasting:
            used = IpSet.of(self._allocator.used(pool.network))
            avoided = IpSet((*routers.intervals, *orphans.intervals, *used.intervals))
            choices = Choices(requested=wanted, held=held, avoided=avoided, taken=self._taken.addresses)
            try:
                if lasting.fixed:
                    return self._standbys.hold_or_stand_by(request, lasting, pool, choices)
                return self._stable.assign(request, lasting, pool, choices)
            except CrdOutdated:
                # Only a DaemonSet's pod, and a guest without an IPAMClaim, go on with ordinary addresses.
                if lasting.blank.owner.kind not in (MACHINE_INSTANCE, DAEMON_SET):
                    raise

        with self._locked(), self._allocator.undone_on_error(request.lease.id):
            self._sources[request.lease.id] = pool.name
            # Read under the lock, because the pod before may just have released an address that it found taken.
            taken = self._taken.addresses()
            left = pool.without(held).without(routers).without(orphans).without(taken - asked_for)
            # Only a replacement keeps its distance. For a new pod, a further block would cost requests.
            far_from = taken if request.lease.assigned else None
            allocate = functools.partial(self._allocator.assign, request.lease.id, requested=wanted, far_from=far_from)
            # This calls ``allocate`` with what is left of the pool. It also skips the addresses of whereabouts, if any.
            addresses = self._whereabouts.assign(left, allocate)
            assigned = pool.configuration(addresses)
        return replace(assigned, drawn=drawn_of(assigned, pool.usable.keys() - wanted.keys()))

    def _lasting_identity(
        self, pool: Pool, request: AssignAddresses, identity: Callable[[], Identity | None], guest: GuestLink | None
    ) -> Identity | None:
        """Return what identifies the reservation that keeps the device's addresses, or None if it gets ordinary ones.

        In this order, a lasting identity is an IPAMClaim that the pod names, a fixed address, the pod's workload or
        claim if the pool has stable addresses (``identity`` looks that up), or a guest's VirtualMachineInstance.
        """
        # A running guest keeps the reservation of its instance, even if it has got an IPAMClaim since it started.
        if guest and guest.is_reserved():
            return guest.identity()
        if claimed := _ipam_claims.identify(self._cluster, request, self._driver):
            return claimed
        with setup_advice(pool):
            pod = self._pods.find(request) if pool.fixed else None
            fixed = self._fixed_links.identify(request, pod, pool)
            if fixed and not self._standbys.is_further_link(request, fixed):
                return fixed
            stable = identity() if pool.stable or pool.hand_edited else None
            # Turning ``stable`` off by hand in a generated pool takes nobody's reservation out of use.
            if stable and (pool.stable or read_reservation(self._cluster, stable.blank.name)):
                return stable
        return guest.identity() if guest else None

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Hold the session's lock. Raises ``DeviceError`` after a timeout, or if the session is closed."""
        if not self._lock.acquire(timeout=_LOCK_TIMEOUT):
            raise DeviceError("earlier claims are still waiting for the API server; the kubelet will retry")
        try:
            if self._closed.is_set():
                raise DeviceError("the address provider was stopped; the kubelet will retry")
            yield
        finally:
            self._lock.release()

    def release(self, lease: AddressLease) -> None:
        """Release a lease's ordinary addresses and its reservation."""
        self._assigned.pop(lease.id, None)
        self.reconciler.release(lease)
        self._release_ordinary(lease.id)

    def _release_ordinary(self, lease: str) -> None:
        self._allocator.release(lease)
        if source := self._sources.pop(lease, None):
            # Have the pool read again: if it is running low by now, the address is returned without the idle time.
            self._cache.outdate(source)
        if source or self._blocks.blocks or self._whereabouts.has_entries:
            self._wakeup.set()

    def close(self) -> None:
        """Stop all threads and watches, and clear the reported problems."""
        self._closed.set()
        self.reconciler.close()
        self._warning_checks.close()
        self._wakeup.set()
        with self._lock:  # waits for a request in flight
            self._cache.close()
            self._whereabouts.close()
            self._context.report_problems(())
