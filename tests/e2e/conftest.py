from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from dragoman.kubelet.environment import prepare_environment
from tests.e2e.harness import Harness, MakeHarness, borrowed
from tests.e2e.workplace import workplace
from tests.policy.sites import make_site

prepare_environment()


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run this folder's tests in one loop, as the agent does: gRPC delivers late events of a loop that has ended."""
    for item in items:
        if item.path.parent == Path(__file__).parent:
            item.add_marker(pytest.mark.kernel)
            if item.get_closest_marker("asyncio"):
                item.add_marker(pytest.mark.asyncio(loop_scope="session"), append=False)


@pytest_asyncio.fixture(loop_scope="session")
async def make_harness() -> AsyncIterator[MakeHarness]:
    """Make nodes that belong to one test."""
    async with workplace() as make:
        yield make


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def shared() -> AsyncIterator[Harness]:
    """A node with a started agent for the tests of a module: dummy devices, a shared uplink, a scripted manager."""
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        harness.script("odd")
        await harness.start()
        yield harness


@pytest_asyncio.fixture(loop_scope="session")
async def harness(shared: Harness) -> AsyncIterator[Harness]:
    """The shared node for one test."""
    async with borrowed(shared) as harness:
        yield harness


@pytest_asyncio.fixture(loop_scope="session", scope="module")
async def shared_site():
    """A node with an agent and a controller that enforce network policies."""
    async with make_site() as site:
        await site.start_controller()
        await site.harness.start()
        yield site


@pytest_asyncio.fixture(loop_scope="session")
async def site(shared_site):
    yield shared_site
    await shared_site.clean()
