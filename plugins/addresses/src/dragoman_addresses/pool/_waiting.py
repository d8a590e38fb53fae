"""Lets a claim wait for an address that is about to be released. After an error, the kubelet would wait over a minute.

An attempt that may soon succeed raises ``AddressUnavailable``, and ``Waiters.retry`` repeats it until a timeout.
``Exhausted`` is that error for a full pool, and ``AddressHeld`` for an address that somebody else has.

After the timeout, ``held_message`` finds out who has the address. The kubelet puts that message into an event of the
waiting pod, so it names only the pods of that pod's namespace.

Addresses are integers. Of a pool's ``Subnet``, ``network`` is the whole subnet, ``bounds`` the part between the
configured start and end, and ``usable`` what may be assigned.
"""

import contextlib
import itertools
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from dragoman_addresses.model import _fixed, _shared_wires
from dragoman_addresses.model._diagnosis import Diagnosis, Wait
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._pods import find_pod, list_pods
from dragoman_addresses.model._reservations import FIXED, Reservation, find_claim, find_node, read_reservation
from dragoman_addresses.model.blocks import NodeBlocks
from dragoman_addresses.model.claims import Usage, usages
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError, DragomanError, JsonObject, api_path
from dragoman_kit.nodes import NodeState
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.spec import Subnet

_MAX_WAITERS = 240
"""The most claims that wait at once. Each takes one of the provider's threads, and the rest stay free for others."""
_FIRST_PAUSE, _LONGEST_PAUSE = 0.2, 1.0
_PAUSE_GROWTH = 1.25
_RANGES_SHOWN = 3
_ADDRESSES_PER_SECOND = 1024
"""Each attempt at a full pool reads all its blocks. So the pause is at least a second for this many addresses."""
_FAST_QUEUES = 4
"""With more queues than this, the pauses grow in proportion, so that the node's rate of requests stays the same."""
_CLAIMS_READ = 16
"""The most claims that are read to find the pod with an address. An agent may not list them."""


class AddressUnavailable(DeviceError):
    """An address is not available now, but may be in a moment."""

    pause = 0.0
    """The least seconds before the next attempt."""

    def __init__(self, message: str, candidates: IpSet | None = None) -> None:
        super().__init__(message)
        self.candidates = candidates or IpSet()
        """The addresses that would do, if the nodes whose blocks they are in returned them."""


class AddressHeld(AddressUnavailable):
    """Somebody else has the ``reservation`` or the ``address`` that a claim needs. ``held_message`` finds out who.

    ``pool`` is set if that is for another link of the pod.
    """

    def __init__(
        self,
        message: str,
        candidates: IpSet | None = None,
        *,
        reservation: Reservation | None = None,
        address: int | None = None,
        pool: str = "",
    ) -> None:
        super().__init__(message, candidates)
        self.reservation = reservation
        self.address = address
        self.pool = pool
        self.obstacle = ""
        """Why the pod cannot stand by instead."""

    @classmethod
    def of(cls, reservation: Reservation, pool: str = "") -> AddressHeld:
        """Return the error for a reservation that has other holders."""
        nodes = " and ".join(holder.node for holder in reservation.holders)
        message = f"{reservation.title} may still be in use on node {nodes}; this pod starts once it is released"
        return cls(message, reservation=reservation, pool=pool)


class Exhausted(AddressUnavailable):
    """A pool has no free address of an IP family."""

    def __init__(self, pool: Pool, family: int, candidates: IpSet) -> None:
        subnets = [subnet for subnet in pool.subnets if subnet.family == family]
        size = sum(subnet.usable.size for subnet in subnets)
        ranges = ", ".join(map(_range_text, subnets[:_RANGES_SHOWN]))
        if len(subnets) > _RANGES_SHOWN:
            ranges += " and more"
        self.pool = pool
        self.family = family
        self.summary = f"{pool.title} is exhausted: all {size} IPv{family} addresses of {ranges}"
        """The beginning of the message."""
        self._subnets = subnets
        self.pause = candidates.size / _ADDRESSES_PER_SECOND
        message = f"{self.summary} are in use, reserved or in other nodes' blocks; {self.advice()}"
        super().__init__(message, _shared_wires.also_on(candidates, pool.other_networks))

    def advice(self, *, has_pods: bool = True) -> str:
        """Return how to get more addresses. ``has_pods`` is whether pods have some of them.

        Widening the subnet comes last, because pods with different prefixes do not reach each other.
        """
        pool, subnets = self.pool, self._subnets
        if pool.of_network:
            where = f"network {pool.name}"
        elif pool.origin:  # a Multus definition
            where = "its definition"
        else:
            where = "the pool"

        # The host addresses that the ranges' start and end leave out. Moving those limits disturbs no running pod.
        outside = IpSet(subnet.network[1:-1] for subnet in subnets) - IpSet(subnet.bounds for subnet in subnets)
        harmless = [f"move the range's start or end in {where}"] if outside - IpSet.of(pool.gateways) else []
        if not has_pods:
            return harmless[0] if harmless else f"for more addresses, widen the subnet in {where}"
        steps = ", or ".join([*harmless, "delete pods that use it"])
        return f"{steps}; if you widen the subnet in {where}, recreate the running pods, which keep the old prefix"


