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


async def test_a_pod_waits_for_its_complete_annotation_which_then_follows_its_links(make_trial, tmp_path):
    trial = await make_trial()
    thirdparty.install(tmp_path, "card", CARD)
    trial.environ.update(thirdparty.path(tmp_path))
    (trial.node.cdi_dir.parent / "card").mkdir()
    trial.apply(objects.device_class("card", objects.manager_is("card"), {"reportAs": {"name": "red/fast"}}))
    trial.offer_uplink()
    trial.apply(objects.device_class("storage", objects.manager_is("macvlan"), {"reportAs": {"name": "red/storage"}}))
    await trial.start()
    trial.api.faults.fail(503, verb="apply", path="/pods/", count=10**6)
    trial.start_pod("plain", {"podIfName": "net1"}, objects.request("net", "uplink"))
    requests = [objects.request(name, "storage") for name in ("b", "a")]
    configs = [objects.config({"podIfName": "net2"}, "b"), objects.config({"podIfName": "net1"}, "a")]
    trial.apply(objects.template("db", objects.devices(requests, configs)), objects.pod("db", templates={"nic": "db"}))
    await trial.running("plain")

    async def is_held():
        return "PodNotReported" in {each["reason"] for each in (await trial.agent.ask("overview"))["problems"]}

    await eventually(is_held, "the write has failed")
    # Without an agent, only the closed guards hold the container back.
    await trial.agent.kill()
    assert trial.guards_of("db") == []
    await trial.agent.start()
    await eventually(is_held, "the next agent has failed too")
    # A device without a link has no guard.
    trial.start_pod("dpdk", {"podIfName": "net1"}, objects.request("net", "card"))
    await trial.until(lambda: "its networks to be reported" in trial.waits("dpdk"), "the container is refused")
    assert (trial.phase("db"), reported(trial, "db")) == ("Pending", [])

    trial.api.faults.clear()
    await trial.running("db", "dpdk")
    assert reported(trial, "dpdk")[1:] == [("red/fast", "net1", None)]
    first = reported(trial, "db")
    assert (first, reported(trial, "plain")) == (in_kernel(trial.node.pods.netns("db")), [])

    with inside(trial, "db") as netlink:
        netlink.delete_link(netlink.link("net1").index)
    await eventually(lambda: "net1" in trial.pod_links("db"), "the link is restored")
    assert reported(trial, "db") == in_kernel(trial.node.pods.netns("db")) == first  # It keeps its MAC.

    uid, runtime = trial.api.get("pods", "db", "default")["metadata"]["uid"], trial.node.runtime
    second, sandbox = reported(trial, "db"), await runtime.run_sandbox(uid=uid, namespace="default", name="db")
    try:
        await trial.until(lambda: reported(trial, "db") != second, "the new sandbox is reported")
        assert reported(trial, "db") == in_kernel(sandbox.netns_path)
    finally:
        await runtime.remove_sandbox(sandbox)
