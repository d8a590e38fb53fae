"""A link that is lost around an upgrade returns to its running pod, with the forwarding that it had."""

import sys

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.compat.commits import LAST, V0_1_7, V0_1_8
from tests.compat.releases import create_environment, each_release
from tests.e2e.harness import UPLINK
from tests.e2e.setups.containers import unlisted_containers
from tests.policy import packets
from tests.policy.sites import app, make_site, pod, policy
from tests.support.iproute import ip

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]

MOMENTS = ("before", "between", "after")
"""When a link is lost: under the old agent, while none runs, or under the new one."""
KINDS = ("vpn", "raw", "router")
PARENTS = {"before": UPLINK, "between": "uplink1", "after": "uplink1"}
SWITCHES = ("ipv4/conf/net1", "ipv6/conf/all")


def start_pod(site, kind, moment):
    """Create a pod whose class is no Multus definition's, which would always keep its forwarding."""
    name, harness = f"{kind}-{moment}", site.harness
    parameters = {"podIfName": "net1", **({"linkPlugins": {"sourceCheck": {}}} if kind == "raw" else {})}
    if kind == "vpn":
        network = "default/lan" if PARENTS[moment] == UPLINK else "infra/wan"
        site.create(
            pod(name, 0, label="vpn", links={network: "net1"}), securityContext={"capabilities": {"add": ["NET_ADMIN"]}}
        )
        return
    selector = f'device.attributes["{objects.DRIVER}"].parentIfName == "{PARENTS[moment]}"'
    harness.apply(objects.device_class(name, selector))
    harness.start_pod(name, parameters, objects.request("net", name))


def forwarding(harness, name):
    paths = (f"/proc/sys/net/{switch}/forwarding" for switch in SWITCHES)
    return packets.run(harness.node.pods.netns(name), "cat", *paths).split()


def lose(harness, moment, kinds=KINDS):
    for kind in kinds:
        packets.run(harness.node.pods.netns(f"{kind}-{moment}"), "ip", "link", "delete", "net1")


async def switch_to(harness, python, meanwhile=lambda: None):
    await harness.agent.terminate()
    meanwhile()
    harness.agent.python = python
    await harness.start()


async def have_links(harness, *names):
    await eventually(
        lambda: all("net1" in harness.pod_links(name) and harness.guards_of(name) for name in names),
        f"{names} have their links",
    )


def inherit_forwarding(netns, _):
    packets.run(netns, "sh", "-c", "cd /proc/sys/net; echo 1 > ipv4/ip_forward; echo 1 > ipv6/conf/all/forwarding")


async def remove_parent(harness, links_left):
    ip(f"link delete {UPLINK}")

    async def are_detached():
        return len([each for each in await harness.agent.ask("allocations") if each["attachment"]]) == links_left

    await eventually(are_detached, "the agent has detached the links of the missing parent")


@pytest.mark.soak
@pytest.mark.extended
@pytest.mark.parametrize("through_0_1_8", [True, False])
async def test_pods_of_0_1_7_get_their_links_back_although_new_ones_are_refused(through_0_1_8, tmp_path):
    names = [f"{kind}-{moment}" for kind in KINDS for moment in MOMENTS]
    async with make_site(enabled=False) as site:  # as the chart of that release had it
        harness = site.harness
        harness.agent.python = create_environment(V0_1_7, tmp_path / "0.1.7")
        harness.node.runtime.chained_plugin = inherit_forwarding
        site.put(policy("vpn", app("vpn"), networks="lan,infra/wan"))
        await harness.start()
        for name in names:
            start_pod(site, *name.split("-"))
        await harness.running(*names)

        def enable_policy():
            harness.configure(pluginConfigs={"policy": {"nft": str(site.program)}})

        if through_0_1_8:
            await switch_to(harness, create_environment(V0_1_8, tmp_path / "0.1.8"), enable_policy)
        await remove_parent(harness, links_left=6)

        # Only the files of 0.1.8 show that a pod whose containers have exited has had its link.
        with unlisted_containers(harness, *(["vpn-before", "raw-before"] if through_0_1_8 else [])):
            await switch_to(harness, sys.executable, lambda: (lose(harness, "between"), enable_policy()))
            await have_links(harness, *(f"{kind}-between" for kind in KINDS))
        lose(harness, "after")
        kernel.create_uplinks([UPLINK])

        await have_links(harness, *names)
        assert {name: forwarding(harness, name) for name in names} == {name: ["1", "1"] for name in names}


@each_release(LAST)
async def test_links_return_without_forwarding_if_they_had_none_also_after_a_rollback(released_python, release):
    names = [f"router-{moment}" for moment in MOMENTS]
    async with make_site() as site:
        harness = site.harness
        harness.agent.python = released_python
        harness.node.runtime.chained_plugin = inherit_forwarding
        await harness.start()
        for moment in MOMENTS:
            start_pod(site, "router", moment)
        await harness.running(*names)
        as_started = {name: ["0", "0"] for name in names}
        assert {name: forwarding(harness, name) for name in names} == as_started

        await remove_parent(harness, links_left=2)
        await switch_to(harness, sys.executable, lambda: lose(harness, "between", ["router"]))
        await have_links(harness, "router-between")
        lose(harness, "after", ["router"])
        kernel.create_uplinks([UPLINK])
        await have_links(harness, *names)
        assert {name: forwarding(harness, name) for name in names} == as_started

        await remove_parent(harness, links_left=2)
        await switch_to(harness, released_python, lambda: kernel.create_uplinks([UPLINK]))
        await have_links(harness, *names)
        assert "damaged" not in harness.agent.log.read_text()
