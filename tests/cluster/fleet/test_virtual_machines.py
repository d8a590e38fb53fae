"""Pods that behave like those of a migrating virtual machine keep one address on three nodes. KubeVirt does not run."""

import json

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus, neighbours
from tests.cluster.harness.projects.multus import NETWORKS, STATUS, annotated, definition
from tests.cluster.harness.projects.real_multus import define_kind
from tests.objects.addresses import address_pool

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

CRD = "ipamclaims.k8s.cni.cncf.io"
PARAMETERS = {"podIfName": "net1", "addressFrom": {"pool": "guests"}, "allowed": {"ipamClaim.name": {}}}
VALUES = {
    "multus.namespaces": ["*"],
    "multus.coexist": False,
    "crds.ipamClaims": True,
    "settings": {
        "deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": "uplink0", "count": 4}]}},
        "pools": [{"name": "guests", "filter": {"parentIfNames": ["uplink0"]}}],
    },
    "deviceClasses": {"guests": {"pool": "guests", "parameters": PARAMETERS}},
}
RANGE = {"type": "whereabouts", "range": "198.18.3.1-198.18.3.3/24"}
LAN = {"type": "macvlan", "master": "uplink1", "allowPersistentIPs": True, "ipam": RANGE}
WHEREABOUTS = "whereabouts.cni.cncf.io"
REFUSED = "FailedPrepareDynamicResources"


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, VALUES):
        multus.wait_for_policies(session_cluster.api)
        yield
        session_cluster.api.delete("CustomResourceDefinition", CRD)


@pytest.fixture
def guests(cluster, case):
    """A pool of four addresses of each family that probes for conflicts, and the IPAMClaim of the machine web."""
    ranges = {"cidr": "198.18.2.0/24", "end": "198.18.2.4"}, {"cidr": "2001:db8:2::/64", "end": "2001:db8:2::4"}
    cluster.api.apply(address_pool("guests", *ranges, detectConflicts=True))
    request, config = objects.request("net", "guests"), objects.config({"ipamClaim": {"name": "web.lan"}})
    case.create(objects.template("plain", request), objects.template("web", request, config=[config]))
    case.create(ipam_claim("guests"))
    yield
    case.api.delete("IPAMClaim", "web.lan")


@pytest.fixture
def lan(cluster, case):
    cluster.api.create(definition("lan", LAN | {"name": "tenant-blue"}))
    case.create(ipam_claim("tenant-blue"))
    with neighbours.ipam_extensions(cluster.nodes[0], case.namespace):
        yield
    case.api.delete("IPAMClaim", "web.lan")
    cluster.api.delete("NetworkAttachmentDefinition", "lan")


@pytest.fixture
def whereabouts(cluster):
    """Its CRDs. Returns a function that counts the entries for kept addresses, and their overlapping reservations."""
    crds = {f"{kind.lower()}s.{WHEREABOUTS}": kind for kind in ("IPPool", "OverlappingRangeIPReservation")}
    for name, kind in crds.items():
        define_kind(cluster.nodes[0], name, "v1alpha1", kind)

    def kept():
        pools, reservations = (json.loads(cluster.kubectl("get", each, "-A", "-o", "json"))["items"] for each in crds)
        ids = [entry["id"] for each in pools for entry in each["spec"]["allocations"].values()]
        return [each.count(f"dragoman/{DRIVER}/") for each in (ids, [r["spec"]["containerid"] for r in reservations])]

    yield kept
    cluster.api.delete_crds(*crds)


def owner(kind, name="web", uid="1"):
    return [{"apiVersion": "kubevirt.io/v1", "kind": kind, "name": name, "uid": f"{kind}-{uid}", "controller": True}]


def ipam_claim(network):
    metadata = {"name": "web.lan", "ownerReferences": owner("VirtualMachine")}
    head = {"apiVersion": "k8s.cni.cncf.io/v1alpha1", "kind": "IPAMClaim", "metadata": metadata}
    return head | {"spec": {"network": network, "interface": ""}}


def on(node):
    return {"nodeSelector": {"kubernetes.io/hostname": node.name}}


