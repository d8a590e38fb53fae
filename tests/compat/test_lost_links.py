"""A link that is lost around an upgrade returns to its running pod, with the forwarding that it had."""

import sys

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.compat.commits import V0_1_7, V0_1_8
from tests.compat.releases import create_environment, each_release
from tests.e2e.setups.containers import unlisted_containers
from tests.e2e.trial import UPLINK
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
    name, trial = f"{kind}-{moment}", site.trial
    parameters = {"podIfName": "net1", **({"linkPlugins": {"sourceCheck": {}}} if kind == "raw" else {})}
    if kind == "vpn":
        network = "default/lan" if PARENTS[moment] == UPLINK else "infra/wan"
        site.create(
            pod(name, 0, label="vpn", links={network: "net1"}), securityContext={"capabilities": {"add": ["NET_ADMIN"]}}
        )
        return
    selector = f'device.attributes["{objects.DRIVER}"].parentIfName == "{PARENTS[moment]}"'
    trial.apply(objects.device_class(name, selector))
    trial.start_pod(name, parameters, objects.request("net", name))


def forwarding(trial, name):
    paths = (f"/proc/sys/net/{switch}/forwarding" for switch in SWITCHES)
    return packets.run(trial.node.pods.netns(name), "cat", *paths).split()


def lose(trial, moment, kinds=KINDS):
    for kind in kinds:
        packets.run(trial.node.pods.netns(f"{kind}-{moment}"), "ip", "link", "delete", "net1")


async def switch_to(trial, python, meanwhile=lambda: None):
    await trial.agent.terminate()
    meanwhile()
    trial.agent.python = python
    await trial.start()


async def have_links(trial, *names):
    await eventually(
        lambda: all("net1" in trial.pod_links(name) and trial.guards_of(name) for name in names),
        f"{names} have their links",
    )


def inherit_forwarding(netns, _):
    packets.run(netns, "sh", "-c", "cd /proc/sys/net; echo 1 > ipv4/ip_forward; echo 1 > ipv6/conf/all/forwarding")


async def remove_parent(trial, links_left):
    ip(f"link delete {UPLINK}")

    async def are_detached():
        return len([each for each in await trial.agent.ask("allocations") if each["attachment"]]) == links_left

    await eventually(are_detached, "the agent has detached the links of the missing parent")


@pytest.mark.parametrize("through_0_1_8", [True, pytest.param(False, marks=[pytest.mark.soak, pytest.mark.extended])])
async def test_pods_of_0_1_7_get_their_links_back_although_new_ones_are_refused(through_0_1_8, tmp_path):
    names = [f"{kind}-{moment}" for kind in KINDS for moment in MOMENTS]
    async with make_site(enabled=False) as site:  # as the chart of that release had it
        trial = site.trial
        trial.agent.python = create_environment(V0_1_7, tmp_path / "0.1.7")
        trial.node.runtime.chained_plugin = inherit_forwarding
        site.put(policy("vpn", app("vpn"), networks="lan,infra/wan"))
        await trial.start()
        for name in names:
            start_pod(site, *name.split("-"))
        await trial.running(*names)

        def enable_policy():
            trial.configure(pluginConfigs={"policy": {"nft": str(site.program)}})

        if through_0_1_8:
            await switch_to(trial, create_environment(V0_1_8, tmp_path / "0.1.8"), enable_policy)
        await remove_parent(trial, links_left=6)

        # Only the files of 0.1.8 show that a pod whose containers have exited has had its link.
        with unlisted_containers(trial, *(["vpn-before", "raw-before"] if through_0_1_8 else [])):
            await switch_to(trial, sys.executable, lambda: (lose(trial, "between"), enable_policy()))
            await have_links(trial, *(f"{kind}-between" for kind in KINDS))
        lose(trial, "after")
        kernel.create_uplinks([UPLINK])

        await have_links(trial, *names)
        assert {name: forwarding(trial, name) for name in names} == {name: ["1", "1"] for name in names}


@each_release(V0_1_8)
async def test_links_return_without_forwarding_if_they_had_none_also_after_a_rollback(released_python, release):
    names = [f"router-{moment}" for moment in MOMENTS]
    async with make_site() as site:
        trial = site.trial
        trial.agent.python = released_python
        trial.node.runtime.chained_plugin = inherit_forwarding
        await trial.start()
        for moment in MOMENTS:
            start_pod(site, "router", moment)
        await trial.running(*names)
        as_started = {name: ["0", "1"] for name in names}
        assert {name: forwarding(trial, name) for name in names} == as_started

        await remove_parent(trial, links_left=2)
        await switch_to(trial, sys.executable, lambda: lose(trial, "between", ["router"]))
        await have_links(trial, "router-between")
        lose(trial, "after", ["router"])
        kernel.create_uplinks([UPLINK])
        await have_links(trial, *names)
        assert {name: forwarding(trial, name) for name in names} == as_started

        await remove_parent(trial, links_left=2)
        await switch_to(trial, released_python, lambda: kernel.create_uplinks([UPLINK]))
        await have_links(trial, *names)
        assert "damaged" not in trial.agent.log.read_text()
