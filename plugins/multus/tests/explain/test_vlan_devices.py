"""``dragoman status`` finds the devices of VLAN networks in either form."""

import pytest

from dragoman_hookspecs import Cause, ExplainStatus, NetworkSummary
from dragoman_multus._definition.generated import device_class
from dragoman_multus._definition.sharing import shared_form
from dragoman_multus._definition.translate import translate
from dragoman_multus._explain.status import explain_status
from plugins.multus.tests.explain.definitions import DRIVER, Objects, definition


def published(node, networks):
    by_name = {network.link.attributes["entry"]: network.link.attributes for network in networks}
    devices = [
        {"name": name, "attributes": {key: {"string": text} for key, text in attributes.items()}}
        for name, attributes in by_name.items()
    ]
    spec = {"driver": DRIVER, "nodeName": node, "pool": {"name": node}, "devices": devices}
    return {"kind": "ResourceSlice", "metadata": {"name": node}, "spec": spec}


@pytest.mark.parametrize(("nodes", "trunks", "advised"), [(3, {}, 0), (100, {}, 1), (100, {"bond0": ["1-20"]}, 0)])
def test_each_network_has_its_devices_and_many_of_them_lead_to_advice(nodes, trunks, advised):
    definitions = [definition(f"v{vlan}", master=f"bond0.{vlan}") for vlan in range(1, 21)]
    networks = [shared_form(network, trunks) or network for network in map(translate, definitions)]
    objects = Objects(definitions + [device_class(network, DRIVER) for network in networks])
    objects += (published(f"node-{number}", networks) for number in range(nodes))
    found = list(explain_status(ExplainStatus(objects=objects, driver=DRIVER)))
    assert [len(item.devices) for item in found if isinstance(item, NetworkSummary)] == [nodes] * 20
    assert sum("multus.trunks" in item.advice for item in found if isinstance(item, Cause)) == advised
