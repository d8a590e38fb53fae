"""The hooks of the AddressPool provider, and the background thread that returns blocks."""

from __future__ import annotations

import contextlib
import functools
import threading
import time
from collections.abc import Callable, Iterator
from http import HTTPStatus

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool import _known
from dragoman_addresses.pool._identity import identify
from dragoman_addresses.pool._requested import Busy, requested
from dragoman_addresses.pool._reservations import STATE_KEY, Reservation
from dragoman_addresses.pool._stable import Choices, StableAddresses
from dragoman_addresses.pool._whereabouts import Whereabouts
from dragoman_addresses.pool.allocator import NodeAllocator
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.pool.cache import PoolCache
from dragoman_addresses.settings import PoolSettings
from dragoman_addresses.spec import addresses_of
from dragoman_hookspecs import (
    ApiRefused,
    ApplySettings,
    AssignAddresses,
    AssignedAddresses,
    Cluster,
    Context,
    DeviceError,
    DragomanError,
    RecoverAddresses,
    ReleaseAddresses,
    hookimpl,
)

_PAUSE = 1.0
"""Least seconds between two maintenance passes."""
_BUSY_POLL = 0.25
_WAITERS = 4
"""How many of the provider's threads may wait for an address. The others stay free for other claims."""


class PoolProvider:
    """Serves ``addressFrom: {pool: NAME}``."""

    def __init__(self, context: Context, settings: PoolSettings) -> None:
        self._context = context
        self._settings = settings
        self._session: _Session | None = None

    @hookimpl
    def recover_addresses(self, request: RecoverAddresses) -> None:
        """Start over from the ledger's leases, without waiting for the API server."""
        self.stop()
        if request.cluster is not None:
            self._session = _Session(self._context, request.cluster, request, self._settings.idle_seconds)

    @hookimpl
    def apply_settings(self, request: ApplySettings) -> None:
        """Change the idle time."""
        self._settings = request.new
        if self._session:
            self._session.idle = self._settings.idle_seconds

    @hookimpl
    def stop(self) -> None:
        """Stop changing blocks: the next agent may be about to use them."""
        session, self._session = self._session, None
        if session:
            session.close()

    @hookimpl
    def assign_addresses(self, request: AssignAddresses) -> AssignedAddresses:
        """Assign from a block of this node, and take another block if they are full."""
        if self._session is None:
            raise DeviceError(f"AddressPool {request.lease.source} cannot be read without an API server")
        return self._session.assign(request, self._settings.wait_seconds)

    @hookimpl
    def release_addresses(self, request: ReleaseAddresses) -> None:
        """Release locally. The block is returned once it has been idle."""
        if self._session:
            self._session.release(request.lease.id)


