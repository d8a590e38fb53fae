"""Link plugins in the reconcile loop: order, failures, repairs and sweeps."""

from dataclasses import replace

import pytest

from dragoman.status.claim_problems import ClaimProblems
from dragoman_hookspecs import AttachPending, DeviceDescription, DeviceError, Pod, Prepared
from tests.fakes.node import opaque

from .linkworld import Parameters, World
from .sandboxworld import BUDGET, gate, run

FIREWALL = {"firewall": {}}
FOR_ALL_LINKS = {"all_links": True}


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
    await world.start(shaper={}, firewall={}, tuning={"order": -1}, unnamed={})
    claim, sandbox = await world.pod({"firewall": {}, "shaper": {}, "tuning": {}})
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    in_order = ["tuning", "firewall", "shaper"]
    assert world.calls == [
        *(("plan_link", name, "host") for name in in_order),
        *(("before_attach", name, "host") for name in in_order),
        *(("after_attach", name, "pod") for name in in_order),
        *(("before_detach", name, "pod") for name in reversed(in_order)),
        *(("after_detach", name, "host") for name in reversed(in_order)),
    ]
    assert await world.node.unprepare(claim) == ""


@pytest.mark.parametrize(("of_class", "network"), [({}, "storage"), ({"reportAs": {"name": "ns/nad"}}, "ns/nad")])
@pytest.mark.parametrize("lost", [False, True])
async def test_a_plugin_learns_the_same_link_before_it_enters_and_after_a_restart(world, of_class, network, lost):
    world.node.hooks.fakes["dummy"].applies |= {"reportAs"}
    await world.start(firewall={})
    own = {"podIfName": "net{n}", "addresses": ["192.0.2.7/24"], "linkPlugins": {"firewall": {"policy": "accept"}}}
    claim = world.node.claim("a", "dummy0", config=(opaque(of_class, source="FromClass"), opaque(own)))
    world.node.source.put(claim := replace(claim, results=(replace(claim.results[0], device_class="storage"),)))
    await world.node.prepare(claim)
    await run(world.node, sandbox := replace(world.node.sandbox(claim), labels={"app": "db"}))
    await world.node.clock.advance(1)

    await world.start(firewall={}, lost=lost)
    await world.node.clock.advance(1)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    first, last = (world.plugins["firewall"].seen[hook].link for hook in ("before_attach", "after_detach"))
    assert first.id == last.id
    for link in (first, last):
        assert link.pod == Pod(namespace="default", name="a-pod", uid="a-pod-uid", labels={"app": "db"})
        assert (link.network, link.interface, link.host_name, link.manager) == (network, "net1", "dummy0", "dummy")
        assert (link.parameters, link.plan, link.netns.path) == (
            Parameters("accept"),
            {"previous": "none"},
            sandbox.netns_path,
        )
    assert first.addresses == ("192.0.2.7/24",)


async def test_a_plugin_for_all_links_acts_with_and_without_parameters(world):
    await world.start(firewall=FOR_ALL_LINKS)
    await world.pod()
    await world.pod({"firewall": {"policy": "accept"}}, "b", "dummy1")
    assert list(world.plugins["firewall"].applied.values()) == ["default", "accept"]


@pytest.mark.variation
@pytest.mark.parametrize("hook", ["plan_link", "before_attach", "after_attach"])
@pytest.mark.parametrize(
    "error", [DeviceError("nft is missing"), KeyError("nft is missing"), AttachPending("nft is missing")]
)
async def test_no_container_starts_while_a_plugin_fails(world, hook, error):
    await world.start(firewall={})
    world.plugins["firewall"].errors[hook] = error
    _, sandbox = await world.pod(FIREWALL)
    await world.node.clock.advance(30)

    for text in (await gate(world.node, sandbox), world.events("DeviceNotAttached")[0]):
        assert "link plugin firewall: " in text
        assert "nft is missing" in text
    assert (await world.node.guards(), world.node.links.inside) == ([], {})

    world.plugins["firewall"].errors.clear()
    await world.node.clock.advance(10)
    assert (await gate(world.node, sandbox), len(world.plugins["firewall"].applied)) == (None, 1)


async def test_a_restored_link_is_announced_to_the_plugin_before_it_returns(world):
    await world.start(firewall={})
    await world.pod(FIREWALL)
    world.calls.clear()
    world.node.links.take_out("tag:dummy0")
    await world.node.clock.advance(1)
    assert world.calls[-2:] == [("before_attach", "firewall", "host"), ("after_attach", "firewall", "pod")]


