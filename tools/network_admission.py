"""Builds deploy/chart/files/network-checks.yaml: the CEL of the admission policy that refuses a Network's mistakes.

Keys, types, spellings and limits come from ``NetworkSpec``. Those of the fields that it passes through come from the
pool, the claim parameters and the standard managers. ``_RULES`` restates further checks of ``spec.py``;
tests/cluster/chart/test_network_admission.py compares the verdicts with those of the controller.

Each check lists its mistakes in the new spec and in the stored one, and only additional ones are refused. The CRD has
none of these rules: it would refuse a whole stored list for the sake of one old item, and must keep unknown keys.
"""

import itertools
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from operator import itemgetter
from types import GenericAlias
from typing import Any, Final, cast

import admission
import yaml
from cel_mistakes import NONE, Place, fields, in_batches, joined, mistakes, unknown_keys, when

from dragoman.model.claims import link_plugins
from dragoman.model.claims.policy import Policy
from dragoman.standard.managers import NOT_MISSPELLINGS
from dragoman_hookspecs import DeviceManager, JsonObject, Parameters, rules
from dragoman_kit import namespace_access, schema
from dragoman_kit.pools.fixed import MAX_FAILOVER_SECONDS
from dragoman_kit.pools.spec import PoolSpec
from dragoman_network.spec import ENTRY_LISTS, FAILOVER_NEEDS_FIXED, MAX_ITEMS, SHORT_FORMS, TYPES, NetworkSpec

_SPEC: Final = Place(value="s", path="spec", parameter="")
_SHOWN_MISTAKES: Final = 5
_LABEL: Final = '"^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"'
_STANDARD: Final = f"s.type in {json.dumps(list(ENTRY_LISTS))}"
_LAST_APPLIED: Final = 'metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"].orValue("")'


def _has(key: str) -> str:
    return f'("{key}" in s && !(s["{key}"] in [dyn(null), dyn(""), dyn([]), dyn({{}})]))'


def _is_true(key: str) -> str:
    return f'({_has(key)} && string(s["{key}"]).matches("(?i)^(true|yes|on|1)$"))'


def _is_bad_name(key: str) -> str:
    condition, _ = admission.check([str], "podIfName", f's["{key}"]')
    return f"{_has(key)} && !({condition})"


def _is_near_miss(name: str) -> str:
    """Return whether ``type`` misspells this standard one, as the agent's ``near_miss`` finds. The chart defines
    ``variables.pluginNames``: those of its plugins, without hyphens, each between spaces.
    """
    edits = set()
    for index in range(len(name) + 1):
        start, rest = name[:index], name[index:]
        edits |= {f"{start}.?{rest[1:]}", f"{start}.{rest}", start + rest[:2][::-1] + rest[2:]}
    letters = 'string(s.type).lowerAscii().replace("-", "").replace("_", "")'
    return (
        f'{letters}.matches("^({"|".join(sorted(edits))})$") && !{_has("entryList")} && '
        f"!(s.type in {json.dumps([*ENTRY_LISTS, *sorted(NOT_MISSPELLINGS)])}) && "
        f'!variables.pluginNames.contains(" " + {letters} + " ")'
    )


