"""Release 0.1.5 takes over a lease that today's agent got with the pod's name."""

import contextlib

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer, Received, serving
from tests.compat.releases import V0_1_5, each_release
from tests.e2e import objects
from tests.e2e.trial import UPLINK, eventually
from tests.e2e.workplace import workplace
from tests.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.asyncio(loop_scope="session"), pytest.mark.variation]
prepare_environment()


@contextlib.contextmanager
def dhcp_server():
    """Serve from another machine on the node's uplink."""
    with netns.pod() as machine, contextlib.ExitStack() as stack:
        ip(f"link add dhcp link {UPLINK} netns {machine.netns.path} type macvlan mode bridge")
        with machine.entered():
            ip("link set dhcp up", "address add 192.0.2.1/24 dev dhcp")
            server = stack.enter_context(serving("dhcp", Offer(address="192.0.2.50/24", seconds=600)))
        yield server


@each_release(V0_1_5)
async def test_the_release_renews_and_releases_a_lease_with_a_host_name(released_python, release):
    async with workplace() as make:
        trial = await make()
        trial.offer_uplink()
        trial.apply(objects.device_class("named", objects.manager_is("macvlan"), {"dhcpSendHostname": True}))
        await trial.start()
        with dhcp_server() as server:
            trial.start_pod("printer", {"podIfName": "net1", "dhcp": True}, objects.request("net", "named"))
            await trial.running("printer")
            assert {message.host_name for message in server.received} == {"printer"}

            await trial.agent.kill()
            trial.agent = trial.another_agent("released")
            trial.agent.python = released_python
            await trial.start()
            server.change(routes=[("203.0.113.0/24", "192.0.2.7")])
            await eventually(lambda: "203.0.113.0" in str(trial.pod_links("printer")["net1"].routes), "it is renewed")
            assert server.received[-1].host_name is None

            trial.delete_pod("printer")
            await trial.ended("printer")
            await eventually(lambda: Received("RELEASE", "192.0.2.50") in server.received, "it is released")
