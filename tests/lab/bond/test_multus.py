"""The usual definitions for bond-cni, after ``dragoman multus convert``. Both members name one resource."""

import json
from functools import partial

import pytest

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.lab import hardware
from tests.lab.bond import bonded

BOND = {
    "type": "bond",
    "mode": "active-backup",
    "failOverMac": 1,
    "linksInContainer": True,
    "miimon": "100",
    "links": [{"name": "net1"}, {"name": "net2"}],
    "ipam": {"type": "host-local", "subnet": "192.0.2.0/24", "rangeStart": bonded.ADDRESS, "rangeEnd": bonded.ADDRESS},
}


def manifests(pfs):
    spec = {"resourceName": "vf", "numVfs": 2, "nicSelector": {"pfNames": pfs}}
    yield {"kind": "SriovNetworkNodePolicy", "metadata": {"name": "vf"}, "spec": spec}
    yield {"kind": "SriovNetwork", "metadata": {"name": "vf"}, "spec": {"resourceName": "vf"}}
    yield {"kind": "NetworkAttachmentDefinition", "metadata": {"name": "bond"}, "spec": {"config": json.dumps(BOND)}}
    pod = objects.pod("app")
    pod["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": "vf,vf,bond@bond0"}
    pod["spec"]["containers"][0]["resources"] = {"limits": {"example.com/vf": 2}}
    yield pod


@pytest.mark.extended
@pytest.mark.parametrize("pfs", [["pf0", "pf1"], ["pf0"]], ids=["two-pfs", "one-pf"])
async def test_members_come_from_different_pfs_if_there_are_any(lab, pfs):
    status = partial(bonded.annotated, lab)
    await bonded.add_peer(lab)
    results = convert([Manifest("file", each) for each in manifests(pfs)], Options(driver=DRIVER))
    *others, pod = (each for result in results for each in result.objects)
    lab.apply(*others)
    try:
        await lab.until(lambda: len(lab.published()) == 1 + 2 * len(pfs), "the bond and the VFs are published")
        lab.apply(pod)
        await lab.running("app")
        ports = await lab.ip("link show master bond0", "app")
        buses = {hardware.pci_address(port["ifname"], lab.node.pods.netns("app"))[:7] for port in ports}
        assert (len(ports), len(buses)) == (2, len(pfs))
        assert await lab.pings("app", bonded.PEER)
        assert (list(status())[1:], status()["bond0"]["ips"]) == (["net1", "net2", "bond0"], [bonded.ADDRESS])
        if len(pfs) == 1:
            await bonded.warned(lab, "BondNotRedundant", "share pf0")
        else:
            active = next(name for name, is_active in (await bonded.members(lab)).items() if is_active)
            await lab.sh(f"ip link set {active} down", "app")
            (other,) = {"net1", "net2"} - {active}
            await lab.until(lambda: status()["bond0"]["mac"] == status()[other]["mac"], "the new MAC is annotated")
            assert lab.events("app", "BondNotRedundant") == []
        await lab.end("app")
    finally:
        for plural in ("configfragments", "addresspools"):
            for each in lab.api.list(plural):
                lab.api.delete(plural, each["metadata"]["name"])
