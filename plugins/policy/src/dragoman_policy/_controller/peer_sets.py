"""Writes the answer to a query into as many PeerSets as it needs."""

from __future__ import annotations

import itertools
from collections.abc import Mapping, Set
from typing import Final

from dragoman_hookspecs import Cluster, api_path
from dragoman_policy._names import PEER_SETS
from dragoman_policy._peers import Member, shard_name, write_shard

SHARD_SIZE: Final = 1000
"""Members of one object, which then has at most 50 kB. Each change sends the whole object to the nodes that use it."""

Shards = Mapping[int, Set[Member]]


def distribute(members: Set[Member], previous: Shards) -> dict[int, set[Member]]:
    """Return the members by shard. Each stays where it is, because a node would miss it for a moment on its way."""
    shards: dict[int, set[Member]] = {0: set()}
    homeless = set(members)
    for index in sorted(previous):
        shards[index] = homeless & previous[index]
        homeless -= shards[index]
    indexes = itertools.count()
    shard = shards[next(indexes)]
    for member in sorted(homeless):
        while len(shard) >= SHARD_SIZE:
            shard = shards.setdefault(next(indexes), set())
        shard.add(member)
    return {index: each for index, each in shards.items() if each or index == 0}


class PeerSets:
    """Calls for different queries may overlap."""

    def __init__(self, cluster: Cluster, driver: str) -> None:
        self._cluster = cluster
        self._driver = driver
        self._written: dict[str, Shards] = {}
        """The last distribution of each query, which the cache may not show yet."""

    def write(self, query: str, members: Set[Member] | None, stored: Shards) -> None:
        """Write what differs from ``stored``. None deletes the set. Raises ``DragomanError``."""
        previous = self._written.pop(query, stored)
        wanted: Shards = {}
        if members is not None:
            wanted = self._written[query] = distribute(members, previous)
        # A node takes a set for complete while it has shard 0, so that is the first to go and the last to come.
        for index in sorted(stored.keys() - wanted.keys()):
            self._cluster.delete(self._path(query, index))
        for index in sorted(wanted, reverse=True):
            if wanted[index] != stored.get(index):
                self._cluster.apply(self._path(query, index), write_shard(self._driver, query, index, wanted[index]))

    def _path(self, query: str, index: int) -> str:
        return api_path(PEER_SETS, shard_name(self._driver, query, index))
