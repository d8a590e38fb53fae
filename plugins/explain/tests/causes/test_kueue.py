"""Pods and jobs that Kueue holds back. The cluster tests show that the real one writes such Workloads."""

import pytest

from plugins.explain.tests.cluster_folder import (
    claim,
    device,
    device_class,
    explained,
    metadata,
    pod,
    request,
    run,
    save,
    slice_,
    template,
)

CLUSTER = (device_class(), slice_(device("d1")))
FROM_TEMPLATE = {"name": "a", "resourceClaimTemplateName": "nics"}
REFUSED = [
    {"type": each, "status": "False", "reason": "Inadmissible", "message": "no way"}
    for each in ("QuotaReserved", "Requeued")
]
FULL = [{"type": "QuotaReserved", "status": "False", "reason": "Pending", "message": "2 more needed"}]
RESERVED = [{"type": "QuotaReserved", "status": "True"}]
ADMITTED = [*RESERVED, {"type": "Admitted", "status": "True"}]


def gated(entry=FROM_TEMPLATE):
    return pod("web", entry, schedulingGates=[{"name": "kueue.x-k8s.io/admission"}])


def workload(conditions, owner="Pod", uid="uid-web", *, active=True, **status):
    return {
        "apiVersion": "kueue.x-k8s.io/v1beta2",
        "kind": "Workload",
        "metadata": metadata("queued", ownerReferences=[{"kind": owner, "name": "web", "uid": uid}]),
        "spec": {"queueName": "team", "active": active, "podSets": [{"template": {"spec": gated()["spec"]}}]},
        "status": {"conditions": conditions, **status},
    }


@pytest.mark.parametrize(
    ("workloads", "text", "advice"),
    [
        ([workload(REFUSED)], "to queue team: no way", "needs nic under resources.deviceClassMappings"),
        ([workload(REFUSED[:1])], "no way", "that the queue is active"),
        ([workload(FULL)], "2 more needed", "free quota"),
        ([workload([*FULL, REFUSED[1]])], "2 more needed", "recreate the pod or restart Kueue"),
        ([workload(FULL, active=False)], "is deactivated", ""),
        ([workload(RESERVED, admissionChecks=[{"name": "scale", "state": "Pending"}])], "check scale is Pending", ""),
        ([workload(ADMITTED)], "not yet removed its gate", "wait"),
        ([workload(REFUSED, uid="of-an-earlier-pod")], "no Workload was found", "that Kueue runs"),
        ([], "is not available", "describe workloads"),
    ],
)
def test_a_gated_pod_has_the_reason_of_its_workload(tmp_path, workloads, text, advice):
    report, code = explained(tmp_path, "pod/web", *CLUSTER, template(), gated(), *workloads)
    assert code == 3
    assert text in report["text"]
    assert advice in report["causes"][0].get("advice", "")


def test_a_pod_of_a_group_has_the_reason_of_the_group(tmp_path):
    member = gated()
    member["metadata"]["labels"] = {"kueue.x-k8s.io/pod-group-name": "queued"}
    report, _ = explained(tmp_path, "pod/web", *CLUSTER, template(), member, workload(FULL, "StatefulSet"))
    assert "2 more needed" in report["text"]


@pytest.mark.parametrize(
    ("objects", "words"),
    [
        ([claim(), gated({"name": "a", "resourceClaimName": "mine"})], "resourceClaimName"),
        ([template("nics", request(allocationMode="All")), gated()], "allocationMode: All"),
        (
            [template("nics", {"name": "r", "firstAvailable": [{"name": "a", "deviceClassName": "nic"}]}), gated()],
            "firstAvailable",
        ),
        ([gated()], "needs the templates"),
    ],
)
def test_no_mapping_is_advised_where_it_would_not_help(tmp_path, objects, words):
    report, _ = explained(tmp_path, "pod/web", *CLUSTER, *objects, workload(REFUSED))
    advice = report["causes"][0]["advice"]
    assert (words in advice, "deviceClassMappings" in advice) == (True, False)


@pytest.mark.parametrize("kind", ["Job", "JobSet"])
def test_a_suspended_job_is_named_until_it_is_admitted(tmp_path, kind):
    dump = save(tmp_path / "dump.yaml", *CLUSTER, workload(REFUSED, kind))
    assert f"{kind} default/web waits: Kueue has not admitted it to queue team: no way" in run("-f", dump).stderr
    assert "no way" in str(run(f"{kind}/web", "-f", dump).exception)
    assert run("-f", save(dump, *CLUSTER, workload(ADMITTED, kind))).stderr == ""


def test_a_queued_job_in_a_file_is_not_said_to_pass_kueue(tmp_path):
    job = {"apiVersion": "batch/v1", "kind": "Job", "spec": {"template": {"spec": pod("any", FROM_TEMPLATE)["spec"]}}}
    job["metadata"] = metadata("train", labels={"kueue.x-k8s.io/queue-name": "team"})
    result = run(save(tmp_path / "job.yaml", job), "-f", save(tmp_path / "dump.yaml", *CLUSTER, template()))
    assert result.exit_code == 0
    assert "Kueue must admit it first, which was not checked; Kueue needs nic" in result.stdout


LIMIT = "deviceclass.resource.kubernetes.io/nic"
LIMITED = {"containers": [{"name": "c", "resources": {"limits": {LIMIT: 1}}}]}


def test_a_job_with_a_limit_has_kueues_reason_and_needs_a_quota_of_its_own(tmp_path):
    queued = workload(FULL, "Job")
    queued["spec"]["podSets"] = [{"template": {"spec": LIMITED}}]
    dump = save(tmp_path / "dump.yaml", *CLUSTER, queued)
    for said in (run("-f", dump).stderr, str(run("job/web", "-f", dump).exception)):
        assert "2 more needed" in said
        assert f"{LIMIT} under coveredResources" in said
