"""The part of the support bundle that is about addresses."""

from __future__ import annotations

from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit.commands.kinds import ADDRESS_POOLS
from dragoman_kit.commands.reader import ClusterReader

_METADATA = ("name", "uid", "generation", "creationTimestamp")


def pools(cluster: Cluster, _driver: str) -> list[JsonObject]:
    """Return the AddressPools without their labels and annotations."""
    found = ClusterReader(cluster).require(ADDRESS_POOLS)
    return [each | {"metadata": {key: each["metadata"].get(key) for key in _METADATA}} for each in found]
