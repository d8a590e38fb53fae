"""A pod that has inherited forwarding does not route on its link, unless it is meant to."""

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.nodes.container_runtime import CONTAINERD
from tests.cluster.harness.scenarios import witness

ROUTER = {"securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}
LOOK = f"cd /proc/sys/net/ipv4/conf; echo $(cat eth0/forwarding net1/forwarding); {objects.FOREVER}"
IPV6_SWITCH = "/proc/sys/net/ipv6/conf/all/forwarding"


def in_sandboxes(case, script):
    for handle in witness.namespaces(case):
        case.node.run("ip", "netns", "exec", handle.name, "sh", "-ec", script)


def test_only_a_pod_that_can_be_a_router_forwards_on_its_link(case):
    app = objects.container("app", "nic", script=LOOK)
    containers = {"plain": app, "router": app | ROUTER}
    case.create(witness.nic(device_class="uplink"))
    with witness.held(case, *containers) as all_held:
        for name, container in containers.items():
            case.create(objects.pod(name, objects.of_template("nic"), containers=[container]))
        all_held()
        # The kernel copies the value from the machine's first namespace, which a test must not change.
        in_sandboxes(case, "echo 1 > /proc/sys/net/ipv4/ip_forward")

    case.running(*containers)
    seen = {name: case.until(lambda name=name: case.log(name).split(), f"{name} has looked") for name in containers}
    assert seen == {"plain": ["1", "0"], "router": ["1", "1"]}


@pytest.mark.skipif(CONTAINERD == "1.7", reason="the kubelet needs containerd 2 for user namespaces")
def test_ipv6_forwarding_is_turned_off_in_a_new_sandbox_and_not_when_a_link_returns(case):
    host_users = {"plain": True, "mapped": False}

    def switches():
        return {name: case.exec(name, "cat", IPV6_SWITCH).strip() for name in host_users}

    def has_link(name):
        return "net1" in case.exec(name, "cat", "/proc/net/dev")

    case.create(witness.nic(device_class="uplink"))
    with witness.held(case, *host_users) as all_held:
        for name, shares_users in host_users.items():
            case.create(objects.pod(name, objects.of_template("nic"), hostUsers=shares_users))
        all_held()
        in_sandboxes(case, f"echo 1 > {IPV6_SWITCH}")  # as on k3s
    case.running(*host_users)
    assert switches() == {"plain": "0", "mapped": "0"}

    # The links are lost while no agent runs, and so is the ledger.
    case.agent.terminate()
    in_sandboxes(case, f"echo 1 > {IPV6_SWITCH}; ip link delete net1")
    case.node.run("sh", "-ec", "rm /var/lib/dragoman/ledger.db*")
    case.agent.start()
    case.until(lambda: all(map(has_link, host_users)), "the links return")
    assert switches() == {"plain": "1", "mapped": "1"}
