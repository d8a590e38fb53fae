"""Computes a device's effective parameters from the opaque config entries of its DeviceClass and its claim.

The entries are merged, normalised, checked against the class's rules (see ``policy``), and decoded. ``effective`` does
all of that. Which keys a device takes depends on its manager, and is described by a ``Kind``.

The *common* parameters are the fields of ``Parameters``, of which each manager declares the ones that apply to it.
A manager's *own* parameters are those that it adds. ``of_class`` and ``of_claim`` are the entries from each source.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace

from dragoman.model.claims import link_plugins, policy
from dragoman.model.claims.claim import OpaqueConfig
from dragoman_hookspecs import (
    DeviceManager,
    Fault,
    InvalidConfig,
    JsonObject,
    LinkPlugin,
    Parameters,
    merge_parameters,
    select_parameters,
)
from dragoman_hookspecs.descriptors import Schema
from dragoman_kit import schema
from dragoman_kit.parameter_rules import check_parameters, check_values
from dragoman_kit.schema import close_keys

COMMON_KEYS = frozenset(schema.keys(Parameters)) - {"own"}
"""The JSON names of the common parameters. The field ``own`` only holds a manager's own parameters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Kind:
    """The parameters that one manager's devices take."""

    type: str
    """The manager's type."""
    applies: frozenset[str]
    """The JSON names of the common parameters that apply."""
    own: Schema | None = None
    """The class of the parameters that the manager adds."""
    request_lists: tuple[str, ...] = ()
    """The parameters that list other requests of the claim, such as a bond's members."""

    @classmethod
    def of(
        cls, type_: str, applies: Collection[str], own: Schema | None, *, in_place: bool, lists: Sequence[str] = ()
    ) -> Kind:
        """Return the kind of a manager's devices.

        They also take ``linkPlugins``, unless the manager puts no link into pods (``in_place``), or has a parameter
        of its own with that name.
        """
        has_own_of_that_name = own is not None and link_plugins.KEY in schema.keys(own)
        if not in_place and not has_own_of_that_name:
            applies = {*applies, link_plugins.KEY}
        # A plugin may have passed a set or a list, and a kind must be hashable.
        return cls(type=type_, applies=frozenset(applies), own=own, request_lists=tuple(lists))

    @classmethod
    def of_manager(cls, manager: DeviceManager) -> Kind:
        """Return the kind that a descriptor declares."""
        in_place, lists = manager.in_place, manager.request_lists
        return cls.of(manager.type, manager.applies, manager.parameters, in_place=in_place, lists=lists)

    @property
    def keys(self) -> frozenset[str]:
        """All JSON names that this kind takes."""
        return self.applies | (frozenset(schema.keys(self.own)) if self.own else frozenset())


def _select(configs: Sequence[OpaqueConfig], driver: str, request: str) -> tuple[list[JsonObject], list[JsonObject]]:
    """Return the parameters that reach a request: those of the class's entries, and those of the claim's."""
    entries = (
        {
            "source": config.source,
            "requests": config.requests,
            "opaque": {"driver": config.driver, "parameters": dict(config.parameters)},
        }
        for config in configs
    )
    return select_parameters(entries, driver, request)


def class_entries(configs: Sequence[OpaqueConfig], driver: str, request: str) -> list[JsonObject]:
    """Return the parameters of the class's entries that reach a request, unmerged."""
    return _select(configs, driver, request)[0]


def covers(config: OpaqueConfig, request: str) -> bool:
    """Return whether an entry is for a request, which is given as ``request`` or ``request/subrequest``."""
    of_class, of_claim = _select([config], config.driver, request)
    return bool(of_class or of_claim)


def merge(configs: Sequence[OpaqueConfig], driver: str, request: str, own: Collection[str] = ()) -> JsonObject:
    """Merge the entries that reach a request of this driver into one object.

    ``own`` are the manager's own parameter names. Such a key is an ordinary parameter even if a later release of
    Dragoman has given its name to a class's rule, such as ``locked``.
    Raises ``InvalidConfig`` if an entry is malformed or a claim uses a key that belongs to the class.
    """
    return _merge(*_select(configs, driver, request), own)


def _merge(of_class: Sequence[JsonObject], of_claim: Sequence[JsonObject], own: Collection[str]) -> JsonObject:
    """Merge the class's entries and then the claim's, and leave out the keys of the class's rules."""
    for entry in (*of_class, *of_claim):
        if faults := schema.json_errors(entry):  # first, because normalising and decoding recurse
            raise InvalidConfig(faults)
    for entry in of_claim:
        if keys := policy.CLASS_KEYS.difference(own) & entry.keys():
            raise InvalidConfig(Fault(key, "belongs to the parameters of a device class") for key in sorted(keys))

    rules = policy.KEYS.difference(own)
    return {key: value for key, value in merge_parameters([*of_class, *of_claim]).items() if key not in rules}


