"""On three nodes, Networks are edited around an upgrade and a rollback, while some pods run and others wait.

A pod waits after it has been placed, because its namespace lacks the label that the Networks select.
"""

import contextlib
import itertools
import re
from typing import NamedTuple

import pytest

from tests.cluster.fleet.networks import (
    LIMIT,
    VALUES,
    address,
    create_network,
    generated,
    joined,
    replacing_release,
    wait_connected,
    wait_ready,
)
from tests.cluster.harness import objects
from tests.cluster.harness.programs import agent_image, build, helm
from tests.cluster.harness.waiting import until

pytestmark = [
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
    pytest.mark.extended,
]

LABEL = "example.com/admitted"
TIMEOUT = 300
"""The kubelet may repeat a failed prepare only after 90 s."""


class Network(NamedTuple):
    """A Network with one edit. Its name is also that of its waiting pod."""

    number: int
    edit: str
    """``moved`` is another parent, ``widened`` a shorter prefix, ``replaced`` both a parent and a subnet."""
    is_edited_late: bool = False
    """Whether the release that has placed the pod is gone by then."""

    @property
    def name(self):
        return f"{self.edit}{self.number}"

    def range(self, prefix, second_octet=18):
        start = f"198.{second_octet}.{100 + self.number}"
        return f"{start}.10-{start}.100/{prefix}"

    def spec(self):
        selector = {"matchLabels": {LABEL: "yes"}}
        return {"type": "macvlan", "parent": "uplink0", "ranges": [self.range(25)], "namespaceSelector": selector}

    def change(self):
        return {
            "unedited": {},
            "moved": {"parent": "uplink1"},
            "widened": {"ranges": [self.range(24)]},
            "replaced": {"parent": "uplink1", "ranges": [self.range(25, second_octet=19)]},
        }[self.edit]


def networks_from(first):
    edits = [("unedited", False), *itertools.product(("moved", "widened", "replaced"), (False, True))]
    return [Network(number, *edit) for number, edit in enumerate(edits, first)]


def on_all(name, networks, node):
    container = objects.container("app") | {"resources": {"limits": {LIMIT + each.name: 1 for each in networks}}}
    return objects.pod(name, containers=[container], nodeSelector={"kubernetes.io/hostname": node.name})


def links(case, pod):
    """Return the index, name, MAC and IPv4 address of each link."""
    shown = case.exec(pod, "sh", "-c", "ip -o link show; ip -o -4 address show")
    return re.findall(r"(?m)^\d+: \w+|ether \S+|inet \S+", shown)


def admit(cluster, case, value):
    cluster.api.patch("Namespace", case.namespace, {"metadata": {"labels": {LABEL: value}}})


def edit(cluster, networks):
    for network in networks:
        cluster.api.patch("Network", network.name, {"spec": network.change()})
    for network in networks:
        wait_ready(cluster, network.name)


def wait_for_refusal(case, pod, words):
    case.until(lambda: words in str(case.events(pod)), f"an event of pod {pod} says: {words}", TIMEOUT)
    assert case.pod(pod)["status"]["phase"] == "Pending"


@contextlib.contextmanager
def pods_across_edits(cluster, case, networks):
    """Start and place pods, and check them after the block has replaced the release. Yields the running pods' links."""
    for network in networks:
        create_network(cluster, network.name, network.spec())
    for network in networks:
        wait_ready(cluster, network.name)
    admit(cluster, case, "yes")
    runners = {f"runs-{networks[0].number}-{node.name}": node for node in cluster.nodes}
    case.create(*(on_all(name, networks, node) for name, node in runners.items()))
    case.running(*runners, limit=TIMEOUT)
    before = {name: links(case, name) for name in runners}

    admit(cluster, case, None)
    for network, node in zip(networks, itertools.cycle(cluster.nodes)):
        case.create(joined(network.name, network.name, nodeSelector={"kubernetes.io/hostname": node.name}))
    for network in networks:
        wait_for_refusal(case, network.name, f"may not use {network.name}")

    edit(cluster, [each for each in networks if not each.is_edited_late])
    with replacing_release(cluster):
        yield before
    edit(cluster, [each for each in networks if each.is_edited_late])
    admit(cluster, case, "yes")

    for network in networks:
        check_waiting_pod(case, network, runner=min(runners))
    assert {name: links(case, name) for name in runners} == before
    check_new_pods(cluster, case, networks)


def check_waiting_pod(case, network, runner):
    """It gets one version of its Network. Unless that is impossible, it is on the wire of the running pods."""
    name = network.name
    if network.edit == "replaced":
        wait_for_refusal(case, name, "recreate the pod")
        case.delete(name)
        return

    case.running(name, limit=TIMEOUT)
    own = address(case, name, name)
    assert f"inet {own}/{24 if network.edit == 'widened' else 25}" in links(case, name)
    wait_connected(case, name, {name: own, runner: address(case, runner, name)})


def check_new_pods(cluster, case, networks):
    """They get the edited Networks."""
    pods = {f"new-{node.name}": node for node in cluster.nodes[:2]}
    case.create(*(on_all(name, networks, node) for name, node in pods.items()))
    case.running(*pods, limit=TIMEOUT)
    for network in networks:
        by_pod = {pod: address(case, pod, network.name) for pod in pods}
        assert all(each.startswith("198.19.") == (network.edit == "replaced") for each in by_pod.values())
        wait_connected(case, network.name, by_pod)
    case.delete(*pods)


@pytest.fixture
def last_release(cluster, case):
    cluster.install(VALUES | {"image.tag": agent_image.RELEASED}, "--wait", chart=agent_image.released_chart())
    try:
        yield
    finally:
        cluster.kubectl("delete", "pods", "--all", f"--namespace={case.namespace}", limit=TIMEOUT)
        case.until(lambda: not case.api.list("ResourceClaim"), "the claims are gone", TIMEOUT)
        cluster.kubectl("delete", "networks", "--all")
        until(lambda: not generated(cluster), "the generated objects are gone", TIMEOUT)
        cluster.uninstall()


@pytest.mark.timeout(3600)
@pytest.mark.usefixtures("last_release")
def test_running_pods_keep_their_links_and_waiting_pods_get_one_version(cluster, case):
    with pods_across_edits(cluster, case, networks_from(0)) as of_last_release:
        cluster.install(VALUES)

    with pods_across_edits(cluster, case, networks_from(10)):
        cluster.helm("rollback", helm.NAME)

    assert {name: links(case, name) for name in of_last_release} == of_last_release
