"""The one place that decides what happens to a claim next.

``next_step`` takes a claim's observed state and returns the action of the first rule in ``RULES`` that applies. It has
no side effects: the claim's worker runs the step and asks again.

The table of steps in docs/development/architecture.md is generated from ``RULES``.

A device's *guard* is a CDI spec that its containers need. They can start only while it is open, which means written. An
*attachment* is the ledger's row for a device in a pod sandbox. A device has *drifted* if its settings differ from its
parameters. A *redundant port* is a device of which a link in the pod, such as a bond, has several and needs one. A
claim is *orphaned* if it still has rows, although it is neither allocated nor in use. In the rules, ``c`` is the
``ClaimState`` and ``d`` a ``DeviceState``.
"""

import enum
from collections.abc import Callable, Container
from dataclasses import dataclass
from typing import NamedTuple

from dragoman.model.allocations.records import AllocationKey
from dragoman.model.allocations.states import AllocationState, AttachmentState


class Goal(enum.Enum):
    """What the caller of a reconcile wants. Events and timers ask for ``KEEP``."""

    KEEP = enum.auto()
    """Keep a prepared claim working, without preparing or freeing it."""
    PREPARE = enum.auto()
    FREE = enum.auto()
    """Free the devices, even those that a running pod has."""
    FREE_IF_UNUSED = enum.auto()


class Presence(enum.Enum):
    """What the kernel shows of an attachment."""

    PRESENT = enum.auto()
    UNCHECKED = enum.auto()
    """The namespace exists, but nobody has looked for the link in it since the last sign of a change."""
    LINK_GONE = enum.auto()
    GUEST_LINK_GONE = enum.auto()
    """A virtual machine had the link and would not take a new one, so the attachment stays until its pod ends."""
    NAMESPACE_GONE = enum.auto()
    NAMESPACE_HIDDEN = enum.auto()
    """The agent cannot open the namespace, but nothing shows that it has ended."""


class Action(enum.StrEnum):
    """What a worker can do."""

    REFUSE = "refuse"
    """Fail the request and change nothing."""
    MARK_FREEING = "mark freeing"
    """Set all rows of the claim to `FREEING`."""
    DETACH = "detach"
    """Close the guard, write `DETACHING`, call `detach_device` between the link plugins' steps, delete the row."""
    FREE = "free"
    """Call `free_device` for detached devices in reverse order, release addresses, remove files, delete the rows."""
    PREPARE = "prepare"
    """Check and plan, write `PREPARING`, assign addresses, call `setup_device`, write the files, write `PREPARED`."""
    UPDATE_CONSUMERS = "update consumers"
    """Store the claim's `reservedFor` in its rows."""
    UPDATE_SHARES = "update shares"
    """Store the claim's new share IDs in its rows, which keep their keys."""
    VERIFY = "verify"
    """Look for the link in the pod, by identity or by name."""
    CHECK = "check"
    """Call `verify_devices` and `verify_links`, and store that the device is lost, has drifted or has new addresses."""
    RESTORE = "restore"
    """Call `recover_devices` for the device."""
    REPAIR = "repair"
    """Call `recover_devices` or the link plugins' steps with the device where it is, and fail while drift remains."""
    ATTACH = "attach"
    """Write `ATTACHING` with a snapshot, call `attach_device` between the link plugins' steps, write `ATTACHED`."""
    WRITE_FILES = "write files"
    """Write the metadata, and the CDI specs of the devices that are not lost."""
    OPEN_GUARD = "open guard"
    """Wait for `report_pod` if that is due, and write the CDI spec that lets containers start."""
    CLOSE_GUARD = "close guard"
    """Remove that spec."""


class Step(NamedTuple):
    """An action on one device, or on the whole claim."""

    action: Action
    device: AllocationKey | None = None


