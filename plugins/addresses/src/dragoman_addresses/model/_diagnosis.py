"""Works out why a pod waits for an address that another pod has, and what ends the wait.

The pod's event, ``dragoman explain`` and ``dragoman status`` all show this answer. They differ only in the ``View``
through which they read the cluster. The first row that applies decides:

    the holder's node is deleted       wait for the grace period, or free the address by hand if the machine is off
    that node is down                  bring it back, or taint it if the machine is off
    the holder's pod is gone           that node's agent releases the address
    that pod is terminating            wait
    it is no longer entitled           recreate it
    it is the old pod of an update     let the workload end its old pod first
    it is entitled                     give one of the two pods another address

A machine on the wire that has the address is found by the agent's probe, and never comes here.
"""

import enum
import json
import shlex
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple, Protocol

from dragoman_addresses.model import _fixed, _jobs, _standby_rules, _workloads
from dragoman_addresses.model._pod import Pod
from dragoman_addresses.model._reservations import FIXED, Holder, Reservation, owner_of_block
from dragoman_addresses.model.blocks import HOLDER_LABEL
from dragoman_addresses.model.claims import Usage
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.settings import ControllerSettings
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import text_at
from dragoman_kit.nodes import NodeState, if_machine_is_off
from dragoman_kit.pools import ipset
from dragoman_kit.pools.fixed import Slot
from dragoman_kit.wording import some

