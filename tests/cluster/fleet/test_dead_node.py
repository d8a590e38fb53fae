"""The node with the controller and all workloads loses its power, is tainted, and returns. ``-s`` shows the times."""

import json
import sys
import time

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until
from tests.objects.addresses import OUT_OF_SERVICE, address_pool

pytestmark = [pytest.mark.extended, pytest.mark.timeout(1200), multus.NEEDS_MUTATING_POLICIES]
TAINT = f"{OUT_OF_SERVICE}=nodeshutdown:NoExecute"
FAILED = "FailedPrepareDynamicResources"
REQUESTS_ALLOWED = {"requestedAddresses": {"within": ["198.18.9.0/24"]}}
VALUES = {
    "multus.namespaces": ["*"],
    "settings.deviceManagerConfigs.macvlan.ifaces": [{"parentIfName": "uplink0", "shared": True, "count": 110}],
    "settings.pools": [{"name": "uplink", "filter": {"parentIfNames": ["uplink0"]}}],
    "deviceClasses": {
        name: {
            "pool": "uplink",
            "parameters": {"podIfName": "net1", "addressFrom": {"pool": name}, "allowed": REQUESTS_ALLOWED},
        }
        for name in ("stable", "lan")
    },
}
IPAM = {
    "static": {"type": "static", "addresses": [{"address": "198.18.19.5/24"}]},
    "one": {"type": "whereabouts", "range": "198.18.20.5-198.18.20.5/24"},
    "local": {"type": "host-local", "subnet": "198.18.21.0/24"},
}
PODS = {
    "static": multus.annotated("static", "default/static"),
    "one": multus.annotated("one", "default/one"),
    "ips": multus.annotated("ips", '[{"namespace": "default", "name": "local", "ips": ["198.18.21.53/24"]}]'),
    "requested": objects.pod("requested", objects.of_template("requested")),
    "named": objects.pod("named", objects.of_claim("named")),
    "set": objects.pod("set", objects.of_template("set")),
    "patient": objects.pod("patient", objects.of_template("patient")),
}
"""``patient`` is evicted only by the taint. The others are evicted before, so that their replacements wait."""
EVICTED_EARLY = {
    "key": "node.kubernetes.io/unreachable",
    "operator": "Exists",
    "effect": "NoExecute",
    "tolerationSeconds": 10,
}


def kind_of(name):
    return "StatefulSet" if name == "set" else "Deployment"


def workload(name):
    pod = PODS[name]
    metadata = {"labels": {"app": name}, "annotations": pod["metadata"].get("annotations", {})}
    template = {
        "metadata": metadata,
        "spec": pod["spec"] | {"tolerations": [] if name == "patient" else [EVICTED_EARLY]},
    }
    spec = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": kind_of(name), "metadata": {"name": name}, "spec": spec}


@pytest.fixture(scope="module")
def doomed(session_cluster):
    """The last node, which is the only one that takes pods."""
    cluster = session_cluster
    cluster.repair()
    *others, last = cluster.nodes
    cluster.kubectl("cordon", *(node.name for node in others))
    with multus.installed(cluster, VALUES):
        multus.wait_for_policies(cluster.api)
        cluster.api.create(address_pool("stable", "198.18.8.0/24", stable=True))
        cluster.api.create(address_pool("lan", "198.18.9.0/24"))
        for name, ipam in IPAM.items():
            config = {"type": "macvlan", "master": "uplink0", "ipam": ipam, "capabilities": {"ips": name == "local"}}
            cluster.api.create(multus.definition(name, config))
        yield last
        for node in cluster.nodes:
            cluster.api.patch("Node", node.name, {"spec": {"taints": None, "unschedulable": None}})
        until(lambda: not any(holders(cluster, "AddressReservation")), "the stable addresses are released")


def holders(cluster, kind):
    return {body["spec"].get("nodeName") for body in cluster.api.list(kind)}


def start_workloads(case):
    stable = objects.request("net", "stable")
    case.create(objects.claim("named", stable), objects.template("set", stable))
    for name, address in (("requested", "198.18.9.10"), ("patient", "198.18.9.11")):
        config = objects.config({"requestedAddresses": [address]})
        case.create(objects.template(name, objects.request("net", "lan"), config=[config]))
    case.create(*map(workload, PODS))
    case.until(lambda: running(case).keys() == PODS.keys(), "all workloads run")


