"""A cluster is read in the version that it serves, by the rules of its release."""

from pathlib import Path

import pytest

from dragoman_explain._input.nearby import Nearby
from dragoman_explain._input.release import features, release_of
from dragoman_explain._model.store import Unusable
from dragoman_hookspecs import api_path
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    Json,
    claim,
    device,
    event,
    held,
    node,
    pod,
    run,
    save,
    slice_,
)
from plugins.explain.tests.live_cluster import GROUP, Server, cluster, connecting
from plugins.explain.tests.running_pod import link, node_report, world


def test_a_claim_of_a_cluster_is_explained() -> None:
    server = cluster()
    result = run("claim/mine", connect=connecting(server))
    assert (result.exit_code, result.stdout.splitlines()[0]) == (
        0,
        "claim default/mine: would be allocated on node node-a",
    )
    assert "/api/v1/pods" not in server.read


def test_a_pod_of_another_namespace_can_be_left_out() -> None:
    other = pod("db")
    other["metadata"]["namespace"] = "shop"
    theirs = held("theirs", "d1", users=[{"resource": "pods", "name": "db", "uid": "uid-db"}])
    server = cluster(resourceclaims=[claim(), theirs])
    server.lists["/api/v1/namespaces/shop/pods"] = [other]
    server.lists[f"{GROUP}/v1/namespaces/shop/resourceclaimtemplates"] = []
    result = run("claim/mine", "--without", "pod/shop/db", connect=connecting(server))
    assert (result.exception, result.exit_code) == (None, 0)


def test_the_request_timeout_is_passed_to_connect() -> None:
    server = cluster()
    assert run("claim/mine", "--request-timeout", "1m30s", connect=connecting(server)).exit_code == 0
    assert server.timeout == 90
    assert run("claim/mine", "--request-timeout", "soon", connect=connecting(server)).exit_code == 2


def test_a_file_is_explained_against_a_cluster_with_its_namespace(tmp_path: Path) -> None:
    asked = save(tmp_path / "app.yaml", pod("app", {"name": "a", "resourceClaimTemplateName": "nics"}))
    result = run(asked, connect=connecting(cluster(resourceclaims=[held("theirs", "d1")])))
    assert result.exit_code == 3
    assert "held by claim default/theirs" in result.stdout


def test_a_cluster_without_claims_is_a_clear_error() -> None:
    server = cluster()
    del server.objects[f"{GROUP}/v1"]
    result = run("claim/mine", connect=connecting(server))
    assert "does not serve resource.k8s.io/v1" in str(result.exception)


@pytest.mark.parametrize(
    ("major", "minor", "release"),
    [("1", "36", "1.36"), ("1", "35+", "1.35"), ("1", "37-gke.1", "1.37"), ("1", "99", "1.38"), ("2", "0", "1.38")],
)
def test_the_release_is_read_from_the_servers_version(major: str, minor: str, release: str) -> None:
    assert release_of({"major": major, "minor": minor}) == release


@pytest.mark.parametrize("version", [{}, {"major": "1", "minor": "33"}, {"major": None, "minor": "x"}])
def test_a_release_whose_rules_are_not_known_has_to_be_chosen(version: Json) -> None:
    with pytest.raises(Unusable, match="give --release"):
        release_of(version)


def test_options_change_the_gates_of_a_release() -> None:
    gates = features("1.36", "DRADeviceTaints=false, DRAListTypeAttributes=true")
    assert (gates.rules, gates.on("DRADeviceTaints"), gates.on("DRAListTypeAttributes")) == ("1.36", False, True)


# As deep as the API takes them, and deeper than any interpreter writes them.
@pytest.mark.parametrize("levels", [2000, pytest.param(200_000, marks=pytest.mark.variation)])
def test_a_claim_with_deep_parameters_hides_no_other(levels: int) -> None:
    parameters: Json = {}
    for _ in range(levels):
        parameters = {"a": parameters}
    config = [{"source": "FromClaim", "opaque": {"driver": "dra.example.com", "parameters": parameters}}]
    theirs = held("theirs", "d1")
    theirs["spec"]["devices"]["config"] = theirs["status"]["allocation"]["devices"]["config"] = config
    server = cluster(resourceclaims=[claim(), theirs])
    result = run("claim/mine", connect=connecting(server))
    assert (result.exit_code, "held by claim default/theirs" in result.stdout) == (3, True)
    assert run("claim/theirs", connect=connecting(server)).exit_code == 0
    as_json = run("claim/theirs", "-o", "json", connect=connecting(server))
    if as_json.exit_code:
        assert isinstance(as_json.exception, Unusable)
        assert "claim default/theirs are nested too deeply" in str(as_json.exception)
    assert levels == 2000 or as_json.exit_code


