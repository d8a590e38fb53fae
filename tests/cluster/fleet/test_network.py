"""Pods on different nodes share the uplinks' network, whatever happens to a node's way to the API server."""

import ipaddress

import pytest

from tests.cluster.fleet.pooled_network import RANGE, VALUES, address, ping
from tests.cluster.harness import objects
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.nodes import files
from tests.cluster.harness.programs import helm
from tests.objects.addresses import address_pool


@pytest.fixture(scope="module")
def _release(session_cluster):
    session_cluster.repair()
    session_cluster.install(VALUES, "--wait")  # a prepare that comes too early is retried only after a minute
    session_cluster.kubectl("wait", "--for=condition=Established", "crd/addresspools.dragoman.dev")
    session_cluster.api.apply(address_pool("lan", RANGE))
    yield
    session_cluster.api.delete("AddressPool", "lan")
    session_cluster.uninstall()


@pytest.fixture
def pods(_release, cluster, case):
    """A pod on each node, with the node's name."""
    case.create(objects.template("lan", objects.request("net", "lan")))
    names = [node.name for node in cluster.nodes]
    for name in names:
        case.create(objects.pod(name, objects.of_template("lan"), nodeSelector={"kubernetes.io/hostname": name}))
    case.running(*names)
    return names


def reaches_api_server(node):
    output = node.run(*node.kubectl_command(), "get", "--raw=/readyz", "--request-timeout=2s", check=False)
    return output == "ok"


def test_pods_on_different_nodes_reach_each_other_at_pooled_addresses(cluster, case, pods):
    addresses = [address(case, pod) for pod in pods]
    assert len(set(addresses)) == 3
    assert all(each in ipaddress.ip_network(RANGE) for each in addresses)
    assert {block["spec"]["nodeName"] for block in cluster.api.list("AddressBlock")} == set(pods)
    for index, pod in enumerate(pods):
        ping(case, pod, addresses[index - 1])
        case.exec(pod, "ping", "-c", "1", "-W", "30", files.ADDRESS)  # the controller's way, from any node

    cut_off = cluster.nodes[2]
    cut_off.partition()
    assert not reaches_api_server(cut_off)
    ping(case, pods[0], addresses[2])
    cut_off.reconnect()
    case.until(lambda: reaches_api_server(cut_off), "the node reaches the API server again")


@pytest.mark.extended
def test_a_pod_is_back_at_its_address_after_its_node_reboots(cluster, case, pods):
    before = address(case, pods[1])
    cluster.nodes[1].reboot()

    def restarted():
        status = case.pod(pods[1])["status"]["containerStatuses"][0]
        return status["restartCount"] and "running" in status["state"]

    case.until(restarted, "the pod runs again")
    assert address(case, pods[1]) == before
    ping(case, pods[1], address(case, pods[0]))


@pytest.mark.extended
@pytest.mark.usefixtures("_release")
def test_a_node_that_registers_again_publishes_its_devices_again(cluster, case):
    node = cluster.nodes[0]

    def owners():
        slices = cluster.api.list("ResourceSlice", fieldSelector=f"spec.nodeName={node.name},spec.driver={DRIVER}")
        return {owner["uid"] for each in slices for owner in each["metadata"]["ownerReferences"]}

    old = case.until(owners, "the node has slices")
    node.unregister()
    node.register()
    new = {cluster.api.get("Node", node.name)["metadata"]["uid"]}
    assert new != old
    case.until(lambda: owners() == new, "the slices belong to the new Node object")


def on(node):
    return {"nodeSelector": {"kubernetes.io/hostname": node.name}}


def move(case, node):
    """The StatefulSet's next pod goes to that node."""
    case.api.patch("StatefulSet", "db", {"spec": {"template": {"spec": on(node)}}})

    def observed():
        body = case.api.get("StatefulSet", "db")
        return body["status"].get("observedGeneration") == body["metadata"]["generation"]

    case.until(observed, "its controller knows")


def runs_on(case, node):
    def look():
        pod = case.api.get("Pod", "db-0")
        return pod and pod["spec"].get("nodeName") == node.name and pod["status"]["phase"] == "Running"

    case.until(look, f"db-0 runs on {node.name}")


def identity(case):
    return address(case, "db-0"), case.exec("db-0", "cat", "/sys/class/net/net1/address")


def endpoints(case):
    return {
        (*each["addresses"], each["hostname"], each["nodeName"], each["conditions"]["ready"])
        for body in case.api.list("EndpointSlice", labelSelector="kubernetes.io/service-name=db")
        for each in body["endpoints"] or ()
        if body["addressType"] == "IPv4"
    }


@pytest.fixture
def nodes(_release, cluster):
    """The nodes, with the controller's last, so that the others can fail."""
    pods = cluster.api.within(helm.NAME).list("Pod")
    hosts = {pod["spec"].get("nodeName") for pod in pods if "controller" in pod["metadata"]["name"]}
    return sorted(cluster.nodes, key=lambda node: node.name in hosts)


