"""Hooks of a device manager.

A ``DeviceManager`` adds a kind of device, such as macvlan links or SR-IOV VFs. Six hooks cover a device's life:

1. ``discover_devices`` lists the node's devices, which the agent publishes for the scheduler. Required.
2. ``setup_device`` makes an allocated device ready for its claim. Required.
3. ``recover_devices`` checks or recreates the prepared devices after a restart. Required.
4. ``free_device`` undoes the setup. Required.
5. ``watch_health`` reports broken devices to the kubelet and the scheduler. Optional.
6. ``device_metadata`` describes a device to its workload. Optional.

Further hooks follow those. A manager whose setup returns a link for the pod needs two of them, ``attach_device`` and
``detach_device``. The kit's ``NetdevManager`` implements that pair, and all of the six but health.

Each hook is a blocking method marked ``@hookimpl``, which *core*, the agent, calls. A *scan* is a call of
``discover_devices``. A *record* is what the agent's ledger holds about an allocated device, including the results of
earlier hooks. Its *snapshot* is the state that a link had on the host before it was moved. "May already be true" lists
the situations that an implementation must expect.
"""

import enum
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._container_edits import ContainerEdits
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs._problems import Problem
from dragoman_hookspecs.allocations import (
    Allocation,
    Attached,
    JsonObject,
    Metadata,
    Netns,
    Prepared,
    Record,
    Safeguards,
)
from dragoman_hookspecs.descriptors import DeviceManager
from dragoman_hookspecs.devices import AttributeValue, Capacity, Device, Inventory
from dragoman_hookspecs.errors import InvalidConfig

# --- The six hooks ----------------------------------------------------------------------------------------------------


@hook_of(DeviceManager, required=True)
def discover_devices() -> Inventory:
    """Return all devices that this manager has now.

    When: at start, on a timer, after a hint from ``watch_devices``, and after a settings change.
    How often: any number of times, on a separate thread, concurrently with other hooks.
    May already be true: some devices are in pods and cannot be seen. Core keeps publishing those.
    Never: change anything, or return a partial list. Raise instead.
    Raises: any error marks the manager as degraded. Its last list stays published.
    """


@hook_of(DeviceManager, required=True)
def setup_device(request: SetupDevice) -> Prepared:
    """Make the device ready for this allocation, and return what to attach.

    When: during prepare, in the order of the allocation results.
    How often: once; again after ``free_device`` if the attempt was interrupted.
    May already be true: an interrupted setup did part of the work. Complete it.
    Never: adopt or delete a link that belongs to someone else, or change another allocation.
    Raises: any error fails the claim. Core then calls ``free_device`` with the plan.
    """


@hook_of(DeviceManager, required=True)
def recover_devices(request: RecoverDevices) -> Sequence[Recovered]:
    """Check each record, recreate its device if needed, and return the outcomes in the same order.

    When: after ``start`` with all prepared records, and with single records when a device is lost or has drifted. Only
    if ``request.complete`` is set may the manager delete leftovers that no record names.
    How often: any number of times.
    May already be true: a reboot removed every link and renumbered the device nodes. A record with ``snapshot`` or
    ``attached`` may be in a pod, where it cannot be seen; recreating it would duplicate it.
    Never: switch to another device, share or parameters, or reset a device that a pod may be using. For such a device,
    restore only the settings that can change while it is in use.
    Raises: any error is logged, and the records are kept.
    """


@hook_of(DeviceManager, required=True)
def free_device(request: FreeDevice) -> None:
    """Undo ``setup_device``: restore the previous settings and delete created links.

    When: at unprepare, and after a failed or interrupted prepare.
    How often: until it succeeds.
    May already be true: setup did not run or finish (``record.prepared`` is None), or the device is free or gone.
    Never: delete a link that is not tagged as created for this allocation.
    Raises: any error keeps the record for a retry.
    """


@hook_of(DeviceManager)
def watch_health(request: WatchHealth) -> None:
    """Report device health, and repeat each report before its timeout. Optional: without it, scans decide health.

    When: after ``start``, on its own thread. Its reports replace core's check of the links in ``depends_on``, unless
    the descriptor has ``health_from_scans``.
    How often: once; restarted with backoff if it returns early or raises.
    May already be true: devices are in pods.
    Never: repeat old results while a probe hangs, or run for more than a second after ``request.stopped`` is set.
    Raises: any error makes the health of this manager's devices unknown.
    """


@hook_of(DeviceManager)
def device_metadata(request: DescribeDevice) -> Metadata:
    """Return what the workload can read about the device besides its published attributes. Optional.

    When: at prepare, and after attach with ``record.attached`` set.
    How often: any number of times. The same record must get the same result.
    May already be true: the settings have changed since the device was prepared.
    Never: change the node, or read the settings instead of the record.
    Raises: any error fails the claim.
    """


# --- Optional hooks ---------------------------------------------------------------------------------------------------


