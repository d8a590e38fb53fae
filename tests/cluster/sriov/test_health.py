"""A whole NIC in a pod, whose cable is pulled from outside the guest."""

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.programs import build
from tests.cluster.sriov.site import tools_pod

pytestmark = [pytest.mark.extended, pytest.mark.skipif(build.minor() < 36, reason="pods show no health messages")]


def test_a_nic_is_unhealthy_while_its_cable_is_out_but_not_while_the_pod_has_it_down(site):
    def shows(health, words=""):
        pod = yaml.safe_load(site.cluster.kubectl("get", "pod", "worker", "-o", "yaml"))
        [claim] = pod["status"]["containerStatuses"][0].get("allocatedResourcesStatus") or [{"resources": []}]
        return any(each["health"] == health and words in each.get("message", "") for each in claim["resources"])

    site.configure(
        deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["pf1"]}]}},
        pools=[{"name": "nic", "filter": {"deviceManagers": ["netdev"]}}],
    )
    site.apply(
        objects.device_class("nic", {"podIfName": "net1"}),
        objects.template("nic", objects.request("net", "nic")),
        tools_pod("worker", "nic", context={"capabilities": {"add": ["NET_ADMIN"]}}),
    )
    site.running("worker")
    site.until(lambda: shows("Healthy"), "the NIC is healthy")

    site.sh("worker", "/bin/ip link set net1 down")
    site.until(lambda: shows("Unknown", "the pod has set"), "its health is unknown")
    site.sh("worker", "/bin/ip link set net1 up")
    site.until(lambda: shows("Healthy"), "it is up again")
    assert site.case.events("worker", "DeviceUnhealthy") == site.case.events("worker", "DeviceRecovered") == []

    site.guest.set_cable("pf1", plugged=False)
    try:
        site.until(lambda: shows("Unhealthy", "(pf1 on the node) has no carrier"), "it is unhealthy")
        site.case.event("worker", "DeviceUnhealthy", "has no carrier")
    finally:
        site.guest.set_cable("pf1", plugged=True)
    site.until(lambda: shows("Healthy"), "it has recovered")
    site.case.event("worker", "DeviceRecovered", "was down from")
