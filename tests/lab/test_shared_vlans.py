"""Pods of Multus definitions on the shared device of a bridge or trunk, on a kernel with VLANs."""

import json

import pytest

from dragoman_multus._controller.definitions import evaluate
from dragoman_multus._controller.settings import MultusSettings
from dragoman_testkit import objects

pytestmark = pytest.mark.extended

SETTINGS = MultusSettings(namespaces=("default",), trunks={"trunk0": ("100-101",)})


def served(kind, vlan):
    link = {"bridge": "br9", "vlan": vlan} if kind == "bridge" else {"master": f"trunk0.{vlan}"}
    config = json.dumps({"type": kind, "ipam": {"type": "static"}, **link})
    body = {"metadata": {"namespace": "default", "name": f"v{vlan}"}, "spec": {"config": config}}
    return evaluate(body, SETTINGS, objects.DRIVER)


def start(lab, name, vlan, host, /, **more):
    config = objects.config({"podIfName": "net1", "addresses": [f"192.0.2.{host}/24"], **more})
    claim = objects.devices([objects.request("net", f"multus.default.v{vlan}")], [config])
    lab.apply(objects.template(name, claim), objects.pod(name, templates={"nic": name}))


@pytest.fixture(autouse=True)
async def trunk(lab):
    await lab.sh(
        """
        ip link add trunk0 up type veth peer name switch
        ip link set switch up
        ip link add trunk0.100 link trunk0 up type vlan id 100
        """
    )
    yield
    await lab.node.drain()
    for plural in ("configfragments", "deviceclasses"):
        for body in lab.api.list(plural):
            if body["metadata"]["name"].startswith("multus."):
                lab.api.delete(plural, body["metadata"]["name"])
    await lab.sh("ip link delete trunk0")


@pytest.mark.parametrize("kind", ["bridge", "macvlan", "ipvlan"])
async def test_a_pod_on_the_shared_device_reaches_an_older_pod_of_its_vlan_and_no_other_vlan(lab, kind):
    red, blue = served(kind, 100), served(kind, 101)
    lab.apply(*red.unshared.objects)
    start(lab, "old", 100, 1)
    await lab.running("old")

    # As when the output of a new `convert` replaces that of an earlier one.
    lab.api.delete("configfragments", red.unshared.objects[0]["metadata"]["name"])
    lab.api.delete("deviceclasses", "multus.default.v100")
    lab.apply(*red.objects, *blue.objects)
    start(lab, "red", 100, 2)
    start(lab, "blue", 101, 3)
    start(lab, "stray", 101, 4, vlan=100)
    await lab.running("red", "blue")

    assert lab.device_of("red") == lab.device_of("blue") != lab.device_of("old")
    assert [await lab.pings(pod, "192.0.2.1") for pod in ("red", "blue")] == [True, False]
    await lab.until(lambda: "vlan" in str(lab.events("stray", "FailedPrepare")), "another VLAN is refused")

    await lab.node.drain()
    assert {name for name in lab.host_links() if name.startswith("trunk0.")} == {"trunk0.100"}
