"""A whole NIC that loses its link inside a pod."""

import subprocess

from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK

DEVICE = f"nic-{UPLINK}"
CAUSE = f"link net1 ({UPLINK} on the node) has no carrier"


def pull_cable():
    subprocess.run(["ip", "link", "set", f"{UPLINK}-wire", "down"], check=True)


async def test_a_pulled_cable_reaches_the_kubelet_the_events_status_and_explain(make_harness):
    harness = await make_harness(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": [UPLINK]}]}})
    await harness.start()
    harness.start_pod("app", {"podIfName": "net1"})
    await harness.running("app")
    await harness.attached("app")

    pull_cable()
    key = (DRIVER, "sandbox", DEVICE)
    await eventually(lambda: harness.node.kubelet.health().get(key) == ("Unhealthy", CAUSE), "the kubelet knows")
    await harness.until(lambda: CAUSE in str(harness.events("app", "DeviceUnhealthy")), "the pod has an event")
    await harness.until(lambda: harness.published()[DEVICE].get("taints"), "the device is tainted")
    assert f"switch port of {UPLINK}" in (await harness.run("status", "--node")).out
    [link] = (await harness.show("explain", "pod/app"))["subjects"][0]["links"]
    assert (link["health"], [each["cause"] for each in link["outages"]]) == ("unhealthy", [CAUSE])
