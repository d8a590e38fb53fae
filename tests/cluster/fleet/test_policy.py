"""Network policy on three nodes, with the shipped chart. The tests share a release that is upgraded first."""

import itertools
import time

import pytest

from tests.chaos.loop import Loop
from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.scenarios.flows import CLOSED, FOR_CLASS, FOR_DEFINITION, OPEN
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

SWITCH = "198.18.0.1"
VALUES = {
    "multus.namespaces": ["*"],
    "multus.rules": {"*": {"parents": ["uplink0"]}},
    "agent.maxSurge": 3,
    "settings.deviceManagerConfigs.macvlan.ifaces": [{"parentIfName": "uplink0", "count": 8}],
    "settings.pools": [{"name": "lan", "filter": {"parentIfNames": ["uplink0"]}}],
    "deviceClasses.lan.pool": "lan",
}
SERVER, CLIENT = {"role": "server"}, {"role": "client"}
PEERS = [{"podSelector": {"matchLabels": CLIENT}}, {"ipBlock": {"cidr": f"{SWITCH}/32"}}]
NETWORKS = {FOR_CLASS: "lan", FOR_DEFINITION: "blue"}
_HOSTS = (f"198.18.0.{number}" for number in itertools.count(10))


def start(case, name, node, labels, *, annotated=False, address=None, **spec):
    """Create a pod on the wire uplink0, and return its address."""
    address = address or next(_HOSTS)
    spec |= {"labels": labels, "nodeSelector": {"kubernetes.io/hostname": node.name}}
    if annotated:
        case.create(multus.annotated(name, f'[{{"name": "blue", "ips": ["{address}/24"]}}]', **spec))
    else:
        config = objects.config({"podIfName": "net1", "addresses": [f"{address}/24"]})
        case.create(objects.template(name, objects.request("net", "lan"), config=[config]))
        case.create(objects.pod(name, objects.of_template(name), **spec))
    return address


def define(case):
    config = {"type": "macvlan", "master": "uplink0", "capabilities": {"ips": True}, "ipam": {"type": "static"}}
    case.create(multus.definition("blue", config), flows.policy("servers", NETWORKS, SERVER, PEERS))


@pytest.fixture(scope="module")
def upgraded(session_cluster):
    """Upgrade from the last release with selected pods running. Yields their addresses."""
    cluster = session_cluster
    cluster.repair()
    cluster.switch.ip(f"address add {SWITCH}/24 dev uplink0")
    values = VALUES | {"image.tag": agent_image.RELEASED, "agent.minReadySeconds": 0, "uninstall.enabled": False}
    cluster.install(values, "--wait", chart=agent_image.released_chart())
    case = Case(cluster.control_plane, None, "policy-upgrade")
    case.open()
    multus.wait_for_policies(case.api)
    define(case)
    addresses = [start(case, f"old-{n}", cluster.nodes[n], SERVER, annotated=bool(n)) for n in range(2)]
    case.running("old-0", "old-1")
    assert not any(flows.passes(cluster.switch, each, CLOSED, 1) for each in addresses)
    with multus.installed(cluster, VALUES):
        yield addresses
        case.close()
    cluster.api.delete_crds(multus.CRD, flows.POLICY_CRD)
    cluster.switch.ip(f"address delete {SWITCH}/24 dev uplink0")


def test_running_pods_stay_isolated_after_an_upgrade(cluster, upgraded):
    for address in upgraded:
        assert not flows.passes(cluster.switch, address, CLOSED, 1)
        assert flows.passes(cluster.switch, address, OPEN, 5)


@pytest.mark.usefixtures("upgraded")
@pytest.mark.parametrize("annotated", [False, True], ids=["claim", "annotation"])
def test_an_init_container_sees_no_forbidden_packet(cluster, case, annotated):
    define(case)
    address, seen = next(_HOSTS), set()

    def probe():
        seen.update(port for port in (CLOSED, OPEN) if flows.passes(cluster.switch, address, port, 0.02))

    with Loop(probe, 0):
        init = objects.container("init")
        start(case, "server", cluster.nodes[0], SERVER, annotated=annotated, address=address, initContainers=[init])
        case.until(lambda: "running" in str(case.pod("server")["status"].get("initContainerStatuses")), "init runs")
        case.until(lambda: OPEN in seen, "the allowed flow passes")
    assert seen == {OPEN}


