"""Checks one claim's parameters on behalf of a plugin's command, such as ``dragoman explain``.

Such a command may know which managers serve each request, which ``config check`` has to guess. The nodes may have
other plugins than this machine, so only what every node would refuse is an error. The rest are warnings.

An *entry* is one item of the list ``config`` of a class or claim. A request's *candidates* are the managers that could
serve it. They are *open* if nothing names the manager, and ``missing`` if they are not installed on this machine.
"""

import functools
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from dragoman.cli import descriptors
from dragoman.cli.parameter_check import requests
from dragoman.cli.parameter_check.candidates import ANY_DEVICE, Candidates, Plugins
from dragoman.cli.parameter_check.parameters import entry_errors, opaque_configs
from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import covers
from dragoman.model.spelling import near_miss
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import DeviceClass, DeviceSelector, ResourceClaim
from dragoman_allocator.objects.claims import ClaimConfig
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, ParameterFindings


def check(
    claim: JsonObject,
    classes: Sequence[JsonObject],
    *,
    driver: str,
    managers: Mapping[str, Collection[str]],
    drivers: Collection[str] = (),
) -> ParameterFindings:
    """Check a claim's parameters with the installed plugins. This implements ``CheckParameters``.

    ``managers`` has the types of the managers that serve each request, by its name, as far as the caller knows them.
    """
    plugins = _plugins()
    decoded_claim = decode(ResourceClaim, claim)
    decoded_classes = [decode(DeviceClass, body) for body in classes]
    all_entries = dict(opaque_configs(decoded_claim.spec.devices.config, "FromClaim"))
    entries = {path: entry for path, entry in all_entries.items() if entry.driver == driver}
    misspelt = list(_misspelt(decoded_claim, all_entries, decoded_classes, driver, drivers))
    warnings = [fault for fault in misspelt if isinstance(fault, ConfigWarning)]
    errors = [fault for fault in misspelt if not isinstance(fault, ConfigWarning)]

    try:
        resolved = list(_requests(decoded_claim, decoded_classes, list(entries.values()), driver, plugins))
    except InvalidConfig as error:
        return ParameterFindings(errors=[*errors, *error.faults], warnings=warnings)
    for index, request in enumerate(resolved):
        if types := managers.get(request.name):
            resolved[index] = replace(request, candidates=plugins.named(types))

    findings = _findings(decoded_claim, resolved, entries, plugins)
    return ParameterFindings(errors=[*errors, *findings.errors], warnings=[*warnings, *findings.warnings])


def _findings(
    claim: ResourceClaim, resolved: Sequence[requests.Request], entries: Mapping[str, OpaqueConfig], plugins: Plugins
) -> ParameterFindings:
    """Separate what a node is sure to refuse from what only the plugins installed here refuse."""
    candidates = Candidates.union([request.candidates for request in resolved])
    errors: list[Fault] = []
    uncertain: list[Fault] = []
    warnings: list[Fault] = []
    key_of_fault = dict(requests.errors_by_key(resolved, entries, plugins, claim.metadata.namespace))
    for fault, key in key_of_fault.items():
        if isinstance(fault, ConfigWarning):
            if not claim.status.devices:  # once a node has written the claim's status, it reports the warnings itself
                warnings.append(fault)
        elif _is_certain(key, claim, resolved, plugins):
            errors.append(fault)
        else:
            uncertain.append(fault)

    # If the merged parameters pass, also check each entry alone.
    if resolved and not errors and not uncertain:
        uncertain = [fault for entry in entries.values() for fault in entry_errors(entry, candidates, plugins)]
    warnings += [Fault(fault.path, f"{fault.message} (by the plugins installed here)") for fault in uncertain]
    if candidates.missing:
        warnings.append(Fault("", f"parameters beyond the common ones are not checked: {candidates.why_unchecked}"))
    return ParameterFindings(errors=errors, warnings=warnings)


def _is_certain(key: str, claim: ResourceClaim, resolved: Sequence[requests.Request], plugins: Plugins) -> bool:
    """Return whether a fault in this top-level parameter holds on any node."""
    if claim.status.allocation is None and any("/" in request.name for request in resolved):
        return False  # the claim has subrequests ("request/subrequest"), and the scheduler may choose one without fault
    if key == link_plugins.KEY:
        return not _link_plugins_only_on_nodes(resolved, plugins)
    if any(request.candidates.is_open for request in resolved):
        # The manager may be one that only the nodes have, so only the parameters common to all managers are certain.
        return not key or key in ANY_DEVICE.keys
    return key not in policy.KEYS  # a class's policy may name the parameters of managers that only the nodes have


