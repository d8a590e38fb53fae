"""Link plugins in the reconcile loop: order, failures, repairs and sweeps."""

from dataclasses import replace

import pytest

from dragoman.status.claim_problems import ClaimProblems
from dragoman_hookspecs import AttachPending, DeviceDescription, DeviceError, Pod, Prepared
from tests.fakes.node import opaque

from .linkworld import Colour, World
from .sandboxworld import BUDGET, gate, run

PAINT = {"paint": {}}
EVERYWHERE = {"all_links": True}


@pytest.fixture
async def world(node):
    world = World(node)
    yield world
    world.stop()


async def refusal(world, plugins):
    config = (opaque({"linkPlugins": plugins}),)
    error = (await world.node.prepare(world.node.claim("a", "dummy0", config=config))).error
    assert not any((await world.node.left()).values())
    return error


async def test_steps_run_by_order_and_then_by_type_around_the_move_and_are_undone_in_reverse(world):
    await world.start(b={}, a={}, z={"order": -1}, unnamed={})
    claim, sandbox = await world.pod({"a": {}, "b": {}, "z": {}})
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    assert world.calls == [
        *(("plan_link", name, "host") for name in "zab"),
        *(("before_attach", name, "host") for name in "zab"),
        *(("after_attach", name, "pod") for name in "zab"),
        *(("before_detach", name, "pod") for name in "baz"),
        *(("after_detach", name, "host") for name in "baz"),
    ]
    assert await world.node.unprepare(claim) == ""


@pytest.mark.parametrize(("of_class", "network"), [({}, "storage"), ({"reportAs": {"name": "ns/nad"}}, "ns/nad")])
@pytest.mark.parametrize("lost", [False, True])
async def test_a_plugin_learns_the_same_link_before_it_enters_and_after_a_restart(world, of_class, network, lost):
    world.node.hooks.fakes["dummy"].applies |= {"reportAs"}
    await world.start(paint={})
    own = {"podIfName": "net{n}", "addresses": ["192.0.2.7/24"], "linkPlugins": {"paint": {"colour": "blue"}}}
    claim = world.node.claim("a", "dummy0", config=(opaque(of_class, source="FromClass"), opaque(own)))
    world.node.source.put(claim := replace(claim, results=(replace(claim.results[0], device_class="storage"),)))
    await world.node.prepare(claim)
    await run(world.node, sandbox := replace(world.node.sandbox(claim), labels={"app": "db"}))
    await world.node.clock.advance(1)

    await world.start(paint={}, lost=lost)
    await world.node.clock.advance(1)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    first, last = (world.painters["paint"].seen[hook].link for hook in ("before_attach", "after_detach"))
    assert first.id == last.id
    for link in (first, last):
        assert link.pod == Pod(namespace="default", name="a-pod", uid="a-pod-uid", labels={"app": "db"})
        assert (link.network, link.interface, link.host_name, link.manager) == (network, "net1", "dummy0", "dummy")
        assert (link.parameters, link.plan, link.netns.path) == (Colour("blue"), {"was": "grey"}, sandbox.netns_path)
    assert first.addresses == ("192.0.2.7/24",)


async def test_a_plugin_for_all_links_acts_with_and_without_parameters(world):
    await world.start(paint=EVERYWHERE)
    await world.pod()
    await world.pod({"paint": {"colour": "blue"}}, "b", "dummy1")
    assert list(world.painters["paint"].painted.values()) == ["clear", "blue"]


@pytest.mark.variation
@pytest.mark.parametrize("hook", ["plan_link", "before_attach", "after_attach"])
@pytest.mark.parametrize("error", [DeviceError("no brush"), KeyError("no brush"), AttachPending("no brush")])
async def test_no_container_starts_while_a_plugin_fails(world, hook, error):
    await world.start(paint={})
    world.painters["paint"].errors[hook] = error
    _, sandbox = await world.pod(PAINT)
    await world.node.clock.advance(30)

    for text in (await gate(world.node, sandbox), world.events("DeviceNotAttached")[0]):
        assert "link plugin paint: " in text
        assert "no brush" in text
    assert (await world.node.guards(), world.node.links.inside) == ([], {})

    world.painters["paint"].errors.clear()
    await world.node.clock.advance(10)
    assert (await gate(world.node, sandbox), len(world.painters["paint"].painted)) == (None, 1)


