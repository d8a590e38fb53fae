"""Pools are counted by the rules of the cluster's release, from 1.37 on."""

import pytest

from dragoman_allocator.features import Features
from dragoman_allocator.pool_status import LeanSlice, PoolIncomplete
from dragoman_pool_status.kinds import CLAIMS, OWN, RULES, SLICES
from dragoman_pool_status.reading import read
from dragoman_pool_status.responder import Snapshot

from .memorycluster import MemoryCluster
from .poolcommand import SHARED, manifest, pools
from .poolcontroller import devices, running
from .poolobjects import DRIVER, claim, request, rule, slice_


@pytest.mark.parametrize(("minor", "available"), [("", 0), ("34", 0), ("37", 0), ("38+", 1), ("100", 1)])
def test_from_1_38_on_an_allocated_device_with_a_taint_is_subtracted_once(minor, available):
    cluster = MemoryCluster(SLICES, CLAIMS, RULES[0], OWN.path)
    cluster.minor = minor
    cluster.put(SLICES, slice_())
    cluster.put(CLAIMS, claim("a", "d1"))
    cluster.put(RULES[0], rule(device="d1"))
    cluster.put(OWN.path, request())

    assert pools(cluster=cluster)[0]["availableDevices"] == available
    with running(cluster):
        assert devices(cluster) == (2, 1, available, 1 - available)


@pytest.mark.parametrize(("kubelet", "left", "is_evicted"), [("v1.37.2", "10Gi", True), ("v1.38.0", "6Gi", False)])
def test_the_nodes_in_a_dump_decide_on_capacity_names_and_evictions(tmp_path, kubelet, left, is_evicted):
    status = {"nodeInfo": {"kubeletVersion": kubelet}}
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n1"}, "status": status}
    shared = slice_()
    shared["spec"]["devices"] = [SHARED | {"taints": [{"key": "k", "effect": "NoExecute"}]}]
    held = claim("a", "d1", consumedCapacity={f"{DRIVER}/bw": "4Gi"}, tolerations=[{"operator": "Exists"}])
    manifest(tmp_path, shared, held)
    manifest(tmp_path, node, name="nodes.yaml")

    (pool,) = pools("-f", str(tmp_path), "--holders")

    assert pool["shareableSummary"]["capacity"][0]["available"] == left
    assert ("eviction" in pool["holders"][0]) is is_evicted


def test_on_1_38_a_request_about_an_incomplete_pool_gets_no_interim_status():
    snapshot = Snapshot([read(slice_(count=2), LeanSlice)], [], [], Features.of_release("1.38"))

    with pytest.raises(PoolIncomplete):
        snapshot.answer(request(), 0.0)
