"""Converts the JSON of a ResourceClaim to the agent's ``Claim``.

The structs mirror the parts of the JSON that a driver reads. Each docstring names its place in the object.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from dragoman.kube.conditions import entry_key
from dragoman.model.claims.claim import (
    AllocationResult,
    Claim,
    Condition,
    Consumer,
    OpaqueConfig,
    StatusEntry,
)
from dragoman_hookspecs import JsonObject
from dragoman_kit import allocated_networks

POD_CLAIM_NAME = "resource.kubernetes.io/pod-claim-name"
"""The annotation that gives a claim from a template its name in ``pod.spec.resourceClaims``.

An empty value counts as none (KEP-5304).
"""


class Result(msgspec.Struct, rename="camel"):
    """``status.allocation.devices.results[]``."""

    request: str = ""
    driver: str = ""
    pool: str = ""
    device: str = ""
    share_id: str | None = msgspec.field(default=None, name="shareID")
    consumed_capacity: dict[str, str | int | float] | None = None
    admin_access: bool | None = None


class Opaque(msgspec.Struct):
    """``opaque`` of a config entry."""

    driver: str = ""
    parameters: dict[str, Any] | None = None


class Config(msgspec.Struct):
    """``status.allocation.devices.config[]``; only opaque entries are read."""

    source: str = ""
    requests: list[str] | None = None
    opaque: Opaque | None = None


class Devices(msgspec.Struct):
    """``status.allocation.devices``."""

    results: list[Result] | None = None
    config: list[Config] | None = None


class Allocation(msgspec.Struct):
    """``status.allocation``."""

    devices: Devices | None = None


class Reserved(msgspec.Struct, rename="camel"):
    """``status.reservedFor[]``."""

    resource: str = ""
    name: str = ""
    uid: str = ""
    api_group: str | None = None


class Status(msgspec.Struct, rename="camel"):
    """``status``."""

    allocation: Allocation | None = None
    reserved_for: list[Reserved] | None = None
    devices: list[dict[str, Any]] | None = None


class Request(msgspec.Struct, rename="camel"):
    """``spec.devices.requests[]``, its ``exactly`` or a subrequest."""

    name: str = ""
    device_class_name: str = ""
    exactly: Request | None = None
    first_available: list[Request] | None = None


class Requests(msgspec.Struct):
    """``spec.devices``."""

    requests: list[Request] | None = None


class Spec(msgspec.Struct):
    """``spec``."""

    devices: Requests | None = None

    def classes(self) -> dict[str, str]:
        """Return the device class of each ``request`` and ``request/subrequest``."""
        classes = {}
        for request in (self.devices.requests if self.devices else None) or ():
            classes[request.name] = (request.exactly or request).device_class_name
            classes |= {f"{request.name}/{sub.name}": sub.device_class_name for sub in request.first_available or ()}
        return classes


class Meta(msgspec.Struct, rename="camel"):
    """``metadata``."""

    uid: str = ""
    name: str = ""
    namespace: str = ""
    resource_version: str = ""
    generation: int | None = None
    annotations: dict[str, str] | None = None


class ClaimObject(msgspec.Struct):
    """The fields of a ResourceClaim that a driver reads."""

    metadata: Meta = msgspec.field(default_factory=Meta)
    spec: Spec | None = None
    status: Status | None = None

    def allocated(self) -> list[Result] | None:
        """Return the allocation results, or None while the claim is not allocated."""
        allocation = self.status.allocation if self.status else None
        if allocation is None:
            return None
        return (allocation.devices.results if allocation.devices else None) or []


def to_model(claim: ClaimObject) -> Claim:
    """Return the claim with the results and entries of all drivers."""
    status, results = claim.status or Status(), claim.allocated()
    devices = (status.allocation.devices if status.allocation else None) or Devices()
    classes = (claim.spec or Spec()).classes()
    config = devices.config or ()
    records = msgspec.to_builtins(
        [entry for entry in config if entry.opaque and entry.opaque.driver == allocated_networks.RECORD_DRIVER]
    )
    return Claim(
        uid=claim.metadata.uid,
        namespace=claim.metadata.namespace,
        name=claim.metadata.name,
        results=None if results is None else tuple(_result(result, classes, records) for result in results),
        config=tuple(_config(entry, entry.opaque) for entry in config if entry.opaque),
        reserved_for=tuple(map(_consumer, status.reserved_for or ())),
        entries=tuple(map(_entry, status.devices or ())),
        pod_claim_name=(claim.metadata.annotations or {}).get(POD_CLAIM_NAME) or None,
        resource_version=claim.metadata.resource_version,
        generation=claim.metadata.generation or 0,
    )


def _result(result: Result, classes: Mapping[str, str], records: Sequence[JsonObject]) -> AllocationResult:
    device_class = classes.get(result.request, "")
    return AllocationResult(
        request=result.request,
        driver=result.driver,
        pool=result.pool,
        device=result.device,
        share_id=result.share_id or None,
        consumed_capacity={key: str(value) for key, value in (result.consumed_capacity or {}).items()},
        admin_access=bool(result.admin_access),
        device_class=device_class,
        network_record=allocated_networks.recorded(records, result.request, device_class),
    )


def _config(entry: Config, opaque: Opaque) -> OpaqueConfig:
    return OpaqueConfig(
        source=entry.source,
        driver=opaque.driver,
        parameters=opaque.parameters or {},
        requests=tuple(entry.requests or ()),
    )


def _entry(entry: Mapping[str, Any]) -> StatusEntry:
    driver, pool, device, share = entry_key(entry)
    return StatusEntry(
        driver=driver,
        pool=pool,
        device=device,
        share_id=share or None,
        data=entry.get("data"),
        conditions=tuple(map(_condition, entry.get("conditions") or ())),
        interface=(entry.get("networkData") or {}).get("interfaceName"),
    )


def _condition(condition: Mapping[str, Any]) -> Condition:
    return Condition(
        type=condition.get("type") or "",
        status=condition.get("status") or "",
        reason=condition.get("reason") or "",
        message=condition.get("message") or "",
    )


def _consumer(entry: Reserved) -> Consumer:
    return Consumer(resource=entry.resource, name=entry.name, uid=entry.uid, api_group=entry.api_group or "")
