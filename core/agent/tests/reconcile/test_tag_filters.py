"""When the plugin for closed VLANs is called, and that no pod depends on it."""

from dataclasses import dataclass, replace

import pytest

from dragoman.model.claims.closed_vlans import MayTag
from dragoman.status.claim_problems import ClaimProblems
from dragoman_hookspecs import COMMON_PARAMETERS, AllocatedNetwork, Device, DeviceError, Inventory
from tests.fakes.hooks import FakeManager
from tests.fakes.node import opaque

from .linkworld import World
from .sandboxworld import gate, run

PLUGIN = {"tags": {"drops_closed_vlans": True}}


@dataclass(frozen=True, kw_only=True)
class Own:
    vlan_trunk: tuple[int, ...] = ()


@pytest.fixture
async def world(node_of):
    attributes = {"entry": "network-lan-0123456789", "parentIfName": "eth1"}
    inventory = Inventory(devices=(Device(name="link", identity="tag:link", attributes=attributes),))
    world = World(node_of(FakeManager(inventory=inventory, applies=COMMON_PARAMETERS | {"vlan"}, parameters=Own)))
    world.node.agent.closed = {"eth1": frozenset({100})}
    await world.start(**PLUGIN)
    yield world
    world.stop()


async def start_pod(world, device_class="lan", **parameters):
    node = world.node
    claim = node.claim("a", "link", config=(opaque(parameters, source="FromClass"),))
    record = AllocatedNetwork(name="lan") if device_class == "lan" else None
    claim = replace(claim, results=(replace(claim.results[0], device_class=device_class, network_record=record),))
    node.source.put(claim)
    assert (await node.prepare(claim)).error == ""
    await run(node, sandbox := node.sandbox(claim))
    assert await gate(node, sandbox) is None
    return sandbox


def dropped(world):
    return world.plugins["tags"].seen["before_attach"].closed_vlans


def problems(world):
    return [f"{each.reason}: {each.message}" for each in ClaimProblems(world.node.engine).current()]


@pytest.mark.parametrize("device_class", ["lan", "own", "multus.a.b"])
async def test_the_rule_follows_the_closed_vlans_also_across_a_restart(world, device_class):
    await start_pod(world, device_class)
    assert (world.calls, dropped(world)) == ([("before_attach", "tags", "pod")], (100,))
    assert [each.link_plans for each in world.node.ledger.attachments()] == [()]

    world.node.agent.closed = {"eth1": frozenset({100, 7})}
    await world.node.clock.advance(30)
    assert (len(world.calls), dropped(world)) == (2, (7, 100))

    world.node.agent.closed = {}
    await world.start(**PLUGIN)
    await world.node.clock.advance(30)
    assert (len(world.calls), dropped(world), world.node.events.events) == (3, (), [])


@pytest.mark.parametrize(
    ("parent", "pod"),
    [("eth2", {}), ("eth1", {"vlan": 200}), ("eth1", {"vlanTrunk": [100]})],
    ids=["another parent", "in a VLAN", "a trunk"],
)
async def test_other_links_cost_no_call_and_no_lookup(world, parent, pod):
    world.node.agent.closed = {parent: frozenset({100})}
    world.node.source.pods_away = True  # A failed lookup would have the rule loaded.
    await start_pod(world, **pod)
    await world.node.clock.advance(30)
    assert world.calls == []


async def test_a_pod_that_may_tag_is_spared_as_soon_as_that_is_known(world):
    world.node.source.tagging, world.node.source.pods_away = {"a-pod": MayTag.YES}, True
    await start_pod(world)
    await world.node.clock.advance(10)
    assert dropped(world) == (100,)

    world.node.source.pods_away = False
    await world.node.clock.advance(30)
    assert dropped(world) == ()


async def test_a_pod_that_claims_to_run_a_guest_is_spared_only_once_the_guest_has_taken_the_link(world):
    world.node.source.tagging = {"a-pod": MayTag.ONCE_TAKEN}
    await start_pod(world)
    await world.node.clock.advance(60)
    assert (len(world.calls), dropped(world)) == (1, (100,))

    world.node.links.taken_by_guests.add("tag:link")
    await world.node.clock.advance(3)
    assert (len(world.calls), dropped(world)) == (2, ())

    await world.start(**PLUGIN)
    await world.node.clock.advance(60)
    assert (len(world.calls), dropped(world)) == (3, ())


async def test_a_link_that_returns_to_running_containers_is_filtered_before_it_enters(world):
    await start_pod(world)
    world.calls.clear()
    world.node.links.take_out("tag:link")
    await world.node.clock.advance(10)
    assert world.calls == [("before_attach", "tags", "host"), ("before_attach", "tags", "pod")]


async def test_a_rule_that_fails_is_reported_and_retried_and_the_device_stays_healthy(world):
    world.plugins["tags"].errors["before_attach"] = DeviceError("no egress hook")
    await start_pod(world)
    await world.node.clock.advance(10)
    reachable = "default/a-pod can send tagged frames into the VLANs of closed Networks"
    assert problems(world) == [f"ClosedVlansReachable: {reachable}: link plugin tags: no egress hook"]
    assert world.node.lost == {}

    world.plugins["tags"].errors.clear()
    await world.node.clock.advance(30)
    assert problems(world) == []


async def test_a_missing_plugin_is_reported_and_a_disabled_one_removes_its_rules(world):
    await world.start()
    await start_pod(world)
    assert "no link plugin that drops their tags is loaded" in str(problems(world))

    await world.start({"tags": {"enabled": False}}, **PLUGIN)
    await world.node.clock.advance(10)
    assert (problems(world), dropped(world)) == ([], ())
