"""A node's view of its own blocks, which it watches, and of its pods' pools, which it reads by name.

A pool's status changes with every pod of the cluster, so nodes do not watch pools. A node reads one when it assigns or
releases an address. Two facts depend on the other pools: whether it overlaps an older one, and which of their gateways
it must skip. The controller puts both into the status. Only for a pool that the controller has not accepted in its
present form does the node list all pools, and compare them itself.

If a node must learn something between its own reads, the controller writes that to the node's blocks
(``controller._block_requests``). Addresses stay unique even with an outdated pool, because the blocks ensure that.
"""

import queue
import time
from collections.abc import Callable, Collection, Iterable
from http import HTTPStatus

from dragoman_addresses.model.blocks import SHARED_POOL, NodeBlocks
from dragoman_addresses.model.spec import POOLS, Pool, RefusedPool, StoredPool, compare_pools
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, JsonObject, api_path
from dragoman_kit.controllers import Informer
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_SYNC_TIMEOUT = 10.0
_REREAD_SECONDS = 600.0
"""How late a node sees the edit of a pool in use if no controller runs."""
_ACCEPT_SECONDS = 5.0
"""How long claims wait for the controller to accept a generated pool. It normally takes a second."""
_ACCEPT_POLL_SECONDS = 0.5
_ADVICE: dict[int, str] = {
    HTTPStatus.NOT_FOUND: "install the AddressPool and AddressBlock CRDs",
    HTTPStatus.FORBIDDEN: "allow the agent to read addresspools and addressblocks",
}


