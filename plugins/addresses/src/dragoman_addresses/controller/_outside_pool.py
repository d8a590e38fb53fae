"""Frees the stable addresses that their pool no longer contains.

The next pod would get another address in any case. But a replica that was scaled down has no next pod, so its address
would be kept from the pool that has the range now.

An address is freed once no pod has it, and it has been outside for the retention time. That time is counted in an
annotation of the reservation, so a restart of the controller does not prolong it. Only a pool that is *in force*
counts: one that is missing, retired, refused or edited by hand frees nothing.

A fixed address that an edit has replaced is freed without that delay. Only an item with a MAC leaves one behind,
because the MAC names its reservation.
"""

import json
import time
from collections import defaultdict
from typing import NamedTuple

from dragoman_addresses.controller._watches import PoolRecord, Watches, pool_of
from dragoman_addresses.model import _fixed
from dragoman_addresses.model._reservations import FIXED, OUTSIDE_POOL, RESERVATIONS, Reservation, find
from dragoman_addresses.model.spec import POOLS, StoredPool
from dragoman_hookspecs import Cluster, Context, JsonObject, api_path
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.controllers import WorkQueue
from dragoman_kit.generated import annotation
from dragoman_kit.pools import ipset
from dragoman_kit.timestamps import format_time, parse_time


class _Version(NamedTuple):
    """One spec of one AddressPool object."""

    uid: str
    generation: int


class OutsidePool:
    """The part of the controller that compares the unheld reservations with their pools."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, retention_seconds: float) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._watches = watches
        self._retention = retention_seconds
        self._clock_offset = time.time() - time.monotonic()
        """Turns the monotonic time into a time of day, which a step of the system's clock then does not move."""
        self._by_pool: defaultdict[str, set[str]] = defaultdict(set)
        """The names of each pool's reservations."""
        self.queue = WorkQueue(self._reconcile, context.logger)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.subscribe(watches.reservations, self._reservation_changed)

    def _pool_changed(self, pool: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        if _in_force(old) != _in_force(new):
            for name in self._by_pool.get(pool, set()).copy():
                self.queue.add(name)

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        if old and (new is None or new.pool != old.pool):
            self._by_pool[old.pool].discard(name)
            if not self._by_pool[old.pool]:
                del self._by_pool[old.pool]
        if new:
            self._by_pool[new.pool].add(name)
            self.queue.add(name)

    def _reconcile(self, name: str) -> None:
        """Record since when each address is outside, and free those whose time is over."""
        reservation = self._watches.reservations.get(name)
        if reservation is None or reservation.holders or not reservation.addresses:
            return
        record = self._watches.pools.get(reservation.pool)
        version = _in_force(record)
        if not (version and record and (pool := pool_of(record))):
            return

        now, recorded = self._clock_offset + time.monotonic(), _recorded(reservation, version)
        contains = pool.contains if reservation.owner.kind == FIXED else pool.assigns
        outside = (address for address in reservation.addresses if not contains(address))
        since = {address: parse_time(recorded.get(ipset.label(address))) or now for address in outside}
        expired = [address for address, start in since.items() if now - start >= self._retention]
        expired = sorted({*expired, *_fixed.superseded(reservation, pool)})
        value = _annotation(version, since) if since else ""

        # The event of each write causes the next pass, as does that of a write which has come first.
        if expired:
            self._free(reservation.with_annotation(OUTSIDE_POOL, value), expired, version)
        elif value != annotation(reservation.body, OUTSIDE_POOL):
            reservation.with_annotation(OUTSIDE_POOL, value).write(self._cluster)
        elif since:
            self.queue.add(name, after=min(since.values()) + self._retention - now)

    def _free(self, reservation: Reservation, expired: list[int], version: _Version) -> None:
        """Remove addresses from a reservation, unless it or its pool has changed. ``_stable`` deletes the blocks."""
        body = find(self._cluster, api_path(POOLS, reservation.pool))
        if body is None or _in_force(PoolRecord(body, StoredPool.of(body))) != version:
            return

        kept = tuple(address for address in reservation.addresses if address not in expired)
        # That of a virtual machine also records which workload and pool may use its IPAMClaim.
        if kept or reservation.owner.can_migrate:
            # ``with_holders`` keeps a restored reservation marked as such.
            if not reservation.with_holders(()).with_addresses(kept).write(self._cluster):
                return
        else:
            seen = reservation.body["metadata"]["resourceVersion"]
            self._cluster.delete(api_path(RESERVATIONS, reservation.name), uid=reservation.uid, resource_version=seen)
        freed = ", ".join(map(ipset.label, expired))
        self._logger.info("freed %s of %s, which pool %s no longer has", freed, reservation.name, reservation.pool)


def _in_force(record: PoolRecord | None) -> _Version | None:
    """Return a pool's version if it serves new pods, and has the addresses that its author has given it."""
    if record is None or (pool := pool_of(record)) is None:
        return None
    is_accepted = pool.other_gateways is not None and not pool.refusal
    if pool.retired or not is_accepted or (pool.origin and not PoolAnnotations(record.body).is_as_generated):
        return None
    metadata = record.body["metadata"]
    return _Version(metadata["uid"], metadata.get("generation", 0))


def _annotation(version: _Version, since: dict[int, float]) -> str:
    times = {ipset.label(address): format_time(start, "microseconds") for address, start in since.items()}
    return json.dumps({"poolUID": version.uid, "poolGeneration": version.generation, "since": times})


def _recorded(reservation: Reservation, version: _Version) -> JsonObject:
    """Return the recorded time of each address, unless the pool has had a version since that was not compared."""
    try:
        stored = json.loads(annotation(reservation.body, OUTSIDE_POOL))
        follows = stored["poolUID"] == version.uid and version.generation - stored["poolGeneration"] in (0, 1)
        return {label: str(text) for label, text in stored["since"].items()} if follows else {}
    except ValueError, KeyError, TypeError, AttributeError:
        return {}