@dataclass(slots=True, kw_only=True)
class DeviceState:
    """One device, as ledger, kernel and files show it."""

    key: AllocationKey
    allocation: AllocationState = AllocationState.PREPARED
    attachable: bool = True
    """It has something to attach to a pod, such as a link."""
    missing: bool = False
    """It is lost and has to be restored."""
    suspect: bool = False
    """Its manager has reported a change, which has to be confirmed."""
    drifted: bool = False
    """Its manager or a link plugin has something to repair."""
    unprotected: bool = False
    """A link plugin that protects the pod, as by filtering its traffic, has work to repair. Containers must wait."""
    opened: bool = False
    """The device has nothing to attach, and a running pod may have its device nodes open."""
    attachment: AttachmentState | None = None
    """The state of its attachment, or None if it is in no pod."""
    pending: bool = False
    """Its attach has asked to be called again."""
    presence: Presence | None = None
    """What the kernel shows of its attachment, or None if it has none."""
    misplaced: bool = False
    """It is attached to another sandbox than the one that should have the claim."""
    redundant: bool = False
    """The device is a redundant port and is not in the pod, where its link works without it."""
    guard_open: bool | None = False
    """Whether containers can start with it, or None if that is unknown."""

    @property
    def in_use(self) -> bool:
        """Whether a pod may be running with the device."""
        attached = self.attachment is AttachmentState.ATTACHED and self.presence is not Presence.NAMESPACE_GONE
        return attached or self.opened

    @property
    def settled(self) -> bool:
        """Whether it is known to be either on the host or in its pod."""
        return self.attachment is None or self.presence is Presence.PRESENT


@dataclass(slots=True, kw_only=True)
class ClaimState:
    """The desired state of a claim (the first three fields) and its observed state."""

    goal: Goal = Goal.KEEP
    allocated: frozenset[AllocationKey] = frozenset()
    """With ``Goal.PREPARE``, the devices that the claim has in the API. A prepared share has the key of its row."""
    has_sandbox: bool = False
    """Whether a running sandbox should have the claim's devices."""
    devices: tuple[DeviceState, ...] = ()
    files_written: bool = True
    """Whether the metadata and the CDI specs are known to be up to date."""
    consumers_changed: bool = False
    """Whether the claim's ``reservedFor`` differs from the one in its rows."""
    shares_changed: bool = False
    """Whether the claim has a prepared share under another ID than its row has."""
    allocation_changed: bool = False
    """Whether the claim has other devices or parameters than its rows."""

    def all_are(self, state: AllocationState) -> bool:
        """Return whether the claim has rows, and all of them in this state."""
        return {device.allocation for device in self.devices} == {state}

    @property
    def prepared(self) -> bool:
        """Whether every row is ``PREPARED``."""
        return self.all_are(AllocationState.PREPARED)

    @property
    def unwanted(self) -> bool:
        """Whether the goal needs the present rows freed."""
        if self.goal is Goal.PREPARE:
            return self.allocation_changed or self.allocated != {device.key for device in self.devices}
        return self.goal is not Goal.KEEP


class ClaimRule(NamedTuple):
    """When an action on the whole claim is due."""

    action: Action
    when: str
    applies: Callable[[ClaimState], bool]


class DeviceRule(NamedTuple):
    """When an action on one device is due."""

    action: Action
    when: str
    applies: Callable[[ClaimState, DeviceState], bool]


def _refused(claim: ClaimState) -> bool:
    """Return whether the goal would take a device from a running pod, which only ``Goal.FREE`` may do."""
    return claim.unwanted and claim.goal is not Goal.FREE and claim.prepared and any(d.in_use for d in claim.devices)


