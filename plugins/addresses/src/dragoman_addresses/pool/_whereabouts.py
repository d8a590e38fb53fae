"""Shares a pool's ranges with whereabouts, while both assign addresses during a migration from Multus.

whereabouts keeps the addresses of a subnet in an IPPool object, and changes it only by compare-and-swap. A node skips
the addresses that it finds there, and adds its own in the same way before a pod gets them. It also reserves each one
against IPPools that whereabouts creates later. Blocks still keep the nodes apart, so nothing has to be converted when
whereabouts is removed.
"""

from __future__ import annotations

import ipaddress
import random
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool._overlapping import API_VERSION, OWN, OverlappingReservation, OverlappingReservations
from dragoman_addresses.pool._reservations import find_pod
from dragoman_addresses.pool.blocks import holder_label
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, JsonObject, Problem, api_path
from dragoman_kit.controllers import Informer

IP_POOLS = f"/apis/{API_VERSION}/ippools"
_NETWORK_STATUS = "k8s.v1.cni.cncf.io/network-status"
_GRANT = "set the chart value plugins.addresses.writeWhereabouts=true, or apply this release's RBAC rules"
_ATTEMPTS = 25
_FIRST_LIST_SECONDS = 2.0
_ABSENT_SECONDS = 60.0
"""For this long after finding that whereabouts is not installed, a node does not ask again."""
KEPT = ""
"""In place of a node's name, for the addresses of reservations. Nodes add them, and the controller keeps them."""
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
        except (AttributeError, KeyError, TypeError, ValueError):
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
        return {address for address, each in self.entries.items() if not each.get("id", "").startswith(OWN)}

    def of_node(self, container_id: str) -> set[int]:
        return {address for address, each in self.entries.items() if each.get("id") == container_id}


class _Denied(Exception):
    """The agent may not write an IPPool."""


