"""One Network as ``explain network``, ``status`` and ``addresses`` show it."""

import json
import subprocess
import sys

import pytest

from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]


def named(api_version, kind, name, spec, **metadata):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, "spec": spec}


def network(name, subnet):
    spec = {"type": "macvlan", "parent": "eth2", "ranges": [subnet]}
    yield named("dragoman.dev/v1alpha1", "Network", name, spec)
    limits = {f"deviceclass.resource.kubernetes.io/{name}": 1}
    yield named(
        "v1", "Pod", f"on-{name}", {"containers": [{"name": "app", "image": "any", "resources": {"limits": limits}}]}
    )
    annotations = {"dragoman.dev/policy-for-class": name}
    spec = {"podSelector": {"matchLabels": {"app": "db"}}, "policyTypes": ["Ingress"]}
    yield named("k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", f"close-{name}", spec, annotations=annotations)


def dragoman(node, *words):
    command = [sys.executable, "-m", "dragoman", "--config", str(node.options.config), *words]
    return subprocess.run(command, capture_output=True, text=True, check=False)


def test_a_network_is_shown_with_its_own_nodes_pods_and_policies():
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        node.apply(*network("lan", "203.0.113.0/28"), *network("san", "203.0.113.16/28"))
        node.until(lambda: node.phases() == ["Running"] * 2)
        node.until(lambda: all(each["status"].get("freeAddresses") == 13 for each in node.items("networks")))
        node.until(lambda: json.dumps(node.items("claims")).count('"ips"') >= 2)
        (link,) = json.loads(node.exec("on-lan", "ip", "-json", "-4", "address", "show", "lan"))
        address = link["addr_info"][0]["local"]

        shown = dragoman(node, "explain", "network", "lan")
        assert shown.returncode == 0, shown
        for words in ("nodes: 1/1", "eth2", "on-lan", f"{address}/28", "13 of 14 addresses", "close-lan", "app=db"):
            assert words in shown.stdout, shown.stdout
        assert not [word for word in ("on-san", "close-san", "network-") if word in shown.stdout]

        listed = json.loads(dragoman(node, "addresses", "--network", "lan", "-o", "json").stdout)
        assert [(row["pod"], row["address"]) for row in listed] == [("on-lan", address)]


def test_a_network_names_the_pod_that_its_node_refuses_and_the_cause():
    closed, pod, _policy = network("lan", "203.0.113.0/28")
    closed["spec"]["namespaces"] = ["finance"]
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        node.apply(closed, pod)
        node.until(lambda: "PrepareFailed" in dragoman(node, "status", "--cluster").stdout)

        (row,) = json.loads(dragoman(node, "explain", "network", "lan", "-o", "json").stdout)["waiting"]["items"]
        assert (row["namespace"], row["pod"]) == ("default", "on-lan")
        assert "namespace default is not among the namespaces" in row["cause"]
