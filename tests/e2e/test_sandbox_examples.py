"""``dragoman sandbox`` on a terminal, with a Network and the shipped examples.

An example that cannot run there has a comment line that starts with ``# Requires:``.
"""

import json
import re
from pathlib import Path

import pytest
import yaml

from dragoman_hookspecs import DragomanError
from dragoman_testkit.sandbox import samples
from tests.e2e.setups.networks import LAN, addresses, network, pod_spec, row
from tests.e2e.setups.terminal import terminal

pytestmark = pytest.mark.kernel

EXAMPLES = [
    path
    for path in sorted((Path(__file__).parents[2] / "deploy" / "examples").glob("*.yaml"))
    if not re.search(r"^# Requires: ", path.read_text(), re.MULTILINE)
]


@pytest.fixture(scope="module")
def running():
    with terminal("Ctrl-C") as node:
        node.until(node.devices)
        yield node
        node.run("apply", "-f", str(node.options.config.with_name("example.yaml")))
        node.until(lambda: node.phases() == ["Running"])


@pytest.fixture
def node(running):
    """The shared node, from which a test's objects are removed again, so that no example depends on another."""
    classes = {each["metadata"]["name"] for each in running.items("classes")}
    devices = running.devices()
    yield running
    kinds = ("nad", "networks", "deployments", "pods", "claims", "templates", "classes", "addresspools")
    for kind in (*kinds, "clusterconfigs", "poolstatus"):
        for metadata in (each["metadata"] for each in running.items(kind) if not is_generated(each)):
            if "deletionTimestamp" not in metadata and (kind != "classes" or metadata["name"] not in classes):
                running.run("delete", kind, metadata["name"], "-n", metadata.get("namespace", "default"))
        running.until(lambda: not any("deletionTimestamp" in pod["metadata"] for pod in running.items("pods")))
    generated = ("templates", "classes", "addresspools", "configfragments")
    running.until(lambda: not any(is_generated(each) for kind in generated for each in running.items(kind)))
    # The agent withdraws the devices of a generated pool some seconds after its fragment is gone.
    running.until(lambda: running.devices() == devices)


def is_generated(obj):
    labels = obj["metadata"].get("labels", {})
    return "multus.dragoman.dev/driver" in labels or "network.dragoman.dev/driver" in labels


def test_the_pods_of_a_deployment_join_a_network_with_one_limit(node):
    spec = {"replicas": 3, "template": {"spec": pod_spec("lan")}}
    node.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec})
    node.until(lambda: node.run("get", "pods").count("device class lan does not exist") == 3)
    assert not node.items("claims")

    node.apply(network("lan", **LAN | {"parent": "uplnk0"}))
    node.until(lambda: "no node has uplnk0; did you mean uplink0" in node.run("get", "networks"))
    assert node.phases() == ["Pending"] * 3

    node.apply(network("lan", **LAN))
    node.until(lambda: node.phases() == ["Running"] * 3)
    assigned = {address for index in range(3) for address in addresses(node, f"web-{index}", "lan")}
    assert len(assigned) == 3
    assert all(address.startswith("203.0.113.") for address in assigned)
    node.until(lambda: row(node)[:5] == ["lan", "macvlan", "1/1", str(254 - 3), "True"])
    assert f"NETWORK_LAN_IPV4={addresses(node, 'web-0', 'lan')[0]}" in node.exec("web-0", "env").split()


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda path: path.name)
def test_an_example_runs_as_shipped(node, example):
    objects = list(yaml.safe_load_all(example.read_text()))
    pods = sum(each["spec"].get("replicas", 1) for each in objects if each["kind"] in ("Pod", "Deployment"))
    assert len(node.run("apply", "-f", str(example)).splitlines()) == len(objects)
    node.until(lambda: node.phases() == ["Running"] * pods)


@pytest.mark.parametrize(
    ("pool", "parameters", "reason"),
    [("missing", {}, "device class missing"), ("lab", {"mut": 1}, "mut"), ("lab", {"podIfName": "eth0"}, "eth0")],
)
def test_get_pods_reports_why_scheduling_prepare_or_attach_fails(node, pool, parameters, reason):
    node.apply(samples.template("nic", pool, parameters), samples.pod("web", "nic"))
    node.until(lambda: reason in node.run("get", "pods"))
    assert node.phases() == ["Pending"]


def test_apply_takes_more_than_fits_into_a_request_on_the_socket(node):
    templates = [samples.template(f"nic-{number}", "lab", {}) for number in range(6)]
    for template in templates:
        template["metadata"]["annotations"] = {"example.com/padding": "x" * 200_000}
    node.apply(*templates)
    assert {f"nic-{number}" for number in range(6)} <= {each["metadata"]["name"] for each in node.items("templates")}


