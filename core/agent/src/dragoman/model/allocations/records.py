"""The rows of the ledger. They are self-sufficient: unprepare and recovery need nothing else."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

import msgspec

from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims.claim import ClaimRef, Consumer, base_request
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import (
    AssignedAddresses,
    Attached,
    Device,
    JsonObject,
    Link,
    Netns,
    Prepared,
    Recovered,
    Recovery,
    Target,
)

NOT_RECOVERED = "its manager has not recovered it since the node or the agent started"
"""The failure of a row whose state may be that of an earlier boot."""


# Keys are structs because every step hashes them dozens of times, which a dataclass does in Python.
class AllocationKey(msgspec.Struct, frozen=True, kw_only=True, order=True):
    """Primary key of an allocation. ``share_id`` is "" for a dedicated device."""

    claim_uid: str
    request: str
    driver: str
    pool: str
    device: str
    share_id: str = ""

    def __str__(self) -> str:
        share = f" share {self.share_id}" if self.share_id else ""
        return f"device {self.device}{share} of request {self.request} of claim {self.claim_uid}"


@dataclass(frozen=True, slots=True, kw_only=True)
class AllocationRow:
    """An allocation that this node prepared, or is preparing or freeing.

    ``manager`` is the manager's type, ``distribution`` and ``plugin_version`` the distribution that wrote the state.
    ``device`` is the advertised device at prepare time, ``parameters`` the effective parameters as JSON.
    ``position`` orders the rows of a claim as the allocation does. ``failure`` is why the device is lost or,
    in a FREEING row, why it is not free yet. ``single_spec``: the kubelet was given the guard's CDI id in place of the
    device's and the metadata's. The kubelet stores the ids, so this is decided once, for all rows of a claim.
    """

    key: AllocationKey
    claim: ClaimRef
    position: int
    state: AllocationState
    manager: str
    distribution: str
    plugin_version: str
    device: Device
    parameters: JsonObject = field(default_factory=dict)
    consumed_capacity: Mapping[str, str] = field(default_factory=dict)
    admin_access: bool = False
    logical_pool: str | None = None
    reserved_for: tuple[Consumer, ...] = ()
    pod_claim_name: str | None = None
    plan: JsonObject = field(default_factory=dict)
    prepared: Prepared | None = None
    addresses: AssignedAddresses | None = None
    failure: str = ""
    device_class: str = ""
    single_spec: bool = False

    @property
    def target(self) -> Target:
        """What is attached to a sandbox."""
        return self.prepared.target if self.prepared and not self.admin_access else None

    @property
    def created_in_pod(self) -> bool:
        """Whether its link exists only inside a pod."""
        return isinstance(self.target, Link) and self.target.created_in_pod

    @property
    def device_nodes_only(self) -> bool:
        """Whether containers get the device through its CDI spec alone, as under vfio. That spec is then its guard."""
        return self.prepared is not None and self.prepared.target is None and not self.admin_access

    @property
    def interface(self) -> str:
        """The name that the target is to have in the pod."""
        return self.parameters.get("podIfName") or (self.target.name if self.target else "")

    @property
    def serves_pods(self) -> bool:
        """Whether the device is prepared for use; admin access only looks at it."""
        return self.state is AllocationState.PREPARED and not self.admin_access

    @property
    def wants_sandbox(self) -> bool:
        """Whether the device is ready to be attached."""
        return self.serves_pods and self.target is not None

    @property
    def expects_more_pods(self) -> bool:
        """Whether the claim is a PodGroup's, or was not generated from a template."""
        return self.pod_claim_name is None or any(consumer.resource != "pods" for consumer in self.reserved_for)

    def has_redundant_port(self, other: AllocationRow) -> bool:
        """Return whether another device of the claim is one of those of which this link needs only one."""
        ports = self.target.redundant_ports if isinstance(self.target, Link) else ()
        return other.key.request in ports or base_request(other.key.request) in ports

    def recovered(self, answer: Recovered) -> AllocationRow:
        """Return the row after its manager's answer to ``recover_devices``."""
        if answer.outcome is Recovery.LOST:
            return replace(self, failure=answer.message or "its manager gives no reason")
        return replace(self, prepared=answer.prepared or self.prepared, failure="")


class AttachmentKey(msgspec.Struct, frozen=True, kw_only=True, order=True):
    """Primary key of an attachment."""

    allocation: AllocationKey
    sandbox_id: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkPlan:
    """A link plugin that acts on an attachment. ``pending``: it came after the attach, and has not finished."""

    type: str
    plan: JsonObject = field(default_factory=dict)
    pending: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentRow:
    """An allocation in a sandbox, or on its way in or out.

    ``snapshot`` is the host side of the link before the move (None for a device that is not moved).
    ``link_plans`` are in the order in which the plugins run. ``pod_labels`` are stored only for them.
    """

    key: AttachmentKey
    state: AttachmentState
    pod_uid: str
    pod_namespace: str
    pod_name: str
    netns_path: str
    netns_cookie: str
    snapshot: JsonObject | None = None
    attached: Attached | None = None
    failure: str = ""
    link_plans: tuple[LinkPlan, ...] = ()
    pod_labels: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def of(
        cls, key: AllocationKey, sandbox: Sandbox, netns: Netns, snapshot: JsonObject | None = None
    ) -> AttachmentRow:
        """Return a new row, ATTACHING."""
        return cls(
            key=AttachmentKey(allocation=key, sandbox_id=sandbox.id),
            state=AttachmentState.ATTACHING,
            pod_uid=sandbox.pod_uid,
            pod_namespace=sandbox.pod_namespace,
            pod_name=sandbox.pod_name,
            netns_path=netns.path,
            netns_cookie=netns.cookie,
            snapshot=snapshot,
        )

    def link_plan(self, type_: str) -> LinkPlan | None:
        """Return the entry of one link plugin."""
        return next((each for each in self.link_plans if each.type == type_), None)

    @property
    def sandbox(self) -> Sandbox:
        """The sandbox as it was at the attach."""
        return Sandbox(
            id=self.key.sandbox_id,
            pod_uid=self.pod_uid,
            pod_namespace=self.pod_namespace,
            pod_name=self.pod_name,
            netns_path=self.netns_path,
        )

    @property
    def interface(self) -> str | None:
        """The name that the link got in the pod."""
        return self.attached.interface if self.attached else None

    @property
    def netns(self) -> Netns:
        """The network namespace of the sandbox."""
        return Netns(path=self.netns_path, cookie=self.netns_cookie)


def are_prepared(rows: Sequence[AllocationRow]) -> bool:
    """Return whether a claim, of which these are all rows, is prepared as a whole."""
    return bool(rows) and all(row.state is AllocationState.PREPARED for row in rows)


def unleased_addresses(row: AllocationRow, attachment: AttachmentRow | None) -> set[str]:
    """Return a device's addresses that are not in its provider's answer, and those that its link has on the host."""
    seen = attachment.attached.ips if attachment and attachment.attached else ()
    on_host = (attachment.snapshot or {}).get("addresses", ()) if attachment else ()
    found = {*row.parameters.get("addresses", ()), *seen, *(each.get("local") or each["address"] for each in on_host)}
    return found.difference(row.addresses.addresses if row.addresses else ())
