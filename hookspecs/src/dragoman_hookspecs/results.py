"""Results of hooks that are not a device, an allocation or an attachment."""

from __future__ import annotations

import enum
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs.allocations import Attached, Prepared
from dragoman_hookspecs.errors import Fault


class Health(enum.Enum):
    """Health of a device as the kubelet shows it (DRAResourceHealth)."""

    HEALTHY = "Healthy"
    UNHEALTHY = "Unhealthy"
    UNKNOWN = "Unknown"


@dataclass(frozen=True, slots=True, kw_only=True)
class HealthReport:
    """Health of one device. It becomes unknown after ``timeout`` seconds without a new report."""

    device: str
    health: Health
    message: str = ""
    timeout: float = 30.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """Something that an operator should fix, for ``Context.report_problems`` or ``Verified.problems``.

    ``reason``: a CamelCase constant of up to 63 characters. It becomes a metric label and the reason of an event, so it
    never holds a name.
    ``message``: what is wrong and where.
    ``advice``: what to do.

    Raises ``ValueError``.
    """

    reason: str
    message: str
    advice: str = ""

    def __post_init__(self) -> None:
        if not all(isinstance(each, str) for each in (self.reason, self.message, self.advice)) or not self.message:
            raise ValueError("the reason, message and advice of a problem must be text, and the message not empty")
        (self.message + self.advice).encode()  # a lone surrogate could not be sent to the API server
        if not re.fullmatch(r"[A-Z][A-Za-z0-9]{0,62}", self.reason):
            raise ValueError(f"the reason of a problem must be one CamelCase word such as LinkDown: {self.reason!r}")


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
    """Result of ``verify_devices`` for one record. With all fields empty, the device matches the record.

    ``lost``: why the device is no longer what was prepared or attached. It is gone, has another driver or other device
    nodes, or its lease has ended. Core holds new containers back, detaches it, recovers it and attaches it again.
    ``drift``: the host-side settings that differ from the parameters, such as ``vlan is 0, not 100``. Core calls
    ``recover_devices`` with the device where it is, verifies again, and reports the differences that remain.
    ``attached``: what the pod sees now, if the manager has changed it since the attach, as a new DHCP lease does.
    ``problems``: what is wrong although the device works, such as a bond's member without carrier. Each becomes an
    event of the pod, and shows in ``dragoman status`` for as long as it is returned.
    """

    lost: str = ""
    drift: tuple[str, ...] = ()
    attached: Attached | None = None
    problems: tuple[Problem, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class WrittenMetadata:
    """Result of ``write_metadata``: CDI device ids for each request (top-level request name)."""

    cdi_devices: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class ParameterFindings:
    """``errors`` make the agent refuse the claim. ``warnings`` do not, or depend on the plugins that nodes have."""

    errors: Sequence[Fault] = ()
    warnings: Sequence[Fault] = ()