@hook_of(DeviceManager)
def check_config(request: CheckConfig) -> InvalidConfig | None:
    """Validate the parameters for a device; return None if they are fine. Optional.

    When: during prepare, for every device of the claim, before any side effect.
    How often: any number of times. The same request must get the same result.
    May already be true: nothing.
    Never: read or change the state of the node.
    Raises: ``InvalidConfig``, raised or returned, fails the claim and is shown to the user.
    """


@hook_of(DeviceManager)
def plan_device(request: PlanDevice) -> JsonObject:
    """Return what setup will do and what is needed to undo it, such as the previous settings. Optional.

    When: after validation. The plan is stored durably before ``setup_device`` runs.
    How often: once per prepare attempt.
    May already be true: allocations in ``request.others`` are planned but not set up, so the kernel does not show them.
    Never: change anything.
    Raises: any error fails the claim.
    """


@hook_of(DeviceManager)
def attach_device(request: AttachDevice) -> Attached:
    """Make the prepared device available in the pod's network namespace, and configure it. Optional.

    When: the pod's sandbox starts, or is found without its device. A moved link's snapshot is already stored.
    How often: once per sandbox; again after ``detach_device`` if an attempt failed.
    May already be true: an interrupted attempt moved or renamed the link.
    Never: move a link whose identity differs from the record.
    Raises: after ``LinkMissing``, core recovers the device and retries. After ``AttachPending`` it leaves the device in
    the pod and repeats the call every second. After any other error it detaches and retries. The pod's containers wait
    meanwhile.
    """


@hook_of(DeviceManager)
def detach_device(request: DetachDevice) -> JsonObject:
    """Return the device to the host as the snapshot describes it, and return its new state. Optional.

    When: the sandbox stops, an attach failed or was interrupted, or the claim is unprepared while attached.
    ``request.netns`` is None if the namespace is gone.
    How often: until it succeeds.
    May already be true: the link is back, was never moved, or was destroyed with the namespace.
    Never: touch a link with another identity, or raise because the link is gone for good.
    Raises: after any error the record and its snapshot stay for a retry. The device is not freed until that succeeds.
    """


@hook_of(DeviceManager)
def verify_devices(request: VerifyDevices) -> Sequence[Verified]:
    """Compare each record with the host, and return the results in the same order. Optional.

    When: every few seconds with all prepared records, and with single records before and after a repair. Core itself
    checks that a link is in its pod.
    How often: any number of times, concurrently with other hooks. If records share something, such as a PF, read it
    only once.
    May already be true: a record is being attached, detached or freed. Core asks again before it acts on a result.
    Never: change anything, or report what a pod did to its own link as lost or as drift. But if another device of the
    claim has to rejoin a link that is ``created_in_pod``, as a bond's member does, that is drift of the link.
    Raises: any error is logged, and the devices stay as they are.
    """


@hook_of(DeviceManager)
def watch_devices(request: WatchDevices) -> None:
    """Call ``request.changed()`` whenever a new scan is needed. Optional.

    When: after ``start``, on its own thread.
    How often: once; restarted with backoff if it returns early or raises.
    May already be true: devices changed before the watch began. Core scans after starting it.
    Never: keep running for more than a second after ``request.stopped`` is set.
    Raises: any error is logged.
    """


@hook_of(DeviceManager)
def container_edits(request: DescribeDevice) -> ContainerEdits:
    """Return the device nodes, environment variables and mounts for the container. Optional.

    When: whenever the device's CDI spec is written, at prepare and later.
    How often: any number of times. The same record must get the same result.
    May already be true: the settings have changed since the device was prepared.
    Never: change the node, or read the settings instead of the record.
    Raises: any error fails the claim.
    """


@hook_of(DeviceManager)
def amend_devices(request: AmendDevices) -> Mapping[str, Amendment]:
    """Return additions to this manager's devices, by name, that depend on the node's other devices. Optional.

    When: before each publication that has a device of this manager. The publication waits for the call; no claim does.
    How often: any number of times, on a separate thread, concurrently with other hooks.
    May already be true: nothing has changed since the last call.
    Never: change anything, or wait for I/O.
    Raises: any error is shown by ``dragoman status``, and the last result is published until a retry succeeds.
    """


# --- Requests and results of the six hooks ----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupDevice:
    """The allocation to set up."""

    allocation: Allocation
    """The device, with its claim and parameters."""
    plan: JsonObject
    """The result of ``plan_device``; empty without that hook."""
    safeguards: Safeguards = field(default_factory=Safeguards)
    """What ``Record.safeguards`` will be if the device has a link."""
    gateways: Sequence[str] = ()
    """``AssignedAddresses.gateways``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoverDevices:
    """The devices to check, and to recreate if needed."""

    records: Sequence[Record]
    """Prepared records of this manager."""
    complete: bool = False
    """Whether these are all its records. Only then may it delete what it has created and no record names."""


class Recovery(enum.Enum):
    """The outcome of recovering a prepared device."""

    INTACT = "intact"
    """It matches the record."""
    RESTORED = "restored"
    """It was recreated for the same allocation; ``prepared`` holds the new state."""
    LOST = "lost"
    """It cannot be restored; ``message`` says why."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recovered:
    """Result of ``recover_devices`` for one record. Results are in the order of the records."""

    outcome: Recovery
    prepared: Prepared | None = None
    message: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class FreeDevice:
    """The device to free."""

    record: Record
    """The device, as the ledger has it. ``record.prepared`` is None if setup did not finish."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchHealth:
    """How a manager's watch reports health, and learns when to stop."""

    report: Callable[[Sequence[HealthReport]], None]
    """Takes the health of one or more devices. Any thread may call it."""
    stopped: threading.Event
    """Set when the watch is to end. Return soon after that."""


