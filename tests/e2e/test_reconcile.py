"""The agent repairs or reports what changes behind its back."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.pod_network import inside, rename


async def test_a_deleted_link_comes_back_and_a_changed_one_is_left_alone(trial):
    spec = objects.devices(
        [objects.request(name, "dummy") for name in ("a", "b")],
        [objects.config({"podIfName": "net1"}, "a"), objects.config({"podIfName": "net2"}, "b")],
    )
    trial.apply(objects.template("two", spec), objects.pod("server", templates={"nic": "two"}))
    await trial.running("server")
    rename(trial, "server", "net2", "mine")
    changed = trial.pod_links("server")["mine"]
    with inside(trial, "server") as pod:
        pod.delete_link(pod.link("net1").index)
    await eventually(lambda: "net1" in trial.pod_links("server"), "the link is back")
    await trial.until(lambda: bool(trial.events("server", "DeviceLost")), "an event reports the loss")
    assert trial.pod_links("server").keys() == {"net1", "mine"}
    assert trial.pod_links("server")["mine"].mac == changed.mac


async def test_a_later_pod_gets_a_claim_that_no_container_references(trial):
    spec = objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])
    first, second = (objects.pod(name, claims={"nic": "nic"}, containers={"app": []}) for name in ("first", "second"))
    trial.apply(objects.claim("nic", spec), first)
    await trial.running("first")
    trial.apply(second)
    await trial.until(lambda: "default/first" in trial.waits("second"), "its container waits for the first pod")
    trial.delete_pod("first")
    await trial.running("second")
    assert "net1" in trial.pod_links("second")


async def test_a_pod_may_name_the_generated_claim_of_another(trial):
    trial.start_pod("owner")
    await trial.running("owner")
    trial.apply(objects.pod("guest", claims={"nic": trial.claim_of("owner")["metadata"]["name"]}))
    await trial.until(lambda: "default/owner" in trial.waits("guest"), "its container waits for the owner")
    assert trial.pod_links("guest") == {}
    trial.delete_pod("guest")
    await trial.ended("guest")


@pytest.mark.variation
async def test_files_of_a_claim_that_ended_while_the_writer_was_blocked_are_removed(trial):
    trial.start_pod("server")
    await trial.running("server")
    files = f"*{trial.claim_of('server')['metadata']['uid']}*"
    await trial.agent.kill()
    trial.configure(blockedPlugins=["metadata"])
    await trial.start()
    trial.delete_pod("server")
    await trial.ended("server")
    assert list(trial.node.folder.rglob(files))
    await trial.agent.kill()
    trial.configure(blockedPlugins=[])
    await trial.start()
    assert not list(trial.node.folder.rglob(files))
