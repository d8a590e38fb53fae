"""Shares a pool's ranges with whereabouts, while both assign addresses during a migration from Multus.

whereabouts keeps the addresses of a subnet in an IPPool object, and changes it only by compare-and-swap. A node skips
the addresses that it finds there, and adds its own in the same way before a pod gets them. Blocks still keep the nodes
apart, so nothing has to be converted when whereabouts is removed.
"""

from __future__ import annotations

import ipaddress
import random
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from http import HTTPStatus

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, JsonObject, api_path

API_VERSION = "whereabouts.cni.cncf.io/v1alpha1"
IP_POOLS = f"/apis/{API_VERSION}/ippools"
_OWN = "dragoman/"
"""The start of the container ID in the entries of nodes."""
_ATTEMPTS = 25
_ABSENT_SECONDS = 60.0
"""For this long after finding that whereabouts is not installed, a node does not ask again."""
_OFFSETS = 2**63
"""whereabouts drops entries further into a subnet, and never gets that far itself."""


@dataclass(frozen=True, slots=True)
class _IpPool:
    """``prefix`` is what its name has before the subnet: the network's name, and for a node slice the node's."""

    body: JsonObject
    prefix: str
    subnet: range
    entries: Mapping[int, JsonObject]

    @classmethod
    def of(cls, body: JsonObject) -> _IpPool:
        try:
            subnet = ipset.parse(str(ipaddress.ip_network(body["spec"]["range"], strict=False)))
            entries = {subnet.start + int(key): each for key, each in body["spec"]["allocations"].items()}
        except (KeyError, ValueError):
            return cls(body, "", range(0), {})  # whereabouts cannot use it either
        prefix = body["metadata"]["name"].removesuffix(_name(body["spec"]["range"]))
        return cls(body, prefix.removesuffix("-"), subnet, entries)

    def is_for(self, pool: Pool) -> bool:
        network = pool.whereabouts.network_name if pool.whereabouts else None
        subnets = [each for each in _subnets(pool) if ipset.overlap(each, self.subnet)]
        if network is None or not subnets:
            return False
        is_slice = self.subnet not in subnets and (not network or self.prefix.startswith(f"{network}-"))
        return self.prefix == network or (bool(self.prefix) and is_slice)

    def of_whereabouts(self) -> set[int]:
        return {address for address, each in self.entries.items() if not each.get("id", "").startswith(_OWN)}


