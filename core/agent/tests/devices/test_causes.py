"""From a manager to the readers of a NodeReport. The sentences are nonsense, so only facts can give the answers."""

from dataclasses import replace
from pathlib import Path

import msgspec
import pytest
import yaml

from dragoman.model.causes import devices_not_offered
from dragoman.model.slices.limits import SliceWarning, WarningKind
from dragoman.status.diagnosis import device_problems, publish_problems
from dragoman.status.node_report.causes import device_causes
from dragoman.status.problems import summary
from dragoman_hookspecs import Inventory, Problem
from dragoman_kit.causes import NodeCauses, not_offered
from dragoman_kit.reports import Facts

from .publishing_node import DRIVER, Node, device

CAUSE = Problem(reason="Odd", message="xyzzy", advice="plugh", links=("eth7",), entries=("lab",), evidence="plover")
BROKEN = device("d0").with_cause(CAUSE)


async def status_for(inventory, links=()):
    node = Node(health=False)
    node.manager.inventory = inventory
    async with node.running():
        views, warnings = node.views(), node.inventory.warnings()
        causes = device_causes(links, node.advertised.publication().decisions, views, warnings, {})
    problems = summary([*device_problems(views), *warnings], 20)
    return msgspec.json.decode(msgspec.json.encode(msgspec.to_builtins(causes) | {"problems": problems}))


def read(status):
    return NodeCauses.of({"spec": {"driver": DRIVER, "nodeName": "n"}, "status": status}, DRIVER)


async def test_the_cause_of_an_unhealthy_device_arrives_whole():
    status = await status_for(Inventory(devices=(BROKEN,)))
    assert read(status).unhealthy == {"d0": CAUSE}
    assert [each["advice"] for each in status["problems"]] == ["plugh"]


async def test_a_cause_does_not_stick_to_the_text_that_replaced_it():
    status = await status_for(Inventory(devices=(replace(BROKEN, unhealthy="eth1 has no carrier"),)))
    assert read(status).unhealthy == {"d0": Problem(reason="Unknown", message="eth1 has no carrier")}


async def test_only_a_warning_with_facts_is_attributed_to_an_entry():
    text = "device other is not offered: why"
    status = await status_for(Inventory(devices=(), warnings=(text,)).with_causes([CAUSE]))
    node = read(status)
    assert {entry: (each.message, each.advice) for entry, each in node.withheld.items()} == {"lab": ("plover", "plugh")}
    assert node.warnings == (text,)
    assert [each["message"] for each in status["problems"]] == ["xyzzy", text]


async def test_an_entry_that_still_has_a_device_is_not_withheld():
    inventory = Inventory(devices=(device("d0", attributes={"entry": "lab"}),)).with_causes([CAUSE])
    assert read(await status_for(inventory)).withheld == {}


async def test_facts_have_no_secrets_and_survive_a_link_name_that_is_not_text():
    cause = not_offered("Odd", "xyzzy", 'got {"password": "hunter2"}', link="eth\udcff", entries=["lab"])
    status = await status_for(Inventory(devices=()).with_causes([cause]))
    assert ("hunter2" in str(status), read(status).withheld["lab"].links) == (False, ("eth?",))


@pytest.mark.parametrize("facts", [{"links": "eth1"}, {"entries": (1,)}, {"evidence": None}])
def test_facts_of_a_wrong_type_are_refused(facts):
    with pytest.raises(ValueError, match="of a problem must be"):
        replace(CAUSE, **facts)


def test_the_kind_of_a_warning_about_slices_decides_how_it_is_reported():
    warnings = [SliceWarning(device=kind.name, why="xyzzy", kind=kind) for kind in WarningKind]
    found = {each.message: "control plane" in each.advice for each in publish_problems(warnings)}
    assert found == {"device ADJUSTED: xyzzy": False, "device DROPPED_BY_SERVER: xyzzy": True}


def test_the_crd_prunes_no_fact():
    crd = yaml.safe_load((Path(__file__).parents[4] / "deploy/crds/nodereports.yaml").read_text())
    status = crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["status"]["properties"]
    keys = {each.encode_name for each in msgspec.structs.fields(Facts)}
    for field in (
        status["problems"],
        status["unhealthy"],
        status["withheld"],
        status["candidate"]["properties"]["problems"],
    ):
        assert field["items"]["properties"]["facts"]["properties"].keys() == keys


async def test_a_link_that_a_manager_names_is_listed_although_its_name_looks_like_a_pods():
    inventory = Inventory(devices=(device("d0", depends_on=("vxlan1000100",)),))
    inventory = inventory.with_causes([replace(CAUSE, links=("br-100200", "absent"))])
    status = await status_for(inventory, ["br-100200", "vxlan1000100", "veth12ab34cd"])
    assert read(status).links == {"br-100200", "vxlan1000100"}


def test_one_cause_arrives_for_hundreds_of_entries():
    left_out = {f"vlan{number}": devices_not_offered("xyzzy") for number in range(600)}
    causes = device_causes((), (), (), (), left_out)
    assert read(msgspec.json.decode(msgspec.json.encode(causes))).withheld.keys() == left_out.keys()
    assert not causes.notes


def test_notes_say_what_the_report_has_no_room_for():
    left_out = {f"vlan{number}": devices_not_offered(f"xyzzy {number}") for number in range(25)}
    causes = device_causes([f"bond0.{number}" for number in range(513)], (), (), (), left_out)
    of_entries, of_links = causes.notes
    assert "5 of 25 entries" in of_entries
    assert (causes.links, "more than 512 links" in of_links) == (None, True)
