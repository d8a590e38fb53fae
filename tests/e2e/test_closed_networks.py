"""A closed Network stays closed to the pods of other namespaces, with the real agent and controller."""

import asyncio
import contextlib

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.setups.networks import network, pod
from tests.policy import vlan_tags
from tests.policy.packets import run
from tests.policy.vlan_tags import ALL, CLOSED, PASSING
from tests.support import forks, kubevirt
from tests.support.iproute import ip

pytestmark = pytest.mark.variation

LAN = {"type": "macvlan", "parent": UPLINK}
RED = LAN | {"vlan": CLOSED}
SECRET = "payroll"


@contextlib.asynccontextmanager
async def node_with_controller(make_harness):
    settings = {"deviceManagerConfigs": {}, "pluginConfigs": {"network": {"graceSeconds": 0.2}}}
    harness = await make_harness(api=ApiServer(extra=EXTRA_KINDS), **settings)
    await harness.start()
    arguments, log = ["controller", "--listen=off"], harness.node.folder / "controller.log"
    controller = await forks.spawn_daemon(harness.agent.python, harness.node.settings_file, arguments, log, {})
    try:
        yield harness
    finally:
        controller.kill()
        await controller.wait()


def edit(harness, name, spec):
    harness.api.update(harness.api.get("networks", name) | {"spec": spec})


async def arrivals(harness, name, link="lan"):
    source, wire = (harness.node.pods.netns(name), link), ("/proc/self/ns/net", f"{UPLINK}-wire")
    return await asyncio.to_thread(vlan_tags.arrivals, source, wire)


async def until_arriving(harness, name, expected, link="lan"):
    async def is_expected():
        return await arrivals(harness, name, link) == expected

    await eventually(is_expected, f"{len(expected)} frames of {name} arrive", pause=0.5)


async def test_an_untagged_pod_sends_no_tag_of_a_vlan_while_that_is_closed(make_harness):
    admin, guest, labelled = pod("admin", "lan"), pod("guest", "lan"), pod("labelled", "lan")
    admin["spec"]["containers"][0]["securityContext"] = {"capabilities": {"add": ["NET_ADMIN"]}}
    instance = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "vm", "uid": "1"}
    guest["metadata"]["ownerReferences"] = [instance]
    guest["metadata"]["labels"] = labelled["metadata"]["labels"] = {"kubevirt.io": "virt-launcher"}

    async with node_with_controller(make_harness) as harness:
        harness.apply(network("lan", **LAN), network("red", **RED), pod("early", "lan"))
        await harness.running("early")
        assert await arrivals(harness, "early") == ALL
        edit(harness, "red", RED | {"namespaces": ["red"]})
        await until_arriving(harness, "early", PASSING)

        harness.apply(admin, guest, labelled)
        await harness.running("admin", "guest", "labelled")
        assert await arrivals(harness, "admin") == ALL
        assert [await arrivals(harness, name) for name in ("guest", "labelled")] == [PASSING, PASSING]
        taken = await asyncio.to_thread(kubevirt.take_link, kubevirt.Namespace(harness.node.pods.netns("guest")), "lan")
        await until_arriving(harness, "guest", ALL, taken.port)

        run(harness.node.pods.netns("early"), "ip", "link", "delete", "lan")
        await harness.until(lambda: harness.events("early", "DeviceLost"), "the link is lost")
        await harness.until(lambda: harness.guards_of("early") and harness.pod_links("early"), "the link is back")
        assert await arrivals(harness, "early") == PASSING

        await harness.agent.kill()
        assert await arrivals(harness, "early") == PASSING
        edit(harness, "red", RED)
        await harness.start()
        await until_arriving(harness, "early", ALL)
        assert (await harness.agent.ask("status"))["problems"] == []


@pytest.mark.extended
async def test_a_port_of_a_bridge_sends_no_tag_of_a_closed_vlan_on_that_bridge(make_harness):
    async with node_with_controller(make_harness) as harness:
        ip("link add br1 up type bridge", f"link set {UPLINK} master br1")
        harness.apply(network("red", **RED | {"parent": "br1"}, namespaces=["red"]))
        harness.apply(network("lan", type="bridge", parent="br1"), pod("web", "lan"))
        await harness.running("web")
        await until_arriving(harness, "web", PASSING)


@pytest.mark.parametrize(
    "closed",
    [
        {"namespaces": [SECRET], "mtu": -1},
        pytest.param({"namespaceSelector": {"matchLabels": {SECRET: "yes"}}}, marks=pytest.mark.extended),
    ],
    ids=["by an invalid edit", "by a selector"],
)
async def test_a_named_claim_passes_to_no_further_pod_once_the_network_is_closed(make_harness, closed):
    async with node_with_controller(make_harness) as harness:
        harness.apply(network("lan", **LAN), objects.claim("nic", objects.devices([objects.request("net", "lan")])))
        harness.apply(objects.pod("first", claims={"nic": "nic"}))
        await harness.running("first")
        harness.apply(objects.pod("second", claims={"nic": "nic"}))
        await harness.until(lambda: harness.events("second", "DeviceNotAttached"), "the second pod waits")

        edit(harness, "lan", LAN | closed)
        for plural in ("configfragments", "deviceclasses"):
            await harness.until(lambda plural=plural: SECRET in str(harness.api.list(plural)), f"{plural} are closed")
        harness.apply(pod("new", "lan"))
        await harness.until(lambda: "namespace default" in str(harness.events("new")), "a new claim is refused")
        harness.delete_pod("first")
        await harness.until(lambda: "may not use lan" in str(harness.events("second")), "the second pod is refused")
        assert (harness.phase("second"), harness.pod_links("second")) == ("Pending", {})
        assert SECRET not in str([harness.api.list("events"), harness.api.list("pods")])

        harness.api.delete("networks", "lan")
        await harness.running("second")


async def test_a_named_claim_passes_to_no_further_pod_once_its_hand_written_class_is_closed(make_harness):
    harness = await make_harness()
    await harness.start()
    own = objects.device_class("own", objects.manager_is("dummy"), {"namespaces": ["default"]})
    harness.apply(own, objects.claim("nic", objects.devices([objects.request("net", "own")])))
    harness.apply(objects.pod("first", claims={"nic": "nic"}))
    await harness.running("first")
    harness.apply(objects.pod("second", claims={"nic": "nic"}))
    await harness.until(lambda: harness.events("second", "DeviceNotAttached"), "the second pod waits")

    closed = objects.device_class("own", objects.manager_is("dummy"), {"namespaces": [SECRET]})
    harness.api.update(harness.api.get("deviceclasses", "own") | {"spec": closed["spec"]})
    harness.delete_pod("first")
    await harness.until(lambda: "may not use own" in str(harness.events("second")), "the second pod is refused")
    assert (harness.phase("second"), harness.pod_links("second")) == ("Pending", {})

    harness.api.delete("deviceclasses", "own")
    await harness.running("second")
