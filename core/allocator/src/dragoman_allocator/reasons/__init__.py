"""Explain why claims do not fit on a node: failed checks per device, unusable pools, conflicts and remedies.

The scheduler only says that claims cannot be allocated. ``Explainer`` runs the same search and, if it fails, looks
further. It returns ``NodeReasons``, which ``summary`` and ``gist`` put into a sentence, and ``to_json`` into JSON.
"""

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
