"""Which pods can stand by, and behind which."""

import pytest

from dragoman_addresses.model import _workloads
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._standby_rules import pod_obstacle
from dragoman_kit.pools.fixed import Slot

NET_ADMIN = {"name": "mesh", "securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}
PRIVILEGED = {"name": "mesh", "securityContext": {"privileged": True}}
DEPLOYMENT, ROLLOUT = "pod-template-hash", "rollouts-pod-template-hash"


@pytest.mark.parametrize(
    ("body", "obstacle"),
    [
        ({"spec": {"initContainers": [NET_ADMIN, PRIVILEGED]}}, ""),
        ({"spec": {"initContainers": [NET_ADMIN | {"restartPolicy": "Always"}]}}, "its container mesh has NET_ADMIN"),
        ({"spec": {"containers": [NET_ADMIN]}}, "its container mesh has NET_ADMIN"),
        ({"spec": {"containers": [PRIVILEGED]}}, "its container mesh is privileged"),
        ({"metadata": {"ownerReferences": [{"kind": "Job", "name": "backup"}]}}, "it belongs to a Job"),
    ],
)
def test_what_keeps_a_pod_from_standing_by(body, obstacle):
    assert pod_obstacle(Pod.of(body), Slot(addresses=(1,))).partition(",")[0] == obstacle


def version(label, name, template_hash, **metadata):
    owners = [{"kind": "ReplicaSet", "name": f"{name}-{template_hash}"}]
    return Pod.of({"metadata": {"labels": {label: template_hash}, "ownerReferences": owners} | metadata})


@pytest.mark.parametrize("label", [DEPLOYMENT, ROLLOUT])
@pytest.mark.parametrize("metadata", [{}, {"deletionTimestamp": "now"}])
def test_only_another_version_of_the_same_workload_replaces_a_pod(label, metadata):
    old = version(label, "hub", "aaa", **metadata)
    assert _workloads.is_replaced_by(old, version(label, "hub", "bbb"))
    assert not _workloads.is_replaced_by(old, version(label, "hub", "aaa"))
    assert not _workloads.is_replaced_by(old, version(label, "other", "bbb"))
    assert not _workloads.is_replaced_by(old, version("version", "hub", "bbb"))


def test_the_advice_for_a_rollout_names_a_strategy_that_it_has():
    advice = _workloads.end_old_pod_first(version(ROLLOUT, "hub", "aaa"))
    assert ("canary" in advice, "Rollout hub" in advice, "Recreate" in advice) == (True, True, False)
