"""Checks one claim's parameters for a plugin's command, which knows more about its devices than ``config check``."""

from __future__ import annotations

import functools
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from dragoman.builtin.check import requests
from dragoman.builtin.check.objects import opaque_configs
from dragoman.builtin.check.parameters import ANY_DEVICE, Plugins, entry_errors
from dragoman.cli import descriptors
from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import covers
from dragoman.model.spelling import near_miss
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import DeviceClass, DeviceSelector, ResourceClaim
from dragoman_allocator.objects.claims import ClaimConfig
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, ParameterFindings


def check(
    claim: JsonObject,
    classes: Sequence[JsonObject],
    *,
    driver: str,
    managers: Mapping[str, Collection[str]],
) -> ParameterFindings:
    """Implements ``CheckParameters`` with the installed plugins."""
    plugins = _plugins()
    decoded, given = decode(ResourceClaim, claim), [decode(DeviceClass, each) for each in classes]
    own = dict(opaque_configs(decoded.spec.devices.config, "FromClaim"))
    entries = {path: each for path, each in own.items() if each.driver == driver}
    warnings = list(_misspelt(decoded, own, given, driver))
    try:
        found = list(_requests(decoded, given, list(entries.values()), driver, plugins))
    except InvalidConfig as error:
        return ParameterFindings(errors=error.faults, warnings=warnings)
    installed = {kind.type for kind in plugins.kinds}
    known = {name: types for name, types in managers.items() if types and installed.issuperset(types)}
    narrowed = [_narrowed(each, known.get(each.name, ()), plugins) for each in found]
    namespace = decoded.metadata.namespace
    likely = dict(requests.errors_by_key(narrowed, entries, plugins, namespace))
    unknown = [each.name for each in found if each.name not in known]
    if decoded.status.allocation is None and any("/" in each.name for each in found):
        certain = {}  # only the chosen alternative counts
    elif unknown:
        # Whichever manager it is, the rules of the common parameters hold.
        common = requests.errors_by_key(
            [replace(each, kinds=[ANY_DEVICE]) for each in found], entries, plugins, namespace
        )
        certain = {fault: key for fault, key in common if key in ANY_DEVICE.keys or not key}
    else:
        # A class's policy may name the parameters of managers that only the nodes have.
        certain = {fault: key for fault, key in likely.items() if key not in policy.KEYS}
    if _link_plugins_only_on_nodes(found, plugins):
        certain = {fault: key for fault, key in certain.items() if key != link_plugins.KEY}
    doubts = [fault for fault, key in likely.items() if key not in certain.values()]
    if not likely:
        doubts += (fault for each in entries.values() if found for fault in entry_errors(each, plugins))
    warnings += [Fault(each.path, f"{each.message} (by the plugins installed here)") for each in doubts]
    if missing := sorted({each for name in unknown for each in managers.get(name, ())} - installed):
        warnings.append(Fault("", f"only common parameters are checked: {', '.join(missing)} is not installed here"))
    return ParameterFindings(errors=list(certain), warnings=warnings)


@functools.cache
def _plugins() -> Plugins:
    return Plugins.of(descriptors.installed(), ())


def _link_plugins_only_on_nodes(found: Sequence[requests.Request], plugins: Plugins) -> bool:
    """Whether the requests name a link plugin that is not installed here, which the nodes may have."""
    return bool({name for each in found for name in link_plugins.named(each.values)} - {e.type for e in plugins.links})


def _narrowed(request: requests.Request, types: Collection[str], plugins: Plugins) -> requests.Request:
    """Keep the kinds of these managers, and among them those that the selectors allow."""
    kinds = [kind for kind in plugins.kinds if kind.type in types]
    return replace(request, kinds=[kind for kind in request.kinds if kind in kinds] or kinds or request.kinds)


def _requests(
    claim: ResourceClaim, given: Sequence[DeviceClass], own: Sequence[OpaqueConfig], driver: str, plugins: Plugins
) -> Iterator[requests.Request]:
    """Yield the driver's requests. An allocation has the chosen ones, and a copy of their classes' parameters."""
    classes = {
        each.metadata.name: requests.Class(each.spec.selectors or (), _of_class(each.spec.config, driver))
        for each in given
    }
    if (allocation := claim.status.allocation) is None:
        yield from requests.resolve(claim.spec.devices, own, classes, driver, plugins)
        return
    copies = [each for each in allocation.devices.config or () if each.source == "FromClass"]
    copied = _of_class([ClaimConfig(requests=each.requests, opaque=each.opaque) for each in copies], driver)
    chosen = {each.request for each in allocation.devices.results or () if each.driver == driver}
    ours = decode(DeviceSelector, {"cel": {"expression": f'device.driver == "{driver}"'}})
    for _, name, part in requests.parts(claim.spec.devices):
        if name in chosen:
            selectors = classes.get(part.device_class_name, requests.Class((), ())).selectors
            then = requests.Class([*selectors, ours], [each for each in copied if covers(each, name)])
            found = requests.resolve(claim.spec.devices, own, {part.device_class_name: then}, driver, plugins)
            yield from (each for each in found if each.name == name)


def _of_class(configs: Sequence[ClaimConfig] | None, driver: str) -> list[OpaqueConfig]:
    return [each for _, each in opaque_configs(configs, "FromClass") if each.driver == driver]


def _misspelt(
    claim: ResourceClaim, own: Mapping[str, OpaqueConfig], classes: Sequence[DeviceClass], driver: str
) -> Iterator[Fault]:
    entries = dict(own)
    for each in classes:
        entries |= {f"class {each.metadata.name}: {path}": one for path, one in opaque_configs(each.spec.config, "")}
    results = claim.status.allocation.devices.results if claim.status.allocation else None
    used = {driver, *(each.driver for each in results or ())}
    for path, entry in entries.items():
        if entry.driver not in used and near_miss(entry.driver, [driver]):
            text = f"is {entry.driver}, so these parameters are ignored; did you mean {driver}?"
            yield Fault(f"{path.removesuffix('.parameters')}.driver", text)
