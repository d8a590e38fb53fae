"""Lists the names that users store in their files and objects. ``names.txt`` of the last release is its output."""

import json
import re
import sys
from importlib.metadata import entry_points
from pathlib import Path

import yaml

ROOT = Path(__file__).parents[2]


def _yaml(path):
    return yaml.load((ROOT / path).read_text(), yaml.CSafeLoader)


def _keys(schema, path=""):
    """Yield each key of a JSON schema, and each value of an enumeration."""
    yield from (f"{path}={value}" for value in schema.get("enum", ()) if value is not None)
    for key, below in schema.get("properties", {}).items():
        yield f"{path}.{key}"
        yield from _keys(below, f"{path}.{key}")
    for key, mark in (("items", "[]"), ("additionalProperties", ".*"), ("else", "")):
        if isinstance(schema.get(key), dict):
            yield from _keys(schema[key], path + mark)
    for other in (*schema.get("anyOf", ()), *schema.get("oneOf", ())):
        yield from _keys(other, path)


def _parameters():
    for key, rule in _yaml("deploy/chart/files/parameters.yaml").items():
        yield key
        yield from (f"{key} {word}" for word in re.findall(r'"([^"]+)"', rule["condition"]) if word != key)


def _fields():
    for file in ROOT.glob("deploy/crds/*.yaml"):
        spec = _yaml(file)["spec"]
        for version in spec["versions"]:
            schema = version["schema"]["openAPIV3Schema"]
            yield from _keys(schema, f"{spec['group']}/{version['name']} {spec['names']['kind']}")


def listing():
    """Return lines of the form ``KIND NAME``."""
    kinds = {
        "chart": _keys(json.loads((ROOT / "deploy/chart/values.schema.json").read_text())),
        "field": _fields(),
        "parameter": _parameters(),
        "plugin": entry_points(group="dragoman.plugins").names,
        "setting": _keys(json.loads((ROOT / "deploy/settings.schema.json").read_text())),
    }
    return {f"{kind} {name.removeprefix('.')}" for kind, names in kinds.items() for name in names}


if __name__ == "__main__":
    sys.stdout.writelines(f"{line}\n" for line in sorted(listing()))