def test_a_prepare_failure_is_read_from_the_clusters_events():
    users = [{"resource": "pods", "name": "web", "uid": "uid-web"}]
    server = cluster(resourceclaims=[held("mine", "d1", users=users)])
    server.lists["/api/v1/namespaces/default/pods"][0] |= {"status": {"phase": "Pending"}}
    server.lists["/api/v1/namespaces/default/pods"][0]["spec"]["nodeName"] = "node-a"
    assert "events, which would show a failure, are not available" in run("pod/web", connect=connecting(server)).stdout
    failure = event("FailedPrepareDynamicResources", "address pool storage is exhausted")
    server.lists["/api/v1/namespaces/default/events?fieldSelector=involvedObject.kind%3DPod"] = [failure]
    result = run("pod/web", connect=connecting(server))
    assert (result.exit_code, "address pool storage is exhausted" in result.stdout) == (3, True)


def test_a_holder_is_called_gone_only_if_its_namespace_can_be_listed():
    theirs = held("theirs", "d1", users=[{"resource": "pods", "name": "db", "uid": "uid-db"}])
    theirs["metadata"]["namespace"] = "shop"
    server = cluster(resourceclaims=[claim(), theirs])
    assert "gone" not in run("claim/mine", connect=connecting(server)).stdout
    server.lists["/api/v1/namespaces/shop/pods"] = []
    assert "reserved for pod db, which is gone\n" in run("claim/mine", connect=connecting(server)).stdout


def test_a_stored_field_shows_that_its_feature_gate_is_on():
    mapped = device("d1", nodeAllocatableResources={"memory": {"mapping": {"deviceMultiplier": "8Gi"}}})
    small = node() | {"status": {"allocatable": {"memory": "4Gi"}}}
    pods = [pod("web", {"name": "a", "resourceClaimName": "mine"})]
    connect = connecting(cluster(resourceslices=[slice_(mapped)], nodes=[small], pods=pods, resourceclaimtemplates=[]))
    assert "Insufficient memory" in run("pod/web", connect=connect).stdout
    assert run("pod/web", "--features", "DRANodeAllocatableResources=false", connect=connect).exit_code == 0


@pytest.mark.parametrize("namespace", ["a/b?x=", "..", "a%2Fb", "a b"])
def test_a_namespace_that_cannot_exist_is_a_usage_error(namespace):
    server = Server("v1", "37")
    result = run("pod/web", "-n", namespace, connect=connecting(server))
    assert (result.exit_code, server.read) == (2, [])
    assert "is not a DNS label" in result.stderr


@pytest.mark.parametrize("is_large", [False, True])
@pytest.mark.parametrize(
    ("renewed", "refused", "is_advised"), [("2026", "other", False), ("2999", "other", True), ("2999", "nic", False)]
)
def test_a_pod_with_a_dead_link_is_sent_only_to_a_node_whose_agent_would_start_it(
    monkeypatch, renewed, refused, is_advised, is_large
):
    monkeypatch.setattr(Nearby, "_has_many_nodes", is_large)
    advertised = {"attributes": {"entry": {"string": "network-nic-0123456789"}}}
    attached = link("192.0.2.7/24", data={"attachment": {"podName": "web", "attached": {}}, "advertised": advertised})
    owners = [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "uid-set", "controller": True}]
    taints = [{"key": f"{DRIVER}/unhealthy", "effect": "NoSchedule"}]
    web, mine, own, *_ = world(attached, taints=taints, ownerReferences=owners)
    mine["metadata"]["generateName"] = "web-"
    spare = slice_(
        device("d1"), name="b", of="node-b", pool={"name": "node-b", "generation": 1, "resourceSliceCount": 1}
    )
    report = node_report(name="node-b")
    report["status"]["renewTime"] = f"{renewed}-01-01T00:00:00Z"
    report["status"]["withheld"] = [{"cause": "its VLAN is in use", "entries": [f"network.{refused}.0123456789"]}]

    server = cluster(resourceclaims=[mine], resourceslices=[own, spare], nodes=[node(), node("node-b")])
    server.lists["/api/v1/namespaces/default/pods"] = [web]
    server.lists[f"{GROUP}/v1/namespaces/default/resourceclaims"] = [mine]
    server.objects |= {"/api/v1/namespaces/default/pods/web": web, "/api/v1/nodes/node-a": node()}
    server.objects[f"{GROUP}/v1/namespaces/default/resourceclaims/mine"] = mine
    own_slices = api_path(f"{GROUP}/v1/resourceslices", fields={"spec.nodeName": "node-a"})
    server.lists[own_slices] = [own]
    selection = {"metadata.name": f"node-b.{DRIVER}"} if is_large else None
    server.lists[api_path("/apis/dragoman.dev/v1alpha1/nodereports", fields=selection)] = [report]

    answer = run("pod/web", "--driver", DRIVER, connect=connecting(server)).stdout

    assert "net1 is unhealthy" in answer
    assert ("node node-b can give it a healthy link" in answer) == is_advised
