"""The rows of ``dragoman devices`` and ``dragoman allocations``, worked out from slices and claims."""

from __future__ import annotations

import contextlib
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

import msgspec

from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims import parameters
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.reporting.api_objects import Claim, Entry, Result, Slice, SliceDevice, condition
from dragoman.reporting.usage import amount
from dragoman.reporting.views import AllocationView, DeviceView, Record
from dragoman_hookspecs import Health, InvalidConfig, JsonObject
from dragoman_kit.redaction import redact


class DeviceId(NamedTuple):
    """A device in the cluster."""

    node: str
    name: str


class _Attachment(Record, frozen=True, kw_only=True):
    pod_name: str
    pod_uid: str = msgspec.field(name="podUID")


class _Data(Record, frozen=True, kw_only=True):
    """The part of an entry's data (``model.allocations.envelope``) that is shown."""

    manager: str = ""
    pool: str | None = None
    config: JsonObject | None = None
    device: JsonObject | None = None
    attachment: _Attachment | None = None


def devices(slices: Sequence[Slice], claims: Sequence[Claim], driver: str) -> dict[DeviceId, DeviceView]:
    """Return the published devices, sorted. Only a taint tells about health, so the others' is unknown."""
    holders: dict[DeviceId, list[tuple[str, Result]]] = defaultdict(list)
    for claim in claims:
        for result in claim.results(driver):
            if not result.admin_access:
                holders[DeviceId(result.pool, result.device)].append((claim.metadata.path, result))
    newest = dict(sorted((each.spec.pool.name, each.spec.pool.generation) for each in slices))
    published = {
        DeviceId(spec.pool.name, device.name): device.basic or device
        for spec in (each.spec for each in slices)
        if spec.pool.generation == newest[spec.pool.name]
        for device in spec.devices or ()
    }
    return {key: _device(key.name, published[key], holders[key], driver) for key in sorted(published)}


def allocations(
    claims: Sequence[Claim], published: Mapping[DeviceId, DeviceView], driver: str
) -> Iterator[tuple[str, AllocationView]]:
    """Yield each allocated device with its node."""
    for claim in claims:
        entries = {(each.pool, each.device, each.share_id): each for each in claim.entries(driver)}
        for result in claim.results(driver):
            entry = entries.get((result.pool, result.device, result.share_id))
            yield result.pool, _allocation(claim, result, entry, published.get(DeviceId(result.pool, result.device)))


def _device(name: str, device: SliceDevice, held: Sequence[tuple[str, Result]], driver: str) -> DeviceView:
    def attribute(bare: str) -> str:
        value = device.attributes.get(bare) or device.attributes.get(f"{driver}/{bare}") or {}
        return str(value.get("string", ""))

    consumed = [result.consumed_capacity for _, result in held]
    unhealthy = any(taint.key == f"{driver}/unhealthy" for taint in device.taints)
    taints = ", ".join(f"{taint.key}={taint.value}" if taint.value else taint.key for taint in device.taints)
    return DeviceView(
        device=name,
        manager=attribute("deviceManager"),
        pool=attribute("pool") or None,
        published=True,
        shareable=device.allow_multiple_allocations,
        capacity={key: amount(key, each.value, consumed, driver) for key, each in device.capacity.items()},
        health=Health.UNHEALTHY if unhealthy else Health.UNKNOWN,
        holders=tuple(claim for claim, _ in held),
        note=taints and f"tainted: {taints}",
    )


def _allocation(claim: Claim, result: Result, entry: Entry | None, device: DeviceView | None) -> AllocationView:
    data = _Data()
    with contextlib.suppress(msgspec.ValidationError):  # the rest of the row comes from fields that the server checks
        data = msgspec.convert(entry.data, _Data) if entry else data
    pods = [(each.name, each.uid) for each in claim.status.reserved_for]
    if data.attachment:
        pods = [(data.attachment.pod_name, data.attachment.pod_uid)]
    network = condition(entry.conditions if entry else (), "NetworkReady")
    attached = data.attachment is not None or (network.status, network.reason) == ("True", "Attached")
    return AllocationView(
        claim=claim.metadata.path,
        pods=tuple(name for name, _ in pods),
        request=result.request,
        device=result.device,
        pool=data.pool or (device.pool if device else None),
        share=result.share_id,
        capacity=result.consumed_capacity,
        state=AllocationState.PREPARED if entry else None,
        attachment=AttachmentState.ATTACHED if attached else None,
        interface=entry.network_data.interface_name if entry and entry.network_data else None,
        failure=(entry.failure if entry else "") or None,
        uid=claim.metadata.uid,
        pod_uids=tuple(uid for _, uid in pods),
        manager=data.manager or (device.manager if device else ""),
        parameters=redact(_requested(claim, result) if data.config is None else data.config),
        prepared=redact(data.device),
        admin_access=bool(result.admin_access),
    )


def _requested(claim: Claim, result: Result) -> JsonObject | None:
    """Merge the parameters of class and claim, for a device whose node has not reported those in effect."""
    configs = [
        OpaqueConfig(source=each.source, driver=opaque.driver, parameters=opaque.parameters, requests=each.requests)
        for each in claim.status.allocation.devices.config
        if (opaque := each.opaque) and isinstance(opaque.parameters, dict)
    ]
    try:
        return parameters.merge(configs, result.driver, result.request)
    except InvalidConfig:
        return None
