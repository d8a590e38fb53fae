"""What an edit leaves behind of a VLAN Network that shares a device."""

from prometheus_client.parser import text_string_to_metric_families

from dragoman_network.translate import translate
from plugins.network.tests.integration.vlans import TAGGED, ranks, start_pod
from plugins.network.tests.integration.world import DRIVER


async def test_a_former_vlan_stays_reserved_only_for_the_pods_that_have_it_and_a_new_one_asks_last(world):
    def links():
        (family,) = (each for each in text_string_to_metric_families(world.metrics()) if each.name.endswith("links"))
        return {sample.labels["network"]: sample.value for sample in family.samples}

    async with world.controller():
        await world.settle(TAGGED)
        await world.settle(TAGGED | {"vlan": 9}, "blue")
        start_pod(world, "old", "lan", 7)
        await world.settle(TAGGED | {"vlan": 8})
        start_pod(world, "new", "lan", 8)
        start_pod(world, "other", "blue", 9)
        await world.until(lambda: links() == {"lan": 2, "blue": 1})
        await world.until(lambda: "kept-for-claims" in str(world.api.list("configfragments")))
        assert ranks(world)["7"] < ranks(world, "blue")["9"] < ranks(world)["8"]

        world.api.delete("resourceclaims", "old", "a")
        await world.until(lambda: ranks(world).keys() == {"8"})


async def test_a_refused_edit_keeps_only_the_vlan_in_force_reserved(world):
    async with world.controller():
        await world.settle(TAGGED)
    # An edit has staged its fragment, and then the controller has stopped.
    (link,) = translate({"metadata": {"name": "lan"}, "spec": TAGGED | {"vlan": 8}}, DRIVER).links
    world.api.create(link.fragment)
    async with world.controller():
        assert (await world.settle(TAGGED | {"vlan": 8, "mtu": 1}))["reason"] == "InvalidSpec"
        await world.until(lambda: ranks(world).keys() == {"7"})
