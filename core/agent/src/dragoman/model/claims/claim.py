"""The parts of a ResourceClaim that the agent needs, independent of any API version, and its answers to the kubelet."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from dragoman.model.spelling import near_miss
from dragoman_hookspecs import AllocatedNetwork
from dragoman_kit import allocated_networks
from dragoman_kit.claims import StatusData


@dataclass(frozen=True, slots=True, kw_only=True)
class ClaimRef:
    """A claim as the kubelet names it."""

    uid: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"claim {self.namespace}/{self.name}"

    @property
    def path(self) -> str:
        """The claim as ``namespace/name``."""
        return f"{self.namespace}/{self.name}"

    @property
    def label(self) -> str:
        """Name and UID, for log records."""
        return f"{self.namespace}/{self.name} ({self.uid})"


@dataclass(frozen=True, slots=True, kw_only=True)
class AllocationResult:
    """One entry of ``status.allocation.devices.results``, with the class that its request names."""

    request: str
    driver: str
    pool: str
    device: str
    share_id: str | None = None
    consumed_capacity: Mapping[str, str] = field(default_factory=dict)
    admin_access: bool = False
    device_class: str = ""
    network_record: AllocatedNetwork | None = None
    """The Network that the class names in the allocation. See the kit's ``allocated_networks``."""

    def network(self, entry: object = None) -> AllocatedNetwork | None:
        """Return the Network that it is allocated for. ``entry`` is that attribute of the device, if it is known."""
        if self.admin_access:
            return None
        return allocated_networks.network_of(
            self.device_class, self.network_record, entry=entry, device_name=self.device
        )

    @property
    def network_name(self) -> str:
        """For messages: the name of its Network as far as the claim shows it, or ""."""
        return network.name if (network := self.network()) else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpaqueConfig:
    """One opaque entry of ``status.allocation.devices.config``, which holds parameters for a driver."""

    source: str
    """``FromClass`` or ``FromClaim``."""
    driver: str
    parameters: Mapping[str, Any]
    requests: tuple[str, ...] = ()
    """The requests that it is for, each as ``request`` or ``request/subrequest``. Empty means all."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Consumer:
    """One entry of ``status.reservedFor``: a user of the claim."""

    resource: str
    """``pods`` or, with workload claims, ``podgroups``."""
    name: str
    uid: str
    api_group: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Condition:
    """A condition of a device in the claim's status. The code that writes it keeps or sets ``lastTransitionTime``."""

    type: str
    status: str
    """``True``, ``False`` or ``Unknown``."""
    reason: str
    message: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class StatusEntry:
    """One entry of ``status.devices``, as it was read."""

    driver: str
    pool: str
    device: str
    share_id: str | None = None
    data: Any = None
    """What its driver wrote, unchecked, or None."""
    conditions: tuple[Condition, ...] = ()
    interface: str | None = None

    @property
    def is_attached(self) -> bool:
        """Whether its conditions say that the device is in a pod."""
        return ("NetworkReady", "True", "Attached") in {
            (condition.type, condition.status, condition.reason) for condition in self.conditions
        }

    @property
    def failure(self) -> str:
        """Why the device is not where it should be, or "". One that no pod needs at the moment has not failed."""
        failed = (
            condition
            for condition in self.conditions
            if condition.status == "False" and condition.reason != "NotAttached"
        )
        return next((condition.message or condition.reason for condition in failed), "")


@dataclass(frozen=True, slots=True, kw_only=True)
class Claim:
    """A ResourceClaim that was read from the API server."""

    uid: str
    namespace: str
    name: str
    results: tuple[AllocationResult, ...] | None
    """The allocated devices of all drivers, or None while the claim is not allocated."""
    config: tuple[OpaqueConfig, ...] = ()
    reserved_for: tuple[Consumer, ...] = ()
    entries: tuple[StatusEntry, ...] = ()
    """All drivers' entries of ``status.devices``."""
    pod_claim_name: str | None = None
    """The annotation ``resource.kubernetes.io/pod-claim-name`` as it stands: user input, unchecked."""
    resource_version: str = ""
    generation: int = 0

    @property
    def ref(self) -> ClaimRef:
        """How the kubelet names this claim."""
        return ClaimRef(uid=self.uid, namespace=self.namespace, name=self.name)

    def results_of(self, driver: str) -> list[AllocationResult]:
        """Return its devices of one driver."""
        return [result for result in self.results or () if result.driver == driver]

    def entries_of(self, driver: str) -> list[StatusEntry]:
        """Return what one driver reports."""
        return [entry for entry in self.entries if entry.driver == driver]

    def links_of(self, driver: str) -> list[AllocationResult]:
        """Return its devices of one driver, without those whose request has joined the link of another."""
        reported = filter(None, (StatusData.decode(entry.data) for entry in self.entries_of(driver)))
        joined = {request for data in reported for request in data.joined_requests}
        return [result for result in self.results_of(driver) if result.request not in joined]

    def was_prepared(self, driver: str) -> bool:
        """Return whether the status shows that the driver has prepared the claim, perhaps in another release.

        Such a claim is prepared again if its rows were lost or had to be freed. Its pod must then get its devices back,
        even if this release would refuse a new claim like it.
        """
        return any(entry.data is not None for entry in self.entries_of(driver))

    def near_misses(self, driver: str) -> list[str]:
        """Return the driver names in the configuration that look like a misspelling of ``driver``.

        Only configuration for the requests that ``driver`` serves counts. A name from which the claim has a device is a
        real driver, and is left out.
        """
        requests: set[str] = set()
        for result in self.results_of(driver):
            requests.update((result.request, base_request(result.request)))

        named = {entry.driver for entry in self.config if not entry.requests or requests.intersection(entry.requests)}
        unused = named - {result.driver for result in self.results or ()}
        return sorted(name for name in unused if near_miss(name, [driver]))


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeClaimsRead:
    """The result of reading the claims of a node's pods."""

    claims: tuple[Claim, ...] = ()
    unreadable: tuple[str, ...] = ()
    """A message for each claim that exists and could not be read."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PreparedDevice:
    """One device in the answer to the kubelet's prepare call."""

    requests: tuple[str, ...]
    """Base names, without sub-request."""
    pool: str
    device: str
    cdi_device_ids: tuple[str, ...]
    share_id: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PrepareAnswer:
    """The answer to the kubelet's prepare call for one claim: either devices or an error text."""

    devices: tuple[PreparedDevice, ...] = ()
    error: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodDevice:
    """A device of a pod, as the kubelet's pod-resources socket shows it."""

    claim_namespace: str
    claim_name: str
    driver: str
    pool: str
    device: str
    share_id: str = ""
    """Empty for a device that is not shared."""


def base_request(request: str) -> str:
    """Return the top-level request name of ``request`` or ``request/subrequest``."""
    return request.partition("/")[0]
