"""Watches through a TCP proxy that closes idle connections, or keeps those of a server that hangs.

Time is virtual, so the tests end each request themselves, as the proxy's or the server's timer would.
"""

import asyncio
import contextlib
import re
from urllib.parse import urlsplit

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.client.access import Access
from dragoman.kube.client.collection import follow
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.client.reflector import Reflector
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.watch import watch_query
from dragoman_testkit.sandbox.streams import listening

NODES = "/api/v1/nodes"


class Site:
    """The proxy, and one watch of Nodes through it. ``asked`` has the timeoutSeconds of each request."""

    def __init__(self, server, clock):
        self.server = server
        self.clock = clock
        self.client = self.task = None
        self.connections = []
        self.hung = []
        self.asked = []
        self.events = []
        self.doubts = []
        self.positions = 0

    async def relay(self, reader, writer):
        async def copy(source, target):
            with contextlib.closing(target), contextlib.suppress(OSError):
                while data := await source.read(1 << 16):
                    if writer not in self.hung:
                        self.asked += map(int, re.findall(rb"timeoutSeconds=(\d+)", data))
                        target.write(data)

        self.connections.append(writer)
        answers, requests = await asyncio.open_connection("127.0.0.1", urlsplit(self.server.url).port)
        await asyncio.gather(copy(reader, requests), copy(answers, writer))

    async def follow(self):
        self.task = asyncio.create_task(
            follow(self.client, self.clock, NODES, lambda *event: self.events.append(event))
        )
        await self.works_after(0)

    async def reflect(self, **options):
        """Start a watch that reads something whenever it ends, as that of the agent's own Node does."""

        async def position():
            await self.client.get("/version")
            self.positions += 1
            return NODES, watch_query("0")

        def on_event(event):
            self.events.append(bytes(event.object))

        reflector = Reflector(self.client, self.clock, "nodes", position=position, on_event=on_event, **options)
        self.task = asyncio.create_task(reflector.run())
        await self.works_after(0)

    async def until(self, condition):
        async with asyncio.timeout(30):
            while not condition():
                await (self.clock.advance(0.5) if self.clock.pending() else asyncio.sleep(0.002))

    async def works_after(self, requests):
        await self.until(lambda: len(self.asked) > requests)
        name = f"after-{requests}-requests"
        self.server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}})
        await self.until(lambda: name in str(self.events))

    async def cut_after(self, *silences):
        for seconds in silences:
            await self.clock.advance(seconds)
            for connection in self.connections:
                connection.close()
            await self.works_after(len(self.asked))

    async def end_on_time(self):
        await self.clock.advance(self.asked[-1])
        self.server.faults.cut_watches()
        await self.works_after(len(self.asked))


@pytest.fixture
async def site(server, clock):
    site = Site(server, clock)
    continuity = Continuity(clock)
    continuity.on_reconnect(site.doubts.append)
    async with (
        listening(site.relay) as port,
        KubeClient(Access(server=f"http://127.0.0.1:{port}"), timeout=60, continuity=continuity) as site.client,
    ):
        yield site
        await cancel_and_wait(site.task)


async def test_after_two_idle_cuts_watches_end_in_time_and_cost_nothing_else(site, server):
    await site.follow()
    await site.cut_after(20, 20)
    requests = len(server.requests)
    connections = len(site.connections)

    for _ in range(25):  # longer than the list after an interruption may wait
        await site.end_on_time()

    assert max(site.asked[2:]) < 20
    assert {verb for verb, _ in server.requests[requests:]} == {"watch"}
    assert len(site.connections) == connections
    assert len(site.doubts) == 1


async def test_a_short_request_is_no_occasion_to_read_again(site):
    await site.reflect()
    await site.cut_after(20, 20)
    await site.end_on_time()
    assert site.positions == 3


@pytest.mark.parametrize("silences", [(), (20,), (20, 30, 20), (2, 2)])
async def test_other_cuts_leave_watches_long(site, silences):
    await site.reflect()
    await site.cut_after(*silences)
    assert min(site.asked) >= 300


async def test_after_an_hour_one_cut_confirms_the_timeout(site):
    await site.reflect()
    await site.cut_after(20, 20, 3600)
    doubts = len(site.doubts)
    await site.cut_after(20)
    assert site.asked[-1] < 20 < site.asked[-2]
    assert len(site.doubts) == doubts


async def test_a_restore_just_before_the_end_of_a_short_watch_is_noticed(site, server, clock):
    await site.follow()
    backup = server.snapshot()
    await site.cut_after(20, 20)
    await clock.advance(site.asked[-1] - 1)
    server.restore(backup)
    await site.until(lambda: site.events[-1][0] == "DELETED")
    assert site.client.continuity.restores == 1


async def test_a_silent_watch_moves_to_another_server_without_trying_the_idle_connections(site):
    await asyncio.gather(*(site.client.get("/version") for _ in range(4)))
    await site.reflect(idle_timeout=0.3)
    site.hung += site.connections
    await site.works_after(len(site.asked))
    assert site.asked[-1] < 90, "it has had no bookmark, so only a request's end shows that the server is alive"


async def test_a_watch_that_fails_for_two_minutes_is_a_problem_until_it_works(site, server, clock):
    problem = site.client.continuity.watch_failures.problem
    await site.follow()
    server.faults.fail(503, verb="watch", count=1000, message="overloaded")
    server.faults.cut_watches()

    await site.until(problem)
    assert 120 <= clock.monotonic() <= 125
    assert re.search(f"{NODES} .*overloaded", problem().message)

    server.faults.clear()
    await site.until(lambda: not problem())
