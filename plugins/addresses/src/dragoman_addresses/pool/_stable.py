"""A node's side of stable addresses: it holds a reservation from the assignment until no link has the addresses."""

from __future__ import annotations

import threading
from collections.abc import Mapping
from dataclasses import dataclass, replace
from http import HTTPStatus

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool._requested import obtain
from dragoman_addresses.pool._reservations import (
    OUT_OF_SERVICE,
    RESERVATIONS,
    STATE_KEY,
    Holder,
    Reservation,
    find,
    has_pod,
    is_out_of_service,
    read_reservation,
)
from dragoman_addresses.pool._waiting import Busy, Exhausted
from dragoman_addresses.pool.blocks import HOLDER_LABEL, State, holder_label
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import (
    ApiRefused,
    AssignAddresses,
    AssignedAddresses,
    Cluster,
    Context,
    DeviceError,
    DragomanError,
    RecoverAddresses,
    api_path,
)
from dragoman_kit.controllers import Informer, WorkQueue

_NOT_SET_UP = (HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN)
_RECHECK_SECONDS = 5.0
_WATCH_RETRY_SECONDS = 2.0
_LONGEST_DELAY = 300.0
_LEFTOVERS = "the address reservations of this node"


@dataclass(frozen=True, slots=True, kw_only=True)
class Choices:
    """``requested``: by IP family. ``held``: in use elsewhere. ``avoided``: further ones that are not chosen anew."""

    requested: Mapping[int, int]
    held: IpSet
    avoided: IpSet


