"""Finds an address for an operator's replica in an exhausted pool, and counts what fills the pool for any other pod.

The count is for the event of the pod that waits. Whoever may read that need not be allowed to see other namespaces.
So it has numbers and pools, but no pod.
"""

import threading
import time
from collections.abc import Callable
from typing import NamedTuple

from dragoman_addresses.model import _shared_wires
from dragoman_addresses.model._pods import find_pod
from dragoman_addresses.model._reservations import Reservation, list_reservations, owner_of_block, read_reservation
from dragoman_addresses.model.blocks import NodeBlocks, network_of
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.pool._waiting import Exhausted
from dragoman_hookspecs import Cluster, DragomanError
from dragoman_kit.pools.ipset import IpSet

_REUSE_SECONDS = 5.0
"""How long a count is reused. A count reads all blocks of the pool, and many claims may give up at once."""
_RESERVATIONS_READ = 3
"""How many reservations of other pools are read to name those pools."""


def free_from_own_set(cluster: Cluster, own: Reservation, error: Exhausted) -> bool:
    """Free an address that the set of ``own`` keeps for a pod that is gone. Returns whether there was one.

    An operator may replace ``db-1`` by ``db-3``, and never create ``db-1`` again. Raises ``DragomanError``.
    """
    fields = {"spec.pool": own.pool, "spec.namespace": own.namespace, "spec.owner.name": own.owner.name}
    of_set = [each for each in list_reservations(cluster, fields) if each.owner.kind == own.owner.kind]
    for other in sorted(of_set, key=lambda each: each.owner.ordinal or 0):
        address = next((kept for kept in other.addresses if kept in error.candidates), None)
        # The pod of a restored reservation may be about to be restored too.
        if address is None or other.holders or other.is_restored:
            continue
        if find_pod(cluster, other.namespace, other.owner.instance):
            continue

        # The write fails if a pod has taken the reservation meanwhile, so the list has no block of that pod's.
        blocks = other.read_blocks(cluster)
        if other.with_addresses(tuple(kept for kept in other.addresses if kept != address)).write(cluster):
            for block in [each for each in blocks.blocks.values() if each.network.start == address]:
                blocks.give_back(block)
            return True
    return False


class _Count(NamedTuple):
    """The addresses of one IP family of a pool, by what has them."""

    of_nodes: int
    of_services: int
    held: int
    """Stable addresses of this pool that a pod has."""
    kept: int
    """Stable addresses of this pool that no pod has."""
    foreign: int
    """Stable addresses of other pools."""
    other_pools: list[str]
    """Some of those pools."""
    rest: int
    """Those that are in no block."""


class FullPools:
    """Words the error of a claim that has given up waiting. Thread-safe."""

    def __init__(self, cluster: Cluster, blocks: NodeBlocks, clock: Callable[[], float] = time.monotonic) -> None:
        self._cluster = cluster
        self._blocks = blocks
        self._clock = clock
        self._lock = threading.Lock()
        self._counts: dict[tuple[str, int], tuple[float, _Count]] = {}
        """The time and the result of recent counts, by pool and IP family."""

    def message(self, error: Exhausted) -> str:
        """Return the error's message with the counts, or without them if they cannot be read in time."""
        # The agent abandons an assignment that takes too long, so do not queue up behind a request that hangs.
        if not self._lock.acquire(timeout=1):
            return str(error)
        try:
            now, key = self._clock(), (error.pool.name, error.family)
            self._counts = {each: entry for each, entry in self._counts.items() if now - entry[0] < _REUSE_SECONDS}
            if key not in self._counts:
                self._counts[key] = now, self._count(error.pool, error.family)
            _, count = self._counts[key]
        except DragomanError:
            return str(error)
        finally:
            self._lock.release()
        return f"{error.summary} are taken: {_parts(count)}; {'; '.join(_advice(error, count))}"

    def _count(self, pool: Pool, family: int) -> _Count:
        # ``pool.usable`` lacks the addresses that the node has skipped.
        usable = IpSet(each for subnet in pool.subnets if subnet.family == family for each in subnet.usable.intervals)
        of_nodes, stable = [], {}
        for body in self._blocks.all_with(_shared_wires.also_on(usable, pool.other_networks)):
            addresses = _shared_wires.on_network(network_of(body), pool.network)
            if owner := owner_of_block(body):
                stable[addresses.start] = owner
            else:
                of_nodes.append(addresses)

        listed = list_reservations(self._cluster, {"spec.pool": pool.name}) if stable else ()
        own = {reservation.name: reservation for reservation in listed if reservation.pool == pool.name}
        held = sum(bool(own[name].holders) for name in stable.values() if name in own)
        foreign = sorted(name for name in stable.values() if name not in own)
        sample = (read_reservation(self._cluster, name) for name in foreign[:_RESERVATIONS_READ])

        of_services = (usable - IpSet.of(stable)) & pool.service_addresses
        unreserved = usable - IpSet.of(stable) - of_services
        return _Count(
            of_nodes=(unreserved & IpSet(of_nodes)).size,
            of_services=of_services.size,
            held=held,
            kept=len(stable) - held - len(foreign),
            foreign=len(foreign),
            other_pools=sorted({reservation.pool for reservation in sample if reservation}),
            rest=(unreserved - IpSet(of_nodes)).size,
        )


def _parts(count: _Count) -> str:
    example = f", such as {' and '.join(count.other_pools)}" if count.other_pools else ""
    parts = (
        (count.of_nodes, "by pods or their nodes' blocks"),
        (count.held, "by pods with stable addresses"),
        (count.kept, "by reservations for pods that are not running"),
        (count.of_services, "by LoadBalancer Services"),
        (count.rest, "by hosts, gateways, or pods with addresses from elsewhere"),
        (count.foreign, f"by reservations of other pools{example}"),
    )
    return ", ".join(f"{number} {what}" for number, what in parts if number)


def _advice(error: Exhausted, count: _Count) -> list[str]:
    advice = []
    if count.kept or count.foreign:
        advice.append("'kubectl get addressreservations' lists the reservations, and deleting one gives up its address")
    return [*advice, error.advice(has_pods=bool(count.of_nodes or count.held))]
