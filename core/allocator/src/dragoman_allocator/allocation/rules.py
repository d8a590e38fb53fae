"""Translate a cluster's feature gates and release into the switches that the allocator's code tests.

Kubernetes has three implementations of its allocator, and the feature gates select one. They differ in more than their
features, for example in the order in which they try devices. This library has one implementation, which follows
``Rules`` to behave like the selected one.
"""

from dataclasses import dataclass
from enum import IntEnum
from typing import Self

from dragoman_allocator import quantity
from dragoman_allocator._saturating import Parser, parser
from dragoman_allocator.features import Features

RESULTS_LIMIT = 32
"""Results that one claim can hold (``AllocationResultsMaxSize`` of resource.k8s.io)."""

_EXPERIMENTAL = (
    "DRAListTypeAttributes",
    "DRADerivedAttributes",
    "DRADeviceCompatibilityGroups",
    "DRAOptionalNodeOperations",
)
"""Any of these feature gates selects the experimental implementation."""
_INCUBATING = ("DRAConsumableCapacity", "DRAFractionalCapacityRange")
"""Any of these selects the incubating implementation, unless another gate selects the experimental one."""


class Implementation(IntEnum):
    """The three allocator implementations of Kubernetes 1.34 and later. Each extends the previous one."""

    STABLE = 0
    INCUBATING = 1
    EXPERIMENTAL = 2


@dataclass(frozen=True, slots=True)
class Rules:
    """The switches for one allocator's behaviour. Most stand for one feature gate; ``of`` shows which.

    Features that the selected implementation lacks are off.
    """

    implementation: Implementation
    admin_access: bool
    prioritized_list: bool
    partitionable: bool
    taints: bool
    taint_rules: bool
    binding: bool
    capacity: bool
    fractional: bool
    lists: bool
    derived: bool
    groups: bool
    node_operations: bool
    fixed: bool
    """Whether the release is 1.37 or later, which fixed bugs of 1.36.2 without a feature gate.

    The rules for 1.37 are those of its patch release 1.37.2.
    """
    since_1_38: bool = False
    """Whether the release is 1.38 or later. Its implementations differ only in ``locates_errors``."""
    parse: Parser = quantity.parse
    """The release's parser for quantities."""

    @classmethod
    def of(cls, features: Features) -> Self:
        """Choose the implementation from the feature gates."""
        on = features.on
        binding = on("DRADeviceBindingConditions") and on("DRAResourceClaimDeviceStatus")
        return cls(
            implementation=_implementation(features, binding=binding),
            admin_access=on("DRAAdminAccess"),
            prioritized_list=on("DRAPrioritizedList"),
            partitionable=on("DRAPartitionableDevices"),
            taints=on("DRADeviceTaints"),
            taint_rules=on("DRADeviceTaintRules"),
            binding=binding,
            capacity=on("DRAConsumableCapacity"),
            fractional=on("DRAFractionalCapacityRange"),
            lists=on("DRAListTypeAttributes"),
            derived=on("DRADerivedAttributes"),
            groups=on("DRADeviceCompatibilityGroups"),
            node_operations=on("DRAOptionalNodeOperations"),
            fixed=features.since("1.37"),
            since_1_38=features.since("1.38"),
            parse=parser(features),
        )

    @property
    def locates_errors(self) -> bool:
        """Whether the error for an unreadable attribute names claim and request, as 1.38's stable allocator does."""
        has_experimental_feature = self.lists or self.derived or self.groups or self.node_operations
        return self.since_1_38 and not has_experimental_feature

    @property
    def stable(self) -> bool:
        """Whether this is the oldest implementation.

        It does not sort pools or slices, it tries the same devices again in every order, and it lacks ``bindsToNode``.
        """
        return self.implementation is Implementation.STABLE

    @property
    def counter_slices_everywhere(self) -> bool:
        """Whether slices with counters are read for every node, even if they select only other nodes."""
        return self.stable or not self.fixed


def _implementation(features: Features, *, binding: bool) -> Implementation:
    # The implementations of 1.38 behave alike, so the one with all features stands for them.
    if features.since("1.38") or any(map(features.on, _EXPERIMENTAL)):
        return Implementation.EXPERIMENTAL
    if binding or any(map(features.on, _INCUBATING)):
        return Implementation.INCUBATING
    return Implementation.STABLE
