"""Queued pods under the real Kueue, which is configured as ``multus convert`` and ``explain`` advise."""

import json
import sys

import pytest

from tests.cluster import agent_image, multus, objects
from tests.cluster.case import Case
from tests.cluster.cluster import fresh_cluster
from tests.cluster.conftest import require_root, showing_logs
from tests.cluster.kueue import API_VERSION, QUEUE_LABEL, Kueue, built
from tests.cluster.multus import annotated, definition

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES, pytest.mark.timeout(3600)]

LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.0/24"}}
CLASS, QUEUED = "multus.default.lan", {QUEUE_LABEL: "team"}


@pytest.fixture(scope="module")
def cluster(request):
    require_root()
    built()
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar"]
    with (
        fresh_cluster(1, images=images) as cluster,
        showing_logs(request.session, [cluster.control_plane, *cluster.nodes]),
    ):
        cluster.install({"multus.namespaces": ["*"], "agent.minReadySeconds": 0}, "--wait")
        multus.wait_for_policies(cluster.api)
        cluster.api.create(definition("lan", LAN))
        yield cluster


@pytest.fixture(scope="module")
def kueue(cluster):
    kueue = Kueue(cluster.control_plane)
    kueue.install()
    return kueue


@pytest.fixture
def case(cluster, kueue, request):
    """A namespace with a queue of its own, which has a quota only for CPUs."""
    case = Case(cluster.nodes[0], None, f"queue-{request.session.items.index(request.node)}")
    case.open()
    apply(case, "ResourceFlavor", "any")
    apply(case, "LocalQueue", "team", clusterQueue=case.namespace)
    set_quotas(case)
    yield case
    sys.stdout.write(
        case.node.kubectl("get", "workloads.kueue.x-k8s.io", "-n", case.namespace, "-o=jsonpath={..conditions}")
    )


def apply(case, kind, name, **spec):
    body = {"apiVersion": API_VERSION, "kind": kind, "metadata": {"name": name}, "spec": spec}
    case.node.kubectl("apply", "--filename=-", f"--namespace={case.namespace}", stdin=json.dumps(body))


def set_quotas(case, *resources):
    names = ["cpu", *resources]
    flavor = {"name": "any", "resources": [{"name": name, "nominalQuota": 1} for name in names]}
    groups = [{"coveredResources": names, "flavors": [flavor]}]
    apply(case, "ClusterQueue", case.namespace, namespaceSelector={}, resourceGroups=groups)


def dragoman(case, *words):
    access = f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}", f"--namespace={case.namespace}"
    return case.node.spaces.run(sys.executable, "-m", "dragoman", *words, *access, check=False)


def advice_of_convert(case):
    rows = json.loads(dragoman(case, "multus", "convert", "--output=json"))
    (row,) = [each for each in rows if each.get("program") == "Kueue"]
    return row


def explain_once_kueue_says(case, subject, words):
    """Return the answer, whose first line must have Kueue's words."""

    def statuses():
        workloads = case.api.request("GET", f"/apis/{API_VERSION}/namespaces/{case.namespace}/workloads")["items"]
        prefix = f"{subject.replace('/', '-')}-"
        return str([each.get("status") for each in workloads if each["metadata"]["name"].startswith(prefix)])

    case.until(lambda: words in statuses(), f"Kueue says of {subject}: {words}")
    answer = dragoman(case, "explain", subject)
    sys.stdout.write(answer)
    assert words in answer.splitlines()[0]
    return answer


def test_an_annotated_pod_runs_until_kueue_checks_claims(case, kueue):
    kueue.restart(checks_claims=False)
    case.create(annotated("before", "default/lan", labels=QUEUED))
    assert case.running("before")["metadata"]["labels"]["kueue.x-k8s.io/managed"] == "true"
    assert "inet 198.18.0." in case.exec("before", "ip", "address", "show", "net1")

    kueue.restart(checks_claims=True, mappings=advice_of_convert(case)["deviceClassMappings"])
    case.create(annotated("after", "default/lan", labels=QUEUED))
    assert "before 0.18.2" in explain_once_kueue_says(case, "pod/after", "device config is not supported")


def test_a_pod_runs_after_the_mappings_the_quota_and_the_restart(case, kueue, cluster):
    """Its claim has no parameters, which this version of Kueue would refuse."""
    # Kueue would not start with so many classes in one mapping, or with so long a name.
    for name in (*"abcdefgh", "x" * 50):
        cluster.api.create(definition(name, {"type": "macvlan", "master": "uplink0"}))
    kueue.restart(checks_claims=True)
    pod = objects.pod("web", objects.of_template("lan"), labels=QUEUED)
    case.create(objects.template("lan", objects.request("net", CLASS)), pod)
    answer = explain_once_kueue_says(case, "pod/web", f"DeviceClass {CLASS} is not mapped")
    assert f"needs {CLASS} under resources.deviceClassMappings" in answer

    mappings = advice_of_convert(case)["deviceClassMappings"]
    (name,) = [each["name"] for each in mappings if CLASS in each["deviceClassNames"]]
    kueue.restart(checks_claims=True, mappings=mappings)
    assert "restart Kueue" in explain_once_kueue_says(case, "pod/web", f"{name} unavailable")
    advice = advice_of_convert(case)
    assert "deviceClassMappings" not in advice
    assert any(f"ClusterQueue {case.namespace} needs" in note and name in note for note in advice["notes"])

    set_quotas(case, name)
    kueue.restart(checks_claims=True, mappings=mappings)
    case.running("web")
    assert "inet 198.18.0." in case.exec("web", "ip", "address")

    job = objects.job("train", objects.pod("train", objects.of_template("lan")))
    job["metadata"]["labels"] = QUEUED
    case.create(job)
    explain_once_kueue_says(case, "job/train", f"insufficient unused quota for {name}")
    assert f"Job {case.namespace}/train waits: Kueue" in dragoman(case, "explain")


def test_some_claims_are_refused_although_their_class_is_mapped(case, kueue):
    kueue.restart(checks_claims=True, mappings=[{"name": "example.com/lan", "deviceClassNames": [CLASS]}])
    case.create(
        objects.claim("named", objects.request("net", CLASS)),
        objects.template("all", objects.request("net", CLASS, allocationMode="All")),
        objects.template("first", objects.first_available("net", objects.subrequest("a", CLASS))),
    )
    for entry, feature in (
        (objects.of_claim("named"), "resourceClaimName"),
        (objects.of_template("all"), "allocationMode: All"),
        (objects.of_template("first"), "firstAvailable"),
    ):
        case.create(objects.pod(entry["name"], entry, labels=QUEUED))
        assert f"always refuses {feature}" in explain_once_kueue_says(case, f"pod/{entry['name']}", "not support")
