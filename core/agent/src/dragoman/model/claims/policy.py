"""Enforces what a DeviceClass lets a claim ask for: the class parameters in ``KEYS``.

A claim cannot change a ``locked`` parameter. ``allowed`` limits the values that a claim can choose for a parameter.
``namespaces`` lists the namespaces whose claims can use the class, and ``namespaceSelector`` adds some by their labels.

The rules are checked by comparing the merged parameters of class and claim with those of the class alone. So a claim
cannot get around a rule with ``null`` or by replacing the enclosing object. A rule names a parameter by a dotted path,
such as ``routes.gateway``, which applies to every item of a list. Values are normalised before they are compared, so
their spelling makes no difference.

Throughout, ``of_class`` are the parameters that the class alone sets, and ``merged`` those with the claim's on top.
``schemas`` are the dataclasses that define the parameters, and a *hint* is the type annotation of one of their fields.
"""

import dataclasses
import functools
import ipaddress
import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from dragoman.model.claims import link_plugins
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, Parameters, Route, json_key
from dragoman_hookspecs.rules import dns_label
from dragoman_hookspecs.values import IP_ADDRESS, Network
from dragoman_kit import namespace_access, schema
from dragoman_kit.json_access import object_at
from dragoman_kit.labels import LabelSelector
from dragoman_kit.redaction import redact_fault
from dragoman_kit.sysctl_rules import check_sysctl_name

KEYS = frozenset({"locked", "allowed", *namespace_access.KEYS})
"""The keys of the rules."""
CLASS_KEYS = KEYS | {"reportAs"}
"""Keys that only a class may have."""
EVERYTHING = "*"
"""In ``locked``: every parameter that ``allowed`` does not name."""
CLASS_ONLY = "class_only"
"""Key in the metadata of a parameter's field. It lists the *reserved* values, which a claim gets only if the class sets
or allows them. ``*`` reserves all values."""

_ALTERNATIVES = (
    ("addresses", "addressFrom", "requestedAddresses", "dhcp"),
    ("forwarding", "interfaceSysctlIPv4.forwarding"),
    ("forwarding", "interfaceSysctlIPv6.forwarding", "interfaceSysctlIPv6.force_forwarding"),
    ("ethtool.features",),  # a feature has several names
)
"""Groups of parameters with the same effect. A rule for one member locks the others that have no rule of their own."""
_MOVE_DEFAULT = ("removeDefaultRoute", "dhcpDefaultRoute")
"""Parameters that remove or replace the pod's default route."""
_DERIVE_ROUTES = ("sourceRouting", "keepClusterRoutes", "clusterNetworks", "confineRoutes", *_MOVE_DEFAULT)
"""Parameters that create or remove routes. A rule for ``routes`` or ``rules`` locks those that have no rule of their
own. A rule for one of them does not lock ``routes`` or ``rules``."""
_SYSCTLS = {"interfaceSysctlIPv4": "IPv4", "interfaceSysctlIPv6": "IPv6"}
"""The parameters whose keys are names of sysctls, each with its address family."""
_LOCKED = "is locked by the device class and cannot be changed by the claim"


class _Leaf(NamedTuple):
    """An innermost value of the parameters, in a form that can be compared as a member of a set."""

    name: str
    """Its dotted name, which has no list indexes."""
    path: tuple[schema.Segment, ...]
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Limit:
    """The values that a claim may choose: those in ``values``, from ``min`` to ``max``, or ``within`` a prefix.

    Without any of these, it may choose every value. With ``required``, the class or the claim must set the parameter.
    """

    values: tuple[Any, ...] | None = None
    min: int | None = None
    max: int | None = None
    within: tuple[Network, ...] | None = None
    required: bool = False

    def __post_init__(self) -> None:
        if self.min is not None and self.max is not None and self.min > self.max:
            raise InvalidConfig.at("min", f"is greater than max ({self.max})")

    @property
    def has_range(self) -> bool:
        """Whether ``min`` or ``max`` is set."""
        return self.min is not None or self.max is not None

    def admits(self, value: Any) -> bool:
        """Return whether a claim may choose the value."""
        if self.values is None and self.within is None and not self.has_range:
            return True
        return value in (self.values or ()) or self._in_range(value) or _is_within(value, self.within or ())

    def _in_range(self, value: Any) -> bool:
        if not self.has_range or not isinstance(value, int | float):
            return False
        return (self.min is None or value >= self.min) and (self.max is None or value <= self.max)

    def __str__(self) -> str:
        choices = [json.dumps(value) for value in self.values or ()]
        if self.min is not None:
            choices.append(f"at least {self.min}" if self.max is None else f"{self.min} to {self.max}")
        elif self.max is not None:
            choices.append(f"at most {self.max}")
        choices += (f"addresses within {prefix}" for prefix in self.within or ())
        return " or ".join(choices) or "no value"


