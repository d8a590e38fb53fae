"""The recipes in docs/workloads/networks.md, and a Network's safeguards, on three nodes with the chart's defaults.

Each test starts without Networks. The page's ``eth1`` and ``eth2`` are ``uplink0`` and ``uplink1`` here.
"""

import contextlib
import ipaddress
import re

import pytest
import yaml

from tests.cluster.daemonset.release import is_ready
from tests.cluster.fleet.networks import (
    LIMIT,
    PAGE,
    VALUES,
    address,
    addresses,
    create_network,
    generated,
    joined,
    reaches,
    wait_connected,
    wait_ready,
)
from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import connectivity
from tests.cluster.harness.machines.switch import port
from tests.cluster.harness.nodes import tutorial
from tests.cluster.harness.programs import agent_image, build, image
from tests.cluster.harness.waiting import until

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
]

MODEL, RACK = "example.com/model", "example.com/rack"


def recipe(heading):
    """Return the objects between a heading of the page and the next one."""
    text = (agent_image.WORKSPACE / PAGE).read_text().split(f"# {heading}\n")[1].partition("\n##")[0]
    text = text.replace("eth1", "uplink0").replace("eth2", "uplink1").replace("busybox:1.37", image.BUSYBOX)
    # As the first process, sleep ignores SIGTERM, so each deletion would take the whole grace period.
    text = text.replace("[sleep, infinity]", f'[sh, -c, "{objects.FOREVER}"]')
    return [body for block in re.findall(r"```yaml\n(.*?)```", text, re.DOTALL) for body in yaml.safe_load_all(block)]


def apply(cluster, *networks):
    for network in networks:
        cluster.api.apply(network)
    for network in networks:
        wait_ready(cluster, network["metadata"]["name"])


def edited(network, **changes):
    return network | {"spec": network["spec"] | changes}


def pod_on(number, name, network, **options):
    return joined(name, network, nodeSelector={"kubernetes.io/hostname": f"node-{number}"}, **options)


def start(case, network, *pods):
    """Run pods, and return the address of each."""
    names = [pod["metadata"]["name"] for pod in pods]
    case.create(*pods)
    case.running(*names)
    return {name: address(case, name, network) for name in names}


