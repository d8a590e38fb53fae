"""Pods that their kubelet has failed for a limit."""

import pytest

from plugins.explain.tests.cluster_folder import device, device_class, explained, node, pod, run, save, slice_

LIMIT = "deviceclass.resource.kubernetes.io/nic"


@pytest.mark.parametrize(
    ("kubelet", "resource", "words"),
    [("v1.35.4", LIMIT, "is v1.35.4, and the limit"), ("v1.36.0", LIMIT, "nodeName"), ("v1.35.4", "cpu", "has ended")],
)
def test_the_cause_is_an_old_kubelet_or_node_name(tmp_path, kubelet, resource, words):
    failed = pod(nodeName="node-a", containers=[{"name": "c", "resources": {"limits": {LIMIT: 1}}}])
    failed["status"] = {"phase": "Failed", "reason": f"OutOf{resource}"}
    host = node() | {"status": {"nodeInfo": {"kubeletVersion": kubelet}}}
    report, _ = explained(tmp_path, "pod/web", device_class(), slice_(device("d1")), host, failed)
    assert words in report["text"]


@pytest.mark.parametrize(("capacity", "words"), [("4", "has ended"), ("0", "nodeName")])
def test_a_shortage_of_a_device_plugin_is_not_blamed_on_node_name(tmp_path, capacity, words):
    vfs = device_class()
    vfs["spec"]["extendedResourceName"] = resource = "example.com/vf"
    failed = pod(nodeName="node-a", containers=[{"name": "c", "resources": {"limits": {resource: 1}}}])
    failed["status"] = {"phase": "Failed", "reason": f"OutOf{resource}"}
    report, _ = explained(tmp_path, "pod/web", vfs, node() | {"status": {"capacity": {resource: capacity}}}, failed)
    assert words in report["text"]


@pytest.mark.parametrize(("running_since", "code"), [("2027-01-03T00:00:00Z", 0), ("2027-01-01T00:00:00Z", 3)])
def test_a_workload_is_stuck_only_until_a_later_pod_runs(tmp_path, running_since, code):
    def replica(name, created, **status):
        body = pod(name, nodeName="node-a") | {"status": status}
        owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "web", "controller": True}
        body["metadata"] |= {"creationTimestamp": created, "ownerReferences": [owner]}
        return body

    failed = replica("web-1", "2027-01-02T00:00:00Z", phase="Failed", reason=f"OutOf{LIMIT}")
    save(tmp_path / "world.yaml", node(), failed, replica("web-2", running_since, phase="Running"))
    result = run("replicaset/web", "-f", tmp_path)
    assert (result.exit_code, "web-1: failed because" in result.output) == (code, True), result.output
