"""The agent repairs or reports what changes behind its back."""

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.pod_network import inside, rename


async def test_a_deleted_link_comes_back_and_a_changed_one_is_left_alone(harness):
    spec = objects.devices(
        [objects.request(name, "dummy") for name in ("a", "b")],
        [objects.config({"podIfName": "net1"}, "a"), objects.config({"podIfName": "net2"}, "b")],
    )
    harness.apply(objects.template("two", spec), objects.pod("server", templates={"nic": "two"}))
    await harness.running("server")
    rename(harness, "server", "net2", "mine")
    changed = harness.pod_links("server")["mine"]
    with inside(harness, "server") as pod:
        pod.delete_link(pod.link("net1").index)
    await eventually(lambda: "net1" in harness.pod_links("server"), "the link is back")
    await harness.until(lambda: bool(harness.events("server", "DeviceLost")), "an event reports the loss")
    assert harness.pod_links("server").keys() == {"net1", "mine"}
    assert harness.pod_links("server")["mine"].mac == changed.mac


async def test_a_later_pod_gets_a_claim_that_no_container_references(harness):
    spec = objects.devices([objects.request()], [objects.config({"podIfName": "net1"})])
    first, second = (objects.pod(name, claims={"nic": "nic"}, containers={"app": []}) for name in ("first", "second"))
    harness.apply(objects.claim("nic", spec), first)
    await harness.running("first")
    harness.apply(second)
    await harness.until(lambda: "default/first" in harness.waits("second"), "its container waits for the first pod")
    harness.delete_pod("first")
    await harness.running("second")
    assert "net1" in harness.pod_links("second")


async def test_a_pod_may_name_the_generated_claim_of_another(harness):
    harness.start_pod("owner")
    await harness.running("owner")
    harness.apply(objects.pod("guest", claims={"nic": harness.claim_of("owner")["metadata"]["name"]}))
    await harness.until(lambda: "default/owner" in harness.waits("guest"), "its container waits for the owner")
    assert harness.pod_links("guest") == {}
    harness.delete_pod("guest")
    await harness.ended("guest")


@pytest.mark.variation
async def test_files_of_a_claim_that_ended_while_the_writer_was_blocked_are_removed(harness):
    harness.start_pod("server")
    await harness.running("server")
    files = f"*{harness.claim_of('server')['metadata']['uid']}*"
    await harness.agent.kill()
    harness.configure(blockedPlugins=["metadata"])
    await harness.start()
    harness.delete_pod("server")
    await harness.ended("server")
    assert list(harness.node.folder.rglob(files))
    await harness.agent.kill()
    harness.configure(blockedPlugins=[])
    await harness.start()
    assert not list(harness.node.folder.rglob(files))
