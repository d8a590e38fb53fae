"""The devices that an agent publishes for many VLAN definitions. The lab starts pods on them."""

import json

import pytest

import dragoman_bridge
from dragoman.model.claims import parameters
from dragoman.model.claims.claim import OpaqueConfig
from dragoman_hookspecs import InvalidConfig
from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._definition.generated import class_config
from dragoman_testkit import objects
from tests.e2e.trial import UPLINK

SETTINGS = MultusSettings(namespaces=("default",), trunks={UPLINK: ("100-399",)})


def served(name, **config):
    body = {"metadata": {"namespace": "default", "name": name}, "spec": {"config": json.dumps(config)}}
    return evaluate(body, SETTINGS, objects.DRIVER)


async def test_a_bridge_or_trunk_is_one_device_which_leaves_other_managers_their_vlans(make_trial):
    definitions = [served(f"b{vlan}", type="bridge", bridge="br1", vlan=vlan) for vlan in range(100, 160)]
    definitions += [served(f"m{vlan}", type="macvlan", master=f"{UPLINK}.{vlan}") for vlan in range(100, 160)]
    definitions += [
        served("i", type="ipvlan", master=f"{UPLINK}.200"),
        served("v", type="vlan", master=UPLINK, vlanId=201),
    ]
    trial = await make_trial()
    trial.apply(*(definition.objects[0] for definition in definitions))
    await trial.start()

    def managers():
        of_devices = (device["attributes"] for device in trial.published().values())
        return sorted(attributes["deviceManager"]["string"] for attributes in of_devices if "entry" in attributes)

    await trial.until(lambda: len(managers()) >= 4, "the devices are published")
    assert managers() == ["bridge", "ipvlan", "macvlan", "vlan"]


@pytest.mark.parametrize("config", [{"vlan": 100}, {"vlanTrunk": [{"id": 100}]}])
@pytest.mark.parametrize(("key", "value"), [("vlan", 5), ("vlanTrunk", [5]), ("preserveDefaultVlan", True)])
def test_a_claim_cannot_choose_vlans_whether_or_not_its_definition_sets_that_parameter(config, key, value):
    plugin, network = dragoman_bridge.plugin, served("lan", type="bridge", bridge="br1", **config).network
    kind = parameters.Kind.of(plugin.type, plugin.applies, plugin.parameters, in_place=False)
    of_class, of_claim = (
        OpaqueConfig(source=source, requests=(), driver=objects.DRIVER, parameters=given)
        for source, given in (("FromClass", class_config(network)), ("FromClaim", {key: value}))
    )
    parameters.effective([of_class], objects.DRIVER, "net", kind)
    with pytest.raises(InvalidConfig, match=f"{key}.*class"):
        parameters.effective([of_class, of_claim], objects.DRIVER, "net", kind)
