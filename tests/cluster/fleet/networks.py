"""Networks on three nodes, the pods that join them, and the packets between those."""

import contextlib
import ipaddress
import itertools

from dragoman_network.translate import DRIVER_LABEL
from tests.cluster.daemonset.release import is_ready
from tests.cluster.harness import objects
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

PAGE = "docs/workloads/networks.md"
LIMIT = "deviceclass.resource.kubernetes.io/"
VALUES = {"agent.minReadySeconds": 0, "agent.maxSurge": 3, "uninstall.enabled": False}
GENERATED_KINDS = ("AddressPool", "ConfigFragment", "DeviceClass")


def generated(cluster):
    """Return the UIDs of the objects that the controller has generated."""
    found = (each for kind in GENERATED_KINDS for each in cluster.api.list(kind, labelSelector=DRIVER_LABEL))
    return {each["metadata"]["uid"] for each in found}


def wait_ready(cluster, name):
    def is_current_and_ready():
        network = cluster.api.get("Network", name)
        is_current = network.get("status", {}).get("observedGeneration") == network["metadata"]["generation"]
        return is_current and is_ready(network) and network["status"]["nodes"] == len(cluster.nodes)

    until(is_current_and_ready, f"all nodes offer the Network {name}")


def release_pods(cluster, component="agent,controller"):
    return cluster.api.within(helm.NAME).list("Pod", labelSelector=f"app.kubernetes.io/component in ({component})")


@contextlib.contextmanager
def replacing_release(cluster):
    """After the block, wait until new pods have replaced all agents and the controller."""
    old = {pod["metadata"]["uid"] for pod in release_pods(cluster)}
    yield

    def is_replaced():
        return [is_ready(pod) and pod["metadata"]["uid"] not in old for pod in release_pods(cluster)] == [True] * 4

    until(is_replaced, "the release has only new pods", 600)


def replace_release(cluster, values, **options):
    with replacing_release(cluster):
        cluster.install(VALUES | values, **options)


def joined(name, network, **options):
    container = objects.container("app") | {"resources": {"limits": {LIMIT + network: 1}}}
    return objects.pod(name, containers=[container], **options)


def address(case, pod, network):
    return str(ipaddress.ip_interface(case.exec(pod, "ip", "-o", "-4", "address", "show", network).split()[3]).ip)


def addresses(case, app, network):
    """Return the address of each replica, as its kernel has it."""
    names = [pod["metadata"]["name"] for pod in case.api.list("Pod", labelSelector=f"app={app}")]
    return {name: address(case, name, network) for name in names}


def reaches(case, pod, network, target):
    return "lost" not in case.exec(pod, "sh", "-c", f"ping -c 1 -W 3 -I {network} {target} || echo lost")


def wait_connected(case, network, by_pod):
    for source, target in itertools.permutations(by_pod, 2):
        case.until(lambda: reaches(case, source, network, by_pod[target]), f"{source} reaches {target}")  # noqa: B023  # called at once


def create_network(cluster, name, spec):
    cluster.api.create(
        {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}
    )
