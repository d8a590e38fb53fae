"""Shares a pool's ranges with whereabouts, while both assign addresses during a migration from Multus.

whereabouts, an IPAM plugin, lists the addresses in use in a subnet as *entries* of an IPPool object, and changes that
only by compare-and-swap. A node skips the addresses that it finds there, and adds its own in the same way before a pod
gets them. It also writes an OverlappingRangeIPReservation for each, which protects the address from IPPools that
whereabouts creates later. Our nodes still keep apart from each other by their AddressBlocks, so nothing has to be
converted when whereabouts is removed.

In this module, ``pool`` is an AddressPool, ``ip_pool`` an IPPool of whereabouts, and a *reservation* an
OverlappingRangeIPReservation. Addresses are integers that also encode the name of the pool's network (see ``ipset``).
whereabouts knows no such names, so its objects are compared with *plain* addresses, from which the name is removed.
"""

import random
import time
from collections.abc import Callable, Collection, Iterable, Sequence
from http import HTTPStatus

from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._pods import find_pod
from dragoman_addresses.model.blocks import holder_label
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.model.whereabouts._ip_pools import (
    EntryWatch,
    Interest,
    IpPool,
    IpPoolReader,
    Reading,
    container_id,
    plain_subnets,
    range_name,
)
from dragoman_addresses.model.whereabouts._overlapping import (
    API_VERSION,
    OverlappingReservation,
    OverlappingReservations,
)
from dragoman_hookspecs import ApiRefused, Cluster, DeviceError, Problem, api_path
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_GRANT = "set the chart value plugins.addresses.writeWhereabouts=true, or apply this release's RBAC rules"
_ATTEMPTS = 25
_PAUSE_STEP_SECONDS = 0.02
_ABSENT_SECONDS = 60.0
"""For this long after finding that whereabouts is not installed, a node does not ask again."""
KEPT = ""
"""Stands in for a node's name in the entries of stable addresses. Nodes add those, and the controller keeps them."""


class _Denied(Exception):
    """The agent may not write an IPPool."""