class Whereabouts:
    """The entries and reservations of one node. Not thread-safe. Methods raise ``DragomanError``.

    ``was_denied``: the agent had no right to record the last assignment completely.
    """

    def __init__(self, cluster: Cluster, node: str, driver: str, clock: Callable[[], float]) -> None:
        self._cluster = cluster
        self._id = f"{OWN}{driver}/{node}"
        self.reservations = OverlappingReservations(cluster, self._id, holder_label(driver, node))
        self._clock = clock
        self._absent_until = clock()
        self._random = random.SystemRandom()
        self._is_new = True
        self.has_entries = False
        self.was_denied = False

    def assign(self, pool: Pool, allocate: Callable[[Pool], tuple[int, ...]]) -> tuple[int, ...]:
        """Have ``allocate`` choose among the addresses that whereabouts has not given out, and record the choice."""
        reserved, self.was_denied = set[int](), False
        for attempt in range(_ATTEMPTS):
            if pool.whereabouts is None or (found := self._list()) is None:
                return allocate(pool)
            shared = self._with_missing(found, pool)
            taken = reserved.union(*(each.of_whereabouts() for each in shared))
            addresses = allocate(pool.without(IpSet.of(ipset.on_network(each, pool.network) for each in taken)))
            try:
                if all(self._write(each, _plain(addresses), ()) for each in shared):
                    if not (others := self._reserve(_reservations(pool, shared, _plain(addresses)))):
                        return addresses
                    reserved |= others
            except _Denied:
                self._refuse_beside_whereabouts(pool, shared)
                self.was_denied = True
                return addresses
            time.sleep(self._random.uniform(0, 0.02 * attempt))
        raise DeviceError(f"others changed the IPPool of whereabouts in {_ATTEMPTS} attempts; the kubelet will retry")

    def find_entries(self) -> bool:
        """Return ``has_entries``. The first call looks for those of an earlier run, whose pool may be gone."""
        if self._is_new:
            try:
                found = [_IpPool.of(each) for each in self._cluster.list(IP_POOLS)]
            except ApiRefused as error:
                if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
                    raise
                self._is_new = error.status == HTTPStatus.FORBIDDEN
            else:
                self.has_entries |= any(each.of_node(self._id) for each in found)
                self._is_new = False
        return self.has_entries

    def update(
        self, pools: Sequence[Pool], used: Callable[[str], set[int]], confirmed: Callable[[], set[int]] | None = None
    ) -> list[Problem]:
        """Add the entries and reservations that addresses in use lack, and remove the others.

        ``used`` returns the addresses that this node uses on a network. If that can lag, ``confirmed`` returns all
        that are in use; it is called after the entries were read.
        """
        using = [(pool, own) for pool in pools if (own := _plain(filter(pool.assigns, used(pool.network))))]
        if not (using or self.find_entries()) or (found := self._list()) is None:
            return []
        for pool, _ in using:
            found = [*found, *(each for each in self._with_missing(found, pool) if each not in found)]
        # A reservation never outlives its entry, which is what the next run looks for after a crash.
        kept = _plain(confirmed() if confirmed else used(""))
        reserved = self.reservations.prune(kept)
        duplicates, unrecorded, remaining = set[int](), set[int](), False
        for each in found:
            wanted = set[int]().union(*(addresses for pool, addresses in using if each.is_for(pool)))
            own = each.of_node(self._id)
            duplicates |= wanted & each.of_whereabouts()
            remaining |= bool(wanted | own & kept)
            # Only an assignment replaces the entry of another node, so two nodes never take turns at it.
            missing = {address for address in wanted - set(each.entries) if address in each.subnet}
            try:
                remaining |= not self._write(each, missing, own - kept)  # after a conflict, the next pass tries again
            except _Denied:
                unrecorded |= missing
        self.has_entries, self._is_new = remaining, False
        for pool, own in using:
            shared = [each for each in found if each.is_for(pool)]
            unrecorded |= self._restore(_reservations(pool, shared, own - duplicates - unrecorded), reserved)
        denied = [_unrecorded(pool) for pool, own in using if own & unrecorded]
        return [*map(_duplicate, sorted(duplicates)), *denied]

    def _reserve(self, wanted: Iterable[OverlappingReservation]) -> set[int]:
        """Return addresses to avoid, if one of the wanted ones is reserved for another."""
        try:
            return next(filter(None, map(self.reservations.take, wanted)), set())
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:
                raise DeviceError(f"cannot write an OverlappingRangeIPReservation of whereabouts: {error}") from error
            # The RBAC rules of an earlier release. The entries in the IPPools protect the address as they did then.
            self.was_denied = True
            return set()

    def _restore(self, wanted: Sequence[OverlappingReservation], existing: Collection[tuple[str, str]]) -> set[int]:
        """Create the missing reservations. Returns their addresses if the agent may not."""
        missing = [each for each in wanted if (each.namespace, each.name) not in existing]
        try:
            for each in missing:
                self.reservations.create(each)
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:
                raise
            return {each.address for each in missing}
        return set()

    def _refuse_beside_whereabouts(self, pool: Pool, shared: Iterable[_IpPool]) -> None:
        """Raise if a pod has an address of whereabouts. Its CRDs and stale entries remain after it is removed."""
        for ip_pool in shared:
            for address in ip_pool.of_whereabouts():
                reference = ip_pool.entries[address].get("podref", "")
                namespace, _, name = reference.partition("/")
                pod = find_pod(self._cluster, namespace, name) if namespace else None
                if pod and _may_have(pod, address):
                    raise DeviceError(
                        f"whereabouts also assigns from {pool.title} (pod {reference}), and "
                        f"the agent may not record its addresses in IPPool {ip_pool.body['metadata']['name']}; {_GRANT}"
                    )

    def _list(self) -> list[_IpPool] | None:
        if self._clock() < self._absent_until:
            return None
        try:
            return [_IpPool.of(each) for each in self._cluster.list(IP_POOLS)]
        except ApiRefused as error:
            if error.status == HTTPStatus.NOT_FOUND:
                self._absent_until, self.has_entries = self._clock() + _ABSENT_SECONDS, False
                return None
            advice = "allow the agent to list ippools.whereabouts.cni.cncf.io"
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
        # The nightly clean-up of whereabouts frees an entry whose pod does not show the address yet, and keeps one
        # that names no pod.
        entry = {"id": self._id, "podref": ""}
        entries |= {each: entry for each in add if each in ip_pool.subnet and each - start < _OFFSETS}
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
            if error.status == HTTPStatus.FORBIDDEN:
                raise _Denied from error
            if error.status != HTTPStatus.CONFLICT:
                raise DeviceError(f"cannot write IPPool {metadata['name']} of whereabouts: {error}") from error
            return False
        return True


