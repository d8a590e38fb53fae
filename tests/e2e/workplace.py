"""Creates nodes in a private network namespace with an uplink."""

import asyncio
from collections.abc import AsyncIterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AsyncExitStack, asynccontextmanager

from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from dragoman_testkit.sandbox import kernel
from tests.e2e.harness import UPLINK, MakeHarness, harnesses


@asynccontextmanager
async def private_host() -> AsyncIterator[str]:
    """Enter a network namespace that acts as the host, and yield the kind of link that stands for ``dummy``."""
    loop = asyncio.get_running_loop()
    with netns.private_host():
        with Netlink() as host:
            host.set_link(1, up=True)  # lo: the API server listens there
        # Threads stay in the namespace in which they were started.
        loop.set_default_executor(executor := ThreadPoolExecutor())
        yield kernel.create_uplinks((UPLINK,))
        loop.set_default_executor(ThreadPoolExecutor())
        executor.shutdown()


@asynccontextmanager
async def workplace() -> AsyncIterator[MakeHarness]:
    """Make nodes in a network namespace that is the host's as long as this lasts."""
    async with private_host() as link_kind, AsyncExitStack() as stack:
        yield harnesses(stack, link_kind)
