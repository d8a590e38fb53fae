"""Logs when a pod gets an address, takes it over and loses it, so that the log answers who had an address when.

The log follows what a claim's status reports, whatever the address's source. The claim's worker calls ``update`` before
each step, which compares the ledger's rows with the addresses that were last logged. A muted link has no address.

Those addresses are stored in the ledger too, since a crash or a reboot can remove an attachment that had some. New
lines are stored with them until they have been logged. So a crash can make a line late or repeat it, but loses none.
These writes are not synced, because that would delay each pod's start.
"""

import enum
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

import msgspec
from loguru import logger

from dragoman.ledger.ledger import Ledger, LedgerError
from dragoman.model.allocations.descriptions import network_name
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import AddressRole, NetworkData

_PREFIX = "logged addresses of "
"""With a claim's UID, the key in the ledger's table ``meta``."""

type ManagerData = Mapping[AllocationKey, NetworkData | None]
"""What the manager of each device adds to the status. Under vfio, nothing else has the addresses and the MAC."""


class _Change(enum.StrEnum):
    GETS = "gets"
    TAKES_OVER = "takes-over"
    LOSES = "loses"


class _Pod(NamedTuple):
    name: str
    uid: str


class _PodAddress(msgspec.Struct, frozen=True, kw_only=True):
    """One address of one device of a pod."""

    device: AllocationKey
    claim: str
    network: str
    address: str
    mac: str
    interface: str
    namespace: str
    pod: str
    pod_uid: str


class _Assignment(msgspec.Struct, frozen=True, omit_defaults=True):
    subject: _PodAddress
    role: AddressRole = AddressRole.ACTIVE
    is_from_manager: bool = False


class _Line(msgspec.Struct, frozen=True, omit_defaults=True):
    change: _Change
    subject: _PodAddress
    cause: str = ""


class _StoredLog(msgspec.Struct, frozen=True, omit_defaults=True):
    entries: tuple[_Assignment, ...] = ()
    unlogged: tuple[_Line, ...] = ()


_CAUSES = {
    AddressRole.STANDBY: "it stands by",
    AddressRole.UNCONFIRMED: "its link is muted until the address is confirmed",
}


class AddressLog:
    """Logs the addresses of a node's pods. ``users`` returns the sandboxes that have a device, or None if unknown."""

    def __init__(self, ledger: Ledger, users: Callable[[AllocationRow], Sequence[Sandbox] | None]) -> None:
        self._ledger = ledger
        self._users = users
        self._stored = dict(_load(ledger))
        self._from_previous_run = {*self._stored, *(row.claim.uid for row in ledger.allocations())}
        """The claims that have not been compared since the agent started. What has changed in them is logged late."""

    def former_claims(self) -> list[str]:
        """Return the UIDs of the claims that have no rows any more, and still need an ``update``."""
        return [uid for uid in self._stored if not self._ledger.of_claim(uid)]

    def restored(self, rows: Iterable[AllocationRow]) -> None:
        """Note that a rebuild of the ledger has brought rows back, whose addresses are not new."""
        self._from_previous_run.update(row.claim.uid for row in rows)

    def update(self, claim_uid: str, of_managers: ManagerData | None = None) -> None:
        """Log what has changed in a claim. Without ``of_managers``, the managers' addresses count as unchanged."""
        if self._ledger.rebuilt and not self._ledger.knows(claim_uid):
            return  # Its rows may come back.
        before = self._stored.get(claim_uid, _StoredLog()).entries
        assignments: list[_Assignment] = []
        for row in self._ledger.of_claim(claim_uid):
            of_device = [assignment for assignment in before if assignment.subject.device == row.key]
            assignments += self._assignments(row, of_device, of_managers)
        self._record(claim_uid, assignments)

    def took_over(self, row: AllocationRow) -> None:
        """Log that the target of a guest's migration is no longer muted, which its row does not show."""
        self.update(row.claim.uid)
        if row.role:
            return
        assignments = list(self._stored.get(row.claim.uid, _StoredLog()).entries)
        for index, assignment in enumerate(assignments):
            if assignment.subject.device == row.key:
                assignments[index] = msgspec.structs.replace(assignment, role=AddressRole.ACTIVE)
        self._record(row.claim.uid, assignments)

    def _assignments(
        self, row: AllocationRow, before: Sequence[_Assignment], of_managers: ManagerData | None
    ) -> list[_Assignment]:
        """Return the addresses that a device has in pods now. ``before`` are those of the last comparison."""
        attachment = self._ledger.attachment(row.key)
        if attachment and attachment.state is AttachmentState.DETACHING:
            return list(before)  # The link is still in the pod, and stays there if the detach fails.
        pods = self._pods(row, attachment)
        if pods is None:
            return list(before)

        pod_uids = {pod.uid for pod in pods}
        before = [assignment for assignment in before if assignment.subject.pod_uid in pod_uids]
        role = _role(row, before)

        assignments: dict[tuple[str, str], _Assignment] = {}
        if attachment and (link := attachment.attached):
            ips = (*link.ips, *link.autoconfigured)
            in_pod = NetworkData(interface_name=link.interface, hardware_address=link.mac, ips=ips)
            for subject in _pod_addresses(row, pods, in_pod):
                assignments[subject.pod_uid, subject.address] = _Assignment(subject, role)

        if of_managers is None:
            described = [assignment.subject for assignment in before if assignment.is_from_manager]
        else:
            described = list(_pod_addresses(row, pods, of_managers.get(row.key) or NetworkData()))
        for subject in described:
            assignments.setdefault((subject.pod_uid, subject.address), _Assignment(subject, role, is_from_manager=True))
        return list(assignments.values())

    def _pods(self, row: AllocationRow, attachment: AttachmentRow | None) -> list[_Pod] | None:
        """Return the pods that have a device, or None until the runtime has listed its sandboxes."""
        if attachment:
            is_attached = attachment.state is AttachmentState.ATTACHED
            return [_Pod(attachment.pod_name, attachment.pod_uid)] if is_attached else []
        if not (row.device_nodes_only and row.serves_pods) or row.failure:
            return []
        if all(consumer.resource == "pods" for consumer in row.reserved_for):
            return [_Pod(consumer.name, consumer.uid) for consumer in row.reserved_for]
        # The claim is reserved for a group, and only the runtime knows that group's pods.
        users = self._users(row)
        return None if users is None else [_Pod(sandbox.pod_name, sandbox.pod_uid) for sandbox in users]

    def _record(self, claim_uid: str, assignments: Sequence[_Assignment]) -> None:
        is_late = claim_uid in self._from_previous_run
        self._from_previous_run.discard(claim_uid)
        before = self._stored.get(claim_uid, _StoredLog())
        after = _StoredLog(tuple(assignments))
        if before == after:
            return

        if lines := (*before.unlogged, *_lines(before.entries, assignments)):
            self._store(claim_uid, _StoredLog(after.entries, lines))
        for line in lines:
            _log(line, is_late=is_late)
        self._store(claim_uid, after)

    def _store(self, claim_uid: str, stored: _StoredLog) -> None:
        # The ledger reports its failure as a problem of the node. It must not hold back a pod or a line.
        with suppress(LedgerError):
            if stored == _StoredLog():
                self._stored.pop(claim_uid, None)
                self._ledger.delete_meta(_PREFIX + claim_uid)
            else:
                self._stored[claim_uid] = stored
                self._ledger.set_meta(_PREFIX + claim_uid, msgspec.json.encode(stored).decode(), durable=False)


