"""The manual's steps for a restore of etcd, on three nodes whose agents and controller keep running."""

import contextlib
import ipaddress
import signal
import time

import pytest

from tests.chaos import kernel, processes, rules
from tests.chaos.loop import Loop
from tests.cluster.harness import objects
from tests.cluster.harness.nodes import etcd
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended, pytest.mark.usefixtures("release")]

SWITCH = "198.18.0.1"
VALUES = {
    "multus.namespaces": ["*"],
    "multus.rules": {"*": {"parents": ["uplink0"]}},
    "plugins.policy.enforce": True,
    "settings.deviceManagerConfigs.macvlan.ifaces": [{"parentIfName": "uplink0", "shared": True, "count": 110}],
    "settings.pools": [{"name": "storage", "filter": {"parentIfNames": ["uplink0"]}}],
    "deviceClasses.storage": {
        "pool": "storage",
        "parameters": {"podIfName": rules.STABLE_LINK, "addressFrom": {"pool": "databases"}},
    },
}
WEB = {"app": "web"}
NOTICE_TIMEOUT = 60


@pytest.fixture(scope="module")
def release(session_cluster):
    session_cluster.repair()
    session_cluster.switch.ip(f"address add {SWITCH}/24 dev uplink0")
    with multus.installed(session_cluster, VALUES):
        head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "AddressPool", "metadata": {"name": "databases"}}
        session_cluster.api.create(head | {"spec": {"stable": True, "ranges": [{"cidr": "198.18.8.0/28"}]}})
        yield
    session_cluster.switch.ip(f"address delete {SWITCH}/24 dev uplink0")


def define_lan(case, first, last):
    multus.wait_for_policies(case.api)
    ipam = {"type": "whereabouts", "range": "198.18.0.0/24", "range_start": first, "range_end": last}
    # The probe would hide an address that is assigned twice.
    case.create(multus.definition("lan", {"type": "macvlan", "master": "uplink0", "ipam": ipam}, probes=False))


def workload(kind, pod, replicas, **spec):
    labels = {"app": pod["metadata"]["name"]}
    metadata = {"labels": labels, "annotations": pod["metadata"].get("annotations", {})}
    spec |= {"replicas": replicas, "selector": {"matchLabels": labels}}
    spec |= {"template": {"metadata": metadata, "spec": pod["spec"]}}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": labels["app"]}, "spec": spec}


@pytest.fixture
def shop(case):
    """Three isolated pods on a network of 16 addresses, and two pods with stable addresses."""
    define_lan(case, "198.18.0.10", "198.18.0.25")
    peers = [{"podSelector": {"matchLabels": WEB}}, {"ipBlock": {"cidr": f"{SWITCH}/32"}}]
    case.create(
        flows.policy("web", {flows.FOR_DEFINITION: "lan"}, WEB, peers),
        objects.template("storage", objects.request("net", "storage")),
        workload("Deployment", multus.annotated("web", "lan"), 3),
        workload("StatefulSet", objects.pod("db", objects.of_template("storage")), 2, podManagementPolicy="Parallel"),
    )
    yield case
    for kind, name in (("Deployment", "web"), ("StatefulSet", "db"), ("NetworkAttachmentDefinition", "lan")):
        case.api.delete(kind, name)


def read_kernels(cluster):
    """A read fails if a link comes or goes meanwhile, and is then repeated."""
    return until(lambda: [kernel.read(node.name, node.spaces.pid) for node in cluster.nodes], "the nodes are read")


def holders(cluster):
    """Return the links that have each address."""
    return {name: links for (kind, name), links in rules.holdings(read_kernels(cluster)).items() if kind == "address"}


def reported(case):
    """Return the address of each pod, as claim status shows it."""
    entries = (entry for claim in case.api.list("ResourceClaim") for entry in claim["status"].get("devices", ()))
    attached = (entry for entry in entries if entry.get("networkData", {}).get("ips"))
    return {
        entry["data"]["attachment"]["podName"]: entry["networkData"]["ips"][0].partition("/")[0]
        for entry in attached
        if "attachment" in entry["data"]
    }


def settled(cluster, case, count, gone=()):
    """Wait until that many pods have the addresses which their claims show, and no others exist. Return those."""

    def look():
        addresses = reported(case)
        is_complete = len(addresses) == count == len(case.api.list("Pod")) and addresses.keys().isdisjoint(gone)
        return is_complete and sorted(addresses.values()) == sorted(holders(cluster)) and addresses

    return case.until(look, f"{count} pods have their addresses", 400)


def of_app(addresses, app):
    return {pod: address for pod, address in addresses.items() if pod.startswith(app)}


def follow_policy(cluster, addresses):
    switch = cluster.switch
    switch.ip("neighbour flush dev uplink0")
    return all(
        flows.passes(switch, address, flows.OPEN, 2) and not flows.passes(switch, address, flows.CLOSED)
        for address in of_app(addresses, "web").values()
    )


def are_in_blocks(cluster):
    specs = [block["spec"] for block in cluster.api.list("AddressBlock")]
    blocks = {(str(address), spec["nodeName"]) for spec in specs for address in ipaddress.ip_network(spec["cidr"])}
    held = ((address, link.node) for address, links in holders(cluster).items() for link in links)
    return all((address, node) in blocks or (address, "") in blocks for address, node in held)