class Health(enum.Enum):
    """Health of a device as the kubelet shows it (DRAResourceHealth)."""

    HEALTHY = "Healthy"
    UNHEALTHY = "Unhealthy"
    UNKNOWN = "Unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class HealthReport:
    """Health of one device."""

    device: str
    """Its ``Device.name``."""
    health: Health
    """Whether it is healthy, unhealthy or unknown."""
    message: str = ""
    """Why it has that health, for people to read."""
    timeout: float = 30.0
    """The health becomes unknown after this many seconds without a new report."""
    cause: Problem | None = None
    """The reason, facts and advice behind the ``message`` of an unhealthy device."""
    missed_outages: int = 0
    """How many outages began and ended since the last report, so that no report shows them. A device that fails often
    is reported as flapping, and these outages count towards that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeDevice:
    """The record to describe."""

    record: Record


# --- Requests and results of the optional hooks -----------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckConfig:
    """The allocation to check."""

    device: Device
    """The allocated device."""
    allocation: Allocation
    """Its ``parameters`` are the configuration to check."""
    siblings: Sequence[Allocation] = ()
    """The claim's other devices of this driver, whichever manager they have. Those with admin access are left out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanDevice:
    """The allocation to plan for."""

    allocation: Allocation
    """The device, with its claim and parameters."""
    others: Sequence[Record] = ()
    """This manager's other allocations. In those that are only planned so far, ``prepared`` is None. A manager plans
    one allocation at a time, so a resource that is in none of these plans is free."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachDevice:
    """A device and the pod that gets it.

    If another device of the claim (``record.siblings``) must be attached first, raise ``AttachPending``.
    """

    record: Record
    """The device. ``record.snapshot`` has the link's state on the host, from before the move."""
    netns: Netns
    """The pod's network namespace."""
    pod_name: str = ""
    """The pod's name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachDevice:
    """A device and the pod that it leaves."""

    record: Record
    """The device, as the ledger has it."""
    netns: Netns | None
    """The pod's network namespace, or None once it is gone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyDevices:
    """The devices to compare with the host."""

    records: Sequence[Record]
    """Prepared records of this manager, attached or not."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Verified:
    """Result of ``verify_devices`` for one record. With all fields empty, the device matches the record."""

    lost: str = ""
    """Why the device is no longer what was prepared or attached. For example, it is gone, has another driver or other
    device nodes, or its DHCP lease has ended. Core then keeps new containers of the pod from starting, while it
    detaches the device, recovers it and attaches it again."""
    drift: tuple[str, ...] = ()
    """The host-side settings that differ from the parameters, such as ``vlan is 0, not 100``. Core then calls
    ``recover_devices`` without detaching the device, verifies again, and reports the differences that remain."""
    attached: Attached | None = None
    """What the pod sees now, if the manager has changed it since the attach, as a new DHCP lease does."""
    problems: tuple[Problem, ...] = ()
    """What is wrong although the device works, such as a bond's member without carrier. Each becomes an event of the
    pod, and shows in ``dragoman status`` for as long as it is returned."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchDevices:
    """How a manager's watch asks for a scan, and learns when to stop."""

    changed: Callable[[], None]
    """Call it from any thread to request a scan."""
    stopped: threading.Event
    """Set when the watch is to end. Return soon after that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AmendDevices:
    """The devices that are about to be published, with their taints and the attributes that core and pools add."""

    devices: Mapping[str, Device]
    """This manager's devices, by name."""
    others: Mapping[str, Device] = field(default_factory=dict)
    """The devices of all other managers, by name."""
    in_use: Mapping[str, Sequence[Mapping[str, str]]] = field(default_factory=dict)
    """For each prepared device of any manager, the ``consumed_capacity`` of each of its allocations. Those with admin
    access are left out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Amendment:
    """What ``amend_devices`` adds to one published device. Allocations do not have these additions.

    A name that the device has already keeps its value. If the additions exceed the API's limits, the device is
    published without them, with a warning.
    """

    attributes: Mapping[str, AttributeValue] = field(default_factory=dict)
    """Further attributes."""
    capacity: Mapping[str, Capacity] = field(default_factory=dict)
    """Further capacities."""
    unneeded: str = ""
    """Why the device has no use on this node at present. It is then not published, which is not a problem."""