class Whereabouts:
    """What one node records in whereabouts' objects: IPPool entries and OverlappingRangeIPReservations.

    Not thread-safe. Methods raise ``DragomanError``.

    ``assign`` records new addresses. ``update`` is called periodically, and repairs the records.

    If ``changed`` is given, whereabouts' objects are watched while the node has entries, and ``changed`` is called
    whenever another ``update`` may be due.
    """

    def __init__(
        self,
        cluster: Cluster,
        node: str,
        driver: str,
        clock: Callable[[], float],
        reader: IpPoolReader | None = None,
        changed: Callable[[], None] | None = None,
    ) -> None:
        self._cluster = cluster
        self._id = container_id(driver, node)
        self._reader = reader or IpPoolReader(cluster, self._id)
        self.reservations = OverlappingReservations(cluster, self._id, holder_label(driver, node))
        self._watch = EntryWatch(cluster, self._reader, self.reservations.path, changed) if changed else None
        self._settled: Reading | None = None
        """What the last ``update`` saw, if it had nothing to write."""
        self._clock = clock
        self._absent_until = clock()
        self._random = random.SystemRandom()
        self._must_search = True
        """Whether the entries of an earlier run have yet to be looked for."""
        self.has_entries = False
        """Whether an IPPool may have entries of this node."""

    def assign(self, pool: Pool, allocate: Callable[[Pool], tuple[int, ...]]) -> tuple[int, ...]:
        """Have ``allocate`` choose among the addresses that whereabouts has not given out, and record the choice."""
        reserved = set[int]()  # the addresses that earlier attempts found reserved by whereabouts
        for attempt in range(_ATTEMPTS):
            if pool.whereabouts is None:  # The pool shares nothing.
                return allocate(pool)
            ip_pools = self._list([pool])
            if ip_pools is None:  # whereabouts is not installed.
                return allocate(pool)

            self._settled = None
            shared = self._with_missing(ip_pools, pool)
            taken = reserved.union(*(ip_pool.of_whereabouts() for ip_pool in shared))
            taken_in_pool = IpSet.of(ipset.on_network(address, pool.network) for address in taken)
            addresses = allocate(pool.without(taken_in_pool))

            # Record the choice in each IPPool, and then reserve it. If another writer was faster, choose again.
            try:
                if all(self._write(ip_pool, add=_plain(addresses), remove=()) for ip_pool in shared):
                    to_avoid = self._reserve(_reservations(pool, shared, _plain(addresses)))
                    if not to_avoid:
                        return addresses
                    reserved |= to_avoid
            except _Denied:
                # The choice cannot be recorded. That is harmless only if whereabouts is no longer in use.
                self._refuse_beside_whereabouts(pool, shared)
                return addresses
            # A growing random pause keeps competing nodes from colliding again.
            time.sleep(self._random.uniform(0, _PAUSE_STEP_SECONDS * attempt))
        raise DeviceError(f"others changed the IPPool of whereabouts in {_ATTEMPTS} attempts; the kubelet will retry")

    def find_entries(self) -> bool:
        """Return ``has_entries``. The first call looks for those of an earlier run, whose pool may be gone."""
        if self._must_search:
            try:
                ip_pools = self._reader.read(pools=())
            except ApiRefused as error:
                if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN):
                    raise
                # Look again after a 403, because the right may still be granted. A 404 means that there is no CRD.
                self._must_search = error.status == HTTPStatus.FORBIDDEN
            else:
                self.has_entries |= any(ip_pool.of_node(self._id) for ip_pool in ip_pools)
                self._must_search = False
        return self.has_entries

    def update(
        self, pools: Sequence[Pool], used: Callable[[str], set[int]], confirmed: Callable[[], set[int]] | None = None
    ) -> list[Problem]:
        """Add the entries and reservations that addresses in use lack, and remove the others.

        ``used`` returns the addresses that this node uses on the named network. A caller whose ``used`` can be out of
        date also passes ``confirmed``, which returns all addresses that are really in use. It is called after the
        entries were read, and no entry of those addresses is removed. Returns the problems to report.
        """
        using = []
        for pool in pools:
            if own := _plain(filter(pool.assigns, used(pool.network))):
                using.append((pool, own))
        # What of whereabouts' objects concerns this node: its own entries, and those of its pools and addresses.
        interest = Interest(
            container_id=self._id, pools=tuple(pool for pool, _ in using), addresses=frozenset(_plain(used("")))
        )

        # Skip the repair if the last one had nothing to write, and neither the node nor the watch has seen a change.
        settled = self._settled
        if settled and self._is_unchanged(settled, interest):
            problems = settled.problems
        else:
            self._settled = None
            problems = self._repair(interest, using, confirmed)

        if self._watch and self.has_entries:
            self._watch.follow(interest)
        else:
            self.close()
        return problems

    def close(self) -> None:
        """Stop watching."""
        if self._watch:
            self._watch.close()

    def _is_unchanged(self, settled: Reading, interest: Interest) -> bool:
        if self._watch is None or settled.interest != interest:
            return False
        return self._watch.shows(settled)

    def _repair(
        self, interest: Interest, using: Sequence[tuple[Pool, set[int]]], confirmed: Callable[[], set[int]] | None
    ) -> list[Problem]:
        """Compare whereabouts' objects with the addresses in use, and write what differs.

        ``using`` has each shared pool that the node uses, with the node's addresses from it.
        """
        # A restore of etcd can bring back a reservation and its entry in a range that the node has left. Pinning an
        # IPPool makes the reader read it although none of the node's pools has its range.
        reserved_in_watch = self._watch.reserved() if self._watch else set()
        for address in reserved_in_watch - interest.addresses:
            self._reader.pin_around(address)

        # Read the IPPools, unpin those without an entry of this node, and add those that have yet to be created.
        if not (using or self.find_entries()):
            return []
        ip_pools = self._list(interest.pools)
        if ip_pools is None:
            return []
        holders = interest.holders(ip_pools)  # who has the entries that concern this node, before any write
        self._reader.pinned -= {ip_pool.name for ip_pool in ip_pools if not ip_pool.of_node(self._id)}
        ip_pools = self._with_missing_for_all(ip_pools, interest.pools)

        # Remove reservations before entries. After a crash the next run looks only for entries, so it would never find
        # a reservation that had outlived its entry.
        kept = _plain(confirmed() if confirmed else interest.addresses)
        reserved = self.reservations.prune(kept)

        # Correct each IPPool. ``duplicates`` collects the addresses that whereabouts has assigned too, and
        # ``unrecorded`` those that the agent is not allowed to record. ``is_settled`` stays true if nothing is written.
        duplicates, unrecorded = set[int](), set[int]()
        has_entries = False
        is_settled = kept == interest.addresses
        for ip_pool in ip_pools:
            wanted = set[int]().union(*(addresses for pool, addresses in using if ip_pool.is_for(pool)))
            own = ip_pool.of_node(self._id)
            staying = own & kept
            stale = own - kept
            duplicates |= wanted & ip_pool.of_whereabouts()
            # Add only entries that nobody has. If a repair replaced another node's, two nodes could take turns forever.
            missing = set(filter(ip_pool.lacks, wanted))

            if missing or stale:
                is_settled = False
            must_retry = False
            try:
                must_retry = not self._write(ip_pool, add=missing, remove=stale)  # Another writer came first.
            except _Denied:
                unrecorded |= missing
            # The next ``update`` reads the IPPools only if the node uses a shared pool, or has entries.
            if wanted or staying or must_retry:
                has_entries = True
        self.has_entries = has_entries
        self._must_search = False

        # Create the missing reservations, for the addresses that are recorded as this node's.
        for pool, own in using:
            shared = [ip_pool for ip_pool in ip_pools if ip_pool.is_for(pool)]
            needed = _reservations(pool, shared, own - duplicates - unrecorded)
            unrecorded |= self._restore(needed, reserved)
            reserved |= {reservation.key for reservation in needed}

        problems = [
            *map(_duplicate, sorted(duplicates)),
            *(_unrecorded(pool) for pool, own in using if own & unrecorded),
        ]
        if is_settled and not unrecorded:
            self._settled = Reading(interest=interest, holders=holders, reservations=reserved, problems=problems)
        return problems

    def _reserve(self, wanted: Iterable[OverlappingReservation]) -> set[int]:
        """Create the reservations, up to the first that another holds. Returns the addresses to avoid then, or none."""
        try:
            for reservation in wanted:
                if to_avoid := self.reservations.take(reservation):
                    return to_avoid
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:
                raise DeviceError(f"cannot write an OverlappingRangeIPReservation of whereabouts: {error}") from error
            # The chart's writeWhereabouts=false forbids this, and so does an API server that is starting.
        return set()

    def _restore(self, wanted: Sequence[OverlappingReservation], existing: Collection[str]) -> set[int]:
        """Create the missing reservations. Returns their addresses if the agent may not."""
        missing = [reservation for reservation in wanted if reservation.key not in existing]
        try:
            for absent in missing:
                self.reservations.create(absent)
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:
                raise
            return {reservation.address for reservation in missing}
        return set()

    def _refuse_beside_whereabouts(self, pool: Pool, shared: Iterable[IpPool]) -> None:
        """Raise if a running pod has an address from whereabouts. It is called if the agent may not write the IPPools.

        Entries alone do not show that whereabouts is in use, because its CRDs and entries remain after it is removed.
        """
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

    def _list(self, pools: Sequence[Pool]) -> list[IpPool] | None:
        """Read the IPPools of these pools, or return None if whereabouts is not installed."""
        if self._clock() < self._absent_until:
            return None
        try:
            return self._reader.read(pools)
        except ApiRefused as error:
            if error.status == HTTPStatus.NOT_FOUND:
                self._absent_until = self._clock() + _ABSENT_SECONDS
                self.has_entries = False
                return None
            advice = "allow the agent to list ippools.whereabouts.cni.cncf.io"
            raise DeviceError(f"cannot read the addresses of whereabouts ({error}); {advice}") from error

    def _with_missing_for_all(self, ip_pools: list[IpPool], pools: Sequence[Pool]) -> list[IpPool]:
        for pool in pools:
            to_create = [ip_pool for ip_pool in self._with_missing(ip_pools, pool) if ip_pool not in ip_pools]
            ip_pools = [*ip_pools, *to_create]
        return ip_pools

    def _with_missing(self, existing: Sequence[IpPool], pool: Pool) -> list[IpPool]:
        """Return the pool's IPPools, with those that whereabouts would create for its first pod."""
        assert pool.whereabouts is not None
        network = pool.whereabouts.network_name
        shared = [ip_pool for ip_pool in existing if ip_pool.is_for(pool)]
        # A new IPPool goes beside the existing ones, unless the pool names a namespace.
        namespace = next((ip_pool.namespace for ip_pool in (*shared, *existing)), self._reader.namespace)

        for subnet in plain_subnets(pool):
            exists = any(ip_pool.prefix == network and ip_pool.subnet == subnet for ip_pool in shared)
            if not exists:
                subnet_name = range_name(ipset.cidr(subnet))
                name = f"{network}-{subnet_name}" if network else subnet_name
                metadata = {"name": name, "namespace": pool.whereabouts.namespace or namespace}
                spec = {"range": ipset.cidr(subnet), "allocations": {}}
                shared.append(IpPool.of({"metadata": metadata, "spec": spec}))
        return shared

    def _write(self, ip_pool: IpPool, add: Iterable[int], remove: Collection[int]) -> bool:
        """Add and remove this node's entries in an IPPool. Returns False if it has changed since it was read."""
        start, metadata = ip_pool.subnet.start, ip_pool.body["metadata"]
        entries = {address: value for address, value in ip_pool.entries.items() if address not in remove}
        # The entry names no pod, because whereabouts' nightly clean-up keeps such an entry. It would free one whose pod
        # does not show the address yet.
        entry = {"id": self._id, "podref": ""}
        entries |= {address: entry for address in add if ip_pool.can_record(address)}
        if entries == ip_pool.entries:
            return True

        # An IPPool's key for an address is its offset from the start of the range.
        spec = ip_pool.body["spec"] | {"allocations": {str(address - start): entries[address] for address in entries}}
        body = ip_pool.body | {"apiVersion": API_VERSION, "kind": "IPPool", "spec": spec}
        collection = api_path(f"/apis/{API_VERSION}/namespaces", metadata["namespace"], "ippools")
        self.has_entries = True  # also if the answer is lost
        self._reader.pinned.add(ip_pool.name)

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


def _reservations(pool: Pool, shared: Iterable[IpPool], addresses: Collection[int]) -> list[OverlappingReservation]:
    """Return the reservations that addresses need. whereabouts looks for them in the namespace of its IPPools."""
    assert pool.whereabouts is not None
    return [
        OverlappingReservation(namespace=namespace, network=pool.whereabouts.network_name, address=address)
        for namespace in sorted({ip_pool.body["metadata"]["namespace"] for ip_pool in shared})
        for address in sorted(addresses)
    ]


def _may_have(pod: Pod, address: int) -> bool:
    """Return whether the pod that an entry of whereabouts names may really have that address.

    A stale entry can name a StatefulSet's pod that has since moved to Dragoman. Such a pod has ResourceClaims, and its
    network status does not show the address.
    """
    return f'"{ipset.ip(address)}"' in pod.network_status or not pod.claims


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
    """Return the addresses without their network's name, because an IPPool knows nothing of our networks."""
    return {ipset.on_network(address, "") for address in addresses}
