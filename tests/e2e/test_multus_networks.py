"""Converted Multus networks with the whole agent and real links."""

import json
import subprocess

from dragoman_kit.manifests import Manifest
from dragoman_multus._convert import Options, convert
from dragoman_multus._network import DefaultRouteMoved
from tests.e2e import objects
from tests.e2e.trial import UPLINK

DNS, INTERNET = "10.96.0.10", "198.51.100.7"
DEFAULT, HALVES = {"dst": "0.0.0.0/0"}, [{"dst": "0.0.0.0/1"}, {"dst": "128.0.0.0/1"}]
KEEP = {"multus.dragoman.dev/keep-cluster-routes": "true"}


def definition(name, *plugins, annotations=None):
    metadata = {"name": name, "namespace": "default", "annotations": annotations}
    spec = {"config": json.dumps({"plugins": plugins})}
    return {
        "apiVersion": "k8s.cni.cncf.io/v1",
        "kind": "NetworkAttachmentDefinition",
        "metadata": metadata,
        "spec": spec,
    }


def pod(name, network=None, **keys):
    body = objects.pod(name)
    body["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": json.dumps([{"name": network or name, **keys}])}
    return body


def apply_converted(trial, *bodies):
    """Return the notes of each pod."""
    results = convert([Manifest("file", body) for body in bodies], Options(driver=objects.DRIVER))
    assert [fault for result in results for fault in result.errors] == []
    trial.apply(*(body for result in results for body in result.objects))
    return {
        each.manifest.body["metadata"]["name"]: each.notes for each in results if each.manifest.body["kind"] == "Pod"
    }


def link_to(trial, name, address):
    command = ["nsenter", f"--net={trial.node.pods.netns(name)}", "ip", "-json", "route", "get", address]
    return json.loads(subprocess.run(command, capture_output=True, check=True).stdout)[0]["dev"]


def routed(*routes):
    ipam = {"type": "static", "addresses": [{"address": "192.0.2.5/24", "gateway": "192.0.2.1"}], "routes": routes}
    return {"type": "macvlan", "master": UPLINK, "ipam": ipam}


async def test_a_pod_is_warned_exactly_if_its_dns_queries_leave_by_an_extra_link(make_trial):
    via = {"default-route": ["192.0.2.1"]}
    # The plugins, the definition's annotations, the pod's keys, and the links to cluster DNS and to the internet.
    cases = {
        "default": ([routed(DEFAULT)], None, {}, ("net1", "net1")),
        "halves": ([routed(*HALVES)], None, {}, ("net1", "net1")),
        "asked": ([routed()], None, via, ("net1", "net1")),
        "default-kept": ([routed(DEFAULT)], KEEP, {}, ("eth0", "net1")),
        "halves-kept": ([routed(*HALVES)], KEEP, {}, ("eth0", "net1")),
        "asked-kept": ([routed()], KEEP, via, ("eth0", "net1")),
        "sbr": ([routed(DEFAULT), {"type": "sbr"}], KEEP, {}, ("eth0", "eth0")),
        "fallback": ([routed(DEFAULT | {"priority": 100}, DEFAULT | {"table": 7})], None, {}, ("eth0", "eth0")),
    }
    trial = await make_trial()
    networks = [definition(name, *plugins, annotations=marks) for name, (plugins, marks, *_) in cases.items()]
    notes = apply_converted(trial, *networks, *(pod(name, **case[2]) for name, case in cases.items()))
    await trial.start()
    await trial.running(*cases)

    links = {name: (link_to(trial, name, DNS), link_to(trial, name, INTERNET)) for name in cases}
    assert links == {name: case[3] for name, case in cases.items()}
    warned = {name for name in cases if any(isinstance(each, DefaultRouteMoved) for each in notes[name])}
    assert warned == {name for name in cases if links[name][0] != "eth0"}