RULES: tuple[ClaimRule | DeviceRule, ...] = (
    ClaimRule(
        Action.REFUSE,
        "a release without `--force`, the orphan sweep or a changed allocation would take a device from a running pod",
        _refused,
    ),
    ClaimRule(
        Action.MARK_FREEING,
        "the claim is unprepared, released, orphaned, or allocated other devices or parameters",
        lambda c: c.unwanted and c.prepared and not _refused(c),
    ),
    ClaimRule(
        Action.MARK_FREEING,
        "a prepare failed or was interrupted",
        lambda c: bool(c.devices) and not c.prepared and not c.all_are(AllocationState.FREEING),
    ),
    DeviceRule(
        Action.CLOSE_GUARD,
        "a device with nothing to attach is lost or being freed",
        lambda _, d: (
            not d.attachable and (d.missing or d.allocation is AllocationState.FREEING) and d.guard_open is not False
        ),
    ),
    DeviceRule(
        Action.DETACH,
        "an attached device is being freed, or its sandbox has stopped or was replaced",
        lambda _, d: d.attachment is not None and (d.misplaced or d.allocation is AllocationState.FREEING),
    ),
    DeviceRule(
        Action.DETACH,
        "the attached device or its namespace is gone",
        lambda _, d: d.presence in (Presence.LINK_GONE, Presence.NAMESPACE_GONE),
    ),
    DeviceRule(
        Action.DETACH,
        "an attach or detach failed or was interrupted, unless the namespace is hidden",
        lambda _, d: (
            d.attachment not in (None, AttachmentState.ATTACHED)
            and not d.pending
            and d.presence is not Presence.NAMESPACE_HIDDEN
        ),
    ),
    ClaimRule(
        Action.FREE,
        "a `FREEING` device is in no pod",
        lambda c: any(d.allocation is AllocationState.FREEING and d.attachment is None for d in c.devices),
    ),
    ClaimRule(
        Action.PREPARE,
        "the kubelet asks for a claim that has no rows",
        lambda c: c.goal is Goal.PREPARE and bool(c.allocated) and not c.devices,
    ),
    ClaimRule(
        Action.UPDATE_CONSUMERS,
        "the kubelet asks again for a prepared claim, which is now reserved for other pods",
        lambda c: c.consumers_changed and c.prepared and not c.unwanted,
    ),
    ClaimRule(
        Action.UPDATE_SHARES,
        "a prepared claim was allocated anew, and has a share of the same device",
        lambda c: c.shares_changed and c.prepared and not c.unwanted,
    ),
    DeviceRule(
        Action.VERIFY,
        "the agent has started, the kernel reports that the link left a pod, or the periodic sweep runs",
        lambda _, d: d.presence is Presence.UNCHECKED and d.in_use,
    ),
    DeviceRule(
        Action.VERIFY,
        "the namespace of a running sandbox is hidden (the step fails, which reports it)",
        lambda c, d: d.presence is Presence.NAMESPACE_HIDDEN and c.has_sandbox,
    ),
    DeviceRule(
        Action.CHECK,
        "the periodic verification found a change, or a container is about to get a device with nothing to attach",
        lambda c, d: d.suspect and not d.missing and d.settled and c.prepared,
    ),
    DeviceRule(
        Action.RESTORE,
        "a prepared device is missing",
        lambda c, d: d.missing and d.settled and c.prepared,
    ),
    DeviceRule(
        Action.REPAIR,
        "a setting on the host differs from the parameters, or a link plugin has work to do on an attached link",
        lambda c, d: d.drifted and not d.missing and d.settled and c.prepared,
    ),
    DeviceRule(
        Action.ATTACH,
        "a running sandbox should have a prepared device that is in no pod",
        lambda c, d: c.has_sandbox and d.attachable and d.attachment is None and not d.missing and c.prepared,
    ),
    DeviceRule(
        Action.ATTACH,
        "an attach waits for the network, as for a DHCP lease",
        lambda c, d: c.has_sandbox and d.pending and not d.misplaced and c.prepared,
    ),
    DeviceRule(
        Action.CLOSE_GUARD,
        "the guard of a device that is in no pod may be open, unless it is a redundant port",
        lambda _, d: d.attachable and d.attachment is None and not d.redundant and d.guard_open is not False,
    ),
    DeviceRule(
        Action.CLOSE_GUARD,
        "the repair of a protective link plugin's work has failed",
        lambda _, d: d.unprotected and d.guard_open is not False,
    ),
    DeviceRule(
        Action.CLOSE_GUARD,
        "a link that a virtual machine had taken is gone (it is neither detached nor restored)",
        lambda _, d: d.presence is Presence.GUEST_LINK_GONE and d.guard_open is not False,
    ),
    ClaimRule(
        Action.WRITE_FILES,
        "the files of a prepared claim may be out of date",
        lambda c: not c.files_written and c.prepared,
    ),
    DeviceRule(
        Action.OPEN_GUARD,
        "the link is in the right pod, or is a redundant port of one that works there, and the files are written",
        lambda c, d: (
            (d.redundant or (d.presence is Presence.PRESENT and not d.misplaced))
            and not (d.guard_open or d.unprotected)
            and c.files_written
            and c.prepared
        ),
    ),
)
"""In order of priority."""


def next_step(claim: ClaimState, failed: Container[Step] = ()) -> Step | None:
    """Return the step of the first rule that applies, or None if nothing can be done now.

    Steps that have ``failed`` in this pass are skipped, so one broken device does not hold up the others.
    """
    for rule in RULES:
        if isinstance(rule, ClaimRule):
            if rule.applies(claim) and Step(rule.action) not in failed:
                return Step(rule.action)
            continue
        # Devices leave a pod in the reverse order of their arrival, because a later one may build on an earlier one.
        devices = reversed(claim.devices) if rule.action is Action.DETACH else claim.devices
        for device in devices:
            if rule.applies(claim, device) and Step(rule.action, device.key) not in failed:
                return Step(rule.action, device.key)
    return None
