"""The Network that an allocation names, as the ledger and the claim's status show it."""

import shutil

import pytest

from dragoman_hookspecs import AllocatedNetwork
from dragoman_kit.allocated_networks import config_entry
from dragoman_network.translate import translate
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK

pytestmark = pytest.mark.variation

LAN = {"metadata": {"name": "lan"}, "spec": {"type": "macvlan", "parent": UPLINK, "ranges": ["192.0.2.0/24"]}}


def record(name):
    return config_entry(AllocatedNetwork(name=name))


def hand_written_class(name, names_network):
    body = objects.device_class(name, objects.manager_is("dummy"))
    body["spec"]["config"] = [record(names_network)]
    return body


def pod_with_claim(name, request, *configs):
    return objects.template(name, objects.devices([request], configs)), objects.pod(name, templates={"nic": name})


async def networks_by_pod(harness):
    return {row["pods"][0]: row["network"] for row in await harness.show("allocations") if row["network"]}


async def test_only_a_networks_class_names_a_network_and_no_pod_is_refused_for_another_record(make_harness):
    harness = await make_harness()
    harness.apply(*translate(LAN, objects.DRIVER).objects)
    harness.apply(hand_written_class("copy", names_network="lan"), hand_written_class("own", names_network="own"))
    await harness.start()
    choices = [{"name": "many", "deviceClassName": "own", "count": 5}, {"name": "one", "deviceClassName": "lan"}]
    pods = {
        "member": (objects.request("net", "lan"), record("other")),
        "fallback": ({"name": "net", "firstAvailable": choices},),
        "tenant": (objects.request("net", "copy"), record("copy"), record("lan")),
        "self-named": (objects.request("net", "own"),),
    }
    harness.apply(*(body for name, claim in pods.items() for body in pod_with_claim(name, *claim)))
    await harness.running(*pods)
    await harness.attached(*pods)

    data = {name: harness.claim_of(name)["status"]["devices"][0]["data"] for name in pods}
    members = {"member": "lan", "fallback": "lan"}
    named = {name: data[name]["podNetwork"] for name in pods if "podNetwork" in data[name]}
    assert named == {name: {"kind": "dragoman-network", "name": "lan"} for name in members}
    assert {name for name in pods if "safeguards" in data[name]} == members.keys()
    assert await networks_by_pod(harness) == members

    await harness.agent.kill()
    shutil.rmtree(harness.node.state_dir)
    await harness.start()
    await eventually(lambda: "the ledger is rebuilt" in harness.agent.log.read_text(), "the ledger is rebuilt")
    assert await networks_by_pod(harness) == members
