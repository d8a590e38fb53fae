"""Checks one claim's parameters for a plugin's command, which knows more about its devices than ``config check``."""

from __future__ import annotations

import functools
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from dragoman.cli import descriptors
from dragoman.cli.check import requests
from dragoman.cli.check.objects import opaque_configs
from dragoman.cli.check.parameters import ANY_DEVICE, Plugins, entry_errors
from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import covers
from dragoman.model.packages import package_note
from dragoman.model.spelling import near_miss
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import DeviceClass, DeviceSelector, ResourceClaim
from dragoman_allocator.objects.claims import ClaimConfig
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, ParameterFindings

_FaultKeys = Mapping[Fault, str]
"""Faults, each with the top-level parameter that it is about."""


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
        resolved = list(_requests(decoded, given, list(entries.values()), driver, plugins))
    except InvalidConfig as error:
        return ParameterFindings(errors=error.faults, warnings=warnings)
    checker = _Checker(claim=decoded, resolved=resolved, entries=entries, managers=managers, plugins=plugins)
    return ParameterFindings(errors=list(checker.errors), warnings=[*warnings, *checker.warnings()])


@dataclass(frozen=True, kw_only=True)
class _Checker:
    """Separates what a node is sure to refuse from what only the plugins installed here refuse.

    ``managers``: the types of the managers that could serve each request.
    """

    claim: ResourceClaim
    resolved: Sequence[requests.Request]
    entries: Mapping[str, OpaqueConfig]
    managers: Mapping[str, Collection[str]]
    plugins: Plugins

    @functools.cached_property
    def errors(self) -> _FaultKeys:
        """The faults for which a node will refuse the claim."""
        if self._has_open_alternatives():
            return {}  # only the chosen one counts
        if all(map(self._known_managers, self.resolved)):
            # A class's policy may name the parameters of managers that only the nodes have.
            faults = _without(self._local_faults, policy.KEYS)
        else:
            faults = self._common_faults()
        if _link_plugins_only_on_nodes(self.resolved, self.plugins):
            return _without(faults, [link_plugins.KEY])
        return faults

    def warnings(self) -> Iterator[Fault]:
        """Yield the managers' warnings, the faults that may not hold on a node, and what could not be checked."""
        if not self.claim.status.devices:  # from then on, the node reports them
            yield from (each for each in self._local_findings if isinstance(each, ConfigWarning))
        uncertain = list(_without(self._local_faults, self.errors.values()))
        if self.resolved and not self._local_faults:
            for entry in self.entries.values():
                uncertain += entry_errors(entry, self.plugins)
        for fault in uncertain:
            yield Fault(fault.path, f"{fault.message} (by the plugins installed here)")
        needed = {type_ for each in self.resolved for type_ in self.managers.get(each.name, ())}
        if missing := sorted(needed - self._installed):
            packages = "".join(package_note("deviceManager", each) for each in missing)
            yield Fault("", f"only common parameters are checked: {', '.join(missing)} is not installed here{packages}")

    @functools.cached_property
    def _local_faults(self) -> _FaultKeys:
        """The faults that a node with the plugins installed here would find."""
        return {fault: key for fault, key in self._local_findings.items() if not isinstance(fault, ConfigWarning)}

    @functools.cached_property
    def _local_findings(self) -> _FaultKeys:
        return self._faults([_narrowed(each, self._known_managers(each), self.plugins) for each in self.resolved])

    def _common_faults(self) -> _FaultKeys:
        """Return the faults in the common parameters, whose rules hold for every manager."""
        faults = self._faults([replace(each, kinds=[ANY_DEVICE]) for each in self.resolved])
        return {fault: key for fault, key in faults.items() if key in ANY_DEVICE.keys or not key}

    def _faults(self, resolved: Sequence[requests.Request]) -> _FaultKeys:
        return dict(requests.errors_by_key(resolved, self.entries, self.plugins, self.claim.metadata.namespace))

    def _known_managers(self, request: requests.Request) -> Collection[str]:
        """Return the request's managers, or none if one of them is not installed here."""
        types = self.managers.get(request.name, ())
        return types if self._installed.issuperset(types) else ()

    @property
    def _installed(self) -> set[str]:
        return {kind.type for kind in self.plugins.kinds}

    def _has_open_alternatives(self) -> bool:
        return self.claim.status.allocation is None and any("/" in each.name for each in self.resolved)


def _without(faults: _FaultKeys, keys: Collection[str]) -> _FaultKeys:
    return {fault: key for fault, key in faults.items() if key not in keys}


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
