"""Fixed addresses, a DaemonSet's addresses, groups and versions that a release stored hold under today's controller."""

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.controller import controller, restore_networks
from tests.compat.recorders import KINDS
from tests.compat.recorders.network_recipes import NETWORKS, PODS, furnish, pod
from tests.compat.releases import create_environment
from tests.compat.stored import NETWORK_RECIPES, records, restore, with_either_agent
from tests.e2e.workplace import workplace

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]
KEPT = ("StatefulSet", "DaemonSet", "ConfigFragment", "AddressPool", "AddressReservation")
SUPERSEDED = "dragoman.dev/superseded-classes"


def ready_networks(networks):
    return {
        body["metadata"]["name"]
        for body in networks
        for condition in body["status"]["conditions"]
        if (condition["type"], condition["status"]) == ("Ready", "True")
    }


@with_either_agent(NETWORK_RECIPES)
async def test_recreated_pods_get_their_addresses_and_the_same_networks_are_ready(stored, agent, tmp_path):
    async with workplace() as make:
        harness = await make(api=ApiServer(extra=KINDS))
        if agent == "released":
            harness.agent.python = create_environment(stored.commit.partition("/")[0], tmp_path)
        furnish(harness)
        classes = [body for body in stored.all("DeviceClass") if body["metadata"]["name"] in NETWORKS]
        restore(harness.api, *classes, *(body for kind in KEPT for body in stored.all(kind)))
        await harness.start()

        restore_networks(harness.api, stored)
        async with controller(harness):
            harness.apply(*map(pod, PODS))
            await harness.running(*PODS)
            ready = ready_networks(stored.all("Network"))
            await harness.until(lambda: ready_networks(harness.api.list("networks")) == ready, f"{ready} are ready")
            await harness.until(
                lambda: "shared-vlans" not in str(harness.api.get("deviceclasses", "rival")["spec"]),
                "the Network that the node refuses has a device of its own",
            )

        for name in ("hub", "db-1", "agent"):
            was, link = records(stored.node)[name].attached, harness.pod_links(name)[PODS[name]]
            assert (link.mac, set(was.ips) - set(link.addresses)) == (was.mac, set())
        assert any(address.startswith("198.18.5.") for address in harness.pod_links("racked")["fabric"].addresses)
        assert list(harness.pod_links("chart")) == ["backup"]
        superseded = stored.one("AddressPool", "moved")["metadata"]["annotations"][SUPERSEDED]
        assert harness.api.get("addresspools", "moved")["metadata"]["annotations"][SUPERSEDED] == superseded
