"""One forbidden and one allowed flow, from the switch to the pod that stays on each node and to annotated pods."""

import contextlib
from collections import Counter
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from tests.chaos import kernel
from tests.chaos.rules import MULTUS, Finding
from tests.cluster.harness.scenarios import flows

if TYPE_CHECKING:
    from tests.cluster.harness.api import Object
    from tests.cluster.harness.nodes.cluster import Cluster
    from tests.cluster.harness.nodes.node import Node

SELECTED = {"chaos.dragoman.dev/selected": "true"}
"""The labels of the pods that the policy isolates."""
SWITCH, _WIRE, _LINK = "198.18.0.62", "uplink0", "net1"
"""An address in the pods' subnet that their pool excludes, the switch's bridge, and the pods' link on it."""
_SWITCH_FOR_MULTUS = "198.18.4.14"
DEFINITION = {
    "type": "macvlan",
    "master": _WIRE,
    "ipam": {"type": "whereabouts", "range": "198.18.4.0/28", "exclude": [f"{_SWITCH_FOR_MULTUS}/32"]},
}
"""The configuration of the Multus network."""
TEMPORARY_PORT = 82
"""Allowed from a backup of etcd until its restore."""
_ATTEMPTS = 3
"""Probes in a row that an allowed flow must lose: one may meet a reboot, or an old neighbour entry."""


class Target(NamedTuple):
    """A selected pod's link, in one sandbox."""

    node: str
    boot: int
    inode: int
    pod: str
    address: str


class Verdicts:
    """Judges the probes. ``isolated``: the targets that have been seen to follow the policy."""

    def __init__(self) -> None:
        self.isolated: set[Target] = set()
        self._lost: Counter[Target] = Counter()

    def see(self, target: Target, *, forbidden: bool, allowed: bool) -> Iterator[Finding]:
        """Take whether each flow has passed."""
        where = f"{target.pod} at {target.address}"
        if forbidden:
            yield Finding("forbidden flow passed", where)
        elif allowed:
            self.isolated.add(target)
        self._lost[target] = 0 if allowed else self._lost[target] + 1
        if self._lost[target] == _ATTEMPTS:
            yield Finding("allowed flow dropped", where)


def prepare(cluster: Cluster, namespace: str) -> None:
    """Create the policies and the switch's addresses, before any agent or pod exists."""
    flows.install_crd(cluster.control_plane)
    cluster.api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    for name, network, address, length in (
        ("residents", {flows.FOR_CLASS: "uplink"}, SWITCH, 26),
        ("annotated", {flows.FOR_DEFINITION: MULTUS}, _SWITCH_FOR_MULTUS, 28),
    ):
        peers = [{"ipBlock": {"cidr": f"{address}/32"}}]
        cluster.api.within(namespace).create(flows.policy(name, network, SELECTED, peers))
        cluster.switch.ip(f"address add {address}/{length} dev {_WIRE}")


def temporary_policy() -> Object:
    """Return a policy that opens ``TEMPORARY_PORT`` of the pods that stay."""
    policy = flows.policy("temporary", {flows.FOR_CLASS: "uplink"}, SELECTED, [{"ipBlock": {"cidr": f"{SWITCH}/32"}}])
    policy["spec"]["ingress"][0]["ports"] = [{"port": TEMPORARY_PORT}]
    return policy


def targets(reading: kernel.Reading) -> list[Target]:
    """Return the selected pods that run on a node."""
    return [
        Target(reading.node, reading.boot, each.inode, each.pod, address)
        for each in reading.namespaces
        for link in each.links
        if each.pod and link.name == (_LINK if "-resident-" in each.pod else MULTUS)
        for address in link.addresses
    ]


def probe(cluster: Cluster, node: Node, reading: kernel.Reading, verdicts: Verdicts) -> Iterator[Finding]:
    """Try both flows to the targets of a recent reading."""
    for target in targets(reading):
        forbidden = flows.passes(cluster.switch, target.address, flows.CLOSED)
        allowed = flows.passes(cluster.switch, target.address, flows.OPEN, 1.0)
        if forbidden or not allowed:
            cluster.switch.ip(f"neighbour flush dev {_WIRE}")
            # The pod may have ended since the reading, and another may have its address.
            still = []
            with contextlib.suppress(OSError, AssertionError):
                still = targets(kernel.read(node.name, node.spaces.pid))
            if target not in still:
                continue
        yield from verdicts.see(target, forbidden=forbidden, allowed=allowed)
