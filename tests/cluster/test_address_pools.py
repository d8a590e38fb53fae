"""Address pools on a real node, with the rights that ``deploy/`` grants the agent and the controller."""

import json
import time
from pathlib import Path

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_kit.pools import ipset
from tests.cluster.harness import objects
from tests.cluster.harness.driver import controller
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes import files
from tests.cluster.harness.tools import Failed
from tests.objects.addresses import address_pool, node_object

CRDS = [f"--filename={path}" for path in (Path(__file__).parents[2] / "deploy" / "crds").glob("address*.yaml")]
GATEWAY, WIRE = "192.0.2.1", "uplink1-wire"
PING_ONCE = f"ip -o -4 address show net1; ping -c 1 -W 30 -I net1 {GATEWAY} || exit 1; {objects.FOREVER}"


@pytest.fixture(scope="module", autouse=True)
def running_controller(session_node):
    session_node.repair()
    session_node.kubectl("apply", "--server-side", "--force-conflicts", *CRDS)
    session_node.kubectl("wait", "--for=condition=Established", "--timeout=100s", *CRDS)
    controller.install(session_node)
    running = controller.Controller(session_node)
    running.start()
    session_node.run("ip", "address", "add", f"{GATEWAY}/24", "dev", WIRE)
    yield running
    session_node.run("ip", "-4", "address", "flush", "dev", WIRE)
    running.terminate()
    del session_node.parts["controller"]
    session_node.kubectl("delete", "addresspools", "--all")


def apply(case, manifest):
    case.node.kubectl("apply", "--namespace", case.namespace, "--filename=-", stdin=json.dumps(manifest))


def row(case, pool):
    return case.node.kubectl("get", "addresspools", pool, "--no-headers").split()[1:]


def blocks(case):
    return case.api.request("GET", BLOCKS)["items"]


def template(parameters):
    return objects.template("net", objects.request("net", "shared"), config=[objects.config(parameters)])


def deployment(replicas):
    pod = objects.pod("", objects.of_template("net"), script=PING_ONCE)
    labels = {"app": "storage"}
    spec = {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod["spec"]}}
    head = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "storage"}}
    return head | {"spec": spec | {"replicas": replicas}}


def scale_while_killing(case, replicas):
    apply(case, deployment(replicas))
    for _ in range(2):
        before = len(case.rows())
        case.until(lambda before=before: len(case.rows()) != before or before == replicas, "the agent is at work")
        case.agent.kill()
        case.agent.start()
        # The kubelet repeats a failed prepare after 60 to 90 s, or when the pod changes.
        nudge = ["annotate", "pods", "--all", "--overwrite", "--namespace", case.namespace, f"at={time.time()}"]
        case.node.run(*case.node.kubectl_command(), *nudge, check=False)
    wanted = ["Running"] * replicas
    case.until(lambda: [each["status"]["phase"] for each in case.api.list("Pod")] == wanted, "all pods run", 600)


def pinged_from_own_address(case):
    """Return each pod's address, once its first and only ping was answered."""
    found = []
    for pod in case.api.list("Pod"):
        name = pod["metadata"]["name"]
        case.until(lambda name=name: "1 packets received" in case.log(name), f"{name} reached the gateway")
        assert case.pod(name)["status"]["containerStatuses"][0]["restartCount"] == 0
        found.append(case.log(name).split()[3])
    return found


@pytest.mark.extended
def test_a_deployment_scales_while_the_agent_is_killed(case):
    case.agent.settings["deviceManagerConfigs"]["macvlan"]["ifaces"][1]["count"] = 64
    case.agent.settings["pluginConfigs"] = {"addressPools": {"idleSeconds": 2}}
    case.agent.restart()
    # Exactly 50 addresses, so that a single lost one keeps a pod from starting.
    outside = ["192.0.2.52/30", "192.0.2.56/29", "192.0.2.64/26", "192.0.2.128/25"]
    apply(case, address_pool("storage", {"cidr": "192.0.2.0/24", "gateway": GATEWAY, "exclude": outside}))
    case.create(template({"podIfName": "net1", "addressFrom": {"pool": "storage"}}))

    for replicas in (30, 15, 50):
        scale_while_killing(case, replicas)
        addresses = pinged_from_own_address(case)
        assert len(set(addresses)) == replicas
        counts = ["50", str(replicas), str(50 - replicas), "True"]
        case.until(lambda counts=counts: row(case, "storage")[:4] == counts, f"the pool shows {counts}")
    assert set(addresses) == {f"192.0.2.{host}/24" for host in range(2, 52)}
    assert {each["spec"]["nodeName"] for each in blocks(case)} == {files.NODE}

    case.create(objects.pod("extra", objects.of_template("net")))
    case.event("extra", "FailedPrepareDynamicResources", "AddressPool storage is exhausted")
    case.delete("extra")
    scale_while_killing(case, 0)
    case.until(lambda: not blocks(case), "all blocks are back")


