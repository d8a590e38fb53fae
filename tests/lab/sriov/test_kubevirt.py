"""A VF under vfio, found as KubeVirt's launcher finds the device of a VM's network."""

import json
import re

import pytest

from dragoman_testkit import objects
from tests.lab.hardware import vfio_node
from tests.lab.sriov import vfs

BASE = "/var/run/kubernetes.io/dra-device-attributes"


def documents(text):
    """The file is a stream of JSON objects, one for each API version."""
    while text := text.lstrip():
        document, end = json.JSONDecoder().raw_decode(text)
        text = text[end:]
        yield document


@pytest.mark.extended
async def test_the_launcher_finds_one_pci_address_for_a_claim_and_for_a_template(lab):
    vfs.create(2)
    await lab.offer(vfs.FIRST, vfs.SECOND, deviceManagerConfigs=vfs.section())
    named, generated = (
        objects.devices([objects.request("vf")], [objects.config({"driver": "vfio-pci"} | more)])
        for more in ({"mac": vfs.MAC}, {})
    )
    lab.apply(objects.claim("front", named), objects.template("launcher", generated))
    lab.apply(objects.pod("launcher", claims={"blue": "front"}, templates={"red": "launcher"}))
    await lab.running("launcher")
    container, macs = lab.node.pods.container("launcher"), {}

    for folder in ("resourceclaims/front/vf", "resourceclaimtemplates/red/vf"):
        (path,) = (await container.exec("sh", "-c", f"ls {BASE}/{folder}/*-metadata.json")).split()
        stream = documents(await container.exec("cat", path))
        (metadata,) = [each for each in stream if each["apiVersion"] == "metadata.resource.k8s.io/v1alpha1"]
        (request,) = metadata["requests"]
        (device,) = request["devices"]
        assert request["name"] == "vf"
        address = device["attributes"]["resource.kubernetes.io/pciBusID"]["string"]
        assert re.fullmatch(r"[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]", address)
        index = [vfs.path(each).name for each in (0, 1)].index(address)
        assert {"/dev/vfio/vfio", vfio_node(vfs.path(index))} <= set(container.device_nodes)
        macs[folder] = vfs.settings()[index]["address"]

    assert macs["resourceclaims/front/vf"] == vfs.MAC != macs["resourceclaimtemplates/red/vf"]
    await lab.end("launcher")
