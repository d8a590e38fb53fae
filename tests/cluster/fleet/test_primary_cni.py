"""What only the real Flannel or Calico shows. These tests need a folder with the programs of one of them."""

import contextlib
import ipaddress
import socket
import sys

import pytest

from dragoman_kit import netns
from dragoman_testkit import netns as namespaces
from tests.cluster.fleet.pods import HTTP, expose, fetch_by_name, host, options, running, start
from tests.cluster.harness import objects
from tests.cluster.harness.nodes.primary_cni import CNI, Calico
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.scenarios.flows import CLOSED, FOR_CLASS, OPEN
from tests.e2e.netfilter import source_seen
from tests.e2e.setups.primary_cni import SHAPES, node_end, show
from tests.support.iproute import ip

pytestmark = [pytest.mark.skipif(not CNI, reason="no folder with Flannel's or Calico's programs is given")]
FLANNEL_ONLY = pytest.mark.skipif(CNI != "flannel", reason="needs Flannel")
CALICO_ONLY = pytest.mark.skipif(CNI != "calico", reason="needs Calico")

GATEWAY, CLIENT, SERVER, NODE, OTHER_NODE = (f"198.18.7.{number}" for number in range(1, 6))
WITH_GATEWAY = {"gatewayAddresses": [f"{GATEWAY}/24"]}
# Calico's address detection skips names that begin with "br-".
PARENTS = {"cni0": "cni0", "br7": "br7", "lan": "uplink0", "nodes": "node0"}
VALUES = {
    "plugins.policy.enforce": True,
    "settings.deviceManagerConfigs": {
        "bridge": {"bridges": [{"name": name, "create": True} for name in ("cni0", "br7")]},
        "macvlan": {"ifaces": [{"parentIfName": name, "count": 4} for name in ("uplink0", "node0")]},
    },
    "settings.pools": [{"name": name, "filter": {"parentIfNames": [link]}} for name, link in PARENTS.items()],
    "deviceClasses": {
        **{name: {"pool": name, "parameters": WITH_GATEWAY} for name in ("cni0", "br7")},
        **{name: {"pool": name} for name in ("lan", "nodes")},
        "node-access": {"pool": "lan", "parameters": {"linkPlugins": {"nodeAccess": {"enabled": True}}}},
    },
}


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, VALUES):
        yield


@pytest.fixture
def node(cluster):
    """A node without the controller, so that the test's pods are its only ones on the pod network."""
    pods = cluster.api.request("GET", "/api/v1/pods")["items"]
    taken = {pod["spec"].get("nodeName") for pod in pods if not pod["spec"].get("hostNetwork")}
    return next(each for each in cluster.nodes if each.name not in taken)


@pytest.fixture
def other_node(cluster, node):
    return next(each for each in cluster.nodes if each is not node)


def start_ordinary(cluster, case, name, node):
    """Return the network namespace and the address of a new pod without a claim."""
    case.create(objects.pod(name, **options(name, node)))
    return running(cluster, case, name)[0], case.pod(name)["status"]["podIP"]


def connects(client, server, address, port=0):
    with contextlib.suppress(OSError):
        return bool(source_seen(client, server, address, port=port, timeout=2))
    return False


def dragoman(case, *words):
    kubeconfig = f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}"
    return " ".join(case.node.run(sys.executable, "-m", "dragoman", *words, kubeconfig, check=False).split())


@contextlib.contextmanager
def inside(namespace):
    with netns.opened(namespace) as handle, netns.entered(handle):
        yield


def passes_foreign_source(node, pod, node_address):
    """Return whether the node accepts a packet from eth0 whose source is the address of another link of the pod."""
    with inside(node):
        listener = socket.socket(type=socket.SOCK_DGRAM)
    with inside(pod), listener, socket.socket(type=socket.SOCK_DGRAM) as foreign:
        listener.settimeout(30)
        listener.bind((node_address, 0))
        source_seen(pod, node, node_address)  # so that neither packet waits for ARP
        ip(f"address add {CLIENT} dev lo")
        foreign.bind((CLIENT, 0))
        foreign.sendto(b"foreign", listener.getsockname())
        listener.settimeout(2)
        with contextlib.suppress(TimeoutError):
            return listener.recv(100) == b"foreign"
    return False


