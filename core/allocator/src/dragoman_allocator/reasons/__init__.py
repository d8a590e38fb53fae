"""Why claims do not fit: failed checks per device, unusable pools, conflicting requests, and remedies."""

from dragoman_allocator.reasons.data import to_json
from dragoman_allocator.reasons.explainer import Explainer
from dragoman_allocator.reasons.model import (
    Conflict,
    ConstraintName,
    DeviceReasons,
    Fault,
    Finding,
    NodeReasons,
    PoolFault,
    Remedy,
    RequestName,
    RequestReasons,
)
from dragoman_allocator.reasons.words import gist, summary

__all__ = [
    "Conflict",
    "ConstraintName",
    "DeviceReasons",
    "Explainer",
    "Fault",
    "Finding",
    "NodeReasons",
    "PoolFault",
    "Remedy",
    "RequestName",
    "RequestReasons",
    "gist",
    "summary",
    "to_json",
]