async def test_a_restored_link_is_announced_to_the_plugin_before_it_returns(world):
    await world.start(paint={})
    await world.pod(PAINT)
    world.calls.clear()
    world.node.links.take_out("tag:dummy0")
    await world.node.clock.advance(1)
    assert world.calls[-2:] == [("before_attach", "paint", "host"), ("after_attach", "paint", "pod")]


@pytest.mark.parametrize("hook", ["before_detach", "after_detach"])
async def test_a_failed_undo_holds_the_device_but_neither_the_link_nor_the_other_plugins(world, hook):
    await world.start(a={}, b={})
    claim, sandbox = await world.pod({"a": {}, "b": {}})
    world.painters["b"].errors[hook] = DeviceError("it sticks")
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    assert (world.node.links.inside, world.painters["a"].painted) == ({}, {})
    assert ("after_detach", "a", "host") in world.calls
    assert "link plugin b: it sticks" in await world.node.unprepare(claim)
    world.painters["b"].errors.clear()
    assert await world.node.unprepare(claim) == ""


async def test_what_guards_a_link_stays_until_the_link_has_left(world):
    await world.start(paint={})
    _, sandbox = await world.pod(PAINT)
    world.node.hooks.fail("detach_device", DeviceError("busy"), times=100)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert [hook for hook, _, _ in world.calls if "detach" in hook] == ["before_detach"]


async def test_a_plugin_that_was_removed_holds_no_device_and_lets_no_new_sandbox_start(world, logged):
    await world.start(paint={})
    claim, sandbox = await world.pod(PAINT)
    await world.start()
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert any("link plugin paint is not loaded" in each for each in logged)

    await run(world.node, second := world.node.sandbox(claim, number=2))
    assert "link plugin paint is not installed on this node" in await gate(world.node, second)
    assert await world.node.unprepare(claim) == ""


async def test_a_disabled_plugin_undoes_its_work_and_takes_no_new_link(world):
    await world.start(paint=EVERYWHERE)
    _, sandbox = await world.pod()
    await world.start({"paint": {"enabled": False}}, paint=EVERYWHERE)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    _, other = await world.pod(None, "b", "dummy1")
    await world.node.clock.advance(10)

    assert (await gate(world.node, other), world.painters["paint"].painted) == (None, {})
    claim = world.node.claim("c", "dummy2", config=(opaque({"linkPlugins": PAINT}),))
    assert "pluginConfigs.paint.enabled is false" in (await world.node.prepare(claim)).error


async def test_no_link_enters_a_pod_while_a_plugin_for_all_links_has_invalid_settings(world):
    await world.start({"paint": {"gloss": 1}}, paint=EVERYWHERE)
    _, sandbox = await world.pod()
    assert "pluginConfigs.paint.gloss" in await gate(world.node, sandbox)
    assert world.node.links.inside == {}


@pytest.mark.parametrize(
    ("plugins", "message"),
    [
        ({"firewall": {}}, "linkPlugins.firewall: no link plugin of this name is installed (there is paint)"),
        ({"paint": {"colour": "mauve"}}, "link plugin paint refuses request net (device dummy0): colour: is not"),
    ],
)
async def test_a_claim_is_refused_with_the_place_of_its_mistake(world, plugins, message):
    await world.start(paint={})
    assert message in await refusal(world, plugins)


async def test_a_device_without_a_link_is_refused_only_if_it_names_a_plugin(world):
    await world.start(paint=EVERYWHERE)
    world.node.hooks.fakes["dummy"].answers["setup_device"] = lambda *_: Prepared()
    assert "device dummy0 puts no link into the pod" in await refusal(world, PAINT)
    _, sandbox = await world.pod()
    assert (await gate(world.node, sandbox), world.calls) == (None, [])


async def test_a_plugin_describes_an_attached_link_that_does_not_name_it_within_the_limit_of_attributes(world):
    def describe(device):
        attributes = {"deviceManager": "mine", "inPod": device.record.attached is not None}
        return DeviceDescription(attributes=attributes | {f"filler{number}": number for number in range(32)})

    await world.start(paint={})
    world.painters["paint"].describe = describe
    await world.pod()

    [[device]] = world.node.hooks.written.values()
    assert (device.attributes["inPod"], device.attributes["deviceManager"]) == ({"bool": True}, {"string": "dummy"})
    assert len(device.attributes) == 32


async def test_a_broken_description_fails_only_the_claims_that_name_the_plugin(world):
    await world.start(paint={})
    world.painters["paint"].describe = lambda _: "red"
    assert "link plugin paint: describe_claim" in await refusal(world, PAINT)
    _, sandbox = await world.pod()
    assert await gate(world.node, sandbox) is None


