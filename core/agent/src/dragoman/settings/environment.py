"""Settings from the environment: ``DRAGOMAN_DRIVER_NAME``, ``DRAGOMAN_NRI__INDEX``.

``__`` separates levels. Names are matched to keys without regard to case and underscores, and values are read as the
key's type requires: text stays as it is, numbers and booleans as JSON, lists and objects as JSON. An empty variable
sets nothing.

Below ``deviceManagerConfigs`` and ``pluginConfigs``, the keys and types are those of the plugin's schema. If the plugin
is not installed, a value is JSON if it parses as JSON and text otherwise, and a name in capitals becomes camelCase.
"""

import contextlib
import dataclasses
import functools
import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from dragoman.settings.errors import LayeredFault
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART
from dragoman.settings.layers import Layer, Path
from dragoman.settings.model import Settings
from dragoman.standard.plugins import MANAGER_TYPES, PLUGIN_KEYS
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject, json_key
from dragoman_hookspecs.descriptors import Schema
from dragoman_kit import schema
from dragoman_kit.redaction import redact_text, secrets_in

PREFIX = "DRAGOMAN_"
CONFIG = "DRAGOMAN_CONFIG"
"""Names the main settings file for the command line; not a setting."""

LAYER_PREFIX = "environment "

SECTIONS = {MANAGER_PART: tuple(MANAGER_TYPES), PLUGIN_PART: PLUGIN_KEYS}
"""The parts with plugins' sections, each with the keys of the standard plugins, which need not be installed."""
type SectionSchemas = Mapping[str, Mapping[str, Schema]]
"""For each of ``SECTIONS`` the schemas of the plugins that are installed, by settings key."""

_ADDRESS = r"(?:[0-9]+(?:\.[0-9]+){3} | [0-9a-f]*:[0-9a-f:.]+)"
"""Loosely matches an IPv4 or IPv6 address."""
_SERVICE_LINK = re.compile(
    rf"""\w+ (?: _SERVICE_HOST = {_ADDRESS} | _SERVICE_PORT (?:_\w+)? = [0-9]+
      | _PORT (?:_[0-9]+_(?:TCP|UDP|SCTP))? = (?:tcp|udp|sctp):// \[? {_ADDRESS} \]? :[0-9]+
      | _PORT_[0-9]+_(?:TCP|UDP|SCTP) (?: _PROTO = (?:tcp|udp|sctp) | _PORT = [0-9]+ | _ADDR = {_ADDRESS} ) )""",
    re.VERBOSE,
)
"""Matches ``NAME=VALUE`` for the variables that Kubernetes sets in a pod for a Service named ``dragoman…``, such as
``DRAGOMAN_SERVICE_HOST=10.96.0.5`` or ``DRAGOMAN_PORT_443_TCP=tcp://10.96.0.5:443``.

The value has to match too. Otherwise a user's mistake such as ``DRAGOMAN_HEALTH_PORT=80`` would pass for one of them.
"""


class Environment:
    """Reads each ``DRAGOMAN_`` variable as a layer of its own, and collects the errors and warnings.

    A *layer* is one source of settings, and a later one wins. ``below`` is the merged content of the earlier layers.
    ``sections`` returns the schemas of the plugins' sections.
    """

    def __init__(self, sections: Callable[[], SectionSchemas], below: JsonObject) -> None:
        self._sections = functools.cache(sections)
        self._below = below
        self.layers: list[Layer] = []
        self.faults: list[LayeredFault] = []
        self.warnings: list[str] = []

    def read(self, environ: Mapping[str, str]) -> None:
        """Read all variables with our prefix. Raises nothing: see ``faults`` and ``warnings``."""
        seen: dict[Path, str] = {}
        for name in sorted(environ):
            if name == CONFIG or not name.startswith(PREFIX) or not environ[name]:
                continue
            try:
                path, value = self._setting(name, environ[name])
            except InvalidConfig as error:
                self._refuse(name, environ[name], self._missing_separator(name) or error)
                continue
            first = seen.setdefault(path, name)
            if first != name:
                self._refuse(name, value="", error=InvalidConfig.at("", f"names the same key as {first}"))
            self.layers.append(Layer(_layer(name), _nested(path, value), is_file=False))

    def _refuse(self, name: str, value: str, error: InvalidConfig) -> None:
        """Record a variable's error, or only a warning if Kubernetes has set the variable for a Service."""
        if _SERVICE_LINK.fullmatch(f"{name}={value}"):
            self.warnings.append(f"{_layer(name)} is ignored: Kubernetes sets it for a Service; see enableServiceLinks")
        else:
            self.faults += [LayeredFault(fault.path, fault.message, _layer(name)) for fault in error.faults]

    def _missing_separator(self, name: str) -> InvalidConfig | None:
        """Return the error for a name that is right except for single underscores between its levels."""
        levels = self._levels([word for word in name.removeprefix(PREFIX).split("_") if word], ())
        if levels is None or (meant := PREFIX + "__".join(levels)) == name:
            return None
        return InvalidConfig.at("", f"is not a known key; two underscores separate the levels, so write {meant}")

    def _levels(self, words: Sequence[str], path: Path) -> list[str] | None:
        """Group words into the keys below ``path``, such as ``PATHS``, ``RUN_DIR``. Return None if they fit no keys."""
        if not words:
            return []
        keys = {_fold(key): key for key in self._keys(path)}
        for count in range(len(words), 0, -1):
            level = "_".join(words[:count])
            if key := keys.get(_fold(level)):
                deeper = self._levels(words[count:], (*path, key))
                if deeper is not None:
                    return [level, *deeper]
        return None

    def _keys(self, path: Path) -> Iterable[str]:
        if not path or path[0] not in SECTIONS:
            return schema.keys(Settings, path)
        schemas = self._sections().get(path[0], {})
        return schema.keys(schemas[path[1]], path[2:]) if path[1:] else schemas

    def _setting(self, name: str, text: str) -> tuple[Path, Any]:
        """Return the path and the value that a variable sets. Raises ``InvalidConfig``."""
        words = name.removeprefix(PREFIX).split("__")
        first = _match(words[0], schema.keys(Settings))
        if first in SECTIONS and len(words) > 1:
            return self._section(first, words[1:], text)
        path = _key_path(Settings, words)
        return path, cast(Settings, path, text)

    def _section(self, root: str, words: Sequence[str], text: str) -> tuple[Path, Any]:
        """Return the path and the value of a variable below ``root``, which is one of ``SECTIONS``."""
        # Match the first word to a plugin's key: that of an installed plugin, one that a lower layer has set, or that
        # of a standard plugin. A key from the first two decides the spelling.
        schemas = self._sections().get(root, {})
        below = self._below.get(root)
        known = [*schemas, *(below if isinstance(below, Mapping) else ())]
        standard = [key for key in SECTIONS[root] if _fold(key) not in map(_fold, known)]
        key = _match(words[0], [*known, *standard], camel=True)

        if key not in schemas:
            return (root, key, *(_camel(word) for word in words[1:])), _parse(text)
        path = _key_path(schemas[key], words[1:], camel=True)
        try:
            value = cast(schemas[key], path, text)
        except InvalidConfig:
            value = _parse(text)  # the plugin's section is checked, and refused, with the plugin
        return (root, key, *path), value


