"""Queued pods under the real Kueue, which is configured as ``multus convert`` and ``explain`` advise."""

import contextlib
import json
import sys

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes.cluster import fresh_cluster
from tests.cluster.harness.nodes.node import LENDERS
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.kueue import API_VERSION, QUEUE_LABEL, Kueue, built
from tests.cluster.harness.projects.multus import annotated, definition
from tests.cluster.harness.session import require_root, showing_logs
from tests.cluster.harness.waiting import until

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES, pytest.mark.timeout(3600)]

LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.0/24"}}
CLASS, QUEUED = "multus.default.lan", {QUEUE_LABEL: "team"}
NICS = "example.com/nics"
"""The node's two NICs, which are claimed and counted like VFs."""
NICS_MAPPING = {"name": NICS, "deviceClassNames": ["multus.default.nics"]}
VALUES = {
    "multus.namespaces": ["*"],
    "multus.resources": [NICS],
    "agent.minReadySeconds": 0,
    "settings.deviceManagerConfigs.netdev.selectors": [{"ifNames": list(LENDERS)}],
    "settings.pools": [{"name": "nics", "filter": {}, "attributes": {"resourceName": {"value": "nics"}}}],
}


def nics_definition():
    body = definition("nics", {"type": "host-device"})
    body["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": NICS}
    return body


@pytest.fixture(scope="module")
def cluster(request):
    require_root()
    built()
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar"]
    with (
        fresh_cluster(1, images=images) as cluster,
        showing_logs(request.session, [cluster.control_plane, *cluster.nodes]),
    ):
        cluster.install(VALUES, "--wait")
        multus.wait_for_policies(cluster.api)
        cluster.api.create(definition("lan", LAN))
        cluster.api.create(nics_definition())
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
    case.node.kubectl("delete", "jobs,pods", "--all", f"--namespace={case.namespace}")


def apply(case, kind, name, **spec):
    body = {"apiVersion": API_VERSION, "kind": kind, "metadata": {"name": name}, "spec": spec}
    case.node.kubectl("apply", "--filename=-", f"--namespace={case.namespace}", stdin=json.dumps(body))


def set_quotas(case, *resources, amount=1, flavor="any"):
    names = ["cpu", *resources]
    quotas = [{"name": name, "nominalQuota": amount} for name in names]
    groups = [{"coveredResources": names, "flavors": [{"name": flavor, "resources": quotas}]}]
    apply(case, "ClusterQueue", case.namespace, namespaceSelector={}, resourceGroups=groups)


def dragoman(case, *words):
    access = f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}", f"--namespace={case.namespace}"
    return case.node.spaces.run(sys.executable, "-m", "dragoman", *words, *access, check=False)


def advice_of_convert(case):
    rows = json.loads(dragoman(case, "multus", "convert", "--output=json"))
    (row,) = [each for each in rows if each.get("program") == "Kueue"]
    return row


@contextlib.contextmanager
def without_controller(cluster):
    api, selector = cluster.api.within(helm.NAME), "app.kubernetes.io/component=controller"
    (deployment,) = api.list("Deployment", labelSelector=selector)
    scale = "scale", "deployment", deployment["metadata"]["name"], f"--namespace={helm.NAME}"
    cluster.kubectl(*scale, "--replicas=0")
    try:
        until(lambda: not api.list("Pod", labelSelector=selector), "no controller runs")
        yield
    finally:
        cluster.kubectl(*scale, f"--replicas={deployment['spec']['replicas']}")


def workloads(case):
    return case.api.request("GET", f"/apis/{API_VERSION}/namespaces/{case.namespace}/workloads")["items"]


def wait_until_kueue_says(case, subject, words):
    def statuses():
        prefix = f"{subject.replace('/', '-')}-"
        return str([body.get("status") for body in workloads(case) if body["metadata"]["name"].startswith(prefix)])

    case.until(lambda: words in statuses(), f"Kueue says of {subject}: {words}")


def explain_once_kueue_says(case, subject, words):
    """Return the answer, whose first line must have Kueue's words."""
    wait_until_kueue_says(case, subject, words)
    answer = dragoman(case, "explain", subject)
    sys.stdout.write(answer)
    assert words in answer.splitlines()[0]
    return answer


def test_a_pod_runs_after_the_mappings_the_quota_and_the_restart(case, kueue, cluster):
    # Kueue would not start with so many classes in one mapping, or with so long a name.
    for name in (*"abcdefgh", "x" * 50):
        cluster.api.create(definition(name, {"type": "macvlan", "master": "uplink0"}))
    kueue.restart()
    pod = annotated("web", "default/lan", labels=QUEUED)
    case.create(objects.template("lan", objects.request("net", CLASS)), pod)
    answer = explain_once_kueue_says(case, "pod/web", f"DeviceClass {CLASS} is not mapped")
    assert f"needs {CLASS} under resources.deviceClassMappings" in answer

    mappings = advice_of_convert(case)["deviceClassMappings"]
    (name,) = [each["name"] for each in mappings if CLASS in each["deviceClassNames"]]
    kueue.restart(mappings)
    assert "restart Kueue" in explain_once_kueue_says(case, "pod/web", f"{name} unavailable")
    advice = advice_of_convert(case)
    assert "deviceClassMappings" not in advice
    assert any(f"ClusterQueue {case.namespace} needs" in note and name in note for note in advice["notes"])

    set_quotas(case, name)
    kueue.restart(mappings)
    case.running("web")
    assert "inet 198.18.0." in case.exec("web", "ip", "address")

    case.create(queued_job(objects.pod("train", objects.of_template("lan"))))
    explain_once_kueue_says(case, "job/train", f"insufficient unused quota for {name}")
    assert f"Job {case.namespace}/train waits: Kueue" in dragoman(case, "explain")


