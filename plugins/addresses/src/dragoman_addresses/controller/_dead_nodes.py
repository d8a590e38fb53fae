"""Frees the AddressBlocks of nodes that count as shut down, once no claim or pod holds their addresses.

An AddressBlock is a small part of a pool that one node has claimed. A node is *dead* here if it is out of service and
not ready, or if its Node object is gone (``_shutdown`` decides that). The first kind loses its unused blocks at once,
and the second after a grace period.

A node whose Node object is gone may still run its pods, and Kubernetes deletes their objects and claims within a
minute. So a block's grace period begins only once no claim holds its addresses. The period is measured in memory: a
controller that is down frees nothing, and one that restarts waits longer.

The caches only say where to look. The node's pods, their claims and pools, and the Node are read again before a block
is deleted.

The controller sees a claim's addresses, its ``usages``, in the claim's status. If the status does not show them all,
the claim lists its node as ``unreported``, and may have any address of its pools.
"""

import time
from collections.abc import Callable, Collection, Iterable, Sequence
from http import HTTPStatus

from dragoman_addresses.controller._shutdown import NEVER, POD_SECONDS, Shutdowns, read_node
from dragoman_addresses.controller._watches import (
    BATCH_SECONDS,
    BlockRecord,
    ClaimRecord,
    NodeRecord,
    Watches,
    block_record,
)
from dragoman_addresses.model._pods import list_pods
from dragoman_addresses.model._reservations import find_claim
from dragoman_addresses.model.blocks import SHUT_DOWN_LABEL
from dragoman_addresses.model.spec import BLOCKS, POOLS, Pool, StoredPool
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, api_path
from dragoman_kit.controllers import Index, WorkQueue
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_ALL = "the blocks of dead nodes"
"""The only key of the expiry queue, whose every pass covers all nodes."""


