"""Derives a JSON schema, and the reference tables, from the settings classes of the agent and the standard plugins.

The schema for editors, the CRDs, the chart's schema and ``docs/reference/settings.md`` are all generated from it.
An *entry* is the schema of one setting. Its *spellings* are the ways in which users may write the value, such as
``60`` or ``1m``.
"""

import dataclasses
import enum
import functools
import json
from collections.abc import Iterator, Mapping
from importlib.metadata import entry_points
from pathlib import Path, PurePath
from typing import Any, Literal, get_args, get_origin

from field_tables import field_docstrings, one_line

from dragoman.cli import descriptors
from dragoman.settings import Settings, controller_sections
from dragoman.settings.host_only import host_only_keys
from dragoman.settings.installed import Installed, section_schemas
from dragoman.settings.losses import MERGE
from dragoman.settings.model import LIVE
from dragoman_hookspecs import Commands, Descriptor, JsonObject, json_key, values
from dragoman_kit.host import Selector
from dragoman_kit.schema import annotations_at, field_types, format_of, types_at

HOST_ONLY = "x-host-only"
"""Marks an entry that can be set only in a node's files or environment, not by an object in the cluster."""
FORMAT = "x-format"
"""The ``values.Format`` of an entry, whose other keywords describe only the normal form. See ``spellings``."""
_CONTROLLER = "controller"
"""The note on a setting that only the controller reads, from its own files when it starts."""
_SCALARS = {bool: "boolean", int: "integer", float: "number", str: "string", PurePath: "string"}
_ENABLED = {
    "type": "boolean",
    "default": True,
    "description": "`false` turns it off. Devices in use keep working.",
    FORMAT: values.BOOLEAN,
}
_FORMAT_NAMES: Mapping[object, str] = {
    values.DURATION: "duration",
    values.RATE: "rate",
    values.QUANTITY: "quantity",
    values.PCI_ADDRESS: "PCI address",
    values.PCI_ID: "PCI ID",
}


@functools.cache
def _standard_plugins() -> list[Descriptor]:
    """Return the descriptors of the workspace's plugins that have settings."""
    names = {path.parent.name for path in Path(__file__).resolve().parents[1].glob("plugins/*/pyproject.toml")}
    entries = [entry for entry in entry_points(group="dragoman.plugins") if entry.name in names]
    if missing := names - {entry.name for entry in entries}:
        raise SystemExit(f"install these plugins first: {', '.join(sorted(missing))}")
    return [plugin for plugin in descriptors.installed(entries) if not isinstance(plugin, Commands)]


@functools.cache
def settings_schema() -> JsonObject:
    """Return the schema of a settings file. Sections of other plugins are allowed and not described."""
    schema = schema_of(Settings)
    # `part` is deviceManagerConfigs or pluginConfigs, and `classes` has the settings class of each plugin in it.
    for part, classes in section_schemas(_standard_plugins()).items():
        sections = {key: schema_of(cls) for key, cls in sorted(classes.items())}
        for section in sections.values():
            section["properties"] = {"enabled": _ENABLED, **section["properties"]}
        schema["properties"][part]["properties"] = sections
    return schema


def schema_of(hint: Any) -> JsonObject:
    """Return the schema of a type annotation."""
    # `annotations_at` splits a union, and `types_at` returns a member's plain type, without its format.
    members = [member for member in annotations_at(hint) if member is not type(None)]
    choices = [_single(*types_at(member)) for member in members]
    if len(choices) > 1:
        return {"anyOf": choices}
    format_ = format_of(members[0])
    return choices[0] | ({FORMAT: format_} if format_ else {})


def spellings(entry: JsonObject) -> JsonObject:
    """Return the keywords that accept the spellings of an entry, in place of its ``type`` and ``enum``."""
    format_ = entry.get(FORMAT)
    if format_ is None:
        return {key: entry[key] for key in ("type", "enum") if key in entry}
    if format_.choices:
        # Not a pattern, because the error for an enum lists what to write.
        names: list[str] = []
        for change_case in (str, str.lower, str.upper, str.capitalize):
            names += map(change_case, format_.choices)
        return {"type": "string", "enum": list(dict.fromkeys(names))}

    types = [*format_.types, "string"] if format_.types else "string"
    keywords: JsonObject = {"type": types, "pattern": f"^({format_.pattern})$"}
    if format_ is values.BOOLEAN:  # It may be written as 0 or 1.
        keywords |= {"minimum": 0, "maximum": 1}
    return keywords


def _single(hint: Any) -> JsonObject:
    """Return the schema of a type that is not a union."""
    origin, arguments = get_origin(hint), get_args(hint)
    if hint is Any:
        return {}
    if origin is Literal or isinstance(hint, enum.EnumType):
        choices = list(arguments) or [member.value for member in hint]
        return {"type": _SCALARS[type(choices[0])], "enum": choices}
    if origin is None:
        return _object(hint) if dataclasses.is_dataclass(hint) else {"type": _scalar(hint)}
    if issubclass(origin, Mapping):
        return {"type": "object", "additionalProperties": schema_of(arguments[1])}
    return {"type": "array", "items": schema_of(arguments[0])}


def _scalar(cls: type) -> str:
    return next(name for base, name in _SCALARS.items() if issubclass(cls, base))