_IN_RANGES: Final = (
    '(g.matches("(?i)^fe[89ab]") || !isIP(g) || s.?ranges.orValue([]).exists(r, '
    '[r.find("[^ -]+$")].all(c, !isCIDR(c) || cidr(c).containsIP(g))))'
)
"""Whether the gateway ``g`` may be in a subnet of ``ranges``."""
_GROUPS_HAVE_RANGES: Final = (
    f'({_has("groups")} && s.groups.exists(r, "ranges" in r && !(r["ranges"] in [dyn(null), dyn([])])))'
)
_INTERFACE: Final = f"must be an interface name of at most {rules.INTERFACE_NAME_BYTES} characters"
_RULES: Final = (
    ("type", 's.type == ""', f"must be {TYPES}"),
    *(
        ("type", _is_near_miss(name), f"is not known; did you mean {name}? If another manager is meant, set entryList")
        for name in ENTRY_LISTS
    ),
    ("entryList", f"{_STANDARD} && {_has('entryList')}", "is only for other managers; remove it"),
    (
        "parent",
        f"{_STANDARD} && !{_has('parent')} && !{_has('selectors')} && !{_has('groups')}",
        "is required: the name of a link on the nodes",
    ),
    ("parent", _is_bad_name("parent"), _INTERFACE),
    ("parent", f'{_has("parent")} && s.parent.matches("[*?[]")', "takes no wildcards; use selectors"),
    ("selectors", f"{_has('parent')} && {_has('selectors')}", "cannot be combined with parent; remove one of them"),
    ("selectors", f's.type == "bridge" && {_has("selectors")}', "cannot choose a bridge; write its name as parent"),
    ("vlan", f's.type == "netdev" && {_has("vlan")}', "cannot be set on a whole NIC; use type: vlan"),
    ("vlan", 's.type == "vlan" && !("vlan" in s)', "is required with type vlan"),
    ("vlan", f'{_has("vlan")} && string(s.vlan) == "0"', "cannot be 0; for the untagged network, remove the key"),
    ("vfCount", f's.type != "sriov" && {_has("vfCount")}', "needs type: sriov"),
    ("groupBy", f"{_has('groups')} && !{_has('groupBy')}", "is required with groups: the key of a node label"),
    ("groupBy", f"{_has('groupBy')} && !{_has('groups')}", "needs groups"),
    ("stable", f"{_is_true('stable')} && {_GROUPS_HAVE_RANGES}", "cannot be combined with ranges in groups"),
    ("fixed", f"{_has('fixed')} && {_GROUPS_HAVE_RANGES}", "cannot be combined with ranges in groups"),
    (
        "failoverSeconds",
        f"{_has('failoverSeconds')} && type(s.failoverSeconds) != list && type(s.failoverSeconds) != map && "
        'string(s.failoverSeconds).matches("^-?[0-9]+$") && '
        f"(double(s.failoverSeconds) < 1.0 || double(s.failoverSeconds) > {MAX_FAILOVER_SECONDS}.0)",
        f"must be between 1 and {MAX_FAILOVER_SECONDS}; for no failover, remove the key",
    ),
    ("failoverSeconds", f"{_has('failoverSeconds')} && !{_has('fixed')}", FAILOVER_NEEDS_FIXED),
    ("podIfName", f'{_has("podIfName")} && s.podIfName == "eth0"', "every pod has eth0 already; choose another name"),
    (
        "podIfName",
        f"!{_has('podIfName')} && (size(variables.name) > {rules.INTERFACE_NAME_BYTES} || variables.name in "
        '["eth0", "lo", "all", "default"])',
        f"is required, because the Network's name is reserved or has more than {rules.INTERFACE_NAME_BYTES} characters",
    ),
    (
        "ranges",
        f'"ranges" in s && s.ranges == [] && !{_is_true("dhcp")} && !{_has("parameters")} && !{_has("allowed")} && '
        f"!{_has('groups')}",
        "is empty, so pods would get no address; list a subnet, or remove the key if none is meant",
    ),
    (
        "ranges",
        f'{_is_true("dhcp")} && {_has("ranges")} && s.ranges.exists(r, !r.contains(":"))',
        "an IPv4 range cannot be combined with dhcp; remove one of them",
    ),
)
"""The key at fault, the condition on the spec ``s`` under which it is wrong, and the message."""


def render() -> str:
    """Return the content of ``network-checks.yaml``: the parts of the policy's ``spec`` that need no chart value."""
    variables = {
        "name": "string(dyn(object).metadata.name)",
        "specs": "oldObject == null ? [dyn(object).spec] : [dyn(object).spec, dyn(oldObject).spec]",
    }
    validations = [*_size_validations(), *_dropped_null_validations(), _name_validation()]
    conditions, lists = [], []
    numbers = itertools.count()
    for key, checks in itertools.groupby((check for check in _checks() if check[1] != NONE), key=itemgetter(0)):
        added = []
        for _, found in checks:
            name = f"added{next(numbers)}"
            # Of the lines for the new spec, keep those that the stored spec lacks.
            variables[name] = (
                f'[variables.specs.map(s, {found}.split("\\n"))]'
                '.map(m, m[0].filter(line, line != "" && !(size(m) > 1 && line in m[1])))[0]'
            )
            added.append(f"variables.{name}")

        # CEL's && yields false if any operand does, even if another one exceeds its cost limit.
        condition, lines = " && ".join(f"size({each}) == 0" for each in added), " + ".join(added)
        # Each variable that is read slows every write of a Network, so those of an absent key are skipped.
        is_present = f'"{key}" in variables.specs[0]'
        conditions.append(f"(!({is_present}) || {condition})" if key else condition)
        lists.append(f"({is_present} ? {lines} : [])" if key else lines)

    shown = f"({' + '.join(lists)}).transformList(i, line, i < {_SHOWN_MISTAKES}, line)"
    validations.append(
        {
            "expression": " && ".join(conditions),
            "messageExpression": f'{shown}.join(" | ")',
            "message": "the Network has a mistake; 'dragoman config check' shows it",
        }
    )

    content = {
        "variables": [{"name": name, "expression": expression} for name, expression in variables.items()],
        "validations": validations,
    }
    return "# Written by tools/docs.py. Do not edit.\n" + yaml.safe_dump(content, width=110, sort_keys=False)