def launcher(pod, machine="web", uid="1"):
    metadata = pod["metadata"]
    metadata["ownerReferences"] = owner("VirtualMachineInstance", machine, uid)
    metadata["labels"]["kubevirt.io"] = "virt-launcher"
    metadata.setdefault("annotations", {})["kubevirt.io/domain"] = machine
    return pod


def native(name, node, **machine):
    return launcher(objects.pod(name, objects.of_template("web"), **on(node)), **machine)


def converted(name, node):
    text = json.dumps([{"name": "lan", "namespace": "default", "interface": "net1"}])
    return launcher(annotated(name, text, **on(node)))


def start(case, *pods):
    case.create(*pods)
    case.running(*(each["metadata"]["name"] for each in pods))


def addresses(case, pod):
    lines = case.exec(pod, "ip", "-o", "address", "show", "net1").splitlines()
    return [line.split()[3] for line in lines if "scope global" in line]


def mac(case, pod):
    return case.exec(pod, "cat", "/sys/class/net/net1/address").strip()


def ping(case, pod, targets):
    for each in targets:
        case.exec(pod, "ping", "-c", "1", "-W", "30", "-I", "net1", each.partition("/")[0])


def wait_until_unmuted(case, pod, peer):
    """A target's kernel sends nothing until its agent has seen the source end."""
    script = f"ping -c 1 -W 1 -I net1 {addresses(case, peer)[0].partition('/')[0]} && echo reached; true"
    case.until(lambda: "reached" in case.exec(pod, "sh", "-c", script), f"{pod} may send")


def cached_macs(case, pod, targets):
    entries = (line.split() for line in case.exec(pod, "ip", "neigh", "show", "dev", "net1").splitlines())
    macs = {words[0]: words[words.index("lladdr") + 1] for words in entries if "lladdr" in words}
    return {macs.get(each.partition("/")[0]) for each in targets}


def wait_for_status(case, ips, pod):
    wanted = {"ips": ips} | ({"ownerPod": {"name": pod}} if pod else {})
    case.until(lambda: case.api.get("IPAMClaim", "web.lan").get("status") == wanted, f"the status is {wanted}")


def retry(case, pod):
    """Spare the kubelet's delay."""
    case.api.patch("Pod", pod, {"metadata": {"labels": {"retry": "now"}}})
    case.running(pod)


@pytest.mark.usefixtures("guests")
def test_source_and_target_keep_one_address_while_other_pods_fill_the_pool(cluster, case):
    first, second, third = cluster.nodes
    others = [
        objects.pod(f"other-{n}", objects.of_template("plain"), **on(each)) for n, each in enumerate(cluster.nodes)
    ]
    start(case, native("source", first), others[2])
    kept, source_mac = addresses(case, "source"), mac(case, "source")
    assert len(kept) == 2
    ping(case, "other-2", kept)

    start(case, native("target", second), *others[:2])
    assert addresses(case, "target") == kept
    assert cached_macs(case, "other-2", kept) == {source_mac}  # an announcement would have replaced it
    case.create(objects.pod("late", objects.of_template("plain"), **on(first)))
    case.create(native("thief", third, machine="db", uid="2"))
    case.event("thief", REFUSED, "IPAMClaim web.lan belongs to VirtualMachine web, and this pod does not")
    case.event("late", REFUSED, "is exhausted")
    wait_for_status(case, kept, "source")
    assert not case.api.list("Event", fieldSelector="reason=DuplicateAddress")
    case.delete("thief", "late", "source")
    wait_for_status(case, kept, "target")
    wait_until_unmuted(case, "target", "other-0")
    ping(case, "target", addresses(case, "other-0"))

    case.delete("target")
    wait_for_status(case, kept, "")
    case.create(objects.pod("later", objects.of_template("plain"), **on(second)))
    case.event("later", REFUSED, "is exhausted")
    start(case, native("restarted", first, uid="3"))
    assert addresses(case, "restarted") == kept
    assert cached_macs(case, "other-2", kept) == {mac(case, "restarted")}
    assert len({each for n in range(3) for each in addresses(case, f"other-{n}")} - set(kept)) == 6

    case.api.delete("IPAMClaim", "web.lan")
    assert len(cluster.api.list("AddressReservation")) == 1
    case.delete("restarted")
    case.until(lambda: not cluster.api.list("AddressReservation"), "the reservation is gone")
    retry(case, "later")
    assert addresses(case, "later") == kept


