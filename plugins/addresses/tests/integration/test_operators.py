"""The replicas of operators, whose owners are no StatefulSets."""

import pytest

from dragoman_addresses.model._reservations import RESERVATIONS
from dragoman_hookspecs import DeviceError
from dragoman_kit.pools.replicas import replica_of

from .fixed import create, end, host, item, start
from .world import OWNER, PODS, Filtered, identity, until

KAFKA = {"apiVersion": "core.strimzi.io/v1beta2", "kind": "StrimziPodSet", "name": "kafka", "uid": "any"}


@pytest.mark.parametrize(
    ("name", "kind", "has_label", "ordinal"),
    [
        ("kafka-3", "StrimziPodSet", False, 3),
        ("kafka-3", "StatefulSet", False, 3),
        ("kafka-24567", "StrimziPodSet", True, 24567),
        ("kafka-24567", "CloneSet", False, None),
        ("kafka-exporter-3", "StrimziPodSet", True, None),
        *(("kafka-3", kind, True, None) for kind in ("ReplicaSet", "DaemonSet", "Job")),
    ],
)
def test_a_replica_is_named_after_its_owner(name, kind, has_label, ordinal):
    labels = {"statefulset.kubernetes.io/pod-name": name} if has_label else {}
    replica = replica_of({"metadata": {"name": name, "labels": labels, "ownerReferences": [KAFKA | {"kind": kind}]}})
    assert (replica.ordinal if replica else None) == ordinal


def test_an_item_for_a_stateful_set_serves_an_operator(world):
    create(world, item("20-21", statefulSet="kafka"))
    assert host(start(world, world.agent("a"), "kafka-1", "a", owner=KAFKA)) == 21


def test_a_stable_address_waits_for_a_pending_replica_and_is_freed_without_one(world):
    agent = world.agent("a")
    old = agent.assign(*world.schedule("kafka-0", "a", owner=KAFKA))
    end(world, agent, old)
    (request,) = world.schedule("kafka-0", "b", owner=KAFKA)

    world.api = Filtered(world.api)
    world.controller(retention_seconds=0)
    until(lambda: world.api.count("get", f"{PODS}/kafka-0") >= 2, "the controller has looked twice")
    new = (other := world.agent("b")).assign(request)
    assert identity(new) == identity(old)

    end(world, other, new)
    world.api.delete(f"{PODS}/kafka-0")
    until(lambda: not world.api.list(RESERVATIONS), "it is freed")


@pytest.mark.parametrize(
    ("owner", "other_set", "is_gone", "gets_it"),
    [
        (KAFKA, "kafka", True, True),
        (KAFKA, "kafka", False, False),
        (KAFKA, "zoo", True, False),
        (OWNER, "db", True, False),
    ],
    ids=["its pod is gone", "its pod is pending", "of another set", "of a StatefulSet"],
)
def test_in_a_full_pool_a_replica_takes_the_address_that_its_operator_has_left(
    world, owner, other_set, is_gone, gets_it
):
    ranges = [{"cidr": "203.0.113.0/30", "end": "203.0.113.1"}, {"cidr": "2001:db8:1::/64", "end": "2001:db8:1::1"}]
    create(world, ranges=ranges, stable=True)
    agent = world.agent("a")
    old = start(world, agent, f"{other_set}-1", "a", owner=owner | {"name": other_set})
    end(world, agent, old)
    if is_gone:
        world.api.delete(f"{PODS}/{other_set}-1")

    if gets_it:
        assert start(world, agent, "kafka-2", "a", owner=owner).assigned.addresses == old.assigned.addresses
    else:
        with pytest.raises(DeviceError, match="is exhausted"):
            start(world, agent, f"{owner['name']}-2", "a", owner=owner)