@pytest.mark.parametrize(
    ("describes", "plugins", "is_called"),
    [
        (lambda record: record.allocation.device.name == "dummy0", None, True),
        (lambda record: record.allocation.device.name == "dummy1", None, False),
        (lambda _: False, PAINT, True),
        (lambda record: record.plan["missing"], None, False),
    ],
    ids=["its device", "another device", "named", "raises"],
)
async def test_a_plugin_is_not_asked_about_a_claim_to_which_it_has_nothing_to_add(world, describes, plugins, is_called):
    await world.start(paint={"describes": describes})
    world.painters["paint"].describe = lambda _: DeviceDescription(attributes={"colour": "red"})
    _, sandbox = await world.pod(plugins)

    [[device]] = world.node.hooks.written.values()
    assert ("colour" in device.attributes, await gate(world.node, sandbox)) == (is_called, None)


async def test_lost_work_is_reported_and_repaired_with_the_link_in_place(world):
    await world.start(paint={}, other={})
    await world.pod({"paint": {}, "other": {}})
    world.calls.clear()
    world.painters["paint"].painted.clear()
    await world.node.clock.advance(10)

    assert world.calls == [("before_attach", "paint", "pod"), ("after_attach", "paint", "pod")]
    assert world.events("DeviceDrifted") == [
        "device dummy0: link plugin paint found a change (the paint is gone); repairing it; "
        "if this recurs, stop the program that makes the change"
    ]
    assert world.node.engine.problems() == {}


async def test_a_repair_that_fails_shows_in_the_claim_until_it_works(world):
    await world.start(paint={})
    claim, _ = await world.pod(PAINT)
    world.painters["paint"].painted.clear()
    world.painters["paint"].errors["after_attach"] = DeviceError("no brush")
    await world.node.clock.advance(30)

    ready = world.node.status.last(claim.uid).devices[0].conditions[0]
    assert (ready.status, ready.reason, ready.message) == ("False", "Drifted", "link plugin paint: no brush")
    assert (len(world.events("DeviceDrifted")), list(world.node.links.inside)) == (1, ["tag:dummy0"])
    world.painters["paint"].errors.clear()
    await world.node.clock.advance(15)
    assert world.node.status.last(claim.uid).devices[0].conditions[0].status == "True"


async def test_a_new_plugin_for_all_links_reaches_running_pods_even_if_its_first_attempt_ends_in_a_crash(world):
    await world.start()
    _, sandbox = await world.pod()
    await world.start(paint={})
    world.painters["paint"].errors["after_attach"] = DeviceError("no brush")
    await world.start(paint=EVERYWHERE)
    await world.node.clock.advance(4)
    world.painters["paint"].errors.clear()
    await world.start(paint=EVERYWHERE)
    await world.node.clock.advance(10)

    assert (list(world.painters["paint"].painted.values()), world.events("DeviceDrifted")) == (["clear"], [])
    assert [each for each in world.calls if each[0] == "plan_link"] == [("plan_link", "paint", "pod")]
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert world.painters["paint"].painted == {}


async def test_a_plugin_sweeps_at_start_and_periodically_with_its_own_links(world):
    await world.start(paint={})
    await world.pod(PAINT)
    await world.pod(None, "b", "dummy1")
    await world.start(paint={})
    await world.node.clock.advance(290)
    assert world.painters["paint"].sweeps == [[], ["a-pod"]]
    await world.node.clock.advance(20)
    assert world.painters["paint"].sweeps == [[], ["a-pod"], ["a-pod"]]


async def test_nothing_is_swept_until_the_ledger_has_been_compared_with_the_pods(world):
    world.node.hooks.addresses.unrecorded = None
    await world.start(paint={})
    await world.node.clock.advance(310)
    assert world.painters["paint"].sweeps == []


async def test_status_names_the_pods_of_a_plugin_that_was_removed_until_they_end(world):
    await world.start(paint={})
    _, sandbox = await world.pod(PAINT)
    await world.pod(None, "b", "dummy1")
    assert ClaimProblems(world.node.engine).current() == []
    await world.start()

    (problem,) = ClaimProblems(world.node.engine).current()
    assert (problem.reason, problem.message.endswith("its work for default/a-pod")) == ("LinkPluginMissing", True)
    assert len(problem.facts.pod_uids) == 1
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert ClaimProblems(world.node.engine).current() == []
