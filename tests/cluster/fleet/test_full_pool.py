"""A pod is replaced in a range that has no other address."""

import pytest

from tests.cluster.harness.projects import multus

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]
ONE = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.1-198.18.0.1/24"}}
FAILED = "FailedPrepareDynamicResources"


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, {"multus.namespaces": ["*"]}):
        multus.wait_for_policies(session_cluster.api)
        yield


def test_the_kubelet_need_not_retry_on_any_node_and_an_exhausted_pool_is_reported(cluster, case):
    cluster.api.create(multus.definition("one", ONE))
    first, second, third = (each.name for each in cluster.nodes)
    case.create(multus.annotated("web-0", "default/one", nodeName=first))
    case.running("web-0")
    for number, node in enumerate((first, second, third), start=1):
        old, new = f"web-{number - 1}", f"web-{number}"
        case.create(multus.annotated(new, "default/one", nodeName=node))
        case.until(lambda new=new: case.pod(new)["status"].get("containerStatuses"), "the kubelet has the pod")
        case.delete(old, grace=0)
        case.running(new)
        assert "198.18.0.1/24" in case.exec(new, "ip", "address", "show", "net1")
        assert not case.events(new, FAILED)
    case.create(multus.annotated("extra", "default/one", nodeName=first))
    case.event("extra", FAILED, "is exhausted")
    cluster.kubectl("delete", "network-attachment-definitions", "one")
