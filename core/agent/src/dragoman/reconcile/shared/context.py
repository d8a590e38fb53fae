"""The dependencies that all parts of the reconcile loop share, and their common queries of the ledger.

A *record* is a ledger row in the form that plugins get. The *host-link rule* refuses a device whose host link is needed
for something else (see ``model.devices.host_links``).
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from dragoman.aio.clock import Clock
from dragoman.aio.locks import Changes, KeyedLocks, SharedLocks
from dragoman.ledger.ledger import Ledger
from dragoman.model.allocations import rebuild
from dragoman.model.allocations.hook_records import to_record
from dragoman.model.allocations.placement import SandboxTable
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.claims.closed_vlans import TagFilter
from dragoman.model.claims.parameters import Kind
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.devices.host_links import Topology, conflict, needs_topology
from dragoman.model.errors import ClaimNotFound, ClaimReplaced
from dragoman.plugins.hooks import Hooks, LazyRecords, PluginMissing
from dragoman.reconcile.shared.agent_parts import AgentParts
from dragoman.reconcile.shared.ports import CdiFiles, ClaimSource, EventSink, Links, NodeClaims, PodResources
from dragoman.reconcile.shared.reallocated import ReallocatedClaims
from dragoman.reconcile.shared.runtime_calls import RuntimeCalls
from dragoman.reconcile.shared.status_queue import StatusQueue
from dragoman_hookspecs import Device, DeviceError, Record
from dragoman_kit import titles
from dragoman_kit.claims import HolderReport


@dataclass(frozen=True, slots=True, kw_only=True)
class EngineContext:
    """The ledger, the plugins, the outside world, the rest of the agent, and the state that all steps share."""

    driver: str
    pool: str
    """The DRA pool, which is the node's name."""
    ledger: Ledger
    hooks: Hooks
    links: Links
    cdi: CdiFiles
    clock: Clock
    events: EventSink
    status: StatusQueue
    claims: ClaimSource
    node_claims: NodeClaims
    pod_resources: PodResources
    agent: AgentParts
    state_dir: Path | None = None
    """The agent's state folder."""

    sandboxes: SandboxTable = field(default_factory=SandboxTable)
    runtime_calls: RuntimeCalls = field(default_factory=RuntimeCalls)
    freed: Changes = field(default_factory=Changes)
    """Notified whenever devices were freed."""
    planning: KeyedLocks = field(default_factory=KeyedLocks)
    """One lock per manager, held from ``plan_device`` until the rows are stored. So each plan sees all earlier ones."""
    managers: SharedLocks = field(default_factory=SharedLocks)
    """One lock per manager. Steps share it. Recovering all of a manager's devices takes it exclusively, because that
    removes the devices that have no row."""
    tag_filters: dict[AttachmentKey, TagFilter] = field(default_factory=dict)
    """The rules of ``tag_filters``, for untagged links."""
    just_assigned: set[AllocationKey] = field(default_factory=set)
    """The active links that this run of the agent has had assigned, and has not attached yet. See ``role_steps``."""
    holder_reports: dict[AllocationKey, HolderReport] = field(default_factory=dict)
    """What the standbys know of their holders, for the claims' status. See ``holder_watcher``."""
    reallocated: ReallocatedClaims = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "reallocated", ReallocatedClaims(self.ledger))

    def kind(self, manager: str) -> Kind | None:
        """Return the parameters that a manager takes, or None if it is not loaded."""
        try:
            return self.hooks.manager(manager).kind
        except PluginMissing:
            return None

    def node_for_rebuild(self) -> rebuild.Node:
        """Return what a rebuild of rows from a claim's status needs to know of this node."""
        find = self.agent.advertised.find
        return rebuild.Node(driver=self.driver, pool=self.pool, boot_id=self.ledger.boot_id, find=find, kind=self.kind)

    def record(self, row: AllocationRow, attachment: AttachmentRow | None = None) -> Record:
        """Return a row as hooks see it."""
        return to_record(row, attachment, self.kind(row.manager))

    def with_siblings(self, row: AllocationRow, record: Record) -> Record:
        """Return a row's record with the claim's other devices as they are now."""
        others = [
            other for other in self.ledger.of_claim(row.claim.uid) if other.key != row.key and not other.admin_access
        ]
        if not others:
            return record
        attached = {other.key: self.ledger.attached(other.key) for other in others}
        return replace(record, siblings=LazyRecords(others, lambda other: self.record(other, attached[other.key])))

    def redundant_link(self, row: AllocationRow) -> AttachmentRow | None:
        """Return the attachment of the link, such as a bond, that has this device as a port and works without it.

        That needs the link to be attached, and also one of its other ports. Otherwise return None.
        """
        rows = self.ledger.of_claim(row.claim.uid)
        for link in rows:
            if not (link.serves_pods and link.has_redundant_port(row)):
                continue
            other_ports = (port for port in rows if port.key != row.key and link.has_redundant_port(port))
            attachment = self.ledger.attached(link.key)
            if attachment and any(self.ledger.attached(port.key) for port in other_ports):
                return attachment
        return None

    def records(self, manager: str) -> Sequence[Record]:
        """Return the records of one manager."""
        return [
            self.record(row, self.ledger.attachment(row.key)) for row in self.owning_rows() if row.manager == manager
        ]

    def owning_rows(self) -> list[AllocationRow]:
        """Return the rows that own their device or a share of it, which are all but those with admin access."""
        return [row for row in self.ledger.allocations() if not row.admin_access]

    def users(self, row: AllocationRow) -> list[Sandbox]:
        """Return the sandboxes that have a device: the one it is attached to, or all that can open it in /dev."""
        if attachment := self.ledger.attachment(row.key):
            return [attachment.sandbox]
        return [user.sandbox for user in self.sandboxes.users([row])] if row.device_nodes_only else []

    async def read_claim(self, ref: ClaimRef) -> Claim | None:
        """Return a claim, or None if it is gone or replaced. Otherwise raises as ``ClaimSource.read`` does."""
        try:
            return await self.claims.read(ref)
        except ClaimNotFound, ClaimReplaced:
            return None

    def is_unused(self, rows: Sequence[AllocationRow]) -> bool:
        """Return whether it is certain that no sandbox has a device of a claim, or is about to get one."""
        if any(self.ledger.attachment(row.key) for row in rows):
            return False
        return not self.sandboxes.users(rows) and not self.sandboxes.may_have_unknown_users(rows)

    async def topology_for(self, devices: Sequence[Device], *, other_namespaces: bool = True) -> Topology | None:
        """Read the host's links if the host-link rule needs them for these devices. Raises ``DeviceError``."""
        if any(needs_topology(device, self._in_use_with(devices)) for device in devices):
            return await self.links.topology(other_namespaces=other_namespaces)
        return None

    async def check_host_links(
        self, devices: Sequence[Device], topology: Topology | None = None, *, other_namespaces: bool = True
    ) -> None:
        """Raise ``DeviceError`` if a device that is about to be used conflicts with another use of its host link."""
        if topology is None:
            topology = await self.topology_for(devices, other_namespaces=other_namespaces)
        if topology is None:  # The rule does not concern these devices.
            return
        for device in devices:
            if reason := conflict(device, self._in_use_with(devices), topology):
                raise DeviceError(f"{titles.device(device.name)} cannot be used: {reason}")

    def _in_use_with(self, devices: Sequence[Device]) -> list[Device]:
        return [*devices, *(row.device for row in self.owning_rows())]