def test_some_claims_are_refused_although_their_class_is_mapped(case, kueue):
    kueue.restart([{"name": "example.com/lan", "deviceClassNames": [CLASS]}])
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


def test_a_pod_that_kueue_saw_before_its_template_gets_free_quota_once_it_is_recreated(case, kueue, cluster):
    kueue.restart([{"name": "example.com/lan", "deviceClassNames": [CLASS]}])
    set_quotas(case, "example.com/lan")
    case.create(annotated("first", "default/lan", labels=QUEUED))
    case.running("first")
    second, no_quota = annotated("second", "default/lan@data", labels=QUEUED), "insufficient unused quota"
    with without_controller(cluster):
        case.create(second)
        wait_until_kueue_says(case, "pod/second", "not found")
    assert "recreate the pod" in explain_once_kueue_says(case, "pod/second", no_quota)

    cluster.kubectl("delete", "pod", "second", f"--namespace={case.namespace}")
    case.until(lambda: len(workloads(case)) == 1, "its Workload is gone")
    case.create(second)
    assert "recreate the pod" not in explain_once_kueue_says(case, "pod/second", no_quota)
    case.api.delete("Pod", "first")
    case.running("second")


def worker(name, **labels):
    pod = annotated(name, "default/nics,default/nics", labels=labels)
    pod["spec"]["containers"][0]["resources"]["limits"] = {NICS: 2}
    return pod


def queued_job(pod):
    job = objects.job(pod["metadata"]["name"], pod)
    job["metadata"]["labels"] = QUEUED
    job["spec"]["template"]["metadata"]["annotations"] = pod["metadata"].get("annotations", {})
    return job


def used_quotas(case):
    queue = case.api.request("GET", f"/apis/{API_VERSION}/clusterqueues/{case.namespace}")
    (flavor,) = queue["status"]["flavorsUsage"]
    return {quota["name"]: int(quota["total"]) for quota in flavor["resources"] if quota["name"] != "cpu"}


def requests_of_running_pod(case):
    (pod,) = case.until(lambda: case.api.list("Pod", fieldSelector="status.phase=Running"), "a pod runs")
    assert "net2" in case.exec(pod["metadata"]["name"], "ip", "link")
    (claim,) = case.api.list("ResourceClaim")
    return [result["request"] for result in claim["status"]["allocation"]["devices"]["results"]]


@pytest.fixture(scope="module")
def counting(cluster):
    """A pod with many VFs turns counting on. Its namespace has no queue."""
    gates = [{"name": "example.com/never"}]
    cluster.api.create(annotated("many", "nics,nics,nics", schedulingGates=gates))
    until(lambda: "vf-count" in str(cluster.api.list("ResourceClaimTemplate")), "claims are counted")


@pytest.mark.parametrize("body", [worker("train", **QUEUED), queued_job(worker("train"))], ids=["pod", "job"])
def test_a_queue_keeps_its_quota_for_vfs_while_other_namespaces_count_them(case, kueue, counting, body):
    kueue.restart()
    kueue.restart(advice_of_convert(case)["deviceClassMappings"])
    set_quotas(case, NICS, amount=2)
    case.create(body)
    assert requests_of_running_pod(case) == ["net1", "net2"]
    case.until(lambda: used_quotas(case) == {NICS: 2}, "each VF counts once")


def test_topology_aware_scheduling_admits_a_job_with_vfs_once_it_is_converted(case, kueue):
    hostname = "kubernetes.io/hostname"
    kueue.restart([NICS_MAPPING])
    apply(case, "Topology", "hosts", levels=[{"nodeLabel": hostname}])
    apply(case, "ResourceFlavor", "placed", topologyName="hosts", nodeLabels={hostname: case.node.name})
    set_quotas(case, NICS, amount=2, flavor="placed")
    job = queued_job(worker("train"))
    job["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"] = {"cpu": "10m"}
    case.create(job)
    wait_until_kueue_says(case, "job/train", f'excluded: resource "{NICS}"')
    assert any("Convert such Jobs with -f" in note for note in advice_of_convert(case)["notes"])

    case.node.kubectl("delete", "job", "train", f"--namespace={case.namespace}")
    nics = nics_definition()
    nics["metadata"]["namespace"] = "default"
    job["metadata"]["namespace"] = case.namespace
    printed = case.node.run(sys.executable, "-m", "dragoman", "multus", "convert", "-f-", stdin=json.dumps([nics, job]))
    case.create(*(body for body in yaml.safe_load_all(printed) if body["kind"] in ("ResourceClaimTemplate", "Job")))
    assert requests_of_running_pod(case) == ["net1", "net2"]


def test_a_queued_pod_gets_the_count_of_vfs_after_the_manual_s_steps(case, kueue, counting, cluster):
    count = "dragoman.dev/vf-count"
    kueue.restart([NICS_MAPPING, {"name": count, "deviceClassNames": ["multus.vf-count"]}])
    set_quotas(case, NICS, count, amount=2)
    try:
        cluster.install(VALUES | {"multus.countVfs": "always"}, "--wait")
        case.create(worker("train", **QUEUED))
        assert requests_of_running_pod(case) == ["vf-count", "net1", "net2"]
        case.until(lambda: used_quotas(case) == {NICS: 2, count: 1}, "the count uses only its own quota")
    finally:
        cluster.install(VALUES, "--wait")
