"""Lists the names that operators write or read. Each ``names.txt`` in ``released/`` is its output."""

import functools
import json
import re
import sys
from importlib.metadata import entry_points
from pathlib import Path

import click
import yaml

from dragoman.builtin.monitoring.metrics import FAMILIES
from dragoman.cli.main import main

ROOT = Path(__file__).parents[2]


def _yaml(path):
    return yaml.safe_load((ROOT / path).read_text())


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


def _commands(command, context):
    yield context.command_path
    for option in command.params:
        if isinstance(option, click.Option):
            for flag in (*option.opts, *option.secondary_opts):
                yield f"{context.command_path} {flag}"
                yield from (f"{context.command_path} {flag}={each}" for each in getattr(option.type, "choices", ()))
    for name in command.list_commands(context) if isinstance(command, click.Group) else ():
        below = command.get_command(context, name)
        yield from _commands(below, click.Context(below, context, name))


def _metrics():
    for name, (labels, _) in FAMILIES.items():
        yield from (name, *(f"{name} {label}" for label in labels))
    # The controllers build their metrics while they run.
    for source in (*ROOT.glob("plugins/*/src/**/*.py"), *ROOT.glob("core/agent/src/dragoman/**/metrics.py")):
        yield from re.findall(r'"(dragoman_[a-z]+_[a-z_]+)"[,:]', source.read_text())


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


@functools.cache
def listing():
    """Return lines of the form ``KIND NAME``."""
    kinds = {
        "chart": _keys(json.loads((ROOT / "deploy/chart/values.schema.json").read_text())),
        "command": _commands(main, click.Context(main, info_name="dragoman")),
        "field": _fields(),
        "metric": _metrics(),
        "parameter": _parameters(),
        "plugin": entry_points(group="dragoman.plugins").names,
        "setting": _keys(json.loads((ROOT / "deploy/settings.schema.json").read_text())),
    }
    return {f"{kind} {name.removeprefix('.')}" for kind, names in kinds.items() for name in names}


if __name__ == "__main__":
    sys.stdout.writelines(f"{line}\n" for line in sorted(listing()))
