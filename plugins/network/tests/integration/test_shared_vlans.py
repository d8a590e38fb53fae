"""When VLAN Networks share a device, and what an edit of the VLAN leaves behind."""

import uuid

from prometheus_client.parser import text_string_to_metric_families

from dragoman_kit import generated
from dragoman_kit.networks import VLAN_ANNOTATION
from dragoman_network._state._stored import Stored, by_key
from dragoman_network.translate import translate
from dragoman_testkit import objects
from plugins.network.tests.integration.world import DRIVER

TAGGED = {"type": "macvlan", "parent": "eth1", "vlan": 7}


def selected(world, name="lan"):
    return Stored(name, by_key(world.find("deviceclasses", name))).entries


def ranks(world, name="lan"):
    """Return the rank of each of a Network's fragments, by its VLAN."""
    own = (body for body in world.api.list("configfragments") if f".{name}." in body["metadata"]["name"])
    keys = (VLAN_ANNOTATION, generated.PRECEDENCE_ANNOTATION)
    return dict([generated.annotation(body, key) for key in keys] for body in own)


def start_pod(world, name, network, vlan):
    request = {"name": "net", "exactly": {"deviceClassName": network}}
    head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceClaim", "metadata": {"name": name}}
    device = {"driver": DRIVER, "pool": "node", "device": "link", "shareID": str(uuid.uuid4())}
    config = {"source": "FromClass"} | objects.config({"vlan": vlan}, "net")
    data = {"advertised": {"attributes": {"entry": {"string": selected(world, network)[0]}}}}
    allocation = {"devices": {"results": [{"request": "net"} | device], "config": [config]}}
    claim = world.api.create(head | {"spec": {"devices": {"requests": [request]}}}, "a")
    world.api.update_status(claim | {"status": {"allocation": allocation, "devices": [device | {"data": data}]}})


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
