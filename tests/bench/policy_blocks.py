"""What policies with 450 blocks each cost: ``pytest --user-namespace -s tests/bench/policy_blocks.py``."""

import sys

import pytest

from dragoman_testkit.waiting import eventually
from tests.bench.figures import Figure, write_table
from tests.bench.process import cpu_seconds, memory
from tests.policy import blocks, packets
from tests.policy.sites import flows, make_site, pod, policy


@pytest.mark.nftables
@pytest.mark.timeout(1200)
@pytest.mark.parametrize("distinct", [False, True], ids=["same blocks", "different blocks"])
@pytest.mark.parametrize("policies", [48, 485])
async def test_scale(policies, distinct):
    def is_open(host, port):
        flow = flows(blocks.LISTED, host, port)[0]
        return packets.probe(site.namespaces, [flow], {flow})[flow] == packets.OPEN

    def record(name):
        used.append(cpu_seconds(site.harness.agent.pid, children=True))
        figures.append(Figure(key=name, name=f"CPU for {name}", value=used[-1] - used[-2], unit="s"))

    async with make_site() as site:
        site.harness.agent.forked = False
        for each in blocks.zones(policies, distinct=distinct):
            site.put(each)
        await site.harness.start()
        used, figures = [cpu_seconds(site.harness.agent.pid, children=True)], []
        for host, name in ((10, "first"), (11, "second")):
            site.create(pod(name, host))
            await eventually(lambda n=name: site.harness.phase(n) == "Running", "the pod runs", 300)
            record(f"the {name} pod")
            assert (is_open(host, 22), is_open(host, 80)) == (True, False)
        site.put(policy("web", {"podSelector": {}, "ingress": [{"ports": [{"port": 80}]}]}))
        await eventually(lambda: is_open(10, 80) and is_open(11, 80), "a further policy applies", 300)
        record("one more policy")
        figures.append(Figure(key="rss", name="RSS", value=memory(site.harness.agent.pid).rss, unit="MB"))
        sys.stdout.write(f"\n{policies} policies\n")
        write_table(sys.stdout, figures)
