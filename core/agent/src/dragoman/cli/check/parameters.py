"""Checks opaque parameters without a device: one entry alone, and all that reach one request."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from dragoman.model.claims import policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import COMMON_KEYS, Kind, effective, key_of, merge
from dragoman_hookspecs import (
    AddressProvider,
    ConfigWarning,
    Descriptor,
    DeviceManager,
    Fault,
    InvalidConfig,
    JsonObject,
    LinkPlugin,
    UnreachableGateway,
    link_names,
)
from dragoman_kit.schema import unknown_key

ANY_DEVICE: Final = Kind.of("network", COMMON_KEYS, None, in_place=False)
_EQUALITY: Final = re.compile(r"""device(\.driver|\.attributes\[[^]]*\]\.\w+)\s*==\s*["']([^"']*)["']""")


@dataclass(frozen=True, slots=True)
class Plugins:
    """The installed plugins that parameters can name or belong to, and the pools in the given settings."""

    managers: Mapping[str, DeviceManager]
    kinds: Sequence[Kind]
    providers: Mapping[str, AddressProvider]
    pools: Sequence[JsonObject]
    links: Sequence[LinkPlugin] = ()

    @classmethod
    def of(cls, installed: Sequence[Descriptor], pools: Sequence[JsonObject]) -> Plugins:
        """Collect them from descriptors and from the ``pools`` of valid settings."""
        managers = {each.type: each for each in installed if isinstance(each, DeviceManager)}
        providers = {each.type: each for each in installed if isinstance(each, AddressProvider)}
        kinds = [
            Kind.of(each.type, each.applies, each.parameters, in_place=each.in_place) for each in managers.values()
        ]
        links = [each for each in installed if isinstance(each, LinkPlugin)]
        return cls(managers, kinds or [ANY_DEVICE], providers, pools, links)

    def selected(self, required: Mapping[str, str]) -> Sequence[Kind]:
        """Return the kinds of devices that can have these attribute values; all kinds if that is open."""
        filters = [each.get("filter") or {} for each in self.pools if each["name"] == required.get("pool")]
        lists = [each.get("deviceManagers") or () for each in filters]
        types = {name for names in lists for name in names} if all(lists) else set()
        types = {required["deviceManager"]} if "deviceManager" in required else types
        return [kind for kind in self.kinds if kind.type in types] or self.kinds


def required_values(expressions: Sequence[str]) -> dict[str, str]:
    """Return the attribute values that CEL selectors require with ``==`` and ``&&``; the driver is under ``""``."""
    terms = [term for each in expressions if not re.search(r"\|\||\?|!\s*\(", each) for term in each.split("&&")]
    found = filter(None, (_EQUALITY.fullmatch(term.strip("() \n\t")) for term in terms))
    return {each[1].partition("].")[2]: each[2] for each in found}


def entry_errors(config: OpaqueConfig, plugins: Plugins) -> list[Fault]:
    """Check one entry: a key is wrong if no kind of device that takes it accepts its value."""
    kinds, request = plugins.kinds, next(iter(config.requests), "")
    known = frozenset[str]().union(*(kind.keys for kind in kinds))
    by_kind = [(kind, _errors_alone(config, request, kind, plugins)) for kind in kinds]
    faults = [
        fault
        for fault in dict.fromkeys(_as_unknown(fault, known) for _, faults in by_kind for fault in faults)
        if all(key_of(fault) in map(key_of, faults) for kind, faults in by_kind if key_of(fault) in kind.keys)
    ]
    return faults or list(_unknown_providers(config, sorted(plugins.providers)))


def entry_warnings(config: OpaqueConfig, plugins: Plugins) -> Iterator[Fault]:
    """Yield a warning for each name in a valid entry that nothing can have, or that is hardly meant."""
    for type_, source in (config.parameters.get("addressFrom") or {}).items():
        check = provider.check_source if (provider := plugins.providers.get(type_)) else None
        if check and isinstance(source, str) and (message := check(source)):
            yield ConfigWarning(f"addressFrom.{type_}", message)
    written = str(config.parameters.get("podIfName"))
    if re.search("[{}]", written.replace(link_names.NUMBER, "")):
        yield ConfigWarning("podIfName", f"only {link_names.NUMBER} stands for a number; {written!r} keeps its braces")
    for name in (config.parameters.get("ethtool") or {}).get("features") or ():
        if name != (meant := name.strip().lower()):
            yield ConfigWarning("ethtool.features", f"no link has a feature {name!r}; did you mean {meant}?")


def request_errors(
    configs: Sequence[OpaqueConfig],
    request: str,
    kinds: Sequence[Kind],
    others: Sequence[Kind],
    plugins: Plugins,
    *,
    class_known: bool,
    namespace: str | None,
) -> Sequence[Fault]:
    """Check merged entries as prepare does. They pass if one of the ``kinds`` that take most of their keys accepts.

    ``others`` are the kinds that the claim's other devices may have.
    """
    driver = configs[0].driver
    keys = merge(configs, driver, request).keys()
    most = max(len(keys & kind.keys) for kind in kinds)
    verdicts: list[Sequence[Fault]] = []
    for kind in (each for each in kinds if len(keys & each.keys) == most):
        manager = plugins.managers.get(kind.type)
        try:
            _, parameters = effective(
                configs,
                driver,
                request,
                kind,
                others,
                class_known=class_known,
                installed=(*plugins.kinds, *plugins.links),
                namespace=namespace,
            )
            verdicts.append(list(manager.check_parameters(parameters)) if manager and manager.check_parameters else [])
        except InvalidConfig as error:
            verdicts.append(error.faults)
    return min(verdicts, key=lambda faults: sum(not isinstance(each, ConfigWarning) for each in faults))


def class_warnings(configs: Sequence[OpaqueConfig], expressions: Sequence[str], plugins: Plugins) -> list[Fault]:
    """Return the managers' warnings about the valid entries of a class with these selectors."""
    if not configs:
        return []
    kinds = plugins.selected(required_values(expressions))
    faults = request_errors(configs, "", kinds, plugins.kinds, plugins, class_known=False, namespace=None)
    return [ConfigWarning("config", str(each)) for each in faults if isinstance(each, ConfigWarning)]


def _errors_alone(config: OpaqueConfig, request: str, kind: Kind, plugins: Plugins) -> Sequence[Fault]:
    try:
        effective([config], config.driver, request, kind, plugins.kinds, class_known=False, installed=plugins.links)
    except InvalidConfig as error:
        # The class may add addresses in whose subnet a claim's gateway is. The check of the request sees both.
        of_class = config.source == "FromClass"
        return [each for each in error.faults if of_class or not isinstance(each, UnreachableGateway)]
    return []


def _as_unknown(fault: Fault, known: frozenset[str]) -> Fault:
    """Word the error for a key that no kind takes alike for every kind, so that it is reported once."""
    if not fault.path or fault.path != key_of(fault) or fault.path in known | COMMON_KEYS | policy.KEYS:
        return fault
    return Fault(fault.path, unknown_key(fault.path, sorted(known)))


def _unknown_providers(config: OpaqueConfig, providers: Sequence[str]) -> Iterator[Fault]:
    for name in config.parameters.get("addressFrom") or ():
        if providers and name not in providers:
            yield Fault(f"addressFrom.{name}", f"is not an installed address provider: use {' or '.join(providers)}")
