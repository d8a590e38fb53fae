"""DHCP on a whole NIC, through the agent. The lab tests it against dnsmasq."""

import contextlib
import json
import sys

import pytest

from dragoman_network.translate import translate
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import serving
from dragoman_testkit.waiting import eventually
from tests.support.iproute import ip

pytestmark = pytest.mark.variation


@contextlib.contextmanager
def switch():
    """Cable ``data0`` and ``data1`` to a bridge with spanning tree and a silent server. Also yield a flap counter."""

    def flaps():
        with namespace.entered():
            return json.loads(ip("link show port0", options=("-json", "-stats", "-stats")))[0]["stats64"]["tx"][
                "carrier_changes"
            ]

    with netns.pod() as namespace, contextlib.ExitStack() as stack:
        ip(*(f"link add data{n} type veth peer name port{n} netns {namespace.netns.path}" for n in range(2)))
        with namespace.entered():
            ip("link add bridge up type bridge stp_state 1 forward_delay 200", "address add 192.0.2.1/24 dev bridge")
            ip(*(f"link set port{n} up master bridge" for n in range(2)))
            server = stack.enter_context(serving("bridge", None))
        yield server, flaps


async def reported(harness, pod):
    """Return the addresses of the link, of the claim's status and of the container's metadata."""
    command = (sys.executable, "-m", "dragoman_metadata.cli", "show", "-o", "json")
    metadata = json.loads(await harness.node.pods.container(pod, "app").exec(*command))["requests"][0]
    views = (harness.claim_of(pod)["status"], metadata)
    return [harness.pod_links(pod)["net1"].addresses, *(view["devices"][0]["networkData"].get("ips") for view in views)]


async def test_a_nic_waits_for_its_lease_without_a_flap_and_every_view_follows_the_lease(make_harness):
    harness = await make_harness()
    with switch() as (server, flaps):
        netdev = {"selectors": [{"ifNames": ["data0", "data1"]}]}
        harness.configure(deviceManagerConfigs={**harness.settings()["deviceManagerConfigs"], "netdev": netdev})
        harness.apply(objects.device_class("nic", objects.manager_is("netdev"), {"reportAs": {"name": "a/lan"}}))
        await harness.start()
        connected, before = (await harness.agent.ask("status"))["nri"]["since"], flaps()

        for pod in ("app", "deleted"):
            harness.start_pod(pod, {"podIfName": "net1", "dhcp": True}, objects.request("net", "nic"))
            await harness.until(
                lambda pod=pod: "no DHCP server answered" in str(harness.events(pod)), "the pod says why"
            )
        assert harness.device_of("app") == "nic-data0"
        harness.start_pod("other")
        await harness.running("other")
        harness.delete_pod("deleted")
        await harness.ended("deleted")
        assert "data1" in harness.host_links()
        assert harness.phase("app") == "Pending"

        server.change(address="192.0.2.50/24")
        await harness.running("app")
        assert flaps() == before + 1
        assert (await harness.agent.ask("status"))["nri"]["since"] == connected

        async def shows(address):
            async def everywhere():
                await harness.until(lambda: address in str(harness.claim_of("app")["status"]), "the status has it")
                return await reported(harness, "app") == [[address]] * 3

            await eventually(everywhere, f"the link, the status and the metadata have {address}")
            quoted = json.dumps(address.partition("/")[0])
            await harness.until(
                lambda: quoted in str(harness.api.get("pods", "app", "default")), "the annotation has it"
            )

        server.change(address="192.0.2.60/24", refuses_others=False)
        await shows("192.0.2.60/24")

        server.change(address="192.0.2.70/24")
        await eventually(lambda: harness.pod_links("app")["net1"].addresses == ["192.0.2.70/24"], "the link has it")
        await harness.agent.kill()
        await harness.agent.start()
        await shows("192.0.2.70/24")
        assert flaps() == before + 1


async def test_the_variable_of_a_network_follows_its_lease_across_restarts_of_the_agent(make_harness):
    harness = await make_harness(defaults=True)
    with switch() as (server, _):
        network = {"metadata": {"name": "lan"}, "spec": {"type": "netdev", "parent": "data0", "dhcp": True}}
        harness.apply(*translate(network, objects.DRIVER).objects)
        await harness.start()
        harness.start_pod("app", None, objects.request("net", "lan"))
        await harness.until(lambda: "no DHCP server answered" in str(harness.events("app")), "the link is in the pod")
        await harness.agent.kill()
        await harness.agent.start()

        server.change(address="192.0.2.50/24")
        await harness.running("app")
        assert "NETWORK_LAN_IPV4=192.0.2.50" in (await harness.node.pods.container("app", "app").exec("env")).split()
        await harness.until(lambda: "lan has 192.0.2.50/24" in str(harness.events("app")), "the event has the address")

        def next_container_gets(variable):
            return any(variable in guard.read_text() for guard in harness.guards_of("app"))

        await harness.agent.kill()
        await harness.agent.start()
        server.change(address="192.0.2.60/24", refuses_others=False)
        await harness.until(lambda: next_container_gets("NETWORK_LAN_IPV4=192.0.2.60"), "the CDI spec has the address")