@pytest.mark.usefixtures("upgraded")
def test_a_new_peer_on_another_node_is_let_in_and_a_stranger_is_not(cluster, case, record_property):
    """Records the delay from a peer's first instruction to its first connection, for docs/reference/performance.md."""
    define(case)
    server = start(case, "server", cluster.nodes[0], SERVER, script=f"nc -ll -p {OPEN} -e true & {objects.FOREVER}")
    start(case, "stranger", cluster.nodes[1], {})
    case.running("server", "stranger")
    # Each attempt is a process of its own, because TCP would repeat a dropped SYN only after a second.
    attempt = f"(nc -w 1 {server} {OPEN} </dev/null && cat /proc/uptime && touch /tmp/in) 2>/dev/null &"
    script = f"cat /proc/uptime; until test -e /tmp/in; do {attempt} sleep 0.1; done; {objects.FOREVER}"
    delays = []
    for number in range(6):
        name = f"peer-{number}"
        start(case, name, cluster.nodes[1 + number % 2], CLIENT, annotated=number >= 3, script=script)
        case.running(name)
        case.until(lambda: len(case.log(name).splitlines()) > 1, f"{name} is let in")  # noqa: B023  # called at once
        began, connected = (float(line.split()[0]) for line in case.log(name).splitlines()[:2])
        delays.append(round(connected - began, 2))
    record_property("delays", delays)
    assert "dropped" in case.exec("stranger", "sh", "-c", f"nc -w 2 {server} {OPEN} </dev/null || echo dropped")


@pytest.mark.usefixtures("upgraded")
def test_rules_hold_through_a_rollout_without_a_controller(cluster, case):
    define(case)
    server = start(case, "server", cluster.nodes[0], SERVER, script=f"nc -ll -p {OPEN} -e true & {objects.FOREVER}")
    connect = f"nc -w 1 {server} {OPEN} </dev/null"
    script = f"until {connect}; do sleep 0.2; done 2>/dev/null; echo in; "
    script += f"while sleep 0.2; do {connect} || echo dropped; done"
    start(case, "watcher", cluster.nodes[2], CLIENT, script=script)
    case.running("watcher")
    case.until(lambda: case.log("watcher"), "the peer is let in")
    release, leaks = ["--namespace", helm.NAME], []
    with Loop(lambda: leaks.append(flows.passes(cluster.switch, server, CLOSED, 0.05)), 0):
        cluster.kubectl("scale", *release, "deployment/dragoman-controller", "--replicas=0")
        try:
            cluster.kubectl("rollout", "restart", *release, "daemonset/dragoman-agent")
            cluster.kubectl("rollout", "status", *release, "daemonset/dragoman-agent", limit=300)
            time.sleep(12)  # longer than an agent waits for peers
        finally:
            cluster.kubectl("scale", *release, "deployment/dragoman-controller", "--replicas=1")
    assert set(leaks) == {False}
    assert case.log("watcher").split() == ["in"]


@pytest.mark.usefixtures("upgraded")
def test_rules_hold_while_agents_may_not_read_policies_and_discovery_lacks_them(cluster, case):
    """An API server that has just started lacks a CRD in its discovery. Here, that moment is made to last."""
    define(case)
    server = start(case, "server", cluster.nodes[0], SERVER)
    case.running("server")
    rules = cluster.api.get("ClusterRole", "dragoman-agent")["rules"]
    versions = cluster.api.get("CustomResourceDefinition", flows.POLICY_CRD)["spec"]["versions"]

    def change(rules, versions):
        cluster.api.patch("ClusterRole", "dragoman-agent", {"rules": rules})
        token = cluster.kubectl("create", "token", "dragoman-agent", f"--namespace={helm.NAME}").strip()
        right = (cluster.api.bearing(token), "list", "multi-networkpolicies", "", "k8s.cni.cncf.io")
        until(lambda: multus.is_allowed(*right) == any(map(is_for_policies, rules)), "the role is in force")
        cluster.api.patch("CustomResourceDefinition", flows.POLICY_CRD, {"spec": {"versions": versions}})

    def is_for_policies(rule):
        return "multi-networkpolicies" in rule.get("resources", [])

    def is_reported():
        (report,) = (
            each for each in cluster.api.list("NodeReport") if each["spec"]["nodeName"] == cluster.nodes[0].name
        )
        return any(each["reason"] == "PoliciesUnreadable" for each in report["status"].get("problems", ()))

    try:
        change([each for each in rules if not is_for_policies(each)], [each | {"served": False} for each in versions])
        until(is_reported, "the agent reports the refusal")
        assert not flows.passes(cluster.switch, server, CLOSED, 3)
        assert flows.passes(cluster.switch, server, OPEN, 5)
    finally:
        change(rules, versions)
    until(lambda: not is_reported(), "the agent reads policies again")


@pytest.mark.usefixtures("upgraded")
def test_a_tenant_with_every_right_in_its_namespace_cannot_write_peers(cluster, case):
    account = f"{case.namespace}:default"
    options = [f"--namespace={case.namespace}", "--clusterrole=cluster-admin", f"--serviceaccount={account}"]
    cluster.kubectl("create", "rolebinding", "owner", *options)
    tenant = case.api.bearing(cluster.kubectl("create", "token", "default", options[0]).strip())
    until(lambda: multus.is_allowed(tenant, "create", "pods", ""), "the tenant has its rights")
    tenant.create(flows.policy("servers", NETWORKS, SERVER, PEERS))
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "PeerSet", "metadata": {"name": "own"}}
    with pytest.raises(ApiError, match="forbidden"):
        tenant.create(head | {"spec": {"shard": 0}})
    with pytest.raises(ApiError, match="forbidden"):
        tenant.patch("PeerSet", "own", {"spec": {"members": [SWITCH]}})