def shape(node, pod, node_address):
    """Describe a pod's IPv4 network, with roles in place of the addresses that differ from pod to pod."""
    with inside(pod):
        (own,) = (each for each in show("address show dev eth0")[0]["addr_info"] if each["family"] == "inet")
        routes = show("route show")
    with inside(node):
        (link,) = show(f"link show {node_end(pod)}")
        (way,) = show(f"route get {own['local']}")

    subnet = ipaddress.ip_interface(f"{own['local']}/24").network
    roles = {str(subnet): "subnet", str(subnet[1]): "first address", node_address: "node", link["ifname"]: "veth"}

    def role(value):
        return roles.get(value, value)

    return {
        "prefix": own["prefixlen"],
        "routes": {(role(each["dst"]), role(each.get("gateway")), each["dev"], each.get("metric")) for each in routes},
        "bridge": link.get("master"),
        "node's link to the pod": role(way["dev"]),
        "source of probes": role(source_seen(node, pod, own["local"])),
        "passes a foreign source": passes_foreign_source(node, pod, node_address),
    }


def test_the_sandboxs_pod_has_the_shape_of_a_real_one(cluster, case, node):
    real, _ = start_ordinary(cluster, case, "real", node)
    with namespaces.pod() as fake_node, namespaces.pod() as fake:
        with fake_node.entered():
            ip("link add node0 up type veth peer name wire", "link set wire up", "link set lo up")
            ip(f"address add {node.address}/24 dev node0", "route add default via 10.77.0.254")
            ip(f"link add pod up type veth peer name eth0 netns {fake.netns.path}")
            with fake.entered():
                ip("link set lo up", "link set eth0 up")
            SHAPES[CNI](fake.netns.path, "10.244.0.2")
        assert shape(fake_node.netns.path, fake.netns.path, node.address) == shape(host(node), real, node.address)


def reboot(cluster, case, node, *pods):
    """Reboot a node, and return the new network namespaces of its pods."""

    def is_back(name):
        status = case.pod(name)["status"]["containerStatuses"][0]
        return status["restartCount"] and "running" in status["state"]

    node.reboot()
    case.until(lambda: all(map(is_back, pods)), "the pods run again", 400)
    return running(cluster, case, *pods)


@FLANNEL_ONLY
def test_a_gateway_on_cni0_stops_no_pod_on_a_new_node_or_after_a_reboot(cluster, case, node, other_node):
    remote, remote_address = start_ordinary(cluster, case, "remote", other_node)

    def check(first, name):
        assert source_seen(first, host(node), GATEWAY) == CLIENT
        ordinary, address = start_ordinary(cluster, case, name, node)
        assert source_seen(ordinary, remote, remote_address) == address
        case.delete(name)

    node.reboot()
    assert "cni0" not in node.run("ls", "/sys/class/net").split()
    start(case, "first", node, "cni0", CLIENT)
    check(*running(cluster, case, "first"), "before")
    check(*reboot(cluster, case, node, "first"), "after")


def restart_calico(node, method):
    daemons = [node.parts[name] for name in Calico.daemons]
    for daemon in daemons:
        daemon.end()
    for daemon in daemons:
        daemon.env["IP_AUTODETECTION_METHOD"] = method
        daemon.start(node.spaces)


@CALICO_ONLY
def test_a_gateway_that_calico_takes_for_the_nodes_address_is_reported_with_a_cure(cluster, case, node, other_node):
    cure = "kubernetes-internal-ip"
    local, _ = start_ordinary(cluster, case, "local", node)
    remote, address = start_ordinary(cluster, case, "remote", other_node)

    def status():
        return dragoman(case, "status", "--cluster")

    try:
        restart_calico(node, "first-found")
        assert source_seen(local, remote, address)
        start(case, "routed", node, "br7", CLIENT)
        case.running("routed")
        case.until(lambda: not connects(local, remote, address), "Calico has taken the gateway address")
        report = case.until(lambda: cure in (text := status()) and text, "the node reports it")
        assert all(word in report for word in (node.name, GATEWAY, "Calico")), report
    finally:
        restart_calico(node, cure)

    case.until(lambda: connects(local, remote, address), "the node is back on the pod network")
    case.until(lambda: "Calico" not in status(), "the problem has cleared")
    assert source_seen(*running(cluster, case, "routed"), host(node), GATEWAY) == CLIENT


