"""Builds the Helm chart's generated files: its values' schema, the standard plugins' names, and copies of the CRDs.

Keys and types of ``settings`` come from the settings classes. Their value checks are restated in ``_RULES``;
tests/workspace/test_chart_schema.py compares the verdicts with those of ``config check``.
"""

import json
from collections.abc import Mapping
from fnmatch import fnmatchcase
from pathlib import Path

import yaml
from settings_schema import settings_schema, spellings
from workspace_files import manager_types

from dragoman_hookspecs import JsonObject, rules
from dragoman_hookspecs.values import VLANS, any_case
from dragoman_kit.entries import MAX_DEVICES

WORKSPACE = Path(__file__).resolve().parents[1]
CHART = WORKSPACE / "deploy" / "chart"
_SECTIONS = ("deviceManagerConfigs", "pluginConfigs")
_NOTE = "Written by tools/docs.py. Do not edit."


def _between(low: float, high: float) -> JsonObject:
    return {"minimum": low, "maximum": high}


def _is_set(key: str, **condition: object) -> JsonObject:
    """Return the schema of an object that has this key, with a value that meets the ``condition``."""
    return {"required": [key], "properties": {key: condition}}


def _name_or_selectors(key: str) -> JsonObject:
    """Return the schema of an object that has either this key or ``selectors``, but not both."""
    return {"oneOf": [_is_set(key, minLength=1), _is_set("selectors", minItems=1)]}


