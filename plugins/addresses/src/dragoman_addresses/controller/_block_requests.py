"""Sends the controller's requests to nodes as annotations on their AddressBlocks, because nodes do not watch pools.

An AddressBlock is a small part of a pool that one node has claimed. There are two requests:

- ``WANTED``: the pool is running low, so return this block's free addresses.
- ``SHARED_POOL``: the pool is now shared with the IPAM plugin whereabouts, so record the addresses in use there.

A request can wrongly seem due while a claim's status lags. So it is written only if it is still due a moment later.
"""

import logging
from http import HTTPStatus
from typing import NamedTuple

from dragoman_addresses.controller._tallies import Tally
from dragoman_addresses.controller._watches import BlockRecord, Watches
from dragoman_addresses.model.blocks import SHARED_POOL, WANTED
from dragoman_addresses.model.spec import API_VERSION, BLOCKS
from dragoman_hookspecs import ApiRefused, Cluster, api_path
from dragoman_kit.controllers import WorkQueue
from dragoman_kit.pools import ipset

_CONFIRM_SECONDS = 2.0


class _Request(NamedTuple):
    """An annotation that a pool needs on a block."""

    pool: str
    block: str
    annotation: str
    value: str


class BlockRequests:
    """The writer of the annotations.

    An annotation that a block already has is never rewritten. Otherwise two pools that overlap would keep replacing
    each other's name in it.
    """

    def __init__(self, cluster: Cluster, logger: logging.Logger, watches: Watches) -> None:
        self._cluster = cluster
        self._blocks = watches.blocks
        self._due: dict[str, set[_Request]] = {}
        """The requests that still hold, by pool."""
        self.queue: WorkQueue[_Request] = WorkQueue(self._annotate, logger, workers=2)

    def update(self, tally: Tally, *, is_low: bool) -> None:
        """Replace the requests of a pool. ``tally`` is its latest count, which has a part for every 256 addresses."""
        name = tally.pool.name
        requests = set[_Request]()
        for part in tally.parts.values():
            # ``unshared`` are the blocks with a used address that whereabouts lacks, ``spare`` those with a free one.
            requests.update(_Request(name, block, SHARED_POOL, value=name) for block in part.unshared)
            if is_low:
                requests.update(_Request(name, block, WANTED, value="true") for block in part.spare)

        self._due[name] = set(filter(self._unmarked_block, requests))
        for request in self._due[name]:
            self.queue.add(request, after=_CONFIRM_SECONDS)

    def forget(self, pool: str) -> None:
        """Drop the requests of a pool."""
        self._due.pop(pool, None)

    def _unmarked_block(self, request: _Request) -> BlockRecord | None:
        """Return a request's block, unless it is gone or already has the annotation."""
        block = self._blocks.get(request.block)
        if block is None or request.annotation in (block.metadata.get("annotations") or ()):
            return None
        return block

    def _annotate(self, request: _Request) -> None:
        block = self._unmarked_block(request)
        if block is None or request not in self._due.get(request.pool, ()):
            return

        annotations = (block.metadata.get("annotations") or {}) | {request.annotation: request.value}
        body = {
            "apiVersion": API_VERSION,
            "kind": "AddressBlock",
            "metadata": block.metadata | {"annotations": annotations},
            "spec": {"cidr": ipset.cidr(block.network), "nodeName": block.node},
        }
        try:
            self._cluster.update(api_path(BLOCKS, block.name), body)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise
