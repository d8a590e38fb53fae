"""Loads the settings for a process that serves no node, such as the controller.

Such a process reads the same files as the agents, but uses only a few keys. An error in a part that only agents use
must not stop it, so that part is ignored with a warning.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from loguru import logger

from dragoman.config.environment import PREFIX
from dragoman.config.errors import SettingsError
from dragoman.config.layers import Layer, Stack
from dragoman.config.loading import Files, Source, check, merged
from dragoman.config.model import Settings
from dragoman.model.spelling import near_miss
from dragoman_kit.schema import keys

_NEEDED = ("driverName", "kubernetes", "blockedPlugins", "requiredPlugins")
"""Keys whose default is no safe replacement: it could be another driver or another cluster."""


def load(source: Source) -> Settings:
    """Load the settings; a part with an error gets its default, unless it is needed. Raises ``SettingsError``."""
    try:
        return source.load().settings
    except SettingsError as error:
        ignored = error

    files = source.read_files()
    environ = {name: value for name, value in source.environ.items() if _keeps_variable(source, name)}
    stack = replace(source, environ=environ).stack(files)

    # The needed keys stay in their own layers, so that an error in one is raised with the name of its file.
    needed = []
    for layer in stack.layers:
        needed.append(replace(layer, data={key: value for key, value in layer.data.items() if _is_needed(key)}))
    loaded = check(Stack([*filter(_is_valid, _parts(merged(stack))), *needed]))
    logger.warning("ignoring errors in settings that are not needed here: {}", ignored)
    return loaded.settings


def _is_needed(key: object) -> bool:
    """Return whether a top-level key is one of ``_NEEDED``, or a misspelling of one."""
    return key in _NEEDED or near_miss(str(key), keys(Settings)) in _NEEDED


def _keeps_variable(source: Source, name: str) -> bool:
    """Return whether a variable is valid, or sets a needed key so that its error must not be ignored."""
    try:
        replace(source, environ={name: source.environ[name]}).stack(Files(()))
    except SettingsError:
        return _is_needed(name.removeprefix(PREFIX).partition("__")[0])
    return True


def _parts(raw: dict[str, Any]) -> Iterator[Layer]:
    """Yield each optional setting or section as a layer of its own, which can be checked and dropped separately."""
    for key in raw.keys() & {"paths", "pluginConfigs", "logging"}:
        if isinstance(raw[key], dict):
            yield from (Layer(key, {key: {name: value}}) for name, value in raw[key].items())


def _is_valid(part: Layer) -> bool:
    try:
        check(Stack([part]))
    except SettingsError:
        return False
    return True
