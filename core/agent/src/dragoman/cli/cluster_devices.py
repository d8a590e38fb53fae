"""Computes the rows of ``dragoman devices`` and ``dragoman allocations`` for a whole cluster.

On a node, the agent supplies these rows. Here they are derived from the ResourceSlices and ResourceClaims.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import product
from typing import NamedTuple

import msgspec

from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims import parameters
from dragoman.model.claims.claim import AllocationResult, Claim, StatusEntry
from dragoman.reload.fragments.fragment import Fragment, essentials, networks_by_entry
from dragoman.status.api_objects import Slice, SliceDevice
from dragoman.status.usage import amount, with_networks
from dragoman.status.views import AllocationView, DeviceView
from dragoman_hookspecs import Health, InvalidConfig, JsonObject
from dragoman_kit import titles
from dragoman_kit.claims import StatusData
from dragoman_kit.entries import ATTRIBUTE
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.redaction import redact


class DeviceId(NamedTuple):
    """A device in the cluster."""

    node: str
    name: str


def devices(slices: Iterable[Slice], claims: Sequence[Claim], driver: str) -> dict[DeviceId, DeviceView]:
    """Return the published devices, sorted. A device's health is unknown unless it is tainted as unhealthy."""
    holders: dict[DeviceId, list[tuple[str, AllocationResult]]] = defaultdict(list)
    for claim in claims:
        for result in claim.results_of(driver):
            if not result.admin_access:
                holders[DeviceId(result.pool, result.device)].append((claim.ref.path, result))

    # The rows by DRA pool, generation and device name. A DRA pool is named after its node.
    generations: dict[str, dict[int, dict[str, DeviceView]]] = defaultdict(dict)
    # Most free devices look the same on all nodes, so they share one row.
    distinct: dict[bytes, DeviceView] = {}
    for resource_slice in slices:
        pool = resource_slice.spec.pool
        views = generations[pool.name].setdefault(pool.generation, {})
        for device in resource_slice.spec.devices or ():
            held = holders.get(DeviceId(pool.name, device.name), ())
            view = _device(device, held, driver)
            view = distinct.setdefault(msgspec.json.encode(view), view)
            views[view.device] = view

    # Only the newest generation of a DRA pool counts.
    published = {}
    for node, by_generation in sorted(generations.items()):
        newest = by_generation[max(by_generation)]
        published.update({DeviceId(node, name): newest[name] for name in sorted(newest)})
    return published


def with_rules(
    published: Mapping[DeviceId, DeviceView], rules: Iterable[JsonObject], driver: str
) -> dict[DeviceId, DeviceView]:
    """Return the devices with the taints of DeviceTaintRules in their notes. A rule without a selector selects none."""
    # The taints by DRA pool and device, where "" stands for all.
    taints: dict[tuple[str, str], list[str]] = defaultdict(list)
    for rule in rules:
        selector, taint = object_at(rule, "spec").get("deviceSelector"), object_at(rule, "spec", "taint")
        if selector is not None and selector.get("driver", driver) == driver and taint.get("effect") != "None":
            text = "=".join(filter(None, (taint.get("key"), taint.get("value"))))
            taints[text_at(selector, "pool"), text_at(selector, "device")].append(
                f"{text} (DeviceTaintRule {rule['metadata']['name']})"
            )

    tainted = {}
    for key, view in published.items():
        if added := [text for scope in product(("", key.node), ("", key.name)) for text in taints.get(scope, ())]:
            opening = f"{view.note}," if view.note else "tainted:"
            tainted[key] = msgspec.structs.replace(view, note=f"{opening} {', '.join(added)}")
    return {**published, **tainted}


def with_origins(published: Mapping[DeviceId, DeviceView], bodies: Iterable[JsonObject]) -> dict[DeviceId, DeviceView]:
    """Return the devices with the networks that these ConfigFragments were generated from."""
    names = networks_by_entry(Fragment(source=essentials(body)) for body in bodies)
    # Equal devices of many nodes share one view, and go on doing so.
    distinct = {id(view): view for view in published.values()}
    named = with_networks(distinct.values(), names)
    by_id = dict(zip(distinct, named, strict=True))
    return {key: by_id[id(view)] for key, view in published.items()}