_DNS_LABEL = {"pattern": "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"}
_NAMESPACES = {"pattern": "^([*]|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$"}
_INTERFACE = {"pattern": "^[^/:% ]*$", "maxLength": rules.INTERFACE_NAME_BYTES}
_PATH = {"pattern": "^/"}
_PARENTS = ("*.macvlan.ifaces[]", "*.ipvlan.ifaces[]", "*.vlan.ifaces[]")
"""The paths of the entries that create links on a parent."""
_RATE = ["number", "string"]
_TRUE = [{"enum": [True, 1]}, {"type": "string", "pattern": f"^({any_case('true', 'yes', 'on', '1')})$"}]
"""The spellings of true."""
_NEEDS_SHARED = {
    "allOf": [
        {"if": _is_set("bandwidth", type=_RATE), "then": _is_set("shared", anyOf=_TRUE)},
        {"if": _is_set("defaultBandwidth", type=_RATE), "then": _is_set("bandwidth", type=_RATE)},
    ]
}
"""``bandwidth`` requires ``shared: true``, and ``defaultBandwidth`` requires ``bandwidth``."""
_LIMITS_DEVICES = {"if": _is_set("shared", anyOf=_TRUE), "else": {"properties": {"count": {"maximum": MAX_DEVICES}}}}
"""Each link of a parent is a device, unless the parent is shared."""
_RULES: Mapping[str, JsonObject] = {
    "draRegistrationRetryInterval": _between(0.01, 600),
    "draRegistrationTimeout": _between(0.01, 600),
    "draRegistrationMaxAttempts": _between(1, 10**6),
    "inventory.interval": _between(1, 86_400),
    "inventory.settle": _between(0, 60),
    "limits.*": _between(0.01, 3600),
    "health.interval": _between(1, 3600),
    "orphans.graceTime": _between(0, 604_800),
    "monitoring.listen": {
        # "off", or an address with a port up to 65535.
        "pattern": "^(off|.*:([0-5]?[0-9]{1,4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))$"
    },
    "monitoring.heartbeat": _between(1, 3600),
    "nri.index": _between(10, 99),
    "nri.name": _DNS_LABEL,
    "kubernetes.kubeconfig": _PATH,
    "kubernetes.server": {"pattern": "^[Hh][Tt][Tt][Pp][Ss]?://."},
    "pools[].name": {"pattern": "^[^/]+$", "maxLength": 64},
    "pools[].filter.*[]": {"minLength": 1},
    "pools[].attributes.{}": {
        "oneOf": [_is_set(key, **{"not": {"type": "null"}}) for key in ("value", "fromNodeLabel")]
    },
    **dict.fromkeys(_PARENTS, _name_or_selectors("parentIfName") | _NEEDS_SHARED | _LIMITS_DEVICES),
    **dict.fromkeys(("*.sriov.ifaces[]", "*.rxQueue.ifaces[]"), _name_or_selectors("ifName")),
    **dict.fromkeys(("*.ifaces[].ifName", "*.ifaces[].parentIfName"), _INTERFACE),
    "*.selectors[]": {"minProperties": 1},
    "*.netdev.selectors[].defaultRoute": {"not": {"anyOf": _TRUE}},
    "*.count": {"minimum": 0},
    "*.dummy.count": {"maximum": MAX_DEVICES},
    "*.bridges[].name": _DNS_LABEL,
    "*.bonds[].name": _DNS_LABEL,
    "*.bonds[].count": _between(0, 4096),
    "*.nodeTag.tags[].name": _DNS_LABEL,
    "*.numa.checkSeconds": _between(0.1, 3600),
    "*.bridges[].ifName": _INTERFACE,
    "*.bridges[].count": _between(0, 1023),
    "*.rxQueue.ifaces[].count": {"minimum": 1},
    "*.vlan.ifaces[]": {"required": ["vlans"]} | _name_or_selectors("parentIfName") | _NEEDS_SHARED,
    "*.vlan.ifaces[].vlans": {"minItems": 1},
    "*.vlans[]": _between(1, 4094) | {"pattern": f"^{VLANS.pattern}$"},
    "*.ifaces[].*andwidth": _between(10**6, 10**13),  # bandwidth and defaultBandwidth
    "*.sriov.ifaces[].bandwidth": _between(2 * 10**6, 10**14),
    "*.sriov.*[].mtu": _between(68, 65535),
    "*.sriov.*[].vfCount": _between(0, 65535),
    "*.sriov.groups[].name": _DNS_LABEL,
    "*.sriov.groups[].pfs[]": {"minProperties": 1},
    "*.sriov.groups[].indexes[]": _between(0, 99_999) | {"pattern": "^[0-9]{1,5}( ?- ?[0-9]{1,5})?$"},
    "*.sriov.groups[].selectors[].defaultRoute": {"not": {"anyOf": _TRUE}},
    "*.addressPools.idleSeconds": _between(1, 86_400),
    "*.addressPools.waitSeconds": _between(0, 20),
    "*.addressController.*Seconds": {"minimum": 0},
    "*.multus.*Seconds": _between(0.1, 86_400),
    "*.network.graceSeconds": _between(0.1, 86_400),
    "*.multus.trunks": {"propertyNames": _INTERFACE | {"pattern": "^[^/:% *?]+$"}},
    "*.multus.trunks.{}": {"minItems": 1},
    "*.multus.trunks.{}[]": _between(0, 4094) | {"pattern": f"^{VLANS.pattern}$"},
    "*.multus.rules": {"propertyNames": _NAMESPACES},
    "*.multus.namespaces[]": _NAMESPACES,
    "*.multus.rules.{}.usableBy[]": _NAMESPACES,
    "*.multus.rules.{}.vlans[]": _between(0, 4094) | {"pattern": f"^{VLANS.pattern}$"},
    "*.poolStatus.graceSeconds": {"minimum": 0},
    "*.metadata.versions": {"uniqueItems": True, "contains": {"const": "v1beta1"}},
    "*.metadata.versions[]": {"enum": ["v1beta1", "v1alpha1"]},
    "*.cniIpam.networks[].name": _DNS_LABEL,
    "*.cniIpam.networks[].binary": _PATH,
    "*.cniIpam.networks[].cniVersion": {"enum": ["0.3.0", "0.3.1", "0.4.0", "1.0.0", "1.1.0"]},
    "*.cniIpam.networks[].timeoutSeconds": {"exclusiveMinimum": 0, "maximum": 3600},
}
"""Further keywords of JSON Schema, by a setting's path.

In a path, ``[]`` is an item of a list, ``{}`` a value of a map, and ``*`` any text.
"""


