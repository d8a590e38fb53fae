"""A Network leaves alone the links that its node uses, and says so. With the real agent and controller."""

import subprocess
import sys

import pytest

from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

NICS = {"type": "netdev", "selectors": [{"ifNames": ["data*"], "drivers": ["veth"]}]}


@pytest.fixture(scope="module")
def node():
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        yield node


def network(name, **spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def pod(name, network):
    limits = {f"deviceclass.resource.kubernetes.io/{network}": 1}
    container = {"name": "app", "image": "busybox", "resources": {"limits": limits}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [container]}}


def on_host(node, *commands):
    script = "; ".join(f"ip {command}" for command in commands)
    sandbox = [sys.executable, "-m", "dragoman", "--config", str(node.options.config), "sandbox"]
    subprocess.run([*sandbox, "host", "--", "sh", "-ec", script], check=True)


def ready(node, name):
    (body,) = (each for each in node.items("networks") if each["metadata"]["name"] == name)
    conditions = (each for each in body.get("status", {}).get("conditions", ()) if each["type"] == "Ready")
    return next((f"{each['reason']}: {each['message']}" for each in conditions), "")


def phase(node, name):
    return next(each.get("status", {}).get("phase") for each in node.items("pods") if each["metadata"]["name"] == name)


def test_selectors_skip_a_nic_with_an_address_unless_the_network_inherits(node):
    on_host(node, "link add data0 type veth peer name port0", "address add 198.18.7.9/24 dev data0")
    node.apply(network("fast", **NICS), pod("first", "fast"), pod("second", "fast"))
    cause = "data0 is skipped, because the node has the address 198.18.7.9/24"
    node.until(lambda: ready(node, "fast").startswith("NotOffered") and cause in ready(node, "fast"))

    on_host(node, "link add data1 type veth peer name port1", "link set port1 up")
    node.until(lambda: sorted(node.phases()) == ["Pending", "Running"])
    node.until(lambda: ready(node, "fast").startswith("Ready") and cause in ready(node, "fast"))
    waiting = "first" if phase(node, "first") == "Pending" else "second"
    assert cause in node.explain(f"pod/{waiting}")

    # This one shares the entry, so the node now offers the NIC. The waiting pod must still not get it.
    on_host(node, "link set port0 up")
    node.apply(network("heir", **NICS, parameters={"inherit": ["addresses"]}))
    node.until(lambda: ready(node, "heir").startswith("Ready") and "nic-data0" in str(node.devices()))
    node.apply(pod("heir", "heir"))
    node.until(lambda: phase(node, "heir") == "Running")
    assert "198.18.7.9/24" in node.exec("heir", "ip", "address")
    assert phase(node, waiting) == "Pending"


def test_a_bridge_network_waits_for_an_uplink_that_carries_its_mtu(node):
    on_host(node, "link add br9 up type bridge", "link add eth9 up master br9 type veth peer name port9")
    on_host(node, "link set port9 up")
    node.apply(network("jumbo", type="bridge", parent="br9", mtu=9000), pod("large", "jumbo"))
    node.until(
        lambda: ready(node, "jumbo").startswith("MtuTooLarge: mtu is 9000, but the uplink of br9 has at most 1500")
    )
    assert phase(node, "large") == "Pending"

    on_host(node, "link set eth9 mtu 9000")
    node.until(lambda: phase(node, "large") == "Running")
