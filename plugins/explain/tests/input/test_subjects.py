"""Subjects are spelt and looked up as by kubectl."""

import json

import pytest

from plugins.explain.tests.cluster_folder import claim, device, device_class, pod, run, save, slice_
from plugins.explain.tests.live_cluster import GROUP, cluster, connecting

USES = {"name": "a", "resourceClaimName": "mine"}


def placed(body, namespace="shop", **metadata):
    return body | {"metadata": body["metadata"] | {"namespace": namespace} | metadata}


def owned(name, kind, owner, **labels):
    return placed(pod(name, USES), ownerReferences=[{"kind": kind, "name": owner, "controller": True}], labels=labels)


PODS = [
    placed(pod("app", USES)),
    owned("web-6d4b-x", "ReplicaSet", "web-6d4b", **{"pod-template-hash": "6d4b"}),
    owned("web-77f9-y", "ReplicaSet", "web-77f9", **{"pod-template-hash": "77f9"}),
    owned("web-api-55c8-z", "ReplicaSet", "web-api-55c8", **{"pod-template-hash": "55c8"}),
    owned("web-0", "StatefulSet", "web"),
    owned("probe-a", "DaemonSet", "probe"),
    owned("backup-29100000-a", "Job", "backup-29100000"),
    owned("gather-a-0-x", "Job", "gather-a-0", **{"jobset.sigs.k8s.io/jobset-name": "gather"}),
    owned("serve-0-1", "StatefulSet", "serve-0", **{"leaderworkerset.sigs.k8s.io/name": "serve"}),
    owned("pi-launcher-x", "Job", "pi-launcher", **{"training.kubeflow.org/job-name": "pi"}),
    owned("pi-worker-0", "MPIJob", "pi"),
    owned("pi-head", "RayCluster", "pi"),
]


@pytest.fixture
def server():
    server = cluster(resourceclaims=[placed(claim())])
    server.namespace = "shop"
    server.lists["/api/v1/namespaces/shop/pods"] = PODS
    server.lists[f"{GROUP}/v1/namespaces/shop/resourceclaimtemplates"] = []
    return server


def answered(server, *words):
    result = run(*words, "-o", "json", connect=connecting(server))
    assert result.exit_code == 0, result.exception
    return sorted(f"{each['namespace']}/{each['name']}" for each in json.loads(result.stdout)["subjects"])


def error(server, *words):
    return str(run(*words, connect=connecting(server)).exception)


@pytest.mark.parametrize(
    ("words", "pods"),
    [
        ("pod/app", ["app"]),
        ("pod app", ["app"]),
        ("po app web-0", ["app", "web-0"]),
        ("deployment/web", ["web-6d4b-x", "web-77f9-y"]),
        ("deploy web-api", ["web-api-55c8-z"]),
        ("deployment.apps/web pod/web-6d4b-x", ["web-6d4b-x", "web-77f9-y"]),
        ("rs web-77f9", ["web-77f9-y"]),
        ("sts/web", ["web-0"]),
        ("DaemonSet probe", ["probe-a"]),
        ("job.batch/backup-29100000", ["backup-29100000-a"]),
        ("cronjob backup", ["backup-29100000-a"]),
        ("jobset.jobset.x-k8s.io/gather", ["gather-a-0-x"]),
        ("lws serve", ["serve-0-1"]),
        ("mpijob/pi", ["pi-launcher-x", "pi-worker-0"]),
        ("raycluster/shop/pi", ["pi-head"]),
    ],
)
def test_a_subject_is_looked_up_in_the_namespace_of_the_context(server, words, pods):
    assert answered(server, *words.split()) == [f"shop/{name}" for name in pods]


def test_the_option_overrides_the_context(server):
    server.namespace = "elsewhere"
    assert answered(server, "pod", "app", "-n", "shop") == ["shop/app"]


def test_without_a_subject_the_context_hides_no_namespace(server):
    server.namespace = "elsewhere"
    server.lists["/api/v1/pods"] = PODS[:1]
    server.lists[f"{GROUP}/v1/resourceclaimtemplates"] = []
    assert answered(server) == ["shop/app"]


def test_a_manifest_is_tried_where_kubectl_would_create_it(server, tmp_path):
    file = save(tmp_path / "new.yaml", pod("new", USES) | {"metadata": {"name": "new"}})
    assert answered(server, file) == ["shop/new"]


def test_a_folder_may_have_the_name_of_a_kind(server, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "deploy").mkdir()
    save(tmp_path / "deploy" / "new.yaml", placed(pod("new", USES)))
    assert answered(server, "deploy", "web-api") == ["shop/web-api-55c8-z"]
    assert answered(server, "deploy", "pod/app") == ["shop/app", "shop/new"]


@pytest.mark.parametrize(("kind", "collection"), [("Pod", "/api/v1/pods"), ("Deployment", "/apis/apps/v1/deployments")])
def test_a_missing_subject_is_found_in_other_namespaces(server, kind, collection):
    assert error(server, kind, "db") == f"{kind} shop/db does not exist: give its namespace with -n, or a file"
    namesakes = server.lists[f"{collection}?fieldSelector=metadata.name%3Ddb"] = [placed(pod("db"), "data")]
    assert error(server, kind, "db").endswith("does not exist, but namespace data has one of that name: use -n data")
    namesakes.append(placed(pod("db"), "test"))
    assert "but namespaces data, test have one of that name" in error(server, kind, "db")


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"spec": {"replicas": 0}}, "it is scaled to 0"),
        ({"status": {"conditions": [{"type": "ReplicaFailure", "status": "True", "message": "no quota"}]}}, "no quota"),
        ({}, "kubectl -n shop describe deployment db shows why"),
    ],
)
def test_a_workload_without_pods_is_an_error_with_the_reason(server, fields, reason):
    server.objects["/apis/apps/v1/namespaces/shop/deployments/db"] = {"metadata": {"name": "db"}, **fields}
    assert error(server, "deploy/db") == f"Deployment shop/db has no pods: {reason}"


def test_a_custom_workload_without_pods_is_not_said_to_be_missing(server):
    assert (
        error(server, "jobset/db") == "no pod belongs to JobSet shop/db: kubectl -n shop describe jobset db shows why"
    )


def test_a_dump_needs_only_the_pods_of_a_workload(server, tmp_path):
    dump = save(tmp_path / "dump.yaml", *PODS, placed(claim()), device_class(), slice_(device("d1")))
    assert answered(server, "sts", "web", "-n", "shop", "-f", dump) == ["shop/web-0"]
    assert error(server, "sts", "web", "-f", dump).endswith("use -n shop")
    assert "no pod in the files belongs to StatefulSet default/db" in error(server, "sts", "db", "-f", dump)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [("pod/pap", "Pod shop/app"), ("deploy/wbe", "Deployment shop/web"), ("cronjob/bakup", "CronJob shop/backup")],
)
def test_a_misspelt_subject_gets_a_near_name_of_its_namespace(server, tmp_path, typed, meant):
    dump = save(tmp_path / "dump.yaml", pod("app"), *PODS)
    assert f"(did you mean {meant}?)" in error(server, typed)
    assert f"(did you mean {meant}?)" in error(server, typed, "-n", "shop", "-f", dump)
    assert "did you mean" not in error(server, typed, "-n", "other", "-f", dump)
