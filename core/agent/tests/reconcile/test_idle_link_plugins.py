"""A link plugin for all links that has reported that it is idle."""

import pytest

from dragoman_hookspecs import AttachPending

from .linkworld import World
from .sandboxworld import BUDGET, gate

PLUGINS = {"firewall": {"all_links": True}, "shaper": {}}
ALL_HOOKS = ["plan_link", "before_attach", "after_attach", "before_detach", "after_detach"]


@pytest.fixture
async def world(node):
    world = World(node)
    await world.start(**PLUGINS)
    yield world
    world.stop()


def report_idle(world, *, is_idle):
    world.plugins["firewall"].context.report_idle(is_idle)


def hooks(world):
    return [hook for hook, name, _ in world.calls if name == "firewall"]


async def test_it_gets_no_call_in_the_life_of_a_link(world):
    report_idle(world, is_idle=True)
    claim, sandbox = await world.pod()
    await world.node.clock.advance(10)  # A verification would find no rules, and cause a repair.
    assert await gate(world.node, sandbox) is None

    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert (await world.node.unprepare(claim), hooks(world)) == ("", [])


async def test_it_serves_a_link_that_names_it(world):
    report_idle(world, is_idle=True)
    _, sandbox = await world.pod({"firewall": {}})
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert hooks(world) == ALL_HOOKS


async def test_it_repairs_and_undoes_its_earlier_work(world):
    _, sandbox = await world.pod()
    report_idle(world, is_idle=True)
    applied = world.plugins["firewall"].applied
    applied.clear()
    await world.node.clock.advance(10)
    assert list(applied.values()) == ["default"]

    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert applied == {}


async def test_it_gets_the_skipped_links_as_soon_as_it_has_work(world):
    report_idle(world, is_idle=True)
    _, sandbox = await world.pod()
    report_idle(world, is_idle=False)
    await world.node.clock.advance(0.1)
    applied = world.plugins["firewall"].applied
    assert list(applied.values()) == ["default"]

    report_idle(world, is_idle=True)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert applied == {}


async def test_it_gets_the_last_step_if_its_work_begins_during_that_of_another_plugin(world):
    class Waking(dict):
        def __setitem__(self, *_):
            report_idle(world, is_idle=False)

    report_idle(world, is_idle=True)
    world.plugins["shaper"].applied = Waking()
    await world.pod({"shaper": {}})
    assert hooks(world) == ["after_attach"]


async def test_it_can_hold_back_a_new_link_once_it_has_work(world):
    report_idle(world, is_idle=True)
    report_idle(world, is_idle=False)
    world.plugins["firewall"].errors["plan_link"] = AttachPending("no rules yet")
    _, sandbox = await world.pod()
    assert "no rules yet" in await gate(world.node, sandbox)


async def test_a_restarted_agent_shows_it_the_skipped_links(world):
    report_idle(world, is_idle=True)
    await world.pod()
    await world.start(**PLUGINS)
    await world.node.clock.advance(1)
    assert list(world.plugins["firewall"].applied.values()) == ["default"]
