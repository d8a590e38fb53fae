"""A VLAN Network leaves its shared device once a node reports that it has lost a conflict there."""

import pytest

from dragoman_kit import generated
from dragoman_kit.annotations import PoolAnnotations
from dragoman_network.translate import translate
from plugins.network.tests.integration.vlans import TAGGED, ranks, selected, start_pod
from plugins.network.tests.integration.world import DRIVER

SPEC = TAGGED | {"ranges": ["192.0.2.0/24"]}
SHARED, OWN = (
    translate({"metadata": {"name": "lan"}, "spec": SPEC}, DRIVER, may_share=may_share).links[0]
    for may_share in (True, False)
)


def report(world, *withheld, reason="EntryConflict"):
    head = {"apiVersion": generated.API_VERSION, "kind": "NodeReport", "metadata": {"name": "b"}}
    body = world.find("nodereports", "b") or world.api.create(head | {"spec": {"driver": DRIVER, "nodeName": "b"}})
    cause = {"cause": "VLAN 7 on eth1 is used", "facts": {"reason": reason}, "entries": list(withheld)}
    world.api.update_status(body | {"status": {"withheld": [cause] if withheld else []}})


async def lose(world, key=SHARED.fragment_name):
    report(world, key)
    await world.until(lambda: selected(world) == [OWN.entry])


async def reconcile(world):
    """Have the controller rewrite the Network's class."""
    world.api.delete("deviceclasses", "lan")
    await world.until(lambda: world.find("deviceclasses"))


async def test_the_loser_has_its_own_device_until_its_next_edit_whatever_becomes_of_the_report(world):
    async with world.controller():
        await world.settle(SPEC)
        await world.settle(TAGGED | {"vlan": 8}, "blue")
        await lose(world)
        assert selected(world, "blue") == [SHARED.entry]
        report(world)

    async with world.controller():
        await reconcile(world)
        assert selected(world) == [OWN.entry]

        await world.settle(SPEC | {"mtu": 1400})
        assert selected(world) == [SHARED.entry]


async def test_the_move_keeps_the_rank_and_what_placed_pods_need(world):
    async with world.controller():
        await world.settle(SPEC)
        start_pod(world, "old", "lan", 7)
        rank, pool = ranks(world)["7"], world.find("addresspools")

        await lose(world)
        await world.until(lambda: "kept-for-claims" in str(world.api.list("configfragments")))
        assert ranks(world) == {"": rank, "7": rank}
        moved = world.find("addresspools")
        assert (moved["spec"], PoolAnnotations(moved).superseded_classes) == (pool["spec"], [])

        world.api.delete("resourceclaims", "old", "a")
        await world.until(lambda: ranks(world) == {"": rank})


@pytest.mark.variation
@pytest.mark.parametrize("key", [OWN.entry, OWN.fragment_name], ids=["VLAN", "rival"])
async def test_an_edit_that_leaves_the_conflict_does_not_return_to_the_shared_device(world, key):
    async with world.controller():
        await world.settle(SPEC)
        await lose(world)
        report(world, key)

    async with world.controller():
        await world.settle(SPEC | {"mtu": 1400})
        assert selected(world) == [OWN.entry]
        report(world)

    async with world.controller():
        await reconcile(world)
        assert selected(world) == [OWN.entry]


@pytest.mark.variation
async def test_a_loss_on_some_links_counts_but_no_other_cause_nor_a_conflict_of_the_whole_device(world):
    for key, reason in ((SHARED.fragment_name, "PluginMissing"), (SHARED.entry, "EntryConflict")):
        report(world, key, reason=reason)
        async with world.controller():
            await world.settle(SPEC)
            await reconcile(world)
            assert selected(world) == [SHARED.entry]

    async with world.controller():
        await lose(world, f"{SHARED.fragment_name}/some-links")
