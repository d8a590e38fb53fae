"""Which stored objects get a note on a changed default."""

import pytest

from dragoman_check._check import findings, upgrade_notes
from dragoman_check._check.results import Results
from dragoman_kit.annotations import PoolRecord, with_record
from dragoman_kit.commands.manifests import Manifest

DRIVER = "net.dragoman.dev"
OF_NETWORK = {"network.dragoman.dev/network": "lan"}
OF_DEFINITION = {"multus.dragoman.dev/definition": "shop/old"}
POOLED = {"addressFrom": {"pool": "own"}}
REPORTED = {"reportAs": {"name": "shop/old"}}
DEFINITION = {"kind": "NetworkAttachmentDefinition", "metadata": {"name": "old", "namespace": "shop"}}


def body(kind, name, spec, annotations=None):
    return {"kind": kind, "metadata": {"name": name, "annotations": annotations or {}}, "spec": spec}


def pool(annotations=None, cidr="192.0.2.0/24", **spec):
    return body("AddressPool", "own", {"ranges": [{"cidr": cidr}], **spec}, annotations)


def device_class(parameters, annotations=None, driver=DRIVER):
    return body(
        "DeviceClass", "fast", {"config": [{"opaque": {"driver": driver, "parameters": parameters}}]}, annotations
    )


def fixed_pool(*addresses, failover=0):
    item = {"namespace": "shop", "podLabels": {"app": "hub"}, "addresses": addresses or ["192.0.2.5"]}
    stored = pool(OF_NETWORK, fixed=[item | {"addresses": list(item["addresses"])}])
    return with_record(stored, PoolRecord(failover_seconds=failover))


def workload(kind, app="hub", init=(), **spec):
    pod = {"containers": [{"name": "app"}], "initContainers": list(init)}
    template = {"metadata": {"labels": {"app": app}}, "spec": pod}
    version = "batch/v1" if kind == "Job" else "apps/v1"
    metadata = {"name": "hub", "namespace": "shop"}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": {"template": template, **spec}}


NO_SURGE = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
MESH = {"name": "mesh", "securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}
QUIET = {"detectConflicts": False, "routes": [{"destination": "default"}]}
CLOSED = body("Network", "red", {"parent": "eth1", "vlan": 100, "namespaces": ["red"]})
CASES = {
    "a pool and its class": (
        [pool(), device_class(POOLED)],
        [("own", "spec.detectConflicts"), ("fast", "parameter detectConflicts"), ("own", "accept_ra_defrtr")],
    ),
    "the probe is off": ([pool(**QUIET), device_class(POOLED)], []),
    "the probe is on": ([pool(**QUIET | {"detectConflicts": "yes"})], [("own", "exchanges")]),
    "a Network": ([pool(OF_NETWORK), device_class(POOLED | {"namespaces": ["red"]}, OF_NETWORK), CLOSED], []),
    "a definition": (
        [DEFINITION, pool(OF_DEFINITION), device_class(POOLED | REPORTED, OF_DEFINITION)],
        [("old", "detect-conflicts")],
    ),
    "an annotated definition": (
        [DEFINITION, pool(OF_DEFINITION), device_class(POOLED | REPORTED | {"detectConflicts": False}, OF_DEFINITION)],
        [],
    ),
    "a definition of Multus": ([DEFINITION], []),
    "a converted definition": ([pool(detectConflicts=False), device_class(POOLED | REPORTED)], []),
    "another driver": ([device_class(POOLED, driver="gpu.example.com")], []),
    "IPv6": ([pool(cidr="2001:db8::/64", **QUIET)], [("own", "assigned IPv6")]),
    "multicast": (
        [pool(detectConflicts=False, routes=[{"destination": "default"}, {"destination": "224.0.0.0/4"}])],
        [("own", "multicast")],
    ),
    "a router": ([pool(fixed=[{"forwarding": True}], **QUIET)], [("own", "router pod")]),
    "a closed class": ([device_class({"namespaces": ["red"]})], [("fast", "named claim")]),
    "a closed VLAN": ([CLOSED, device_class({"mtu": 1400})], [("red", "VLAN tag")]),
    "an update that surges": ([fixed_pool(), workload("Deployment")], []),
    "an update without surge": ([fixed_pool(), workload("Deployment", strategy=NO_SURGE)], [("hub", "still ending")]),
    "Recreate": ([fixed_pool(), workload("Deployment", init=[MESH], strategy={"type": "Recreate"})], []),
    "other labels": ([fixed_pool(), workload("Deployment", app="web", strategy=NO_SURGE)], []),
    "a mesh": ([fixed_pool(), workload("Deployment", init=[MESH])], [("hub", "init container")]),
    "a sidecar": ([fixed_pool(), workload("Deployment", init=[MESH | {"restartPolicy": "Always"}])], []),
    "a Job with failover": ([fixed_pool(failover=3), workload("Job")], [("hub", "never stand by")]),
    "a Job with a list": ([fixed_pool("192.0.2.5-192.0.2.9"), workload("Job")], [("hub", "the ranges")]),
    "no witness": ([fixed_pool(failover=3), body("Network", "own", {})], [("own", "add gateways")]),
    "a witness": ([fixed_pool(failover=3), body("Network", "own", {"gateways": ["192.0.2.1"]})], []),
}


@pytest.mark.parametrize(("bodies", "expected"), CASES.values(), ids=CASES)
def test_only_affected_objects_get_a_note(bodies, expected):
    results = Results(drivers=[DRIVER])
    upgrade_notes.add(results, [Manifest("cluster", each, in_list=True) for each in bodies])

    found = list(findings.of(results))
    assert [each.severity for each in found] == ["note"] * len(expected)
    for finding, (name, words) in zip(found, expected, strict=True):
        assert finding.object.endswith(name)
        assert words in finding.message