def _checks() -> Iterator[tuple[str, str]]:
    """Yield the expressions for the mistakes of the spec ``s``. Each has its own limits of length and cost.

    Each follows the key without which it finds nothing, or "" if it is always evaluated.
    """
    yield "", unknown_keys(schema.keys(NetworkSpec), _SPEC)
    yield "", joined(_empty_values())
    for key, found in fields(NetworkSpec, _SPEC).items():
        # A list above its limit is not read, in either spec.
        is_short = f"variables.specs.all(t, {_size('t', key)} <= {MAX_ITEMS.get(key)})"
        yield "", when(is_short, found) if key in MAX_ITEMS else found
    for key, found in _passed_through():
        yield key, when(f'"{key}" in s && s["{key}"] != null', found)

    yield "", joined(when(wrong, _SPEC.field(key).line(message)) for key, wrong, message in _RULES)
    gateway = _SPEC.field("gateways").line("%s is in none of the ranges", "g")
    outside = f's.gateways.map(g, !{_IN_RANGES}, {gateway}).join("")'
    # A gateway may also serve the range of a group. The controller checks that.
    yield "gateways", when(f"{_has('gateways')} && !{_GROUPS_HAVE_RANGES}", outside)


def _restricting_keys() -> Iterator[tuple[str, list[Any]]]:
    """Yield each key that would lift a restriction if it were empty, with those empty values."""
    empty_values: list[Any] = [None, []]
    for key in schema.keys(NetworkSpec):
        if refused := [empty for empty in empty_values if schema.empty_errors(NetworkSpec, {key: empty})]:
            yield key, refused


def _empty_values() -> Iterator[str]:
    for key, refused in _restricting_keys():
        for empty in refused:
            line = _SPEC.field(key).line(schema.empty_error(key, empty).message)
            # An edit that removes the last namespace closes the Network, and taking access away must never wait.
            only_new = " && oldObject == null" if key in namespace_access.KEYS else ""
            yield when(f'"{key}" in s && s["{key}"] == {json.dumps(empty)}{only_new}', line)


def _size(spec: str, key: str) -> str:
    return f'("{key}" in {spec} && {spec}["{key}"] != null ? size({spec}["{key}"]) : 0)'


def _size_validations() -> Iterator[JsonObject]:
    """Yield the limits of lists. A stored list that is too long may stay so, or shrink."""
    for key, limit in MAX_ITEMS.items():
        new, old = _size("variables.specs[0]", key), _size("variables.specs[1]", key)
        yield {
            "expression": f"{new} <= {limit} || oldObject != null && {new} <= {old}",
            "messageExpression": f'"spec.{key}: can have at most {limit} items, not " + string({new})',
        }


def _dropped_null_validations() -> Iterator[JsonObject]:
    """Yield the checks for a key without a value, which ``kubectl apply`` leaves out and only records."""
    sibling = "[^{}]"
    for _ in range(5):  # A regular expression can skip nested objects only to a fixed depth.
        sibling = f"[^{{}}]|[{{]({sibling})*[}}]"
    for key, _ in _restricting_keys():
        written = f'"{key}":null'
        in_spec = json.dumps(f'"spec":[{{]({sibling})*{written}')
        new, old = f"dyn(object).{_LAST_APPLIED}", f"dyn(oldObject).{_LAST_APPLIED}"
        is_dropped = f'!("{key}" in variables.specs[0]) && {new}.contains({json.dumps(written)})'
        was_dropped = f'oldObject != null && !("{key}" in variables.specs[1]) && {old}.matches({in_spec})'
        yield {
            "expression": f"!({is_dropped} && {new}.matches({in_spec})) || {was_dropped}",
            "message": f"spec.{key}: {schema.empty_error(key, None).message}",
        }


