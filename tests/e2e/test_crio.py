"""What CRI-O does differently: it removes a namespace before the stop event, and reports a path for the host's."""

import contextlib

import pytest

from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, Received, serving
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.support.iproute import ip

pytestmark = pytest.mark.variation


async def test_a_host_network_pod_changes_nothing_on_the_node(harness):
    harness.node.runtime.crio_order = True
    parameters = {"podIfName": "net1", "addresses": ["198.51.100.7/24"], "routes": [{"destination": "203.0.113.0/24"}]}
    harness.apply(
        objects.template("hosted", objects.devices([objects.request()], [objects.config(parameters)])),
        objects.pod("hosted", templates={"nic": "hosted"}, host_network=True),
        objects.pod("plain", host_network=True),
    )
    await harness.running("plain")
    await harness.until(lambda: bool(harness.waits("hosted")) or harness.phase("hosted") == "Running", "it was tried")
    assert "net1" not in harness.host_links()
    assert harness.phase("hosted") == "Pending"
    await harness.until(
        lambda: "hostNetwork" in str(harness.events("hosted", "DeviceNotAttached")), "an event says why"
    )
    assert ip("address show to 198.51.100.0/24", "route show 203.0.113.0/24") == ""


async def end_in_crios_order(harness):
    harness.node.runtime.crio_order = True
    harness.delete_pod("app")
    await harness.ended("app")


async def restart_the_agent_first(harness):
    await harness.agent.kill()
    await harness.agent.start()
    await end_in_crios_order(harness)


async def lose_the_event(harness):
    await harness.node.runtime.kill_sandbox(harness.node.pods.sandbox("app"))
    await eventually(lambda: "data0" in harness.host_links(), "the agent notices that the namespace has no path")
    await end_in_crios_order(harness)


async def test_a_borrowed_virtual_link_returns_and_its_lease_is_released(make_harness):
    harness = await make_harness()
    with netns.pod() as switch:
        ip(f"link add data0 type veth peer name port0 netns {switch.netns.path}")
        (mac,) = (link.mac for link in kernel.links() if link.name == "data0")
        netdev = {"selectors": [{"ifNames": ["data0"]}]}
        harness.configure(deviceManagerConfigs={"netdev": netdev})
        await harness.start()
        for end in (end_in_crios_order, restart_the_agent_first, lose_the_event):
            await lend(harness, switch, end)
            assert [link.mac for link in kernel.links() if link.name == "data0"] == [mac], end


async def lend(harness, switch, end):
    with contextlib.ExitStack() as stack:
        with switch.entered():
            ip("link set port0 up", "address replace 192.0.2.1/24 dev port0")
            server = stack.enter_context(serving("port0", Offer()))
        harness.start_pod("app", {"podIfName": "net1", "dhcp": True})
        await harness.running("app")
        await end(harness)
        await eventually(lambda: Received("RELEASE", "192.0.2.50") in server.received, f"a release: {end}", 20)
    harness.api.delete("resourceclaimtemplates", "app", "default")