@pytest.mark.parametrize("hook", ["before_detach", "after_detach"])
async def test_a_failed_undo_holds_the_device_but_neither_the_link_nor_the_other_plugins(world, hook):
    await world.start(firewall={}, shaper={})
    claim, sandbox = await world.pod({"firewall": {}, "shaper": {}})
    world.plugins["shaper"].errors[hook] = DeviceError("the qdisc is busy")
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)

    assert (world.node.links.inside, world.plugins["firewall"].applied) == ({}, {})
    assert ("after_detach", "firewall", "host") in world.calls
    assert "link plugin shaper: the qdisc is busy" in await world.node.unprepare(claim)
    world.plugins["shaper"].errors.clear()
    assert await world.node.unprepare(claim) == ""


async def test_what_guards_a_link_stays_until_the_link_has_left(world):
    await world.start(firewall={})
    _, sandbox = await world.pod(FIREWALL)
    world.node.hooks.fail("detach_device", DeviceError("busy"), times=100)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert [hook for hook, _, _ in world.calls if "detach" in hook] == ["before_detach"]


async def test_a_plugin_that_was_removed_holds_no_device_and_lets_no_new_sandbox_start(world, logged):
    await world.start(firewall={})
    claim, sandbox = await world.pod(FIREWALL)
    await world.start()
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert any("link plugin firewall is not loaded" in each for each in logged)

    await run(world.node, second := world.node.sandbox(claim, number=2))
    assert "link plugin firewall is not installed on this node" in await gate(world.node, second)
    assert await world.node.unprepare(claim) == ""


async def test_a_disabled_plugin_undoes_its_work_and_takes_no_new_link(world):
    await world.start(firewall=FOR_ALL_LINKS)
    _, sandbox = await world.pod()
    await world.start({"firewall": {"enabled": False}}, firewall=FOR_ALL_LINKS)
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    _, other = await world.pod(None, "b", "dummy1")
    await world.node.clock.advance(10)

    assert (await gate(world.node, other), world.plugins["firewall"].applied) == (None, {})
    claim = world.node.claim("c", "dummy2", config=(opaque({"linkPlugins": FIREWALL}),))
    assert "pluginConfigs.firewall.enabled is false" in (await world.node.prepare(claim)).error


async def test_no_link_enters_a_pod_while_a_plugin_for_all_links_has_invalid_settings(world):
    await world.start({"firewall": {"unknownKey": 1}}, firewall=FOR_ALL_LINKS)
    _, sandbox = await world.pod()
    assert "pluginConfigs.firewall.unknownKey" in await gate(world.node, sandbox)
    assert world.node.links.inside == {}


@pytest.mark.parametrize(
    ("plugins", "message"),
    [
        ({"shaper": {}}, "linkPlugins.shaper: no link plugin of this name is installed (there is firewall)"),
        (
            {"firewall": {"policy": "misspelt"}},
            "link plugin firewall refuses request net (device dummy0): policy: is unknown",
        ),
    ],
)
async def test_a_claim_is_refused_with_the_place_of_its_mistake(world, plugins, message):
    await world.start(firewall={})
    assert message in await refusal(world, plugins)


async def test_a_device_without_a_link_is_refused_only_if_it_names_a_plugin(world):
    await world.start(firewall=FOR_ALL_LINKS)
    world.node.hooks.fakes["dummy"].answers["setup_device"] = lambda *_: Prepared()
    assert "device dummy0 puts no link into the pod" in await refusal(world, FIREWALL)
    _, sandbox = await world.pod()
    assert (await gate(world.node, sandbox), world.calls) == (None, [])


async def test_a_plugin_describes_an_attached_link_that_does_not_name_it_within_the_limit_of_attributes(world):
    def describe(device):
        attributes = {"deviceManager": "mine", "inPod": device.record.attached is not None}
        return DeviceDescription(attributes=attributes | {f"filler{number}": number for number in range(32)})

    await world.start(firewall={})
    world.plugins["firewall"].describe = describe
    await world.pod()

    [[device]] = world.node.hooks.written.values()
    assert (device.attributes["inPod"], device.attributes["deviceManager"]) == ({"bool": True}, {"string": "dummy"})
    assert len(device.attributes) == 32


async def test_a_broken_description_fails_only_the_claims_that_name_the_plugin(world):
    await world.start(firewall={})
    world.plugins["firewall"].describe = lambda _: "drop"
    assert "link plugin firewall: describe_claim" in await refusal(world, FIREWALL)
    _, sandbox = await world.pod()
    assert await gate(world.node, sandbox) is None