def files(generated: Mapping[Path, str]) -> dict[Path, str]:
    """Return each file's content. ``generated`` has the new content of the CRDs that are generated themselves."""
    # Copies, because a link out of the chart breaks when the chart is copied, and kubectl follows no linked folder.
    crds = {
        CHART / "files" / "crds" / path.name: generated.get(path) or path.read_text("utf-8")
        for path in sorted(WORKSPACE.glob("deploy/crds/*.yaml"))
    }
    return crds | {CHART / "values.schema.json": _values_schema(), CHART / "files" / "names.yaml": _names()}


def _values_schema() -> str:
    """Return ``values.schema.json``: the hand-written ``chart_values.yaml``, with the schema of the settings added."""
    schema = _closed(yaml.safe_load((WORKSPACE / "tools" / "chart_values.yaml").read_text("utf-8")))
    schema["properties"]["settings"] = _settings(settings_schema(), "")
    # The top-level value ``multus`` has two keys that are the same as in that plugin's settings.
    multus = schema["properties"]["settings"]["properties"]["pluginConfigs"]["properties"]["multus"]
    schema["properties"]["multus"]["properties"] |= {key: multus["properties"][key] for key in ("rules", "trunks")}
    head = {"$schema": "http://json-schema.org/draft-07/schema#", "$comment": _NOTE}
    return json.dumps(head | schema, indent=1) + "\n"


def _closed(schema: JsonObject) -> JsonObject:
    """Make every schema with ``properties`` an object that takes no other keys."""
    closed = dict(schema)
    for key in ("items", "additionalProperties"):
        if isinstance(schema.get(key), dict):
            closed[key] = _closed(schema[key])
    if "properties" not in schema:
        return closed
    closed["properties"] = {key: _closed(child) for key, child in schema["properties"].items()}
    return {"type": "object", "additionalProperties": False} | closed


def _settings(schema: JsonObject, path: str, *, nullable: bool = False) -> JsonObject:
    """Convert the schema of the setting at ``path`` for the chart.

    The result has no descriptions, has the keywords from ``_RULES``, and accepts null where the agent does.
    """
    is_in_list = "[]" in path
    # `spellings` returns the keywords that accept each way to write a value, such as 60 and "1m".
    result = spellings(schema) | {key: schema[key] for key in ("required", "additionalProperties") if key in schema}
    if "anyOf" in schema:
        result["type"] = [choice["type"] for choice in schema["anyOf"]]
    if "items" in schema:
        result["items"] = _settings(schema["items"], f"{path}[]")
    values = schema.get("additionalProperties")
    if isinstance(values, dict):
        result["additionalProperties"] = _settings(values, f"{path}.{{}}", nullable=not is_in_list)

    for key, child in schema.get("properties", {}).items():
        # Null resets a key to its default. Lists are not merged, so in them only an optional field may be null.
        is_required = key in schema.get("required", ())
        is_optional = not is_required and "default" not in child and not _is_collection(child)
        child_path = f"{path}.{key}".removeprefix(".")
        result.setdefault("properties", {})[key] = _settings(child, child_path, nullable=not is_in_list or is_optional)

    for pattern, keywords in _RULES.items():
        # fnmatch would read "[]" as the start of a character class.
        if fnmatchcase(path, pattern.replace("[]", "[[]]")):
            result |= keywords

    return _with_null(result) if nullable and "type" in result else result


def _with_null(schema: JsonObject) -> JsonObject:
    types = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
    nullable = schema | {"type": [*types, "null"]}
    if "enum" in schema:
        nullable["enum"] = [*schema["enum"], None]
    return nullable


def _is_collection(schema: JsonObject) -> bool:
    return "items" in schema or isinstance(schema.get("additionalProperties"), dict)


def _names() -> str:
    """Return ``names.yaml``: the settings keys, manager types and names of the standard plugins."""
    sections = {part: sorted(settings_schema()["properties"][part]["properties"]) for part in _SECTIONS}
    plugins = sorted(path.parent.name for path in WORKSPACE.glob("plugins/*/pyproject.toml"))
    names = sections | {"managerTypes": sorted(manager_types().values()), "plugins": plugins}
    return f"# {_NOTE}\n" + yaml.safe_dump(names, default_flow_style=None, width=120)
