"""What the pieces of the engine share, and how rows become what hooks see."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from dataclasses import dataclass, field

from dragoman.aio.clock import Clock
from dragoman.aio.locks import Changes, KeyedLocks, SharedLocks
from dragoman.hooks import Hooks, PluginMissing
from dragoman.ledger.ledger import Ledger
from dragoman.model import parameters
from dragoman.model.host_links import conflict, needs_topology
from dragoman.model.records import AllocationRow, AttachmentRow
from dragoman.reconcile.former import FormerClaims
from dragoman.reconcile.ports import CdiFiles, EventSink, Links
from dragoman_hookspecs import Allocation, Device, DeviceError, InvalidConfig, Parameters, Record


@dataclass(frozen=True, slots=True, kw_only=True)
class Parts:
    """The engine's surroundings. ``pool`` is the name of the node, which names its pool of devices as well.

    ``rows_changed`` tells the publisher that allocations came or went; ``came_late`` the kubelet which devices are in
    their pods now, whose containers may have been refused before; ``returned`` the inventory which allocations end now.
    ``freed`` wakes those who wait for a device; ``ended`` wakes sandboxes whose device is attached elsewhere.
    ``managers`` is held together, by type, by all that changes a device of a manager, and alone by what needs a
    complete view of these. ``former`` are the claims that a lost ledger knew.
    """

    driver: str
    pool: str
    ledger: Ledger
    hooks: Hooks
    links: Links
    cdi: CdiFiles
    clock: Clock
    events: EventSink
    rows_changed: Callable[[], None] = lambda: None
    came_late: Callable[[Iterable[str]], None] = lambda _: None
    returned: Callable[[Sequence[AllocationRow]], None] = lambda _: None
    freed: Changes = field(default_factory=Changes)
    ended: Changes = field(default_factory=Changes)
    locks: KeyedLocks = field(default_factory=KeyedLocks)
    managers: SharedLocks = field(default_factory=SharedLocks)
    former: FormerClaims = field(default_factory=FormerClaims)

    def allocation(self, row: AllocationRow) -> Allocation:
        """Give the allocation as hooks see it."""
        return Allocation(
            claim_uid=row.claim.uid,
            claim_namespace=row.claim.namespace,
            claim_name=row.claim.name,
            request=row.key.request,
            pool=row.key.pool,
            device=row.device,
            share_id=row.key.share_id or None,
            consumed_capacity=dict(row.consumed_capacity),
            parameters=self._parameters(row),
            admin_access=row.admin_access,
        )

    def record(self, row: AllocationRow, attachment: AttachmentRow | None = None) -> Record:
        """Give the record as hooks see it: a copy, as a plugin may change in place what it is given."""
        return Record(
            allocation=self.allocation(row),
            plan=deepcopy(row.plan),
            prepared=deepcopy(row.prepared),
            state_version=row.plugin_version,
            snapshot=deepcopy(attachment.snapshot) if attachment else None,
            attached=deepcopy(attachment.attached) if attachment else None,
        )

    def records(self, manager: str) -> Sequence[Record]:
        """Return the records of one manager."""
        rows = [row for row in self.held() if row.manager == manager]
        return [self.record(row, next(iter(self.ledger.attachments_of(row.key)), None)) for row in rows]

    def held(self) -> list[AllocationRow]:
        """Return the rows that hold their device; admin access holds nothing."""
        return [row for row in self.ledger.allocations() if not row.admin_access]

    async def check_host_links(self, devices: Sequence[Device]) -> None:
        """Apply the host-link rule to devices that are about to be used. Raises ``DeviceError``."""

        def in_use() -> list[Device]:
            return [*devices, *(row.device for row in self.held())]

        if any(needs_topology(device, in_use()) for device in devices):
            topology = await self.links.topology()
            for device in devices:
                if reason := conflict(device, in_use(), topology):
                    raise DeviceError(f"device {device.name} cannot be used: {reason}")

    def _parameters(self, row: AllocationRow) -> Parameters:
        try:
            own = self.hooks.manager(row.manager).parameters
        except PluginMissing:
            own = None
        try:
            return parameters.decode(row.parameters, own)
        except InvalidConfig:
            # The plugin was replaced by one with another schema, or is gone, or the rules of this release are others.
            # What was prepared must still be recovered, detached and freed: the common parameters are enough for that.
            return parameters.decode_known(row.parameters)
