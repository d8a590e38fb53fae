"""The annotation network-status with the whole agent: before the first container, and after every change."""

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty
from tests.e2e.setups.multus import reported
from tests.e2e.setups.pod_network import inside

CARD = """
from dataclasses import replace
from core.agent.tests.crash.card import TARGETS, card
del TARGETS["queue0"], TARGETS["rdma0"]
plugin = replace(card, applies=frozenset({"podIfName", "reportAs"}))
"""


def in_kernel(netns):
    macs = {link.name: link.mac for link in kernel.links(netns)}
    names = {"eth0": "default", "net2": "red/storage", "net1": "red/storage"}
    return [(network, name, macs[name]) for name, network in names.items()]


async def test_a_pod_waits_for_its_complete_annotation_which_then_follows_its_links(make_harness, tmp_path):
    harness = await make_harness()
    thirdparty.install(tmp_path, "card", CARD)
    harness.environ.update(thirdparty.path(tmp_path))
    (harness.node.cdi_dir.parent / "card").mkdir()
    harness.apply(objects.device_class("card", objects.manager_is("card"), {"reportAs": {"name": "red/fast"}}))
    harness.offer_uplink()
    harness.apply(objects.device_class("storage", objects.manager_is("macvlan"), {"reportAs": {"name": "red/storage"}}))
    await harness.start()
    harness.api.faults.fail(503, verb="apply", path="/pods/", count=10**6)
    harness.start_pod("plain", {"podIfName": "net1"}, objects.request("net", "uplink"))
    requests = [objects.request(name, "storage") for name in ("b", "a")]
    configs = [objects.config({"podIfName": "net2"}, "b"), objects.config({"podIfName": "net1"}, "a")]
    harness.apply(
        objects.template("db", objects.devices(requests, configs)), objects.pod("db", templates={"nic": "db"})
    )
    await harness.running("plain")

    async def is_held():
        return "PodNotReported" in {each["reason"] for each in (await harness.agent.ask("overview"))["problems"]}

    await eventually(is_held, "the write has failed")
    # Without an agent, only the closed guards hold the container back.
    await harness.agent.kill()
    assert harness.guards_of("db") == []
    await harness.agent.start()
    await eventually(is_held, "the next agent has failed too")
    # A device without a link has no guard.
    harness.start_pod("dpdk", {"podIfName": "net1"}, objects.request("net", "card"))
    await harness.until(lambda: "its networks to be reported" in harness.waits("dpdk"), "the container is refused")
    assert (harness.phase("db"), reported(harness, "db")) == ("Pending", [])

    harness.api.faults.clear()
    await harness.running("db", "dpdk")
    assert reported(harness, "dpdk")[1:] == [("red/fast", "net1", None)]
    first = reported(harness, "db")
    assert (first, reported(harness, "plain")) == (in_kernel(harness.node.pods.netns("db")), [])

    with inside(harness, "db") as netlink:
        netlink.delete_link(netlink.link("net1").index)
    await eventually(lambda: "net1" in harness.pod_links("db"), "the link is restored")
    assert reported(harness, "db") == in_kernel(harness.node.pods.netns("db")) == first  # It keeps its MAC.

    uid, runtime = harness.api.get("pods", "db", "default")["metadata"]["uid"], harness.node.runtime
    second, sandbox = reported(harness, "db"), await runtime.run_sandbox(uid=uid, namespace="default", name="db")
    try:
        await harness.until(lambda: reported(harness, "db") != second, "the new sandbox is reported")
        assert reported(harness, "db") == in_kernel(sandbox.netns_path)
    finally:
        await runtime.remove_sandbox(sandbox)
