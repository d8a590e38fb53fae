"""The controller creates, repairs and removes the objects of one Network."""

import pytest

from dragoman_kit import generated
from plugins.network.tests.integration.world import GENERATED, LAN


@pytest.mark.parametrize(
    ("plural", "body"),
    [
        ("deviceclasses", generated.device_class("lan", {})),
        ("addresspools", generated.address_pool("lan", {"ranges": [{"cidr": "10.0.0.0/24"}]})),
    ],
)
async def test_a_hand_written_object_of_its_name_is_left_alone_and_nothing_is_generated(world, plural, body):
    written = world.api.create(body)
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.ready().get("reason") == "NameTaken" and world.problems)
        assert (sum(world.counts()), world.api.get(plural, "lan")) == (1, written)
        assert f"network lan: {body['kind']} lan exists" in world.problems[0]

        world.api.delete(plural, "lan")
        await world.until(lambda: world.counts() == [1, 1, 1])


async def test_an_invalid_edit_leaves_the_last_valid_version(world):
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
        before = [world.api.list(plural) for plural in GENERATED]
        world.define(LAN | {"vlna": 7})
        await world.until(lambda: world.ready().get("reason") == "InvalidSpec")
        assert "spec.vlna" in world.ready()["message"]
        assert [world.api.list(plural) for plural in GENERATED] == before


async def test_a_network_that_was_deleted_while_no_controller_ran_keeps_what_its_claims_need(world):
    on_racks = {"key": "rack", "operator": "Exists"}
    world.define(LAN | {"nodeSelector": {"matchExpressions": [on_racks]}})
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
    world.allocate("one")
    world.api.delete("networks", "lan")

    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 0] and "kept-for" in str(world.api.list("configfragments")))
        on_its_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["one"]}
        terms = world.api.list("configfragments")[0]["spec"]["nodeSelector"]["matchExpressions"]
        assert [term for term in terms if term["key"] != "rack"] == [on_its_node]
        assert "rack" in [term["key"] for term in terms]

        world.api.delete("resourceclaims", "web", "a")
        await world.until(lambda: world.counts() == [0, 0, 0])


async def test_a_changed_class_is_repaired_and_a_refused_pool_is_reported(world):
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
        written = world.api.get("deviceclasses", "lan")
        world.api.update(written | {"spec": written["spec"] | {"config": []}})
        await world.until(lambda: world.api.get("deviceclasses", "lan")["spec"] == written["spec"])

        pool = world.api.get("addresspools", "lan")
        refused = {"type": "Ready", "status": "False", "reason": "Overlap", "message": "overlaps AddressPool old"}
        status = {"observedGeneration": pool["metadata"]["generation"], "conditions": [refused]}
        world.api.update_status(pool | {"status": status})
        await world.until(lambda: world.ready().get("message") == "ranges: overlaps AddressPool old")
