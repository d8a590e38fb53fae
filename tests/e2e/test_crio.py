"""What CRI-O does differently: it removes a namespace before the stop event, and reports a path for the host's."""

import contextlib

import pytest

from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, Received, serving
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.support.iproute import ip

pytestmark = pytest.mark.variation


async def test_a_host_network_pod_changes_nothing_on_the_node(trial):
    trial.node.runtime.crio_order = True
    parameters = {"podIfName": "net1", "addresses": ["198.51.100.7/24"], "routes": [{"destination": "203.0.113.0/24"}]}
    trial.apply(
        objects.template("hosted", objects.devices([objects.request()], [objects.config(parameters)])),
        objects.pod("hosted", templates={"nic": "hosted"}, host_network=True),
        objects.pod("plain", host_network=True),
    )
    await trial.running("plain")
    await trial.until(lambda: bool(trial.waits("hosted")) or trial.phase("hosted") == "Running", "it was tried")
    assert "net1" not in trial.host_links()
    assert trial.phase("hosted") == "Pending"
    await trial.until(lambda: "hostNetwork" in str(trial.events("hosted", "DeviceNotAttached")), "an event says why")
    assert ip("address show to 198.51.100.0/24", "route show 203.0.113.0/24") == ""


async def end_in_crios_order(trial):
    trial.node.runtime.crio_order = True
    trial.delete_pod("app")
    await trial.ended("app")


async def restart_the_agent_first(trial):
    await trial.agent.kill()
    await trial.agent.start()
    await end_in_crios_order(trial)


async def lose_the_event(trial):
    await trial.node.runtime.kill_sandbox(trial.node.pods.sandbox("app"))
    await eventually(lambda: "data0" in trial.host_links(), "the agent notices that the namespace has no path")
    await end_in_crios_order(trial)


async def test_a_borrowed_virtual_link_returns_and_its_lease_is_released(make_trial):
    trial = await make_trial()
    with netns.pod() as switch:
        ip(f"link add data0 type veth peer name port0 netns {switch.netns.path}")
        (mac,) = (link.mac for link in kernel.links() if link.name == "data0")
        netdev = {"selectors": [{"ifNames": ["data0"]}]}
        trial.configure(deviceManagerConfigs={"netdev": netdev})
        await trial.start()
        for end in (end_in_crios_order, restart_the_agent_first, lose_the_event):
            await lend(trial, switch, end)
            assert [link.mac for link in kernel.links() if link.name == "data0"] == [mac], end


async def lend(trial, switch, end):
    with contextlib.ExitStack() as stack:
        with switch.entered():
            ip("link set port0 up", "address replace 192.0.2.1/24 dev port0")
            server = stack.enter_context(serving("port0", Offer()))
        trial.start_pod("app", {"podIfName": "net1", "dhcp": True})
        await trial.running("app")
        await end(trial)
        await eventually(lambda: Received("RELEASE", "192.0.2.50") in server.received, f"a release: {end}", 20)
    trial.api.delete("resourceclaimtemplates", "app", "default")
