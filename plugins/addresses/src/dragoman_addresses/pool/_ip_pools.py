"""Reads the IPPool objects, in which the IPAM plugin whereabouts lists the addresses that are in use.

A node that shares a range with whereabouts records its own addresses there too, as *entries* that carry its container
ID. It needs the IPPools of that range, and should not receive the others. ``Pool`` is one of our AddressPools.

IPPools have no labels, and whereabouts may create one at any time that overlaps a range of ours, under a name that we
cannot predict. So a node cannot select the ones that it needs. It excludes the others instead: it lists all IPPools
once, and from then on sends the field selector ``metadata.name!=A,metadata.name!=B`` for those of other ranges. A name
spells its network and subnet, so what it stands for never changes. Such a list is still one consistent read, and such a
watch still shows every new IPPool.
"""

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from http import HTTPStatus
from urllib.parse import urlencode

from dragoman_addresses.pool._overlapping import API_VERSION, OWN
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import ApiRefused, Cluster, JsonObject
from dragoman_kit.pools import ipset

IP_POOLS = f"/apis/{API_VERSION}/ippools"
_OFFSETS = 2**63
"""The limit for an entry's offset in its subnet. whereabouts drops those beyond, and never gets that far itself."""
_MAX_EXCLUDED = 1024
"""The most names in a selector. The API server compares each event with each. Further IPPools are read and ignored."""
_TOO_LONG = (HTTPStatus.BAD_REQUEST, HTTPStatus.REQUEST_URI_TOO_LONG, HTTPStatus.REQUEST_HEADER_FIELDS_TOO_LARGE)
"""What proxies answer to a long URL. The API server itself takes a megabyte."""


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