def workload(kind, name, network, **spec):
    template = {"metadata": {"labels": {"app": name}}, "spec": joined(name, network)["spec"]}
    spec |= {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def mac(case, pod, network):
    return case.exec(pod, "cat", f"/sys/class/net/{network}/address").strip()


def is_in(subnet, text):
    return ipaddress.ip_address(text) in ipaddress.ip_network(subnet)


def dragoman(cluster, words):
    """Run the command as the administrator, and return all that it prints."""
    machine = cluster.control_plane
    return machine.run(*tutorial.shell(machine.disk), "-c", f"dragoman {words} 2>&1; true", limit=300)


def check_explained(cluster, subject):
    """Check that ``explain`` finds nothing wrong with running pods."""
    printed = dragoman(cluster, f"explain {subject}")
    assert "running on node" in printed, printed
    assert not re.search(r"^ *warning:", printed, re.MULTILINE), printed


def diff(cluster, network):
    file = cluster.control_plane.disk / "edit.yaml"
    file.write_text(yaml.safe_dump(network))
    return dragoman(cluster, f"config diff {file}")


def check_connectivity(case, network):
    code, _, errors = connectivity.run(case, network)
    assert (code, "3 of 3 probes started" in errors) == (0, True)


@contextlib.contextmanager
def on_switch(cluster, change, undo):
    cluster.switch.run("sh", "-ec", change)
    try:
        yield
    finally:
        cluster.switch.run("sh", "-ec", undo)


@pytest.fixture(scope="module")
def _release(session_cluster):
    session_cluster.repair()
    session_cluster.install(VALUES, "--wait")
    tutorial.write(session_cluster.control_plane.disk)
    yield
    session_cluster.uninstall()


@pytest.fixture
def home(_release, cluster):
    """The namespace ``default``, which the recipes name. Afterwards it is emptied, and all Networks are deleted."""
    case = Case(cluster.control_plane, None, "default")
    yield case
    kinds = "statefulsets,daemonsets,pods,resourceclaimtemplates,multi-networkpolicies"
    cluster.kubectl("delete", kinds, "--all", "--wait=false")
    case.until(lambda: not case.api.list("Pod") and not case.api.list("ResourceClaim"), "the pods are gone")
    cluster.kubectl("delete", "networks,addressreservations", "--all")
    cluster.kubectl("label", "nodes", "--all", f"{MODEL}-", f"{RACK}-")
    until(lambda: not generated(cluster), "the generated objects are gone")


@pytest.fixture
def lan(cluster, home):
    """Apply the page's first Network."""
    network, _ = recipe("Three replicas")
    apply(cluster, network)


def test_a_replacement_on_another_node_waits_for_the_fixed_address(cluster, home):
    (office,) = recipe("Fixed addresses")
    office["spec"]["fixed"][0]["mac"] = "02:00:00:00:00:50"
    apply(cluster, office)
    hub = {"app": "hub"}
    started = start(home, "office", pod_on(1, "hub-old", "office", labels=hub), pod_on(3, "client", "office"))
    assert (started["hub-old"], mac(home, "hub-old", "office")) == ("192.168.1.50", "02:00:00:00:00:50")
    wait_connected(home, "office", started)

    home.create(pod_on(2, "hub-new", "office", labels=hub))
    home.event("hub-new", "FailedPrepareDynamicResources", "hub-old")
    explained = dragoman(cluster, "explain pod hub-new")
    assert home.pod("hub-new")["status"]["phase"] == "Pending"

    home.delete("hub-old")
    home.running("hub-new")
    assert (address(home, "hub-new", "office"), mac(home, "hub-new", "office")) == ("192.168.1.50", "02:00:00:00:00:50")
    wait_connected(home, "office", {"hub-new": "192.168.1.50", "client": started["client"]})
    assert "192.168.1.50 is in use by pod default/hub-old" in explained


def test_a_stateful_sets_replicas_get_the_addresses_of_their_ordinals(cluster, home):
    (office,) = recipe("Fixed addresses")
    apply(cluster, office)
    home.create(workload("StatefulSet", "db", "office", replicas=4, podManagementPolicy="Parallel"))
    home.until(lambda: list(map(is_ready, home.api.list("Pod"))) == [True] * 4, "all replicas run")

    replicas = addresses(home, "db", "office")
    assert [replicas[f"db-{ordinal}"] for ordinal in range(3)] == ["192.168.1.10", "192.168.1.11", "192.168.1.12"]
    assert 200 <= int(replicas["db-3"].rpartition(".")[2]) <= 250
    wait_connected(home, "office", replicas)

    assert "network office fixes 192.168.1.11 for this pod" in dragoman(cluster, "explain pod db-1")
    taken = [{"namespace": "default", "podLabels": {"app": "hub"}, "addresses": ["192.168.1.10"]}]
    assert "running pods keep 192.168.1.10 (default/db-0)" in diff(cluster, edited(office, fixed=taken))
    check_connectivity(home, "office")


def test_the_pod_with_both_gateways_addresses_routes_between_two_wires(cluster, home):
    apply(cluster, *recipe("A pod as the router"))
    west, east = start(home, "left", pod_on(1, "west", "left")), start(home, "right", pod_on(3, "east", "right"))
    assert not reaches(home, "west", "left", east["east"])

    router = pod_on(2, "router", "left", labels={"app": "router"})
    router["spec"]["containers"][0]["resources"]["limits"][LIMIT + "right"] = 1
    assert start(home, "left", router) == {"router": "10.61.0.1"}

    home.until(lambda: reaches(home, "west", "left", east["east"]), "west reaches east")
    assert reaches(home, "east", "right", west["west"])
    assert home.exec("west", "cat", "/proc/sys/net/ipv4/conf/left/forwarding").strip() == "0"
    check_explained(cluster, "pod router")
    check_connectivity(home, "left")


def test_a_claim_gets_the_address_that_it_requests_beside_the_range(cluster, home):
    apply(cluster, *recipe("Let a team choose its addresses"))
    config = objects.config({"requestedAddresses": ["192.168.2.70"]})
    home.create(objects.template("meter", objects.request("net", "bench"), config=[config]))
    meter = objects.pod("meter", objects.of_template("meter"), nodeSelector={"kubernetes.io/hostname": "node-1"})

    started = start(home, "bench", meter, pod_on(2, "client", "bench"))

    assert started["meter"] == "192.168.2.70"
    wait_connected(home, "bench", started)


def test_a_daemon_set_keeps_each_nodes_address_through_a_rollout(cluster, home):
    def rolled_out(old=()):
        """Return each node's pod, once none of the old ones is left."""

        def new_pods():
            pods = home.api.list("Pod", labelSelector="app=exporter")
            return [is_ready(pod) and pod["metadata"]["name"] not in old for pod in pods] == [True] * 3 and pods

        return {pod["spec"]["nodeName"]: pod["metadata"]["name"] for pod in home.until(new_pods, "3 new pods run")}

    def links(pods):
        return {node: (address(home, name, "metrics"), mac(home, name, "metrics")) for node, name in pods.items()}

    apply(cluster, *recipe("An address for each node"))
    home.create(workload("DaemonSet", "exporter", "metrics"))
    old = rolled_out()
    before = links(old)

    cluster.kubectl("rollout", "restart", "daemonset/exporter")

    assert links(rolled_out(old.values())) == before
    assert len(cluster.api.list("AddressReservation")) == 3
    wait_connected(home, "metrics", addresses(home, "exporter", "metrics"))
    check_explained(cluster, "daemonset exporter")
    assert "stable addresses are lost" in dragoman(cluster, "config diff --delete network/metrics")


@pytest.mark.usefixtures("lan")
def test_one_network_serves_a_nic_that_has_another_name_on_one_node(cluster, home):
    (grouped,) = recipe("A NIC with another name")
    cluster.kubectl("label", "node", "node-3", f"{MODEL}=edge")
    predicted = diff(cluster, grouped)
    apply(cluster, grouped)

    # Only its second NIC connects node-3 to the others' first.
    first, second = port("uplink0", 3), port("uplink1", 3)
    change = f"ip link set {first} nomaster; ip link set {second} master uplink0"
    with on_switch(cluster, change, f"ip link set {first} master uplink0; ip link set {second} master uplink1"):
        started = start(home, "lan", *(pod_on(number, f"web-{number}", "lan") for number in (1, 2, 3)))
        wait_connected(home, "lan", started)
        check_connectivity(home, "lan")

    assert "network lan asks for macvlan devices of uplink1 on node node-3" in predicted
    check_explained(cluster, "pod web-3")


def test_pods_in_the_subnets_of_two_racks_reach_each_other_through_their_gateways(cluster, home):
    (fabric,) = recipe("A subnet for each rack")
    for number, rack in enumerate("abz", 1):
        cluster.kubectl("label", "node", f"node-{number}", f"{RACK}={rack}")
    predicted = diff(cluster, fabric)
    cluster.api.apply(fabric)
    home.create(pod_on(3, "in-c", "fabric"))
    started = start(home, "fabric", pod_on(1, "in-a", "fabric"), pod_on(2, "in-b", "fabric"))
    explained = dragoman(cluster, "explain pod in-c")

    cluster.kubectl("label", "--overwrite", "node", "node-3", f"{RACK}=c")
    home.running("in-c")
    started["in-c"] = address(home, "in-c", "fabric")
    assert [each.rpartition(".")[0] for each in started.values()] == ["10.20.1", "10.20.2", "10.20.2"]
    assert not reaches(home, "in-a", "fabric", started["in-b"])

    def router(verb, forwarding):
        commands = [f"ip address {verb} 10.20.{number}.1/24 dev uplink0" for number in (1, 2)]
        return "; ".join([*commands, f"echo {forwarding} > /proc/sys/net/ipv4/conf/uplink0/forwarding"])

    with on_switch(cluster, router("add", 1), router("delete", 0)):
        wait_connected(home, "fabric", started)
        check_connectivity(home, "fabric")

    apply(cluster, fabric | {"spec": {"type": "macvlan", "parent": "uplink0", "ranges": ["10.20.1.0/24"]}})
    flat = start(home, "fabric", pod_on(2, "flat", "fabric"))
    wait_connected(home, "fabric", flat | {"in-a": started["in-a"]})

    assert "network fabric is not offered on node node-3" in predicted
    assert f"its label {RACK}=z is in none of the groups" in explained


def test_a_pod_that_comes_with_its_labelled_namespace_starts_at_the_first_attempt(cluster, home):
    backup, namespace = recipe("Namespaces by label")
    apply(cluster, backup)
    shop = Case(cluster.control_plane, None, "shop")
    account = {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "app"}}
    members = [pod_on(number, f"member-{number}", "backup", serviceAccountName="app") for number in (1, 2)]
    try:
        shop.create(namespace, account)
        started = start(shop, "backup", *members)
        assert not [event for name in started for event in shop.events(name, "FailedPrepareDynamicResources")]
        wait_connected(shop, "backup", started)

        home.create(joined("stranger", "backup"))
        home.event("stranger", "FailedPrepareDynamicResources", "may not use backup")
        explained = dragoman(cluster, "explain pod stranger")
        predicted = diff(cluster, edited(backup, namespaceSelector={"matchLabels": {"example.com/backup": "daily"}}))
        check_connectivity(shop, "backup")

        cluster.kubectl("label", "namespace", "shop", "example.com/backup-")
        shop.create(pod_on(1, "late", "backup"))
        shop.event("late", "FailedPrepareDynamicResources", "may not use backup")
        wait_connected(shop, "backup", started)
    finally:
        shop.close()

    assert "backup is only for these namespaces" in explained
    assert "namespace shop would lose it" in predicted