class StableAddresses:
    """Thread-safe without a lock: a lease is known before a write names it, and is looked up after each read."""

    def __init__(self, context: Context, cluster: Cluster, known: RecoverAddresses) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._node = context.node_name
        self._label = holder_label(context.driver_name, context.node_name)
        self._unrecorded = known.unrecorded
        states = {each.id: each.assigned.state for each in known.leases if each.assigned}
        self._assigned = {lease: state[STATE_KEY] for lease, state in states.items() if STATE_KEY in state}
        """Names of reservations by lease."""
        self._leases = dict.fromkeys(each.id for each in known.leases if not each.assigned) | self._assigned
        """The same with unfinished assignments; None if the previous run began one."""
        self._ended: dict[str, str] = {}
        """Leases that were released here, by reservation."""
        self._closed = threading.Event()
        self._queue = WorkQueue(self._work, self._logger, workers=4, max_backoff=_RECHECK_SECONDS)
        self._path = api_path(RESERVATIONS, labels={HOLDER_LABEL: self._label})
        self._informer = Informer(
            cluster,
            self._path,
            transform=lambda body: Reservation(body).holder,
            on_change=lambda name, *_: self._queue.add(name),
            tolerate=ANY_REFUSAL,
            retry_seconds=_WATCH_RETRY_SECONDS,
        )
        self._watching = threading.Lock()
        self._leftovers_delay = 1.0
        for name in (_LEFTOVERS, *self._assigned.values()):
            self._queue.add(name)
        self._queue.start(self._closed)

    def assign(self, request: AssignAddresses, blank: Reservation, pool: Pool, choices: Choices) -> AssignedAddresses:
        """Hold the reservation, and return its addresses. Raises ``Busy`` or another ``DragomanError``."""
        holder = Holder(node=self._node, lease=request.lease.id, pod=request.pod_name, pod_uid=request.pod_uid)
        self._leases[holder.lease] = blank.name
        self._watch()
        try:
            reservation = self._hold(read_reservation(self._cluster, blank.name) or blank, holder)
        except ApiRefused as error:
            if error.status not in _NOT_SET_UP:
                raise
            advice = "install the AddressReservation CRD and the agent's rights to it"
            raise DeviceError(f"AddressPool {pool.name} is stable, but {error}; {advice}") from error
        assigned = pool.configuration(self._addresses(reservation, pool, choices))
        self._assigned[holder.lease] = blank.name
        return replace(assigned, mac=reservation.mac, state=assigned.state | {STATE_KEY: blank.name})

    def release(self, lease: str) -> None:
        """Give up a lease's reservation in the background, so that a pod can end while the API server is away."""
        self._assigned.pop(lease, None)
        if lease in self._leases:
            if name := self._leases.pop(lease):
                self._ended[name] = lease
            self._queue.add(name or _LEFTOVERS)

    def close(self) -> None:
        """Stop: what is held from now on may be the next agent's."""
        self._closed.set()
        self._queue.stop()
        self._informer.stop()

    def _hold(self, found: Reservation, holder: Holder) -> Reservation:
        what = f"the stable address {', '.join(str(ipset.ip(each)) for each in found.addresses)}".rstrip()
        if (other := found.holder) and (other.node, other.lease) != (holder.node, holder.lease):
            advice = f"if that node is shut down, taint it with {OUT_OF_SERVICE}=nodeshutdown:NoExecute"
            raise Busy(
                f"{what} of {found.owner} may still be in use by an earlier pod on node {other.node}; this pod starts "
                f"once that node has released it{'' if other.node == self._node else f'; {advice}'}"
            )
        if self._is_in_a_pod(found):
            raise Busy(f"{what} of {found.owner} is still in a pod on this node; this pod starts once that has ended")
        if (found.deleted and not other) or not (held := found.held_by(holder, self._label).write(self._cluster)):
            raise Busy(f"AddressReservation {found.name} is being changed or deleted; the kubelet will retry")
        return held

    def _addresses(self, reservation: Reservation, pool: Pool, choices: Choices) -> tuple[int, ...]:
        """Return an address of each family, in a block of the reservation. Only its holder changes its blocks."""
        blocks = reservation.blocks(self._cluster)
        for body in self._cluster.list(blocks.path):
            blocks.observe("ADDED", body)
        earlier, chosen = reservation.addresses, []
        # Such a block is from an attempt that was interrupted, and may have lost against another node's.
        for unlisted in [each for each in blocks.blocks.values() if each.network.start not in earlier]:
            blocks.give_back(unlisted)
        for family, usable in pool.usable.items():
            address = choices.requested.get(family) or next((each for each in earlier if each in usable), None)
            if address is None:
                candidates = usable - choices.held - choices.avoided
                if (block := blocks.take(candidates, 1)) is None:
                    raise Exhausted(pool, family, candidates)
                address = block.network.start
            elif address in choices.held:
                raise DeviceError(
                    f"the stable address {ipset.ip(address)} of {reservation.owner} is in use by a node or as a static "
                    f"address; remove it there, or exclude it from AddressPool {pool.name} to get another"
                )
            else:
                obtain(blocks, address)
            chosen.append(address)
        addresses = tuple(chosen)
        if addresses != reservation.addresses and not reservation.with_addresses(addresses).write(self._cluster):
            raise Busy(f"AddressReservation {reservation.name} is being changed; the kubelet will retry")
        for block in list(blocks.blocks.values()):
            if block.network.start not in addresses or block.state is State.RETURNING:
                blocks.give_back(block)
        return addresses

    def _watch(self) -> None:
        """Start the informer once. It shows a write that took effect after its timeout, and a holder's removal."""
        if self._watching.acquire(blocking=False):
            self._informer.start()

    def _work(self, name: str) -> None:
        try:
            self._reconcile(name)
        except DragomanError:
            raise
        except Exception as error:  # It would stop the queue, which nothing restarts in an agent.
            raise DragomanError(f"unexpected {error!r}") from error

    def _reconcile(self, name: str) -> None:
        if name == _LEFTOVERS:
            self._find_leftovers()
            return
        lease = next((lease for lease, each in self._assigned.copy().items() if each == name), None)
        found = read_reservation(self._cluster, name)
        if self._closed.is_set():
            return
        holder = found.holder if found else None
        if found and holder and found.body["metadata"].get("labels", {}).get(HOLDER_LABEL) == self._label:
            if holder.lease not in self._leases:
                self._give_up(found, holder)
        elif lease and lease in self._assigned:
            self._hold_again(name, found, lease)
        else:
            self._ended.pop(name, None)

    def _find_leftovers(self) -> None:
        """Reservations can outlive the ledger that used them. A node without any opens no watch and logs nothing."""
        if self._assigned:
            self._watch()
        try:
            held = self._cluster.list(self._path)
        except DragomanError as error:
            # A 403 is not final: an API server that is starting denies everything.
            if not (isinstance(error, ApiRefused) and error.status == HTTPStatus.NOT_FOUND):
                self._queue.add(_LEFTOVERS, after=self._leftovers_delay)
                self._leftovers_delay = min(self._leftovers_delay * 2, _LONGEST_DELAY)
            return
        if held:
            self._watch()
        for each in held:
            self._queue.add(Reservation(each).name)

    def _give_up(self, found: Reservation, holder: Holder) -> None:
        # The ledger may have lost a lease whose pod still runs.
        unknown = self._ended.get(found.name) != holder.lease
        if self._is_in_a_pod(found) or (unknown and has_pod(self._cluster, found.namespace, holder)):
            self._queue.add(found.name, after=_RECHECK_SECONDS)
        elif not found.released().write(self._cluster):
            self._queue.add(found.name)

    def _hold_again(self, name: str, found: Reservation | None, lease: str) -> None:
        """The node was declared out of service, but is back and still has the addresses."""
        self._queue.add(name, after=_RECHECK_SECONDS * 6)
        node = find(self._cluster, api_path("/api/v1/nodes", self._node))
        if found and not (found.holder or found.deleted) and node and not is_out_of_service(node):
            found.held_by(Holder(node=self._node, lease=lease, pod="", pod_uid=""), self._label).write(self._cluster)
        else:
            self._logger.error("AddressReservation %s was taken from this node, but its pod has not ended here", name)

    def _is_in_a_pod(self, reservation: Reservation) -> bool:
        unrecorded = {ipset.number(each) for each in self._unrecorded()}
        return any(ipset.on_network(each, "") in unrecorded for each in reservation.addresses)