def test_mistakes_in_a_pool_are_reported_on_the_pool(case):
    with pytest.raises(Failed, match=r"spec.ranges\[0\].cidr.*must be a subnet"):
        apply(case, address_pool("typo", "198.51.100.7"))
    apply(case, address_pool("first", "198.51.100.0/24"))
    apply(case, address_pool("second", "198.51.100.0/25"))

    case.until(lambda: "overlaps the older pool first" in " ".join(row(case, "second")), "the overlap is shown")
    assert row(case, "second")[3] == "False"


@pytest.mark.extended
def test_a_named_network_skips_a_static_address_and_the_command_finds_both_holders(case):
    excluded = ["198.18.1.32-198.18.1.39"]
    two = {"cidr": "198.18.1.7/24", "start": "198.18.1.30", "end": "198.18.1.39", "exclude": excluded}
    apply(case, address_pool("blue", two, network="blue", allowOverlap=True))

    # Without the consent of its class, a claim cannot have an address that a pool assigns.
    case.node.api.apply(objects.device_class("shared", {"allowed": {"addresses": {}}}, name="static"))

    def start(pod, device_class, parameters):
        claim = objects.claim(pod, objects.request("net", device_class), config=[objects.config(parameters)])
        case.create(claim, objects.pod(pod, objects.of_claim(pod)))
        case.running(pod)

    try:
        start("static", "static", {"addresses": ["198.18.1.30/24"]})
        start("pooled", "shared", {"podIfName": "net1", "addressFrom": {"pool": "blue"}})

        assert "198.18.1.31/24" in case.exec("pooled", "ip", "address", "show", "net1")
        case.until(lambda: row(case, "blue")[:4] == ["2", "1", "0", "True"], "the pool is full")
        assert case.api.request("GET", f"{POOLS}/blue")["status"]["reserved"] == ["198.18.1.30"]
        dump = case.node.kubectl("get", "resourceclaims,addresspools,nodes", "--all-namespaces", "--output=json")
        listed = CliRunner().invoke(main, ["addresses", "198.18.1.0/24", "-f", "-", "-o", "json"], input=dump)
        assert [(each["pod"], each["source"], each["network"], each["node"]) for each in json.loads(listed.stdout)] == [
            ("static", "static", None, files.NODE),
            ("pooled", "pool", "blue", files.NODE),
        ]
    finally:
        case.node.kubectl("delete", "addresspool/blue", "deviceclass/static")


@pytest.mark.extended
def test_without_the_controller_a_guest_that_restarts_gets_the_only_address_each_time(case, running_controller):
    apply(case, address_pool("guests", {"cidr": "198.18.2.0/24", "start": "198.18.2.5", "end": "198.18.2.5"}))
    case.create(template({"podIfName": "net1", "addressFrom": {"pool": "guests"}}))
    running_controller.terminate()
    try:
        for name in ("first", "second"):
            pod = objects.pod(name, objects.of_template("net"))
            instance = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "web", "uid": name}
            pod["metadata"]["ownerReferences"] = [instance]
            case.create(pod)
            case.running(name)
            assert "198.18.2.5/24" in case.exec(name, "ip", "address", "show", "net1")
            case.delete(name)
        assert len([body for body in case.api.list("AddressReservation") if body["spec"]["pool"] == "guests"]) == 2
    finally:
        running_controller.start()
        case.node.kubectl("delete", "addresspools", "guests")


@pytest.mark.extended
def test_pods_with_the_same_static_address_are_warned(case):
    case.create(template({"addresses": ["203.0.113.5/24"]}))
    case.create(*(objects.pod(name, objects.of_template("net")) for name in ("left", "right")))

    assert case.event("left", "DuplicateAddress", "on uplink1 is also used by pod right")["type"] == "Warning"
    assert "203.0.113.5" in case.event("right", "DuplicateAddress")["message"]


class AdminCluster:
    """The part of ``Cluster`` that creating a block needs."""

    def __init__(self, api):
        self.get = lambda path: api.request("GET", path)
        self.create = lambda path, body: api.request("POST", path, body)


def test_a_deleted_node_loses_its_blocks_after_the_grace_period_and_a_silent_one_keeps_them(case):
    for name, cidr in (("deleted", "2001:db8::/127"), ("silent", "2001:db8::2/127")):
        case.api.create(node_object(name))
        NodeBlocks(AdminCluster(case.api), name, DRIVER).create(ipset.parse(cidr))

    def holders():
        return {each["spec"]["nodeName"] for each in blocks(case)}

    try:
        case.api.delete("Node", "deleted")
        case.until(lambda: "deleted" not in holders(), "the deleted node's block is gone")
        assert "silent" in holders()
    finally:
        case.api.delete("Node", "silent")
