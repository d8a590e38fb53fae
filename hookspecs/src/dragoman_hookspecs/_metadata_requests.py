"""The arguments of the hooks of writers: plugins that write a claim's metadata files, or report a pod's networks."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from dragoman_hookspecs._cluster import Cluster
from dragoman_hookspecs.allocations import JsonObject, Netns, Record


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
class PruneMetadata:
    """The claims whose files are to stay."""

    keep: frozenset[str]
    """The UIDs of all claims on this node."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveMetadata:
    """The claim whose files are to be removed."""

    claim_uid: str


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
