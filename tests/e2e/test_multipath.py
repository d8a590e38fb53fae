"""Two pods take the links of one multipath route, and the agent is killed between the steps."""

import pytest

from tests.support.iproute import ip

pytestmark = pytest.mark.variation


async def test_the_route_is_whole_after_the_first_link_taken_returns_first(make_harness):
    harness = await make_harness(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["eth1", "eth2"]}]}})
    for n in (1, 2):
        ip(f"""
            link add eth{n} up type veth peer name port{n}
            link set port{n} up
            address add 10.0.{n}.2/24 dev eth{n}
        """)
    ip("route add 198.51.100.0/24 nexthop via 10.0.1.1 weight 2 nexthop via 10.0.2.1 weight 5")
    await harness.start()
    before = ip("route show 198.51.100.0/24")

    async def restart():
        await harness.agent.kill()
        await harness.start()

    for pod, left in (("first", 1), ("second", 0)):
        harness.start_pod(pod)
        await harness.running(pod)
        assert ip("route show 198.51.100.0/24").count("via") == left
        await restart()
    harness.delete_pod("first")
    await harness.ended("first")
    assert ip("route show 198.51.100.0/24").count("via") == 1
    await restart()
    harness.delete_pod("second")
    await harness.ended("second")
    assert ip("route show 198.51.100.0/24") == before