def _load(ledger: Ledger) -> Iterator[tuple[str, _StoredLog]]:
    for claim_uid, text in ledger.meta_under(_PREFIX).items():
        try:
            yield claim_uid, msgspec.json.decode(text, type=_StoredLog)
        except msgspec.MsgspecError as error:
            logger.warning(
                "the logged addresses of claim {} cannot be read, and are logged again: {}", claim_uid, error
            )
            with suppress(LedgerError):
                ledger.delete_meta(_PREFIX + claim_uid)


def _role(row: AllocationRow, before: Sequence[_Assignment]) -> AddressRole:
    if row.role:
        return row.role
    if row.addresses and row.addresses.shared and row.target:
        # The target of a guest's migration stands by until ``took_over`` is called.
        return before[0].role if before else AddressRole.STANDBY
    return AddressRole.ACTIVE


def _pod_addresses(row: AllocationRow, pods: Iterable[_Pod], data: NetworkData) -> Iterator[_PodAddress]:
    for pod in pods:
        for address in data.ips:
            yield _PodAddress(
                device=row.key,
                claim=row.claim.label,
                network=network_name(row) or row.device_class,
                address=address.partition("/")[0],
                mac=data.hardware_address or "",
                interface=data.interface_name or "",
                namespace=row.claim.namespace,
                pod=pod.name,
                pod_uid=pod.uid,
            )


def _lines(before: Sequence[_Assignment], after: Sequence[_Assignment]) -> Iterator[_Line]:
    """Yield the losses, and then the gains."""
    old_roles = {assignment.subject: assignment.role for assignment in before}
    new_roles = {assignment.subject: assignment.role for assignment in after}
    for subject, role in old_roles.items():
        new_role = new_roles.get(subject)
        if role is AddressRole.ACTIVE and new_role is not AddressRole.ACTIVE:
            yield _Line(_Change.LOSES, subject, _CAUSES[new_role] if new_role else "")
    for subject, role in new_roles.items():
        old_role = old_roles.get(subject)
        if role is AddressRole.ACTIVE and old_role is not AddressRole.ACTIVE:
            yield _Line(_Change.TAKES_OVER if old_role is AddressRole.STANDBY else _Change.GETS, subject)


def _log(line: _Line, *, is_late: bool) -> None:
    subject = line.subject
    pod = f"{subject.namespace}/{subject.pod}"
    message = f"pod {pod} {line.change.replace('-', ' ')} address {subject.address}"
    if line.cause:
        message += f": {line.cause}"
    if is_late:
        message += " (before this agent started)"

    logger.bind(
        claim=subject.claim,
        device=subject.device.device,
        change=line.change.value,
        network=subject.network,
        address=subject.address,
        mac=subject.mac,
        interface=subject.interface,
        namespace=subject.namespace,
        pod=pod,
        podUID=subject.pod_uid,
    ).info("{}", message)
