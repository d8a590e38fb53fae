"""A node's view of the pools and of its own blocks, kept current by two watches."""

from __future__ import annotations

import queue
import threading
from collections.abc import Callable
from http import HTTPStatus

from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool.blocks import NodeBlocks
from dragoman_addresses.spec import POOLS, Pool, RefusedPool, read_pools
from dragoman_addresses.watch import BackgroundWatch
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, JsonObject

_SYNC_TIMEOUT = 10.0
_ADVICE: dict[int, str] = {
    HTTPStatus.NOT_FOUND: "install the AddressPool and AddressBlock CRDs",
    HTTPStatus.FORBIDDEN: "allow the agent to list and watch addresspools and addressblocks",
}


class PoolCache:
    """Watch threads only queue events and call ``changed``; ``refresh`` applies them under the caller's lock."""

    def __init__(self, cluster: Cluster, blocks: NodeBlocks, changed: Callable[[], None]) -> None:
        self._cluster = cluster
        self._blocks = blocks
        self._changed = changed
        self._stopped = threading.Event()
        self._watches: list[BackgroundWatch] = []
        self._events: queue.SimpleQueue[tuple[str, str, JsonObject]] = queue.SimpleQueue()
        self._objects: dict[str, JsonObject] = {}
        self._pools: dict[str, Pool | RefusedPool] = {}
        self.scarce = IpSet()
        """The addresses of all pools that are running low."""

    def refresh(self) -> None:
        """Start the watches if necessary, and apply their events. Raises ``DragomanError``."""
        if not self._watches or any(watch.error for watch in self._watches):
            self._restart()
        try:
            if not all(watch.synced(_SYNC_TIMEOUT) for watch in self._watches):
                raise DeviceError(f"the API server did not list the address pools within {_SYNC_TIMEOUT:g} s")
        except ApiRefused as error:
            advice = _ADVICE.get(error.status, "check the agent's credentials")
            raise DeviceError(f"cannot read the address pools ({error}); {advice}") from error
        if self._apply_events():
            self._pools = read_pools(self._objects.values())
            low = [pool for pool in self._pools.values() if isinstance(pool, Pool) and pool.low]
            self.scarce = IpSet(each for pool in low for usable in pool.usable.values() for each in usable.intervals)

    def pool(self, name: str, namespace: str) -> Pool:
        """Return a pool for a claim in that namespace. Raises ``DragomanError`` with the reason why there is none."""
        pools = self._pools
        if not isinstance(pools.get(name), Pool):
            # The watch may lag behind a pool that was just applied, and the kubelet retries only after a minute.
            pools = read_pools(self._cluster.list(POOLS))
        pool = pools.get(name)
        if pool is None:
            raise DeviceError(f"AddressPool {name} does not exist; create it, or correct addressFrom")
        if isinstance(pool, RefusedPool):
            raise DeviceError(f"AddressPool {name} cannot be used: {pool.message}")
        if pool.namespaces and namespace not in pool.namespaces:
            raise DeviceError(f"AddressPool {name} does not allow namespace {namespace}; add it to spec.namespaces")
        return pool

    def close(self) -> None:
        """Stop the watches."""
        self._stopped.set()

    def _restart(self) -> None:
        self.close()
        self._stopped, self._events = threading.Event(), queue.SimpleQueue()
        self._objects, self._pools = {}, {}
        self._blocks.blocks.clear()  # a new watch does not report what was deleted before it
        self._watches = [self._watch(POOLS), self._watch(self._blocks.path)]

    def _watch(self, path: str) -> BackgroundWatch:
        events = self._events

        def changed(type_: str, body: JsonObject) -> None:
            events.put((path, type_, body))
            self._changed()

        return BackgroundWatch(self._cluster, path, changed, self._stopped)

    def _apply_events(self) -> bool:
        """Return whether a pool changed."""
        changed = False
        while not self._events.empty():
            path, type_, body = self._events.get()
            changed |= path == POOLS
            if path != POOLS:
                self._blocks.observe(type_, body)
            elif type_ == "DELETED":
                self._objects.pop(body["metadata"]["name"], None)
            else:
                self._objects[body["metadata"]["name"]] = body
        return changed
