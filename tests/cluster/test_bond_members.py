"""The claim of a translated bond, with the real scheduler and quota. A slice stands for a node with VFs."""

import json

import pytest

from dragoman_multus._definition.generated import device_class
from dragoman_multus._definition.translate import translate
from dragoman_multus._pod.annotation import parse_annotation
from dragoman_multus._pod.claims import claim_spec
from tests.cluster.harness import objects
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.programs import build

BOND = {"type": "bond", "mode": "active-backup", "failOverMac": 1, "miimon": "100", "linksInContainer": True}
BOND |= {"links": [{"name": "net1"}, {"name": "net2"}]}
PFS = {"a0": "a", "a1": "a", "a2": "a", "b0": "b"}
QUOTA = "multus.default.vf.deviceclass.resource.k8s.io/devices"


def network(name, config, **annotations):
    return translate({"metadata": {"name": name, "annotations": annotations}, "spec": {"config": json.dumps(config)}})


def other_node(bond):
    attributes = {name: {"resourceName": "vf", "pfPciBusID": pf} for name, pf in PFS.items()}
    attributes |= dict.fromkeys(("bond0", "bond1"), bond.link.attributes)
    devices = [
        {"name": name, "attributes": {key: {"string": text} for key, text in each.items()}}
        for name, each in attributes.items()
    ]
    pool = {"name": "other", "generation": 1, "resourceSliceCount": 1}
    metadata, allocatable = {"name": "other"}, {"cpu": "4", "memory": "8Gi", "pods": "20"}
    spec = {"driver": DRIVER, "nodeName": "other", "pool": pool, "devices": devices}
    return [
        {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": {"allocatable": allocatable}},
        {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": metadata, "spec": spec},
    ]


@pytest.mark.extended
@pytest.mark.skipif(build.minor() < 35, reason="before 1.35 the scheduler ignores distinctAttribute")
def test_members_differ_while_they_can_and_each_counts_once_against_a_quota(case):
    def results(name):
        return case.claim(name).get("status", {}).get("allocation", {}).get("devices", {}).get("results", [])

    vf = network("vf", {"type": "sriov"}, **{"k8s.v1.cni.cncf.io/resourceName": "example.com/vf"})
    bond = network("bond", BOND)
    spec = claim_spec(parse_annotation("vf,vf,bond", "default"), {vf.name: vf, bond.name: bond}, DRIVER).spec
    shared = [*other_node(bond), device_class(vf, DRIVER), device_class(bond, DRIVER)]
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "vfs"}, "spec": {"hard": {QUOTA: "4"}}}
    try:
        case.create(*shared, quota)
        case.until(lambda: case.api.get("ResourceQuota", "vfs").get("status", {}).get("used"), "the quota counts")
        for name, pfs in {"first": ["a", "b"], "second": ["a", "a"]}.items():
            claim = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": name}}
            # The node has no kubelet, so it is tainted.
            pod = objects.pod(name, objects.of_claim(name), tolerations=[{"operator": "Exists"}])
            case.create(claim | {"spec": spec}, pod)
            case.until(lambda name=name: results(name), f"claim {name} is allocated")
            assert sorted(PFS[each["device"]] for each in results(name)[:2]) == pfs
        assert case.api.get("ResourceQuota", "vfs")["status"]["used"] == {QUOTA: "4"}
    finally:
        case.delete("first", "second", grace=0)
        for each in reversed(shared):
            case.api.delete(each["kind"], each["metadata"]["name"])