def test_an_annotated_pod_waits_for_its_definition_and_then_has_the_link(node):
    pod = {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"name": "app", "image": "busybox"}]}}
    pod["metadata"] = {"name": "web", "namespace": "team", "annotations": {"k8s.v1.cni.cncf.io/networks": "lan@san0"}}
    node.apply(pod)
    node.until(lambda: "NetworkAttachmentDefinition team/lan does not exist" in node.run("get", "pods"))
    config = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "host-local", "subnet": "203.0.113.0/24"}}
    config["ipam"]["routes"] = [{"dst": "10.9.0.0/16"}]
    definition = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition"}
    definition["metadata"] = {"name": "lan", "namespace": "team"}
    node.apply(definition | {"spec": {"config": json.dumps(config | {"master": "uplnik0"})}})
    node.until(lambda: node.items("claims") and "needs link uplnik0" in node.run("get", "events"))
    cause, _advice = node.explain("pod/team/web").splitlines()
    assert cause.endswith("because network team/lan needs link uplnik0, which no node has (did you mean uplink0?)")
    node.apply(definition | {"spec": {"config": json.dumps(config)}})
    node.until(lambda: node.phases() == ["Running"] and "networkData" in str(node.items("claims")))
    (device,) = node.items("claims")[0]["status"]["devices"]
    assert (device["networkData"]["interfaceName"], device["networkData"]["ips"][0][:10]) == ("san0", "203.0.113.")
    assert node.run("get", "pods", "-n", "team").splitlines()[1].split()[:3] == ["team", "web", "Running"]
    answer = node.explain("pod/team/web").splitlines()
    assert answer[:2] == ["pod team/web: running on node sandbox", "  san0: network team/lan, macvlan on uplink0"]
    assert "'dragoman connectivity team/lan' tests" in answer[-1]
    assert "    configured routes: 203.0.113.0/24 directly; 10.9.0.0/16 via 203.0.113.1" in answer
    node.apply(pod | {"metadata": pod["metadata"] | {"annotations": {"k8s.v1.cni.cncf.io/networks": "lan"}}})
    assert "was changed from 'lan@san0' to 'lan'" in node.explain("pod/team/web").splitlines()[0]
    assert node.run("get", "pods", "-n", "default") == "there are no pods\n"
    with pytest.raises(DragomanError, match="does not replace eth0"):
        node.apply(pod | {"metadata": {"name": "other", "annotations": {"v1.multus-cni.io/default-network": "lan"}}})


@pytest.mark.variation
def test_a_deployment_scales_and_the_controller_counts_its_addresses(node):
    pool = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "web"}}
    template = samples.template("nic", "shared", {"addressFrom": {"pool": "web"}})
    template["apiVersion"] = "resource.k8s.io/v1beta1"
    template["spec"]["spec"]["devices"]["requests"] = [{"name": "net", "deviceClassName": "shared"}]
    node.apply(pool | {"spec": {"ranges": [{"cidr": "203.0.113.0/24"}]}}, template)
    for count in (3, 1):
        spec = {"replicas": count, "template": {"spec": samples.pod("web", "nic")["spec"]}}
        node.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec})
        node.until(lambda count=count: node.phases() == ["Running"] * count)
    node.until(lambda: node.run("get", "addresspools").splitlines()[1].split()[2] == "1")
    (metadata,) = (pod["metadata"] for pod in node.items("pods"))
    (owner,) = metadata["ownerReferences"]
    assert metadata["name"] == "web-0"
    assert (owner["kind"], owner["name"]) == ("ReplicaSet", f"web-{metadata['labels']['pod-template-hash']}")


@pytest.mark.parametrize("version", ["resource.k8s.io/v1alpha3", "resource.dragoman.dev/v1alpha1"])
def test_the_controller_answers_a_pool_status_request_whose_spec_is_immutable(node, version):
    request = {"apiVersion": version, "kind": "ResourcePoolStatusRequest", "metadata": {"name": "free"}}
    node.apply(request | {"spec": {"driver": "net.dragoman.dev"}})
    node.until(lambda: "Complete=True" in node.run("get", "poolstatus"))
    (pool,) = node.items("poolstatus")[0]["status"]["pools"]
    assert pool["totalDevices"] == len(node.devices())
    with pytest.raises(DragomanError, match="immutable"):
        node.apply(request | {"spec": {"driver": "other.example.com"}})


@pytest.mark.variation
def test_closing_the_terminal_during_the_start_leaves_nothing():
    with terminal("starting the agent") as node:
        assert node.options.config.exists()
