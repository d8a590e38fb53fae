"""A replacement pod that arrives before Kubernetes has deleted the pod on a node that is shut down."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from dragoman_addresses.model.blocks import SHUT_DOWN_LABEL
from dragoman_addresses.model.spec import BLOCKS, POOLS
from dragoman_hookspecs import DeviceError
from tests.objects.addresses import NODES, OUT_OF_SERVICE, address_pool, node_object

from .world import PODS, Filtered, until


@pytest.fixture(autouse=True)
def _lost_node(world):
    """Node a has the pool's only address, and a pod that may have it."""
    world.api.create(
        POOLS, address_pool("one", {"cidr": "203.0.113.0/24", "start": "203.0.113.5", "end": "203.0.113.5"})
    )
    lost = world.agent("a")
    lost.assign(*world.schedule("first", "a", pool="one"))
    lost.call("stop")
    spec = {"nodeName": "a", "resourceClaims": [{"name": "net", "resourceClaimName": "unknown"}]}
    world.api.create(PODS, {"metadata": {"name": "old"}, "spec": spec})
    world.controller()
    world.edit(f"{NODES}/a", taints=[{"key": OUT_OF_SERVICE, "effect": "NoExecute"}])
    until(lambda: is_labelled(world), "the controller has seen the taint")


def is_labelled(world):
    (block,) = world.api.list(BLOCKS)
    return SHUT_DOWN_LABEL in block["metadata"]["labels"]


@pytest.mark.variation
@pytest.mark.parametrize("requested", [(), ("203.0.113.5",)])
def test_it_waits_beyond_the_usual_time_and_gets_the_address(world, requested):
    cluster = Filtered(world.api)
    agent = world.agent("b", wait=0.01, cluster=cluster)
    with ThreadPoolExecutor(1) as thread:
        lease = thread.submit(agent.assign, *world.schedule("new", "b", pool="one", requested=requested))
        until(lambda: cluster.count("list", "node-shut-down"), "the usual time is over")
        assert not lease.done()
        world.api.update(f"{PODS}/old/status", world.api.get(f"{PODS}/old") | {"status": {"phase": "Failed"}})
        assert lease.result().assigned.addresses == ("203.0.113.5/24",)


def test_a_node_whose_taint_is_removed_in_time_keeps_the_address(world):
    world.edit(f"{NODES}/a", taints=[])
    until(lambda: not is_labelled(world), "the label is gone")
    with pytest.raises(DeviceError, match="is in use on node a"):
        world.agent("b", wait=0.01).assign(*world.schedule("new", "b", pool="one", requested=("203.0.113.5",)))


@pytest.mark.variation
def test_a_node_whose_taint_is_lifted_before_its_pods_are_gone_loses_its_block_and_its_stable_address(world):
    lost = world.agent("a")
    lost.assign(*world.schedule("db-0", "a"))
    lost.call("stop")
    status = node_object("a", "Unknown")["status"]
    world.api.update(f"{NODES}/a/status", world.api.get(f"{NODES}/a") | {"status": status})
    world.edit(f"{NODES}/a", taints=[])
    assert world.holders() == ["a"]

    for pod in ("old", "db-0"):
        world.api.delete(f"{PODS}/{pod}")
    until(lambda: world.holders() == [None], "the stable address is free")
    until(lambda: "203.0.113.5/32" not in world.cidrs(), "the block is free")
