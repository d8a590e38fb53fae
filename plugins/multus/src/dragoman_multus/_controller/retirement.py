"""Holds back a definition's pool until the pool of a deleted definition with the same addresses is retired.

Pools skip the addresses that running pods have from a retired pool. After a rename, a new pool that was stored first
would not know that the old one is going, and would assign those addresses again.
"""

import contextlib
import ipaddress
import threading
from collections.abc import Iterable, Iterator

from dragoman_hookspecs import JsonObject
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.json_access import objects_at
from dragoman_multus._controller.watches import Watches
from dragoman_multus._definition.network import NetworkName


class Retirements:
    """Knows the pools of deleted definitions that are not yet retired. Create it before the informers start."""

    def __init__(self, watches: Watches) -> None:
        self._definitions = watches.definitions
        self._pools = watches.generated["AddressPool"]
        self._deleted: set[NetworkName] = set()
        self._lock = threading.Lock()
        for index in (self._definitions, self._pools):
            index.listeners.append(self._update)

    def must_wait(self, wanted: Iterable[JsonObject], stored: Iterable[JsonObject]) -> bool:
        """Return whether a definition's objects would bring a pool into use that overlaps a deleted definition's."""
        in_use = {pool["metadata"]["name"] for pool in _active_pools(stored)}
        new = _subnets(pool for pool in _active_pools(wanted) if pool["metadata"]["name"] not in in_use)
        if not new:
            return False
        leaving = _subnets(pool for name in self._deleted.copy() for pool in self._leaving(name))
        return any(subnet.overlaps(other) for subnet in new for other in leaving)

    def _update(self, name: NetworkName) -> None:
        with self._lock:
            if self._leaving(name):
                self._deleted.add(name)
            else:
                self._deleted.discard(name)

    def _leaving(self, name: NetworkName) -> list[JsonObject]:
        return [] if self._definitions.first(name) else list(_active_pools(self._pools.get(name)))


def _active_pools(objects: Iterable[JsonObject]) -> Iterator[JsonObject]:
    return (body for body in objects if objects_at(body, "spec", "ranges") and not PoolAnnotations(body).is_retired)


def _subnets(pools: Iterable[JsonObject]) -> list[ipaddress.IPv4Network | ipaddress.IPv6Network]:
    subnets = []
    for item in (item for pool in pools for item in objects_at(pool, "spec", "ranges")):
        with contextlib.suppress(ValueError):  # edited by hand
            subnets.append(ipaddress.ip_network(str(item.get("cidr")), strict=False))
    return subnets
