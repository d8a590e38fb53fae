"""Release 0.1.6, whose node links never forward, leaves a pod with node access to today's agent."""

from pathlib import Path

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_kit import netns
from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.compat.commits import V0_1_6
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.netfilter import nft, source_seen
from tests.e2e.workplace import workplace
from tests.support.iproute import ip

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
    pytest.mark.nftables,
]
prepare_environment()


@each_release(V0_1_6)
async def test_the_link_gets_its_rules_and_forwards_replies(released_python, release):
    def state():
        (forwarding,) = Path("/proc/sys/net/ipv4/conf").glob("drgnode*/forwarding")
        return forwarding.read_text().strip(), "drop" in nft("list ruleset")

    async def start(name, python=None):
        harness.agent = harness.another_agent(name)
        harness.agent.python = python or harness.agent.python
        await harness.start()

    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        ip(f"address add 192.0.2.100/24 dev {UPLINK}")
        nft("table ip cluster { chain out { type nat hook postrouting priority 100; oif != lo masquerade; }; }")
        source_seen(netns.own(), netns.own(), "192.0.2.100")  # From now on, the node tracks connections.
        access = {"linkPlugins": {"nodeAccess": {"enabled": True}}, "addresses": ["192.0.2.5/24"]}
        harness.apply(objects.device_class("reached", objects.manager_is("macvlan"), access))
        await start("before", released_python)
        harness.start_pod("app", request=objects.request("net", "reached"))
        await harness.running("app")
        pod = str(harness.node.pods.netns("app"))
        assert source_seen(netns.own(), pod, "192.0.2.5") == "192.0.2.100"
        assert state() == ("0", False)

        await harness.agent.kill()
        await start("today")
        await eventually(lambda: state() == ("1", True), "the link forwards replies")
        assert harness.events("app", "DeviceDrifted") == []
        assert source_seen(netns.own(), pod, "192.0.2.5") == "192.0.2.100"
