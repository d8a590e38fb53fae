"""The arguments of the hooks of device managers, and of those that all plugins have."""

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
    """``records``: everything the ledger holds for this manager, finished or not. Empty for other plugin kinds.

    After a lost ledger they are incomplete, so delete nothing before ``recover_devices`` is called with ``complete``.
    """

    records: Sequence[Record] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ApplySettings:
    """Old and new settings, both of the descriptor's settings class, and the ``records`` as in ``Start``."""

    old: Any
    new: Any
    records: Sequence[Record] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchDevices:
    """Call ``changed()`` from any thread to request a scan. Return soon after ``stopped`` is set."""

    changed: Callable[[], None]
    stopped: threading.Event


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckConfig:
    """The allocation to check.

    ``device``: the allocated device.
    ``allocation``: its ``parameters`` are the configuration to check.
    ``siblings``: the claim's other devices of this driver, whichever manager they have, except for admin access.
    """

    device: Device
    allocation: Allocation
    siblings: Sequence[Allocation] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class PlanDevice:
    """The allocation to plan for.

    ``allocation``: the device, with its claim and parameters.
    ``others``: this manager's other allocations, held or only planned so far (then ``prepared`` is None). A manager
    plans one allocation at a time, so a resource that is in none of their plans is free.
    """

    allocation: Allocation
    others: Sequence[Record] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetupDevice:
    """The allocation, and the result of ``plan_device`` (empty without that hook)."""

    allocation: Allocation
    plan: JsonObject


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachDevice:
    """A device and the pod that gets it. To wait for one of ``record.siblings``, raise ``AttachPending``.

    ``record``: the device, with the snapshot of the link's host side.
    ``netns``: the pod's network namespace.
    ``pod_name``: the pod's name. Since 0.1.6.
    """

    record: Record
    netns: Netns
    pod_name: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetachDevice:
    """The record, and the network namespace, or None once it is gone."""

    record: Record
    netns: Netns | None


@dataclass(frozen=True, slots=True, kw_only=True)
class FreeDevice:
    """The record; ``record.prepared`` is None if setup did not finish."""

    record: Record


@dataclass(frozen=True, slots=True, kw_only=True)
class RecoverDevices:
    """Prepared records of this manager. If ``complete``, there are no others, and leftovers may be deleted."""

    records: Sequence[Record]
    complete: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class VerifyDevices:
    """Prepared records of this manager, attached or not."""

    records: Sequence[Record]


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchHealth:
    """``report`` takes the health of one or more devices and may be called from any thread."""

    report: Callable[[Sequence[HealthReport]], None]
    stopped: threading.Event


@dataclass(frozen=True, slots=True, kw_only=True)
class DescribeDevice:
    """The record to describe."""

    record: Record