@pytest.fixture
def database(cluster, case, nodes):
    """A StatefulSet with a stable address on the first node, its Service, and a peer on the last node."""
    cluster.kubectl("wait", "--for=condition=Established", "crd/addressreservations.dragoman.dev")
    pool = address_pool("stable", "198.18.1.0/24", "2001:db8:1::/64")
    cluster.api.apply(pool | {"spec": pool["spec"] | {"stable": True}})
    parameters = {"podIfName": "net1", "addressFrom": {"pool": "stable"}}
    cluster.api.apply(objects.device_class("lan", parameters, name="stable"))
    pod = objects.pod("db", objects.of_template("stable"), labels={"app": "db"}, **on(nodes[0]))
    template = {"metadata": {"labels": {"app": "db"}}, "spec": pod["spec"]}
    spec = {"selector": {"matchLabels": {"app": "db"}}, "template": template, "updateStrategy": {"type": "OnDelete"}}
    service = {"name": "db", "annotations": {"dragoman.dev/network": "stable", "dragoman.dev/selector": "app=db"}}
    ports = [{"name": "sql", "port": 5432}]
    case.create(
        objects.template("stable", objects.request("net", "stable")),
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec},
        {"apiVersion": "v1", "kind": "Service", "metadata": service, "spec": {"clusterIP": "None", "ports": ports}},
        objects.pod("peer", objects.of_template("stable"), **on(nodes[2])),
    )
    runs_on(case, nodes[0])
    case.running("peer")
    yield
    cluster.repair()
    case.api.delete("StatefulSet", "db")
    case.delete("db-0", "peer")
    cluster.api.delete("DeviceClass", "stable")
    cluster.api.patch("AddressPool", "stable", {"spec": {"stable": False}})

    def reserved():
        blocks = [each for each in cluster.api.list("AddressBlock") if not each["spec"]["nodeName"]]
        return blocks or cluster.api.list("AddressReservation")

    case.until(lambda: not reserved(), "the stable addresses are freed")
    cluster.api.patch("AddressPool", "stable", {"metadata": {"annotations": {"dragoman.dev/allow-delete": "true"}}})
    cluster.api.delete("AddressPool", "stable")


@pytest.mark.usefixtures("database")
def test_a_stateful_pod_moves_with_its_address_and_mac_and_its_endpoint_follows(case, nodes):
    ip, _ = before = identity(case)
    ping(case, "peer", ip)
    case.until(lambda: endpoints(case) == {(str(ip), "db-0", nodes[0].name, True)}, "it is published")

    move(case, nodes[1])
    case.api.delete("Pod", "db-0")
    runs_on(case, nodes[1])
    assert identity(case) == before
    ping(case, "peer", ip)
    case.until(lambda: endpoints(case) == {(str(ip), "db-0", nodes[1].name, True)}, "the endpoint follows")


@pytest.mark.extended
@pytest.mark.usefixtures("database")
@pytest.mark.parametrize("outcome", ["returns", "is shut down"])
def test_after_a_forced_deletion_the_pod_waits_for_the_unreachable_node(cluster, case, nodes, outcome):
    old, new = nodes[:2]
    before = identity(case)
    old.partition()
    move(case, new)
    case.api.delete("Pod", "db-0", grace=0)
    case.event("db-0", "FailedPrepareDynamicResources", f"node {old.name}")
    assert case.pod("db-0")["status"]["phase"] == "Pending"
    ping(case, "peer", before[0])  # the old pod still answers

    taint = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    try:
        if outcome == "returns":
            old.reconnect()
        else:
            old.power_off()
            cluster.kubectl("taint", "node", old.name, taint)
        case.until(lambda: cluster.api.list("AddressReservation")[0]["spec"].get("nodeName") != old.name, "it is free")
        case.api.patch("Pod", "db-0", {"metadata": {"labels": {"retry": "now"}}})  # spares the kubelet's delay
        runs_on(case, new)
    finally:
        if outcome != "returns":
            cluster.kubectl("taint", "node", old.name, f"{taint}-")
    cluster.repair()
    assert identity(case) == before
    ping(case, "peer", before[0])
    assert [each["spec"]["nodeName"] for each in cluster.api.list("AddressReservation")] == [new.name]


@pytest.mark.extended
@pytest.mark.usefixtures("database")
def test_a_claim_gets_a_requested_address_that_another_node_had(cluster, case, nodes):
    wanted = address(case, "peer")
    case.delete("peer")
    config = objects.config({"addressFrom": {"pool": "stable"}, "requestedAddresses": [str(wanted)]})
    allowed = {"addressFrom": {}, "requestedAddresses": {"within": ["198.18.1.0/24"]}}
    cluster.api.apply(objects.device_class("lan", {"podIfName": "net1", "allowed": allowed}, name="chosen"))
    case.create(objects.template("chosen", objects.request("net", "chosen"), config=[config]))
    case.create(objects.pod("peer", objects.of_template("chosen"), **on(nodes[1])))
    case.running("peer")
    cluster.api.delete("DeviceClass", "chosen")
    assert address(case, "peer") == wanted


@pytest.mark.extended
@pytest.mark.usefixtures("database")
def test_coredns_resolves_the_pods_name_in_both_families(cluster, case):
    (reservation,) = cluster.api.list("AddressReservation")
    addresses = set(reservation["spec"]["addresses"])
    assert len(addresses) == 2

    def resolved(name):
        script = f"nslookup {name}.{case.namespace}.svc.cluster.local; true"
        return set(case.exec("peer", "sh", "-c", script).split())

    case.until(lambda: resolved("db-0.db") >= addresses and resolved("db") >= addresses, "both names resolve")
