"""Network policy on a kernel that has only the essential options, and an upgrade that would lose it."""

import uuid

import pytest

from dragoman_testkit.waiting import eventually
from tests.e2e.upgrading import NewAgent, handovers, readiness
from tests.policy.kernels import OPTIONAL, install_nft
from tests.policy.sites import flows, make_site, pod, policy

pytestmark = [pytest.mark.nftables, pytest.mark.variation]

OUTSIDE, EARLY, LATE = 1, 10, 20


def only_port(port):
    return policy("all", {"podSelector": {}, "ingress": [{"ports": [{"port": port}]}]})


async def test_a_small_kernel_enforces_policies_and_an_agent_that_cannot_does_not_take_over():
    async def names_each_option():
        problems = str((await site.harness.agent.ask("overview"))["problems"])
        return all(f"lacks CONFIG_{option}" in problems for option in OPTIONAL)

    async def new_agent_is_ready():
        return (await readiness(new.uid))[0]

    async with make_site() as site:
        install_nft(site.program, *OPTIONAL)
        site.harness.configure(podUid=str(uuid.uuid4()))
        await site.harness.start()
        await site.start(pod("early", EARLY))
        await site.expect(allowed=flows(OUTSIDE, EARLY, 81))
        site.put(only_port(80))
        await site.expect(allowed=flows(OUTSIDE, EARLY, 80), forbidden=flows(OUTSIDE, EARLY, 81))

        program = site.program.with_name("new-nft")
        new = NewAgent(site.harness, pluginConfigs={"policy": {"nft": install_nft(program, "NFT_CT")}})
        await new.waits("cannot load the rules that running pods have", "CONFIG_NFT_CT")
        await site.start(pod("late", LATE))
        await site.expect(allowed=flows(OUTSIDE, LATE, 80), forbidden=flows(OUTSIDE, LATE, 81), now=True)
        await eventually(names_each_option, "the node reports what is lost")
        assert handovers(site.harness.agent) == 0

        install_nft(program, *OPTIONAL)
        await eventually(new_agent_is_ready, "the new agent takes over")
        site.put(only_port(81))
        await site.expect(allowed=flows(OUTSIDE, LATE, 81), forbidden=flows(OUTSIDE, LATE, 80))
        assert site.harness.events("early", "DeviceDrifted") == []
