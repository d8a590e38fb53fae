"""Watches the PeerSets in which the controller publishes the addresses of policies' peers.

A policy selects its peers by labels, which is a *query*. The query's *answer* has the addresses of those pods, its
*members*. It is split over one or more PeerSets, its *shards*.

The node has one watch, whose label selector lists the queries that its links use. It is replaced when those change.
"""

import threading
from collections.abc import Callable, Set
from typing import NamedTuple
from urllib.parse import urlencode

from dragoman_hookspecs import Context
from dragoman_kit.controllers import Index, Informer
from dragoman_policy._names import PEER_SETS
from dragoman_policy._node.policies import REFUSALS
from dragoman_policy._peers import DRIVER_LABEL, QUERY_LABEL, Answer, Member, Shard, read_shard


class _Known(NamedTuple):
    """A query's answer, cached with the shards from which it was joined."""

    shards: list[Shard]
    answer: Answer
    by_networks: dict[frozenset[str], frozenset[Member]]
    """The members that count for a link, by the link's networks."""


class _Watch(NamedTuple):
    """A watch of the PeerSets of some queries."""

    queries: Set[str]
    informer: Informer[Shard]
    shards: Index[str, Shard]
    answers: dict[str, _Known]
    """By query id. With this cache, the links of a network share one object for an answer."""


class Peers:
    """The node's view of the peers that its rules need.

    Calls ``changed(query id)`` when an answer may have changed. Only ``get`` and ``stop`` are thread-safe.
    """

    def __init__(self, context: Context, changed: Callable[[str], object]) -> None:
        self._context = context
        self._changed = changed
        self._watch: _Watch | None = None
        self._stopped = threading.Event()

    def get(self, query: str, networks: frozenset[str]) -> frozenset[Member] | None:
        """Return a query's members for a link on these networks, or None if they are not known.

        The result is the same object for as long as the query's PeerSets are unchanged.
        """
        if (watch := self._watch) is None:
            return None
        shards = watch.shards.get(query)
        if not any(shard.index == 0 for shard in shards):  # the controller writes shard 0 last
            return None

        known = watch.answers.get(query)
        if known is None or known.shards != shards:
            known = watch.answers[query] = _Known(shards, Answer.joined(shard.answer for shard in shards), {})
        if networks not in known.by_networks:
            known.by_networks.setdefault(networks, known.answer.on(networks))
        return known.by_networks[networks]

    def follow(self, queries: Set[str]) -> None:
        """Watch these queries instead. Blocks until the new watch has its list; the previous one serves meanwhile."""
        previous = self._watch
        if queries == (previous.queries if previous else set()):
            return

        self._watch = self._listed(queries) if queries else None
        if previous:
            previous.informer.stop()
        if self._stopped.is_set():
            self.stop()

        for query in queries:
            self._changed(query)

    def stop(self) -> None:
        """End the watch, also one that ``follow`` is waiting for."""
        self._stopped.set()
        if self._watch:
            self._watch.informer.stop()

    def _listed(self, queries: Set[str]) -> _Watch:
        """Start a watch of these queries, and wait for its first list."""
        selector = f"{DRIVER_LABEL}={self._context.driver_name},{QUERY_LABEL} in ({','.join(sorted(queries))})"
        shards = Index[str, Shard](lambda _, shard: [shard.query])
        shards.listeners.append(self._changed)
        informer = Informer(
            self._context.cluster,
            f"{PEER_SETS}?{urlencode({'labelSelector': selector})}",
            transform=read_shard,
            indexes=[shards],
            tolerate=REFUSALS,
            on_refusal=lambda error: self._context.logger.warning("cannot watch the peers of policies: %s", error),
        )

        informer.start()
        while not informer.wait(0.25) and not self._stopped.is_set():  # seconds; short, so that a stop is noticed
            pass
        return _Watch(queries, informer, shards, {})