class PoolCache:
    """The node's cache of its blocks and pools.

    The informer only queues events and calls ``changed``; ``refresh`` applies them.

    ``refresh``, ``reread_unwatched`` and ``close`` need the caller's lock. Methods raise ``DragomanError``.
    """

    def __init__(self, cluster: Cluster, blocks: NodeBlocks, changed: Callable[[], None]) -> None:
        self._cluster = cluster
        self._blocks = blocks
        self._changed = changed
        self._informer: Informer[JsonObject] | None = None
        self._block_events: queue.SimpleQueue[tuple[str, JsonObject]] = queue.SimpleQueue()
        self._pools: dict[str, Pool] = {}
        self._read_at: dict[str, float] = {}
        """When each pool was last read, in monotonic seconds."""
        self._outdated: set[str] = set()
        """The pools that the next ``keep`` reads again."""
        self._unaccepted_since: dict[str, float] = {}
        """When each generated pool was first read without a status for its present spec."""
        self._sources: dict[str, list[str]] = {}
        """For each address that a pod has without the ledger knowing: the pools that could have assigned it."""

    @property
    def scarce(self) -> IpSet:
        """The addresses of the node's pools that were running low when they were read."""
        low = [pool for pool in self._pools.copy().values() if pool.low]
        return IpSet(interval for pool in low for usable in pool.usable.values() for interval in usable.intervals)

    @property
    def shared(self) -> list[Pool]:
        """The node's pools that share their ranges with whereabouts."""
        return [pool for pool in self._pools.copy().values() if pool.whereabouts]

    def cached(self, name: str) -> Pool | None:
        """Return a valid pool as it was last read."""
        return self._pools.get(name)

    def refresh(self) -> None:
        """Start the informer if necessary, and apply its changes."""
        if self._informer is None or self._informer.error:
            self._informer = self._watch_blocks()
        try:
            if not self._informer.wait(_SYNC_TIMEOUT):
                raise DeviceError(f"the API server did not list the address blocks within {_SYNC_TIMEOUT:g} s")
        except ApiRefused as error:
            raise _unreadable(error) from error

        while not self._block_events.empty():
            self._blocks.observe(*self._block_events.get())

    def reread_unwatched(self) -> None:
        """Read the blocks that the watch has not shown. If a restore of etcd removed one, no event would follow."""
        for block in list(self._blocks.blocks.values()):
            watched = self._informer.get(block.name) if self._informer else None
            if watched is None or watched["metadata"]["uid"] != block.uid:
                self._blocks.reread(block)

    def pool(self, name: str, namespace: str, all_pools: Callable[[], list[StoredPool]] | None = None) -> Pool:
        """Read a pool for a claim in that namespace. ``all_pools`` lets the attempts of one claim share a list."""
        stored = self._read_once_accepted(name)
        if stored is None:
            raise DeviceError(f"AddressPool {name} does not exist; create it, or correct addressFrom")

        pool = stored.pool  # a ``RefusedPool`` if the spec is invalid
        if isinstance(pool, Pool):
            if pool.other_gateways is not None:  # The controller has compared this pool with the others.
                pool = pool.without(IpSet.of(pool.other_gateways))
            else:
                list_pools = all_pools or self.all_pools
                others = [other for other in list_pools() if other.name != name]
                pool = compare_pools([stored, *others])[name]

        if isinstance(pool, RefusedPool):
            raise DeviceError(f"{stored.title} cannot be used: {pool.message}")
        pool.check_namespace(namespace)
        return pool

    def _read_once_accepted(self, name: str) -> StoredPool | None:
        """Read a pool. If the controller has just generated, changed or restored it, wait briefly for its status.

        Only the status shows the addresses that pods on other nodes have from the pool of a renamed Multus definition.
        """
        while True:
            stored = self._read(name)
            pool = stored.pool if stored else None
            if not (isinstance(pool, Pool) and pool.origin and not pool.retired and pool.other_gateways is None):
                self._unaccepted_since.pop(name, None)
                return stored
            if time.monotonic() - self._unaccepted_since.setdefault(name, time.monotonic()) >= _ACCEPT_SECONDS:
                return stored
            time.sleep(_ACCEPT_POLL_SECONDS)

    def all_pools(self) -> list[StoredPool]:
        """List every pool of the cluster."""
        try:
            return [StoredPool.of(body) for body in self._cluster.list(POOLS)]
        except ApiRefused as error:
            raise _unreadable(error) from error

    def outdate(self, name: str) -> None:
        """Have the next ``keep`` read this pool."""
        self._outdated.add(name)

    def keep(self, in_use: Iterable[str], unrecorded: Collection[str]) -> None:
        """Read the pools that are due, and forget those that the node has left.

        ``in_use`` names the pools from which the ledger's devices have addresses. ``unrecorded`` are the addresses that
        pods have although the ledger does not know them.
        """
        blocks = self._blocks.blocks.copy().values()
        # A block's ``shared_pool`` names a pool that shares the block's addresses with the IPAM plugin whereabouts.
        names = {*in_use, *self._sources_of(unrecorded), *(block.shared_pool for block in blocks if block.shared_pool)}

        overdue = time.monotonic() - _REREAD_SECONDS
        due = [name for name in names if name not in self._read_at or self._read_at[name] <= overdue]
        self._outdated.update(due)
        for name in self._outdated.copy():
            self._outdated.discard(name)
            self._read_at.pop(name, None)  # so that a failed read is repeated
            self._read(name)

        # A pool is kept for as long as the node has a block in it.
        held = IpSet(block.network for block in blocks)
        for name in self._read_at.copy().keys() - names:
            pool = self._pools.get(name)
            if pool is None or not any(usable & held for usable in pool.usable.values()):
                self._pools.pop(name, None)
                self._read_at.pop(name, None)

    def close(self) -> None:
        """Stop the informer."""
        if self._informer:
            self._informer.stop()

    def _read(self, name: str) -> StoredPool | None:
        """Read a pool from the API server, and update the cache. Returns None if it does not exist."""
        try:
            stored = StoredPool.of(self._cluster.get(api_path(POOLS, name)))
        except ApiRefused as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise _unreadable(error) from error
            stored = None

        self._read_at[name] = time.monotonic()
        if stored and isinstance(stored.pool, Pool):
            self._pools[name] = stored.pool
        else:
            self._pools.pop(name, None)
        return stored

    def _sources_of(self, unrecorded: Collection[str]) -> list[str]:
        """Return the names of the pools that could have assigned these addresses."""
        if any(text not in self._sources for text in unrecorded):
            pools = [stored.pool for stored in self.all_pools() if isinstance(stored.pool, Pool)]
            self._sources = {
                text: [pool.name for pool in pools if pool.assigns(ipset.number(text, pool.network))]
                for text in unrecorded
            }
        return [name for text in unrecorded for name in self._sources[text]]

    def _watch_blocks(self) -> Informer[JsonObject]:
        self._blocks.blocks.clear()  # a new informer does not report what was deleted before it
        events = self._block_events = queue.SimpleQueue()

        def block_changed(_name: str, old: JsonObject | None, new: JsonObject | None) -> None:
            is_replaced = old is not None and new is not None and new["metadata"]["uid"] != old["metadata"]["uid"]
            if old is not None and (new is None or is_replaced):
                events.put(("DELETED", old))
            if new is not None:
                events.put(("ADDED", new))
                if shared := (new["metadata"].get("annotations") or {}).get(SHARED_POOL):
                    self.outdate(shared)
            self._changed()

        informer = Informer(self._cluster, self._blocks.path, transform=lambda body: body, on_change=block_changed)
        informer.start()
        return informer


def _unreadable(error: ApiRefused) -> DeviceError:
    advice = _ADVICE.get(error.status, "check the agent's credentials")
    return DeviceError(f"cannot read the address pools ({error}); {advice}")
