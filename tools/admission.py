"""Writes deploy/chart/files/parameters.yaml: the CEL checks of the chart's admission policy, by parameter.

Keys and types come from ``Parameters`` and from the managers and link plugins under plugins/, which must be installed.
The admission policy lets the API server refuse a class or claim with invalid parameters. In its CEL expressions, ``p``
is the object of parameters.

Each parameter's check is built from its type annotation, recursively: ``check`` joins the alternatives of a union,
``_shape`` checks one type, and ``_object`` the fields of a dataclass. ``_VALUES`` adds limits, such as the MTU's range.

The *spellings* of a value, such as ``100M`` for a rate, come from its ``Format`` in ``dragoman_hookspecs.values``.
Other checks are restated below; tests/cluster/daemonset/test_admission.py compares their verdicts with those of
``config check``.
"""

import dataclasses
import json
from collections.abc import Iterable, Iterator, Mapping
from importlib.metadata import entry_points
from pathlib import Path
from typing import Any, get_args, get_origin

import yaml

from dragoman.model.claims import binding, link_plugins
from dragoman.model.claims.policy import Policy
from dragoman_hookspecs import Descriptor, DeviceManager, JsonObject, LinkPlugin, Parameters, json_key, rules, values
from dragoman_kit.parameter_rules import MAX_ADDRESSES, MAX_RATE, MIN_RATE
from dragoman_kit.schema import annotations_at, field_types, format_of, types_at
from dragoman_kit.sysctl_rules import POD_SYSCTL

WORKSPACE = Path(__file__).resolve().parents[1]
TARGET = WORKSPACE / "deploy" / "chart" / "files" / "parameters.yaml"

type Check = tuple[str, str]
"""A CEL condition, in which ``@`` is the value, and a description of what it accepts."""


def _between(low: int, high: int) -> Check:
    return f"int(@) >= {low} && int(@) <= {high}", f"an integer from {low} to {high}"


_U32 = 2**32 - 1
_MTU = _between(rules.MTU_MIN, rules.MTU_MAX)
_NETWORK = "(isCIDR(@) ? cidr(@) == cidr(@).masked() : isIP(@) && !ip(@).isUnspecified())"
_ADDRESSES: Mapping[values.Format[Any], Check] = {
    values.IP_ADDRESS: ("isIP(@)", values.IP_ADDRESS.expected),
    values.HOST_ADDRESS: ("(isIP(@) || isCIDR(@))", values.HOST_ADDRESS.expected),
    values.INTERFACE_ADDRESS: ("isCIDR(@)", values.INTERFACE_ADDRESS.expected),
    values.NETWORK: (_NETWORK, "a prefix without host bits, or an IP address"),
    values.ROUTE_DESTINATION: (
        f'(@.lowerAscii() == "default" || {_NETWORK})',
        "default, a prefix without host bits, or an IP address",
    ),
}
"""The checks of the formats for which a regular expression is not enough."""
_MAC = '@.findAll("[0-9a-fA-F]{2}").join(":")'
"""A CEL expression for a MAC in any spelling as pairs of digits with colons."""
_UNICAST = f'{_MAC}.matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{{2}}){{5}}$") && !{_MAC}.matches("^[0:]+$")'
"""A MAC has six bytes, an even first byte (an odd one means multicast), and is not all zeros."""
_NAME = (
    f'@.matches("^[!-~]{{1,{rules.INTERFACE_NAME_BYTES}}}$") && !@.matches("[/:%]|^(lo|all|default|[.][.]?)$")',
    f"an interface name of at most {rules.INTERFACE_NAME_BYTES} characters, without /, : and %, and not lo",
)
_SYSCTLS = ('@.all(k, k.matches("^[a-z0-9_]+$") && @[k] != "")', "a map from names such as arp_filter to numbers")
_RATE = (
    f"(type(@) == string || double(@) >= {MIN_RATE}.0 && double(@) <= {MAX_RATE}.0)",
    "bits per second from 8k to 1P, such as 100M",
)
_VALUES: Mapping[str, Check] = {
    "podIfName": _NAME,
    "vlan": _between(0, 4094),
    "mtu": _MTU,
    "mac": (_UNICAST, "a unicast MAC address such as 02:00:00:00:00:01"),
    "addresses": (f"size(@) <= {MAX_ADDRESSES}", f"a list of at most {MAX_ADDRESSES} addresses such as 192.0.2.1/24"),
    "addressFrom": ("size(@) <= 1", "a map with one entry, such as {pool: storage}"),
    "routes[].mtu": (f"(int(@) == 0 || {_MTU[0]})", _MTU[1]),
    "routes[].advmss": _between(0, rules.MTU_MAX),
    "vrf.name": _NAME,
    "namespaces[]": ('@.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$")', "the name of a namespace"),
    "txQueueLength": _between(0, 1_000_000),
    "podSysctls": (
        f'@.all(k, k.matches("^{POD_SYSCTL}$") && @[k] != "")',
        "a map with keys such as net.core.somaxconn",
    ),
    **dict.fromkeys(["rateLimit.ingress", "rateLimit.egress"], _RATE),
    **dict.fromkeys(["rateLimit.ingressBurst", "rateLimit.egressBurst"], _between(1, _U32)),
    **dict.fromkeys(["routes[].metric", "routes[].table", "rules[].priority"], _between(0, _U32)),
    **dict.fromkeys(["rules[].table", "vrf.table"], _between(1, _U32)),
    **dict.fromkeys(["gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize"], _between(1, 8 * 65535)),
    **dict.fromkeys(["interfaceSysctlIPv4", "interfaceSysctlIPv6"], _SYSCTLS),
}
"""Checks beyond the type, by path. ``[]`` is an item of a list."""
_CEL_TYPES = {"boolean": ["bool"], "integer": ["int"], "number": ["int", "double"]}
"""The CEL types that a value of each JSON type can have."""


