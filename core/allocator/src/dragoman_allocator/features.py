"""The DRA feature gates of Kubernetes 1.34 to 1.38 (KEP-4381 and its follow-ups).

Pass a ``Features`` to the rest of the library to select the gates that are on and the release whose rules apply.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, Self

from dragoman_allocator.errors import InvalidInput

RELEASES: Final = ("1.34", "1.35", "1.36", "1.37", "1.38")
NEWEST: Final = RELEASES[-1]
_DEFAULT: Final = "1.37"
"""The release for callers that name none. It never changes, so that their results stay the same."""

_SINCE: Final[Mapping[str, tuple[str | None, str]]] = {
    # gate: (first release where it is on by default, first release that knows it)
    "DynamicResourceAllocation": ("1.34", "1.34"),
    "DRAAdminAccess": ("1.34", "1.34"),
    "DRAPrioritizedList": ("1.34", "1.34"),
    "DRAResourceClaimDeviceStatus": ("1.34", "1.34"),
    "DRASchedulerFilterTimeout": ("1.34", "1.34"),
    "DRAPartitionableDevices": ("1.36", "1.34"),
    "DRADeviceTaints": ("1.36", "1.34"),
    "DRAConsumableCapacity": ("1.36", "1.34"),
    "DRADeviceBindingConditions": ("1.36", "1.34"),
    "DRAExtendedResource": ("1.36", "1.34"),
    "ResourceHealthStatus": ("1.36", "1.34"),
    "DRADeviceTaintRules": ("1.37", "1.35"),
    "DRAResourceClaimGranularStatusAuthorization": ("1.36", "1.36"),
    "ResourceHealthStatusMessage": ("1.36", "1.36"),
    "DRAListTypeAttributes": ("1.38", "1.36"),
    "DRANodeAllocatableResources": (None, "1.36"),
    "DRAResourcePoolStatus": (None, "1.36"),
    "DRAWorkloadResourceClaims": (None, "1.36"),
    "DRAPartitionableDevicesType": (None, "1.37"),
    "DRADerivedAttributes": (None, "1.37"),
    "DRADeviceCompatibilityGroups": (None, "1.37"),
    "DRAOptionalNodeOperations": ("1.38", "1.37"),
    "DRAFractionalCapacityRange": ("1.38", "1.37"),
}


def known_gates(release: str = _DEFAULT) -> frozenset[str]:
    """Return the gates that the release knows."""
    return frozenset(gate for gate, (_, known) in _SINCE.items() if known <= release)


def default_gates(release: str = _DEFAULT) -> frozenset[str]:
    """Return the gates that are on in a cluster of the release with default settings."""
    return frozenset(gate for gate, (on, _) in _SINCE.items() if on is not None and on <= release)


@dataclass(frozen=True, slots=True)
class Features:
    """A cluster's feature gates and release, which together determine how it behaves."""

    gates: frozenset[str] = field(default_factory=default_gates)
    """The feature gates that are on."""
    rules: str = _DEFAULT
    """The release whose rules apply where Kubernetes changed without a gate.

    ``"1.38"`` is 1.38.0-rc.0. ``"1.37"``, the default, is 1.37.2 with its fixes. ``"1.36"`` and earlier are 1.36.2 with
    its known bugs.
    """

    @classmethod
    def of(cls, value: str | Mapping[str, bool | None] | None, release: str | None = None) -> Self:
        """Build features from a release such as ``"1.36"``, from ``"all"``, or from a map of gates to booleans.

        A release selects its default gates. A map overrides the default gates of ``release``.

        A gate that is None (null in JSON) is off. The rules are those of ``release``; without it, those of 1.37 or of a
        later release that ``value`` names. Raises ``InvalidInput`` for a release or gate that is not known.
        """
        rules = _release(release or _DEFAULT)
        if value is None:
            return cls.of_release(rules)
        if isinstance(value, str):
            if value == "all":
                return cls(known_gates(rules), rules)
            # A release up to 1.37 selects only the gates, not the rules.
            return cls(default_gates(_release(value)), release or max(rules, value))

        if not isinstance(value, Mapping):
            raise InvalidInput(f"features are a release, all, or gates by name, not {type(value).__name__}")
        for gate, on in value.items():
            if gate not in _SINCE:
                raise InvalidInput(f"feature gate {gate[:100]} is not known: {', '.join(sorted(_SINCE))}")
            if not isinstance(on, bool | None):
                raise InvalidInput(f"feature gate {gate} is neither true nor false")
        gates = default_gates(rules) | value.keys()
        return cls(frozenset(gate for gate in gates if value.get(gate, True)), rules)

    @classmethod
    def of_release(cls, release: str) -> Self:
        """Return default gates and rules of a release such as ``"1.36"``. Raises ``InvalidInput``."""
        return cls(default_gates(_release(release)), release)

    def on(self, gate: str) -> bool:
        """Return whether the gate is on."""
        return gate in self.gates

    def since(self, release: str) -> bool:
        """Return whether the rules are those of this release or a later one."""
        return self.rules >= release


def _release(text: str) -> str:
    if text not in RELEASES:
        raise InvalidInput(f"{text!r} is not a known release: {', '.join(RELEASES)}")
    return text
