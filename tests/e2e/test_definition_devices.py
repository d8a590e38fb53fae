"""The devices of a Multus definition serve only its classes."""

import json

import pytest

from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition import generated
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import UPLINK

pytestmark = pytest.mark.variation

MACVLAN = objects.manager_is("macvlan")
REFUSAL = "it belongs to a Multus definition"


def definition():
    config = json.dumps({"type": "macvlan", "master": UPLINK})
    body = {"metadata": {"namespace": "default", "name": "private"}, "spec": {"config": config}}
    return evaluate(body, MultusSettings(namespaces=("default",)), objects.DRIVER)


def converted():
    return generated.objects(definition().network, objects.DRIVER)


async def refused(trial, pod):
    await trial.until(lambda: REFUSAL in str(trial.events(pod)), f"pod {pod} is refused")
    assert trial.phase(pod) == "Pending"


@pytest.mark.parametrize("manifests", [lambda: definition().objects, converted], ids=["controller", "converted"])
async def test_only_a_class_that_stands_for_the_definition_gets_its_device(make_trial, manifests):
    trial = await make_trial()
    trial.apply(*manifests())
    for name, network in (("plain", None), ("other", "default/other"), ("copy", "default/private")):
        trial.apply(objects.device_class(name, MACVLAN, {"reportAs": {"name": network}} if network else None))
    await trial.start()

    for name in ("plain", "other", "copy"):
        trial.start_pod(name, request=objects.request("net", name))
    trial.start_pod("generated", request=objects.request("net", "multus.default.private"))
    await trial.running("generated", "copy")
    await refused(trial, "plain")
    await refused(trial, "other")


async def test_the_refusal_of_a_networks_device_names_the_network(make_trial):
    trial = await make_trial()
    fragment, _ = converted()
    trial.apply(fragment | {"metadata": {"name": "network.lan.0123456789"}}, objects.device_class("plain", MACVLAN))
    await trial.start()

    trial.start_pod("plain", request=objects.request("net", "plain"))
    refusal = "it belongs to Network lan; use the class lan"
    await trial.until(lambda: refusal in str(trial.events("plain")), "the pod is refused")


async def test_a_pod_keeps_a_device_that_becomes_a_definitions_and_the_check_finds_its_class(make_trial, tmp_path):
    async def check():
        kinds = ("configfragments", "deviceclasses", "resourceslices", "resourceclaims", "resourceclaimtemplates")
        items = [body for plural in kinds for body in trial.api.list(plural)]
        (tmp_path / "cluster.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        return await trial.run("config", "check", str(tmp_path / "cluster.json"))

    async def is_reserved():
        origins = (await trial.agent.ask("settings"))["origins"]
        return "ConfigFragment a-own" not in origins["deviceManagerConfigs.macvlan.ifaces"]

    # An administrator's fragment has the same entry, so the device is not only the definition's.
    trial = await make_trial()
    fragment, device_class = converted()
    own = fragment | {"metadata": {"name": "a-own"}}
    trial.apply(own, fragment, device_class, objects.device_class("plain", MACVLAN))
    await trial.start()
    trial.start_pod("old", {"podIfName": "net1"}, objects.request("net", "plain"))
    await trial.running("old")
    await trial.attached("old")
    assert "Multus definition" not in str(await check())

    trial.api.delete("configfragments", "a-own")
    await eventually(is_reserved, "only the definition has the entry")
    trial.start_pod("new", request=objects.request("net", "plain"))
    await refused(trial, "new")
    assert "net1" in trial.pod_links("old")
    output = await check()
    assert output.code == 1
    assert "select the devices of the Multus definition default/private" in str(output)
