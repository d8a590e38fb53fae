"""What one change costs among many Networks."""

import time

from dragoman_kit import generated
from dragoman_kit.timestamps import format_time
from dragoman_network._controller._counts import WRITES_PER_SECOND
from plugins.network.tests.integration.world import DRIVER

NAMES = [f"net{number}" for number in range(8)]
OWN_DEVICE = {"type": "macvlan", "parent": "eth1", "entry": {"count": 10}}


def publish(world, node):
    devices = [
        {"name": name, "attributes": {"entry": {"string": name}}, "allowMultipleAllocations": True}
        for name in sorted({entry["name"] for entry in world.entries()})
    ]
    pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
    spec = {"driver": DRIVER, "nodeName": node, "pool": pool, "devices": devices}
    head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceSlice", "metadata": {"name": node}}
    world.api.create(head | {"spec": spec})


def shown_nodes(world):
    return [world.api.get("networks", name).get("status", {}).get("nodes") for name in NAMES]


async def test_counts_of_ready_networks_are_written_a_few_a_second(world):
    for name in NAMES:
        world.define(OWN_DEVICE, name)
    async with world.controller():
        await world.until(lambda: len(world.entries()) == len(NAMES))
        publish(world, "a")
        await world.until(lambda: all(world.ready(name).get("reason") == "Ready" for name in NAMES))

        publish(world, "b")
        began = time.monotonic()
        await world.until(lambda: shown_nodes(world) == [2] * len(NAMES))
        # A lower limit, which a busy machine cannot break.
        assert time.monotonic() - began >= (len(NAMES) - 1) / WRITES_PER_SECOND


async def test_edits_and_readiness_do_not_wait_for_lagging_counts(world, monkeypatch):
    monkeypatch.setattr("dragoman_network._controller._counts.WRITES_PER_SECOND", 1e-6)  # so there is no second turn
    for name in NAMES:
        world.define(OWN_DEVICE, name)
    async with world.controller():
        await world.until(lambda: len(world.entries()) == len(NAMES))
        publish(world, "a")
        await world.until(lambda: all(world.ready(name).get("reason") == "Ready" for name in NAMES))
        publish(world, "b")
        await world.until(lambda: 2 in shown_nodes(world))

        lagging = NAMES[shown_nodes(world).index(1)]
        assert (await world.settle(OWN_DEVICE | {"podIfName": "data"}, lagging))["reason"] == "Ready"
        assert sorted(shown_nodes(world)) == [1] * (len(NAMES) - 2) + [2, 2]

        for node in ("a", "b"):
            world.api.delete("resourceslices", node)
        await world.until(lambda: all(world.ready(name)["reason"] == "NotOffered" for name in NAMES))
        assert shown_nodes(world) == [0] * len(NAMES)


async def test_a_joining_node_that_leaves_networks_unready_for_the_same_cause_is_counted_in_turn(world, monkeypatch):
    def join(node):
        head = {"apiVersion": generated.API_VERSION, "kind": "NodeReport", "metadata": {"name": node}}
        body = world.api.create(head | {"spec": {"driver": DRIVER, "nodeName": node}})
        world.api.update_status(body | {"status": {"renewTime": format_time(time.time()), "links": ["eth0"]}})

    def selected_nodes():
        return sorted(world.api.get("networks", name).get("status", {}).get("selectedNodes", 0) for name in NAMES)

    monkeypatch.setattr("dragoman_network._controller._counts.WRITES_PER_SECOND", 1e-6)  # so there is no second turn
    join("a")
    for name in NAMES:
        world.define(OWN_DEVICE, name)
    async with world.controller():
        await world.until(lambda: selected_nodes() == [1] * len(NAMES))
        await world.settle(OWN_DEVICE, "earlier")  # It is reconciled after all that is queued.
        join("b")
        await world.until(lambda: 2 in selected_nodes())
        await world.settle(OWN_DEVICE, "later")
        assert 1 in selected_nodes()

        publish(world, "a")
        await world.until(lambda: all(world.ready(name)["reason"] == "Ready" for name in NAMES))
