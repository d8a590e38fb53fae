"""A link plugin does its work although something else is broken, and a broken one loses no undo."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Verified

from .linkworld import World
from .sandboxworld import BUDGET, run

EVERYWHERE = {"all_links": True}


@pytest.fixture
async def world(node):
    world = World(node)
    yield world
    world.stop()


@pytest.mark.parametrize("hook", ["plan_link", "before_attach"])
async def test_a_plugin_that_cannot_repair_does_not_keep_another_from_it(world, hook):
    await world.start(a={}, b={})
    await world.pod({"b": {}})
    world.painters["a"].errors[hook] = DeviceError("no brush")
    world.painters["b"].painted.clear()
    await world.start(a=EVERYWHERE, b={})
    await world.node.clock.advance(10)
    assert len(world.painters["b"].painted) == 1
    assert list(world.node.engine.problems().values()) == ["link plugin a: no brush"]


async def test_a_late_plugin_that_fails_does_not_keep_another_late_one_away(world):
    await world.start(a={}, b={})
    await world.pod()
    world.painters["a"].errors["before_attach"] = DeviceError("no brush")
    await world.start(a=EVERYWHERE, b=EVERYWHERE)
    await world.node.clock.advance(10)
    assert len(world.painters["b"].painted) == 1


@pytest.mark.parametrize("hook", ["verify_devices", "recover_devices"])
async def test_a_manager_that_fails_does_not_keep_a_plugin_from_its_repair(world, hook):
    await world.start(paint={})
    await world.pod({"paint": {}})
    world.node.hooks.fakes["dummy"].answers["verify_devices"] = lambda *_: [Verified(drift=("the VLAN is gone",))]
    world.node.hooks.fail(hook, DeviceError("busy"), times=100)
    world.painters["paint"].painted.clear()
    await world.node.clock.advance(10)
    assert len(world.painters["paint"].painted) == 1


async def test_a_new_plugin_gets_the_labels_of_a_pod_that_the_runtime_lists_late(world):
    await world.start()
    claim = world.node.claim("a", "dummy0")
    await world.node.prepare(claim)
    await run(world.node, sandbox := replace(world.node.sandbox(claim), labels={"app": "db"}))
    await world.start(listed=False, paint=EVERYWHERE)
    await world.node.clock.advance(4)
    await world.node.sandboxes.synchronize([sandbox])
    await world.node.clock.advance(4)
    assert world.painters["paint"].seen["before_attach"].link.pod.labels == {"app": "db"}


async def test_a_device_is_held_until_a_plugin_with_invalid_settings_can_undo_its_work(world):
    await world.start(paint={})
    claim, sandbox = await world.pod({"paint": {}})
    await world.start({"paint": {"gloss": 1}}, paint={})
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert world.node.links.inside == {}
    assert "pluginConfigs.paint.gloss" in await world.node.unprepare(claim)

    await world.start(paint={})
    assert await world.node.unprepare(claim) == ""
    assert world.calls[-1] == ("after_detach", "paint", "host")
