"""Structs for ResourcePoolStatusRequest (v1alpha3, as of 1.37), with which a user asks how many devices are free."""

from dragoman_allocator.objects.meta import Condition, Int32, Metadata, RawQuantity, Struct


class PoolStatusRequestSpec(Struct):
    """The pools to report on (``spec``). Decoding fills in the API server's default ``limit`` of 100."""

    driver: str = ""
    pool_name: str | None = None
    limit: Int32 | None = None
    default_partition_type_attribute: str | None = None


class PartitionSummary(Struct):
    """The number of devices of one partition type, and how many could still be allocated (``partitionSummary[]``)."""

    attribute: str
    total: int
    allocatable: int
    type: str = ""


class ShareableCapacity(Struct, omit_defaults=False):
    """One capacity, summed over a pool's shared devices (``shareableSummary.capacity[]``)."""

    name: str
    total: RawQuantity
    consumed: RawQuantity
    available: RawQuantity


class ShareableSummary(Struct):
    """How much of a pool's shared devices is still free (``shareableSummary``)."""

    fully_available_devices: int
    partially_available_devices: int
    capacity: list[ShareableCapacity] | None = None


class PoolStatus(Struct):
    """The device counts of one pool (``status.pools[]``). They are None if the pool is incomplete."""

    driver: str
    pool_name: str
    generation: int
    resource_slice_count: int | None = None
    total_devices: int | None = None
    allocated_devices: int | None = None
    available_devices: int | None = None
    unavailable_devices: int | None = None
    node_name: str | None = None
    validation_error: str | None = None
    partition_summary: list[PartitionSummary] | None = None
    shareable_summary: ShareableSummary | None = None


class PoolStatusRequestStatus(Struct):
    """The answer to the request (``status``), which is written only once."""

    pool_count: int
    pools: list[PoolStatus] | None = None
    conditions: list[Condition] | None = None


class PoolStatusRequest(Struct):
    """A request for the status of a driver's pools."""

    metadata: Metadata = Metadata()
    spec: PoolStatusRequestSpec = PoolStatusRequestSpec()
    status: PoolStatusRequestStatus | None = None
