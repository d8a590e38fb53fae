"""What hooks return about health, recovery, verification and written metadata.

The results of a scan are in ``devices``, and those of setup and attach in ``allocations``.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._problems import Problem as Problem  # noqa: PLC0414 - a released path
from dragoman_hookspecs.allocations import Attached, ContainerEdits, Prepared
from dragoman_hookspecs.errors import Fault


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
    """How many outages since the last report were too short to show. They count towards flapping."""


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
class Verified:
    """Result of ``verify_devices`` for one record. With all fields empty, the device matches the record."""

    lost: str = ""
    """Why the device is no longer what was prepared or attached. It is gone, has another driver or other device nodes,
    or its lease has ended. Core holds new containers back, detaches it, recovers it and attaches it again."""
    drift: tuple[str, ...] = ()
    """The host-side settings that differ from the parameters, such as ``vlan is 0, not 100``. Core calls
    ``recover_devices`` with the device where it is, verifies again, and reports the differences that remain."""
    attached: Attached | None = None
    """What the pod sees now, if the manager has changed it since the attach, as a new DHCP lease does."""
    problems: tuple[Problem, ...] = ()
    """What is wrong although the device works, such as a bond's member without carrier. Each becomes an event of the
    pod, and shows in ``dragoman status`` for as long as it is returned."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WrittenMetadata:
    """Result of ``write_metadata``, by top-level request name."""

    cdi_devices: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The ids of the CDI devices in the writer's own specs."""
    edits: Mapping[str, ContainerEdits] = field(default_factory=dict)
    """What the agent is to add to its spec, which saves the runtime a file. Only with ``accepts_edits``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ParameterFindings:
    """What a check of a claim's parameters has found."""

    errors: Sequence[Fault] = ()
    """They make the agent refuse the claim."""
    warnings: Sequence[Fault] = ()
    """They do not make it refuse the claim, or that depends on the plugins that nodes have."""
