"""Loads the settings for a process that serves no node, such as the controller.

Such a process reads the same files as the agents, but uses only a few keys. An error in a part that only agents use
must not stop it, so that part is ignored with a warning.

Settings come in *layers*, such as a file or an environment variable. A ``Stack`` merges them, and ``check`` validates
the result.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from loguru import logger

from dragoman.model.spelling import near_miss
from dragoman.settings.environment import PREFIX
from dragoman.settings.errors import SettingsError
from dragoman.settings.layers import Layer, Stack
from dragoman.settings.loading import Files, Loaded, Source, check, merged
from dragoman.settings.model import Settings
from dragoman_hookspecs import Descriptor
from dragoman_kit.schema import keys

_NEEDED = ("driverName", "kubernetes", "blockedPlugins", "requiredPlugins")
"""Keys whose default is no safe replacement: it could be another driver or another cluster."""


def load(source: Source) -> Settings:
    """Load the settings; a part with an error gets its default, unless it is needed. Raises ``SettingsError``."""
    loaded, ignored = _load(source, plugins=())
    if ignored:
        logger.warning("ignoring errors in settings that are not needed here: {}", ignored)
    return loaded.settings


def load_for(source: Source, plugins: Sequence[Descriptor]) -> Settings:
    """Load the settings to run ``plugins`` with, so that a null in their sections does not lift a restriction."""
    loaded, _ = _load(source, plugins)
    for fault in loaded.empty_values:
        logger.error("{}; until then, that part of the settings allows nothing", fault)
    return loaded.settings


def _load(source: Source, plugins: Sequence[Descriptor]) -> tuple[Loaded, SettingsError | None]:
    """Return the settings, and the errors in the parts that were left out."""
    try:
        return check(source.stack(source.read_files()), plugins), None
    except SettingsError as error:
        ignored = error

    # Build the settings again, from only those keys that this process uses.
    files = source.read_files()
    environ = {name: value for name, value in source.environ.items() if _keeps_variable(source, name)}
    stack = replace(source, environ=environ).stack(files)
    optional = [layer for layer in _optional_settings(merged(stack, plugins)) if _is_valid(layer)]

    # The needed keys stay in their own layers, so that an error in one is raised with the name of its file.
    needed = []
    for layer in stack.layers:
        needed.append(replace(layer, data={key: value for key, value in layer.data.items() if _is_needed(key)}))

    return check(Stack([*optional, *needed]), plugins), ignored


def _is_needed(key: object) -> bool:
    """Return whether a top-level key is one of ``_NEEDED``, or a misspelling of one."""
    return key in _NEEDED or near_miss(str(key), keys(Settings)) in _NEEDED


def _keeps_variable(source: Source, name: str) -> bool:
    """Return whether a variable is valid, or sets a needed key so that its error must not be ignored."""
    try:
        replace(source, environ={name: source.environ[name]}).stack(Files(()))
    except SettingsError:
        top_level_key = name.removeprefix(PREFIX).partition("__")[0]
        return _is_needed(top_level_key)
    return True


def _optional_settings(raw: dict[str, Any]) -> Iterator[Layer]:
    """Yield the settings that this process uses but can do without, each as a layer that can be checked by itself."""
    for key in raw.keys() & {"paths", "pluginConfigs", "logging"}:
        if isinstance(raw[key], dict):
            yield from (Layer(key, {key: {name: value}}) for name, value in raw[key].items())


def _is_valid(part: Layer) -> bool:
    try:
        check(Stack([part]))
    except SettingsError:
        return False
    return True
