"""A Network whose type is the key of a plugin's manager."""

from dataclasses import dataclass, make_dataclass, replace

import pytest

from dragoman_hookspecs import LINK_PARAMETERS, DeviceManager
from dragoman_kit.managers import Entry, EntrySettings, ParentEntry
from plugins.network.tests.integration.world import GENERATED, LAN


@dataclass(frozen=True, kw_only=True)
class Tunnel(ParentEntry):
    vni: int


@dataclass(frozen=True, kw_only=True)
class Unnamed:
    parent_if_name: str


def manager(entry=Tunnel, *more_settings, entry_list="tunnels"):
    settings = make_dataclass("Settings", [*more_settings, ("tunnels", tuple[entry, ...], ())], frozen=True)
    keys = {"type": "vxlan", "settings_key": "vxlan", "entry_list": entry_list}
    return DeviceManager(**keys, settings=settings, create=object, applies=LINK_PARAMETERS)


VXLAN = LAN | {"type": "vxlan", "entry": {"vni": 7}}


def specs(world):
    return {(body["metadata"]["uid"], str(body["spec"])) for plural in GENERATED for body in world.api.list(plural)}


async def test_the_list_comes_from_the_descriptor_and_writing_it_changes_nothing(world):
    async with world.controller(manager=manager()):
        await world.settle(VXLAN | {"entryList": "tunnels"})
        before = specs(world)
        ready = await world.settle(VXLAN)

    (fragment,) = world.api.list("configfragments")
    (entry,) = fragment["spec"]["spec"]["deviceManagerConfigs"]["vxlan"]["tunnels"]
    assert (entry["parentIfName"], entry["vni"]) == ("eth1", 7)
    assert (ready["reason"], specs(world)) == ("NotOffered", before)


async def test_a_controller_without_the_plugin_keeps_the_objects_and_says_so(world):
    async with world.controller(manager=manager()):
        await world.settle(VXLAN)
    before = specs(world)

    async with world.controller():
        await world.until(lambda: world.ready()["reason"] == "ManagerMissing")
        ready = await world.settle(VXLAN | {"entry": {"vni": 8}})

    assert "no plugin with the manager vxlan; new pods still get the last valid version" in ready["message"]
    assert (len(before), specs(world)) == (3, before)


async def test_a_network_with_entry_list_needs_no_plugin_in_the_controller(world):
    async with world.controller():
        assert (await world.settle(VXLAN | {"entryList": "tunnels"}))["reason"] == "NotOffered"


@pytest.mark.parametrize(
    ("plugin", "edit", "words"),
    [
        (manager(entry_list=""), {}, 'its descriptor lacks entry_list="tunnels"'),
        (manager(entry_list="ports"), {}, "Settings has no tuple of dataclasses with the key ports"),
        (manager(Unnamed), {}, "Unnamed lacks the field name"),
        (manager(Tunnel, ("port", int)), {}, "Settings needs a default for port"),
        (replace(manager(entry_list="entries"), settings=EntrySettings), {}, "spec.parent: manager vxlan takes no"),
        (manager(Entry), {"parent": "", "selectors": [{"defaultRoute": True}]}, "lacks the field selectors"),
        (manager(), {"entryList": "ports"}, "spec.entryList: manager vxlan takes its entries in tunnels"),
        (manager(), {"parent": ""}, "spec.parent: is "),
        (manager(), {"entry": {}}, "spec.entry.vni: is "),
        (manager(), {"type": "macvaln"}, "did you mean macvlan?"),
    ],
)
async def test_what_keeps_a_manager_from_serving_is_named(world, plugin, edit, words):
    async with world.controller(manager=plugin):
        ready = await world.settle(VXLAN | edit)

    assert (ready["reason"], world.counts()) == ("InvalidSpec", [0, 0, 0])
    assert words in ready["message"]