@dataclass(frozen=True, slots=True, kw_only=True)
class Policy:
    """The rules in one config entry of a class. A claim must satisfy every entry."""

    locked: tuple[str, ...] = ()
    allowed: Mapping[str, Limit] = field(default_factory=dict)
    namespaces: tuple[str, ...] | None = None
    namespace_selector: LabelSelector | None = None

    def __post_init__(self) -> None:
        # ``dns_label`` returns an error text for an invalid name, and nothing for a valid one.
        errors = enumerate(map(dns_label, self.namespaces or ()))
        if faults := [Fault(f"namespaces[{index}]", message) for index, message in errors if message]:
            raise InvalidConfig(faults)
        if message := namespace_access.selector_error(self.namespace_selector):
            raise InvalidConfig.at("namespaceSelector", message)


def parse(entries: Iterable[Mapping[str, Any]], schemas: Sequence[type], keys: Collection[str] = KEYS) -> list[Policy]:
    """Read the rules in a class's entries; ``schemas`` define the parameters. Raises ``InvalidConfig``."""
    rule_sets = [{key: entry[key] for key in keys if key in entry} for entry in entries]
    policies = [schema.decode(Policy, _normalise_rules(rules, schemas)) for rules in rule_sets if rules]
    if faults := [fault for policy in policies for fault in _mistakes(policy, schemas)]:
        raise InvalidConfig(faults)
    return policies


def widening_nulls(entry: Mapping[str, Any], keys: Collection[str] = KEYS) -> Iterator[Fault]:
    """Yield an error for each null in a class's rules that allows more than a value in its place would.

    An empty template variable or a commented-out list leaves such a null. ``{min: 1280, max: null}`` has one, but
    ``{values: [1500], max: null}`` does not: a serializer writes that, and the list alone is a limit.
    """
    for key, verb in zip(namespace_access.KEYS, ("list", "select"), strict=True):
        if key in keys and key in entry and entry[key] is None:
            advice = f"{verb} the namespaces, or remove the key to serve all"
            yield Fault(key, f"has no value (null), which would serve every namespace; {advice}")

    for name in object_at(entry, "allowed") if "allowed" in keys else ():
        limit = object_at(entry, "allowed", name)
        written = [key for key in ("values", "min", "max", "within") if key in limit]
        nulls = [key for key in written if limit[key] is None]
        if nulls == written:
            widening, effect = nulls, "allow any value; give it one, or remove the key to allow all"
        elif limit.get("min") is not None or limit.get("max") is not None:
            widening = [key for key in nulls if key in ("min", "max")]
            effect = "leave the range open; give it one, or remove the key for an open range"
        else:
            continue
        for key in widening:
            yield Fault(schema.dotted(["allowed", name, key]), f"has no value (null), which would {effect}")


def schema_for(key: str, schemas: Sequence[type]) -> type:
    """Return the first class that has this parameter, which decides how it is read."""
    return next((cls for cls in schemas if key in schema.field_types(cls)), Parameters)


def violations(policies: Sequence[Policy], of_class: JsonObject, merged: JsonObject, *own: type | None) -> list[Fault]:
    """Return what the claim may not ask for.

    ``of_class`` and ``merged`` are the normalised parameters without and with the claim. ``own`` are the classes that
    define parameters besides the common ones.
    """
    if not _violations(policies, of_class, merged, own):
        return []
    # A claim's route may differ from the class's in spelling alone. So after a refusal, compare again by meaning.
    return _violations(policies, _by_meaning(of_class), _by_meaning(merged), own)


def _by_meaning(parameters: JsonObject) -> JsonObject:
    """Return the parameters with each route in its normal form, which depends on several of its values.

    Invalid routes are left for validation.
    """
    try:
        routes = [schema.encode(schema.decode(Route, route).normalised()) for route in parameters["routes"]]
    except KeyError, TypeError, InvalidConfig:
        return parameters
    return parameters | {"routes": routes}