def _range_text(subnet: Subnet) -> str:
    """Name a range with the settings that make it smaller than its subnet."""
    first, last = subnet.bounds[0], subnet.bounds[-1]
    limits = []
    if subnet.bounds != subnet.network:
        limits.append(f"from {ipset.ip(first)} to {ipset.ip(last)}")

    # Count what ``exclude`` removes, and not the network address, the broadcast address or the gateway.
    inner = range(max(first, subnet.network[0] + 1), min(last, subnet.network[-1] - 1) + 1)
    gateway = IpSet.of([ipset.number(subnet.gateway, ipset.network_name(first))] if subnet.gateway else [])
    if excluded := (IpSet([inner]) - subnet.usable - gateway).size:
        limits.append(f"{excluded} excluded")

    subnet_text = f"{ipset.ip(subnet.network[0])}/{ipset.prefix_length(subnet.network)}"
    return f"{subnet_text} ({', '.join(limits)})" if limits else subnet_text


class Waiters:
    """The claims that wait for an address.

    Claims with the same error form a queue, in which only the first polls. So many claims cost no more than one.
    """

    def __init__(self, closed: threading.Event) -> None:
        self._closed = closed
        self._lock = threading.Lock()
        self._lengths = Counter[str]()
        """The number of claims in each queue, by the error's message."""
        self._turns: dict[str, threading.Lock] = {}
        """A lock for each queue, which its first claim holds."""

    def retry[T](self, attempt: Callable[[], T], timeout: float) -> T:
        """Call ``attempt`` until it no longer raises ``AddressUnavailable``, for up to ``timeout`` seconds."""
        deadline = time.monotonic() + timeout
        try:
            return attempt()
        except AddressUnavailable as busy:
            with self._turn(str(busy), deadline) as is_first:
                if not is_first:
                    raise
                return self._poll(attempt, deadline)

    def _poll[T](self, attempt: Callable[[], T], deadline: float) -> T:
        pause = _FIRST_PAUSE
        while True:
            try:
                return attempt()
            except AddressUnavailable as busy:
                pause = max(pause, busy.pause)
                if (left := deadline - time.monotonic()) <= 0:
                    raise
            slowdown = max(1, len(self._turns) / _FAST_QUEUES)
            self._closed.wait(min(pause * slowdown, left))
            pause = min(pause * _PAUSE_GROWTH, _LONGEST_PAUSE)

    @contextlib.contextmanager
    def _turn(self, queue: str, deadline: float) -> Iterator[bool]:
        """Yield whether the caller became the first of the queue in time."""
        with self._lock:
            has_room = self._lengths.total() < _MAX_WAITERS
            self._lengths[queue] += 1
            turn = self._turns.setdefault(queue, threading.Lock())

        left = deadline - time.monotonic()
        is_first = has_room and left > 0 and turn.acquire(timeout=left)
        try:
            yield is_first
        finally:
            if is_first:
                turn.release()
            with self._lock:
                self._lengths[queue] -= 1
                if not self._lengths[queue]:
                    del self._lengths[queue], self._turns[queue]


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentView:
    """A ``View`` with the agent's rights, for a pod of one namespace."""

    cluster: Cluster
    driver: str
    own_node: str
    namespace: str

    def of_slots(self, pool: Pool, namespace: str, slots: Sequence[Slot]) -> dict[Slot, Reservation]:
        return _fixed.read_reservations(self.cluster, self.driver, pool, namespace, slots)

    def reservation(self, name: str) -> Reservation | None:
        return read_reservation(self.cluster, name)

    def blocks(self, address: int) -> Sequence[JsonObject]:
        return NodeBlocks(self.cluster, node="", driver="").all_with(ipset.IpSet.of([address]))

    def usage(self, address: int, node: str) -> Usage | None:
        if not node:
            return None
        on_node = api_path("/api/v1/namespaces", self.namespace, "pods", fields={"spec.nodeName": node})
        names = (name for pod in list_pods(self.cluster, on_node) for name in pod.claim_names)
        claims = (find_claim(self.cluster, self.namespace, name) for name in itertools.islice(names, _CLAIMS_READ))
        in_use = (usage for claim in claims if claim for usage in usages(claim) if usage.pool and not usage.standby)
        return next((usage for usage in in_use if usage.address == address), None)

    def node(self, name: str) -> NodeState | None:
        if name == self.own_node:  # Whatever its Node says, this machine is not off.
            return NodeState(name=name)
        return find_node(self.cluster, name)

    def pod(self, namespace: str, name: str) -> Pod | None:
        return find_pod(self.cluster, namespace, name)

    def may_name(self, namespace: str) -> bool:
        return namespace == self.namespace


def held_message(
    error: AddressHeld, request: AssignAddresses, view: AgentView, read_pool: Callable[[str, str], Pool]
) -> str:
    """Return who has the address and what to do, or the error's own words if that cannot be found out."""
    try:
        wait = _diagnose(error, request, view, read_pool(error.pool or request.lease.source, view.namespace))
    except DragomanError:
        wait = None
    if wait is None:
        return f"{error}; it cannot stand by, because {error.obstacle}" if error.obstacle else str(error)
    return f"this pod takes its fixed addresses together, and {wait}" if error.pool else str(wait)


def _diagnose(error: AddressHeld, request: AssignAddresses, view: AgentView, pool: Pool) -> Wait | None:
    if (pod := view.pod(view.namespace, request.pod_name)) is None:
        return None
    diagnosis, reservation, address = Diagnosis(view, pod), error.reservation, error.address
    if reservation and reservation.owner.kind != FIXED:
        return diagnosis.of_stable(reservation)
    if address is not None and address not in pool.fixed_addresses:
        requested = (ipset.number(text, pool.network) for text in request.allocation.parameters.requested_addresses)
        kind = "requested" if address in requested else "stable"
        return diagnosis.of_address(address, f"the {kind} address {ipset.ip(address)}")
    slots = _fixed.slots_of(pool, pod)
    return diagnosis.of_fixed(pool, slots, error.obstacle) if slots else None
