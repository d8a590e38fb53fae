"""What outlives the processes: the API server's objects, and each node's kernel and disk."""

import math
from dataclasses import dataclass

from dragoman_addresses.controller._failover.facts import Observed
from dragoman_addresses.controller._namespace_pods import PodRecord
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import FIXED, SPEC_KEY, STATE_KEY, Holder, Owner, new_reservation
from dragoman_hookspecs import AddressRole, AssignedAddresses
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset

_BLANK = new_reservation("r", "lan", "shop", Owner(kind=FIXED, name="192.0.2.50"), "")
ASSIGNED = AssignedAddresses(addresses=("192.0.2.50/24",), state={STATE_KEY: "r", SPEC_KEY: _BLANK.body["spec"]})


@dataclass(kw_only=True)
class Node:
    """A node with one pod. Its name is also that of the pod, its UID and its lease."""

    name: str
    stored: tuple[AddressRole | None, bool]
    """The role on its disk, and whether that is marked as unfinished."""
    is_muted: bool
    agent: object = None
    is_pod_ready: bool = True
    is_ready: bool = True
    has_carrier: bool = True
    is_split: bool = False
    """Whether the switch drops its frames."""
    is_cut_off: bool = False
    """Whether it cannot reach the API server."""
    is_disk_writable: bool = True
    disk_stall: float = 0.0
    """How long the next write takes."""
    kill_after: object = None
    """The step after which the agent is killed."""

    is_stopped: bool = False
    """Whether its agent is down, or hangs while the link is unmuted."""
    stopped_at: float = -math.inf
    unreachable_at: float = -math.inf
    """When it was last stopped or cut off."""
    silent_probe_at: float = -math.inf
    displaced_at: float | None = None
    """When the controller took the reservation from it, unless it has taken that again."""
    has_renewed: bool = False
    """Whether it has written itself into the reservation since it was muted as a standby."""
    was_careful: bool = True
    """Whether it has made each check that is due before a link answers."""

    @property
    def is_connected(self):
        return self.has_carrier and not self.is_split

    @property
    def answers(self):
        return self.is_connected and not self.is_muted


class Cluster:
    """The first node holds the reservation, and the others stand by. ``seconds`` is the ``failoverSeconds``, or 0."""

    def __init__(self, scheduler, seconds):
        self.scheduler, self.seconds = scheduler, seconds
        first = Node(name="a", stored=(AddressRole.ACTIVE if seconds else None, False), is_muted=False)
        self.nodes = [first, *(Node(name=name, stored=(AddressRole.STANDBY, False), is_muted=True) for name in "bc")]
        holder = Holder(node="a", lease="a", pod="a", pod_uid="a", label="a")
        self.reservation = _BLANK.with_addresses((ipset.number("192.0.2.50"),)).with_holders([holder])
        self.links = {}
        """What the claims' status shows, by node."""
        self.controller = None
        self.moves = 0
        self.causes = set()
        """Those for which the controller has named a successor."""
        self.log = []

    def note(self, text):
        self.log.append(f"{self.scheduler.now:8.3f} {text}")

    @property
    def holder(self):
        names = [holder.node for holder in self.reservation.holders]
        return next((node for node in self.nodes if node.name in names), None)

    def pod(self, name):
        (node,) = (node for node in self.nodes if node.name == name)
        return Pod(uid=name, ready_status=str(node.is_pod_ready))

    def observed(self):
        return Observed(
            reservation=self.reservation,
            seconds=self.seconds,
            links=tuple(self.links.values()),
            pods={node.name: PodRecord(uid=node.name, is_ready=node.is_pod_ready) for node in self.nodes},
            nodes={
                node.name: NodeState(name=node.name, ready="True" if node.is_ready else "Unknown")
                for node in self.nodes
            },
        )

    def changed(self):
        self.controller.loop.wake(self.scheduler.latency())

    def write(self, read, changed, writer):
        """Replace the reservation if it is still as it was ``read``, and return whether that is known to have worked.

        The request outlives its sender. Now and then it times out, and takes effect later.
        """
        scheduler, results = self.scheduler, []

        def arrive():
            results.append(self.reservation is read)
            if results[0]:
                self._replace(changed, writer)
            yield from ()

        delay = scheduler.random.uniform(1, 6) if scheduler.random.random() < 0.05 else scheduler.latency()
        scheduler.spawn(arrive(), after=delay)
        yield min(delay + scheduler.latency(), 1)
        return any(results)

    def _replace(self, changed, writer):
        before, self.reservation = self.holder, changed
        self.note(
            f"{writer} writes: holder {self.holder and self.holder.name}, {changed.body['metadata'].get('annotations')}"
        )
        if before and self.holder is None and writer == "controller":
            before.displaced_at = self.scheduler.now
        if self.holder:
            self.holder.displaced_at = None
            self.holder.has_renewed |= writer == self.holder.name
            self.moves += self.holder is not before

        self.changed()
        for node in self.nodes:
            if not node.is_cut_off:
                node.agent.provider.loop.wake(self.scheduler.latency())
