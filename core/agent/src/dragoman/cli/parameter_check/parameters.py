"""Checks the parameters of classes and claims as the agent would, but without a device.

An *entry* is one item of their list ``config``. Each entry is checked alone, and then merged with the others that apply
to the same request. The device is not known, so the check tries the ``Kind`` of each *candidate*: the parameters and
rules of each manager that could serve the request. A candidate is ``missing`` if it is not installed on this machine.
The candidates are *open* if no selector names the manager.
"""

import re
from collections.abc import Iterator, Sequence

from dragoman.cli.parameter_check.candidates import ANY_DEVICE, Candidates, Plugins
from dragoman.model.claims import binding, policy, unenforced
from dragoman.model.claims.claim import OpaqueConfig
from dragoman.model.claims.parameters import COMMON_KEYS, Kind, effective, key_of, merge
from dragoman.model.spelling import near_miss
from dragoman_allocator.objects.claims import ClaimConfig
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject, UnreachableGateway, rules, values
from dragoman_kit import link_names
from dragoman_kit.json_access import list_at
from dragoman_kit.schema import MISSING_KEY, close_keys, unknown_key


def opaque_configs(configs: Sequence[ClaimConfig] | None, source: str) -> Iterator[tuple[str, OpaqueConfig]]:
    """Yield (path of the parameters, entry) for each entry that has parameters.

    ``source`` is Kubernetes' word for their origin, ``FromClass`` or ``FromClaim``, or "" where that does not matter.
    """
    for index, entry in enumerate(configs or ()):
        opaque = entry.opaque
        if opaque is not None and isinstance(opaque.parameters, dict):
            named = tuple(entry.requests or ())
            config = OpaqueConfig(source=source, driver=opaque.driver, parameters=opaque.parameters, requests=named)
            yield f"config[{index}].opaque.parameters", config


def entry_errors(config: OpaqueConfig, candidates: Candidates, plugins: Plugins) -> list[Fault]:
    """Check one entry: a key is wrong if none of the candidates that take it accepts its value."""
    request = next(iter(config.requests), "")
    by_kind = {kind: _errors_alone(config, request, kind, plugins) for kind in candidates.kinds}
    accepted_keys: set[str] = set()
    for kind, faults in by_kind.items():
        accepted_keys |= kind.keys - {key_of(fault) for fault in faults}

    refused = [fault for faults in by_kind.values() for fault in faults if key_of(fault) not in accepted_keys]
    certain = [_as_unknown(fault, candidates, plugins) for fault in refused if candidates.can_judge(fault)]
    if config.source == "FromClass":
        locked_plugins = [plugin.type for plugin in plugins.links if plugin.locked]
        empty = list(binding.empty_values(config.parameters, candidates.kinds, locked_plugins))
        # A null of the wrong type is reported once, with the more useful message.
        certain = [*(fault for fault in certain if fault.path not in {each.path for each in empty}), *empty]
    if certain:
        return list(dict.fromkeys(certain))  # several kinds may report the same error
    return list(_unknown_providers(config, plugins))


def unchecked_keys(config: OpaqueConfig, candidates: Candidates) -> list[str]:
    """Return the keys of an entry that only a missing manager could judge."""
    return sorted(config.parameters.keys() - ANY_DEVICE.keys) if candidates.missing else []


def entry_warnings(config: OpaqueConfig, plugins: Plugins) -> Iterator[Fault]:
    """Yield a warning for each name in a valid entry that cannot exist, or that is probably a mistake."""
    for type_, source in (config.parameters.get("addressFrom") or {}).items():
        provider = plugins.providers.get(type_)
        check = provider.check_source if provider else None
        message = check(source) if check and isinstance(source, str) else None
        if message:
            yield ConfigWarning(f"addressFrom.{type_}", message)

    written = str(config.parameters.get("podIfName"))
    if re.search("[{}]", written.replace(link_names.NUMBER, "")):
        yield ConfigWarning("podIfName", f"only {link_names.NUMBER} stands for a number; {written!r} keeps its braces")

    for name in (config.parameters.get("ethtool") or {}).get("features") or ():
        meant = name.strip().lower()
        if name != meant:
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
    """Merge the entries of one request, and check the result as the agent does when it prepares a device.

    Only the ``kinds`` that know the most of the keys are tried. The result is that of the kind with the fewest errors.

    ``others`` are the kinds that the claim's other devices may have. ``class_known`` is False if ``configs`` may lack
    entries, such as those of a class that is not in the input.
    """
    driver = configs[0].driver
    merged = merge(configs, driver, request)

    # ``effective`` is the agent's own merging and validation. If that passes, the manager's own check runs.
    verdicts: list[Sequence[Fault]] = []
    for kind in best_kinds(kinds, merged):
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
            if manager and manager.check_parameters:
                verdicts.append(list(manager.check_parameters(parameters)))
            else:
                verdicts.append([])
        except InvalidConfig as error:
            verdicts.append([fault for fault in error.faults if class_known or not _may_be_set_elsewhere(fault)])

    return [*min(verdicts, key=_count_errors), *_broadcast_addresses(merged)]


