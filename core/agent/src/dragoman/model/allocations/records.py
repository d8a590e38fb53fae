"""The rows of the ledger: an ``AllocationRow`` for each prepared device, and an ``AttachmentRow`` while it is in a pod.

The rows are self-sufficient: unprepare and recovery need nothing else, not even the API server.

A device's *guard* is a CDI spec that its containers need. It is written only while they may start with the device.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

import msgspec

from dragoman.model.allocations.admitted_pods import AdmittedPods
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims.claim import ClaimRef, Consumer, base_request
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import (
    AddressRole,
    AllocatedNetwork,
    AssignedAddresses,
    Attached,
    Device,
    JsonObject,
    Link,
    Netns,
    Prepared,
    Recovered,
    Recovery,
    Safeguards,
    Target,
)
from dragoman_kit import allocated_networks, entries, titles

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
class FormerAttachment:
    """What is remembered of a device that was lost from a running sandbox."""

    sandbox_id: str
    inherits_forwarding: bool = False
    """As in ``AttachmentRow``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AllocationRow:
    """An allocated device that this node has prepared, or is preparing or freeing."""

    key: AllocationKey
    claim: ClaimRef
    position: int
    """Orders the rows of a claim as the allocation does."""
    state: AllocationState
    manager: str
    """The type of the device's manager."""
    distribution: str
    """The Python distribution that wrote the manager's state."""
    plugin_version: str
    """The version of that distribution."""
    device: Device
    """The device as it was advertised at prepare time."""
    parameters: JsonObject = field(default_factory=dict)
    """The effective parameters."""
    consumed_capacity: Mapping[str, str] = field(default_factory=dict)
    """What this share takes of each capacity of a shared device."""
    admin_access: bool = False
    """Whether the claim only looks at the device, as for monitoring. It then neither holds nor changes it."""
    logical_pool: str | None = None
    """The device pool from the settings. The key's ``pool`` is the DRA pool."""
    reserved_for: tuple[Consumer, ...] = ()
    """The pods, or the group of pods, for which the claim is reserved."""
    pod_claim_name: str | None = None
    """The claim's name in the pod spec, if it was generated from a template."""
    plan: JsonObject = field(default_factory=dict)
    """The manager's result of ``plan_device``."""
    prepared: Prepared | None = None
    """The manager's state and what to attach; None until ``setup_device`` has returned."""
    addresses: AssignedAddresses | None = None
    """What the address provider has assigned."""
    failure: str = ""
    """Why the device is lost or, in a FREEING row, why it is not free yet."""
    device_class: str = ""
    """The name of the request's DeviceClass. It is "" in rows that release 0.1.1 or an earlier one has written."""
    allocated_network: AllocatedNetwork | None = None
    """The Network as it was found at prepare. Read ``network``: the rows of release 0.1.9 lack this field."""
    safeguards: Safeguards | None = None
    """What ``safeguards_of`` has returned for a link, in the release that prepared it."""
    conflicts: Mapping[str, str] = field(default_factory=dict)
    """The addresses for which another machine has answered since the last attach, each with that machine's MAC."""
    single_spec: bool = False
    """Whether the guard is the device's only CDI spec, and also carries its container edits and metadata.

    The kubelet stores the CDI ids that it gets at prepare, so this is decided once, for all rows of a claim.
    """
    allocation_digest: str = ""
    """The ``reallocation.digest`` of the claim at prepare. It is "" in rows of release 0.1.6 and earlier."""
    new_share_id: str = ""
    """The share's ID if the claim was allocated anew. The key keeps the first, from which tags and CDI names come."""
    lost_from: FormerAttachment | None = None
    """The last sandbox that the device has left while that sandbox was running. See ``reconcile.links.returning``."""
    joined_requests: tuple[str, ...] = ()
    """The claim's other requests that get this link, and have no row. See the kit's ``shared_links``."""
    admitted_pods: AdmittedPods | None = None
    """Set once these differ from ``reserved_for``, and at prepare for a class's named claim. Read ``admitted``."""

    @property
    def admitted(self) -> AdmittedPods:
        """The pods that keep the device when their namespace loses its access to the Network or class."""
        return self.admitted_pods or AdmittedPods.of(self.reserved_for)

    @property
    def has_access_rules(self) -> bool:
        """Whether a Network or a class may refuse the device to a further pod."""
        return bool(self.network or (self.device_class and not self.admin_access))

    @property
    def has_unrecorded_pods(self) -> bool:
        """Whether any pod of the claim may have had the device: up to 0.1.10, only a Network's pods were recorded."""
        return self.admitted_pods is None and self.expects_more_pods and not self.network

    @property
    def network(self) -> AllocatedNetwork | None:
        """The Network that the device was allocated for."""
        if self.allocated_network or self.admin_access:
            return self.allocated_network
        entry = self.device.attributes.get(entries.ATTRIBUTE, "")
        return allocated_networks.network_of(self.device_class, None, entry=entry)

    @property
    def network_name(self) -> str:
        """The name of that Network, or ""."""
        return network.name if (network := self.network) else ""

    @property
    def role(self) -> AddressRole | None:
        """The role of its link, if its addresses can move between running pods."""
        return self.addresses.role if self.addresses else None

    @property
    def is_muted(self) -> bool:
        """Whether its role keeps its link from answering."""
        return self.addresses is not None and self.addresses.is_muted

    @property
    def title(self) -> str:
        """What messages call the device."""
        return titles.device(self.key.device, self.network_name)

    @property
    def short_title(self) -> str:
        """What lists call the device."""
        return f"network {self.network_name}" if self.network else self.key.device

    @property
    def request_title(self) -> str:
        """What messages call the request."""
        return titles.request(self.key.request, self.device_class)

    @property
    def share_id(self) -> str:
        """The ID under which the claim has this share, or "" for a dedicated device."""
        return self.new_share_id or self.key.share_id

    @property
    def target(self) -> Target:
        """What has to be attached to a sandbox, such as a link, or None if there is nothing."""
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
        """Whether further pods may come to use the claim: it is a PodGroup's, or was not generated from a template."""
        return self.pod_claim_name is None or any(consumer.resource != "pods" for consumer in self.reserved_for)

    def has_redundant_port(self, other: AllocationRow) -> bool:
        """Return whether another device of the claim is a redundant port of this link, which needs only one of them."""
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
    """A link plugin that acts on an attachment."""

    type: str
    plan: JsonObject = field(default_factory=dict)
    """The plugin's result of ``plan_link``."""
    pending: bool = False
    """The plugin came after the attach, and its steps have not finished."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentRow:
    """An allocated device in a pod sandbox, or on its way in or out."""

    key: AttachmentKey
    state: AttachmentState
    pod_uid: str
    pod_namespace: str
    pod_name: str
    netns_path: str
    netns_cookie: str
    """Identifies the network namespace itself, since its path may later lead to another one."""
    snapshot: JsonObject | None = None
    """The host side of the link before the move, or None for a device that is not moved."""
    attached: Attached | None = None
    """What the pod sees; None until ``attach_device`` has returned."""
    failure: str = ""
    """Why the last detach failed."""
    link_plans: tuple[LinkPlan, ...] = ()
    """The link plugins, in the order in which they run."""
    pod_labels: Mapping[str, str] = field(default_factory=dict)
    """Stored only for the link plugins."""
    inherits_forwarding: bool | None = None
    """Whether the link was left with the IPv4 forwarding of its pod, or None if that is not known yet."""
    lacks_carrier: bool = False
    """Whether the link is dead. It is known only for a link that has a role."""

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
        return next((entry for entry in self.link_plans if entry.type == type_), None)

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


def joined_requests(rows: Sequence[AllocationRow]) -> set[str]:
    """Return the requests of a claim that have no row, because they get the link of one of these."""
    return {request for row in rows for request in row.joined_requests}


def unleased_addresses(row: AllocationRow, attachment: AttachmentRow | None) -> set[str]:
    """Return a device's addresses that its address provider has not assigned.

    They come from its parameters, from its link in the pod, and from what the link had on the host before the move.
    """
    in_pod = attachment.attached.ips if attachment and attachment.attached else ()
    snapshot = attachment.snapshot if attachment else None
    on_host = (snapshot or {}).get("addresses", ())

    addresses = set(row.parameters.get("addresses", ()))
    addresses.update(in_pod)
    # As in netlink, ``address`` is the peer's if there is also a ``local`` one.
    addresses.update(entry.get("local") or entry["address"] for entry in on_host)
    return addresses.difference(row.addresses.addresses if row.addresses else ())
