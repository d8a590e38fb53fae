"""A namespace that cannot be inspected, for example without free descriptors, affects only its own devices."""

from collections.abc import Callable

import pytest

from dragoman.reconcile.periodic.sweep import Sweeper
from dragoman_hookspecs import DeviceError, Netns
from tests.fakes.links import MemoryLinks
from tests.fakes.node import FakeNode

from .sandboxworld import BUDGET, prepared, run


class UnreadableLinks(MemoryLinks):
    """Cannot look at some namespaces."""

    def __init__(self) -> None:
        super().__init__()
        self.closed: set[str] = set()

    def find_netns(self, path: str) -> Netns | None:
        if path in self.closed:
            raise DeviceError(f"cannot look at the network namespace {path}: Too many open files")
        return super().find_netns(path)


@pytest.fixture
def links() -> UnreadableLinks:
    return UnreadableLinks()


@pytest.fixture
def node(node_of: Callable[..., FakeNode], links: UnreadableLinks) -> FakeNode:
    previous = node_of()
    previous.links = links
    return previous.restart()


async def test_other_sandboxes_are_synchronized(node: FakeNode, links: UnreadableLinks) -> None:
    claims = [await prepared(node, "a", "dummy0"), await prepared(node, "b", "dummy1")]
    hidden, other = map(node.sandbox, claims)
    await run(node, hidden)
    assert hidden.netns_path is not None
    links.closed.add(hidden.netns_path)
    await node.sandboxes.synchronize([other])
    await node.clock.advance(BUDGET)
    assert node.sandboxes.synchronized.is_set()
    # Nobody knows whether the pod of the first one has ended.
    assert sorted(device for _, device, _ in node.hooks.attached) == ["dummy0", "dummy1"]


async def test_other_claims_are_swept(node: FakeNode, links: UnreadableLinks) -> None:
    claims = [await prepared(node, "a", "dummy0"), await prepared(node, "b", "dummy1")]
    hidden = node.sandbox(claims[0])
    await run(node, hidden)
    assert hidden.netns_path is not None
    links.closed.add(hidden.netns_path)
    for claim in claims:
        node.source.delete(claim.ref)
    await Sweeper(node.context, node.engine.workers, grace=0).sweep()
    assert [row.claim.name for row in node.ledger.allocations()] == ["a"]
