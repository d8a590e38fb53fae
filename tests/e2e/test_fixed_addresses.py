"""The recipes for fixed addresses on the page of Networks, in ``dragoman sandbox``.

The sandbox has no StatefulSets or DaemonSets, so the tests create the pods that those would.
"""

import json
import re
import sys
from pathlib import Path

import pytest
import yaml

from dragoman_testkit.sandbox import samples
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

PAGE = (Path(__file__).parents[2] / "docs/workloads/networks.md").read_text()
BLOCKS = re.findall(r"^```yaml\n(.*?)^```", PAGE, re.MULTILINE | re.DOTALL)
RECIPES = {body["metadata"]["name"]: body for block in BLOCKS for body in yaml.safe_load_all(block) if "kind" in body}
LIMIT = "deviceclass.resource.kubernetes.io/"


@pytest.fixture(scope="module")
def node():
    with terminal("Ctrl-C") as running:
        running.until(running.devices)
        yield running


def pod(name, network, *, labels=None, owner=None):
    container = {"name": "app", "image": "busybox", "resources": {"limits": {LIMIT + network: 1}}}
    metadata = {"name": name, "labels": labels or {}}
    if owner:
        kind, owner_name = owner
        metadata["ownerReferences"] = [{"apiVersion": "apps/v1", "kind": kind, "name": owner_name, "uid": "any"}]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [container]}}


def wait_for(node, *names):
    def phases():
        return {each["metadata"]["name"]: each.get("status", {}).get("phase") for each in node.items("pods")}

    node.until(lambda: [phases().get(name) for name in names] == ["Running"] * len(names))


def link(node, name):
    """Return the IPv4 address and the MAC of a pod's only extra link, from its claim's status."""

    def reported():
        claims = (each["status"] for each in node.items("claims") if "status" in each)
        own = (each for each in claims if name in (user["name"] for user in each.get("reservedFor", ())))
        return [device["networkData"] for each in own for device in each.get("devices", ()) if "networkData" in device]

    node.until(reported)
    (data,) = reported()
    (address,) = data["ips"]
    return address.partition("/")[0], data["hardwareAddress"]


def test_workloads_get_their_fixed_addresses_and_a_replacement_waits(node):
    hub, db = {"app": "hub"}, ("StatefulSet", "db")
    pods = [pod("hub-old", "office", labels=hub), pod("db-1", "office", owner=db), pod("db-3", "office", owner=db)]
    node.apply(RECIPES["office"], *pods)
    wait_for(node, "hub-old", "db-1", "db-3")
    address, mac = link(node, "hub-old")
    assert address == "192.168.1.50"
    assert link(node, "db-1")[0] == "192.168.1.11"
    assert 200 <= int(link(node, "db-3")[0].rpartition(".")[2]) <= 250

    node.apply(pod("hub-new", "office", labels=hub))
    node.until(lambda: "is in use by pod default/hub-old" in node.run("get", "events"))
    assert "192.168.1.50 is in use by pod default/hub-old" in node.explain("pod/default/hub-new", "events")
    node.run("delete", "pod", "hub-old")
    wait_for(node, "hub-new")
    assert link(node, "hub-new") == (address, mac)
    assert "NETWORK_OFFICE_IPV4=192.168.1.50" in node.exec("hub-new", "env").split()
    explained = node.explain("pod/default/hub-new")
    assert "network office fixes 192.168.1.50 for this pod" in explained
    assert "warning" not in explained, explained


def test_a_claim_gets_the_address_that_it_requests_beside_the_range(node):
    node.apply(RECIPES["bench"], samples.template("meter", "bench", {"requestedAddresses": ["192.168.2.70"]}))
    node.apply(samples.pod("meter", "meter"))
    wait_for(node, "meter")
    assert link(node, "meter")[0] == "192.168.2.70"
    assert "warning" not in node.explain("pod/default/meter")


def test_the_pod_with_the_gateways_addresses_forwards_and_no_other(node):
    router = pod("router", "left", labels={"app": "router"})
    router["spec"]["containers"][0]["resources"]["limits"][LIMIT + "right"] = 1
    node.apply(RECIPES["left"], RECIPES["right"], router, pod("west", "left"), pod("east", "right"))
    wait_for(node, "router", "west", "east")

    # A closed port answers with a reset, which shows that packets pass both ways.
    knock = f"import socket; s = socket.socket(); s.settimeout(30); print(s.connect_ex(({link(node, 'east')[0]!r}, 9)))"
    assert node.exec("west", sys.executable, "-Sc", knock).strip() == "111"
    routes = json.loads(node.exec("router", "ip", "-json", "route"))
    assert not [route for route in routes if route.get("gateway") in ("10.61.0.1", "10.62.0.1")]
    assert node.exec("west", "cat", "/proc/sys/net/ipv4/conf/left/forwarding").strip() == "0"
    assert "warning" not in node.explain("pod/default/router")


def test_a_daemon_sets_next_pod_has_the_same_address_and_mac(node):
    node.apply(RECIPES["metrics"], pod("exporter-old", "metrics", owner=("DaemonSet", "exporter")))
    wait_for(node, "exporter-old")
    before = link(node, "exporter-old")

    node.run("delete", "pod", "exporter-old")
    node.apply(pod("exporter-new", "metrics", owner=("DaemonSet", "exporter")))
    wait_for(node, "exporter-new")
    assert link(node, "exporter-new") == before