@functools.cache
def _plugins() -> Plugins:
    return Plugins.of(descriptors.find(), ())


def _link_plugins_only_on_nodes(resolved: Sequence[requests.Request], plugins: Plugins) -> bool:
    """Return whether the requests name a link plugin that is not installed here, which the nodes may have."""
    named = {name for request in resolved for name in link_plugins.named(request.values)}
    installed = {plugin.type for plugin in plugins.links}
    return bool(named - installed)


def _requests(
    claim: ResourceClaim,
    device_classes: Sequence[DeviceClass],
    own: Sequence[OpaqueConfig],
    driver: str,
    plugins: Plugins,
) -> Iterator[requests.Request]:
    """Yield the claim's requests for the driver, each with its merged parameters. ``own`` are the claim's entries.

    If the claim is allocated, only the requests that the scheduler has chosen count. Their classes' parameters then
    come from the copy in the allocation, which is what the node uses.
    """
    classes = {}
    for device_class in device_classes:
        spec = device_class.spec
        classes[device_class.metadata.name] = requests.Class(spec.selectors or (), _of_class(spec.config, driver))

    devices = requests.without_joined(claim.spec.devices, device_classes)
    allocation = claim.status.allocation
    if allocation is None:
        yield from requests.resolve(devices, own, classes, driver, plugins)
        return

    copies = [config for config in allocation.devices.config or () if config.source == "FromClass"]
    copied = _of_class([ClaimConfig(requests=config.requests, opaque=config.opaque) for config in copies], driver)
    chosen = {result.request for result in allocation.devices.results or () if result.driver == driver}
    # Each chosen request is resolved with a class of its own, which has the copied entries for that request. The added
    # selector makes ``resolve`` count the request as the driver's, as the allocation shows it to be.
    driver_selector = decode(DeviceSelector, {"cel": {"expression": f'device.driver == "{driver}"'}})
    for _, name, part in requests.parts(devices):
        if name not in chosen:
            continue
        class_name = part.device_class_name
        selectors = classes[class_name].selectors if class_name in classes else ()
        class_entries = [entry for entry in copied if covers(entry, name)]
        as_allocated = requests.Class([*selectors, driver_selector], class_entries)
        resolved = requests.resolve(devices, own, {class_name: as_allocated}, driver, plugins)
        yield from (request for request in resolved if request.name == name)


def _of_class(configs: Sequence[ClaimConfig] | None, driver: str) -> list[OpaqueConfig]:
    return [entry for _, entry in opaque_configs(configs, "FromClass") if entry.driver == driver]


def _misspelt(
    claim: ResourceClaim,
    own: Mapping[str, OpaqueConfig],
    classes: Sequence[DeviceClass],
    driver: str,
    drivers: Collection[str],
) -> Iterator[Fault]:
    """Yield a fault for each entry, of the claim or its classes, whose driver is a near miss of ours.

    It is an error if the node is sure to refuse it, which depends on the allocation and on the cluster's ``drivers``.
    """
    entries = dict(own)
    for device_class in classes:
        for path, entry in opaque_configs(device_class.spec.config, ""):
            entries[f"class {device_class.metadata.name}: {path}"] = entry

    allocated = claim.status.allocation.devices if claim.status.allocation else None
    results = (allocated.results if allocated else None) or ()
    copies = [
        ClaimConfig(requests=each.requests, opaque=each.opaque) for each in (allocated and allocated.config) or ()
    ]
    in_force = [*own.values(), *(entry for _, entry in opaque_configs(copies, ""))]
    our_requests = [result.request for result in results if result.driver == driver]
    refused = {entry.driver for entry in in_force if any(covers(entry, request) for request in our_requests)}

    real = {driver, *drivers, *(result.driver for result in results)}
    for path, entry in entries.items():
        if entry.driver not in real and near_miss(entry.driver, [driver]):
            finding = Fault if drivers and entry.driver in refused else ConfigWarning
            yield finding(f"{path.removesuffix('.parameters')}.driver", f"is {entry.driver}; did you mean {driver}?")
