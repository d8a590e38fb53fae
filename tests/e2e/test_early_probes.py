"""A Network's pods probe during their prepare, so that the runtime starts other pods meanwhile."""

import asyncio
import contextlib
import time

import pytest

from dragoman.reconcile.addresses.early_probes import MAX_AGE
from dragoman_network.translate import translate
from dragoman_testkit import objects
from tests.e2e.setups.wires import Wire
from tests.support.iproute import ip
from tests.support.switches import neighbour

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

LAN = {"type": "macvlan", "parent": "data0"}


class Sandboxes:
    """Records when the kubelet asks for each pod's sandbox, and holds that request until ``go`` is set."""

    def __init__(self, runtime):
        self.asked_at = {}
        self.go = asyncio.Event()
        self._run, runtime.run_sandbox = runtime.run_sandbox, self._hold

    async def _hold(self, **request):
        self.asked_at[request["name"]] = time.time()
        await self.go.wait()
        return await self._run(**request)


@pytest.fixture
def prepare(make_harness):
    """Return a function that has the kubelet prepare pods of a Network."""

    async def prepare(spec, *pods):
        harness = await make_harness(defaults=True)
        wire = Wire(stack)
        with wire.switch.entered():
            requests = stack.enter_context(neighbour("node"))
        harness.apply(*translate({"metadata": {"name": "lan"}, "spec": LAN | spec}, objects.DRIVER).objects)
        await harness.start()

        sandboxes = Sandboxes(harness.node.runtime)
        for pod in pods:
            harness.start_pod(pod, None, objects.request("net", "lan"))
        await harness.until(lambda: len(sandboxes.asked_at) == len(pods), "all pods are prepared")
        return harness, sandboxes, wire, requests

    with contextlib.ExitStack() as stack:
        yield prepare


def link_of(harness, pod):
    (link,) = harness.pod_links(pod).values()
    return link


async def test_each_probe_ends_before_the_sandbox_is_created_and_uses_the_pods_mac(prepare):
    pods = [f"app-{number}" for number in range(8)]
    harness, sandboxes, _, requests = await prepare({"ranges": ["192.0.2.64/26"]}, *pods)
    sandboxes.go.set()
    await harness.running(*pods)

    for pod in pods:
        link = link_of(harness, pod)
        of_pod = [request for request in requests if request.address == link.addresses[0].partition("/")[0]]
        assert {request.sender for request in of_pod} == {link.mac}
        assert sum(request.at < sandboxes.asked_at[pod] for request in of_pod) == 3
        assert harness.events(pod, "DeviceNotAttached") == []


async def test_of_two_prepared_pods_with_one_static_address_only_one_starts(prepare):
    pods = ("first", "second")
    harness, sandboxes, _, _ = await prepare({"parameters": {"addresses": ["192.0.2.9/24"]}}, *pods)
    sandboxes.go.set()

    def outcomes():
        return sorted((harness.phase(pod), "already used" in str(harness.events(pod))) for pod in pods)

    await harness.until(lambda: outcomes() == [("Pending", True), ("Running", False)], "one pod waits")


@pytest.mark.extended
@pytest.mark.parametrize("loss", ["age", "kill"])
async def test_the_attach_probes_again_without_a_fresh_result(prepare, loss):
    harness, sandboxes, wire, requests = await prepare({"ranges": ["192.0.2.64/26"]}, "app")
    probed = next(request.address for request in requests if request.address.startswith("192.0.2."))
    with wire.hosts["machines"].entered():
        ip(f"address add {probed}/26 dev eth0")
    if loss == "age":
        await asyncio.sleep(MAX_AGE)
    else:
        await harness.agent.kill()
        await harness.start()

    sandboxes.go.set()
    await harness.running("app")
    assert link_of(harness, "app").addresses[0] != f"{probed}/26"


@pytest.mark.extended
async def test_the_container_waits_until_a_nic_has_the_carrier_back_that_it_had_for_its_probe(prepare):
    harness, sandboxes, wire, _ = await prepare({"type": "netdev", "ranges": ["192.0.2.64/26"]}, "app")
    with wire.switch.entered():
        ip("link set node down")
    sandboxes.go.set()
    await harness.until(lambda: harness.waits("app"), "the container is held back")

    with wire.switch.entered():
        ip("link set node up")
    await harness.running("app")
    assert "has no carrier yet" not in str(harness.agent.log_tail(100))