def revision(api):
    return int(api.request("GET", api.path("ConfigMap"))["metadata"]["resourceVersion"])


def restore(cluster, outcome):
    """``outcome``: the revision that Dragoman finds is ``behind`` the old one, ``bumped``, or has ``passed`` it."""
    machine, old_revision = cluster.control_plane, revision(cluster.api)
    with contextlib.ExitStack() as stack:
        for role in ("agent", "controller") if outcome == "passed" else ():
            handles = processes.open_handles(stack, cluster.nodes, role)
            processes.send(handles, signal.SIGSTOP)
            stack.callback(processes.send, handles, signal.SIGCONT)
        for name in reversed(cluster.control_programs):
            machine.parts[name].end()
        etcd.restore(machine, bump_revision=outcome == "bumped")
        machine.repair()
        while outcome == "passed" and (now := revision(cluster.api)) <= old_revision + 50:
            cluster.api.patch("Namespace", "default", {"metadata": {"annotations": {"revision": str(now)}}})


@pytest.mark.parametrize("outcome", ["behind", "bumped", "passed"])
def test_the_restored_policy_is_enforced_and_no_address_is_assigned_twice(cluster, shop, outcome, record_property):
    backed_up = settled(cluster, shop, 3 + 2)
    etcd.back_up(cluster.control_plane)
    restart = {"template": {"metadata": {"annotations": {"restarted": "yes"}}}}
    shop.api.patch("Deployment", "web", {"spec": {"replicas": 8, **restart}})
    shop.api.patch("StatefulSet", "db", {"spec": {"replicas": 3}})
    shop.api.delete("Pod", "db-0")
    shop.api.patch("MultiNetworkPolicy", "web", {"spec": {"ingress": [{}]}})
    later = settled(cluster, shop, 8 + 3, gone=of_app(backed_up, "web"))
    cluster.switch.ip("neighbour flush dev uplink0")
    assert all(flows.passes(cluster.switch, address, flows.CLOSED, 10) for address in of_app(later, "web").values())
    duplicates = set()

    def find_duplicates():
        first = rules.holdings(read_kernels(cluster))
        if any(len(links) > 1 for links in first.values()):
            duplicates.update(rules.held_twice(first, rules.holdings(read_kernels(cluster))))

    # A kubelet that notices the restore would end the later pods before they can be probed.
    cluster.on_each_node(lambda node: node.parts["kubelet"].end())
    restore(cluster, outcome)

    began = time.monotonic()
    until(lambda: are_in_blocks(cluster), "the nodes have taken their addresses back", NOTICE_TIMEOUT)
    record_property("seconds until the addresses were back", round(time.monotonic() - began, 1))
    until(lambda: follow_policy(cluster, later), "the later pods are isolated", NOTICE_TIMEOUT)
    with Loop(find_duplicates, 3.0):
        cluster.on_each_node(lambda node: node.register())
        shop.api.patch("Deployment", "web", {"spec": {"replicas": 15}})
        final = settled(cluster, shop, 15 + 2)
    assert duplicates == set()
    assert of_app(final, "db") == of_app(backed_up, "db")
    assert are_in_blocks(cluster)
    until(lambda: follow_policy(cluster, final), "the restored and the new pods are isolated", NOTICE_TIMEOUT)
    web = sorted(of_app(final, "web"))
    shop.running(web[0])
    peer = f"http://{final[web[-1]]}:{flows.OPEN}"
    assert "refused" in shop.exec(web[0], "sh", "-c", f"timeout 30 wget {peer} 2>&1 || true")


def test_a_node_that_was_cut_off_reports_its_duplicate_and_the_advice_cures_it(cluster, case):
    address, (other, _, cut_off) = "198.18.0.99", cluster.nodes

    def start(name, node):
        case.create(multus.annotated(name, "lan", nodeSelector={"kubernetes.io/hostname": node.name}))
        case.running(name)

    def problems():
        report = cluster.api.get("NodeReport", f"{cut_off.name}.{kernel.DRIVER}")
        return [problem for problem in report["status"].get("problems", ()) if problem["reason"] == "DuplicateAddress"]

    define_lan(case, address, address)
    start("first", other)
    case.delete("first")
    etcd.back_up(cluster.control_plane)
    start("forgotten", cut_off)
    cut_off.parts["kubelet"].end()
    with contextlib.ExitStack() as stack:
        agent = processes.open_handles(stack, [cut_off], "agent")
        processes.send(agent, signal.SIGSTOP)
        stack.callback(processes.send, agent, signal.SIGCONT)
        restore(cluster, "behind")
        for node in cluster.nodes[:-1]:
            node.register()
        start("second", other)
        assert len(holders(cluster)[address]) == 2

    [problem] = until(problems, "the node reports the duplicate")
    assert address in problem["message"]
    assert "restart this node's kubelet" in problem["advice"]
    cut_off.register()
    until(lambda: not problems(), "the problem has ended")
    assert [link.node for link in holders(cluster)[address]] == [other.name]
