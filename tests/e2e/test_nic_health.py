"""A whole NIC that loses its link inside a pod."""

import subprocess

from dragoman_testkit.objects import DRIVER
from dragoman_testkit.waiting import eventually
from tests.e2e.trial import UPLINK

DEVICE = f"nic-{UPLINK}"
CAUSE = f"link net1 ({UPLINK} on the node) has no carrier"


def pull_cable():
    subprocess.run(["ip", "link", "set", f"{UPLINK}-wire", "down"], check=True)


async def test_a_pulled_cable_reaches_the_kubelet_the_events_status_and_explain(make_trial):
    trial = await make_trial(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": [UPLINK]}]}})
    await trial.start()
    trial.start_pod("app", {"podIfName": "net1"})
    await trial.running("app")
    await trial.attached("app")

    pull_cable()
    key = (DRIVER, "sandbox", DEVICE)
    await eventually(lambda: trial.node.kubelet.health().get(key) == ("Unhealthy", CAUSE), "the kubelet knows")
    await trial.until(lambda: CAUSE in str(trial.events("app", "DeviceUnhealthy")), "the pod has an event")
    await trial.until(lambda: trial.published()[DEVICE].get("taints"), "the device is tainted")
    assert f"switch port of {UPLINK}" in (await trial.run("status", "--node")).out
    [link] = (await trial.show("explain", "pod/app"))["subjects"][0]["links"]
    assert (link["health"], [each["cause"] for each in link["outages"]]) == ("unhealthy", [CAUSE])
