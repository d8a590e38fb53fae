"""Plays Kubernetes for a service: the controllers of its Deployment and ReplicaSets, the kubelets, and evictions.

Whatever any of them could do next is an *action*, and the dice choose among those.
"""

import asyncio
from collections import Counter
from functools import partial

from dragoman_testkit.waiting import eventually
from tests.e2e.network_histories.moves.service import TIMEOUT


class Deployment:
    """Changes take effect in ``settle``."""

    def __init__(self, service, dice, log):
        self.replicas = 0
        self._service = service
        self._dice = dice
        self._log = log
        self._revision = 0
        self._last_good = 0
        self._broken = set()
        """The revisions whose pods never become ready."""
        self._sizes = Counter()
        """The ``replicas`` of each revision's ReplicaSet."""
        self._max_surge, self._max_unavailable = 1, 0

    def update(self, *, max_surge=1, max_unavailable=0, is_broken=False):
        """Change the template."""
        self._max_surge, self._max_unavailable = max_surge, max_unavailable
        self._revision = max(self._last_good, *self._broken, 0) + 1
        if is_broken:
            self._broken.add(self._revision)
        else:
            self._last_good = self._revision
        self._log.append(f"  revision {self._revision}: {max_surge=}, {max_unavailable=}, {is_broken=}")

    def undo(self):
        """Go back to the last template that works, as ``kubectl rollout undo`` does."""
        self._revision = self._last_good

    def evict(self, pod=None):
        """Evict this pod, or any."""
        if pod := pod or (self._live() and self._dice.choice(self._live())):
            self._log.append(f"  evict {pod.name}")
            self._service.terminate(pod)

    async def settle(self, *interruptions):
        """Act until nothing is left to do. Each of the ``interruptions`` is called once, at any point."""
        waiting = list(interruptions)
        while (actions := self._actions()) or waiting:
            if waiting and (not actions or self._dice.random() < 0.25):
                waiting.pop(0)()
            else:
                await self._dice.choice(actions)()
            await asyncio.sleep(self._dice.choice((0, 0, 0.1, 0.5)))

    def _actions(self):
        # A ReplicaSet reacts at once, and the Deployment's controller waits for its status.
        return list(self._of_replica_sets()) or [*self._of_deployment(), *self._of_kubelets()]

    def _of_replica_sets(self):
        for revision, size in self._sizes.items():
            pods = self._live(revision)
            if len(pods) < size:
                yield partial(self._create, revision)
            elif len(pods) > size:
                yield from (partial(self._delete, pod) for pod in [pod for pod in pods if not pod.is_ready] or pods)

    def _of_deployment(self):
        """Yield the steps of a rolling update."""
        new, sizes = self._revision, self._sizes
        if sizes[new] > self.replicas:
            yield partial(self._resize, new, -1)
        elif sizes[new] < self.replicas and sizes.total() < self.replicas + self._max_surge:
            yield partial(self._resize, new, +1)

        available = Counter(pod.revision for pod in self._live() if pod.is_ready)
        min_available = self.replicas - self._max_unavailable
        if sizes.total() - (sizes[new] - available[new]) > min_available:
            for old in (revision for revision, size in sizes.items() if size and revision != new):
                if sizes[old] > available[old] or available.total() > min_available:
                    yield partial(self._resize, old, -1)

    def _of_kubelets(self):
        for pod in self._service.pods:
            if pod.is_terminating:
                yield partial(self._end, pod)
            elif not pod.server and self._can_start(pod):
                yield partial(self._start, pod)
            elif pod.server and not (pod.is_ready or pod.is_broken):
                yield partial(self._pass_probe, pod)

    def _live(self, revision=None):
        return [pod for pod in self._service.pods if not pod.is_terminating and revision in (None, pod.revision)]

    def _can_start(self, pod):
        """Without ``failoverSeconds``, a pod waits for a holder of its own ReplicaSet."""
        service, holder = self._service, self._service.holder()
        waits = not service.has_failover and holder not in (None, pod) and holder.revision == pod.revision
        return service.is_running(pod) or not waits

    async def _resize(self, revision, change):
        self._sizes[revision] += change

    async def _create(self, revision):
        service = self._service
        # As with a topologySpreadConstraint, the replicas of a revision are on different nodes if possible.
        taken = Counter(pod.node for pod in self._live(revision))
        node = min(self._dice.sample(service.site.nodes, len(service.site.nodes)), key=taken.__getitem__)
        pod = await service.create_pod(node, revision, is_broken=revision in self._broken)
        self._log.append(f"  create {pod.name}")

    async def _delete(self, pod):
        self._log.append(f"  delete {pod.name}")
        self._service.terminate(pod)

    async def _start(self, pod):
        service = self._service

        def is_decided():
            return service.is_running(pod) or not self._can_start(pod)

        await eventually(is_decided, f"rule 7: {pod.name} runs", TIMEOUT, pause=0.2)
        if service.is_running(pod):
            self._log.append(f"  {pod.name} runs")
            service.serve(pod)

    async def _pass_probe(self, pod):
        self._log.append(f"  {pod.name} is ready")
        self._service.set_ready(pod, is_ready=True)

    async def _end(self, pod):
        """End a pod. With ``failoverSeconds``, half of the holders are so slow that the address must move first."""
        service = self._service
        has_successor = service.has_failover and any(other.is_ready for other in self._live())
        if has_successor and self._dice.random() < 0.5:
            what = f"rule 3: the address leaves {pod.name}, which is terminating"
            await eventually(lambda: service.holder() is not pod, what, TIMEOUT, pause=0.2)
        self._log.append(f"  {pod.name} ends")
        await service.end(pod)
