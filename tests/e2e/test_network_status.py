"""The annotation network-status with the whole agent: before the first container, and after every change."""

import json

from dragoman_testkit.sandbox import kernel
from tests.e2e import objects
from tests.e2e.test_links import inside
from tests.e2e.trial import eventually

KEY = "k8s.v1.cni.cncf.io/network-status"


def reported(trial, pod):
    text = trial.api.get("pods", pod, "default")["metadata"].get("annotations", {}).get(KEY, "[]")
    return [(each["name"], each["interface"], each.get("mac")) for each in json.loads(text)]


def in_kernel(trial, pod):
    macs = {link.name: link.mac for link in kernel.links(trial.node.pods.netns(pod))}
    names = {"eth0": "default", "net2": "red/storage", "net1": "red/storage"}
    return [(network, name, macs[name]) for name, network in names.items()]


async def test_a_pod_waits_for_its_complete_annotation_which_then_follows_its_links(make_trial):
    trial = await make_trial()
    trial.offer_uplink()
    trial.apply(objects.device_class("storage", objects.manager_is("macvlan"), {"reportAs": {"name": "red/storage"}}))
    await trial.start()
    trial.api.faults.fail(503, verb="apply", path="/pods/", count=10**6)
    trial.start_pod("plain", {"podIfName": "net1"})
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
    assert (trial.phase("db"), reported(trial, "db")) == ("Pending", [])

    trial.api.faults.clear()
    await trial.running("db")
    first = reported(trial, "db")
    assert (first, reported(trial, "plain")) == (in_kernel(trial, "db"), [])

    with inside(trial, "db") as netlink:
        netlink.delete_link(netlink.link("net1").index)
    await trial.until(lambda: reported(trial, "db") != first, "the new link is reported")
    assert reported(trial, "db") == in_kernel(trial, "db")
