"""The condition ``Stalled``, by which Helm and Flux tell a refused Network from one that waits."""

from plugins.network.tests.integration.world import LAN


def stalled(world, name="lan"):
    conditions = world.api.get("networks", name).get("status", {}).get("conditions", ())
    return [each["reason"] for each in conditions if (each["type"], each["status"]) == ("Stalled", "True")]


async def test_an_invalid_network_is_stalled_at_once_and_one_that_waits_for_nodes_is_not(world):
    async with world.controller():
        await world.settle(LAN | {"mtu": 10})
        assert stalled(world) == ["InvalidSpec"]

        assert (await world.settle(LAN))["reason"] == "NotOffered"
        assert stalled(world) == []


async def test_an_overlap_stalls_a_network_only_if_it_lasts(world):
    async with world.controller():
        await world.settle(LAN)
    async with world.controller(grace_seconds=3600):
        assert (await world.settle(LAN, "two"))["reason"] == "AddressesRefused"
        assert stalled(world, "two") == []

    async with world.controller():
        await world.until(lambda: stalled(world, "two") == ["AddressesRefused"])
        world.api.delete("networks", "lan")
        await world.until(lambda: not stalled(world, "two"))


async def test_a_network_that_is_written_with_a_namespace_is_served_without_it(world):
    body = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "spec": LAN}
    body["metadata"] = {"name": "lan", "namespace": "red"}
    assert "namespace" not in world.api.create(body)["metadata"]
    assert "namespace" not in world.api.update(body | {"spec": LAN | {"mtu": 1400}})["metadata"]
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