def running(case, away_from=""):
    """Return the name of each workload's running pod."""
    pods = case.api.list("Pod", fieldSelector=f"status.phase=Running,spec.nodeName!={away_from}")
    return {pod["metadata"]["labels"]["app"]: pod["metadata"]["name"] for pod in pods}


def addresses(case):
    return {
        name: case.exec(pod, "ip", "-4", "-o", "address", "show", "net1").split()[3]
        for name, pod in running(case).items()
    }


def dragoman(case, *words):
    """Return the output, whatever the exit code."""
    command = (sys.executable, "-m", "dragoman", *words, f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}")
    return case.node.run("sh", "-c", '"$@" || true', "sh", *command)


def problems(case):
    return json.loads(dragoman(case, "status", "--cluster", "--output=json"))["problems"]


def show_time(what, since):
    sys.stdout.write(f"{what}: {time.monotonic() - since:.0f} s\n")


def lose_power(cluster, case, node):
    def leader():
        path = f"/apis/coordination.k8s.io/v1/namespaces/{helm.NAME}/leases/dragoman-controller"
        return cluster.api.request("GET", path)["spec"]["holderIdentity"]

    first_leader = leader()
    node.power_off()
    cluster.kubectl("wait", "--for=condition=Ready=Unknown", f"node/{node.name}", "--timeout=110s")
    not_ready_at = time.monotonic()
    case.until(lambda: leader() != first_leader, "another controller leads")
    show_time("from NotReady to the next leader", not_ready_at)


def wait_for_replacements(case, node):
    def waiting():
        return {event["involvedObject"]["name"] for event in case.api.list("Event", fieldSelector=f"reason={FAILED}")}

    case.until(lambda: len(waiting()) >= 3 and "static" in running(case, node.name), "the replacements have nodes")


def check_commands(case, node):
    advice = f"make sure that the machine is off, and only then run: kubectl taint node {node.name} {TAINT}"
    subjects = [f"{kind_of(name).lower()}/{name}" for name in PODS]
    text = dragoman(case, "explain", f"--namespace={case.namespace}", *subjects)
    found = problems(case)
    sys.stdout.write(f"{text}{found}\n")
    assert [problem["reason"] for problem in found] == ["NodeDown", "DuplicateAddress"]
    assert all(advice in problem["advice"] for problem in found)
    for answer in text.strip().split("\n\n"):
        headline, first_advice, *_ = answer.splitlines()
        assert node.name in headline
        assert "unreachable" in headline
        assert advice in first_advice
    assert not [wrong for wrong in ("another address", "a different one", "move the range") if wrong in text]


def test_the_taint_moves_every_address_and_the_node_returns_without_them(doomed, cluster, case, subtests):
    start_workloads(case)
    before = addresses(case)
    cluster.kubectl("uncordon", *(node.name for node in cluster.nodes))
    lose_power(cluster, case, doomed)
    wait_for_replacements(case, doomed)
    with subtests.test("status and explain name the node"):
        check_commands(case, doomed)
    assert running(case, doomed.name).keys() == {"static"}, "an unreachable node keeps its addresses"

    cluster.kubectl("taint", "node", doomed.name, TAINT)
    tainted_at = time.monotonic()
    down = PODS.keys() - {"static"}
    while down:
        for name in case.until(lambda: down & running(case, doomed.name).keys(), f"one of {down} runs elsewhere"):
            show_time(f"from the taint to {name}", tainted_at)
            down.remove(name)
    assert addresses(case) == before

    cluster.kubectl("taint", "node", doomed.name, f"{TAINT}-")
    cluster.repair()
    on_returned = {"kubernetes.io/hostname": doomed.name}
    case.create(multus.annotated("late", "default/one", nodeSelector=on_returned))
    case.event("late", FAILED, "is exhausted")
    case.delete("late")
    case.until(lambda: doomed.name not in holders(cluster, "AddressBlock"), "the node has no block")
    assert addresses(case) == before
