"""Finds and reads a node's settings files, in YAML, TOML or JSON.

There is one *main* file, by default ``/etc/dragoman/settings.yaml``. The files in the folder ``conf.d`` beside it are
*drop-ins*, which are applied on top of it in name order. Each file is one *layer* of the settings, and errors name it.
The module ``loading`` merges the layers and checks their keys.
"""

import contextlib
import os
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from dragoman.settings.errors import LayeredFault, SettingsError
from dragoman.settings.kinds import CONFIG_FRAGMENT, NODE_CONFIG
from dragoman_hookspecs import JsonObject
from dragoman_kit import schema
from dragoman_kit.documents import DocumentError, parse_settings

DEFAULT_FILE = Path("/etc/dragoman/settings.yaml")
SUFFIXES = (".yaml", ".yml", ".toml", ".json")

MAX_BYTES = 2 << 20
_TOO_LARGE = f"is larger than the limit of {MAX_BYTES >> 20} MiB"
_TYPES = {str: "text", int: "a number", float: "a number", bool: "true or false", list: "a list"}
"""What an error message calls each type."""


def settings(path: Path, *, required: bool = True) -> JsonObject:
    """Read a settings file: the ``spec`` of a NodeConfig, or the whole object.

    An empty file sets nothing, nor does a missing one that is not ``required``. Raises ``SettingsError``.
    """
    return spec(read(path, required=required), str(path))


def read(path: Path, *, required: bool = True) -> Any:
    """Return the only document of a file. Raises ``SettingsError``."""
    try:
        content = _content(path)
    except OSError as error:
        if isinstance(error, FileNotFoundError) and not required:
            return {}
        raise SettingsError.of_layer(str(path), f"cannot be read: {error.strerror}") from None
    return parse(content, str(path))


def parse(content: bytes, name: str) -> Any:
    """Return the only document of the settings file with this name. Raises ``SettingsError`` with file and line."""
    if len(content) > MAX_BYTES:
        raise SettingsError.of_layer(name, _TOO_LARGE)
    try:
        documents = parse_settings(content, toml=name.lower().endswith(".toml"))
    except DocumentError as error:
        raise SettingsError([LayeredFault("", str(error), name, line=error.line)]) from None
    if len(documents) > 1:
        raise SettingsError.of_layer(name, f"must hold one document, holds {len(documents)}")
    return documents[0] if documents else {}


def spec(document: Any, layer: str) -> JsonObject:
    """Return the settings of a document: itself, or the ``spec`` of a whole NodeConfig. Raises ``SettingsError``."""
    if isinstance(document, Mapping) and "kind" in document:
        if document["kind"] != NODE_CONFIG:
            raise SettingsError.of_layer(layer, f"must be {NODE_CONFIG}, is {document['kind']!r}", "kind")
        document = document.get("spec", {})
        document = {} if document is None else document
    if not isinstance(document, Mapping):
        raise SettingsError.of_layer(layer, f"must hold an object with settings, holds {_TYPES[type(document)]}")
    return plain_data(document, layer)


def is_fragment(document: Any) -> bool:
    """Return whether a drop-in's document is a ConfigFragment. That is not merged like a layer, and only adds items."""
    return isinstance(document, Mapping) and document.get("kind") == CONFIG_FRAGMENT


def plain_data(document: Mapping[str, Any], layer: str) -> JsonObject:
    """Return a document if it is JSON data within the limits. Raises ``SettingsError``."""
    # Editors find the JSON schema of a file under this key.
    data = {key: value for key, value in document.items() if key != "$schema"}
    if _expands_too_much(data):
        raise SettingsError.of_layer(layer, f"{_TOO_LARGE} once its aliases and the paths of its keys are written out")
    if faults := schema.json_errors(data):
        raise SettingsError(LayeredFault(fault.path, fault.message, layer) for fault in faults)
    return data


def main_file(default: Path) -> tuple[Path, list[str]]:
    """Return the main file to read, and warnings about its alternatives that exist too.

    It is the default file if that exists, and otherwise one with the same name and another suffix.
    """
    paths = [path for path in _alternatives(default) if os.path.lexists(path)] or [default]
    return paths[0], [f"{path} is not read: {paths[0].name} is the main file" for path in paths[1:]]


