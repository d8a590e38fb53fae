"""The order of steps in a successful handover."""

import asyncio

import pytest

from dragoman.ledger.lock import NodeLock
from dragoman.model.allocations.states import IllegalTransition
from dragoman.model.handover import TRANSITIONS, AgentState, State
from dragoman.upgrade.coordinator import DRAIN_TIMEOUT, LOCK_TIMEOUT, RETRY_DELAY
from dragoman.upgrade.gate import Mode

from .twoagents import World


@pytest.mark.parametrize("new", State)
@pytest.mark.parametrize("old", State)
def test_only_listed_state_transitions_are_allowed(old: State, new: State) -> None:
    course = AgentState()
    course.state = old
    if new in TRANSITIONS[old]:
        course.transition(new, "because")
        assert (course.state, course.reason) == (new, "because")
    else:
        with pytest.raises(IllegalTransition, match=f"from {old} to {new}"):
            course.transition(new)


async def test_an_agent_that_is_alone_takes_the_lock_recovers_and_serves(world: World) -> None:
    agent = world.agent()
    assert (agent.state, agent.handover.reason) == (State.LOADING, "the agent is loading")
    await agent.handover.take(agent.asker)
    assert (agent.state, agent.handover.reason) == (State.ACTIVE, "")
    assert agent.node.steps == ["open_ledger", "recover", "serve_control_socket", "become_active"]
    assert (agent.lock.held, agent.gate.mode, agent.asker.asked) == (True, Mode.OPEN, 0)


async def test_the_holder_releases_everything_before_the_new_agent_opens_the_ledger(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    steps: list[str] = []
    old.node.steps = new.node.steps = steps  # one list shows the order of both
    async with world.taking(new) as taking:
        await world.clock.advance(1)
        await taking
    assert steps == [
        "become_passive",
        "close_ledger",
        "open_ledger",
        "recover",
        "serve_control_socket",
        "become_active",
    ]
    assert (old.state, new.state) == (State.PASSIVE, State.ACTIVE)
    assert (old.lock.held, new.lock.held) == (False, True)
    assert (old.gate.mode, new.gate.mode) == (Mode.FORWARD, Mode.OPEN)
    assert old.handover.reason == "another agent is the active one of this node"


@pytest.mark.variation
@pytest.mark.parametrize("ended_by", ["old", "new"])
async def test_after_its_standby_the_old_agent_is_unready_but_still_takes_a_free_lock(
    world: World, ended_by: str
) -> None:
    old = await world.active()
    new = world.agent(old)
    async with world.taking(new) as taking:
        await world.clock.advance(1)
        await taking
    assert old.handover.stands_by

    {"old": old, "new": new}[ended_by].handover.end_standby()
    await world.clock.advance(60)
    assert (old.handover.stands_by, old.gate.mode, new.state) == (False, Mode.FORWARD, State.ACTIVE)

    await new.handover.stop()
    await world.clock.advance(5)
    assert old.state is State.ACTIVE


async def test_calls_wait_at_the_holder_until_the_new_agent_serves(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    new.node.hangs = "recover"
    async with world.taking(new):
        assert (old.state, new.state) == (State.PASSIVE, State.RECOVERING)
        assert old.gate.mode is Mode.CLOSED
        assert old.handover.reason == "process 7 of release 0.2.0 is taking over"


async def test_the_holder_forwards_calls_before_the_new_agent_connects_to_the_runtime(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    new.node.hangs = "become_active"
    async with world.taking(new):
        assert (new.state, new.node.steps[-2:]) == (State.RECOVERING, ["serve_control_socket", "become_active"])
        assert (old.gate.mode, new.gate.mode) == (Mode.FORWARD, Mode.OPEN)


async def test_running_operations_finish_before_the_lock_is_released(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    release = asyncio.Event()

    async def operate() -> None:
        async with old.gate.operation("prepare claim default/c1"):
            await release.wait()

    operation = asyncio.create_task(operate())
    async with world.taking(new) as taking:
        await world.clock.advance(DRAIN_TIMEOUT - 1)
        assert (old.state, old.node.ledger_open, new.lock.held) == (State.DRAINING, True, False)
        release.set()
        await world.clock.advance(1)
        await taking
    await operation
    assert (old.state, new.state) == (State.PASSIVE, State.ACTIVE)


async def test_a_new_agent_asks_again_and_gets_the_lock_once_the_operation_has_ended(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    release = asyncio.Event()

    async def operate() -> None:
        async with old.gate.operation("slow"):
            await release.wait()

    operation = asyncio.create_task(operate())
    async with world.taking(new) as taking:
        await world.clock.advance(DRAIN_TIMEOUT + RETRY_DELAY / 2)
        assert (old.state, new.state) == (State.ACTIVE, State.ASKING)
        release.set()
        await operation
        await world.clock.advance(RETRY_DELAY)
        await taking
    assert (old.state, new.state, new.asker.asked) == (State.PASSIVE, State.ACTIVE, 2)


async def test_a_holder_that_hands_over_refuses_a_second_new_agent(world: World) -> None:
    old = await world.active()
    first, second = world.agent(old), world.agent(old)
    first.node.hangs = "recover"
    async with world.taking(first), world.taking(second):
        assert second.state is State.ASKING
        assert "this agent is passive (process 7 of release 0.2.0 is taking over)" in second.handover.reason


async def test_an_agent_that_took_back_can_hand_over_again(world: World) -> None:
    old = await world.active()
    for _ in range(3):
        new = world.agent(old)
        async with world.taking(new) as taking:
            await taking
        assert (old.state, new.state) == (State.PASSIVE, State.ACTIVE)
        new.die()
        await world.clock.advance(1)
        assert old.state is State.ACTIVE


async def test_a_frozen_holder_is_waited_for_with_a_reason_until_the_kernel_frees_the_lock(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    new.asker.answers = False
    async with world.taking(new) as taking:
        await world.clock.advance(600)
        assert (new.state, new.lock.held) == (State.ASKING, False)
        assert new.handover.reason.startswith("the lock of the node is held by process ")
        assert new.handover.reason.endswith("did not answer within 60 s")
        assert new.asker.asked == 600 / RETRY_DELAY + 1
        old.die()
        await world.clock.advance(RETRY_DELAY)
        await taking
    assert new.state is State.ACTIVE


async def test_a_released_lock_that_a_third_agent_took_is_requested_again(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    new.asker.thief = thief = NodeLock(world.folder, world.clock)
    async with world.taking(new) as taking:
        assert new.state is State.LOCKING
        await world.clock.advance(LOCK_TIMEOUT + 0.1)
        assert (new.state, new.asker.lines[0].lost) == (State.ASKING, True)
        thief.release()
        await world.clock.advance(2 * RETRY_DELAY)
        await taking
    assert (old.state, new.state) == (State.PASSIVE, State.ACTIVE)


async def test_a_new_agent_serves_even_if_it_cannot_notify_the_holder(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    new.asker.line_breaks = True
    async with world.taking(new) as taking:
        await taking
    assert (old.state, new.state, old.lock.held) == (State.PASSIVE, State.ACTIVE, False)


async def test_stop_closes_the_ledger_and_frees_the_lock(world: World) -> None:
    agent = await world.active()
    await agent.handover.stop()
    assert (agent.lock.held, agent.node.ledger_open, agent.gate.mode) == (False, False, Mode.CLOSED)


async def test_a_passive_agent_that_stops_takes_nothing_back(world: World) -> None:
    old = await world.active()
    new = world.agent(old)
    async with world.taking(new) as taking:
        await taking
    await old.handover.stop()
    new.die()
    await world.clock.advance(60)
    assert not old.lock.held
