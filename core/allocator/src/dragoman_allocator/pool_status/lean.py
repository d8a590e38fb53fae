"""Reduced structs for slices and claims, with only the fields that are needed to count the free devices of pools.

They take a fifth of the time and a third of the memory of the full structs in ``objects``. Attributes and capacity are
most of a slice and are needed for few devices, so they stay JSON text until they are accessed. The shape is that of
``resource.k8s.io/v1`` and v1beta2. For v1beta1, use ``dragoman_allocator.decode`` and the full structs.
"""

from typing import Any, Final

import msgspec
from msgspec import Raw, field

from dragoman_allocator.decode import read
from dragoman_allocator.errors import InvalidInput, InvalidMember
from dragoman_allocator.objects import (
    Attribute,
    Capacity,
    CounterConsumption,
    CounterSet,
    DeviceTaint,
    Pool,
    RawQuantity,
    ResourceClaim,
    ResourceSlice,
    Struct,
)
from dragoman_allocator.quantity import BareNumber

_NULL: Final = Raw(b"null")
_attributes: Final = msgspec.json.Decoder(dict[str, Attribute] | None)
_capacity: Final = msgspec.json.Decoder(dict[str, Capacity] | None, float_hook=BareNumber.of)


def _read[Read](decoder: msgspec.json.Decoder[Read], json: Raw, what: str) -> Read:
    try:
        return decoder.decode(json)
    except msgspec.MsgspecError, RecursionError, ValueError:
        pass  # Take the slow path, which accepts nulls and reports errors.
    kind: Any = decoder.type
    try:
        value: Read = read(kind, json)
    except InvalidMember as error:
        raise InvalidInput(f"{what}: {error}") from None
    return value


class LeanDevice(Struct):
    """A device (``spec.devices[]``) whose attributes and capacity are decoded on each access."""

    name: str = ""
    attributes_json: Raw = field(name="attributes", default=_NULL)
    capacity_json: Raw = field(name="capacity", default=_NULL)
    consumes_counters: list[CounterConsumption] | None = None
    taints: list[DeviceTaint] | None = None
    allow_multiple_allocations: bool | None = None

    @property
    def attributes(self) -> dict[str, Attribute] | None:
        """Read the attributes. Raises ``InvalidInput``."""
        return _read(_attributes, self.attributes_json, f"attributes of device {self.name}")

    @property
    def capacity(self) -> dict[str, Capacity] | None:
        """Read the capacity. Raises ``InvalidInput``."""
        return _read(_capacity, self.capacity_json, f"capacity of device {self.name}")


class LeanSliceSpec(Struct):
    """The ``spec`` of a slice."""

    driver: str = ""
    pool: Pool = Pool()
    node_name: str | None = None
    devices: list[LeanDevice] | None = None
    shared_counters: list[CounterSet] | None = None
    partition_type_attribute: str | None = None


class LeanSlice(Struct):
    """A ResourceSlice, reduced to what pool status reads."""

    spec: LeanSliceSpec = LeanSliceSpec()


class LeanResult(Struct):
    """An allocated device (``status.allocation.devices.results[]``)."""

    driver: str = ""
    pool: str = ""
    device: str = ""
    admin_access: bool | None = None
    consumed_capacity: dict[str, RawQuantity] | None = None


class LeanAllocationDevices(Struct):
    """The allocated devices of a claim (``status.allocation.devices``)."""

    results: list[LeanResult] | None = None


class LeanAllocation(Struct):
    """The allocation of a claim (``status.allocation``)."""

    devices: LeanAllocationDevices = LeanAllocationDevices()


class LeanClaimStatus(Struct):
    """``status`` of a claim."""

    allocation: LeanAllocation | None = None


class LeanClaim(Struct):
    """A ResourceClaim, reduced to its allocated devices."""

    status: LeanClaimStatus = LeanClaimStatus()


type AnySlice = ResourceSlice | LeanSlice
type AnyClaim = ResourceClaim | LeanClaim