def test_node_access_serves_the_ordinary_pods_of_each_node(cluster, case, node, other_node):
    with contextlib.ExitStack() as stack:
        for machine, address in ((node, NODE), (other_node, OTHER_NODE)):
            machine.ip(f"address add {address}/24 dev uplink0")
            stack.callback(machine.ip, f"address delete {address}/24 dev uplink0")
        start(case, "server", node, "node-access", SERVER)
        local, _ = start_ordinary(cluster, case, "local", node)
        remote, _ = start_ordinary(cluster, case, "remote", other_node)
        (server,) = running(cluster, case, "server")

        assert source_seen(remote, server, SERVER) == OTHER_NODE
        # The node's link to the pod has no address, so the masquerade takes that of the first NIC.
        assert source_seen(local, server, SERVER) == node.address
        case.delete("server")


def test_a_link_in_the_nodes_subnet_fails_probes_only_with_calico_and_explain_has_the_cure(cluster, case, node):
    for name, address, keeps in (("diverted", "10.77.0.101", False), ("kept", "10.77.0.102", True)):
        config = objects.config({"addresses": [f"{address}/24"], "keepClusterRoutes": keeps})
        pod = objects.pod(name, objects.of_template(name), **options(name, node))
        pod["spec"]["containers"][0]["readinessProbe"] = {"tcpSocket": {"port": HTTP}, "periodSeconds": 1}
        case.create(objects.template(name, objects.request("net", "nodes"), config=[config]), pod)
    case.running("diverted", "kept")

    def is_ready(name):
        return case.pod(name)["status"]["containerStatuses"][0]["ready"]

    case.until(lambda: is_ready("kept"), "the pod with keepClusterRoutes is ready")
    if CNI == "flannel":
        case.until(lambda: is_ready("diverted"), "the other pod is ready")
    else:
        case.event("diverted", "Unhealthy", "timeout")
        assert not is_ready("diverted")
        text = dragoman(case, "explain", f"pod/{case.namespace}/diverted")
        assert all(word in text for word in ("probes", "keepClusterRoutes: true")), text


@CALICO_ONLY
def test_calicos_network_policy_holds_on_eth0_and_does_not_cover_an_extra_link(cluster, case, node, other_node):
    start(case, "server", node, "lan", SERVER)
    start(case, "client", other_node, "lan", CLIENT)
    server, client = running(cluster, case, "server", "client")
    eth0 = case.pod("server")["status"]["podIP"]
    assert source_seen(client, server, eth0)

    policy = {"metadata": {"name": "deny"}, "spec": {"podSelector": {"matchLabels": {"app": "server"}}}}
    case.api.request("POST", f"/apis/networking.k8s.io/v1/namespaces/{case.namespace}/networkpolicies", policy)
    case.until(lambda: not connects(client, server, eth0), "Calico enforces the policy")
    assert source_seen(client, server, SERVER) == CLIENT


def test_links_policy_services_and_dns_work_again_after_a_reboot(cluster, case, node, other_node):
    case.create(flows.policy("server", {FOR_CLASS: "lan"}, {"app": "server"}, [{"ipBlock": {"cidr": f"{CLIENT}/32"}}]))
    routed = {"routes": [{"destination": "default", "gateway": GATEWAY}], "keepClusterRoutes": True}
    start(case, "server", node, "lan", SERVER, routed)
    start(case, "client", other_node, "lan", CLIENT)
    _, client = running(cluster, case, "server", "client")
    expose(cluster, case, "client")

    (server,) = reboot(cluster, case, node, "server")
    expose(cluster, case, "server")
    assert source_seen(client, server, SERVER, port=OPEN) == CLIENT
    assert not connects(client, server, SERVER, CLOSED)
    assert (fetch_by_name(case, "server", "client"), fetch_by_name(case, "client", "server")) == ("hello", "hello")
