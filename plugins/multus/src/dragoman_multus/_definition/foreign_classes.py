"""Finds the DeviceClasses that select a definition's devices, which refuse their claims.

It needs a cluster's objects: the ConfigFragments say which entries belong to definitions, and the ResourceSlices have
the devices of those entries.
"""

import contextlib
import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from dragoman_allocator.cel import CompileError, Environment, EvaluationError
from dragoman_allocator.decode import decode
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Device
from dragoman_hookspecs import ConfigWarning, Fault, JsonObject
from dragoman_kit import entries
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.commands import kinds
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.networks import DefinitionEntry
from dragoman_kit.wording import some

KINDS: Final = kinds.pattern(
    kinds.RESOURCE_CLAIMS, kinds.CLAIM_TEMPLATES, kinds.DEVICE_CLASSES, kinds.RESOURCE_SLICES, kinds.CONFIG_FRAGMENTS
)
"""Selects the documents that ``check`` needs, in YAML or JSON."""


class _Published(NamedTuple):
    """A published device of a definition."""

    driver: str
    device: Device
    entry: DefinitionEntry


def check(bodies: Sequence[JsonObject]) -> list[list[Fault]]:
    """Return the faults of each document. A class has an error if a claim can get such a device, or else a warning."""
    by_kind: dict[str, list[JsonObject]] = defaultdict(list)
    for body in bodies:
        by_kind[text_at(body, "kind")].append(body)
    devices = list(_devices(by_kind["ResourceSlice"], _definition_entries(by_kind["ConfigFragment"])))
    if not devices:
        return [[] for _ in bodies]

    environment = Environment()
    requests = _request_selectors([*by_kind["ResourceClaim"], *by_kind["ResourceClaimTemplate"]])
    return [
        list(_class_faults(body, devices, requests, environment)) if body.get("kind") == "DeviceClass" else []
        for body in bodies
    ]


def _class_faults(
    body: JsonObject, devices: Sequence[_Published], requests: dict[str, set[tuple[str, ...]]], environment: Environment
) -> Iterator[Fault]:
    name = text_at(body, "metadata", "name")
    refusing = [
        published
        for published in devices
        if not published.entry.serves(name, _report_as(body, published.driver))
        and _selects(environment, _expressions(object_at(body, "spec")), published)
    ]
    if not refusing:
        return

    networks = some(sorted({network for published in refusing for network in published.entry.definitions}))
    message = (
        f"also select the devices of the Multus definition {networks}, which refuse this class's claims, so a new pod "
        "that gets one waits; select the class's own devices by pool or entry"
    )
    is_requested = any(
        _selects(environment, expressions, published) for expressions in requests[name] for published in refusing
    )
    yield (Fault if is_requested else ConfigWarning)("spec.selectors", message)


def _definition_entries(fragments: Sequence[JsonObject]) -> dict[str, DefinitionEntry]:
    """Return the entries that only definitions have, by name."""
    sources: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for body in fragments:
        source = text_at(body, "metadata", "name"), FragmentAnnotations(body).definition
        sections = object_at(body, "spec", "spec", "deviceManagerConfigs")
        for manager in sections:
            for key in object_at(sections, manager):
                for item in objects_at(sections, manager, key):
                    sources[text_at(item, "name")].append(source)
    found = {name: DefinitionEntry.of(of_name) for name, of_name in sources.items() if name}
    return {name: entry for name, entry in found.items() if entry and entry.definitions}


def _devices(slices: Sequence[JsonObject], by_name: dict[str, DefinitionEntry]) -> Iterator[_Published]:
    """Yield the devices of these entries. Those with equal attributes, as on most nodes, are yielded once."""
    seen = set()
    for body in slices:
        driver = text_at(body, "spec", "driver")
        for device in objects_at(body, "spec", "devices"):
            if not (entry := by_name.get(text_at(device, "attributes", entries.ATTRIBUTE, "string"))):
                continue
            key = driver, json.dumps(device["attributes"], sort_keys=True)
            if key not in seen:
                seen.add(key)
                with contextlib.suppress(InvalidInput):  # the check of slices reports it
                    yield _Published(driver, decode(Device, device), entry)


def _request_selectors(claims: Sequence[JsonObject]) -> dict[str, set[tuple[str, ...]]]:
    """Return the selectors of the requests in claims and templates, by class. Admin access is never refused."""
    selectors: dict[str, set[tuple[str, ...]]] = defaultdict(set)
    for body in claims:
        spec = object_at(body, "spec", "spec") or object_at(body, "spec")
        for request in objects_at(spec, "devices", "requests"):
            for choice in objects_at(request, "firstAvailable") or [object_at(request, "exactly") or request]:
                if not choice.get("adminAccess"):
                    selectors[text_at(choice, "deviceClassName")].add(_expressions(choice))
    return selectors


def _report_as(device_class: JsonObject, driver: str) -> str:
    """Return the class's parameter ``reportAs.name``, or "". A later entry overrides an earlier one."""
    configs = (object_at(entry, "opaque") for entry in objects_at(device_class, "spec", "config"))
    names = (text_at(config, "parameters", "reportAs", "name") for config in configs if config.get("driver") == driver)
    return ["", *filter(None, names)][-1]


def _expressions(holder: JsonObject) -> tuple[str, ...]:
    return tuple(text_at(selector, "cel", "expression") for selector in objects_at(holder, "selectors"))


def _selects(environment: Environment, expressions: Sequence[str], published: _Published) -> bool:
    try:
        return all(environment.compile(text).evaluate(published.driver, published.device) for text in expressions)
    except CompileError, EvaluationError:
        return False  # the scheduler allocates nothing through a selector that fails