class _Session:
    """The provider's state between recovery and stop. A node that uses no pool opens no watch."""

    def __init__(self, context: Context, cluster: Cluster, known: RecoverAddresses, idle: float) -> None:
        answers = {each.id: each.assigned for each in known.leases if each.assigned}
        # Stable addresses are in blocks of their own.
        leases = {lease: addresses_of(each) for lease, each in answers.items() if STATE_KEY not in each.state}
        self.idle = idle
        self._logger = context.logger
        self._cluster = cluster
        self._driver = context.driver_name
        self._stable = StableAddresses(context, cluster, known)
        self._waiters = threading.Semaphore(_WAITERS)
        self._lock = threading.Lock()
        self._closed = threading.Event()
        self._wakeup = threading.Event()
        self._blocks = NodeBlocks(cluster, context.node_name, context.driver_name)
        self._allocator = NodeAllocator(self._blocks, leases, time.monotonic, known.unrecorded)
        self._cache = PoolCache(cluster, self._blocks, self._wakeup.set)
        self._whereabouts = Whereabouts(cluster, context.node_name, context.driver_name, time.monotonic)
        if leases:
            self._wakeup.set()
        threading.Thread(target=self._run, name="dragoman address blocks", daemon=True).start()

    def assign(self, request: AssignAddresses, timeout: float) -> AssignedAddresses:
        """Wait a little for an address that is being released: after an error, the kubelet waits over a minute."""
        deadline = time.monotonic() + timeout
        identity = functools.cache(lambda: identify(self._cluster, request, self._driver))
        while True:
            try:
                return self._assign(request, identity)
            except Busy:
                if time.monotonic() >= deadline or not self._waiters.acquire(blocking=False):
                    raise
            self._closed.wait(_BUSY_POLL)
            self._waiters.release()

    def _assign(self, request: AssignAddresses, identity: Callable[[], Reservation | None]) -> AssignedAddresses:
        with self._open():
            self._cache.refresh()
            pool = self._cache.pool(request.lease.source, request.allocation.claim_namespace)
        if pool.renamed:
            raise Busy(
                f"the network of AddressPool {pool.name} was changed, and the addresses that it assigned before are "
                "not reserved yet; check that dragoman controller runs"
            )
        held, routers = _known.held(request, pool), _known.routers(request, pool)
        wanted = requested(request, pool, held)
        routers -= IpSet.of(wanted.values())
        if pool.stable and (blank := identity()):
            used = IpSet.of(self._allocator.used(pool.network))
            choices = Choices(requested=wanted, held=held, avoided=IpSet((*routers.intervals, *used.intervals)))
            return self._stable.assign(request, blank, pool, choices)
        with self._open():
            allocate = functools.partial(self._allocator.assign, request.lease.id, requested=wanted)
            return pool.configuration(self._whereabouts.assign(pool.without(held).without(routers), allocate))

    @contextlib.contextmanager
    def _open(self) -> Iterator[None]:
        with self._lock:
            if self._closed.is_set():
                raise DeviceError("the address provider was stopped; the kubelet will retry")
            yield

    def release(self, lease: str) -> None:
        self._allocator.release(lease)
        self._stable.release(lease)
        wanted = any(block.wanted for block in self._blocks.blocks.copy().values())
        if wanted or self._cache.scarce or self._whereabouts.has_entries:
            self._wakeup.set()

    def close(self) -> None:
        self._closed.set()
        self._stable.close()
        self._wakeup.set()
        with self._lock:  # waits for a request in flight
            self._cache.close()

    def _run(self) -> None:
        # Blocks can outlive the ledger that used them, so even a node without leases looks once.
        if not self._wakeup.wait(self.idle) and not self._may_have_blocks():
            self._wakeup.wait()
        while not self._closed.is_set():
            self._wakeup.clear()
            try:
                self._maintain()
            except DragomanError as error:
                self._logger.warning("cannot update this node's address blocks, will retry: %s", error)
                self._closed.wait(self.idle / 2)
            else:
                self._closed.wait(_PAUSE)
                self._wakeup.wait(self.idle / 2)

    def _may_have_blocks(self) -> bool:
        while not self._closed.is_set():
            try:
                return bool(self._cluster.list(self._blocks.path))
            except DragomanError as error:
                if isinstance(error, ApiRefused) and error.status in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
                    break  # this cluster is not set up for pools
                self._closed.wait(self.idle)
        return False

    def _maintain(self) -> None:
        with self._lock:
            if self._closed.is_set():
                return
            self._cache.refresh()
            for address in self._allocator.protect():
                self._logger.error(
                    "address %s is in use here, but its AddressBlock was deleted and another node holds it now; "
                    "delete the pod that has it on this node",
                    ipset.label(address),
                )
            blocks = list(self._blocks.blocks.values())
        for block in blocks:
            with self._lock:  # per block, so that a claim waits for one at most
                if not self._closed.is_set() and self._blocks.blocks.get(block.uid) is block:
                    self._allocator.trim(block, self.idle, self._cache.scarce)
        with self._lock:
            if not self._closed.is_set():
                for address in self._whereabouts.update(self._cache.shared, self._allocator.used):
                    self._logger.error(
                        "address %s is in use here, and whereabouts has assigned it too; delete one of the two pods",
                        ipset.ip(address),
                    )