def _name_validation() -> JsonObject:
    return {
        "expression": f"oldObject != null || variables.name.matches({_LABEL})",
        "message": "metadata.name: must have at most 63 characters, and no dots",
    }


def _passed_through() -> Iterator[tuple[str, str]]:
    """Yield the fields whose content ``NetworkSpec`` leaves to others, each with an expression for a part of that."""
    plugins = list(admission.standard_plugins())
    managers = {each.settings_key: each for each in plugins if isinstance(each, DeviceManager)}
    standard = {name: managers[name] for name in ENTRY_LISTS}
    entry, selectors, pool, allowed = (
        replace(_SPEC.field(key), is_merged=True) for key in ("entry", "selectors", "addressPool", "allowed")
    )
    of_entries, of_selectors = {}, {}
    for name, manager in standard.items():
        (cls,) = schema.types_at(manager.settings, (ENTRY_LISTS[name], 0))
        hints = schema.field_types(cls)
        # A node replaces whatever a fragment has as ``optional``.
        of_entries[name] = _object(
            {key: Any if key == "optional" else hint for key, hint in hints.items()}, entry, SHORT_FORMS["entry"]
        )
        # The entry of a whole NIC is itself a selector.
        hint = GenericAlias(tuple, (cls, ...)) if name == "netdev" else hints.get("pfs") or hints.get("selectors", Any)
        of_selectors[name] = [mistakes(hint, selectors)]

    yield from (("entry", found) for found in _by_type(of_entries))
    yield from (("selectors", found) for found in _by_type(of_selectors))
    yield from (
        ("addressPool", found) for found in _object(schema.field_types(PoolSpec), pool, SHORT_FORMS["addressPool"])
    )
    yield "allowed", mistakes(schema.field_types(Policy)["allowed"], allowed)
    of_links = {each.type: each.parameters or Any for each in admission.nameable_link_plugins(plugins)}
    yield from (("parameters", found) for found in _parameters(standard, of_links))


def _parameters(managers: Mapping[str, DeviceManager], of_links: Mapping[str, Any]) -> Iterator[str]:
    """Yield the expressions for ``parameters``. Other managers, and other link plugins, may take any key."""
    place = replace(_SPEC.field("parameters"), parameter="", is_merged=True)
    common = {key: hint for key, hint in schema.field_types(Parameters).items() if key != "own"}
    yield from in_batches(_keys(common, place, SHORT_FORMS["parameters"]))

    of_types = {}
    for name, manager in managers.items():
        own = schema.field_types(cast("type", manager.parameters)) if manager.parameters else {}
        known = dict.fromkeys([*common, *schema.keys(Policy), link_plugins.KEY, *own])
        of_types[name] = in_batches([unknown_keys(known, place), *_keys(own, place, {})])
    yield from _by_type(of_types)

    links = place.field(link_plugins.KEY)
    has_links = f'"{link_plugins.KEY}" in {place.value} && type({links.value}) == map'
    yield from (when(f"{_STANDARD} && {has_links}", found) for found in in_batches(_keys(of_links, links, {})))


def _object(hints: Mapping[str, Any], place: Place, short_forms: Mapping[str, str]) -> list[str]:
    return in_batches([*_keys(hints, place, short_forms), unknown_keys(hints, place)])


def _keys(hints: Mapping[str, Any], place: Place, short_forms: Mapping[str, str]) -> Iterator[str]:
    """Yield the expression for each key of an object that is passed through."""
    for key in dict.fromkeys([*hints, *short_forms]):
        inner = place.field(key)
        found = (
            inner.line(f"write spec.{short_forms[key]} instead") if key in short_forms else mistakes(hints[key], inner)
        )
        yield when(f'"{key}" in {place.value}', found)


def _by_type(found: Mapping[str, Sequence[str]]) -> Iterator[str]:
    """Restrict the expressions to their type of Network. Types with the same one in the same position share it."""
    for position in range(max(map(len, found.values()))):
        types: dict[str, list[str]] = {}
        for name, expressions in found.items():
            if position < len(expressions):
                types.setdefault(expressions[position], []).append(name)
        yield from (when(f"s.type in {json.dumps(names)}", expression) for expression, names in types.items())
