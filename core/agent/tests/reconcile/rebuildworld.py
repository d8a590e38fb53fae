"""Helpers to restart the agent without its ledger, with claims from the previous run."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.shared.status_queue import UNATTACHED_DELAY
from tests.fakes.node import FakeNode


@asynccontextmanager
async def telling(node: FakeNode) -> AsyncIterator[None]:
    """Claim status is written while the block runs."""
    reporting = asyncio.create_task(node.status_queue.run())
    try:
        yield
        await node.clock.advance(UNATTACHED_DELAY)
    finally:
        reporting.cancel()


async def prepared(node: FakeNode, name: str = "a", *device: str, **changes: Any) -> Claim:
    """Prepare a claim, and have its status written."""
    claim = node.claim(name, *(device or ("dummy0",)), **changes)
    async with telling(node):
        assert (await node.prepare(claim)).error == ""
    return claim


async def attached(node: FakeNode, claim: Claim, pod: str = "pod") -> Sandbox:
    """Attach the devices of a claim, also in the memory of links."""
    sandbox = node.sandbox(claim, pod)
    await node.sandboxes.run_sandbox(sandbox, 1)
    assert sandbox.netns_path is not None
    for row in node.ledger.of_claim(claim.uid):
        node.links.put_inside(sandbox.netns_path, "net1", row.device.identity)
    return sandbox


async def begin(node: FakeNode, *sandboxes: Sandbox) -> asyncio.Task[None]:
    """Start as the agent does: recovery, then the runtime lists its sandboxes, then the rebuild in the background."""
    await node.recover()
    await node.sandboxes.synchronize(sandboxes)
    task = asyncio.create_task(node.engine.rebuild.run())
    await node.clock.settle()
    return task


async def lost(node: FakeNode, *sandboxes: Sandbox, boot: str = "b1", gone: bool = False) -> FakeNode:
    """Restart without the ledger (``gone``: without a file of it), and let it rebuild."""
    node = node.restart(boot, lost=not gone, gone=gone)
    assert node.ledger.rebuilt
    task = await begin(node, *sandboxes)
    assert task.done(), node.engine.rebuild.reason
    assert (node.ledger.rebuilt, node.engine.rebuild.reason) == (False, "")
    return node


def rows(node: FakeNode) -> list[AllocationRow]:
    return list(node.ledger.allocations())


async def is_empty(node: FakeNode) -> bool:
    return not any((await node.left()).values())
