"""Reads and watches the IPPool objects, in which the IPAM plugin whereabouts lists the addresses that are in use.

A node that shares a range with whereabouts records its own addresses there too, as *entries* that carry its container
ID. It needs the IPPools of that range, and should not receive the others. ``Pool`` is one of our AddressPools.

IPPools have no labels, and whereabouts may create one at any time that overlaps a range of ours, under a name that we
cannot predict. So a node cannot select the ones that it needs. It excludes the others instead: it lists all IPPools
once, and from then on sends the field selector ``metadata.name!=A,metadata.name!=B`` for those of other ranges. A name
spells its network and subnet, so what it stands for never changes. Such a list is still one consistent read, and such a
watch still shows every new IPPool.

A node repairs its records in periodic *passes* (``_records``). A pass that finds nothing to change leaves a ``Reading``
of what it saw. While the watches show the same, the next pass is skipped. States are compared instead of events being
counted, so it does not matter what happened before the watches began, or what a restore of etcd has undone. Writes
never rely on the watches: a pass reads from the API server.
"""

import ipaddress
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from http import HTTPStatus
from urllib.parse import urlencode

from dragoman_addresses.model.spec import ANY_REFUSAL, Pool
from dragoman_addresses.model.whereabouts._overlapping import API_VERSION, OWN, reserved_address
from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, Problem
from dragoman_kit.controllers import Informer
from dragoman_kit.pools import ipset

IP_POOLS = f"/apis/{API_VERSION}/ippools"
_OFFSETS = 2**63
"""The limit for an entry's offset in its subnet. whereabouts drops those beyond, and never gets that far itself."""
_MAX_EXCLUDED = 1024
"""The most names in a selector. The API server compares each event with each. Further IPPools are read and ignored."""
_TOO_LONG = (HTTPStatus.BAD_REQUEST, HTTPStatus.REQUEST_URI_TOO_LONG, HTTPStatus.REQUEST_HEADER_FIELDS_TOO_LARGE)
"""What proxies answer to a long URL. The API server itself takes a megabyte."""
_RETRY_SECONDS = 60.0


@dataclass(frozen=True, slots=True)
class IpPool:
    """An IPPool object of whereabouts. Its addresses are integers of ``ipset`` that encode no network name."""

    body: JsonObject
    prefix: str
    """What its name has before the subnet: the network's name, and for a node slice the node's.

    A *node slice* is the part of a range that whereabouts gives to one node, with an IPPool of its own.
    """
    subnet: range
    entries: Mapping[int, JsonObject]
    """Its ``spec.allocations``, by address."""

    @classmethod
    def of(cls, body: JsonObject) -> IpPool:
        """Parse an object. A malformed one gets no subnet and no entries."""
        try:
            subnet = ipset.parse(str(ipaddress.ip_network(body["spec"]["range"], strict=False)))
            entries = {subnet.start + int(key): entry for key, entry in body["spec"]["allocations"].items()}
        except AttributeError, KeyError, TypeError, ValueError:
            return cls(body, "", range(0), {})  # whereabouts cannot use it either
        prefix = body["metadata"]["name"].removesuffix(range_name(body["spec"]["range"]))
        return cls(body, prefix.removesuffix("-"), subnet, entries)

    @property
    def name(self) -> str:
        return str(self.body["metadata"]["name"])

    @property
    def namespace(self) -> str:
        return str(self.body["metadata"]["namespace"])

    def is_for(self, pool: Pool) -> bool:
        """Return whether whereabouts assigns from it in the ranges that an AddressPool shares."""
        network = pool.whereabouts.network_name if pool.whereabouts else None
        subnets = [subnet for subnet in plain_subnets(pool) if ipset.overlap(subnet, self.subnet)]
        if network is None or not subnets:
            return False

        # The IPPool of a whole range is named after the network.
        if self.prefix == network:
            return True

        # A node slice covers only a part of a range. Its prefix is NETWORK-NODE, or NODE if the network has no name.
        is_part_of_range = self.subnet not in subnets
        has_slice_name = self.prefix.startswith(f"{network}-") if network else bool(self.prefix)
        return is_part_of_range and has_slice_name

    def can_record(self, address: int) -> bool:
        """Return whether an address is in the subnet, at an offset that whereabouts can store."""
        return address in self.subnet and address - self.subnet.start < _OFFSETS

    def lacks(self, address: int) -> bool:
        """Return whether an address could have an entry here, and has none."""
        return self.can_record(address) and address not in self.entries

    def is_theirs(self, address: int) -> bool:
        """Return whether an address's entry was written by whereabouts, and not by a node."""
        return not self.entries[address].get("id", "").startswith(OWN)

    def of_whereabouts(self) -> set[int]:
        """Return the addresses that whereabouts has assigned."""
        return set(filter(self.is_theirs, self.entries))

    def of_node(self, container_id: str) -> set[int]:
        """Return the addresses that one node has recorded."""
        return {address for address, entry in self.entries.items() if entry.get("id") == container_id}


