"""Where each kind keeps its pod templates, and how many pods they stand for."""

import pytest

from dragoman_kit.commands.workloads import pod_templates

SPEC = {"containers": [{"name": "app"}]}
POD = {"spec": SPEC}
JOB_SET, LEADER_WORKER_SET = "jobset.x-k8s.io/v1alpha2 JobSet", "leaderworkerset.x-k8s.io/v1 LeaderWorkerSet"


def pods(**fields):
    return {"template": POD, **fields}


def found(header, spec, **options):
    version, kind = header.split()
    return pod_templates({"apiVersion": version, "kind": kind, "spec": spec}, **options)


RAY = {
    "headGroupSpec": pods(),
    "workerGroupSpecs": [
        pods(groupName="hosts", replicas=2, numOfHosts=4),
        pods(groupName="least", minReplicas=3),
        pods(groupName="most", replicas=9, maxReplicas=5),
        pods(groupName="paused", minReplicas=2, suspend=True),
    ],
}
RAY_COUNTS = {"head": 1, "hosts": 8, "least": 3, "most": 5, "paused": 0}


@pytest.mark.parametrize(
    ("header", "spec", "counts"),
    [
        ("v1 Pod", SPEC, {"": 1}),
        ("v1 ReplicationController", pods(replicas=3), {"": 3}),
        ("apps/v1 Deployment", pods(replicas=0), {"": 0}),
        ("batch/v1 Job", pods(parallelism=5, completions=2), {"": 2}),
        ("batch/v1 CronJob", {"jobTemplate": {"spec": pods(parallelism=4)}}, {"": 4}),
        (
            JOB_SET,
            {"replicatedJobs": [{"name": "a", "replicas": 3, "template": {"spec": pods(parallelism=2)}}]},
            {"a": 6},
        ),
        (LEADER_WORKER_SET, {"replicas": 2, "leaderWorkerTemplate": {"size": 4, "workerTemplate": POD}}, {"worker": 8}),
        (
            LEADER_WORKER_SET,
            {"replicas": 2, "leaderWorkerTemplate": {"size": 4, "leaderTemplate": POD, "workerTemplate": POD}},
            {"leader": 2, "worker": 6},
        ),
        ("ray.io/v1 RayCluster", RAY, RAY_COUNTS),
        ("ray.io/v1 RayService", {"rayClusterConfig": RAY}, RAY_COUNTS),
        ("ray.io/v1 RayJob", {"rayClusterSpec": RAY, "submitterPodTemplate": POD}, RAY_COUNTS | {"submitter": 1}),
        (
            "kubeflow.org/v1 TFJob",
            {"tfReplicaSpecs": {"PS": pods(), "Worker": pods(replicas=3)}},
            {"ps": 1, "worker": 3},
        ),
        ("kubeflow.org/v2beta1 MPIJob", {"mpiReplicaSpecs": {"Worker": pods(replicas=2)}}, {"worker": 2}),
        ("kubeflow.org/v2beta1 MPIJob", {"mpiReplicaSpecs": {"Worker": pods()}}, {"worker": 0}),
        ("ray.io/v1 RayJob", {"clusterSelector": {"ray.io/cluster": "shared"}}, {}),
        ("batch.volcano.sh/v1alpha1 Job", {"tasks": [pods(name="a", replicas=4)]}, {"a": 4}),
    ],
)
def test_a_known_kind_has_whole_templates_with_counts(header, spec, counts):
    templates = found(header, spec, include_missing=True)
    assert [(each.role, each.count) for each in templates] == list(counts.items())
    assert all(each.body["spec"] is SPEC and not each.partial for each in templates)


@pytest.mark.parametrize(
    ("header", "spec", "paths"),
    [
        ("example.com/v1 Job", pods(replicas=3), ["spec.template.spec"]),
        ("example.com/v1 App", {"roles": [POD, {"podSpec": SPEC}]}, ["spec.roles[0].spec", "spec.roles[1].podSpec"]),
        ("example.com/v1 App", {"patch": {"resourceClaims": [{"name": "a"}]}}, ["spec.patch"]),
        ("example.com/v1 App", SPEC, ["spec"]),
        ("example.com/v1 App", {"containers": ["a"], "schema": {"containers": {"type": "array"}}}, []),
        (JOB_SET, {"replicatedJob": [POD]}, ["spec.replicatedJob[0].spec"]),
        ("resource.k8s.io/v1 DeviceClass", {"parameters": SPEC}, []),
    ],
)
def test_any_other_pod_spec_is_found_by_its_shape(header, spec, paths):
    templates = found(header, spec)
    assert [each.path("spec") for each in templates] == paths
    assert all(each.partial and each.count == 1 for each in templates)


def test_mistakes_around_a_template_are_named():
    (template,) = found("apps/v1 Deployment", pods(replicas="3", resourceClaims=[{"name": "a"}]))
    assert [each.path for each in template.faults] == ["spec.replicas", "spec.resourceClaims"]


@pytest.mark.parametrize("junk", [None, 7, "text", [None], {"spec": []}])
def test_a_missing_template_is_returned_only_on_request(junk):
    spec = {"replicatedJobs": [{"template": junk}]}
    assert found(JOB_SET, spec) == []
    (missing,) = found(JOB_SET, spec, include_missing=True)
    assert (missing.body, missing.prefix) == ({}, "spec.replicatedJobs[0].template.spec.template.")
