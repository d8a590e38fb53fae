"""The address controller and a real agent move a fixed address, while a machine on the LAN asks who answers."""

import asyncio
import contextlib
import threading
from dataclasses import replace

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_addresses.controller.loop import AddressController
from dragoman_hookspecs import Context, RunController
from dragoman_testkit import netns
from dragoman_testkit.objects import DRIVER
from tests.e2e.harness import holds
from tests.e2e.setups.standbys import IPV4, Lan
from tests.objects.addresses import node_object
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


@contextlib.asynccontextmanager
async def controller(lan, folder):
    async with KubeClient(Access(server=lan.harness.api.url), timeout=60) as client:
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        plugin = AddressController(Context(node_name="", driver_name=DRIVER, state_dir=folder, cdi_dir=folder), None)
        running = asyncio.create_task(asyncio.to_thread(plugin.run_controller, request))
        try:
            yield
        finally:
            request.stopped.set()
            await running


async def start_pods(lan, *names, **network):
    lan.network(failover=False, failoverSeconds=1, **network)
    await lan.harness.start()
    await lan.start(*names)
    for name in names:
        lan.set_ready(name)
    await lan.is_served_by(names[0])


async def test_the_address_leaves_an_unready_pod_and_returns_only_when_the_other_fails(make_harness, machine, tmp_path):
    lan = Lan(await make_harness(), machine)
    await start_pods(lan, "one", "two")
    async with controller(lan, tmp_path):
        lan.set_ready("one", ready=False)
        await lan.is_served_by("two")
        await lan.has_roles(one="standby", two="active")

        lan.set_ready("one")
        await holds(lambda: lan.reservation().holders[0].pod == "two", "the address stays", 2)

        lan.set_ready("two", ready=False)
        await lan.is_served_by("one")
    assert "is to move to pod two" in lan.harness.events("one", "AddressFailover")[0]


@pytest.mark.extended
async def test_the_address_leaves_a_pod_whose_cable_is_pulled(make_harness, machine, tmp_path):
    lan = Lan(await make_harness(), machine)
    ip("link add switch up type bridge", "link set data0 master switch")
    for number in "01":
        ip(f"link add nic{number} up type veth peer name port{number}", f"link set port{number} up master switch")
    await start_pods(lan, "one", "two", parent="", selectors=[{"ifNames": ["nic0", "nic1"]}], entry={"count": 1})
    port = lan.status("one").parent.replace("nic", "port")

    async with controller(lan, tmp_path):
        ip(f"link set {port} down")
        await lan.is_served_by("two")

        ip(f"link set {port} up")
        await lan.harness.until(lambda: not lan.status("one").lacks_carrier, "the link is back")
        await lan.has_roles(one="standby", two="active")
        await lan.is_served_by("two")
    assert "has a dead link" in lan.harness.events("one", "AddressFailover")[0]


@pytest.mark.extended
async def test_the_address_leaves_an_unreachable_node_once_that_no_longer_answers(make_harness, machine, tmp_path):
    lan = Lan(await make_harness(), machine)
    await start_pods(lan, "one")
    node = node_object("far", "Unknown")
    lan.harness.api.update_status(lan.harness.api.create(node) | {"status": node["status"]})
    (holder,) = lan.reservation().holders
    far = replace(holder, node="far", lease="0" * 32, label="far", pod="far", pod_uid="far")
    lan.write(lan.reservation().with_holders([far]))
    await lan.has_roles(one="standby")
    lan.on_machine(f"address add {IPV4}/24 dev eth0")

    async with controller(lan, tmp_path):
        await lan.harness.until(lambda: lan.harness.events("one", "AddressStillAnswered"), "the pod is told")
        assert lan.status("one").is_muted

        lan.on_machine(f"address delete {IPV4}/24 dev eth0")
        await lan.is_served_by("one")