def drop_ins(main: Path) -> tuple[list[Path], list[str]]:
    """List the settings files in ``conf.d`` in name order, and warnings about others. Raises ``SettingsError``."""
    paths = _conf_d(main)
    reason = f"its name does not end in {', '.join(SUFFIXES[:-1])} or {SUFFIXES[-1]}"
    warnings = [f"{path} is not read: {reason}" for path in paths if path.suffix not in SUFFIXES]
    warnings += (unread_local_file(path) for path in local_files(main) if os.path.lexists(path))
    return [path for path in paths if path.suffix in SUFFIXES], warnings


def local_files(main: Path) -> list[Path]:
    """List the files such as ``settings.local.yaml``. The library dynaconf would load them, but an agent does not."""
    return [main.parent / f"{main.stem}.local{suffix}" for suffix in SUFFIXES]


def unread_local_file(path: Path) -> str:
    """Return the warning for one of the ``local_files``."""
    return f"{path} is not read: to apply it on top of the main file, move it into {path.parent / 'conf.d'}"


def is_drop_in(path: Path) -> bool:
    """Return whether an agent would read the file as a drop-in."""
    return path.absolute().parent.name == "conf.d" and path.suffix in SUFFIXES


def is_main(path: Path) -> bool:
    """Return whether the file is named like a main file. An editor's ``.vscode/settings.json`` is not."""
    if path.name == DEFAULT_FILE.name:
        return True
    is_named = path.stem == DEFAULT_FILE.stem and path.suffix in SUFFIXES
    return is_named and not path.absolute().parent.name.startswith(".")


def candidates(main: Path) -> Sequence[Path]:
    """List the files that may hold settings, lowest layer first, without reading them. Some need not exist."""
    paths = _alternatives(main)[::-1]
    with contextlib.suppress(SettingsError):
        paths += (path for path in _conf_d(main) if path.suffix in SUFFIXES)
    return paths


def find_paths(main: Path, key: str) -> list[str]:
    """Return the values of a key of ``paths``, such as ``stateDir``, with that of the highest layer first.

    This searches the text of the files, so it works even if they cannot be parsed.
    """
    # Outside a comment: the key, perhaps quoted, then ":" or "=", then an absolute path, which is captured.
    pattern = re.compile(rf"""^[^#\n]*?{key}["']?\s*[:=]\s*["']?(/[^\n"',}}#\0]*)""", re.MULTILINE)
    values: list[str] = []
    for path in candidates(main):
        with contextlib.suppress(OSError):
            values += pattern.findall(_content(path).decode(errors="replace"))
    return [value.rstrip() for value in reversed(values)]


def _alternatives(main: Path) -> list[Path]:
    """Return the paths that the main file may have. Only the default name can have another suffix."""
    return list(map(main.with_suffix, SUFFIXES)) if main.name == DEFAULT_FILE.name else [main]


def _conf_d(main: Path) -> list[Path]:
    folder = main.parent / "conf.d"
    try:
        # A mounted ConfigMap keeps its data in the hidden folder ..data.
        return sorted(path for path in folder.iterdir() if not path.name.startswith("."))
    except FileNotFoundError, NotADirectoryError:
        return []
    except OSError as error:
        raise SettingsError.of_layer(str(folder), f"cannot be read: {error.strerror}") from None


def _content(path: Path) -> bytes:
    """Read at most one byte more than the limit, which is enough to tell that a file is too large."""
    with path.open("rb") as file:
        return file.read(MAX_BYTES + 1)


def _expands_too_much(data: JsonObject) -> bool:
    """Return whether the data would exceed ``MAX_BYTES`` when it is merged.

    Merging keeps a copy of each value under its whole path, which for a small file can exhaust memory.
    """
    size = 0
    pending: list[tuple[int, Any]] = [(0, data)]
    """The values that are still to be counted, each with the length of its path."""
    while pending and size <= MAX_BYTES:
        path_size, value = pending.pop()
        size += path_size + (len(value) if isinstance(value, str) else 1)
        if isinstance(value, dict):
            pending += ((path_size + len(key) + 1, item) for key, item in value.items())
        elif isinstance(value, list):
            pending += ((1, item) for item in value)
    return size > MAX_BYTES
