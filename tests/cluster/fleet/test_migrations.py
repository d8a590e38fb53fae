"""A guest without an IPAMClaim migrates among three nodes, on a range with one free address. KubeVirt does not run."""

import contextlib
import json
import signal
import time

import pytest

from tests.chaos import processes
from tests.cluster.fleet import bridges
from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.multus import annotated, definition
from tests.support.kubevirt import LAUNCHER_LABELS, Namespace, interface_of, take_link

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended, pytest.mark.timeout(1800)]

MIGRATIONS = 30
FAILED = {3, 7, 12, 16, 22, 27}
KILLED_BEFORE_START = {2, 12, 20}
"""In these migrations, the target's agent is killed when the pod has just been created."""
KILLED_BEFORE_END = {5, 16, 25}
"""In these, both agents are killed while both pods have the address."""
ADDRESSES = {"198.18.4.1", "198.18.4.2", "198.18.4.3"}
LAN = {"type": "bridge", "bridge": "vmbr", "ipam": {"type": "whereabouts", "range": "198.18.4.1-198.18.4.3/24"}}
INTERFACE = interface_of("lan")
INSTANCE = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachineInstance", "name": "web", "uid": "1"}


@pytest.fixture(scope="module", autouse=True)
def _network(session_cluster):
    session_cluster.repair()
    with contextlib.ExitStack() as stack:
        stack.enter_context(bridges.wired(session_cluster, "vmbr"))
        stack.enter_context(bridges.exempted(session_cluster, "vmbr"))
        for node in session_cluster.nodes:
            node.run("ip", "netns", "add", "guest")
            stack.callback(node.run, "ip", "netns", "delete", "guest")
        stack.enter_context(multus.installed(session_cluster, {"multus.namespaces": ["*"], "multus.coexist": False}))
        multus.wait_for_policies(session_cluster.api)
        session_cluster.api.create(definition("lan", LAN))
        yield
        session_cluster.api.delete("NetworkAttachmentDefinition", "lan")


def ordinary(name, node, networks="default/lan"):
    return annotated(name, networks, nodeSelector={"kubernetes.io/hostname": node.name})


def launcher(name, node, *, is_target):
    entry = {"name": "lan", "namespace": "default", "interface": INTERFACE, "mac": "02:00:00:00:01:01"}
    pod = ordinary(name, node, json.dumps([entry]))
    pod["metadata"]["ownerReferences"] = [INSTANCE | {"controller": True}]
    pod["metadata"]["labels"] |= LAUNCHER_LABELS | ({"kubevirt.io/migrationJobUID": name} if is_target else {})
    return pod


def wait_until_running(case, name):
    def runs():
        # A changed pod spares the kubelet's delay after an attempt that a killed agent has failed.
        case.api.patch("Pod", name, {"metadata": {"labels": {"retry": str(int(time.monotonic() / 5))}}})
        return case.pod(name)["status"]["phase"] == "Running"

    case.until(runs, f"{name} runs")
    return case.running(name)


def start_ordinary(case, name, node):
    """Return its address."""
    case.create(ordinary(name, node))
    wait_until_running(case, name)
    return case.exec(name, "ip", "-4", "-o", "address", "show", "net1").split()[3].partition("/")[0]


def take(case, name, node):
    return take_link(Namespace.on_node(node, wait_until_running(case, name)), INTERFACE)


def guest_on(node):
    return Namespace("/run/netns/guest", node.run)


def kill_agents(case, *nodes):
    with contextlib.ExitStack() as stack:
        handles = case.until(lambda: processes.open_handles(stack, nodes, "agent"), "an agent runs")
        processes.send(handles, signal.SIGKILL)


def test_no_other_pod_gets_the_address_of_a_migrating_guest(cluster, case):
    node = cluster.nodes[0]
    source = "launcher"
    case.create(launcher(source, node, is_target=False))
    link = take(case, source, node)
    link.start_guest(guest_on(node))
    nic = link.nic
    address = nic.address.partition("/")[0]
    (spare,) = ADDRESSES - {address, start_ordinary(case, "peer", cluster.nodes[-1])}

    for number in range(MIGRATIONS):
        target = f"launcher-{number}"
        target_node = cluster.nodes[cluster.nodes.index(node) - 1]
        case.create(launcher(target, target_node, is_target=True))
        if number in KILLED_BEFORE_START:
            kill_agents(case, target_node)
        target_link = take(case, target, target_node)
        assert target_link.nic.address == nic.address
        if number in KILLED_BEFORE_END:
            kill_agents(case, node, target_node)
        if number in FAILED:
            case.delete(target)
            vacated = target_node
        else:
            link.stop_guest()
            target_link.start_guest(guest_on(target_node), nic)
            case.delete(source)
            vacated = node
            source = target
            node = target_node
            link = target_link
        assert start_ordinary(case, f"rival-{number}", vacated) == spare
        case.exec("peer", "ping", "-c", "1", "-W", "30", "-I", "net1", address)
        case.api.delete("Pod", f"rival-{number}")

    assert start_ordinary(case, "last", node) == spare
    case.create(ordinary("late", node))
    case.event("late", "FailedPrepareDynamicResources", "is exhausted")
    reasons = {event["reason"] for event in case.api.list("Event")}
    assert reasons.isdisjoint({"DuplicateAddress", "AddressNotPersistent"})
    case.delete("late", source)
    assert start_ordinary(case, "successor", node) == address