class IpPoolReader:
    """A reader of IPPools that remembers the range of each, to exclude it from later lists. Any thread may read."""

    def __init__(self, cluster: Cluster, container_id: str, max_excluded: int = _MAX_EXCLUDED) -> None:
        self._cluster = cluster
        self._id = container_id
        self._max_excluded = max_excluded
        self._seen: dict[str, IpPool] = {}
        """The IPPools that have been read, by name and without their entries."""
        self.pinned: set[str] = set()
        """The names of those that are read whatever their range, because they may have entries of ``container_id``."""

    @property
    def namespace(self) -> str:
        """Where whereabouts seems to run."""
        return next((ip_pool.namespace for ip_pool in self._seen.copy().values()), "kube-system")

    def read(self, pools: Sequence[Pool]) -> list[IpPool]:
        """Return at least the IPPools of these pools, and the pinned ones. Raises ``DragomanError``."""
        while True:
            path = self.path(pools)
            try:
                return [self.parse(body) for body in self._cluster.list(path)]
            except ApiRefused as error:
                if error.status == HTTPStatus.NOT_FOUND:
                    self._seen.clear()
                if error.status not in _TOO_LONG or path == IP_POOLS:
                    raise
                # The URL was too long for a proxy, so try again with half as many names.
                self._max_excluded = min(self._max_excluded, len(self._seen)) // 2

    def path(self, pools: Sequence[Pool]) -> str:
        """Return the API path of the IPPools, without those that are known to be for other ranges."""
        others = [name for name, seen in self._seen.copy().items() if not any(map(seen.is_for, pools))]
        terms = [f"metadata.name!={name}" for name in others if name not in self.pinned]
        selector = ",".join(terms[: self._max_excluded])
        return f"{IP_POOLS}?{urlencode({'fieldSelector': selector}, safe='!,')}" if selector else IP_POOLS

    def parse(self, body: JsonObject) -> IpPool:
        """Read an object, and remember its range."""
        ip_pool = IpPool.of(body)
        if ip_pool.of_node(self._id):
            self.pinned.add(ip_pool.name)
        if ip_pool.subnet:
            metadata = {"name": ip_pool.name, "namespace": ip_pool.namespace}
            self._seen[ip_pool.name] = replace(ip_pool, body={"metadata": metadata}, entries={})
        return ip_pool

    def pin_around(self, address: int) -> None:
        """Pin the IPPools that could have an entry for this address."""
        self.pinned.update([name for name, seen in self._seen.copy().items() if address in seen.subnet])


def container_id(driver: str, node: str) -> str:
    """Return what marks the entries and reservations of a node."""
    return f"{OWN}{driver}/{node}"


def plain_subnets(pool: Pool) -> Iterator[range]:
    """Yield the pool's subnets as bare IP addresses, without the name of its network."""
    for subnet in pool.subnets:
        start = ipset.on_network(subnet.network.start, "")
        yield range(start, start + subnet.network.stop - subnet.network.start)


def range_name(cidr: str) -> str:
    """Return how the name of an IPPool ends."""
    return cidr.replace(":", "-").replace("/", "-")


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