def _violations(
    policies: Sequence[Policy], of_class: JsonObject, merged: JsonObject, own: Sequence[type | None]
) -> list[Fault]:
    """Return the errors of one comparison. The arguments are those of ``violations``."""
    limits = [item for policy in policies for item in policy.allowed.items()]
    locked = {name for policy in policies for name in policy.locked}
    allowed = {name for name, _ in limits}
    if _leaves_routes_open(limits, locked):
        # A claim that may set any routes can divert all traffic anyway, so it may also move the default route. The
        # class need not list these parameters, and stored classes do not.
        allowed.update(_MOVE_DEFAULT)

    # Locked parameters must keep the class's values.
    faults = [Fault(name, _LOCKED) for name in sorted(locked) if _values(merged, name) != _values(of_class, name)]

    # So must a parameter without a rule of its own, if a rule for another parameter locks it too.
    ruled = allowed | locked
    changed = changes(of_class, merged) if policies else ()
    for name in changed:
        if not covered(name, ruled) and (reason := _implied_lock(name, ruled)):
            faults.append(Fault(name, reason))

    for name, limit in limits:
        faults += _outside(name, limit, _values(of_class, name), _values(merged, name))

    # Reserved values (see ``CLASS_ONLY``) need the class's consent, even if the class has no rules at all.
    for name, reserved in _class_only([*own, Parameters], merged):
        if name not in allowed:
            faults += _reserved_without_consent(name, reserved, of_class, merged)
    return faults


def _reserved_without_consent(
    name: str, reserved: Sequence[Any], of_class: JsonObject, merged: JsonObject
) -> Iterator[Fault]:
    """Yield an error for each ``reserved`` value of a parameter that the claim sets and the class does not."""
    for path, value in _values(merged, name).items():
        # An empty object asks for nothing, so ``*`` does not reserve it.
        is_reserved = value in reserved or (EVERYTHING in reserved and value != {})
        if is_reserved and value not in _values(of_class, name).values():
            message = f"can be {json.dumps(value)} only if the device class sets it or lists {name} under allowed"
            yield Fault(path, message)


def _leaves_routes_open(limits: Sequence[tuple[str, Limit]], locked: Iterable[str]) -> bool:
    """Return whether the class explicitly allows any routes, without a limit or a lock on a part of them."""
    of_routes = [(name, limit) for name, limit in limits if covered(name, ["routes"])]
    if not of_routes or any(covered(name, ["routes"]) for name in locked):
        return False
    unlimited = Limit()
    return all(name == "routes" and limit == unlimited for name, limit in of_routes)


def link_plugin_violations(
    policies: Sequence[Policy], of_class: JsonObject, merged: JsonObject, locked: Iterable[str]
) -> list[Fault]:
    """Return the errors of a claim that removes or changes the class's entry for a locked link plugin.

    ``locked`` are the types of the link plugins that declare themselves locked. A claim may change such an entry only
    where ``allowed`` names the entry or a parameter in it.
    """
    faults = []
    for type_ in sorted(link_plugins.named(of_class).keys() & set(locked)):
        entry = schema.below(link_plugins.KEY, type_)
        if type_ not in link_plugins.named(merged):
            faults.append(Fault(entry, "is demanded by the device class and cannot be removed by the claim"))
            continue

        # Only rules within this plugin's entry count. Allowing linkPlugins as a whole does not unlock a locked plugin.
        allowed = [name for policy in policies for name in policy.allowed if covered(name, [entry])]
        changed = (name for name in changes(of_class, merged) if covered(name, [entry]))
        faults += [Fault(name, _LOCKED) for name in changed if not covered(name, allowed)]
    return faults


def namespace_violations(policies: Sequence[Policy], namespace: str) -> list[Fault]:
    """Return an error if the class does not serve claims of this namespace. A selector is left to the caller."""
    lists = (policy.namespaces for policy in policies if policy.namespace_selector is None)
    for names in lists:
        if names is not None and namespace not in names:
            # The user may have written a Network and no class. The list is left out, because tenants read this event.
            return [Fault("", f"namespace {namespace} is not among the namespaces that are allowed")]
    return []


def _normalise_rules(rules: JsonObject, schemas: Sequence[type]) -> JsonObject:
    """Read the values in each limit as their parameter is read. What is malformed is left for validation."""
    allowed = rules.get("allowed")
    if not isinstance(allowed, dict):
        return rules
    return rules | {"allowed": {name: _normalise_limit(name, limit, schemas) for name, limit in allowed.items()}}


