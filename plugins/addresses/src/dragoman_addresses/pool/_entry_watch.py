"""Watches the objects of the IPAM plugin whereabouts, to notice when this node's records in them need a repair.

A node that shares a range with whereabouts records its addresses there, and repairs those records in periodic *passes*
(``_whereabouts``). A pass that finds nothing to change leaves a ``Reading`` of what it saw. While the watches show the
same, the next pass is skipped. States are compared instead of events being counted, so it does not matter what happened
before the watches began, or what a restore of etcd has undone. Writes never rely on the watches: a pass reads from the
API server.

The records are of two kinds: an *entry* in an IPPool object, and a *reservation* (OverlappingRangeIPReservation).
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from dragoman_addresses.pool._ip_pools import IpPool, IpPoolReader
from dragoman_addresses.pool._overlapping import reserved_address
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import Cluster, JsonObject, Problem
from dragoman_kit.controllers import Informer

_RETRY_SECONDS = 60.0


@dataclass(frozen=True, slots=True)
class Interest:
    """What decides which entries in whereabouts' IPPools concern a node."""

    container_id: str
    """The ID that marks the node's own entries."""
    pools: tuple[Pool, ...] = ()
    """The pools that the node uses, and that share their ranges with whereabouts."""
    addresses: frozenset[int] = frozenset()
    """All addresses that the node uses, as integers of ``ipset`` that encode no network name."""

    def holders(self, ip_pools: Iterable[IpPool | None]) -> dict[str, dict[int, str]]:
        """Return the container ID of each entry that concerns the node, by IPPool and address.

        Other entries are left out, so that the pods of other nodes cause no pass.
        """
        by_ip_pool = {}
        for ip_pool in filter(None, ip_pools):
            own = ip_pool.of_node(self.container_id)
            if own or any(map(ip_pool.is_for, self.pools)):
                addresses = own | (ip_pool.entries.keys() & self.addresses)
                key = f"{ip_pool.namespace}/{ip_pool.name}"
                by_ip_pool[key] = {address: ip_pool.entries[address].get("id", "") for address in addresses}
        return by_ip_pool


@dataclass(frozen=True, slots=True, kw_only=True)
class Reading:
    """What a pass saw when it found that nothing needs a write."""

    interest: Interest
    holders: dict[str, dict[int, str]]
    """The result of ``Interest.holders``."""
    reservations: set[str]
    """The node's OverlappingRangeIPReservations, as ``namespace/name``."""
    problems: list[Problem]


class EntryWatch:
    """The watches of whereabouts' IPPools and of this node's reservations there. Not thread-safe.

    ``reservations`` is the API path of the node's reservations. ``changed`` is called when a pass may be due.
    """

    def __init__(self, cluster: Cluster, reader: IpPoolReader, reservations: str, changed: Callable[[], None]) -> None:
        self._cluster = cluster
        self._reader = reader
        self._reservations_path = reservations
        self._changed = changed
        self._interest = Interest("")
        self._ip_pools: Informer[IpPool] | None = None
        self._reservations: Informer[int] | None = None

    def follow(self, interest: Interest) -> None:
        """Start the watches, or restart one that has failed.

        The watch of IPPools leaves out those of other ranges by name. So it is also replaced when those names change.
        """
        self._interest = interest
        path = self._reader.path(interest.pools)
        current = self._ip_pools
        is_usable = current is not None and current.paths == (path,) and not current.error
        if not is_usable:
            if current:
                current.stop()
            self._ip_pools = self._start(path, self._reader.parse, self._ip_pool_changed)

        if self._reservations is None or self._reservations.error:
            self._reservations = self._start(self._reservations_path, reserved_address, lambda *_: self._changed())

    def shows(self, reading: Reading) -> bool:
        """Return whether the watches work, and agree with an earlier pass."""
        ip_pools, reservations = self._ip_pools, self._reservations
        if ip_pools is None or reservations is None:
            return False
        if ip_pools.refusal or ip_pools.error:
            return False
        # A refused watch of reservations is not compared, because old versions of whereabouts do not have that kind.
        if not reservations.refusal and reservations.snapshot().keys() != reading.reservations:
            return False
        return reading.interest.holders(ip_pools.snapshot().values()) == reading.holders

    def reserved(self) -> set[int]:
        """Return the addresses of the node's reservations."""
        return set(self._reservations.snapshot().values()) if self._reservations else set()

    def close(self) -> None:
        """Stop watching until the next ``follow``."""
        for informer in (self._ip_pools, self._reservations):
            if informer:
                informer.stop()
        self._ip_pools = self._reservations = None

    def _ip_pool_changed(self, _key: str, old: IpPool | None, new: IpPool | None) -> None:
        if old is None or self._interest.holders([old]) != self._interest.holders([new]):
            self._changed()

    def _start[T](
        self,
        path: str,
        transform: Callable[[JsonObject], T | None],
        on_change: Callable[[str, T | None, T | None], object],
    ) -> Informer[T]:
        informer = Informer(
            self._cluster,
            path,
            transform=transform,
            on_change=on_change,
            tolerate=ANY_REFUSAL,
            retry_seconds=_RETRY_SECONDS,
        )
        informer.start()
        return informer
