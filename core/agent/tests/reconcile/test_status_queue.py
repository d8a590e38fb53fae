"""The queue of claim status: one claim that cannot be written does not keep the others waiting."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest

from dragoman.model.claims.claim import ClaimRef
from dragoman.model.claims.status import ClaimStatus
from dragoman.model.errors import NotKept, Unavailable
from dragoman.reconcile.shared.status_queue import WRITE_DELAY, StatusQueue
from tests.fakes.clock import VirtualClock


class Sink:
    """Writes every claim but those of a namespace that it may not write."""

    def __init__(self) -> None:
        self.closed = {"closed"}
        self.written: list[str] = []

    async def write(self, status: ClaimStatus) -> None:
        if status.claim.namespace in self.closed:
            raise Unavailable("no right to write there")
        self.written.append(status.claim.uid)


def status(uid: str, namespace: str) -> Callable[[], Awaitable[ClaimStatus]]:
    async def make() -> ClaimStatus:
        return ClaimStatus(claim=ClaimRef(uid=uid, namespace=namespace, name=uid), devices=())

    return make


async def test_what_may_not_be_written_goes_behind_the_others_and_is_written_later() -> None:
    clock, sink = VirtualClock(), Sink()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for uid, namespace in (("first", "closed"), ("second", "open"), ("third", "open")):
        reporting.report(uid, status(uid, namespace))
    await clock.advance(5)
    assert (sink.written, reporting.pending) == (["second", "third"], 1)
    sink.closed.clear()
    await clock.advance(60)
    assert (sink.written, reporting.pending) == (["second", "third", "first"], 0)
    task.cancel()


async def test_pending_writes_are_sent_at_once_when_the_server_is_back() -> None:
    clock, sink = VirtualClock(), Sink()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for uid in ("first", "second"):
        reporting.report(uid, status(uid, "closed"))
    await clock.advance(300)
    sink.closed.clear()
    reporting.retry_now()
    await clock.settle()
    assert (sorted(sink.written), reporting.pending) == (["first", "second"], 0)
    task.cancel()


async def test_an_internal_error_in_one_status_does_not_block_the_others() -> None:
    clock, sink = VirtualClock(), Sink()
    reporting = StatusQueue(sink, clock)

    async def broken() -> ClaimStatus:
        raise RuntimeError("a fault")

    task = asyncio.create_task(reporting.run())
    reporting.report("first", broken)
    reporting.report("second", status("second", "open"))
    await clock.advance(5)
    assert not task.done()
    assert (sink.written, reporting.pending) == (["second"], 0)
    task.cancel()


class Dropping:
    """Keeps nothing before it is told to; ``during`` is called in each write."""

    def __init__(self) -> None:
        self.keeps = False
        self.asked = 0
        self.written: list[str] = []
        self.during: Callable[[], None] = lambda: None

    async def write(self, status: ClaimStatus) -> None:
        self.asked += 1
        keeps = self.keeps
        self.during()
        if not keeps:
            raise NotKept("the gate is off")
        self.written.append(status.claim.uid)


async def test_what_a_server_does_not_keep_waits_for_another_one_unless_the_claim_is_forgotten() -> None:
    clock, sink = VirtualClock(), Dropping()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for uid in ("first", "second", "third"):
        reporting.report(uid, status(uid, "open"))
    await clock.advance(600)
    assert (sink.asked, reporting.pending) == (3, 0)
    reporting.forget("second")
    sink.keeps = True
    reporting.retry_now()
    await clock.settle()
    assert sink.written == ["first", "third"]
    reporting.retry_now()
    await clock.advance(600)
    assert sink.written == ["first", "third"]
    task.cancel()


async def test_status_dropped_during_a_server_change_is_sent_to_the_new_server() -> None:
    clock, sink = VirtualClock(), Dropping()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())

    def meet() -> None:
        if not sink.keeps:
            sink.keeps = True
            reporting.retry_now()

    sink.during = meet
    reporting.report("first", status("first", "open"))
    await clock.advance(1)
    assert (sink.asked, sink.written, reporting.pending) == (2, ["first"], 0)
    task.cancel()


class Hanging(Sink):
    """Like ``Sink``, but a write that fails takes the client's whole timeout."""

    def __init__(self, clock: VirtualClock) -> None:
        super().__init__()
        self._clock = clock

    async def write(self, status: ClaimStatus) -> None:
        if status.claim.namespace in self.closed:
            await self._clock.sleep(10)
        await super().write(status)


@pytest.mark.variation
@pytest.mark.parametrize("hangs", [False, True])
@pytest.mark.parametrize(("failing", "since"), [(1, 0), (5, 0), (1, 600), (5, 600), (100, 600)])
async def test_claims_that_keep_failing_do_not_delay_a_healthy_one(failing: int, since: int, *, hangs: bool) -> None:
    clock = VirtualClock()
    sink = Hanging(clock) if hangs else Sink()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for number in range(failing):
        reporting.report(f"bad{number}", status(f"bad{number}", "closed"))
    await clock.advance(since)
    reporting.report("healthy", status("healthy", "open"))
    await clock.advance(WRITE_DELAY + 0.01)
    assert sink.written == ["healthy"]
    task.cancel()


async def test_a_write_that_failed_once_is_retried_before_those_that_always_fail() -> None:
    clock, sink = VirtualClock(), Sink()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for number in range(100):
        reporting.report(f"bad{number}", status(f"bad{number}", "closed"))
    await clock.advance(600)
    sink.closed.add("briefly")
    reporting.report("unlucky", status("unlucky", "briefly"), after=0)
    await clock.advance(0.5)
    sink.closed.remove("briefly")
    await clock.advance(2)
    assert sink.written == ["unlucky"]
    task.cancel()


async def test_a_write_that_keeps_failing_is_shown_until_it_succeeds_or_the_claim_is_freed() -> None:
    clock, sink = VirtualClock(), Sink()
    reporting = StatusQueue(sink, clock)
    task = asyncio.create_task(reporting.run())
    for uid in ("first", "second"):
        reporting.report(uid, status(uid, "closed"))
    await clock.advance(0.5)
    assert reporting.errors == {}
    await clock.advance(3)
    assert reporting.errors == dict.fromkeys(("first", "second"), "no right to write there")
    reporting.forget("first")
    assert len(reporting.errors) == 1
    sink.closed.clear()
    await clock.advance(10)
    assert (reporting.errors, sink.written) == ({}, ["second"])
    task.cancel()
