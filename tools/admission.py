"""Writes deploy/chart/files/parameters.yaml: the CEL checks of the chart's admission policy, by parameter.

Keys and types come from ``Parameters`` and from the managers under plugins/, which must be installed. Value checks are
restated below; tests/cluster/daemonset/test_admission.py compares their verdicts with those of ``config check``.
"""

from __future__ import annotations

import dataclasses
import enum
import json
from collections.abc import Iterator, Mapping
from importlib.metadata import entry_points
from pathlib import Path
from typing import Any, Literal, get_args, get_origin

import yaml

from dragoman.model.claims.policy import Policy
from dragoman_hookspecs import DeviceManager, Parameters, json_key, rules
from dragoman_hookspecs.parameter_rules import MAX_ADDRESSES
from dragoman_kit.schema import field_types, types_at

WORKSPACE = Path(__file__).resolve().parents[1]
TARGET = WORKSPACE / "deploy" / "chart" / "files" / "parameters.yaml"

Check = tuple[str, str]
"""A CEL condition, in which ``@`` is the value, and a description of what it accepts."""


def _between(low: int, high: int) -> Check:
    return f"@ >= {low} && @ <= {high}", f"an integer from {low} to {high}"


def _one_of(*choices: object) -> Check:
    return f"@ in {json.dumps(choices)}", " or ".join(map(str, choices))


_U32 = 2**32 - 1
_IP = ("isIP(@)", "an IP address")
_PREFIX = ("isCIDR(@) && cidr(@) == cidr(@).masked()", "a prefix without host bits")
_NAME = (
    f'@.matches("^[!-~]{{1,{rules.INTERFACE_NAME_BYTES}}}$") && !@.matches("[/:%]|^(lo|all|default|[.][.]?)$")',
    f"an interface name of at most {rules.INTERFACE_NAME_BYTES} characters, without /, : and %, and not lo",
)
_SYSCTLS = ('@.all(k, k.matches("^[a-z0-9_]+$") && @[k] != "")', "a map from names such as arp_filter to quoted values")
_VALUES: Mapping[str, Check] = {
    "podIfName": _NAME,
    "vlan": _between(0, 4094),
    "mtu": _between(rules.MTU_MIN, rules.MTU_MAX),
    "mac": ('@.matches("(?i)^[0-9a-f][02468ace](:[0-9a-f]{2}){5}$") && !@.matches("^[0:]+$")', "a unicast MAC address"),
    "addresses": (f"size(@) <= {MAX_ADDRESSES}", f"a list of at most {MAX_ADDRESSES} addresses such as 192.0.2.1/24"),
    "addresses[]": ("isCIDR(@)", "an address with a prefix length"),
    "addressFrom": ("size(@) <= 1", "a map with one entry, such as {pool: storage}"),
    "routes[].destination": (f'(@ == "default" || {_PREFIX[0]})', f"default or {_PREFIX[1]}"),
    "routes[].scope": _one_of("global", "link", "host"),
    "inherit[]": _one_of("addresses", "neighbours", "routes"),
    "vrf.name": _NAME,
    "txQueueLength": _between(0, 1_000_000),
    **dict.fromkeys(["routes[].gateway", "routes[].source", "neighbours[].address"], _IP),
    **dict.fromkeys(["rules[].source", "rules[].destination", "allowed.*.within[]"], _PREFIX),
    **dict.fromkeys(["routes[].metric", "routes[].table", "rules[].priority"], _between(0, _U32)),
    **dict.fromkeys(["rules[].table", "vrf.table"], _between(1, _U32)),
    **dict.fromkeys(["gsoMaxSize", "groMaxSize", "gsoIPv4MaxSize", "groIPv4MaxSize"], _between(1, 8 * 65535)),
    **dict.fromkeys(["interfaceSysctlIPv4", "interfaceSysctlIPv6"], _SYSCTLS),
}
_SCALARS: Mapping[Any, Check] = {
    bool: ("type(@) == bool", "true or false"),
    int: ("type(@) == int", "an integer"),
    str: ("type(@) == string", "a string"),
}


def render() -> str:
    """Return the content of the file."""
    hints: dict[str, list[Any]] = {}
    for schema in (Parameters, *_own_schemas(), Policy):
        for key, hint in field_types(schema).items():
            hints.setdefault(key, []).extend(types_at(hint))
    del hints["own"]
    checks = {key: _check(found, key, f'p["{key}"]') for key, found in hints.items()}
    content = {key: {"condition": cel, "expected": text} for key, (cel, text) in checks.items()}
    return "# Written by tools/admission.py. Do not edit.\n" + yaml.safe_dump(content, width=110)


def _own_schemas() -> Iterator[type]:
    installed = entry_points(group="dragoman.plugins")
    for project in sorted(WORKSPACE.glob("plugins/*/pyproject.toml")):
        loaded = installed[project.parent.name].load()
        for plugin in loaded if isinstance(loaded, tuple) else [loaded]:
            if isinstance(plugin, DeviceManager) and plugin.parameters:
                yield plugin.parameters


def _check(hints: list[Any], path: str, value: str) -> Check:
    """Return the check of the CEL expression ``value``, which may have any of these types."""
    choices = list(dict.fromkeys(member for hint in hints for member in types_at(hint)))
    shapes = [_shape(hint, path, value) for hint in choices if hint is not type(None)]
    condition, text = " || ".join(cel for cel, _ in shapes), " or ".join(text for _, text in shapes)
    if path in _VALUES:
        condition, text = f"({condition}) && {_VALUES[path][0]}", _VALUES[path][1]
    if type(None) in choices:
        condition = f"@ == null || {condition}"
    return condition.replace("@", value), text


def _shape(hint: Any, path: str, value: str) -> Check:
    origin, arguments = get_origin(hint), get_args(hint)
    variable = f"v{path.count('[') + path.count('*')}"
    if origin is Literal:
        return _one_of(*arguments)
    if origin in {tuple, list, frozenset}:
        condition, text = _check([arguments[0]], f"{path}[]", variable)
        return f"type(@) == list && @.all({variable}, {condition})", f"a list, each item {text}"
    if origin in {Mapping, dict}:
        condition, text = _check([arguments[1]], f"{path}.*", f"{value}[{variable}]")
        return f"type(@) == map && @.all({variable}, {condition})", f"a map, each value {text}"
    if isinstance(hint, type) and issubclass(hint, enum.Enum):
        return _one_of(*(member.value for member in hint))
    if isinstance(hint, type) and dataclasses.is_dataclass(hint):
        return _object(hint, path, value)
    return _SCALARS.get(hint, ("true", "any value"))


def _object(cls: type, path: str, value: str) -> Check:
    hints = field_types(cls)
    conditions, texts = ["type(@) == map", f"@.all(k, k in {json.dumps(list(hints))})"], []
    for field in dataclasses.fields(cls):
        key = json_key(field.name)
        condition, text = _check([hints[key]], f"{path}.{key}", f'{value}["{key}"]')
        # Objects outside lists are merged key by key, so the class may supply what a claim leaves out.
        required = "[]" in path and field.default is field.default_factory is dataclasses.MISSING
        conditions.append(f'"{key}" in @ && ({condition})' if required else f'(!("{key}" in @) || {condition})')
        texts.append(f"{key}{' (required)' if required else ''}: {text}")
    return " && ".join(conditions), f"{{{'; '.join(texts)}}}"


if __name__ == "__main__":
    TARGET.write_text(render(), "utf-8")
