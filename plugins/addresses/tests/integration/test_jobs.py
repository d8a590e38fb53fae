"""Jobs and ownerless pods that match the item of a workload."""

import pytest

from dragoman_addresses.model._matching import LAST_USE
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model._workloads import Workload, workload_of
from dragoman_hookspecs import DeviceError

from .fixed import LAN, create, end, host, item, schedule, start
from .world import OWNER, PODS, Filtered, until

REVISION = {"pod-template-hash": "5d4f6b7c8d"}
HUB = {"app": "hub"} | REVISION
REPLICA_SET = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "hub-5d4f6b7c8d", "uid": "any"}
JOB = {"apiVersion": "batch/v1", "kind": "Job", "name": "backup", "uid": "any"}


def reservation(world):
    (body,) = world.api.list(RESERVATIONS)
    return Reservation(body)


def has_record(world):
    return LAST_USE in (reservation(world).body["metadata"].get("annotations") or {})


@pytest.mark.parametrize(
    ("name", "labels", "expected"),
    [
        ("hub-5d4f6b7c8d-x7k2p", HUB, Workload("Deployment", "hub")),
        ("hub-5d4f6b7c8d-debug", HUB, None),
        ("hub-5d4f6b7c8d-x7k2p-copy", HUB, None),
        ("agent-x7k2p", {"pod-template-generation": "1"}, Workload("DaemonSet", "agent")),
        ("agent-x7k2p", {}, None),
    ],
)
def test_a_restored_pod_belongs_to_its_workload_and_a_copy_does_not(name, labels, expected):
    assert workload_of(Pod(name=name, labels=labels)) == expected


@pytest.mark.parametrize(("name", "owner"), [("hub-a", REPLICA_SET), ("db-0", OWNER)])
def test_they_use_the_range_while_the_workload_runs_and_while_its_pod_is_replaced(world, name, owner):
    create(world, item(50))
    agent = world.agent("a")
    hub = start(world, agent, name, "a", HUB, owner=owner)
    assert host(start(world, agent, "backup-a", "a", owner=JOB)) >= 200
    (event,) = until(lambda: world.api.list("/api/v1/namespaces/shop/events"), "the Job's pod has an event")
    assert (event["involvedObject"]["name"], "203.0.113.50 is kept for" in event["message"]) == ("backup-a", True)

    end(world, agent, hub)
    world.api.delete(f"{PODS}/{name}")
    assert host(start(world, agent, "debug", "a")) >= 200
    assert host(start(world, agent, name, "a", HUB, owner=owner)) == 50


def test_the_jobs_of_a_cron_job_take_turns(world):
    create(world, item(50))
    agent = world.agent("a")
    first = start(world, agent, "backup-a", "a", owner=JOB)
    (request,) = schedule(world, "backup-b", "a", owner=JOB)
    with pytest.raises(DeviceError, match="is in use by pod"):
        agent.assign(request)

    end(world, agent, first)
    assert (host(first), host(agent.assign(request))) == (50, 50)


@pytest.mark.parametrize(
    ("hub_labels", "selector"),
    [({}, {"role": "backup"}), ({"job-name": "backup"}, {"job-name": "backup"})],
    ids=["the workload no longer matches", "the item names a Job"],
)
def test_a_job_gets_an_address_that_is_meant_for_it(world, hub_labels, selector):
    create(world, item(50))
    agent = world.agent("a")
    end(world, agent, start(world, agent, "hub-a", "a", HUB | hub_labels, owner=REPLICA_SET))
    world.edit(LAN, fixed=[item(50, podLabels=selector)])

    assert host(start(world, agent, "backup-a", "a", selector, owner=JOB)) == 50


def test_the_holder_counts_if_an_older_agent_has_left_no_record(world):
    create(world, item(50))
    agent = world.agent("a")
    start(world, agent, "hub-a", "a", HUB, owner=REPLICA_SET)
    reservation(world).with_annotation(LAST_USE, "").write(world.api)
    assert host(start(world, agent, "backup-a", "a", owner=JOB)) >= 200

    world.controller()
    until(lambda: has_record(world), "the controller has recorded the holder")


@pytest.mark.parametrize("is_relabelled", [False, True])
def test_the_address_is_kept_until_the_workload_has_no_matching_pod(world, is_relabelled):
    create(world, item(50))
    agent = world.agent("a")
    end(world, agent, start(world, agent, "hub-a", "a", HUB, owner=REPLICA_SET))
    world.api = Filtered(world.api)
    if is_relabelled:
        schedule(world, "hub-a", "a", REVISION, owner=REPLICA_SET)
        world.controller()
    else:
        world.controller(retention_seconds=0)
        until(lambda: world.api.count("watch", PODS), "the controller follows the pods")
        assert has_record(world)
        world.api.delete(f"{PODS}/hub-a")

    until(lambda: not has_record(world), "the record is removed")
    assert [world.api.count(verb, PODS) for verb in ("list", "watch")] == [0, 1]
    assert host(start(world, agent, "backup-a", "a", owner=JOB)) == 50
