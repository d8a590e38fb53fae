"""A replica keeps its stable address and MAC on the agents of an upgrade and of a rollback."""

import json
import sys

import pytest

from dragoman_testkit import objects
from tests.compat.commits import V0_1_8
from tests.compat.releases import each_release
from tests.policy import packets
from tests.policy.sites import make_site

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]

POOL = {
    "apiVersion": "dragoman.dev/v1alpha1",
    "kind": "AddressPool",
    "metadata": {"name": "san"},
    "spec": {"ranges": [{"cidr": "203.0.113.0/24"}], "stable": True},
}


def link_of_replica(trial):
    (link,) = json.loads(packets.run(trial.node.pods.netns("db-0"), "ip", "-json", "address", "show", "net1"))
    return link["address"], [each["local"] for each in link["addr_info"] if each["scope"] == "global"]


async def start_replica(trial, *sidecars):
    pod = objects.pod("db-0")
    pod["metadata"]["labels"] = {"statefulset.kubernetes.io/pod-name": "db-0"}
    (app,) = pod["spec"]["containers"]
    with_limit = app | {"resources": {"limits": {"deviceclass.resource.kubernetes.io/san": 1}}}
    pod["spec"]["containers"] = [*(app | {"name": name} for name in sidecars), with_limit]
    trial.apply(pod)
    await trial.running("db-0")
    return link_of_replica(trial)


async def recreate_replica(trial, *sidecars):
    trial.delete_pod("db-0")
    await trial.ended("db-0")
    return await start_replica(trial, *sidecars)


async def switch_to(trial, python):
    await trial.agent.terminate()
    trial.agent.python = python
    await trial.start()


@each_release(V0_1_8)
async def test_a_replica_keeps_its_address_through_an_upgrade_an_edit_and_their_rollback(released_python, release):
    async with make_site() as site:
        trial = site.trial
        trial.agent.python = released_python
        await trial.start()
        parameters = {"podIfName": "net1", "addressFrom": {"pool": "san"}}
        trial.apply(POOL, objects.device_class("san", objects.manager_is("macvlan"), parameters))
        first = await start_replica(trial)

        await switch_to(trial, sys.executable)
        assert await recreate_replica(trial, "metrics") == first

        await switch_to(trial, released_python)
        assert link_of_replica(trial) == first
        assert await recreate_replica(trial) == first

        await switch_to(trial, sys.executable)
        assert await recreate_replica(trial, "metrics", "proxy") == first
