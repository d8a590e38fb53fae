"""Multus's definitions and annotations on three nodes, with nothing but the chart value ``multus.namespaces``."""

import itertools
import json
import sys
from operator import itemgetter

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.driver import connectivity
from tests.cluster.harness.nodes.node import LENDERS
from tests.cluster.harness.programs import helm, image
from tests.cluster.harness.projects import multus, neighbours
from tests.cluster.harness.projects.multus import NETWORKS, STATUS, annotated, definition

pytestmark = multus.NEEDS_MUTATING_POLICIES

OURS = "multus.dragoman.dev/driver"
VALUES = {"multus.namespaces": ["*"]}
LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.0/24"}}


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, VALUES):
        multus.wait_for_policies(session_cluster.api)
        yield


@pytest.fixture
def _eth1(cluster):
    """Give the example's parent to the first two nodes."""

    def rename(old, new):
        for node in cluster.nodes[:2]:
            node.ip(f"link set {old} down", f"link set {old} name {new}", f"link set {new} up")

    rename("uplink1", "eth1")
    yield
    rename("eth1", "uplink1")


def link(case, pod, name="net1"):
    """Return the MAC and the IPv4 address that the pod's kernel has."""
    words = case.exec(pod, "ip", "address", "show", name).split()
    return words[words.index("link/ether") + 1], words[words.index("inet") + 1].partition("/")[0]


def ping(case, pod, target):
    case.exec(pod, "ping", "-c", "1", "-W", "30", "-I", "net1", target)


def status(case, pod):
    return json.loads(case.until(lambda: case.pod(pod)["metadata"]["annotations"].get(STATUS), f"{pod} has a status"))


def delete_link(cluster, case, pod):
    found = case.pod(pod)
    node = cluster.node(found["spec"]["nodeName"])
    pid = node.runtime.cri.inspect(found["status"]["containerStatuses"][0]["containerID"].partition("//")[2])["pid"]
    node.run("nsenter", f"--target={pid}", "--net", "ip", "link", "delete", "net1")


@pytest.mark.usefixtures("_eth1")
def test_the_example_runs_where_the_parent_is_and_gets_a_lost_link_back(cluster, case):
    network, deployment = yaml.safe_load_all((helm.DEPLOY / "examples" / "multus.yaml").read_text())
    template = deployment["spec"]["template"]
    template["metadata"]["annotations"][NETWORKS] = "default/storage"
    template["spec"]["containers"][0] |= {"image": image.BUSYBOX, "command": ["sh", "-c", objects.FOREVER]}
    first, second, third = (node.name for node in cluster.nodes)
    cluster.api.create(network)
    case.create(deployment, *(annotated(name, "default/storage", nodeName=name) for name in (first, second, third)))

    case.until(lambda: len(case.api.list("Pod")) == 6, "the replicas exist")
    pods = [name for pod in case.api.list("Pod") if (name := pod["metadata"]["name"]) != third]
    case.running(*pods)
    nodes = {pod: case.pod(pod)["spec"]["nodeName"] for pod in pods}
    assert (set(nodes.values()), nodes[first], nodes[second]) == ({first, second}, first, second)
    case.event(third, "FailedScheduling", "cannot allocate all claims")
    assert len(case.api.list("ResourceClaimTemplate")) == 1

    links = {pod: link(case, pod) for pod in pods}
    assert len({address for _, address in links.values()}) == len(pods)
    for pod in pods:
        ping(case, pod, links[second if nodes[pod] == first else first][1])
        default, extra = status(case, pod)
        assert (default["default"], default["interface"]) == (True, "eth0")
        assert default["ips"] == [entry["ip"] for entry in case.pod(pod)["status"]["podIPs"]]
        assert (extra["name"], extra["interface"], extra["mac"], *extra["ips"]) == (
            "default/storage",
            "net1",
            *links[pod],
        )

    # The agent's slower fallback is for parameters that the controller did not write in the server's own form.
    def status_writes():
        fields = (each for claim in case.api.list("ResourceClaim") for each in claim["metadata"]["managedFields"])
        return {each["operation"] for each in fields if "f:devices" in each["fieldsV1"].get("f:status", ())}

    assert case.until(status_writes, "the claims have a status") == {"Apply"}

    delete_link(cluster, case, first)
    case.until(lambda: links[first][1] in case.exec(first, "ip", "address"), "the link is back")
    ping(case, first, links[second][1])
    assert "nodeName" not in case.pod(third)["spec"]
    case.api.delete("Deployment", "backup")
    cluster.api.delete("NetworkAttachmentDefinition", "storage")