class Whereabouts:
    """The entries of one node. Not thread-safe. Methods raise ``DragomanError``."""

    def __init__(self, cluster: Cluster, node: str, driver: str, clock: Callable[[], float]) -> None:
        self._cluster = cluster
        # The nightly clean-up of whereabouts frees an entry whose pod does not show the address yet, and keeps one
        # that names no pod.
        self._entry = {"id": f"{_OWN}{driver}/{node}", "podref": ""}
        self._clock = clock
        self._absent_until = clock()
        self._random = random.SystemRandom()
        self._is_new = True  # an earlier run may have left entries
        self.has_entries = False

    def assign(self, pool: Pool, allocate: Callable[[Pool], tuple[int, ...]]) -> tuple[int, ...]:
        """Have ``allocate`` choose among the addresses that whereabouts has not given out, and record the choice."""
        for attempt in range(_ATTEMPTS):
            if pool.whereabouts is None or (found := self._list()) is None:
                return allocate(pool)
            shared = self._with_missing(found, pool)
            taken = (ipset.on_network(each, pool.network) for one in shared for each in one.of_whereabouts())
            addresses = allocate(pool.without(IpSet.of(taken)))
            if all(self._write(each, _plain(addresses), ()) for each in shared):
                return addresses
            time.sleep(self._random.uniform(0, 0.02 * attempt))
        raise DeviceError(f"others changed the IPPool of whereabouts in {_ATTEMPTS} attempts; the kubelet will retry")

    def update(self, pools: Sequence[Pool], used: Callable[[str], set[int]]) -> set[int]:
        """Add the entries that addresses in use lack, and remove the others. Returns the addresses that both have.

        ``used`` returns the addresses that this node uses on a network.
        """
        using = [(pool, own) for pool in pools if (own := _plain(filter(pool.assigns, used(pool.network))))]
        if not (using or self.has_entries or (pools and self._is_new)) or (found := self._list()) is None:
            return set()
        for pool, _ in using:
            found = [*found, *(each for each in self._with_missing(found, pool) if each not in found)]
        duplicates, kept, remaining = set[int](), _plain(used("")), False
        for each in found:
            wanted = set[int]().union(*(addresses for pool, addresses in using if each.is_for(pool)))
            own = {address for address, entry in each.entries.items() if entry.get("id") == self._entry["id"]}
            duplicates |= wanted & each.of_whereabouts()
            # After a conflict, the next pass tries again.
            remaining |= not self._write(each, wanted - each.of_whereabouts(), own - kept) or bool(wanted | own & kept)
        self.has_entries, self._is_new = remaining, False
        return duplicates

    def _list(self) -> list[_IpPool] | None:
        if self._clock() < self._absent_until:
            return None
        try:
            return [_IpPool.of(each) for each in self._cluster.list(IP_POOLS)]
        except ApiRefused as error:
            if error.status == HTTPStatus.NOT_FOUND:
                self._absent_until, self.has_entries = self._clock() + _ABSENT_SECONDS, False
                return None
            advice = "allow the agent to list, create and update ippools.whereabouts.cni.cncf.io"
            raise DeviceError(f"cannot read the addresses of whereabouts ({error}); {advice}") from error

    def _with_missing(self, found: Sequence[_IpPool], pool: Pool) -> list[_IpPool]:
        """Return the pool's IPPools, with those that whereabouts would create for its first pod."""
        assert pool.whereabouts is not None
        network, shared = pool.whereabouts.network_name, [each for each in found if each.is_for(pool)]
        namespace = next((each.body["metadata"]["namespace"] for each in (*shared, *found)), "kube-system")
        for subnet in _subnets(pool):
            if all((each.prefix, each.subnet) != (network, subnet) for each in shared):
                name = "-".join(filter(None, (network, _name(ipset.cidr(subnet)))))
                metadata = {"name": name, "namespace": pool.whereabouts.namespace or namespace}
                spec = {"range": ipset.cidr(subnet), "allocations": {}}
                shared.append(_IpPool.of({"metadata": metadata, "spec": spec}))
        return shared

    def _write(self, ip_pool: _IpPool, add: Iterable[int], remove: Collection[int]) -> bool:
        """Return False if the object has changed since it was read."""
        start, metadata = ip_pool.subnet.start, ip_pool.body["metadata"]
        entries = {address: each for address, each in ip_pool.entries.items() if address not in remove}
        entries |= {each: self._entry for each in add if each in ip_pool.subnet and each - start < _OFFSETS}
        if entries == ip_pool.entries:
            return True
        spec = ip_pool.body["spec"] | {"allocations": {str(each - start): entries[each] for each in entries}}
        body = ip_pool.body | {"apiVersion": API_VERSION, "kind": "IPPool", "spec": spec}
        collection = api_path(f"/apis/{API_VERSION}/namespaces", metadata["namespace"], "ippools")
        self.has_entries = True  # also if the answer is lost
        try:
            if "uid" in metadata:
                self._cluster.update(api_path(collection, metadata["name"]), body)
            else:
                self._cluster.create(collection, body)
        except ApiRefused as error:
            if error.status != HTTPStatus.CONFLICT:
                raise DeviceError(f"cannot write IPPool {metadata['name']} of whereabouts: {error}") from error
            return False
        return True


def _plain(addresses: Iterable[int]) -> set[int]:
    """An IPPool knows nothing of our networks."""
    return {ipset.on_network(each, "") for each in addresses}


def _subnets(pool: Pool) -> Iterator[range]:
    for each in pool.subnets:
        start = ipset.on_network(each.network.start, "")
        yield range(start, start + each.network.stop - each.network.start)


def _name(cidr: str) -> str:
    return cidr.replace(":", "-").replace("/", "-")