def _normalise_limit(name: str, limit: Any, schemas: Sequence[type]) -> Any:
    """Return the limit of the parameter ``name``, with its values spelled as that parameter's normalised values are."""
    if not isinstance(limit, dict):
        return limit

    normalise = functools.partial(_normalise_item, schema_for(name.partition(".")[0], schemas), name)
    normal = limit | {key: normalise(limit[key]) for key in ("min", "max") if key in limit}
    if isinstance(values := limit.get("values"), list):
        # For addresses, a class may list hosts without a prefix length.
        normal["values"] = [
            normalise(IP_ADDRESS.normalise(value) if name == "addresses" else value) for value in values
        ]
        if name == "routes.destination" and "default" in normal["values"]:
            normal["values"] += ["0.0.0.0/0", "::/0"]
    return normal


def _normalise_item(cls: type, name: str, value: Any) -> Any:
    """Normalise one of the values that a dotted name reaches."""
    # A dotted name has no list indexes, but the schema's paths need them, so add the index 0 after each list.
    path: list[schema.Segment] = []
    for key in name.split("."):
        path.append(key)
        if schema.types_at(cls, [*path, 0]) and not schema.types_at(cls, [*path, "key"]):  # a list, not a mapping
            path.append(0)
    return schema.normalise(cls, value, path)


def _implied_lock(name: str, ruled: Collection[str]) -> str | None:
    """Return why a parameter without a rule of its own is locked by a rule for another one, or None."""
    if EVERYTHING in ruled:
        return _LOCKED

    # A parameter is locked if it belongs to a group in which some rule names a member, a part of a member, or an
    # object that contains a member. One that derives routes forms a group with ``routes`` and ``rules``.
    groups = [("routes", "rules", name)] if name in _DERIVE_ROUTES else _ALTERNATIVES
    for group in groups:
        if not covered(name, group):
            continue
        if rules := [rule for rule in ruled if _concerns(rule, group)]:
            return f"is locked because the device class restricts {min(rules)}; the class can list it under allowed"
    return None


def _concerns(rule: str, group: Sequence[str]) -> bool:
    is_within_member = covered(rule, group)
    contains_member = any(covered(member, [rule]) for member in group)
    return is_within_member or contains_member


def _outside(name: str, limit: Limit, of_class: JsonObject, merged: JsonObject) -> Iterator[Fault]:
    """Yield how a parameter's values break its limit. Values that the class itself sets are always allowed.

    ``of_class`` and ``merged`` hold only this parameter's values, by their full paths.
    """
    if not merged and limit.required:
        yield Fault(name, "is required by the device class")
    elif not merged and of_class and not limit.admits(None):
        yield Fault(name, f"cannot be unset: the device class allows {limit}")

    for path, value in merged.items():
        # The prefix length of an interface address describes the link, which may be wider than the tenant's range.
        host = str(value).partition("/")[0] if name == "addresses" else value
        if value not in of_class.values() and not limit.admits(value) and not limit.admits(host):
            yield redact_fault(Fault(path, f"is {json.dumps(value)}, but the device class allows {limit}"))


def _values(parameters: JsonObject, name: str) -> JsonObject:
    """Return the values that a dotted name reaches, by their full paths."""

    def walk(value: Any, rest: Sequence[str], path: tuple[schema.Segment, ...]) -> Iterator[tuple[str, Any]]:
        if isinstance(value, list):
            for index, item in enumerate(value):
                yield from walk(item, rest, (*path, index))
        elif rest and isinstance(value, Mapping):
            yield from walk(value.get(rest[0]), rest[1:], (*path, rest[0]))
        elif not rest and value is not None:
            yield schema.dotted(path), value

    return dict(walk(parameters, name.split("."), ()))


def changes(before: JsonObject, after: JsonObject) -> Iterator[str]:
    """Yield the dotted names of the innermost values that differ."""

    def leaves(value: Any, name: str, path: tuple[schema.Segment, ...]) -> Iterator[_Leaf]:
        if isinstance(value, list):
            for index, item in enumerate(value):
                yield from leaves(item, name, (*path, index))
        elif isinstance(value, Mapping) and (value or not path):  # An empty object is a leaf, except at the top.
            for key, item in value.items():
                yield from leaves(item, schema.below(name, str(key)), (*path, key))
        elif value is not None:
            yield _Leaf(name, path, repr(value))

    def all_leaves(parameters: JsonObject) -> set[_Leaf]:
        found = set(leaves(parameters, name="", path=()))
        # Give each link plugin of ``before`` that is still named a leaf of its own. Then removing the plugin is a
        # change whichever parameters it has, and adding a parameter to an empty entry changes only that parameter.
        for plugin in link_plugins.named(before).keys() & link_plugins.named(parameters):
            found.update(leaves({link_plugins.KEY: {plugin: {}}}, name="", path=()))
        return found

    in_only_one = all_leaves(before) ^ all_leaves(after)
    yield from sorted({leaf.name for leaf in in_only_one})


