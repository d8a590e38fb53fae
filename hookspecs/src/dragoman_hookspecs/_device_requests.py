"""The arguments of the hooks of device managers, and of the hooks that all plugins have.

Each class is named after its hook: ``SetupDevice`` is the argument of ``setup_device``. An ``Allocation`` is one device
of one claim, with its parameters. A ``Record`` is what the ledger holds about an allocation: that, and the results of
the manager's earlier hooks. A *watch* is a hook that runs on its own thread until it is told to stop.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from dragoman_hookspecs.allocations import Allocation, JsonObject, Netns, Record
from dragoman_hookspecs.devices import Device
from dragoman_hookspecs.results import HealthReport


@dataclass(frozen=True, slots=True, kw_only=True)
class Start:
    """What a plugin learns when it starts.

    If the ledger was lost, the records are incomplete. So delete nothing until ``recover_devices`` is called with
    ``complete`` set.
    """

    records: Sequence[Record] = ()
    """Everything the ledger holds for this manager, finished or not. Empty for other plugin kinds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ApplySettings:
    """A change of the plugin's settings."""

    old: Any
    """The settings in force, an instance of the descriptor's settings class."""
    new: Any
    """The settings to switch to, of the same class."""
    records: Sequence[Record] = ()
    """As in ``Start``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchDevices:
    """How a manager's watch asks for a scan, and learns when to stop."""

    changed: Callable[[], None]
    """Call it from any thread to request a scan."""
    stopped: threading.Event
    """Set when the watch is to end. Return soon after that."""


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
class SetupDevice:
    """The allocation to set up."""

    allocation: Allocation
    """The device, with its claim and parameters."""
    plan: JsonObject
    """The result of ``plan_device``; empty without that hook."""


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
class FreeDevice:
    """The device to free."""

    record: Record
    """The device, as the ledger has it. ``record.prepared`` is None if setup did not finish."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoverDevices:
    """The devices to check, and to recreate if needed."""

    records: Sequence[Record]
    """Prepared records of this manager."""
    complete: bool = False
    """Whether these are all its records. Only then may it delete what it has created and no record names."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyDevices:
    """The devices to compare with the host."""

    records: Sequence[Record]
    """Prepared records of this manager, attached or not."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchHealth:
    """How a manager's watch reports health, and learns when to stop."""

    report: Callable[[Sequence[HealthReport]], None]
    """Takes the health of one or more devices. Any thread may call it."""
    stopped: threading.Event
    """Set when the watch is to end. Return soon after that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeDevice:
    """The record to describe."""

    record: Record
