"""One random history of faults, and the guarantees that hold throughout it."""

from dragoman.reconcile.addresses.roles.rules import Step
from tests.failover.cluster import Cluster
from tests.failover.processes import Agent, Controller
from tests.failover.scheduler import Scheduler

_FAULTS = 14
_REACTION_SECONDS = 3.0
"""How long an agent that runs and reaches the API server may take to mute a link."""
_RECOVERY_SECONDS = 120.0


class History:
    """``run`` raises ``AssertionError`` with the last events if a guarantee is broken.

    With ``spares_holder``, the first holder's node has no faults.
    """

    def __init__(self, seed, *, spares_holder=False):
        self._seed, self._spares_holder = seed, spares_holder
        self._scheduler = Scheduler(seed)
        self._random = self._scheduler.random
        self.cluster = cluster = Cluster(self._scheduler, seconds=self._random.choice((0, 1, 1, 3)))
        cluster.controller = Controller(cluster)
        for node in cluster.nodes:
            node.agent = Agent(cluster, node, self._restart)
        self._active = set()

    def run(self):
        scheduler, cluster, choice = self._scheduler, self.cluster, self._random.choice
        faults = [self._unready, self._unready, self._flap, self._flap, self._cut_off, self._pull_cable, self._split]
        faults += [self._kill, self._kill_at_step, self._stall_disk, self._break_disk, self._kill_controller]

        for _ in range(_FAULTS):
            scheduler.run(scheduler.now + choice((0.05, 0.5, 2, 5, 15)) * self._random.random() * 2, self._check)
            likely = [cluster.holder or cluster.nodes[0]] * 2
            node = choice(cluster.nodes[1:] if self._spares_holder else [*cluster.nodes, *likely])
            scheduler.spawn(self._once(choice(faults), node, choice((0.1, 1, 5, 20, 30))))
        scheduler.run(scheduler.now + 60, self._check)

        for node in cluster.nodes:
            node.kill_after, node.disk_stall = None, 0.0
        scheduler.run(scheduler.now + _RECOVERY_SECONDS, self._check)
        unmuted = [node for node in cluster.nodes if not node.is_muted]
        self._require(unmuted == [cluster.holder], "in the end the holder answers, and no other link")
        reported = [name for name, link in cluster.links.items() if not link.is_muted]
        self._require(reported == [cluster.holder.name], "in the end the claims show that")

    def _check(self):
        now, nodes = self._scheduler.now, self.cluster.nodes
        for node in nodes:
            if node.is_stopped:
                node.stopped_at = now
            if node.is_stopped or node.is_cut_off:
                node.unreachable_at = now

        unmuted = [node for node in nodes if not node.is_muted]
        self._require(not self._spares_holder or unmuted == nodes[:1], "no fault of a standby moves the address")
        for node in unmuted:
            self._require(node.was_careful, f"{node.name} is unmuted without a renewal, probe or confirmation")
            if len(unmuted) > 1 and node is not self.cluster.holder:
                self._require(self._is_excused(node), f"{node.name} is unmuted too")

    def _is_excused(self, node):
        """Return whether the controller has displaced it, and its agent has had no time to learn that.

        That is the exception in docs/reference/guarantees.md. Both links were careful, so a probe has gone unheard.
        """
        if node.displaced_at is None:
            return False
        return self._scheduler.now - max(node.displaced_at, node.unreachable_at) <= _REACTION_SECONDS

    def _require(self, holds, guarantee):
        assert holds, "\n".join([f"seed {self._seed}: {guarantee}", *self.cluster.log[-70:]])

    # --- Faults: each is a generator that begins it, waits, and ends it ---------------------------------------------

    def _once(self, fault, node, seconds):
        if (fault, node.name) not in self._active:
            self._active.add((fault, node.name))
            self.cluster.note(f"FAULT {fault.__name__} of {node.name} for {seconds} s")
            yield from fault(node, seconds)
            self._active.remove((fault, node.name))

    def _unready(self, node, seconds):
        for is_ready, pause in ((False, seconds * (1 if self.cluster.seconds else 1.5)), (True, 0)):
            node.is_pod_ready = is_ready
            self.cluster.changed()
            yield pause

    def _flap(self, node, seconds):
        lost_at, node.has_carrier = self._scheduler.now, False
        node.agent.carrier_changed(was_down=True)
        yield seconds
        if not node.is_muted and seconds >= 1 and node.stopped_at < lost_at and self.cluster.seconds:
            node.was_careful = False
        node.has_carrier = True
        node.agent.carrier_changed(was_down=False)

    def _cut_off(self, node, seconds):
        """The Node is reported as unreachable much sooner than by Kubernetes, which makes more histories count."""
        node.is_cut_off = True
        yield seconds / 4
        node.is_ready = False
        self.cluster.changed()
        yield seconds
        node.is_cut_off, node.is_ready = False, True
        node.agent.provider.loop.wake()
        node.agent.status.wake()
        self.cluster.changed()

    def _pull_cable(self, node, seconds):
        self._scheduler.spawn(self._once(self._flap, node, seconds))
        yield from self._once(self._cut_off, node, seconds)

    def _split(self, node, seconds):
        node.is_split = True
        yield seconds
        node.is_split = False

    def _kill(self, node, seconds):
        self._restart(node, seconds)
        yield 0

    def _kill_at_step(self, node, _seconds):
        node.kill_after = self._random.choice(list(Step))
        yield 0

    def _restart(self, node, seconds=None):
        def start():
            node.is_stopped = False
            node.agent = Agent(self.cluster, node, self._restart)
            yield 0

        if not node.agent.is_killed:
            self.cluster.note(f"{node.name} is killed")
            node.agent.is_killed, node.is_stopped, node.kill_after = True, True, None
            self._scheduler.spawn(start(), after=seconds or self._random.choice((0.5, 5, 20)))

    def _stall_disk(self, node, seconds):
        node.disk_stall = seconds
        yield 0

    def _break_disk(self, node, seconds):
        node.is_disk_writable = False
        yield seconds
        node.is_disk_writable = True
        if not node.agent.is_killed:
            node.agent.save()

    def _kill_controller(self, _node, seconds):
        if not self.cluster.controller.is_killed:
            self.cluster.controller.is_killed = True
            yield seconds
            self.cluster.controller = Controller(self.cluster)
