"""The devices of a Multus definition serve only its classes."""

import json

import pytest

from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition import generated
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK

pytestmark = pytest.mark.variation

MACVLAN = objects.manager_is("macvlan")
REFUSAL = "it belongs to a Multus definition"


def definition():
    config = json.dumps({"type": "macvlan", "master": UPLINK})
    body = {"metadata": {"namespace": "default", "name": "private"}, "spec": {"config": config}}
    return evaluate(body, MultusSettings(namespaces=("default",)), objects.DRIVER)


def converted():
    return generated.objects(definition().network, objects.DRIVER)


async def refused(harness, pod):
    await harness.until(lambda: REFUSAL in str(harness.events(pod)), f"pod {pod} is refused")
    assert harness.phase(pod) == "Pending"


@pytest.mark.parametrize("manifests", [lambda: definition().objects, converted], ids=["controller", "converted"])
async def test_only_a_class_that_stands_for_the_definition_gets_its_device(make_harness, manifests):
    harness = await make_harness()
    harness.apply(*manifests())
    for name, network in (("plain", None), ("other", "default/other"), ("copy", "default/private")):
        harness.apply(objects.device_class(name, MACVLAN, {"reportAs": {"name": network}} if network else None))
    await harness.start()

    for name in ("plain", "other", "copy"):
        harness.start_pod(name, request=objects.request("net", name))
    harness.start_pod("generated", request=objects.request("net", "multus.default.private"))
    await harness.running("generated", "copy")
    await refused(harness, "plain")
    await refused(harness, "other")


async def test_the_refusal_of_a_networks_device_names_the_network(make_harness):
    harness = await make_harness()
    fragment, _ = converted()
    harness.apply(fragment | {"metadata": {"name": "network.lan.0123456789"}}, objects.device_class("plain", MACVLAN))
    await harness.start()

    harness.start_pod("plain", request=objects.request("net", "plain"))
    refusal = "it belongs to Network lan; use the class lan"
    await harness.until(lambda: refusal in str(harness.events("plain")), "the pod is refused")


async def test_a_pod_keeps_a_device_that_becomes_a_definitions_and_the_check_finds_its_class(make_harness, tmp_path):
    async def check():
        kinds = ("configfragments", "deviceclasses", "resourceslices", "resourceclaims", "resourceclaimtemplates")
        items = [body for plural in kinds for body in harness.api.list(plural)]
        (tmp_path / "cluster.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        return await harness.run("config", "check", str(tmp_path / "cluster.json"))

    async def is_reserved():
        origins = (await harness.agent.ask("settings"))["origins"]
        return "ConfigFragment a-own" not in origins["deviceManagerConfigs.macvlan.ifaces"]

    # An administrator's fragment has the same entry, so the device is not only the definition's.
    harness = await make_harness()
    fragment, device_class = converted()
    own = fragment | {"metadata": {"name": "a-own"}}
    harness.apply(own, fragment, device_class, objects.device_class("plain", MACVLAN))
    await harness.start()
    harness.start_pod("old", {"podIfName": "net1"}, objects.request("net", "plain"))
    await harness.running("old")
    await harness.attached("old")
    assert "Multus definition" not in str(await check())

    harness.api.delete("configfragments", "a-own")
    await eventually(is_reserved, "only the definition has the entry")
    harness.start_pod("new", request=objects.request("net", "plain"))
    await refused(harness, "new")
    assert "net1" in harness.pod_links("old")
    output = await check()
    assert output.code == 1
    assert "select the devices of the Multus definition default/private" in str(output)