@pytest.mark.usefixtures("lan")
def test_two_containers_with_the_same_limit_share_one_link(cluster, home):
    started = start(home, "lan", *recipe("A chart that repeats the limit"), joined("client", "lan"))

    for container in ("app", "reloader"):
        assert f"NETWORK_LAN_IPV4={started['chart']}" in home.exec("chart", "env", container=container).split()
    assert home.exec("chart", "ip", "-o", "-4", "address").count("inet 192.0.2.") == 1
    wait_connected(home, "lan", started)
    check_explained(cluster, "pod chart")


@pytest.mark.usefixtures("lan")
def test_old_and_new_pods_reach_each_other_in_each_step_of_a_renumbering(cluster, home):
    first, second = recipe("Renumber without downtime")
    predicted = diff(cluster, second)
    old = start(home, "lan", pod_on(1, "web-0", "lan"))

    steps = [(first, "192.0.2.0/24"), (second, "198.18.0.0/24"), (edited(second, routes=[]), "198.18.0.0/24")]
    for number, (version, subnet) in enumerate(steps, 1):
        apply(cluster, version)
        new = start(home, "lan", pod_on(number % 3 + 1, f"web-{number}", "lan"))
        assert is_in(subnet, *new.values())
        wait_connected(home, "lan", old | new)
        home.delete(*old)
        old = new

    assert "198.18.0.0/24" in predicted


