"""Changes a site's policies at random while connections are open, and compares what they deliver with the promises."""

import asyncio
import collections
from typing import NamedTuple

from tests.policy import changes, connections, packets, transitions
from tests.policy.sites import ADMIN, LAN

_CONNECTIONS = 90


class Difference(NamedTuple):
    connection: connections.Connection
    tracked: set[str]
    expected: list[bool | None]
    arrived: list[bool]


class Scenario:
    """Some connections last through several changes. ``seen`` counts the kinds of case that were checked."""

    def __init__(self, site, seed):
        self.seen = collections.Counter()
        self._site, self._cluster, self._random = site, site.cluster, changes.Changes(seed)
        self._revisions = collections.Counter()
        self._open = {}
        """For each connection's sockets, the ends that have been filtered since it opened."""

    async def start(self):
        site = self._site
        await site.start(*self._random.pods())
        for each in (site.outside, *map(site.netns, self._cluster.pods)):
            packets.accept_on_any_link(each)
        for pod in self._cluster.pods:
            if (network := self._random.detours.get(pod.name)) and set(pod.addresses) == {LAN, ADMIN}:
                site.misdirect(pod, network, ADMIN if network == LAN else LAN)

    async def change(self):
        """Open connections, change policies, and return a ``Difference`` for each connection that then misbehaves."""
        await self._connect()
        async with connections.traffic(self._open):
            self._edit_policies()
            twins = changes.twins(each.connection for each in self._open)
            await self._settle(changes.markers(self._cluster.pods, self._revisions) + twins)

        expected = {each: self._expected(each.connection, tracked) for each, tracked in self._open.items()}
        wrong = await asyncio.to_thread(connections.exchange, expected)
        found = [Difference(each.connection, self._open[each], expected[each], got) for each, got in wrong.items()]
        allowed = [each for each in self._open if self._cluster.allows(each.connection.flow)]
        self.close(kept=self._random.sample(allowed, len(allowed) * 2 // 5))
        return found

    async def _connect(self):
        new, namespaces = self._random.connections(self._cluster, _CONNECTIONS - len(self._open)), self._site.namespaces
        await self._settle(changes.twins(new))
        for each in new:
            self._open[connections.Sockets(namespaces, each)] = self._cluster.filtered(each.flow)

    def _edit_policies(self):
        bodies = {each["metadata"]["name"]: each for each in self._cluster.policies}
        for pod in self._cluster.pods:
            edit = self._random.choice(["put"] * 3 + ["remove"] * 2 + ["keep"])
            if edit == "put":
                self._revisions[pod.name] += 1
                self._site.put(self._random.policy(pod, self._revisions[pod.name]))
            elif edit == "remove" and pod.name in bodies:
                self._site.remove(bodies[pod.name])

    async def _settle(self, flows):
        wrong = await self._site.settle(flows)
        assert not wrong, "\n".join([*map(str, wrong.items()), self._site.describe()])

    def _expected(self, connection, tracked):
        flow, filtered = connection.flow, self._cluster.filtered(connection.flow)
        tracked.intersection_update(filtered)
        kind = "equal ports" if flow.port == connection.client_port else flow.protocol
        self.seen[kind, "first policy" if filtered - tracked else "later", self._cluster.allows(flow)] += 1
        return transitions.expected(self._cluster, connection, tracked)

    def close(self, kept=()):
        for sockets in set(self._open) - set(kept):
            del self._open[sockets]
            sockets.close()
