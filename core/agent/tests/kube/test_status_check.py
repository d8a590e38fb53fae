"""Claim status after a restore of etcd."""

import asyncio

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.claims.reader import ClaimReader
from dragoman.kube.claims.status import StatusWriter
from dragoman.kube.conditions import TransitionTimes
from dragoman.model.claims.status import ClaimStatus
from dragoman.reconcile.periodic.status_check import StatusCheck
from dragoman.reconcile.shared.status_queue import StatusQueue
from tests.fakes.agent_parts import IdleAgent

from .statusclaims import DRIVER, device, make_claim, result


@pytest.mark.parametrize("written_since", [False, True])
async def test_lost_status_is_written_again_and_older_claims_are_not_read(
    server, client, versions, clock, finish, written_since
):
    times = TransitionTimes()
    queue = StatusQueue(StatusWriter(client, versions, clock, times, driver=DRIVER), clock)
    check = StatusCheck(queue, ClaimReader(client, clock, times), clock, IdleAgent(lambda _: None))
    tasks = [asyncio.create_task(work.run()) for work in (queue, check)]
    claims = {name: make_claim(server, result("a"), name=name) for name in ("oldest", "kept", "lost", "later")}

    async def write(name):
        async def build():
            return ClaimStatus(claim=claims[name], devices=(device("a"),))

        queue.report(claims[name].uid, build, after=0)
        while queue.pending:
            await clock.settle()

    def requests(name):
        return [verb for verb, path in server.requests[earlier:] if f"/resourceclaims/{name}" in path]

    def is_repaired():
        return len(server.get("resourceclaims", "lost", "ns")["status"]["devices"]) == 2

    await write("oldest")
    await write("kept")
    backup = server.snapshot()
    await write("lost")
    await clock.advance(1)
    server.restore(backup, bump_revision=100)
    assert not is_repaired()
    if written_since:
        await write("later")
    earlier = len(server.requests)

    check.request(since=clock.monotonic())

    await finish(server.until(lambda: is_repaired() and requests("kept")))
    await clock.advance(60)
    assert (requests("kept"), requests("oldest")) == (["get"], [])
    await cancel_and_wait(*tasks)
