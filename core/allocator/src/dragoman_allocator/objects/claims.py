"""Structs for ResourceClaim and ResourceClaimTemplate: what a pod asks for, and what was allocated to it."""

from typing import Any

from msgspec import field

from dragoman_allocator.objects.meta import Condition, Int64, Metadata, NodeSelector, RawQuantity, Struct


class CelSelector(Struct):
    """A CEL expression that a device must satisfy (``selectors[].cel``)."""

    expression: str = ""


class DeviceSelector(Struct):
    """A condition on devices (``selectors[]``). Without ``cel``, it is of a kind that this library does not know."""

    cel: CelSelector | None = None


class DeviceToleration(Struct):
    """A request's toleration of device taints (``tolerations[]``)."""

    key: str = ""
    operator: str = ""
    value: str = ""
    effect: str = ""
    toleration_seconds: Int64 | None = None


class CapacityRequirements(Struct):
    """The amounts of a device's capacities that a request needs (``capacity``)."""

    requests: dict[str, RawQuantity] | None = None


class DerivedAttribute(Struct):
    """An attribute that a CEL expression computes (``derivedAttributes[]``; 1.37, DRADerivedAttributes)."""

    name: str = ""
    expression: str = ""


class ExactRequest(Struct):
    """A request for devices of one class (``requests[].exactly``). Decoding fills in the default count and mode."""

    device_class_name: str = ""
    selectors: list[DeviceSelector] | None = None
    allocation_mode: str = ""
    count: Int64 = 0
    admin_access: bool | None = None
    tolerations: list[DeviceToleration] | None = None
    capacity: CapacityRequirements | None = None
    derived_attributes: list[DerivedAttribute] | None = None


class DeviceSubRequest(Struct):
    """One alternative in a request's prioritized list (``requests[].firstAvailable[]``)."""

    name: str = ""
    device_class_name: str = ""
    selectors: list[DeviceSelector] | None = None
    allocation_mode: str = ""
    count: Int64 = 0
    tolerations: list[DeviceToleration] | None = None
    capacity: CapacityRequirements | None = None
    derived_attributes: list[DerivedAttribute] | None = None


class DeviceRequest(Struct):
    """A named request, either exact or with alternatives (``spec.devices.requests[]``)."""

    name: str = ""
    exactly: ExactRequest | None = None
    first_available: list[DeviceSubRequest] | None = None


class DeviceConstraint(Struct):
    """An attribute that must match, or differ, among the devices of some requests (``spec.devices.constraints[]``)."""

    requests: list[str] | None = None
    match_attribute: str | None = None
    distinct_attribute: str | None = None


class OpaqueConfig(Struct):
    """Parameters for one driver, as plain JSON values (``config[].opaque``)."""

    driver: str = ""
    parameters: Any = None


class ClaimConfig(Struct):
    """A configuration entry of a claim or a class (``config[]``). That of a class has no ``requests``."""

    requests: list[str] | None = None
    opaque: OpaqueConfig | None = None


class ClaimDevices(Struct):
    """A claim's requests, constraints and configuration (``spec.devices``)."""

    requests: list[DeviceRequest] | None = None
    constraints: list[DeviceConstraint] | None = None
    config: list[ClaimConfig] | None = None


class ClaimSpec(Struct):
    """The ``spec`` of a claim."""

    devices: ClaimDevices = ClaimDevices()


class DeviceResult(Struct):
    """A device, or a share of one, that is allocated to a request (``status.allocation.devices.results[]``)."""

    request: str = ""
    driver: str = ""
    pool: str = ""
    device: str = ""
    admin_access: bool | None = None
    tolerations: list[DeviceToleration] | None = None
    binding_conditions: list[str] | None = None
    binding_failure_conditions: list[str] | None = None
    share_id: str | None = field(name="shareID", default=None)
    consumed_capacity: dict[str, RawQuantity] | None = None
    skip_node_operations: list[str] | None = None


class AllocationConfig(Struct):
    """A configuration entry that was copied into the allocation (``status.allocation.devices.config[]``)."""

    source: str = ""
    """``FromClass`` or ``FromClaim``."""
    requests: list[str] | None = None
    opaque: OpaqueConfig | None = None


class AllocationDevices(Struct):
    """The allocated devices and their configuration (``status.allocation.devices``)."""

    results: list[DeviceResult] | None = None
    config: list[AllocationConfig] | None = None


class AllocationResult(Struct):
    """What was allocated to a claim, and on which nodes it can be used (``status.allocation``)."""

    devices: AllocationDevices = AllocationDevices()
    node_selector: NodeSelector | None = None
    allocation_timestamp: str | None = None


class ConsumerReference(Struct):
    """A pod or another consumer for which the claim is reserved (``status.reservedFor[]``)."""

    api_group: str = ""
    resource: str = ""
    name: str = ""
    uid: str = ""


class AllocatedDeviceStatus(Struct):
    """A driver's report on an allocated device (``status.devices[]``), with the fields that binding conditions need."""

    driver: str = ""
    pool: str = ""
    device: str = ""
    share_id: str | None = field(name="shareID", default=None)
    conditions: list[Condition] | None = None


class ClaimStatus(Struct):
    """The ``status`` of a claim."""

    allocation: AllocationResult | None = None
    reserved_for: list[ConsumerReference] | None = None
    devices: list[AllocatedDeviceStatus] | None = None


class ResourceClaim(Struct):
    """A ResourceClaim: a request for devices and, in its status, their allocation."""

    metadata: Metadata = Metadata()
    spec: ClaimSpec = ClaimSpec()
    status: ClaimStatus = ClaimStatus()


class TemplateSpec(Struct):
    """The ``spec`` of a template: the metadata and spec of the claims that are created from it."""

    metadata: Metadata = Metadata()
    spec: ClaimSpec = ClaimSpec()


class ResourceClaimTemplate(Struct):
    """A ResourceClaimTemplate, from which each pod gets a claim of its own."""

    metadata: Metadata = Metadata()
    spec: TemplateSpec = TemplateSpec()