@pytest.mark.parametrize(
    ("describes", "plugins", "is_called"),
    [
        (lambda record: record.allocation.device.name == "dummy0", None, True),
        (lambda record: record.allocation.device.name == "dummy1", None, False),
        (lambda _: False, FIREWALL, True),
        (lambda record: record.plan["missing"], None, False),
    ],
    ids=["its device", "another device", "named", "raises"],
)
async def test_a_plugin_is_not_asked_about_a_claim_to_which_it_has_nothing_to_add(world, describes, plugins, is_called):
    await world.start(firewall={"describes": describes})
    world.plugins["firewall"].describe = lambda _: DeviceDescription(attributes={"policy": "drop"})
    _, sandbox = await world.pod(plugins)

    [[device]] = world.node.hooks.written.values()
    assert ("policy" in device.attributes, await gate(world.node, sandbox)) == (is_called, None)


async def test_lost_work_is_reported_and_repaired_with_the_link_in_place(world):
    await world.start(firewall={}, shaper={})
    await world.pod({"firewall": {}, "shaper": {}})
    world.calls.clear()
    world.plugins["firewall"].applied.clear()
    await world.node.clock.advance(10)

    assert world.calls == [("before_attach", "firewall", "pod"), ("after_attach", "firewall", "pod")]
    assert world.events("DeviceDrifted") == [
        "device dummy0: link plugin firewall found a change (the rules are gone); repairing it; "
        "if this recurs, stop the program that makes the change"
    ]
    assert world.node.engine.problems() == {}


async def test_a_repair_that_fails_shows_in_the_claim_until_it_works(world):
    await world.start(firewall={})
    claim, _ = await world.pod(FIREWALL)
    world.plugins["firewall"].applied.clear()
    world.plugins["firewall"].errors["after_attach"] = DeviceError("nft is missing")
    await world.node.clock.advance(30)

    ready = world.node.status.last(claim.uid).devices[0].conditions[0]
    assert (ready.status, ready.reason, ready.message) == ("False", "Drifted", "link plugin firewall: nft is missing")
    assert (len(world.events("DeviceDrifted")), list(world.node.links.inside)) == (1, ["tag:dummy0"])
    world.plugins["firewall"].errors.clear()
    await world.node.clock.advance(15)
    assert world.node.status.last(claim.uid).devices[0].conditions[0].status == "True"


async def test_a_new_plugin_for_all_links_reaches_running_pods_even_if_its_first_attempt_ends_in_a_crash(world):
    await world.start()
    _, sandbox = await world.pod()
    await world.start(firewall={})
    world.plugins["firewall"].errors["after_attach"] = DeviceError("nft is missing")
    await world.start(firewall=FOR_ALL_LINKS)
    await world.node.clock.advance(4)
    world.plugins["firewall"].errors.clear()
    await world.start(firewall=FOR_ALL_LINKS)
    await world.node.clock.advance(10)

    assert (list(world.plugins["firewall"].applied.values()), world.events("DeviceDrifted")) == (["default"], [])
    assert [each for each in world.calls if each[0] == "plan_link"] == [("plan_link", "firewall", "pod")]
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert world.plugins["firewall"].applied == {}


async def test_a_plugin_sweeps_at_start_and_periodically_with_its_own_links(world):
    await world.start(firewall={})
    await world.pod(FIREWALL)
    await world.pod(None, "b", "dummy1")
    await world.start(firewall={})
    await world.node.clock.advance(290)
    assert world.plugins["firewall"].sweeps == [[], ["a-pod"]]
    await world.node.clock.advance(20)
    assert world.plugins["firewall"].sweeps == [[], ["a-pod"], ["a-pod"]]


async def test_nothing_is_swept_until_the_ledger_has_been_compared_with_the_pods(world):
    world.node.hooks.addresses.unrecorded = None
    await world.start(firewall={})
    await world.node.clock.advance(310)
    assert world.plugins["firewall"].sweeps == []


async def test_status_names_the_pods_of_a_plugin_that_was_removed_until_they_end(world):
    await world.start(firewall={})
    _, sandbox = await world.pod(FIREWALL)
    await world.pod(None, "b", "dummy1")
    assert ClaimProblems(world.node.engine).current() == []
    await world.start()

    (problem,) = ClaimProblems(world.node.engine).current()
    assert (problem.reason, problem.message.endswith("its work for default/a-pod")) == ("LinkPluginMissing", True)
    assert len(problem.facts.pod_uids) == 1
    await world.node.sandboxes.stop_sandbox(sandbox, BUDGET)
    assert ClaimProblems(world.node.engine).current() == []
