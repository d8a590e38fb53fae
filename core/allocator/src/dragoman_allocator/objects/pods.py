"""Structs for Pod and Node, with only the fields that claims, eviction and node-allocatable accounting need."""

from dragoman_allocator.objects.meta import Metadata, RawQuantity, Struct

type Resources = dict[str, RawQuantity]


class ContainerClaim(Struct):
    """A container's reference to one of its pod's claims (``resources.claims[]``)."""

    name: str = ""
    request: str = ""


class ResourceRequirements(Struct):
    """The ``resources`` of a container or of a pod."""

    requests: Resources | None = None
    limits: Resources | None = None
    claims: list[ContainerClaim] | None = None


class Container(Struct):
    """A container; ``restart_policy`` Always makes an init container a sidecar."""

    name: str = ""
    resources: ResourceRequirements = ResourceRequirements()
    restart_policy: str | None = None


class PodClaim(Struct):
    """A pod's reference to a claim or to a claim template (``spec.resourceClaims[]``)."""

    name: str = ""
    resource_claim_name: str | None = None
    resource_claim_template_name: str | None = None


class PodSpec(Struct):
    """The ``spec`` of a pod."""

    node_name: str = ""
    containers: list[Container] | None = None
    init_containers: list[Container] | None = None
    resource_claims: list[PodClaim] | None = None
    resources: ResourceRequirements | None = None
    overhead: Resources | None = None


class PodClaimStatus(Struct):
    """The claim that was generated for a pod from a template (``status.resourceClaimStatuses[]``)."""

    name: str = ""
    resource_claim_name: str | None = None
    """None if the pod needs no claim for this entry."""


class ClaimMapping(Struct):
    """An amount of a node's resource that a claim's devices stand for (``mapping[]``)."""

    name: str = ""
    quantity: RawQuantity | None = None


class ClaimOverhead(Struct):
    """An amount of a node's resource that using a claim's devices costs in addition (``overhead[]``)."""

    name: str = ""
    per_pod: RawQuantity | None = None
    per_container: RawQuantity | None = None


class NodeAllocatableClaimStatus(Struct):
    """What a claim takes from the node's resources in 1.37 (``status.nodeAllocatableResourceClaimStatuses[]``)."""

    resource_claim_name: str = ""
    containers: list[str] | None = None
    mapping: list[ClaimMapping] | None = None
    overhead: list[ClaimOverhead] | None = None


class ExtraResources(Struct):
    """What claims add to a container's or a pod's resources in 1.38 (``status.extraNodeAllocatableResources[]``)."""

    container_name: str = ""
    """Empty in the entry for the whole pod."""
    requests: Resources | None = None
    limits: Resources | None = None


class ExtendedClaimStatus(Struct):
    """``status.extendedResourceClaimStatus``: the claim that the scheduler made for extended resources (KEP-5004)."""

    resource_claim_name: str = ""


class PodStatus(Struct):
    """The ``status`` of a pod."""

    phase: str = ""
    resource_claim_statuses: list[PodClaimStatus] | None = None
    extended_resource_claim_status: ExtendedClaimStatus | None = None
    node_allocatable_resource_claim_statuses: list[NodeAllocatableClaimStatus] | None = None
    extra_node_allocatable_resources: list[ExtraResources] | None = None


class Pod(Struct):
    """A pod."""

    metadata: Metadata = Metadata()
    spec: PodSpec = PodSpec()
    status: PodStatus = PodStatus()


class NodeStatus(Struct):
    """The ``status`` of a node."""

    allocatable: Resources | None = None
    capacity: Resources | None = None
    declared_features: list[str] | None = None


class Node(Struct):
    """A node."""

    metadata: Metadata = Metadata()
    status: NodeStatus = NodeStatus()
