"""Runs the table on sandbox nodes. ``tests/lab/test_faults.py`` runs the rows that need hardware."""

import time
from contextlib import AsyncExitStack

import pytest
import pytest_asyncio

from tests.faults.conftest import TARGET
from tests.faults.fault import check, cleared
from tests.faults.node import running_node
from tests.faults.table import FAULTS

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session")]
ROWS = sorted((row for row in FAULTS if not row.lab), key=lambda row: -row.hold)


class SharedNode:
    """One node at a time. The next row gets it too, unless this one failed or started other processes."""

    def __init__(self):
        self._stack = AsyncExitStack()
        self._node = None

    async def take(self):
        node, self._node = self._node, None
        if node is None:
            await self.close()
            return await self._stack.enter_async_context(running_node())
        await node.reset()
        return node

    def give_back(self, node):
        self._node = node if node.is_reusable else None

    async def close(self):
        await self._stack.aclose()


@pytest_asyncio.fixture(loop_scope="session", scope="session")
async def shared():
    nodes = SharedNode()
    yield nodes
    await nodes.close()


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row.name)
async def test_a_fault_shows_everywhere_and_clears(row, shared, pytestconfig, request):
    node, timeout = await shared.take(), pytestconfig.getoption("--signal-timeout")
    try:
        await cleared(node, time.monotonic() + timeout)
        node.delete_all("events")
        times = await check(row, node, timeout, pytestconfig.getoption("--keep-for"))
    except Exception as error:
        for daemon in node.daemons:
            error.add_note("\n".join([f"-- {daemon.log.name}", *daemon.log_tail(8)]))
        raise
    shared.give_back(node)
    request.node.user_properties.append(("fault", (row.name, times.show, times.clear)))
    if pytestconfig.getoption("--on-time"):
        assert max(times.show, times.clear) <= TARGET, times
