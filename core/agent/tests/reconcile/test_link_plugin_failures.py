"""A link plugin does its work although something else is broken, and a broken one loses no undo."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import DeviceError, Verified

from .linkworld import World
from .sandboxworld import BUDGET, run

FOR_ALL_LINKS = {"all_links": True}


@pytest.fixture
async def world(node):
    world = World(node)
    yield world
    world.stop()


@pytest.mark.parametrize("hook", ["plan_link", "before_attach"])
async def test_a_plugin_that_cannot_repair_does_not_keep_another_from_it(world, hook):
    await world.start(firewall={}, shaper={})
    await world.pod({"shaper": {}})
    world.plugins["firewall"].errors[hook] = DeviceError("nft is missing")
    world.plugins["shaper"].applied.clear()
    await world.start(firewall=FOR_ALL_LINKS, shaper={})
    await world.node.clock.advance(10)
    assert len(world.plugins["shaper"].applied) == 1
    assert list(world.node.engine.problems().values()) == ["link plugin firewall: nft is missing"]


async def test_a_late_plugin_that_fails_does_not_keep_another_late_one_away(world):
    await world.start(firewall={}, shaper={})
    await world.pod()
    world.plugins["firewall"].errors["before_attach"] = DeviceError("nft is missing")
    await world.start(firewall=FOR_ALL_LINKS, shaper=FOR_ALL_LINKS)
    await world.node.clock.advance(10)
    assert len(world.plugins["shaper"].applied) == 1


@pytest.mark.parametrize("hook", ["verify_devices", "recover_devices"])
async def test_a_manager_that_fails_does_not_keep_a_plugin_from_its_repair(world, hook):
    await world.start(firewall={})
    await world.pod({"firewall": {}})
    world.node.hooks.fakes["dummy"].answers["verify_devices"] = lambda *_: [Verified(drift=("the VLAN is gone",))]
    world.node.hooks.fail(hook, DeviceError("busy"), times=100)
    world.plugins["firewall"].applied.clear()
    await world.node.clock.advance(10)
    assert len(world.plugins["firewall"].applied) == 1


async def test_a_new_plugin_gets_the_labels_of_a_pod_that_the_runtime_lists_late(world):
    await world.start()
    claim = world.node.claim("a", "dummy0")
    await world.node.prepare(claim)
    await run(world.node, sandbox := replace(world.node.sandbox(claim), labels={"app": "db"}))
    await world.start(listed=False, firewall=FOR_ALL_LINKS)
    await world.node.clock.advance(4)
    await world.node.sandboxes.synchronize([sandbox])
    await world.node.clock.advance(4)
    assert world.plugins["firewall"].seen["before_attach"].link.pod.labels == {"app": "db"}


async def test_a_device_is_held_until_a_plugin_with_invalid_settings_can_undo_its_work(world):
    await world.start(firewall={})
    claim, sandbox = await world.pod({"firewall": {}})
    await world.start({"firewall": {"unknownKey": 1}}, firewall={})
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert world.node.links.inside == {}
    assert "pluginConfigs.firewall.unknownKey" in await world.node.unprepare(claim)

    await world.start(firewall={})
    assert await world.node.unprepare(claim) == ""
    assert world.calls[-1] == ("after_detach", "firewall", "host")
