"""The record of a Network's fragment has its present access, and the wire of a closed one."""

import pytest

from dragoman_kit.annotations import ClosedWire, FragmentAnnotations
from dragoman_kit.labels import LabelSelector
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_network._state._stored import Stored, by_key
from dragoman_network._state._wires import wire_of
from dragoman_network.translate import translate
from plugins.network.tests.integration.world import DRIVER, LAN

OPEN = LAN | {"vlan": 100}
WIRE = ClosedWire(parent="eth1", vlans=(100,))
INVALID = {"gateways": ["198.51.100.1"]}


async def until_recorded(world, access, wire):
    def recorded():
        records = (FragmentAnnotations(body).record for body in world.api.list("configfragments"))
        return [(record.access, record.closed_wire) for record in records]

    await world.until(lambda: recorded() == [(access, wire)])


async def test_an_invalid_edit_removes_a_namespace_at_once_and_adds_none(world):
    async with world.controller():
        await world.settle(OPEN)
        await until_recorded(world, None, None)

        world.define(OPEN | INVALID | {"vlan": 200, "namespaces": ["red", "blue"]})
        await until_recorded(world, NamespaceAccess(("red", "blue")), WIRE)
        world.define(OPEN | INVALID | {"namespaces": ["red", "green"]})
        await until_recorded(world, NamespaceAccess(("red",)), WIRE)
        assert (await world.settle(OPEN | {"namespace": ["red"]}))["reason"] == "InvalidSpec"
        await until_recorded(world, NamespaceAccess(("red",)), WIRE)

        world.define(OPEN | {"namespaceSelector": {"matchLabels": {"team": "blue"}}})
        await until_recorded(world, NamespaceAccess((), LabelSelector(match_labels={"team": "blue"})), WIRE)
        world.define(OPEN)
        await until_recorded(world, None, None)


async def test_a_deleted_network_refuses_nobody_and_its_vlan_stays_closed_for_its_pods(world):
    async with world.controller():
        await world.settle(OPEN | {"namespaces": ["a"]})
        world.allocate("node-1")
        world.api.delete("networks", "lan")
        await until_recorded(world, None, WIRE)


@pytest.mark.parametrize(
    ("spec", "parent", "vlans"),
    [
        ({"type": "macvlan", "parent": "eth1"}, "eth1", ()),
        ({"type": "ipvlan", "selectors": [{"defaultRoute": True}], "vlan": 7}, "", (7,)),
        ({"type": "macvlan", "parent": "eth1", "vlan": 7, "entry": {"count": 4}}, "eth1", (7,)),
        (
            {"type": "macvlan", "parent": "eth1", "entry": {"vlans": ["7-9"]}, "allowed": {"vlan": {}}},
            "eth1",
            (7, 8, 9),
        ),
        ({"type": "vlan", "parent": "eth1", "vlan": 7}, "eth1", (7,)),
        ({"type": "bridge", "parent": "br1", "vlan": 7}, "br1", (7,)),
        ({"type": "sriov", "parent": "pf0", "vlan": 7, "vfCount": 4}, "pf0", (7,)),
        (
            {"type": "sriov", "parent": "pf0", "allowed": {"vlan": {"min": 7, "max": 8, "values": [20]}}},
            "pf0",
            (7, 8, 20),
        ),
    ],
)
def test_the_wire_has_each_vlan_that_a_pod_of_the_network_can_be_in(spec, parent, vlans):
    fragment, device_class = translate({"metadata": {"name": "red"}, "spec": spec}, DRIVER).objects
    assert wire_of(fragment, Stored("red", by_key(fragment, device_class))) == ClosedWire(parent=parent, vlans=vlans)
