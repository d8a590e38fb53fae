"""The table of the validation rules that the types of resource.k8s.io declare in their Go tags (KEP-5073).

There is one ``Struct`` per Go type, with a ``Field`` for each field that has rules. Another module runs them. Rules of
alpha stability are left out, because they do not change the API server's answer. The numbers are Kubernetes' limits.

The arguments of a ``Field`` are:

- ``struct``: the entry that has the rules for the field's value, or for its items.
- ``most``: the maximum number of items.
- ``unique``: the keys by which items must differ. With ``()``, whole items are compared.
- ``matched``: on update, each item is compared with the old item that has the same keys.
- ``fixed``: the field is immutable. ``set_once``: it may be set and cleared, but not changed.
- ``gate``: the feature gate without which the field is forbidden.
- ``checks``, ``items``, ``keys``, ``values``: format checks of the value itself, of a list's items, and of a map's keys
  and values. ``formats.short`` is a DNS label, and ``formats.long`` a DNS subdomain.
- ``beta``: many declared rules repeat a *handwritten* rule, one that Kubernetes has as Go code, and their errors then
  replace that rule's. ``beta=False`` marks a rule that replaces none.

Of the fields in a struct's ``union``, exactly one must be set. The first field of ``alone`` excludes the others.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any, Final

from dragoman_allocator.validation import declared_formats as formats
from dragoman_allocator.validation.declared import Field, Struct
from dragoman_allocator.validation.devices import LISTS, SCALARS

_EFFECTS: Final = ("NoExecute", "NoSchedule", "None")
_OPERATIONS: Final = ("*", "NodePrepareResources", "NodeUnprepareResources")
_TYPED: Final = "DRAPartitionableDevicesType"

_driver: Final = Field("driver", required=True, checks=(formats.caseless, formats.at_most(63)))
_requests: Final = Field("requests", most=32, unique=())
_binding: Final = (Field("bindingConditions", most=4), Field("bindingFailureConditions", most=4))
_counters: Final = Field("counters", required=True, keys=formats.short)
_skipped: Final = Field("skipNodeOperations", unique=(), items=formats.one_of(_OPERATIONS), beta=False)
_opaque: Final = Field("opaque", struct="OpaqueDeviceConfiguration")
_request_fields: Final = (
    Field("selectors", most=32),
    Field("allocationMode", enum=("All", "ExactCount")),
    Field("tolerations", struct="DeviceToleration"),
    Field("derivedAttributes", most=32, struct="DeviceDerivedAttribute", beta=False),
)
"""The fields that an exact request and a subrequest have in common."""


def _number(name: str, least: int, *, required: bool = False) -> Field:
    """Return a numeric field with the minimum ``least``, whose declared rules replace no handwritten ones."""
    return Field(name, required=required, checks=(formats.at_least(least),), beta=False)


def _new(name: str, *, required: bool = False, **rules: Any) -> Field:
    """Return a field whose declared rules replace no handwritten ones."""
    return Field(name, required=required, beta=False, **rules)


_CLAIMS: Final[Mapping[str, Struct]] = {
    "ResourceClaim": Struct(
        (Field("spec", fixed=True, struct="ResourceClaimSpec"), Field("status", struct="ResourceClaimStatus"))
    ),
    "ResourceClaimTemplate": Struct((Field("spec", struct="ResourceClaimTemplateSpec"),)),
    "ResourceClaimTemplateSpec": Struct((Field("spec", struct="ResourceClaimSpec"),)),
    "ResourceClaimSpec": Struct((Field("devices", struct="DeviceClaim"),)),
    "DeviceClaim": Struct(
        (
            Field("requests", most=32, unique=("name",), matched=True, struct="DeviceRequest"),
            Field("constraints", most=32, struct="DeviceConstraint"),
            Field("config", most=32, struct="DeviceClaimConfiguration"),
        )
    ),
    "DeviceRequest": Struct(
        (
            Field("exactly", struct="ExactDeviceRequest"),
            Field("firstAvailable", most=8, unique=("name",), matched=True, struct="DeviceSubRequest"),
        )
    ),
    "ExactDeviceRequest": Struct(_request_fields),
    "DeviceSubRequest": Struct((Field("deviceClassName", required=True, checks=(formats.long,)), *_request_fields)),
    "DeviceToleration": Struct(
        (
            Field("key", checks=(formats.label_key,)),
            Field("operator", required=True, enum=("Equal", "Exists")),
            Field("effect", enum=_EFFECTS),
        )
    ),
    "DeviceDerivedAttribute": Struct(
        (_new("name", required=True, checks=(formats.qualified,)), _new("expression", required=True))
    ),
    "DeviceConstraint": Struct(
        (
            _requests,
            Field("matchAttribute", checks=(formats.qualified,)),
            Field("distinctAttribute", checks=(formats.qualified,)),
        )
    ),
    "DeviceClaimConfiguration": Struct((_requests, _opaque)),
    "OpaqueDeviceConfiguration": Struct((_driver,)),
    "ResourceClaimStatus": Struct(
        (
            Field("allocation", set_once=True, struct="AllocationResult"),
            Field("reservedFor", most=256, unique=("uid",)),
            Field(
                "devices",
                unique=("driver", "device", "pool", "shareID"),
                matched=True,
                struct="AllocatedDeviceStatus",
            ),
        )
    ),
    "AllocationResult": Struct((Field("devices", struct="DeviceAllocationResult"),)),
    "DeviceAllocationResult": Struct(
        (
            Field("results", most=32, struct="DeviceRequestAllocationResult"),
            Field("config", most=64, struct="DeviceAllocationConfiguration"),
        )
    ),
    "DeviceRequestAllocationResult": Struct(
        (
            _driver,
            Field("pool", required=True, checks=(formats.pool,)),
            Field("tolerations", struct="DeviceToleration"),
            *_binding,
            Field("shareID", checks=(formats.uuid,)),
            _skipped,
        )
    ),
    "DeviceAllocationConfiguration": Struct(
        (Field("source", required=True, enum=("FromClaim", "FromClass")), _requests, _opaque)
    ),
    "AllocatedDeviceStatus": Struct(
        (Field("shareID", checks=(formats.uuid,)), Field("networkData", struct="NetworkDeviceData"))
    ),
    "NetworkDeviceData": Struct(
        (
            Field("interfaceName", checks=(formats.bytes_at_most(256),)),
            Field("ips", most=16, unique=()),
            Field("hardwareAddress", checks=(formats.bytes_at_most(128),)),
        )
    ),
}

_SLICES: Final[Mapping[str, Struct]] = {
    "ResourceSlice": Struct((Field("spec", struct="ResourceSliceSpec"),)),
    "ResourceSliceSpec": Struct(
        (
            Field("devices", struct="Device"),
            Field("sharedCounters", most=8, unique=("name",), matched=True, struct="CounterSet"),
            _new("partitionTypeAttribute", gate=_TYPED, checks=(formats.qualified,)),
            _skipped,
        )
    ),
    "CounterSet": Struct((Field("name", required=True, checks=(formats.short,)), _counters)),
    "Device": Struct(
        (
            Field("attributes", struct="DeviceAttribute"),
            Field("consumesCounters", most=2, unique=("counterSet",), matched=True, struct="DeviceCounterConsumption"),
            Field("taints", struct="DeviceTaint"),
            *_binding,
            Field("nodeAllocatableResources", struct="NodeAllocatableResource"),
        )
    ),
    "DeviceAttribute": Struct((), union=(*SCALARS, *LISTS)),
    "DeviceCounterConsumption": Struct(
        (
            Field("counterSet", required=True, checks=(formats.short,)),
            _counters,
            Field("compatibilityGroups", most=2, unique=(), items=formats.short, beta=False),
        )
    ),
    "DeviceTaint": Struct((Field("effect", required=True, enum=_EFFECTS),)),
    "NodeAllocatableResource": Struct((Field("mapping", struct="NodeAllocatableMapping"),)),
    "NodeAllocatableMapping": Struct((), union=("capacityKey", "deviceMultiplier"), beta=False),
}

_OTHERS: Final[Mapping[str, Struct]] = {
    "DeviceClass": Struct(
        (Field("metadata", struct="ClassMetadata"), Field("spec", struct="DeviceClassSpec")),
    ),
    "ClassMetadata": Struct((Field("name", checks=(formats.long,)),)),
    "DeviceClassSpec": Struct(
        (
            Field("selectors", most=32),
            Field("config", most=32, struct="DeviceClassConfiguration"),
            Field("extendedResourceName", checks=(formats.extended_resource,)),
        )
    ),
    "DeviceClassConfiguration": Struct((_opaque,)),
    "DeviceTaintRule": Struct((Field("spec", struct="DeviceTaintRuleSpec"),)),
    "DeviceTaintRuleSpec": Struct((Field("taint", struct="DeviceTaint"),)),
    "ResourcePoolStatusRequest": Struct(
        (
            _new("spec", fixed=True, struct="ResourcePoolStatusRequestSpec"),
            _new("status", struct="ResourcePoolStatusRequestStatus"),
        )
    ),
    "ResourcePoolStatusRequestSpec": Struct(
        (
            _new("driver", required=True, checks=(formats.caseless,)),
            _new("poolName", checks=(formats.pool,)),
            _new("limit", required=True, checks=(formats.at_least(1), formats.number_at_most(1000))),
            _new("defaultPartitionTypeAttribute", gate=_TYPED, checks=(formats.qualified,)),
        )
    ),
    "ResourcePoolStatusRequestStatus": Struct(
        (
            _number("poolCount", 0, required=True),
            _new("pools", most=1000, struct="PoolStatus"),
            _new("conditions", most=10),
        )
    ),
    "PoolStatus": Struct(
        (
            _new("driver", required=True, checks=(formats.caseless,)),
            _new("poolName", required=True, checks=(formats.pool,)),
            _number("generation", 0, required=True),
            _number("resourceSliceCount", 1),
            *(_number(f"{name}Devices", 0) for name in ("total", "allocated", "available", "unavailable")),
            _new("nodeName", checks=(formats.long,)),
            _new("validationError", checks=(formats.bytes_at_most(256),)),
            _new("partitionSummary", most=32, unique=("attribute", "type"), matched=True, struct="PartitionTypeStatus"),
            _new("shareableSummary", struct="ShareableSummaryStatus"),
        )
    ),
    "PartitionTypeStatus": Struct(
        (
            _new("attribute", required=True),
            _new("type", required=True),
            _number("total", 0, required=True),
            _number("allocatable", 0, required=True),
        )
    ),
    "ShareableSummaryStatus": Struct(
        (
            _number("fullyAvailableDevices", 0, required=True),
            _number("partiallyAvailableDevices", 0, required=True),
            _new("capacity", most=32, struct="ShareableCapacityStatus"),
        )
    ),
    "ShareableCapacityStatus": Struct(
        tuple(_new(name, required=True) for name in ("name", "total", "consumed", "available"))
    ),
}

_PODS: Final[Mapping[str, Struct]] = {
    "Pod": Struct((_new("status", struct="PodStatus"),)),
    "PodStatus": Struct(
        (
            _new(
                "nodeAllocatableResourceClaimStatuses",
                unique=("resourceClaimName",),
                matched=True,
                struct="NodeAllocatableClaim",
            ),
        )
    ),
    "NodeAllocatableClaim": Struct(
        (
            _new("resourceClaimName", required=True),
            _new("containers", unique=()),
            _new("mapping", unique=("name",), matched=True, struct="NodeAllocatableMapped"),
            _new("overhead", unique=("name",), matched=True, struct="NodeAllocatableNamed"),
        )
    ),
    "NodeAllocatableMapped": Struct((_new("name", required=True), _new("quantity", required=True))),
    "NodeAllocatableNamed": Struct((_new("name", required=True),)),
}

_TABLE: Final = {**_CLAIMS, **_SLICES, **_OTHERS, **_PODS}


def _since_1_38() -> Mapping[str, Struct]:
    """Return the table with the declarations that 1.38 adds or changes."""
    amounts = _new("requests", most=32, values=formats.not_negative)
    value = _new("value", checks=(formats.not_negative,))
    capacity = _new("capacity", struct="CapacityRequirements")
    conditions = Field("conditions", unique=("type",), matched=True, struct="Condition")
    # For each of these structs, one field that is added, or that replaces the field of the same name.
    changed = {
        "ExactDeviceRequest": capacity,
        "DeviceSubRequest": capacity,
        "DeviceRequestAllocationResult": replace(amounts, name="consumedCapacity"),
        "DeviceAttribute": Field("strings", items=formats.bytes_at_most(64)),
        "CounterSet": replace(_counters, struct="Counter"),
        "DeviceCounterConsumption": replace(_counters, struct="CounterRequirement"),
        "DeviceTaintRuleSpec": _new("deviceSelector", struct="DeviceTaintSelector"),
        "DeviceTaintRule": Field("status", struct="DeviceTaintRuleStatus"),
        "AllocatedDeviceStatus": conditions,
        "ResourcePoolStatusRequestStatus": replace(conditions, most=10),
    }

    structs = {name: replace(struct, fields=tuple(map(_one_slash, struct.fields))) for name, struct in _TABLE.items()}
    for name, new in changed.items():
        other_fields = [field for field in structs[name].fields if field.name != new.name]
        structs[name] = replace(structs[name], fields=(*other_fields, new))

    return structs | {
        "CapacityRequirements": Struct((amounts,)),
        "Counter": Struct((value,)),
        "CounterRequirement": Struct((value,), union=("value", "valueFrom"), beta=False),
        "DeviceTaintSelector": Struct(
            (_new("all", checks=(formats.not_false,)),), alone=("all", "driver", "pool", "device")
        ),
        "DeviceTaintRuleStatus": Struct((conditions,)),
        "Condition": Struct(
            (
                Field("type", required=True),
                Field("status", required=True, enum=("False", "True", "Unknown")),
                Field("lastTransitionTime", required=True),
                Field("reason", required=True),
                Field("observedGeneration", checks=(formats.at_least(0),)),
            )
        ),
    }


def _one_slash(field: Field) -> Field:
    """If the field is checked as a qualified name, return it with 1.38's check, which rejects more than one slash."""
    return replace(field, checks=(formats.qualified_since_1_38,)) if formats.qualified in field.checks else field


@lru_cache(maxsize=16)
def table(version: str, *, since_1_38: bool = False) -> Mapping[str, Struct]:
    """Return the declarations of an API version.

    Objects are validated in the shape of v1, but declared errors have the paths of the object's own version. In v1beta1
    a request's fields are not under ``exactly``, and a device's fields are under ``basic``.
    """
    rows = _since_1_38() if since_1_38 else _TABLE
    if version != "v1beta1":
        return rows

    # ``exactly`` and ``devices`` are the first fields of their structs in the tables above.
    exactly, *rest = rows["DeviceRequest"].fields
    devices, *others = rows["ResourceSliceSpec"].fields
    return {
        **rows,
        "DeviceRequest": Struct((replace(exactly, inline=True), *rest)),
        "ResourceSliceSpec": Struct((replace(devices, suffix=".basic"), *others)),
    }
