"""What the agent does for the pod of a connectivity probe, as the probe and the command read it."""

import contextlib

import pytest

from dragoman_connectivity._network import Network
from dragoman_connectivity._objects import Image, Objects
from dragoman_connectivity._probe.neighbours import asks_by_broadcast
from dragoman_connectivity._probes import AgentReport
from dragoman_kit import netns
from dragoman_testkit import objects
from tests.e2e.harness import UPLINK
from tests.support.ebpf import vlan_filter

PROBE = Objects(run="test", network=Network(name="uplink", device_class="uplink"), image=Image(name="any"), seconds=60)


@pytest.mark.parametrize(("hook", "cilium_links"), [(None, {}), ("tcx", {UPLINK: 0}), ("tc", {UPLINK: 0})])
async def test_a_probe_asks_by_broadcast_and_its_event_names_ciliums_links(harness, hook, cilium_links):
    name = f"probe-{hook or 'plain'}"
    pod = objects.pod(name, templates={"nic": name})
    pod["metadata"]["labels"] = PROBE.pod(1, "node", None)["metadata"]["labels"]
    devices = objects.devices([objects.request("net", "uplink")], [objects.config({"podIfName": "net1"})])
    with vlan_filter(UPLINK, hook) if hook else contextlib.nullcontext():
        harness.apply(objects.template(name, devices), pod)
        await harness.running(name)
        await harness.until(lambda: harness.events(name, "AddressesProbed"), "the agent has reported")

    events = [event for event in harness.api.list("events") if event["involvedObject"]["name"] == name]
    [report] = [AgentReport.of(event) for event in events if event["reason"] == "AddressesProbed"]
    assert report.cilium_links == cilium_links
    with netns.opened(str(harness.node.pods.netns(name))) as handle, netns.entered(handle):
        assert (asks_by_broadcast("net1"), asks_by_broadcast("eth0")) == (True, False)