@pytest.mark.usefixtures("lan")
def test_a_policy_with_a_misspelt_network_holds_its_pod_back_until_it_is_corrected(home):
    def policy(network):
        metadata = {"name": "deny-ingress", "annotations": {"dragoman.dev/policy-for-class": network}}
        spec = {"podSelector": {"matchLabels": {"app": "vault"}}, "policyTypes": ["Ingress"]}
        head = {"apiVersion": "k8s.cni.cncf.io/v1beta1", "kind": "MultiNetworkPolicy"}
        return head | {"metadata": metadata, "spec": spec}

    home.api.apply(policy("lna"))
    client = start(home, "lan", pod_on(1, "client", "lan"))["client"]
    home.create(pod_on(2, "vault", "lan", labels={"app": "vault"}))
    assert "lna" in home.event("vault", "", "deny-ingress")["message"]
    assert home.pod("vault")["status"]["phase"] == "Pending"

    home.api.apply(policy("lan"))

    home.running("vault")
    assert not reaches(home, "client", "lan", address(home, "vault", "lan"))
    home.until(lambda: reaches(home, "vault", "lan", client), "vault reaches the client")


@pytest.mark.usefixtures("lan")
def test_dns_drops_a_pod_while_its_link_is_dead(cluster, home):
    def wait_resolved(*names):
        def resolved():
            printed = home.exec("db-1", "sh", "-c", "nslookup db.default.svc.cluster.local; true")
            return set(printed.split()) & set(started.values())

        home.until(lambda: resolved() == {started[name] for name in names}, f"the Service resolves to {names}")

    started = start(home, "lan", *(pod_on(number, f"db-{number}", "lan", labels={"app": "db"}) for number in (1, 2)))
    metadata = {"name": "db", "annotations": {"dragoman.dev/network": "lan", "dragoman.dev/selector": "app=db"}}
    home.create({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": {"clusterIP": "None"}})
    try:
        wait_resolved("db-1", "db-2")
        cable = f"ip link set {port('uplink0', 2)}"
        with on_switch(cluster, f"{cable} down", f"{cable} up"):
            wait_resolved("db-1")
        wait_resolved("db-1", "db-2")
        wait_connected(home, "lan", started)
    finally:
        home.api.delete("Service", "db")


@pytest.mark.usefixtures("home")
def test_a_network_in_the_range_of_services_is_refused(cluster):
    create_network(cluster, "inside", {"type": "macvlan", "parent": "uplink0", "ranges": ["10.96.0.0/24"]})

    conditions = until(lambda: cluster.api.get("Network", "inside").get("status", {}).get("conditions"), "its status")

    (ready,) = (each for each in conditions if each["type"] == "Ready")
    assert ready["reason"] == "InvalidSpec"
    assert "10.96.0.0/24 is in the range of Services" in ready["message"]
    assert not generated(cluster)
    assert "is in the range of Services" in dragoman(cluster, "config check --cluster")