def effective(
    configs: Sequence[OpaqueConfig],
    driver: str,
    request: str,
    kind: Kind,
    others: Collection[Kind] = (),
    *,
    class_known: bool = True,
    installed: Collection[Kind | LinkPlugin] = (),
    namespace: str | None = None,
) -> tuple[JsonObject, Parameters]:
    """Return the normalised parameters of a device of ``kind``, as JSON and decoded.

    ``others`` are the kinds of the claim's other devices. An entry may cover several kinds, and each takes the keys
    that apply to it. A key that applies to none of them is refused. ``unenforced`` checks each entry's keys.

    ``installed`` are all kinds and link plugins. A class may span managers, so its rules may name their parameters.

    ``class_known`` is False if a class or a claim is checked alone, without the other. The rules must then be valid,
    but are not enforced. ``namespace`` is the claim's, if it is known.

    Raises ``InvalidConfig`` with every fault and its path.
    """
    plugins = [item for item in installed if isinstance(item, LinkPlugin)]
    installed_kinds = [item for item in installed if isinstance(item, Kind)]
    plugin_schema = link_plugins.schema_of(plugins)
    schemas = [*_schemas(kind, *others, *installed_kinds), plugin_schema]
    own_keys = schema.keys(kind.own) if kind.own else ()
    takes_link_plugins = link_plugins.KEY in kind.applies

    # Merge the entries, and find the keys that no device of the claim takes.
    of_class, of_claim = _select(configs, driver, request)
    merged = _normalise(_merge(of_class, of_claim, own_keys), schemas)
    known_keys = kind.keys.union(*(other.keys for other in others))
    faults = [not_applicable(key, kind) for key in sorted(merged.keys() - known_keys)]
    if takes_link_plugins:
        faults += link_plugins.errors(merged, plugins)

    # Enforce the class's rules, by comparing the result with what the class alone would give (``defaults``).
    try:
        policies = policy.parse(of_class, schemas, policy.KEYS.difference(own_keys))
        if namespace:
            faults += policy.namespace_violations(policies, namespace)
        if class_known:
            defaults = _normalise(_merge(of_class, (), own_keys), schemas)
            faults += policy.violations(policies, defaults, merged, kind.own, plugin_schema)
            # Some link plugins are locked even without a rule: a claim cannot change the class's entry for them.
            locked = [plugin.type for plugin in plugins if plugin.locked and takes_link_plugins]
            changes = policy.link_plugin_violations(policies, defaults, merged, locked)
            faults += [fault for fault in changes if fault not in faults]
    except InvalidConfig as error:
        faults += error.faults

    # Decode the keys that this device takes.
    values = {key: value for key, value in merged.items() if key in kind.keys}
    try:
        # ``complete`` adds the checks that need all parameters, such as that a gateway has an address. They are
        # skipped for a manager that does not take ``dhcp``: it may predate that parameter and assign addresses itself.
        parameters = decode(values, kind.own, complete=class_known and "dhcp" in kind.applies)
    except InvalidConfig as error:
        raise InvalidConfig([*faults, *error.faults]) from None
    if faults:
        raise InvalidConfig(faults)
    return values, parameters


def applicable(merged: JsonObject, kind: Kind | None) -> JsonObject:
    """Return the normalised parameters that a kind takes, unchecked; all of them if the kind is unknown."""
    taken = {key: value for key, value in merged.items() if kind is None or key in kind.keys}
    return _normalise(taken, _schemas(kind) if kind else [Parameters])


def _schemas(kind: Kind, *others: Kind) -> list[Schema]:
    """Return the classes that define parameters. Of those that have a key, the first decides how it is read."""
    return [class_ for class_ in (kind.own, Parameters, *(other.own for other in others)) if class_]


def _normalise(values: JsonObject, schemas: Sequence[Schema]) -> JsonObject:
    return {key: schema.normalise(policy.schema_for(key, schemas), value, [key]) for key, value in values.items()}


def not_applicable(key: str, kind: Kind) -> Fault:
    """Return the error for a key that this kind of device does not take."""
    if key not in COMMON_KEYS and (close := close_keys(key, kind.keys)):
        others = f": did you mean {' or '.join(close)}?"
    elif key in COMMON_KEYS and kind.keys & COMMON_KEYS:  # spelt right, so a list of some thirty keys would not help
        others = "; remove it, or ask for a device that takes it"
    else:
        others = f", which takes {', '.join(sorted(kind.keys))}"
    return Fault(key, f"does not apply to a {kind.type} device{others}")


def decode(values: JsonObject, own: Schema | None, *, complete: bool = False) -> Parameters:
    """Decode effective parameters strictly. Raises ``InvalidConfig`` with every fault and its path."""
    common, rest = _split(values, own)
    faults: list[Fault] = []
    parameters = _decode(Parameters, common, faults)
    own_parameters = _decode(own, rest, faults) if own else None
    if own is None:
        faults += [Fault(key, "is not a parameter of this kind of device") for key in sorted(rest)]

    if parameters is not None:
        faults += check_parameters(parameters, complete=complete)
    else:
        # Some values could not be read. Check the others anyway, so that the error lists every fault.
        failed = {key_of(fault) for fault in faults}
        readable = {key: value for key, value in common.items() if key not in failed}
        faults += check_values(_decode(Parameters, readable, faults=[]) or Parameters())

    if faults or parameters is None:
        raise InvalidConfig(faults)
    return replace(parameters, own=own_parameters)


def key_of(fault: Fault) -> str:
    """Return the top-level parameter that an error is about."""
    return fault.path.replace("[", ".").partition(".")[0]


def _split(values: JsonObject, own: Schema | None) -> tuple[JsonObject, JsonObject]:
    """Split the values into the common parameters and the rest."""
    # A manager's own parameter wins: the common one of that name may be newer than the manager.
    keys = COMMON_KEYS.difference(schema.keys(own)) if own else COMMON_KEYS
    common = {key: value for key, value in values.items() if key in keys}
    rest = {key: value for key, value in values.items() if key not in keys}
    if not (own and link_plugins.KEY in schema.keys(own)):
        rest.pop(link_plugins.KEY, None)  # not the manager's: each link plugin's entry is decoded for that plugin
    return common, rest


def _decode[T](class_: type[T], values: JsonObject, faults: list[Fault]) -> T | None:
    """Return the decoded values. If they are invalid, append the errors to ``faults`` and return None."""
    try:
        return schema.decode(class_, values)
    except InvalidConfig as error:
        faults += error.faults
        return None