class Watches:
    """Calls ``changed`` when an IPPool appears or disappears, or a reservation of the node is deleted."""

    def __init__(self, cluster: Cluster, whereabouts: Whereabouts, changed: Callable[[], None]) -> None:
        self._cluster = cluster
        self._whereabouts = whereabouts
        self._changed = changed
        self._informers: list[Informer[Any]] = []

    def update(self) -> None:
        """Watch only while the node has entries."""
        if not self._whereabouts.has_entries:
            self.close()
        elif not self._informers:
            self._start(IP_POOLS, lambda *_: self._changed())
            self._start(self._whereabouts.reservations.path, lambda _name, old, _new: old and self._changed())

    def close(self) -> None:
        while self._informers:
            self._informers.pop().stop()

    def _start(self, path: str, on_change: Callable[[str, str | None, str | None], object]) -> None:
        informer = Informer(self._cluster, path, transform=_uid, on_change=on_change, tolerate=ANY_REFUSAL)
        self._informers.append(informer)
        informer.start()


class TheirAddresses:
    """The addresses that whereabouts has assigned. They are watched from the first question about a shared pool."""

    def __init__(self, cluster: Cluster, changed: Callable[[], None]) -> None:
        self._is_started = False
        self._informer = Informer(
            cluster,
            IP_POOLS,
            transform=_IpPool.of,
            on_change=lambda *_: changed(),
            tolerate=ANY_REFUSAL,
            on_refusal=lambda _: changed(),
            retry_seconds=_ABSENT_SECONDS,
            optional=True,
        )

    def of(self, pool: Pool) -> IpSet:
        """Return those of the IPPools that share the pool's ranges, as far as they are known yet."""
        if pool.whereabouts is None or self._informer.refusal:
            return IpSet()
        if not self._is_started:
            self._is_started = True
            self._informer.start()
            self._informer.wait(_FIRST_LIST_SECONDS)  # so that a restart does not publish a count without them
        shared = [each for each in self._informer.snapshot().values() if each.is_for(pool)]
        return IpSet.of(ipset.on_network(address, pool.network) for each in shared for address in each.of_whereabouts())

    def close(self) -> None:
        self._informer.stop()


def _uid(body: JsonObject) -> str:
    return str(body["metadata"]["uid"])


def _reservations(pool: Pool, shared: Iterable[_IpPool], addresses: Collection[int]) -> list[OverlappingReservation]:
    """whereabouts looks for them in the namespace of its IPPools."""
    assert pool.whereabouts is not None
    return [
        OverlappingReservation(namespace=namespace, network=pool.whereabouts.network_name, address=address)
        for namespace in sorted({each.body["metadata"]["namespace"] for each in shared})
        for address in sorted(addresses)
    ]


def _may_have(pod: JsonObject, address: int) -> bool:
    """A StatefulSet's pod that has moved to Dragoman has the name in a stale entry, but claims and another address."""
    status = (pod["metadata"].get("annotations") or {}).get(_NETWORK_STATUS, "")
    return f'"{ipset.ip(address)}"' in status or not (pod.get("spec") or {}).get("resourceClaims")


def _duplicate(address: int) -> Problem:
    return Problem(
        reason="AddressAssignedByWhereabouts",
        message=f"address {ipset.ip(address)} is in use here, and whereabouts has assigned it too",
        advice="delete one of the two pods",
        addresses=(str(ipset.ip(address)),),
    )


def _unrecorded(pool: Pool) -> Problem:
    return Problem(
        reason="WhereaboutsNotWritable",
        message=f"the agent may not record the addresses of {pool.title} in the objects of whereabouts, "
        "which could assign them again",
        advice=f"if whereabouts is gone, delete its CRDs; otherwise {_GRANT}",
    )


def _plain(addresses: Iterable[int]) -> set[int]:
    """An IPPool knows nothing of our networks."""
    return {ipset.on_network(each, "") for each in addresses}


def _subnets(pool: Pool) -> Iterator[range]:
    for each in pool.subnets:
        start = ipset.on_network(each.network.start, "")
        yield range(start, start + each.network.stop - each.network.start)


def _name(cidr: str) -> str:
    return cidr.replace(":", "-").replace("/", "-")
