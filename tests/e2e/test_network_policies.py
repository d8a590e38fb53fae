"""Policies for Networks in ``dragoman sandbox``: no mistake in a policy's names lets a pod start open."""

import json
from itertools import starmap

import pytest

from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]

FOR_CLASS = "dragoman.dev/policy-for-class"


def network(name, **spec):
    spec = {"type": "macvlan", "parent": "eth2", **spec}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def pod(name):
    container = {"name": "app", "image": "any", "resources": {"limits": {"deviceclass.resource.kubernetes.io/lan": 1}}}
    metadata = {"name": name, "labels": {"app": name}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


def deny(name, annotations):
    head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy"}
    metadata = {"name": name, "annotations": annotations}
    return head | {"metadata": metadata, "spec": {"podSelector": {"matchLabels": {"app": name}}}}


def running(node):
    return {body["metadata"]["name"] for body in node.items("pods") if body.get("status", {}).get("phase") == "Running"}


def is_filtered(node, name):
    return "chain" in node.exec(name, "nft", "list", "ruleset")


def test_a_pod_waits_while_its_policy_names_nothing_that_exists_and_then_starts_filtered():
    policies = {
        "bare": {"k8s.v1.cni.cncf.io/policy-for": "lan"},
        "typo": {FOR_CLASS: "lna"},
        "other": {FOR_CLASS: "wan"},
    }
    with terminal("Ctrl-C") as node:
        node.apply(network("lan", ranges=["203.0.113.0/24"]), network("wan"), *starmap(deny, policies.items()))
        node.apply(*map(pod, policies))

        held = "MultiNetworkPolicy typo selects pod typo, but would leave it open"
        node.until(lambda: running(node) == {"bare", "other"} and held in json.dumps(node.items("events")))
        assert "no ready Network and no DeviceClass lna" in node.explain("pod/typo", "policies")
        assert (is_filtered(node, "bare"), is_filtered(node, "other")) == (True, False)

        node.apply(deny("typo", {FOR_CLASS: "*"}))
        node.until(lambda: "typo" in running(node))
        assert is_filtered(node, "typo")
