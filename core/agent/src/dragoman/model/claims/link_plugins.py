"""Reads and validates the parameter ``linkPlugins``, which holds the parameters of each link plugin by its name."""

from collections.abc import Iterable, Mapping
from dataclasses import field, make_dataclass
from functools import cache
from typing import Any

from dragoman.model.packages import package_note
from dragoman_hookspecs import Fault, InvalidConfig, LinkPlugin
from dragoman_hookspecs.descriptors import Schema
from dragoman_kit import schema

KEY = "linkPlugins"


def named(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the parameters of each plugin that a device's parameters name.

    A plugin whose value is ``null`` is left out. That is how a claim removes a plugin that its class names.
    """
    entries = parameters.get(KEY)
    return {name: values for name, values in entries.items() if values is not None} if isinstance(entries, dict) else {}


def schema_of(plugins: Iterable[LinkPlugin]) -> Schema:
    """Return a class whose only parameter is ``linkPlugins``, so that decoding and class rules treat it like others."""
    classes: list[tuple[str, Any]] = sorted((plugin.type, plugin.parameters) for plugin in plugins)
    return _schema(tuple(classes))


@cache
def _schema(plugins: tuple[tuple[str, Any], ...]) -> Schema:
    fields = [(name, parameters | None, field(default=None)) for name, parameters in plugins]
    entries: Any = make_dataclass("LinkPlugins", fields, frozen=True, kw_only=True)
    only_field = ("link_plugins", entries | None, field(default=None))
    return make_dataclass("LinkPluginParameters", [only_field], frozen=True, kw_only=True)


def errors(parameters: Mapping[str, Any], plugins: Iterable[LinkPlugin]) -> list[Fault]:
    """Return what is wrong with ``linkPlugins`` if ``plugins`` are the installed ones."""
    installed = {plugin.type: plugin for plugin in plugins}
    not_installed = named(parameters).keys() - installed
    faults = [Fault(schema.below(KEY, name), _missing(name, installed)) for name in not_installed]

    # Validate the entries of the installed plugins, or else the value that should have been a mapping.
    value = parameters.get(KEY)
    if isinstance(value, dict):
        value = {name: values for name, values in value.items() if name in installed}
    try:
        schema.decode(schema_of(installed.values()), {KEY: value})
    except InvalidConfig as error:
        faults += error.faults
    return sorted(faults, key=str)


def _missing(name: str, installed: Mapping[str, LinkPlugin]) -> str:
    if package := package_note(KEY, name):
        return f"no link plugin of this name is installed{package}: install it"
    if close := schema.close_keys(name, installed):
        return f"no link plugin of this name is installed: did you mean {' or '.join(close)}?"
    others = f" (there is {', '.join(sorted(installed))})" if installed else ""
    return f"no link plugin of this name is installed{others}: correct the name, or install its distribution"
