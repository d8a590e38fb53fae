"""The checks that a device must pass to be allocated, in order, and an observer for failures."""

from enum import Enum
from typing import Protocol

type DeviceId = tuple[str, str, str]
"""Driver, pool and device name: what identifies a device everywhere."""


class Check(Enum):
    """A check for which a device can be rejected. The members are in the order in which the scheduler checks."""

    IN_USE = "in use"
    BINDING_CONDITIONS = "has binding conditions, which are off"
    CLASS_SELECTOR = "class selector"
    REQUEST_SELECTOR = "request selector"
    NODE = "not for this node"
    CAPACITY_UNFIT = "cannot serve the capacity request"
    CAPACITY_USED = "capacity used"
    NODE_OPERATIONS = "skips node operations, which the node does not support"
    COUNTERS_OFF = "consumes counters, which are off"
    GROUPS = "compatibility groups"
    COUNTERS = "counters used"
    TAINT = "taint"
    CONSTRAINT = "constraint"


class Observer(Protocol):
    """Called each time that a search rejects a device."""

    def __call__(self, claim: int, request: str, device: DeviceId, check: Check) -> None:
        """Record that ``check`` was the first that a device failed for a request.

        ``claim`` is the claim's index in the attempt. ``request`` is ``request`` or ``request/subrequest``.
        """