def _object(cls: Any) -> JsonObject:
    """Return the schema of a dataclass, with the docstrings of its fields as descriptions."""
    properties: JsonObject = {}
    required = []
    descriptions = field_docstrings(cls)
    for field in dataclasses.fields(cls):
        key = json_key(field.name)
        entry = schema_of(field_types(cls)[key])
        if field.name in descriptions:
            entry["description"] = descriptions[field.name]

        has_scalar_default = isinstance(field.default, tuple(_SCALARS))
        has_default_items = isinstance(field.default, tuple) and bool(field.default)
        if has_scalar_default or has_default_items:
            entry["default"] = json.loads(json.dumps(field.default, default=str))  # Tuples become lists, paths text.
        elif field.default is dataclasses.MISSING and field.default_factory is dataclasses.MISSING:
            required.append(key)

        if key in host_only_keys(cls):
            entry[HOST_ONLY] = True
        properties[key] = entry

    schema: JsonObject = {"type": "object", "description": one_line(cls.__doc__), "additionalProperties": False}
    if required:
        schema["required"] = required
    return schema | {"properties": properties}


def editor_schema() -> str:
    """Return ``deploy/settings.schema.json``."""
    head = {"$schema": "http://json-schema.org/draft-07/schema#", "title": "Dragoman settings"}
    return json.dumps(head | _with_spellings(settings_schema()), indent=2, ensure_ascii=False) + "\n"


def _with_spellings(entry: JsonObject) -> JsonObject:
    """Return a schema as editors need it: with all spellings, and with the marker ``MERGE`` allowed in lists.

    A list that has this marker as an item extends the list of an earlier settings file instead of replacing it.
    """
    result = {key: value for key, value in entry.items() if key != FORMAT} | spellings(entry)
    for key in ("items", "additionalProperties"):
        if isinstance(entry.get(key), dict):
            result[key] = _with_spellings(entry[key])
    if "items" in entry:
        # With anyOf, editors would show two errors for each wrong item.
        result["items"] = {"if": {"const": MERGE}, "else": result["items"]}
    if "properties" in entry:
        result["properties"] = {key: _with_spellings(child) for key, child in entry["properties"].items()}
    return result


def reference() -> str:
    """Return the tables of ``docs/reference/settings.md``."""
    top_level = settings_schema()["properties"]
    live_keys = set(map(json_key, LIVE))  # The agent's other settings need a restart.
    tables: dict[str, list[list[str]]] = {"Agent": [], "`pools`": []}
    for key, entry in top_level.items():
        row, *rows_below = _rows(key, entry, notes=() if key in live_keys else ("restart",))
        tables["Agent"].append(row)
        if key not in section_schemas(()):
            tables["`pools`" if key == "pools" else "Agent"] += rows_below

    # Each plugin's section below ``deviceManagerConfigs`` and ``pluginConfigs`` gets a table of its own.
    of_controller = controller_sections.settings_keys(Installed(descriptors=_standard_plugins()))
    for part in section_schemas(()):
        for name, section in top_level[part]["properties"].items():
            notes = (_CONTROLLER,) if name in of_controller else ()
            tables[f"`{part}.{name}`"] = list(_section_rows(section, notes))

    tables["Selectors"] = list(_section_rows(schema_of(Selector), notes=()))
    return "\n".join(_table(title, rows) for title, rows in tables.items() if rows)


def _section_rows(section: JsonObject, notes: tuple[str, ...]) -> Iterator[list[str]]:
    for key, entry in section["properties"].items():
        if key != "enabled":  # Every section has it.
            yield from _rows(key, entry, notes)


def _table(title: str, rows: list[list[str]]) -> str:
    """Return a table under a heading, without the columns that are empty in all rows."""
    columns = [
        (name, "---", *cells)
        for name, *cells in zip(("key", "type", "default", "notes", "meaning"), *rows, strict=True)
        if any(cells)
    ]
    return f"## {title}\n\n" + "".join(f"| {' | '.join(row)} |\n" for row in zip(*columns, strict=True))


def _rows(path: str, entry: JsonObject, notes: tuple[str, ...], *, required: bool = False) -> Iterator[list[str]]:
    """Yield the table row of a setting, and those of the settings below it."""
    if entry.get(HOST_ONLY) and not {"host only", _CONTROLLER} & set(notes):
        notes = (*notes, "host only")
    default = "required" if required else ""
    if "default" in entry:
        default = f"`{json.dumps(entry['default'])}`"
    yield [f"`{path}`", _type_name(entry), default, ", ".join(notes), entry.get("description", "").replace("|", r"\|")]

    if "items" in entry:
        path, entry = f"{path}[]", entry["items"]
    elif "properties" not in entry and entry.get("additionalProperties"):
        path, entry = f"{path}.*", entry["additionalProperties"]
    listed_once = _selector_keys(entry)
    for key, child in entry.get("properties", {}).items():
        if key not in listed_once:
            yield from _rows(f"{path}.{key}", child, notes, required=key in entry.get("required", ()))


def _selector_keys(entry: JsonObject) -> set[str]:
    """Return the keys that an entry has from ``Selector``. The set is empty if the entry is not a selector."""
    common = schema_of(Selector)["properties"]
    return set(common) if common.items() <= entry.get("properties", {}).items() else set()


def _type_name(entry: JsonObject) -> str:
    if "enum" in entry:
        return ", ".join(f"`{value}`" for value in entry["enum"])
    if entry.get(FORMAT) in _FORMAT_NAMES:
        return _FORMAT_NAMES[entry[FORMAT]]
    if _selector_keys(entry):
        return "[selector](#selectors)"
    if "anyOf" in entry:
        return " or ".join(map(_type_name, entry["anyOf"]))
    return f"list of {_type_name(entry['items'])}" if "items" in entry else str(entry.get("type", "any"))
