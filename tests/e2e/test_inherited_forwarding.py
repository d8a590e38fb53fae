"""A link forwards only if its parameters or its pod ask for that, although pods inherit the node's ``ip_forward``."""

import subprocess

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually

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


async def test_a_link_forwards_only_on_request(make_harness):
    harness = await make_harness(deviceManagerConfigs={"dummy": {"count": len(CASES), "linkKind": "veth"}})
    # The kernel copies the value from the machine's first namespace, which a test must not change.
    harness.node.runtime.chained_plugin = lambda netns, _: sysctl(netns, "echo 1 > /proc/sys/net/ipv4/ip_forward")
    await harness.start()
    for name, (parameters, of_pod, of_container, _) in CASES.items():
        pod = objects.pod(name, templates={"nic": name})
        pod["spec"]["securityContext"] = of_pod
        pod["spec"]["containers"][0]["securityContext"] = of_container
        device_class = objects.device_class(name, objects.manager_is("dummy"), {"podIfName": "net1", **parameters})
        harness.apply(device_class, objects.template(name, objects.devices([objects.request("net", name)])), pod)

    def forwards(pod, link):
        return sysctl(harness.node.pods.netns(pod), f"cat /proc/sys/net/ipv4/conf/{link}/forwarding") == "1"

    for name in CASES:
        await harness.running(name)
    assert {name: forwards(name, "net1") for name in CASES} == {name: case[-1] for name, case in CASES.items()}
    assert forwards("plain", "default"), "the pod's other links stay as they are"


IPV6_SWITCH = "/proc/sys/net/ipv6/conf/all/forwarding"
# By the pod's name: the parameters of each of its claims, the security contexts, and whether the pod forwards IPv6.
IPV6_CASES = {
    "plain": ([{}, {}], {}, {}, False),
    "refused": ([{"forwarding": False}, {"interfaceSysctlIPv4": {"forwarding": "0"}}], {}, {}, False),
    "first": ([{"forwarding": True}, {}], {}, {}, True),
    "last": ([{}, {"forwarding": True}], {}, {}, True),
    "link-sysctl": ([{}, {"interfaceSysctlIPv6": {"forwarding": "1"}}], {}, {}, True),
    "class-sysctl": ([{"podSysctls": IP_FORWARD}], {}, {}, True),
    "definition": ([{}, {"reportAs": {"name": "default/lan"}}], {}, {}, True),
    "pod-sysctl": ([{}], {"sysctls": [{"name": "net.ipv6.conf.all.forwarding", "value": "1"}]}, {}, True),
    "admin": ([{}], {}, {"capabilities": {"add": ["NET_ADMIN"]}}, True),
}


async def test_a_new_sandbox_forwards_ipv6_only_on_request(make_harness):
    harness = await make_harness(deviceManagerConfigs={"dummy": {"count": 16, "linkKind": "veth"}})
    # As on k3s, whose pods inherit the node's IPv6 sysctls too.
    inherit = f"echo 1 > {IPV6_SWITCH}; echo 1 > /proc/sys/net/ipv4/ip_forward"
    harness.node.runtime.chained_plugin = lambda netns, _: sysctl(netns, inherit)
    await harness.start()
    for name, (claims, of_pod, of_container, _) in IPV6_CASES.items():
        templates = {f"net{number}": f"{name}-{number}" for number in range(len(claims))}
        for (link, template), parameters in zip(templates.items(), claims, strict=True):
            device_class = objects.device_class(
                template, objects.manager_is("dummy"), {"podIfName": link, **parameters}
            )
            harness.apply(device_class, objects.template(template, objects.devices([objects.request("net", template)])))
        pod = objects.pod(name, templates=templates)
        pod["spec"]["securityContext"] = of_pod
        pod["spec"]["containers"][0]["securityContext"] = of_container
        harness.apply(pod)

    def is_on(pod, path=IPV6_SWITCH):
        return sysctl(harness.node.pods.netns(pod), f"cat {path}") == "1"

    await harness.running(*IPV6_CASES)
    assert {name: is_on(name) for name in IPV6_CASES} == {name: case[-1] for name, case in IPV6_CASES.items()}
    assert not is_on("pod-sysctl", "/proc/sys/net/ipv4/conf/net0/forwarding"), "IPv6 makes no exception for IPv4"

    sysctl(harness.node.pods.netns("plain"), f"echo 1 > {IPV6_SWITCH}; ip link delete net0; ip link delete net1")
    await harness.until(lambda: len(harness.events("plain", "DeviceLost")) == 2, "the links are lost")
    await eventually(lambda: len(harness.pod_links("plain")) == 2 and harness.guards_of("plain"), "the links return")
    assert is_on("plain"), "a running sandbox stays as it is"
    assert not is_on("plain", "/proc/sys/net/ipv4/conf/net0/forwarding")
