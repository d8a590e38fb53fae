"""The fake kubelet's inputs and errors."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from dragoman.model.claims.claim import ClaimRef

type ClaimReader = Callable[[str, str], Awaitable[Mapping[str, Any] | None]]
"""Reads a ResourceClaim's JSON by namespace and name; None if there is none."""

type Wipe = Callable[[str | None], Awaitable[None]]
"""Deletes the node's ResourceSlices of a driver, or with None of all drivers."""


class PrepareFailed(Exception):
    """The pod cannot start; the text is that of the event ``FailedPrepareDynamicResources``."""


class UnprepareFailed(Exception):
    """The pod stays Terminating; the kubelet tries again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ContainerSpec:
    """A container, as far as the fake kubelet needs it."""

    name: str
    claims: Sequence[tuple[str, str | None]] = ()
    """Its ``resources.claims``: names of the pod's claims, each with a request, or with None for all requests."""
    exclusive_cpus: Sequence[int] = ()
    """Only reported on the pod-resources socket."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodSpec:
    """A pod and its ``spec.resourceClaims``, already resolved to ResourceClaims."""

    uid: str
    namespace: str
    name: str
    claims: Sequence[tuple[str, ClaimRef]] = ()
    containers: Sequence[ContainerSpec] = ()
    group_uid: str = ""
    """The UID of its PodGroup, for which claims may be reserved instead (gate DRAWorkloadResourceClaims)."""

    def claim_of(self, pod_claim_name: str) -> ClaimRef:
        """Return the claim of that name in the pod. Raises ``KeyError``."""
        return dict(self.claims)[pod_claim_name]


@dataclass(frozen=True, slots=True, kw_only=True)
class Timings:
    """The kubelet's intervals and timeouts in seconds, by default the real ones. Calls time out in real time."""

    reconcile: float = 1.0
    """The interval at which ``plugins_registry`` is scanned."""
    dial: float = 10.0
    get_info: float = 1.0
    notify: float = 5.0
    """With ``dial`` and ``get_info``, the timeouts of the three steps of a plugin's registration."""
    call: float = 45.0
    """The timeout of a prepare or unprepare call."""
    first_backoff: float = 0.5
    longest_backoff: float = 122.0
    """With ``first_backoff``, the bounds of the pause after a failed registration."""
    wipe: float = 30.0
    """How long a driver may have no connection before its slices are deleted."""
    health_retry: float = 5.0
    """The pause before a health stream that has ended is opened again."""
    health_default: float = 30.0
    """How long a health report is valid if it names no timeout."""
