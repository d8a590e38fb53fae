"""A link forwards only if its parameters or its pod ask for that, although pods inherit the node's ``ip_forward``."""

import subprocess

import pytest

from dragoman_testkit import objects

pytestmark = pytest.mark.variation

IP_FORWARD = {"net.ipv4.ip_forward": "1"}
# By the pod's name: the class's parameters, the security contexts of pod and container, and whether the link forwards.
CASES = {
    "plain": ({}, {}, {"capabilities": {"add": ["NET_RAW"]}}, False),
    "parameter": ({"forwarding": True}, {}, {}, True),
    "link-sysctl": ({"interfaceSysctlIPv4": {"forwarding": "1"}}, {}, {}, True),
    "class-sysctl": ({"podSysctls": IP_FORWARD}, {}, {}, True),
    "definition": ({"reportAs": {"name": "default/lan"}}, {}, {}, True),
    "pod-sysctl": ({}, {"sysctls": [{"name": "net/ipv4/ip_forward", "value": "1"}]}, {}, True),
    "admin": ({}, {}, {"capabilities": {"add": ["NET_ADMIN"]}}, True),
    "privileged": ({}, {}, {"privileged": True}, True),
}


def sysctl(netns, *command):
    return subprocess.check_output(["nsenter", f"--net={netns}", "sh", "-c", *command], text=True).strip()


async def test_a_link_forwards_only_on_request(make_trial):
    trial = await make_trial(deviceManagerConfigs={"dummy": {"count": len(CASES), "linkKind": "veth"}})
    # The kernel copies the value from the machine's first namespace, which a test must not change.
    trial.node.runtime.chained_plugin = lambda netns, _: sysctl(netns, "echo 1 > /proc/sys/net/ipv4/ip_forward")
    await trial.start()
    for name, (parameters, of_pod, of_container, _) in CASES.items():
        pod = objects.pod(name, templates={"nic": name})
        pod["spec"]["securityContext"] = of_pod
        pod["spec"]["containers"][0]["securityContext"] = of_container
        device_class = objects.device_class(name, objects.manager_is("dummy"), {"podIfName": "net1", **parameters})
        trial.apply(device_class, objects.template(name, objects.devices([objects.request("net", name)])), pod)

    def forwards(pod, link):
        return sysctl(trial.node.pods.netns(pod), f"cat /proc/sys/net/ipv4/conf/{link}/forwarding") == "1"

    for name in CASES:
        await trial.running(name)
    assert {name: forwards(name, "net1") for name in CASES} == {name: case[-1] for name, case in CASES.items()}
    assert forwards("plain", "default"), "the pod's other links stay as they are"