def allocations(
    claims: Iterable[Claim], published: Mapping[DeviceId, DeviceView], driver: str
) -> Iterator[tuple[str, AllocationView]]:
    """Yield each allocated device with its node."""
    for claim in claims:
        entries = {(entry.pool, entry.device, entry.share_id): entry for entry in claim.entries_of(driver)}
        for result in claim.links_of(driver):
            entry = entries.get((result.pool, result.device, result.share_id))
            yield result.pool, _allocation(claim, result, entry, published.get(DeviceId(result.pool, result.device)))


def _device(device: SliceDevice, held: Sequence[tuple[str, AllocationResult]], driver: str) -> DeviceView:
    """Build a device's row. ``held`` has the claim and the allocation result of each holder."""

    def attribute(bare: str) -> str:
        value = device.attributes.get(bare) or device.attributes.get(f"{driver}/{bare}") or {}
        return str(value.get("string", ""))

    consumed = [result.consumed_capacity for _, result in held]
    unhealthy = any(taint.key == f"{driver}/unhealthy" for taint in device.taints)
    taints = ", ".join(f"{taint.key}={taint.value}" if taint.value else taint.key for taint in device.taints)
    return DeviceView(
        device=device.name,
        manager=attribute("deviceManager"),
        pool=attribute("pool") or None,
        published=True,
        shareable=device.allow_multiple_allocations,
        capacity={key: amount(key, capacity.value, consumed, driver) for key, capacity in device.capacity.items()},
        health=Health.UNHEALTHY if unhealthy else Health.UNKNOWN,
        holders=tuple(claim for claim, _ in held),
        note=f"tainted: {taints}" if taints else "",
        entry=attribute(ATTRIBUTE),
        parent=titles.parent(attribute),
    )


def _allocation(
    claim: Claim, result: AllocationResult, entry: StatusEntry | None, device: DeviceView | None
) -> AllocationView:
    """Build an allocation's row. ``entry`` is what the node has reported in the claim's status, if anything."""
    # ``data`` is the driver's own part of the entry. Where it is missing, the claim and the slice fill the row.
    data = StatusData.decode(entry.data if entry else None) or StatusData()
    pods = [(pod.name, pod.uid) for pod in claim.reserved_for]
    if data.attachment:
        pods = [(data.attachment.pod_name, data.attachment.pod_uid)]
    attached = data.attachment is not None or (entry is not None and entry.is_attached)
    in_pod = data.attachment.attached if data.attachment else None
    assigned = data.addresses.addresses if data.addresses else ()
    entry_name = data.attribute(ATTRIBUTE) or (device.entry if device else "")
    network = result.network(entry_name)
    return AllocationView(
        network=network.name if network else text_at(data.config, "reportAs", "name"),
        parent=titles.parent(data.attribute) or (device.parent if device else ""),
        addresses=in_pod.ips if in_pod else assigned,
        claim=claim.ref.path,
        pods=tuple(name for name, _ in pods),
        request=result.request,
        device=result.device,
        pool=data.pool or (device.pool if device else None),
        share=result.share_id,
        capacity=dict(result.consumed_capacity),
        state=AllocationState.PREPARED if entry else None,
        attachment=AttachmentState.ATTACHED if attached else None,
        interface=entry.interface if entry else None,
        failure=(entry.failure if entry else "") or None,
        uid=claim.uid,
        pod_uids=tuple(uid for _, uid in pods),
        manager=data.manager or (device.manager if device else ""),
        parameters=redact(_requested(claim, result) if data.config is None else data.config),
        prepared=redact(data.device),
        admin_access=result.admin_access,
    )


def _requested(claim: Claim, result: AllocationResult) -> JsonObject | None:
    """Merge the parameters of class and claim, for a device whose node has not reported those in effect."""
    try:
        return parameters.merge(claim.config, result.driver, result.request)
    except InvalidConfig:
        return None
