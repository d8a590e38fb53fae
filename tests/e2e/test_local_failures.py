"""A slow API server, a hanging plugin or an absent agent affects only the pods that depend on it."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.runtime import NriOptions
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import holds

pytestmark = pytest.mark.variation

NIC = objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])


def hang_pod_lookups(harness):
    harness.api.faults.hang(verb="list", path="/namespaces/default/pods", count=1000)


def refusals(harness, pod):
    return [message for message in harness.events(pod, "Failed") if "NRI" in message]


async def test_slow_lookups_hold_back_no_pod_beside_a_generated_claim(harness):
    harness.start_pod("owner")
    await harness.running("owner")
    hang_pod_lookups(harness)
    harness.apply(objects.pod("plain"))
    await harness.running("plain")
    assert refusals(harness, "plain") == []


async def test_a_pod_that_references_anothers_generated_claim_waits_without_the_api_server(harness):
    harness.start_pod("owner", {"podIfName": "net1"})
    await harness.running("owner")
    hang_pod_lookups(harness)
    harness.apply(objects.pod("second", claims={"nic": harness.claim_of("owner")["metadata"]["name"]}))
    await harness.until(lambda: bool(harness.waits("second")) or harness.phase("second") == "Running", "it was tried")
    assert harness.phase("second") == "Pending"


async def test_beside_a_named_claim_slow_lookups_hold_back_only_its_consumers(harness):
    harness.apply(objects.claim("nic", NIC), objects.pod("first", claims={"nic": "nic"}))
    await harness.running("first")
    hang_pod_lookups(harness)
    harness.apply(objects.pod("plain"), objects.pod("second", claims={"nic": "nic"}, containers={"app": []}))
    harness.start_pod("own")
    await harness.running("plain", "own")
    await harness.until(lambda: "default/first" in harness.waits("second"), "the consumer waits for the device")
    assert refusals(harness, "plain") == refusals(harness, "own") == []


async def test_without_the_watch_a_pod_that_may_be_a_consumer_waits_for_its_lookup(make_harness):
    # The lookup gives up after 5 s, so the runtime must get past the sandbox and to the container well before that.
    harness = await make_harness(nri=NriOptions(request_timeout=3.0))
    await harness.start()
    harness.apply(objects.claim("nic", NIC), objects.pod("first", claims={"nic": "nic"}))
    await harness.running("first")
    harness.api.faults.freeze_watches()
    hang_pod_lookups(harness)
    harness.apply(objects.pod("second", claims={"nic": "nic"}, containers={"app": []}))
    await harness.until(lambda: bool(harness.waits("second")) or harness.phase("second") == "Running", "it was tried")
    assert "waits for the API server" in harness.waits("second")
    await harness.clean()


async def test_a_pod_that_started_without_its_device_gets_a_warning(harness):
    harness.start_pod("before", {"podIfName": "net1"})
    await harness.running("before")
    await harness.node.runtime.nri.stop()
    harness.apply(
        objects.template("nic", NIC),
        objects.pod("early", templates={"nic": "nic"}, containers={"app": []}),
        objects.pod("held", templates={"nic": "nic"}),
    )
    await harness.running("early")
    await harness.until(lambda: bool(harness.waits("held")), "the guard holds the other pod back")
    await harness.agent.kill()
    await harness.node.runtime.nri.start()
    await harness.agent.start()
    await harness.running("held")
    await harness.until(lambda: bool(harness.events("early", "StartedWithoutDevice")), "the pod is warned")
    assert f"device {harness.device_of('early')} of claim" in harness.events("early", "StartedWithoutDevice")[0]
    await eventually(lambda: "net1" in harness.pod_links("early"), "it gets the device late")
    assert harness.events("before", "StartedWithoutDevice") == harness.events("held", "StartedWithoutDevice") == []


@pytest.mark.variation
async def test_a_pod_under_kata_waits_and_explain_shows_why(make_harness):
    harness = await make_harness()
    await harness.start()
    pod = objects.pod("machine", templates={"nic": "nic"})
    pod["spec"]["runtimeClassName"] = "kata-qemu"
    harness.apply(objects.template("nic", NIC), pod)

    await harness.until(lambda: bool(harness.waits("machine")), "the pod waits")
    assert "runs under Kata Containers" in (await harness.run("explain", "pod/machine")).out


async def test_recovery_is_retried_once_the_call_that_timed_out_has_returned(make_harness):
    harness = await make_harness(limits={"recoverDevices": 0.5})
    slow = harness.script("slow")
    slow.play(recover_devices="block")
    harness.agent.environ.update(harness.environ)
    await harness.agent.launch()

    async def reason():
        return (await harness.agent.ask("status"))["reason"]

    async def has_timed_out():
        return slow.calls("recover_devices") and (harness.node.folder / "run" / "control.sock").exists()

    await eventually(has_timed_out, "the agent has given up waiting")
    await holds(lambda: slow.calls("recover_devices") == 1, "no second call runs beside the first", 2.5)
    assert "could not recover" in await reason()
    slow.play()
    await harness.agent.ready()
    assert slow.calls("recover_devices") >= 2
