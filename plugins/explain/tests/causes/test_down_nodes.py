"""Pods that are on a node that is down, or wait for one."""

import pytest

from dragoman_hookspecs import Cause
from plugins.explain.tests.cluster_folder import (
    DRIVER,
    claim,
    device,
    device_class,
    event,
    held,
    node,
    pod,
    run,
    save,
    slice_,
)
from plugins.explain.tests.running_pod import link, world

DOWN = node() | {"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}
STATE = "not ready and unreachable"
TAINT = "machine is off, and only then run: kubectl taint node node-a node.kubernetes.io/out-of-service="
PENDING = pod("web", {"name": "a", "resourceClaimName": "mine"})


@pytest.fixture
def explain(tmp_path):
    def answer(*objects, explainers=()):
        result = run("pod/web", "-f", save(tmp_path / "dump.yaml", *objects), "--driver", DRIVER, explainers=explainers)
        return result.exit_code, result.stdout.removeprefix("pod default/web: ").splitlines()

    return answer


def bound_to(its_node, phase, **metadata):
    web, *others = world(link("192.0.2.7/24"), **metadata)
    web["status"]["phase"] = phase
    return [web, its_node, *(body for body in others if body["kind"] != "Node")]


@pytest.mark.parametrize(
    ("objects", "code", "start"),
    [
        (bound_to(DOWN, "Running"), 0, "last seen running, but"),
        (bound_to(DOWN, "Running", deletionTimestamp="2020-01-01T00:00:30Z"), 3, "cannot end because"),
        (bound_to(DOWN, "Pending"), 3, "stuck because"),
    ],
)
def test_the_answer_for_its_pods_begins_with_the_node_and_the_taint(explain, objects, code, start):
    exit_code, (headline, advice, *rest) = explain(*objects)
    assert (exit_code, headline) == (code, f"{start} its node node-a is {STATE}")
    assert TAINT in advice
    assert "healthy" not in "".join(rest).lower()


def test_the_taint_is_not_advised_once_it_is_set(explain):
    tainted = DOWN | {"spec": {"taints": [{"key": "node.kubernetes.io/out-of-service", "effect": "NoExecute"}]}}
    _, (headline, advice, *_) = explain(*bound_to(tainted, "Running"))
    assert headline.endswith("out of service")
    assert "pods that tolerate the taint" in advice
    assert TAINT not in advice


def test_a_pod_whose_claim_is_allocated_there_is_stuck(explain):
    mine = held("mine", "eth1")
    term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["node-a"]}]}
    mine["status"]["allocation"]["nodeSelector"] = {"nodeSelectorTerms": [term]}
    code, (headline, advice, *_) = explain(PENDING, mine, DOWN, node("node-b"), device_class(), slice_(device("eth1")))
    assert (code, headline) == (3, f"stuck because claim default/mine is allocated on node node-a, which is {STATE}")
    assert TAINT in advice


@pytest.mark.parametrize(
    ("devices", "expected"),
    [
        (slice_(device("eth1")), f"stuck because it would fit on node node-a, which is {STATE}"),
        (slice_(device("eth1"), of=None, allNodes=True), "would be allocated on 1 of 2 nodes, first node-b"),
    ],
)
def test_no_pod_would_be_allocated_there(explain, devices, expected):
    _, (headline, *_) = explain(PENDING, claim(), DOWN, node("node-b"), device_class(), devices)
    assert headline == expected


def test_a_plugins_cause_about_such_a_node_comes_first_and_replaces_the_agents_error(explain):
    causes = [Cause(text="something else"), Cause(text="node-b has it", reason="NodeDown")]
    failed = event("FailedPrepareDynamicResources", "move the range")
    web, *others = bound_to(node(), "Pending")
    web["status"]["containerStatuses"][0]["state"] = {"waiting": {"reason": "ContainerCreating"}}
    _, lines = explain(web, *others, failed, explainers=[lambda _: causes])
    assert lines[:2] == ["stuck because node-b has it", "  also: something else"]
    assert "move the range" not in "".join(lines)
