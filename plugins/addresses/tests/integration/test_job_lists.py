"""Jobs that share a list of fixed addresses with a workload, or whose item fails over."""

import pytest

from dragoman_hookspecs import AddressRole, DeviceError
from dragoman_kit.annotations import PoolRecord, with_record

from .fixed import LAN, create, end, host, item, schedule, start

HUB = {"app": "hub", "pod-template-hash": "aaa"}
REPLICA_SET = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "hub-aaa", "uid": "any"}
JOB = {"apiVersion": "batch/v1", "kind": "Job", "name": "backup", "uid": "any"}


def test_a_job_takes_an_address_that_no_workload_had_and_waits_for_it(world):
    create(world, item("50-51"))
    agent = world.agent("a")
    hub = start(world, agent, "hub-a", "a", HUB, owner=REPLICA_SET)
    end(world, agent, hub)
    first = start(world, agent, "backup-a", "a", owner=JOB)
    assert {host(hub), host(first)} == {50, 51}

    (request,) = schedule(world, "backup-b", "a", owner=JOB)
    with pytest.raises(DeviceError, match="is in use by pod shop/backup-a"):
        agent.assign(request)
    end(world, agent, first)
    assert host(agent.assign(request)) == host(first)


def test_a_workload_returns_to_its_own_address_and_so_leaves_the_others_to_jobs(world):
    create(world, item("50-55"))
    agent = world.agent("a")
    hub = start(world, agent, "hub-a", "a", HUB, owner=REPLICA_SET)
    for job in [start(world, agent, f"backup-{letter}", "a", owner=JOB) for letter in "abcde"]:
        end(world, agent, job)

    first = host(hub)
    for name in ("hub-b", "hub-c"):
        end(world, agent, hub)
        hub = start(world, agent, name, "a", HUB, owner=REPLICA_SET)
        assert host(hub) == first


def test_a_job_waits_for_an_address_that_fails_over_and_gets_no_role(world):
    create(world, item(50))
    world.api.update(LAN, with_record(world.api.get(LAN), PoolRecord(failover_seconds=3)))
    agent = world.agent("a")
    assert start(world, agent, "backup-a", "a", owner=JOB).assigned.role is None

    with pytest.raises(DeviceError, match="it cannot stand by, because it belongs to a Job"):
        start(world, agent, "backup-b", "a", owner=JOB)
    assert start(world, agent, "hub-a", "a", HUB, owner=REPLICA_SET).assigned.role is AddressRole.STANDBY