def best_kinds(kinds: Sequence[Kind], parameters: JsonObject) -> list[Kind]:
    """Return the kinds that take the most of these parameters."""
    most_known = max(len(parameters.keys() & kind.keys) for kind in kinds)
    return [kind for kind in kinds if len(parameters.keys() & kind.keys) == most_known]


def _broadcast_addresses(parameters: JsonObject) -> Iterator[Fault]:
    for index, address in enumerate(list_at(parameters, "addresses")):
        if message := rules.not_broadcast(str(values.INTERFACE_ADDRESS.normalise(address))):
            yield ConfigWarning(f"addresses[{index}]", f"{message}; choose another")


def _count_errors(faults: Sequence[Fault]) -> int:
    return len([fault for fault in faults if not isinstance(fault, ConfigWarning)])


def class_warnings(configs: Sequence[OpaqueConfig], candidates: Candidates, plugins: Plugins) -> list[Fault]:
    """Return the managers' warnings about the valid entries of a class, and those for keys that devices do not take."""
    if not configs or candidates.missing:
        return []
    faults = request_errors(configs, "", candidates.kinds, plugins.kinds, plugins, class_known=False, namespace=None)
    messages = [str(fault) for fault in faults if isinstance(fault, ConfigWarning)]

    # For a class this is only a warning. It is an error in the check of a claim that gets such a device.
    untaken = {key for config in configs for key in config.parameters} - _keys(candidates) - policy.KEYS
    types = " or ".join(kind.type for kind in candidates.kinds)
    messages += [f"{key}: does not apply to a {types} device" for key in sorted(untaken)]
    if unenforced.VLAN not in untaken and not candidates.is_open:
        messages += _untagged_kinds(configs, candidates)
    return [ConfigWarning("config", message) for message in messages]


def _untagged_kinds(configs: Sequence[OpaqueConfig], candidates: Candidates) -> Iterator[str]:
    """Yield a message for each kind of device that a class selects, and that cannot be in the class's VLAN."""
    for kind in candidates.kinds:
        device = unenforced.RequestedDevice(request="", device_class="", kinds=[kind], configs=configs)
        if not kind.request_lists:  # a bond's VLAN depends on its members, which only the claim names
            yield from map(str, unenforced.vlan_errors(device, ()))


def _keys(candidates: Candidates) -> set[str]:
    return {key for kind in candidates.kinds for key in kind.keys}


def _errors_alone(config: OpaqueConfig, request: str, kind: Kind, plugins: Plugins) -> Sequence[Fault]:
    """Return an entry's errors for one kind of device, without those that other entries could remove."""
    try:
        effective([config], config.driver, request, kind, plugins.kinds, class_known=False, installed=plugins.links)
    except InvalidConfig as error:
        # The class may add addresses in whose subnet a claim's gateway is. The check of the request sees both.
        of_class = config.source == "FromClass"
        faults = [fault for fault in error.faults if not _may_be_set_elsewhere(fault)]
        return [fault for fault in faults if of_class or not isinstance(fault, UnreachableGateway)]
    return []


def _may_be_set_elsewhere(fault: Fault) -> bool:
    """Return whether the error is a missing key that another entry may supply.

    A key inside a list does not count, because entries replace lists whole instead of merging them.
    """
    return fault.message == MISSING_KEY and "[" not in fault.path


def _as_unknown(fault: Fault, candidates: Candidates, plugins: Plugins) -> Fault:
    """Reword the error for a key that no candidate takes. Any other error is returned as it is.

    The new text is the same for all candidates, so that it is reported once.
    """
    key, known = fault.path, _keys(candidates)
    is_top_level_key = bool(key) and key == key_of(fault)
    if not is_top_level_key or key in known | COMMON_KEYS | policy.KEYS:
        return fault
    if not candidates.is_open or near_miss(key, known):
        return Fault(key, unknown_key(key, sorted(known)))

    # The key may be a misspelling of a parameter of a plugin that only the nodes have.
    if meant := near_miss(key, {declared for keys in plugins.elsewhere.values() for declared in keys}):
        return Fault(key, unknown_key(key, [meant]))

    # Suggest only common parameters. A key that is vaguely like that of a manager which may never be selected would be
    # a misleading suggestion.
    close = close_keys(key, known & ANY_DEVICE.keys)
    hint = f"did you mean {' or '.join(close)}? If" if close else "if"
    advice = "it belongs to a manager that is not installed here, install that, or select it by deviceManager"
    return Fault(key, f"is not a known key; {hint} {advice}")


def _unknown_providers(config: OpaqueConfig, plugins: Plugins) -> Iterator[Fault]:
    providers = sorted(plugins.providers)
    for name in config.parameters.get("addressFrom") or ():
        if providers and name not in providers and not plugins.may_be_elsewhere(name, providers):
            yield Fault(f"addressFrom.{name}", f"is not an installed address provider: use {' or '.join(providers)}")