def cast(cls: Schema, path: Sequence[str], text: str) -> Any:
    """Return the JSON value that ``text`` means at this path of a settings class. Raises ``InvalidConfig``.

    ``007`` stays text where the field is text. An object may be partial: it is checked when all layers are merged.
    """
    # ``hints`` are the types that the field may have.
    hints, name = schema.annotations_at(cls, path), schema.dotted(path)
    if not hints:
        raise InvalidConfig.at(name, schema.unknown_key(path[-1], schema.keys(cls, path[:-1])))

    # The text stays text if one of the types accepts it as it is. A field of any type prefers JSON.
    is_text = Any not in hints and any(_fits(hint, text) for hint in hints)
    value = text if is_text else _parse(text)
    may_be_partial = isinstance(value, dict) and any(map(dataclasses.is_dataclass, hints))
    if may_be_partial or any(_fits(hint, value) for hint in hints):
        return schema.normalise(cls, value, path)

    # The value fits none of the field's types. Report the error for the first type.
    fault = _type_errors(hints[0], value)[0]
    message = redact_text(fault.message, secrets_in({name: value}))
    needs_json = _is_container(hints[0]) and not isinstance(value, list | dict)
    advice = " (write it as JSON)" if needs_json else ""
    raise InvalidConfig.at(schema.below(name, fault.path), message + advice)


def _is_container(hint: Any) -> bool:
    return dataclasses.is_dataclass(hint) or _fits(hint, []) or _fits(hint, {})


def _fits(hint: Any, value: object) -> bool:
    return not _type_errors(hint, value)


def _key_path(cls: Schema, words: Sequence[str], *, camel: bool = False) -> Path:
    """Return the keys of the settings class that the words of a variable's name stand for."""
    path: Path = ()
    for word in words:
        path = (*path, _match(word, schema.keys(cls, path), camel=camel))
    return path


def _match(word: str, keys: Iterable[str], *, camel: bool = False) -> str:
    """Return the key that a word of a variable's name stands for. Raises ``InvalidConfig``.

    With ``camel``, an unknown word is converted to camelCase instead of being refused.
    """
    matching = list(dict.fromkeys(key for key in keys if _fold(key) == _fold(word)))
    if len(matching) > 1:
        raise InvalidConfig.at("", f"{word} can mean {' or '.join(matching)}")
    if matching:
        return matching[0]
    if camel and word:
        return _camel(word)
    raise InvalidConfig.at("", f"{word} {schema.unknown_key(word, keys)}")


def _fold(name: str) -> str:
    """Return a name without case and separators, for comparing."""
    return name.replace("_", "").replace("-", "").lower()


def _camel(word: str) -> str:
    """Turn a word in capitals, such as ``RUN_DIR``, into camelCase. Any other word is kept as it was written."""
    return json_key(word.strip("_").lower()) if word == word.upper() else word


def _parse(text: str) -> Any:
    """Return the JSON value of the text, or the text if it is not JSON."""
    with contextlib.suppress(ValueError, RecursionError):
        value = json.loads(text)
        if not schema.json_errors(value):
            return value
    return text


def _type_errors(hint: Any, value: object) -> Sequence[Fault]:
    try:
        schema.decode(hint, value)
    except InvalidConfig as error:
        return error.faults
    return ()


def _nested(path: Path, value: Any) -> JsonObject:
    nested: Any = value
    for key in reversed(path):
        nested = {key: nested}
    return dict(nested)


def _layer(name: str) -> str:
    return LAYER_PREFIX + name