def test_connectivity_finds_no_fault_in_a_healthy_definition_that_was_just_created(cluster, case):
    cluster.api.create(definition("wire", LAN))
    code, report, _ = connectivity.run(case, "default/wire")
    cluster.api.delete("NetworkAttachmentDefinition", "wire")
    assert (code, [each["state"] for each in report["paths"]]) == (0, ["ok"] * 6)


@pytest.mark.extended
def test_replicas_spread_and_a_waiting_pod_follows_its_corrected_definition(cluster, case):
    def routed(master, destination):
        ipam = LAN["ipam"] | {"routes": [{"dst": destination, "gw": "198.18.0.1"}]}
        return definition("fresh", LAN | {"master": master, "ipam": ipam})

    text = json.dumps([{"name": "fresh", "namespace": "default", "default-route": ["198.18.0.1"]}])
    # The scheduler spreads the pods of a Service, as it does replicas.
    service = {"selector": {"app": "web"}, "clusterIP": "None"}
    case.create({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": service})
    pods = [f"web-{index}" for index in range(3)]
    case.create(*(annotated(name, text, labels={"app": "web"}) for name in pods))
    cluster.api.create(routed("missing0", "10.201.0.0/16"))
    case.until(lambda: len(case.api.list("ResourceClaim")) == len(pods), "the pods wait with their claims")

    cluster.api.apply(routed("uplink1", "10.202.0.0/16"))
    case.running(*pods)
    assert len({case.pod(name)["spec"]["nodeName"] for name in pods}) > 1
    for name in pods:
        routes = case.exec(name, "ip", "route")
        assert ("10.202.0.0/16" in routes, "10.201.0.0/16" in routes) == (True, False)
    cluster.api.delete("NetworkAttachmentDefinition", "fresh")


def test_an_operator_longhorn_and_kubevirt_keep_working(cluster, case):
    node, names = cluster.nodes[0], [cluster.nodes[0].name]
    with (
        neighbours.SriovOperator(node, "default", definition("owned", LAN)) as operator,
        neighbours.Longhorn(node, case.namespace, "default/owned", names) as longhorn,
        neighbours.KubeVirt(node, case.namespace, "vm", ["default/owned"]) as kubevirt,
    ):
        case.running(kubevirt.pod)
        kubevirt.networks.append("default/plugged")
        case.event(kubevirt.pod, "NetworkChangeNeedsNewPod")
        case.until(lambda: cluster.api.list("Event", fieldSelector="reason=NetworkReady"), "the status is an event")
        neighbours.wait_for_rest(case.api, [kubevirt, operator, longhorn], passes=20)
    assert (longhorn.deleted, kubevirt.refusals) == ([], [])
    assert operator.undone <= 10
    assert kubevirt.patches > 1
    assert len(case.events(kubevirt.pod, "NetworkChangeNeedsNewPod")) == 1
    cluster.api.delete("NetworkAttachmentDefinition", "owned")


@pytest.mark.extended
def test_the_json_form_sets_names_addresses_macs_and_the_default_route(cluster, case):
    static = LAN | {"capabilities": {"ips": True, "mac": True}, "ipam": {"type": "static"}}
    entries = [
        {"interface": "san0", "ips": ["198.18.1.5/24"], "mac": "02:00:00:00:01:05", "default-route": ["198.18.1.1"]},
        {"ips": ["198.18.2.5/24"]},
    ]
    case.create(annotated("web", json.dumps([{"name": "static", "namespace": "default"} | each for each in entries])))
    case.event("web", "NetworkUnavailable", "default/static does not exist")
    kubeconfig = f"--kubeconfig={cluster.control_plane.disk / 'admin.kubeconfig'}"
    command = (sys.executable, "-m", "dragoman", "explain", kubeconfig, f"pod/{case.namespace}/web")
    explained = cluster.control_plane.run(*command, check=False)
    assert "default/static does not exist" in explained

    cluster.api.create(definition("static", static))
    case.running("web")
    assert (link(case, "web", "san0"), link(case, "web", "net2")[1]) == (
        ("02:00:00:00:01:05", "198.18.1.5"),
        "198.18.2.5",
    )
    assert "via 198.18.1.1 dev san0" in case.exec("web", "ip", "route", "get", "203.0.113.1")
    assert [each["interface"] for each in status(case, "web")] == ["eth0", "san0", "net2"]
    cluster.api.delete("NetworkAttachmentDefinition", "static")


@pytest.mark.extended
@pytest.mark.parametrize(
    "ipam", [LAN["ipam"], {"type": "host-local", "subnet": "198.18.0.0/24"}], ids=itemgetter("type")
)
def test_a_converted_stateful_set_keeps_its_address_beside_annotated_pods_of_the_same_range(cluster, case, ipam):
    """Follows "Stable addresses for a StatefulSet" in docs/workloads/multus.md."""
    config = LAN | {"name": "lan", "ipam": ipam}
    cluster.api.create(definition("lan", config))
    case.create(annotated("peer", "default/lan"))
    case.running("peer")

    pod = annotated("db", "db-lan", labels={"app": "db"})
    del pod["metadata"]["name"]
    template = {"metadata": pod["metadata"], "spec": pod["spec"]}
    spec = {"selector": {"matchLabels": {"app": "db"}}, "template": template}
    stateful_set = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}
    convert = (sys.executable, "-m", "dragoman", "multus", "convert", "-n", case.namespace, "-f", "-")
    printed = cluster.control_plane.run(
        *convert, stdin=yaml.safe_dump_all([definition("db-lan", config), stateful_set])
    )
    native = {body["kind"]: body for body in yaml.safe_load_all(printed)}
    native["AddressPool"]["spec"]["stable"] = True
    native["DeviceClass"]["spec"]["config"][0]["opaque"]["parameters"]["namespaces"] = [case.namespace]
    native_file = yaml.safe_dump_all(native.values())
    cluster.kubectl("apply", f"--namespace={case.namespace}", "--filename=-", stdin=native_file)
    case.until(lambda: case.api.get("Pod", "db-0"), "the replica exists")
    first_pod = case.running("db-0")
    before = link(case, "db-0")
    assert before[1] != link(case, "peer")[1]
    assert len({pool["spec"].get("network") for pool in cluster.api.list("AddressPool")}) == 1

    # On another node, an ordinary pool would assign from another block.
    first_node = first_pod["spec"]["nodeName"]
    cluster.kubectl("cordon", first_node)
    case.api.delete("Pod", "db-0")

    def moved():
        replica = case.api.get("Pod", "db-0")
        return replica and replica["spec"].get("nodeName", first_node) != first_node

    case.until(moved, "the replica is on another node")
    cluster.kubectl("uncordon", first_node)
    case.running("db-0")
    assert link(case, "db-0") == before
    ping(case, "peer", before[1])

    case.api.delete("StatefulSet", "db")
    case.delete("db-0", "peer")
    pool_name = native["AddressPool"]["metadata"]["name"]
    cluster.api.patch("AddressPool", pool_name, {"spec": {"stable": False}})
    case.until(lambda: not cluster.api.list("AddressReservation"), "the stable address is freed")
    cluster.api.patch("AddressPool", pool_name, {"metadata": {"annotations": {"dragoman.dev/allow-delete": "true"}}})
    cluster.kubectl("delete", "--ignore-not-found", f"--namespace={case.namespace}", "--filename=-", stdin=native_file)
    cluster.api.delete("NetworkAttachmentDefinition", "lan")


@pytest.mark.extended
def test_pods_outlive_their_definition_their_namespaces_entry_and_a_reboot(cluster, case):
    first, second, third = (node.name for node in cluster.nodes)
    cluster.api.create(definition("lan", LAN))
    case.create(annotated(first, "default/lan", nodeName=first))
    case.running(first)
    release = cluster.api.within(helm.NAME)
    release.patch("Deployment", "dragoman-controller", {"spec": {"replicas": 0}})
    case.until(lambda: not release.list("Pod", labelSelector="app.kubernetes.io/component=controller"), "it is down")
    case.create(annotated(second, "default/lan", nodeName=second))
    case.running(second)
    release.patch("Deployment", "dragoman-controller", {"spec": {"replicas": 1}})
    before = {pod: link(case, pod)[1] for pod in (first, second)}

    def kept():
        found = itertools.chain(cluster.api.list("ConfigFragment"), cluster.api.list("AddressPool"))
        return [each["kind"] for each in found if "kept-for-claims" in str(each["metadata"]["annotations"])]

    cluster.api.apply(definition("lan", LAN | {"master": "uplink1"}))
    case.until(lambda: kept() == ["ConfigFragment"], "the old fragment is kept")
    case.create(annotated(third, "default/lan", nodeName=third))
    case.running(third)
    assert link(case, third)[1] not in before.values()

    multus.upgrade(cluster, {"multus.namespaces": ["other"]})
    multus.wait_for_policies(case.api, convert=False)
    cluster.api.delete("NetworkAttachmentDefinition", "lan")
    case.until(lambda: len(kept()) == 3 and not case.api.list("ResourceClaimTemplate"), "all objects are outdated")
    cluster.nodes[1].reboot()

    def restarted():
        container = case.pod(second)["status"]["containerStatuses"][0]
        return container["restartCount"] and "running" in container["state"]

    case.until(restarted, "the pod runs again")
    assert {pod: link(case, pod)[1] for pod in before} == before
    ping(case, second, before[first])

    case.delete(first, second, third)
    case.until(lambda: not cluster.api.list("ConfigFragment") + cluster.api.list("AddressPool"), "nothing is left")
    multus.upgrade(cluster, VALUES)
    multus.wait_for_policies(case.api)


@pytest.mark.extended
def test_an_old_limit_gives_one_device_for_each_attachment_and_without_multus_the_annotation_stays(cluster, case):
    resource = "example.com/lender"
    multus.upgrade(cluster, VALUES | {"multus.resources": [resource], "multus.coexist": False})
    offer = {
        "deviceManagerConfigs": {"netdev": {"selectors": [{"name": "lenders", "ifNames": list(LENDERS)}]}},
        "pools": [{"name": "lenders", "filter": {}, "attributes": {"resourceName": {"value": "lender"}}}],
    }
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ConfigFragment", "metadata": {"name": "lenders"}}
    cluster.api.create(head | {"spec": {"spec": offer}})
    network = definition("nic", {"type": "host-device"})
    network["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": resource}
    other = network | {"metadata": network["metadata"] | {"name": "other"}}
    for each in (network, other):
        cluster.api.create(each)
    case.until(lambda: len(cluster.api.list("DeviceClass", labelSelector=OURS)) == 2, "both have a class")
    head = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "nics"}}
    case.create(head | {"spec": {"hard": {f"requests.{resource}": "1"}}})
    case.until(lambda: case.api.get("ResourceQuota", "nics")["status"].get("used"), "the quota is in force")
    # The end of one class of a resource makes Kubernetes forget the others.
    cluster.api.delete("NetworkAttachmentDefinition", "other")
    case.until(lambda: "renewed" in str(cluster.api.list("DeviceClass", labelSelector=OURS)), "the class is renewed")
    pod = annotated("web", "default/nic,default/nic")
    pod["spec"]["containers"][0]["resources"]["limits"] = {resource: "2"}
    case.create(pod)
    case.event("web", "FailedResourceClaimCreation", "exceeded quota: nics")
    case.api.patch("ResourceQuota", "nics", {"spec": {"hard": {f"requests.{resource}": "2"}}})
    case.running("web")

    (claim,) = case.api.list("ResourceClaim")
    assert len(claim["status"]["allocation"]["devices"]["results"]) == 2
    assert [each["interface"] for each in status(case, "web")] == ["eth0", "net1", "net2"]
    assert case.pod("web")["metadata"]["annotations"][NETWORKS] == "default/nic,default/nic"
    case.delete("web")
    cluster.api.delete("ConfigFragment", "lenders")
    cluster.api.delete("NetworkAttachmentDefinition", "nic")
