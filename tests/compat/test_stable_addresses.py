"""A replica keeps its stable address and MAC on the agents of an upgrade and of a rollback."""

import json
import sys

import pytest

from dragoman_testkit import objects
from tests.compat.commits import LAST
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


def link_of_replica(harness):
    (link,) = json.loads(packets.run(harness.node.pods.netns("db-0"), "ip", "-json", "address", "show", "net1"))
    return link["address"], [each["local"] for each in link["addr_info"] if each["scope"] == "global"]


async def start_replica(harness, *sidecars):
    pod = objects.pod("db-0")
    pod["metadata"]["labels"] = {"statefulset.kubernetes.io/pod-name": "db-0"}
    (app,) = pod["spec"]["containers"]
    with_limit = app | {"resources": {"limits": {"deviceclass.resource.kubernetes.io/san": 1}}}
    pod["spec"]["containers"] = [*(app | {"name": name} for name in sidecars), with_limit]
    harness.apply(pod)
    await harness.running("db-0")
    return link_of_replica(harness)


async def recreate_replica(harness, *sidecars):
    harness.delete_pod("db-0")
    await harness.ended("db-0")
    return await start_replica(harness, *sidecars)


async def switch_to(harness, python):
    await harness.agent.terminate()
    harness.agent.python = python
    await harness.start()


@each_release(LAST)
async def test_a_replica_keeps_its_address_through_an_upgrade_an_edit_and_their_rollback(released_python, release):
    async with make_site() as site:
        harness = site.harness
        harness.agent.python = released_python
        await harness.start()
        parameters = {"podIfName": "net1", "addressFrom": {"pool": "san"}}
        harness.apply(POOL, objects.device_class("san", objects.manager_is("macvlan"), parameters))
        first = await start_replica(harness)

        await switch_to(harness, sys.executable)
        assert await recreate_replica(harness, "metrics") == first

        await switch_to(harness, released_python)
        assert link_of_replica(harness) == first
        assert await recreate_replica(harness) == first

        await switch_to(harness, sys.executable)
        assert await recreate_replica(harness, "metrics", "proxy") == first
