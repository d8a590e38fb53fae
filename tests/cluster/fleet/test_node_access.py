"""The example for Rook on three nodes, whose processes need Ceph's pods wherever those run."""

import json
import sys

import pytest
import yaml

from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

VALUES = {"multus.namespaces": ["*"], "multus.rules": {"*": {"parents": ["uplink0"], "privileged": ["nodeAccess"]}}}
CONNECT = """
import socket, sys
for address in sys.argv[1:]:
    with socket.create_connection((address, 6789), timeout=30) as connection:
        print(connection.getsockname()[0])
"""
SERVE = "httpd -p 6789 && trap exit TERM; while :; do sleep 1; done"


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, VALUES):
        multus.wait_for_policies(session_cluster.api)
        yield


def own_addresses(node):
    return [f"198.18.0.{node.number}", f"2001:db8::{node.number}"]


def add_addresses(node):
    ipv4, ipv6 = own_addresses(node)
    node.ip(f"address add {ipv4}/16 dev uplink0", f"address add {ipv6}/64 dev uplink0 nodad")


@pytest.fixture
def nodes(cluster):
    for node in cluster.nodes:
        node.run("sh", "-c", "echo 0 >/proc/sys/net/ipv6/conf/uplink0/disable_ipv6")
        add_addresses(node)
    yield cluster.nodes
    for node in cluster.nodes:
        node.ip("address flush dev uplink0 scope global")


def dual_stack_example():
    body = yaml.safe_load((helm.DEPLOY / "examples" / "rook.yaml").read_text())
    config = json.loads(body["spec"]["config"]) | {"master": "uplink0"}
    config["ipam"]["ipRanges"] = [{"range": "2001:db8::/64", "range_start": "2001:db8::1:0"}]
    del body["metadata"]["namespace"]
    return body | {"spec": {"config": json.dumps(config)}}


def addresses(case, pod):
    text = case.until(lambda: case.pod(pod)["metadata"]["annotations"].get(multus.STATUS), f"{pod} has a status")
    return sorted(json.loads(text)[1]["ips"], key=lambda each: ":" in each)


def test_a_process_on_each_node_reaches_the_pods_of_all_nodes(case, nodes):
    def state():
        return [node.run("sh", "-c", "ip -4 route; ip -6 route | grep 2001:; ls /sys/class/net") for node in nodes]

    before, names = state(), [node.name for node in nodes]
    pods = [multus.annotated(name, "ceph-public", nodeName=name) for name in names]
    for pod in pods:
        pod["spec"]["containers"][0]["command"] = ["sh", "-c", SERVE]
    case.create(dual_stack_example(), *pods)
    case.running(*names)

    targets = [address for name in names for address in addresses(case, name)]
    for node in nodes:
        assert node.run(sys.executable, "-c", CONNECT, *targets).split() == own_addresses(node) * 3
        for name in names:
            for address in own_addresses(node):
                case.exec(name, "ping", "-c", "1", "-W", "30", address)

    case.delete(*names)
    case.until(lambda: not any("drgnode" in each for each in state()), "the node links are gone")
    assert [[line for line in each.splitlines() if "uplink0" in line] for each in state()] == [
        [line for line in each.splitlines() if "uplink0" in line] for each in before
    ]
    case.api.delete("NetworkAttachmentDefinition", "ceph-public")
