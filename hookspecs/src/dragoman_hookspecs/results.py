"""What hooks return about health, recovery, verification and written metadata, and the result of a parameter check.

A *record* is what the ledger holds about a prepared device. The results of a scan are in the module ``devices``, and
those of setup and attach in ``allocations``.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._container_edits import ContainerEdits
from dragoman_hookspecs._problems import Problem
from dragoman_hookspecs.allocations import Attached, Prepared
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
    """How many outages began and ended since the last report, so that no report shows them. A device that fails often
    is reported as flapping, and these outages count towards that."""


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
class WrittenMetadata:
    """Result of ``write_metadata``: how the files that a writer has written get into the claim's containers.

    The runtime learns of mounts and variables from CDI specs. A writer either writes such a spec itself and returns
    ``cdi_devices``, or returns ``edits`` and leaves the spec to the agent. The keys of both mappings are the names of
    the claim's requests. They may have their ``/subrequest``, as in ``MetadataDevice.request``.
    """

    cdi_devices: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The IDs of the CDI devices in the specs that the writer has written."""
    edits: Mapping[str, ContainerEdits] = field(default_factory=dict)
    """Mounts, variables and device nodes that the agent is to add to its own CDI spec. The runtime then has one file
    less to read."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ParameterFindings:
    """What a check of a claim's parameters has found. Commands get it from ``RegisterCommands.check_parameters``."""

    errors: Sequence[Fault] = ()
    """Mistakes for which the agent on any node would refuse the claim."""
    warnings: Sequence[Fault] = ()
    """Findings that do not make the agent refuse the claim. Findings that make only some nodes refuse it, depending on
    their plugins, are warnings too."""