def render() -> str:
    """Return the content of ``parameters.yaml``."""
    # The types that each parameter may have. Several managers may declare the same key.
    hints: dict[str, list[Any]] = {}
    plugins = list(standard_plugins())
    own = [plugin.parameters for plugin in plugins if isinstance(plugin, DeviceManager) and plugin.parameters]
    for schema in (Parameters, *own, Policy):
        for key, hint in field_types(schema).items():
            hints.setdefault(key, []).extend(annotations_at(hint))
    del hints["own"]  # this field of ``Parameters`` holds a manager's own parameters, and is not a key itself

    checks = {key: check(key_hints, path=key, value=f'p["{key}"]') for key, key_hints in hints.items()}
    checks[link_plugins.KEY] = link_plugins_check(nameable_link_plugins(plugins))
    content: dict[str, JsonObject] = {key: {"condition": cel, "expected": text} for key, (cel, text) in checks.items()}
    for key in binding.names(*own):  # A class must not leave these empty.
        content[key]["binding"] = True
    return "# Written by tools/admission.py. Do not edit.\n" + yaml.safe_dump(content, width=110)


def nameable_link_plugins(plugins: Iterable[Descriptor]) -> list[LinkPlugin]:
    """Return the link plugins that the parameter ``linkPlugins`` may name."""
    return [plugin for plugin in plugins if isinstance(plugin, LinkPlugin) and not plugin.drops_closed_vlans]


def link_plugins_check(plugins: Iterable[LinkPlugin]) -> Check:
    """Return the check of ``linkPlugins``. Other names than these pass, because nodes may have further plugins."""
    key = link_plugins.KEY
    value = f'p["{key}"]'
    condition, text = check([Mapping[str, Mapping[str, Any] | None] | None], key, value)
    for plugin in plugins:
        own, expected = check([plugin.parameters, type(None)], f"{key}.{plugin.type}", f'{value}["{plugin.type}"]')
        condition = f'({condition}) && (type({value}) != map || !("{plugin.type}" in {value}) || {own})'
        text += f"; {plugin.type}: {expected}"
    return condition, text


def standard_plugins() -> Iterator[Descriptor]:
    """Yield the descriptors of the plugins under plugins/."""
    installed = entry_points(group="dragoman.plugins")
    for project in sorted(WORKSPACE.glob("plugins/*/pyproject.toml")):
        loaded = installed[project.parent.name].load()
        yield from loaded if isinstance(loaded, tuple) else [loaded]