def covered(name: str, rules: Iterable[str]) -> bool:
    """Return whether a dotted name is one of the rules' names, or lies below one."""
    return any(name == rule or name.startswith(f"{rule}.") for rule in rules)


def _mistakes(policy: Policy, schemas: Sequence[type]) -> Iterator[Fault]:
    """Yield the errors in the class's rules themselves."""
    for index, name in enumerate(policy.locked):
        if name == EVERYTHING:
            continue
        types_or_error = _resolve(name, schemas)
        if isinstance(types_or_error, str):
            yield Fault(f"locked[{index}]", types_or_error)

    for name, limit in policy.allowed.items():
        path = schema.dotted(["allowed", name])
        types_or_error = _resolve(name, schemas)
        if isinstance(types_or_error, str):
            yield Fault(path, types_or_error)
        elif covered(name, policy.locked):
            yield Fault(path, "is also in locked: remove one of the two")
        else:
            yield from _limit_mistakes(path, name, limit, types_or_error)


def _limit_mistakes(path: str, name: str, limit: Limit, types: Sequence[Any]) -> Iterator[Fault]:
    """Yield how a limit does not fit the ``types`` of its parameter."""
    type_set = set(types)
    if limit.has_range and type_set.isdisjoint({int, float, Any}):
        yield Fault(path, f"min and max need a number, which {name} is not: use values")
    elif limit.within is not None and type_set.isdisjoint({str, Any}):
        yield Fault(path, f"within needs an address, which {name} is not")
    elif type_set <= {bool, int, str, type(None)}:  # Only for simple types are the listed values checked.
        wrong = [value for value in limit.values or () if type(value) not in types]
        yield from (Fault(f"{path}.values", f"{json.dumps(value)} has the wrong type") for value in wrong)


def _resolve(name: str, schemas: Sequence[type]) -> list[Any] | str:
    """Return the types of the parameter with this dotted name, or why there is none."""
    hints: list[Any] = list(schemas)
    for key in name.split("."):
        children = [child for hint in hints for child in schema.types_at(hint, [key])]
        # ``own`` is the field of ``Parameters`` that holds a manager's parameters, and not a parameter itself.
        if not children or key in {"", "own", EVERYTHING}:
            known = sorted({known_key for hint in hints for known_key in schema.keys(hint)} - {"own"})
            return f"{name!r} names no parameter: {key!r} {schema.unknown_key(key, known)}"
        hints = [item for child in children for item in _items(child)]

    parent, _, leaf = name.partition(".")
    if leaf and parent in _SYSCTLS and (mistake := check_sysctl_name(_SYSCTLS[parent], leaf)):
        return f"{name!r} names no parameter: {leaf!r} {mistake}"
    return hints


def _items(hint: Any) -> list[Any]:
    """Return the item types of a list type, and any other type as it is."""
    is_mapping = bool(schema.types_at(hint, ["key"]))  # a mapping has a type for any key, so "key" is arbitrary
    if is_mapping:
        return [hint]
    return schema.types_at(hint, [0]) or [hint]


def _class_only(hints: Iterable[Any], merged: JsonObject, parent: str = "") -> Iterator[tuple[str, list[Any]]]:
    """Yield the dotted names in ``merged`` that have reserved values, with those values.

    The search follows the parameters and not the classes, because a class may contain itself.
    """
    # The types of each parameter at this level that has a value, by its dotted name. They are searched next.
    nested: dict[str, list[Any]] = defaultdict(list)
    classes: Iterable[Any] = dict.fromkeys(filter(dataclasses.is_dataclass, hints))
    for cls in classes:
        for class_field in dataclasses.fields(cls):
            key = json_key(class_field.name)
            name = schema.below(parent, key)
            # At the top level, a manager's own parameter hides the common one of that name, whose class comes later.
            is_hidden = not parent and name in nested
            if is_hidden or not _values(merged, name):
                continue
            if CLASS_ONLY in class_field.metadata:
                yield name, [_normalise_item(cls, key, value) for value in class_field.metadata[CLASS_ONLY]]
            nested[name] += [item for hint in schema.types_at(cls, [key]) for item in _items(hint)]

    for name, inner in nested.items():
        yield from _class_only(inner, merged, name)


def _is_within(value: Any, prefixes: Iterable[str]) -> bool:
    try:
        network = ipaddress.ip_network(str(value), strict=False)
    except ValueError:
        return False
    return any(network[0] in prefix and network[-1] in prefix for prefix in map(ipaddress.ip_network, prefixes))