_GRACE_MINUTES = int(ControllerSettings().grace_seconds // 60)
UNKNOWN_POD: Final = Pod()


class View(Protocol):
    """What an agent or a command can read. Each method may raise ``DragomanError``."""

    def of_slots(self, pool: Pool, namespace: str, slots: Sequence[Slot]) -> dict[Slot, Reservation]:
        """Return the reservation of each slot; a blank one if it does not exist or cannot be read."""

    def reservation(self, name: str) -> Reservation | None:
        """Return a reservation."""

    def blocks(self, address: int) -> Sequence[JsonObject]:
        """Return the AddressBlocks that contain an address."""

    def usage(self, address: int, node: str) -> Usage | None:
        """Return the use of a pool's address by a pod that is no standby. ``node`` is where to look, if known."""

    def node(self, name: str) -> NodeState | None:
        """Return None if the Node is deleted. One that cannot be read counts as healthy."""

    def pod(self, namespace: str, name: str) -> Pod | None:
        """Return None if the pod is gone or has ended, and ``UNKNOWN_POD`` if it cannot be read."""

    def may_name(self, namespace: str, /) -> bool:
        """Return whether the answer may name the objects of a namespace."""


class WaitState(enum.IntEnum):
    """Why the address is not free. Of several holders, the one with the lowest state is reported."""

    NODE_DOWN = enum.auto()
    NODE_DELETED = enum.auto()
    NOT_ENTITLED = enum.auto()
    RESERVED = enum.auto()
    """It is the stable address of somebody else, and no pod has it now."""
    NOT_RELEASED = enum.auto()
    TERMINATING = enum.auto()
    IN_BLOCK = enum.auto()
    """It is in a node's block, and nothing shows whether a pod has it."""
    IN_USE = enum.auto()
    OLD_POD = enum.auto()


class Wait(NamedTuple):
    """Why a pod waits."""

    state: WaitState
    what: str
    """What it waits for, such as ``the fixed address 192.0.2.50``."""
    text: str
    advice: str
    holder: str = ""
    """What the text calls the pod that has the address."""
    is_of_update: bool = False
    """Whether that pod is of another version of the same Deployment, so that this one stands by if it can."""

    def __str__(self) -> str:
        return f"{self.text}; {self.advice}"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Holding:
    """Who has an address. Fields that are unknown are empty."""

    what: str
    address: int | None = None
    node: str = ""
    namespace: str = ""
    pod: str = ""
    pod_uid: str = ""
    is_requested: bool = False
    """Whether the holder's claim asks for the address."""
    reservation: Reservation | None = None
    holder: Holder | None = None
    block: JsonObject | None = None


class Diagnosis:
    """The waits of one pod. Each method returns None if nothing shows that somebody else has the address."""

    def __init__(self, view: View, pod: Pod) -> None:
        self._view = view
        self._pod = pod

    def of_fixed(self, pool: Pool, slots: Sequence[Slot], obstacle: str = "") -> Wait | None:
        """Return why the pod gets none of its slots. ``obstacle`` is why it cannot stand by, if that is known."""
        waits = []
        stored = self._view.of_slots(pool, self._pod.namespace, slots)
        for slot in _jobs.open_slots(pool, self._pod, slots, stored.values()):
            holdings = self._of_slot(pool, slot, stored[slot])
            if (wait := _most_serious(self._wait(holding, pool, slot) for holding in holdings)) is None:
                return None
            waits.append(wait)

        first = _most_serious(waits)
        if first is None or first.state < WaitState.IN_USE:
            return first
        if len(waits) > 1:
            return _of_full_list(pool, first, waits)

        obstacle = obstacle or _standby_rules.pod_obstacle(self._pod, slots[0])
        item = _fixed.item_of(pool, self._pod)
        has_failover = bool(item and item.failover_seconds)
        if obstacle and (has_failover or first.state is WaitState.OLD_POD):
            return first._replace(text=f"{first.text}; it cannot stand by, because {obstacle}")

        could_stand_by = item and item.allows_standby and not obstacle
        stands_by_anyway = has_failover or first.is_of_update
        if could_stand_by and pool.of_network and not stands_by_anyway:
            return first._replace(advice=f"{first.advice}; with failoverSeconds in its item, it would stand by")
        return first

    def of_stable(self, reservation: Reservation) -> Wait | None:
        """Return why the pod cannot take its own reservation."""
        if reservation.is_fresh_copy:  # Its holders date from a backup, and the controller removes them.
            return None
        holdings = self._of_reservation(reservation, reservation.title)
        waits = [wait for holding in holdings if (wait := self._wait(holding))]
        first = _most_serious(waits)
        if first is None or first.state is not WaitState.IN_USE:
            return first
        text = f"{first.what} is in use by {' and '.join(wait.holder for wait in waits)}"
        awaited = "one of them" if len(waits) > 1 else "that pod"
        return first._replace(text=text, advice=f"this pod starts once {awaited} has ended")

    def of_address(self, address: int, what: str) -> Wait | None:
        """Return why the pod cannot have one address of a pool, such as one that its claim requests."""
        return _most_serious(map(self._wait, self._of_address(address, what)))

    def of_usage(self, usage: Usage, what: str) -> Wait | None:
        """Return why the pod waits for an address that it is known to share with another pod, such as a static one."""
        return self._wait(_with_usage(_Holding(what=what), usage))

    def of_node(self, node: str, what: str, block: JsonObject | None = None) -> Wait | None:
        """Return the wait for a node's addresses if that node is down or deleted."""
        return self._node_wait(_Holding(what=what, node=node, block=block))

    def _of_slot(self, pool: Pool, slot: Slot, reservation: Reservation) -> Iterator[_Holding]:
        # A pod takes the reservation first, and may then wait for the addresses.
        if any(holder.pod_uid != self._pod.uid for holder in reservation.holders):
            if not reservation.is_fresh_copy:
                yield from self._of_reservation(reservation, reservation.title)
            return
        for address in slot.addresses:
            for holding in self._of_address(address, f"the fixed address {ipset.ip(address)}"):
                # An idle reservation gives a fixed address up, unless it is a stable one of another pool.
                kept = holding.reservation
                if not kept or holding.node or not (kept.pool == pool.name or kept.owner.kind == FIXED):
                    yield holding

    def _of_address(self, address: int, what: str) -> Iterator[_Holding]:
        blocks = self._view.blocks(address)
        for block in blocks:
            if node := text_at(block, "spec", "nodeName"):
                holding = _Holding(what=what, address=address, node=node, block=block)
                yield _with_usage(holding, self._view.usage(address, node))
            elif (owner := owner_of_block(block)) and (reservation := self._view.reservation(owner)):
                yield from self._of_reservation(reservation, what)
                if not reservation.holders:
                    yield _Holding(what=what, namespace=reservation.namespace, reservation=reservation)

        # A tenant may not read blocks, and a dump may lack them.
        if not blocks and (usage := self._view.usage(address, "")):
            yield _with_usage(_Holding(what=what), usage)

    def _of_reservation(self, reservation: Reservation, what: str) -> Iterator[_Holding]:
        for holder in reservation.holders:
            holding = _Holding(
                what=what,
                node=holder.node,
                namespace=reservation.namespace,
                pod=holder.pod,
                pod_uid=holder.pod_uid,
                reservation=reservation,
                holder=holder,
            )
            if not holder.pod and reservation.addresses:  # A node that takes a reservation back names no pod.
                holding = _with_usage(holding, self._view.usage(reservation.addresses[0], holder.node))
            yield holding

    def _wait(self, holding: _Holding, pool: Pool | None = None, slot: Slot | None = None) -> Wait | None:
        """Apply this module's table. ``pool`` and ``slot`` are given for a fixed address."""
        if self._pod.uid and holding.pod_uid == self._pod.uid:
            return None
        if not holding.node:
            return self._reserved(holding, pool)
        if wait := self._node_wait(holding):
            return wait
        if holding.block and not holding.pod:
            return _in_block(holding, is_fixed=slot is not None)
        return self._pod_wait(holding, pool, slot)

    def _pod_wait(self, holding: _Holding, pool: Pool | None, slot: Slot | None) -> Wait:
        what, name = holding.what, self._name(holding)
        pod = self._view.pod(holding.namespace, holding.pod) if holding.pod else UNKNOWN_POD
        if pod is None or (pod.uid and pod.uid != holding.pod_uid):
            is_namesake = holding.pod == self._pod.name
            user = f"an earlier pod on node {holding.node}" if is_namesake else f"{name}, which is gone"
            text = f"{what} may still be in use by {user}"
            advice = "this pod starts once that node's agent has released it; if that takes long, check that agent"
            return Wait(WaitState.NOT_RELEASED, what, text, f"{advice} with: dragoman status {holding.node}", name)

        is_of_update = pod.namespace == self._pod.namespace and _workloads.is_replaced_by(pod, self._pod)
        if pod.is_terminating:
            text = f"{what} is in use by {name}, which is terminating"
            advice = "this pod starts once that pod has ended"
            return Wait(WaitState.TERMINATING, what, text, advice, name, is_of_update)
        if pool and slot and not self._is_entitled(holding, pod, pool, slot):
            text = f"{what} is in use by {name}, which is no longer entitled to it in {pool.object_title}"
            return Wait(WaitState.NOT_ENTITLED, what, text, self._how_to_recreate(holding), name)
        if _workloads.is_old_pod(pod, self._pod):
            text = (
                f"{what} is in use by {name}, the old pod, which ends only once this one is ready, "
                "so the update cannot finish"
            )
            return Wait(WaitState.OLD_POD, what, text, _workloads.end_old_pod_first(self._pod), name, is_of_update)
        return Wait(WaitState.IN_USE, what, f"{what} is in use by {name}", _how_to_run_both(pool, slot), name)

    def _node_wait(self, holding: _Holding) -> Wait | None:
        what, node = holding.what, self._view.node(holding.node)
        if node is None:
            text = f"node {holding.node} was deleted, and still has {what}"
            return Wait(WaitState.NODE_DELETED, what, text, "; ".join(self._advice_for_deleted_node(holding)))
        if node.is_down:
            text = f"node {node.name} is {node.summary}, and still has {what}"
            return Wait(WaitState.NODE_DOWN, what, text, node.advice)
        return None

    def _advice_for_deleted_node(self, holding: _Holding) -> Iterator[str]:
        yield (
            f"the controller frees it {_GRACE_MINUTES} minutes after the Node and its pods are gone, "
            "unless graceSeconds sets another time"
        )
        if not self._may_name(holding) and holding.reservation:
            yield self._ask_administrator("how to end the wait")
        elif command := _release_command(holding):
            yield f"to end the wait, {if_machine_is_off(command)}"

    def _reserved(self, holding: _Holding, pool: Pool | None) -> Wait | None:
        reservation = holding.reservation
        if reservation is None:
            return None
        advice = "ask for another address, and recreate this pod"
        if pool:
            advice = f"fix another address in {pool.object_title}"
        if not self._may_name(holding):
            return Wait(WaitState.RESERVED, holding.what, f"{holding.what} is reserved for another namespace", advice)
        text = f"{holding.what} is reserved for {reservation.owner} of namespace {reservation.namespace}"
        alternative = f"if that can do without the address, delete AddressReservation {reservation.name}"
        return Wait(WaitState.RESERVED, holding.what, text, f"{advice}; or, {alternative}")

    def _is_entitled(self, holding: _Holding, pod: Pod, pool: Pool, slot: Slot) -> bool:
        if holding.namespace != self._pod.namespace:  # An item has one namespace.
            return False
        return pod is UNKNOWN_POD or slot in _fixed.slots_of(pool, pod)

    def _how_to_recreate(self, holding: _Holding) -> str:
        without = " without its requestedAddresses" if holding.is_requested else ""
        if not (holding.pod and self._may_name(holding)):
            return f"recreate that pod{without}; {self._ask_administrator('which it is')}"
        return f"recreate pod {holding.namespace}/{holding.pod}{without}; it then gets another address"

    def _ask_administrator(self, question: str) -> str:
        command = f"dragoman explain pod {self._pod.name} -n {self._pod.namespace}"
        return f"'{command}' shows an administrator {question}"

    def _may_name(self, holding: _Holding) -> bool:
        return self._view.may_name(holding.namespace)

    def _name(self, holding: _Holding) -> str:
        if not self._may_name(holding):
            return f"a pod of another namespace on node {holding.node}"
        pod = f"pod {holding.namespace}/{holding.pod}" if holding.pod else "another pod"
        return f"{pod} on node {holding.node}"


def _most_serious(waits: Iterable[Wait | None]) -> Wait | None:
    return min(filter(None, waits), key=lambda wait: wait.state, default=None)


def _with_usage(holding: _Holding, usage: Usage | None) -> _Holding:
    if usage is None:
        return holding
    return replace(
        holding,
        node=holding.node or usage.node,
        namespace=usage.namespace,
        pod=usage.pod,
        pod_uid=usage.pod_uid,
        is_requested=usage.is_requested,
    )


def _in_block(holding: _Holding, *, is_fixed: bool) -> Wait:
    assert holding.address is not None
    text = f"{holding.what} is in use on node {holding.node}, or that node's agent has not returned it"
    remedy = "recreate that pod" if is_fixed else "ask for another address"
    advice = f"if 'dragoman addresses {ipset.ip(holding.address)}' shows a pod, {remedy}"
    return Wait(WaitState.IN_BLOCK, holding.what, text, f"{advice}; otherwise check: dragoman status {holding.node}")


def _of_full_list(pool: Pool, first: Wait, waits: Sequence[Wait]) -> Wait:
    """Return the wait of a pod whose item has several slots, which all have entitled holders."""
    if first.state is WaitState.OLD_POD:  # It has the highest value, so all holders are old pods.
        return first._replace(text=f"like all others, {first.text}")
    text = f"all {len(waits)} of its fixed addresses are in use, by {some([wait.holder for wait in waits])}"
    advice = f"list an address for each replica in {pool.object_title}, or wait until one of those pods has ended"
    return first._replace(text=text, advice=advice)


def _how_to_run_both(pool: Pool | None, slot: Slot | None) -> str:
    if not (pool and slot):
        return "give this pod another address and recreate it, or wait until that pod has ended"
    advice = "this pod starts once that pod has ended; to run both, "
    if slot.mac:
        return f"{advice}give this pod other labels, and an item of its own in {pool.object_title}"
    return f"{advice}add an address to their item of fixed in {pool.object_title}"


def _release_command(holding: _Holding) -> str:
    """Return a command that takes the address from its holder, and changes nothing once somebody else has it."""
    reservation, holder = holding.reservation, holding.holder
    if reservation and holder:
        is_first = text_at(reservation.body, "spec", "lease") == holder.lease
        path = "/spec" if is_first else "/spec/second"
        identity = {"podUID": holder.pod_uid} if holder.pod_uid else {"lease": holder.lease}
        tested = {"nodeName": holder.node} | identity
        patch = [{"op": "test", "path": f"{path}/{key}", "value": value} for key, value in tested.items()]
        patch.append({"op": "remove", "path": "/spec/nodeName" if is_first else path})
        text = json.dumps(patch, separators=(",", ":"))
        return shlex.join(["kubectl", "patch", "addressreservation", reservation.name, "--type=json", "-p", text])

    # A block's name is its subnet, which another node may have by then. The label is that of the deleted node.
    if label := text_at(holding.block, "metadata", "labels", HOLDER_LABEL):
        name = text_at(holding.block, "metadata", "name")
        selectors = ["-l", f"{HOLDER_LABEL}={label}", "--field-selector", f"metadata.name={name}"]
        return shlex.join(["kubectl", "delete", "addressblocks", *selectors])
    return ""
