"""A slow API server, a hanging plugin or an absent agent affects only the pods that depend on it."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox.runtime import NriOptions
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import holds

pytestmark = pytest.mark.variation

NIC = objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])


def hang_pod_lookups(trial):
    trial.api.faults.hang(verb="list", path="/namespaces/default/pods", count=1000)


def refusals(trial, pod):
    return [message for message in trial.events(pod, "Failed") if "NRI" in message]


async def test_slow_lookups_hold_back_no_pod_beside_a_generated_claim(trial):
    trial.start_pod("owner")
    await trial.running("owner")
    hang_pod_lookups(trial)
    trial.apply(objects.pod("plain"))
    await trial.running("plain")
    assert refusals(trial, "plain") == []


async def test_a_pod_that_references_anothers_generated_claim_waits_without_the_api_server(trial):
    trial.start_pod("owner", {"podIfName": "net1"})
    await trial.running("owner")
    hang_pod_lookups(trial)
    trial.apply(objects.pod("second", claims={"nic": trial.claim_of("owner")["metadata"]["name"]}))
    await trial.until(lambda: bool(trial.waits("second")) or trial.phase("second") == "Running", "it was tried")
    assert trial.phase("second") == "Pending"


async def test_beside_a_named_claim_slow_lookups_hold_back_only_its_consumers(trial):
    trial.apply(objects.claim("nic", NIC), objects.pod("first", claims={"nic": "nic"}))
    await trial.running("first")
    hang_pod_lookups(trial)
    trial.apply(objects.pod("plain"), objects.pod("second", claims={"nic": "nic"}, containers={"app": []}))
    trial.start_pod("own")
    await trial.running("plain", "own")
    await trial.until(lambda: "default/first" in trial.waits("second"), "the consumer waits for the device")
    assert refusals(trial, "plain") == refusals(trial, "own") == []


async def test_without_the_watch_a_pod_that_may_be_a_consumer_waits_for_its_lookup(make_trial):
    # The lookup gives up after 5 s, so the runtime must get past the sandbox and to the container well before that.
    trial = await make_trial(nri=NriOptions(request_timeout=3.0))
    await trial.start()
    trial.apply(objects.claim("nic", NIC), objects.pod("first", claims={"nic": "nic"}))
    await trial.running("first")
    trial.api.faults.freeze_watches()
    hang_pod_lookups(trial)
    trial.apply(objects.pod("second", claims={"nic": "nic"}, containers={"app": []}))
    await trial.until(lambda: bool(trial.waits("second")) or trial.phase("second") == "Running", "it was tried")
    assert "waits for the API server" in trial.waits("second")
    await trial.clean()


async def test_a_pod_that_started_without_its_device_gets_a_warning(trial):
    trial.start_pod("before", {"podIfName": "net1"})
    await trial.running("before")
    await trial.node.runtime.nri.stop()
    trial.apply(
        objects.template("nic", NIC),
        objects.pod("early", templates={"nic": "nic"}, containers={"app": []}),
        objects.pod("held", templates={"nic": "nic"}),
    )
    await trial.running("early")
    await trial.until(lambda: bool(trial.waits("held")), "the guard holds the other pod back")
    await trial.agent.kill()
    await trial.node.runtime.nri.start()
    await trial.agent.start()
    await trial.running("held")
    await trial.until(lambda: bool(trial.events("early", "StartedWithoutDevice")), "the pod is warned")
    assert f"device {trial.device_of('early')} of claim" in trial.events("early", "StartedWithoutDevice")[0]
    await eventually(lambda: "net1" in trial.pod_links("early"), "it gets the device late")
    assert trial.events("before", "StartedWithoutDevice") == trial.events("held", "StartedWithoutDevice") == []


@pytest.mark.variation
async def test_a_pod_under_kata_waits_and_explain_shows_why(make_trial):
    trial = await make_trial()
    await trial.start()
    pod = objects.pod("machine", templates={"nic": "nic"})
    pod["spec"]["runtimeClassName"] = "kata-qemu"
    trial.apply(objects.template("nic", NIC), pod)

    await trial.until(lambda: bool(trial.waits("machine")), "the pod waits")
    assert "runs under Kata Containers" in (await trial.run("explain", "pod/machine")).out


async def test_recovery_is_retried_once_the_call_that_timed_out_has_returned(make_trial):
    trial = await make_trial(limits={"recoverDevices": 0.5})
    slow = trial.script("slow")
    slow.play(recover_devices="block")
    trial.agent.environ.update(trial.environ)
    await trial.agent.launch()

    async def reason():
        return (await trial.agent.ask("status"))["reason"]

    async def has_timed_out():
        return slow.calls("recover_devices") and (trial.node.folder / "run" / "control.sock").exists()

    await eventually(has_timed_out, "the agent has given up waiting")
    await holds(lambda: slow.calls("recover_devices") == 1, "no second call runs beside the first", 2.5)
    assert "could not recover" in await reason()
    slow.play()
    await trial.agent.ready()
    assert slow.calls("recover_devices") >= 2