def check(hints: list[Any], path: str, value: str) -> Check:
    """Return the check of the CEL expression ``value``, which may have any of the types in ``hints``.

    ``path`` is the parameter's path as in ``_VALUES``, with ``[]`` for an item of a list and ``*`` for a map's value.
    """
    members: list[Any] = []
    for hint in hints:
        members += annotations_at(hint)  # the members of a union, or else the hint itself
    choices = list(dict.fromkeys(members))
    shapes = [_shape(hint, path, value) for hint in choices if hint is not type(None)]
    condition = " || ".join(cel for cel, _ in shapes)
    text = " or ".join(description for _, description in shapes)

    if path in _VALUES:
        value_condition, text = _VALUES[path]
        condition = f"({condition}) && {value_condition}"
    if type(None) in choices:
        condition = f"@ == null || {condition}"
    return condition.replace("@", value), text


def _shape(annotation: Any, path: str, value: str) -> Check:
    """Return the check that ``value`` has one type, including the types of its items or fields."""
    (hint,) = types_at(annotation)  # the plain type, without the format that `Annotated` may add
    # The bounds of a class's rule `allowed` are read like the parameter that they bound, which may be a rate.
    if path in {"allowed.*.min", "allowed.*.max"}:
        condition, _ = _spelling(values.MEGABITS, int)
        return condition, "an integer or a rate"
    if format_ := format_of(annotation):
        return _spelling(format_, hint)

    origin, arguments = get_origin(hint), get_args(hint)
    # The variable of a CEL loop is numbered by its depth, so that a nested loop does not hide the outer one.
    variable = f"v{path.count('[') + path.count('*')}"
    if origin in {tuple, list, frozenset}:
        condition, text = check([arguments[0]], f"{path}[]", variable)
        return f"type(@) == list && @.all({variable}, {condition})", f"a list, each item {text}"
    if origin in {Mapping, dict}:
        condition, text = check([arguments[1]], f"{path}.*", f"{value}[{variable}]")
        return f"type(@) == map && @.all({variable}, {condition})", f"a map, each value {text}"
    if isinstance(hint, type) and dataclasses.is_dataclass(hint):
        return _object(hint, path, value)
    return ("type(@) == string", "a string") if hint is str else ("true", "any value")


def _spelling(format_: values.Format[Any], base: Any) -> Check:
    """Return the check for the spellings of a format, whose values have the Python type ``base``.

    Its evaluation must never raise an error, because the policy then admits the object.
    """
    if format_.choices:
        condition = f"{json.dumps(format_.choices)}.exists(c, c.lowerAscii() == @.lowerAscii())"
        return f"type(@) == string && {condition}", " or ".join(format_.choices)
    if format_ in _ADDRESSES:
        condition, text = _ADDRESSES[format_]
        return f"type(@) == string && {condition}", text

    accepted_types = ["string"]
    for json_type in format_.types:
        accepted_types += _CEL_TYPES[json_type]
    if base is int:
        accepted_types.append("double")  # JSON may have 1500.0

    # A value that has the ``native`` type passes as it is. One of another accepted type must match the pattern as text.
    native = base.__name__ if base in (int, bool) else None
    types = " || ".join(f"type(@) == {name}" for name in accepted_types if name != native)
    pattern = json.dumps(f"^({format_.pattern})$")
    condition = f"({types}) && string(@).matches({pattern})"
    if native:
        condition = f"(type(@) == {native} || {condition})"
    return condition, format_.expected


def _object(cls: type, path: str, value: str) -> Check:
    """Return the check of a dataclass: a map with only its keys, each of the right type."""
    hints = field_types(cls)
    conditions = ["type(@) == map", f"@.all(k, k in {json.dumps(list(hints))})"]
    texts = []
    for field in dataclasses.fields(cls):
        key = json_key(field.name)
        condition, text = check([hints[key]], f"{path}.{key}", f'{value}["{key}"]')
        has_default = field.default is not dataclasses.MISSING or field.default_factory is not dataclasses.MISSING
        # Objects outside lists are merged key by key, so the class may supply what a claim leaves out.
        is_in_list = "[]" in path
        if is_in_list and not has_default:
            conditions.append(f'"{key}" in @ && ({condition})')
            texts.append(f"{key} (required): {text}")
        else:
            conditions.append(f'(!("{key}" in @) || {condition})')
            texts.append(f"{key}: {text}")
    return " && ".join(conditions), "{" + "; ".join(texts) + "}"


if __name__ == "__main__":
    TARGET.write_text(render(), "utf-8")