class DeadNodes:
    """The part of the controller that deletes the unused blocks of deleted and shut-down nodes.

    It also labels the blocks of a node that is shut down, so that other nodes know that it pays to wait for them.
    ``grace`` is how long a deleted node keeps an unused block. ``grace`` and ``clock`` are in seconds.
    """

    def __init__(
        self,
        cluster: Cluster,
        context: Context,
        watches: Watches,
        grace: float,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._watches = watches
        self._shutdowns = Shutdowns(watches, grace)
        self._clock = clock
        self._unused_since: dict[str, float] = {}
        """When each block of a dead node was first seen unused, by block UID."""
        self._expiry = WorkQueue[str](lambda _: self.free_expired(), context.logger)
        self._outdated = WorkQueue(self._update_metadata, context.logger, workers=2)
        """The names of the blocks whose labels or owner references must be updated."""
        self.queues = (self._expiry, self._outdated)

        self._sources = (watches.nodes, watches.claims, watches.pools)
        self._blocks = Index[str, BlockRecord](lambda _, block: [block.node] if block.node else ())
        """The blocks, by the name of their node."""
        self._claims = Index[str, ClaimRecord](
            lambda _, claim: claim.unreported | {usage.node for usage in claim.usages}
        )
        """The claims, by the names of the nodes on which they have or may have addresses."""
        watches.subscribe(watches.blocks, self._blocks.update)
        watches.subscribe(watches.claims, self._claims.update)
        watches.on_any_change(lambda: self._expiry.add(_ALL, BATCH_SECONDS), *self._sources)
        watches.subscribe(watches.blocks, self._block_changed)
        watches.subscribe(watches.nodes, self._node_changed)

    def free_expired(self) -> None:
        """Delete the unused address blocks of dead nodes whose grace period is over. Raises ``DragomanError``."""
        now = self._clock()
        unused_by_node = self._unused()

        # Rebuilt in each pass, so that a block that is used again starts a new grace period.
        unused_since = {}
        for blocks in unused_by_node.values():
            for block in blocks:
                unused_since[block.uid] = self._unused_since.get(block.uid, now)
        self._unused_since = unused_since

        for node, blocks in unused_by_node.items():
            grace_period = self._cached_delay(node)
            if expired := [block for block in blocks if now - unused_since[block.uid] >= grace_period]:
                self._free_confirmed(node, expired, now)

        # No event marks the end of a grace period, so poll.
        if unused_by_node:
            self._expiry.add(_ALL, POD_SECONDS)

    def _block_changed(self, name: str, _old: BlockRecord | None, new: BlockRecord | None) -> None:
        if new and self._metadata_changes(new):
            self._outdated.add(name)
        self._expiry.add(_ALL, BATCH_SECONDS)

    def _node_changed(self, name: str, _old: NodeRecord | None, _new: NodeRecord | None) -> None:
        for block in self._blocks.get(name):
            if self._metadata_changes(block):
                self._outdated.add(block.name)

    def _cached_delay(self, node: str) -> float:
        """Return a node's grace period according to the cache: 0 if it is shut down, and ``NEVER`` if it is alive."""
        return self._shutdowns.release_delay(self._watches.nodes.get(node))

    def _cached_pools(self) -> list[StoredPool]:
        return [record.stored for record in self._watches.pools.snapshot().values()]

    def _read_pools(self) -> list[StoredPool]:
        return [StoredPool.of(body) for body in self._cluster.list(POOLS)]

    def _unused(self) -> dict[str, list[BlockRecord]]:
        """Return the blocks that no claim holds, by node, for the nodes that are deleted or shut down."""
        # If a cache is incomplete, a running node would look deleted, or a used block unused.
        if not all(source.synced and not source.refusal for source in self._sources):
            return {}

        unused = {}
        for node in self._blocks.snapshot():
            if self._cached_delay(node) == NEVER:
                continue
            if blocks := _not_held(self._blocks.get(node), self._claims.get(node), node, self._cached_pools):
                unused[node] = blocks
        return unused

    def _free_confirmed(self, node: str, expired: Sequence[BlockRecord], now: float) -> None:
        """Delete those of a node's expired blocks that the API server confirms as unused."""
        if (claims := self._claims_of_pods(node)) is None:
            return
        for block in _not_held(expired, claims, node, self._read_pools):
            # Read the Node again before each deletion, in case it has come back and started a pod meanwhile.
            delay = self._shutdowns.release_delay(read_node(self._cluster, node))
            if now - self._unused_since[block.uid] >= delay:
                self._free(block)
            else:
                self._unused_since[block.uid] = now

    def _claims_of_pods(self, node: str) -> list[ClaimRecord] | None:
        """Read the claims of a node's pods.

        Returns None if a pod's claim is gone or no longer allocated, because then nothing shows that pod's addresses.
        """
        records = []
        for pod in list_pods(self._cluster, api_path("/api/v1/pods", fields={"spec.nodeName": node})):
            for name in pod.claim_names:
                claim = find_claim(self._cluster, pod.namespace, name)
                if claim is None or "allocation" not in (claim.get("status") or {}):
                    return None
                if record := self._watches.claim_record(claim):
                    records.append(record)
        return records

    def _free(self, block: BlockRecord) -> None:
        try:
            self._cluster.delete(api_path(BLOCKS, block.name), uid=block.uid)
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:  # another UID: the name was taken again
                raise
        else:
            self._logger.info("freed AddressBlock %s of node %s, which counts as shut down", block.name, block.node)

    def _metadata_changes(self, block: BlockRecord) -> JsonObject:
        """Return the fields of a block's metadata that must change, with their new values."""
        changes: JsonObject = {}
        # Earlier agents make the Node a block's owner, and the garbage collector would delete both together.
        owners = block.metadata.get("ownerReferences") or ()
        if any(owner["kind"] == "Node" for owner in owners):
            changes["ownerReferences"] = [owner for owner in owners if owner["kind"] != "Node"]

        labels = block.metadata.get("labels") or {}
        node = self._watches.nodes.get(block.node)
        is_shut_down = node is not None and self._shutdowns.is_shut_down(node)
        if is_shut_down and SHUT_DOWN_LABEL not in labels:
            changes["labels"] = labels | {SHUT_DOWN_LABEL: "true"}
        elif not is_shut_down and SHUT_DOWN_LABEL in labels:
            changes["labels"] = {key: value for key, value in labels.items() if key != SHUT_DOWN_LABEL}
        return changes

    def _update_metadata(self, name: str) -> None:
        try:
            body = self._cluster.get(api_path(BLOCKS, name))
            if changes := self._metadata_changes(block_record(body)):
                self._cluster.update(api_path(BLOCKS, name), body | {"metadata": body["metadata"] | changes})
        except ApiRefused as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise


def _not_held(
    blocks: Iterable[BlockRecord],
    claims: Sequence[ClaimRecord],
    node: str,
    read_pools: Callable[[], Iterable[StoredPool]],
) -> list[BlockRecord]:
    """Return those of a node's blocks in which none of the claims can have an address."""
    # Compare bare IP addresses. If a claim's status was truncated, the network of its addresses is only a guess.
    held = {ipset.on_network(usage.address, "") for claim in claims for usage in claim.usages if usage.pool}
    unheld = [block for block in blocks if held.isdisjoint(ipset.on_network(address, "") for address in block.network)]

    # A claim whose status does not show its addresses may have any address of its pools. Then a block counts as unused
    # only if it lies wholly in the ranges of other pools.
    unreported_pools = {pool for claim in claims if node in claim.unreported for pool in claim.pools}
    if not (unheld and unreported_pools):
        return unheld
    elsewhere = _only_in_other_pools(unreported_pools, read_pools())
    return [block for block in unheld if not (IpSet([block.network]) - elsewhere)]


def _only_in_other_pools(names: Collection[str], stored_pools: Iterable[StoredPool]) -> IpSet:
    """Return the addresses that are in the ranges of some pool, but not of the named ones.

    Returns none if a named pool is gone, invalid or has just changed its network: nothing shows what it has assigned.
    """
    pools = {stored.name: stored.pool for stored in stored_pools if isinstance(stored.pool, Pool)}
    if any(name not in pools or pools[name].renamed for name in names):
        return IpSet()
    return _ranges(pools.values()) - _ranges(pools[name] for name in names)


def _ranges(pools: Iterable[Pool]) -> IpSet:
    return IpSet(subnet.bounds for pool in pools for subnet in pool.subnets)
