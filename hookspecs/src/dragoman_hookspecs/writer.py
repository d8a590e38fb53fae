"""Hooks of a writer.

A ``Writer`` writes files for each prepared claim, or reports a pod's networks. It needs ``write_metadata`` and
``remove_metadata``, unless ``report_pod`` is its only hook of this group.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs._container_edits import ContainerEdits
from dragoman_hookspecs._markers import hook_of
from dragoman_hookspecs.allocations import JsonObject, Netns, Record
from dragoman_hookspecs.descriptors import Writer

# --- Hooks ------------------------------------------------------------------------------------------------------------


@hook_of(Writer, required=True)
def write_metadata(request: WriteMetadata) -> WrittenMetadata:
    """Write files for the claim, and return the CDI devices or edits that expose them.

    When: at the end of prepare, after each attach or repair, and at start for prepared claims.
    How often: any number of times. Writing the same data again must change nothing.
    May already be true: older files exist, or a reboot emptied the CDI directory.
    Never: leave a half-written file under its final name.
    Raises: any error fails the claim.
    """


@hook_of(Writer, required=True)
def remove_metadata(request: RemoveMetadata) -> None:
    """Remove what ``write_metadata`` wrote for the claim.

    When: at unprepare, after the devices were freed.
    How often: until it succeeds. Files that do not exist count as removed.
    May already be true: the files are gone.
    Never: touch files of another claim.
    Raises: after any error the claim stays in the ledger, and the call is retried.
    """


@hook_of(Writer)
def prune_metadata(request: PruneMetadata) -> None:
    """Remove what ``write_metadata`` wrote for every claim that is not in ``request.keep``. Optional.

    When: at start, and after a lost ledger was rebuilt.
    How often: any number of times.
    May already be true: claims ended while this writer was not loaded, or were lost with the ledger.
    Never: touch the files of a claim in ``request.keep``.
    Raises: any error is logged.
    """


@hook_of(Writer)
def report_pod(request: ReportPod) -> None:
    """Publish a pod's networks, for example on its object. Optional; a writer may have this hook alone.

    When: once all devices of a sandbox that have the parameter ``reportAs`` are attached, whenever those devices
    change, and at start.
    How often: any number of times, but one call at a time for a sandbox. The pod's first container waits for success.
    May already be true: the same was reported before, or the pod is deleted.
    Never: change the pod's links.
    Raises: any error is shown by ``dragoman status``, and the call is repeated with backoff.
    """


# --- Requests and results ---------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class MetadataClaim:
    """The claim that a writer writes for.

    ``pod_claim_name`` is the name under ``pod.spec.resourceClaims`` for a claim made from a template, else None.
    It is always a DNS label, because core refuses anything else. ``shared`` is true if the claim is reserved for
    several pods.
    """

    uid: str
    namespace: str
    name: str
    pod_claim_name: str | None = None
    shared: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class MetadataDevice:
    """One device of the claim, with its metadata.

    ``request`` is ``request`` or ``request/subrequest``. ``attributes`` are those of the ResourceSlice, including
    ``pool`` and ``deviceManager``, overridden by those that the manager's hook ``device_metadata`` returns. An
    attribute's name without a domain is in the driver's domain.
    """

    request: str
    driver: str
    pool: str
    device: str
    share_id: str | None
    attributes: JsonObject
    network_data: JsonObject | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteMetadata:
    """What a writer is to describe."""

    claim: MetadataClaim
    """The claim's identity."""
    devices: Sequence[MetadataDevice]
    """All its devices, in the order of the allocation. Attribute values have the form that they have in the API."""
    accepts_edits: bool = False
    """Whether each device of the claim has only one CDI spec. That is false if ``singleCdiSpec`` is off, or unless all
    devices are plain links: for a device file, vfio, RDMA, a queue, a bond with redundant ports, and admin access. The
    value is the same at every call for a prepared claim. A writer may return ``WrittenMetadata.edits``
    either way."""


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
class RemoveMetadata:
    """The claim whose files are to be removed."""

    claim_uid: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PruneMetadata:
    """The claims whose files are to stay."""

    keep: frozenset[str]
    """The UIDs of all claims on this node."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PodDevice:
    """A device of a pod: its record, and what ``write_metadata`` gets for it."""

    record: Record
    metadata: MetadataDevice


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportPod:
    """A pod whose networks are to be reported."""

    namespace: str
    """The pod's namespace."""
    name: str
    """The pod's name."""
    uid: str
    """The pod's UID."""
    netns: Netns | None
    """The pod's network namespace, or None if the runtime reports none."""
    devices: Sequence[PodDevice]
    """The pod's devices that have the parameter ``reportAs``, sorted by claim name and then in the order of the
    allocation."""
    cluster: Cluster
    """The API server, with the agent's rights."""
