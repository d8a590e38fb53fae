"""The count of a Network's nodes, and the metric of those that it has lost."""

from prometheus_client.parser import text_string_to_metric_families

from dragoman_kit import generated
from plugins.network.tests.integration.world import DRIVER

WIRED = {"type": "macvlan", "parent": "eth1", "nodeSelector": {"matchLabels": {"wired": "yes"}}}


def add_node(world, name, links, **labels):
    world.api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name, "labels": labels}})
    if links:
        head = {"apiVersion": generated.API_VERSION, "kind": "NodeReport", "metadata": {"name": name}}
        report = world.api.create(head | {"spec": {"driver": DRIVER, "nodeName": name}})
        world.api.update_status(report | {"status": {"links": links}})


def publish(world, node):
    (entry,) = world.entries()
    device = {"name": "mv", "attributes": {"entry": {"string": entry["name"]}}, "allowMultipleAllocations": True}
    pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
    head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceSlice", "metadata": {"name": node}}
    world.api.create(head | {"spec": {"driver": DRIVER, "nodeName": node, "pool": pool, "devices": [device]}})


def set_ready(world, node, status):
    conditions = [{"type": "Ready", "status": status}]
    world.api.update_status(world.api.get("nodes", node) | {"status": {"conditions": conditions}})


def status(world):
    return world.api.get("networks", "lan").get("status", {})


def metrics(world):
    """Return the usable, the selected and the lost nodes."""
    families = text_string_to_metric_families(world.metrics()) if hasattr(world, "metrics") else ()
    return [sample.value for family in families if family.name.endswith("nodes") for sample in family.samples]


async def test_only_a_ready_node_that_has_offered_the_network_is_lost_also_after_a_restart(world):
    for name, links in (("a", ["eth1"]), ("b", ["eth1"]), ("c", ["eth2"]), ("without-agent", None)):
        add_node(world, name, links, wired="yes")
    add_node(world, "unselected", ["eth2"])

    async with world.controller():
        await world.settle(WIRED)
        publish(world, "a")
        publish(world, "b")
        await world.until(lambda: status(world).get("nodesShown") == "2/3")
        assert (status(world)["nodes"], world.ready()["status"]) == (2, "True")
        assert world.ready()["message"] == "on node c, there is no link eth1"
        assert metrics(world) == [2, 3, 0]

        world.api.delete("resourceslices", "b")
        await world.until(lambda: status(world).get("lostNodes") == ["b"])
        assert metrics(world) == [1, 3, 1]

    del world.metrics
    async with world.controller():
        await world.until(lambda: metrics(world) == [1, 3, 1])
        set_ready(world, "b", "Unknown")
        await world.until(lambda: metrics(world) == [1, 3, 0])

        node = world.api.get("nodes", "b")
        world.api.update(node | {"metadata": node["metadata"] | {"labels": {}}})
        await world.until(lambda: status(world)["nodesShown"] == "1/2")
        assert "lostNodes" not in status(world)

        world.api.delete("networks", "lan")
        await world.until(lambda: not metrics(world))


async def test_an_unreachable_node_is_not_counted_and_the_network_stays_ready(world):
    add_node(world, "a", ["eth1"], wired="yes")
    async with world.controller():
        await world.settle(WIRED)
        publish(world, "a")
        await world.until(lambda: status(world).get("nodesShown") == "1/1")
        ready = world.ready()

        set_ready(world, "a", "Unknown")
        await world.until(lambda: status(world)["nodesShown"] == "0/1")
        assert (world.ready(), metrics(world)[0]) == (ready, 0)

        set_ready(world, "a", "True")
        await world.until(lambda: status(world)["nodesShown"] == "1/1")