@pytest.mark.usefixtures("guests")
def test_after_the_targets_node_died_the_machine_migrates_to_another(cluster, case):
    first, second, third = cluster.nodes
    start(case, native("source", first))
    start(case, native("target", third))
    cluster.kubectl("delete", "pods", "--all", "--namespace", helm.NAME)  # the agents and the controller
    cluster.kubectl("rollout", "status", "daemonset/dragoman-agent", "--namespace", helm.NAME)
    third.power_off()
    case.api.delete("Pod", "target", grace=0)
    case.create(native("again", second))
    case.event("again", REFUSED, f"and pod target on node {third.name}")
    taint = "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
    cluster.kubectl("taint", "node", third.name, taint)
    try:
        retry(case, "again")
    finally:
        cluster.kubectl("taint", "node", third.name, f"{taint}-")
    assert addresses(case, "again") == addresses(case, "source")


@pytest.mark.usefixtures("lan")
def test_without_multus_the_webhook_gives_a_converted_machine_its_claim(cluster, case, whereabouts):
    first, second, third = cluster.nodes
    start(case, converted("source", first))
    others = [annotated(f"other-{n}", "default/lan", **on(each)) for n, each in enumerate((first, third))]
    start(case, converted("target", second), *others)
    kept = addresses(case, "source")
    assert addresses(case, "target") == kept
    assert len({*kept, *addresses(case, "other-0"), *addresses(case, "other-1")}) == 3
    annotations = case.pod("target")["metadata"]["annotations"]
    assert json.loads(annotations[NETWORKS])[0]["ipam-claim-reference"] == "web.lan"
    assert json.loads(annotations[STATUS])[1]["ips"] == [kept[0].partition("/")[0]]

    case.delete("source")
    wait_for_status(case, kept, "target")
    case.create(annotated("late", "default/lan", **on(first)))
    case.event("late", REFUSED, "is exhausted")
    wait_until_unmuted(case, "target", "other-0")
    ping(case, "other-0", kept)
    reasons = {each["reason"] for each in case.api.list("Event")}
    assert reasons.isdisjoint({"DuplicateAddress", "NetworkKeysIgnored", "AddressNotPersistent"})

    case.delete("late", "target")
    cluster.kubectl("delete", f"overlappingrangeipreservations.{WHEREABOUTS}", "-A", "--all")  # as its clean-up does
    case.until(lambda: whereabouts() == [1, 1], "whereabouts still sees the address as taken")
    case.api.delete("IPAMClaim", "web.lan")
    case.until(lambda: whereabouts() == [0, 0], "it is free for whereabouts")


@pytest.mark.usefixtures("lan")
def test_beside_multus_the_definition_says_that_machines_wait_or_stay_with_multus(cluster, case):
    def status():
        annotations = cluster.api.get("NetworkAttachmentDefinition", "lan")["metadata"].get("annotations", {})
        return annotations.get("multus.dragoman.dev/status", "")

    def admitted():
        return case.api.request("POST", case.api.path("Pod"), converted("probe", node), query={"dryRun": "All"})

    node = cluster.nodes[0]
    multus.upgrade(cluster, VALUES | {"multus.coexist": True})
    case.until(lambda: status().startswith("Ready; allowPersistentIPs: virtual machines wait"), "the status says so")
    case.until(lambda: NETWORKS not in admitted()["metadata"]["annotations"], "the policy moves the annotation")
    case.create(converted("source", node))
    start(case, annotated("container", "default/lan"))
    case.event("source", "NetworkUnavailable", "while the chart value multus.coexist is true")
    assert "nodeName" not in case.pod("source")["spec"]

    multus.upgrade(cluster, VALUES | {"multus.coexist": True, "multus.leftToMultus": ["lan"]})
    case.until(lambda: "resourceClaims" not in admitted()["spec"], "the machine stays with Multus")
    assert "ipam-claim-reference" in admitted()["metadata"]["annotations"][NETWORKS]
