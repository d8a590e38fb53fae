"""Pods that their kubelet has failed for a limit."""

import pytest

from plugins.explain.tests.cluster_folder import device, device_class, explained, node, pod, slice_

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
