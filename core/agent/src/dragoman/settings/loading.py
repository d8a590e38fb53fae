"""Loads a node's settings into one validated, frozen ``Settings``.

Settings come in *layers*, and a later one wins: the main file, the drop-ins in ``conf.d``, the node's NodeConfig, and
the environment. A ``Source`` reads and merges them. The result, ``Loaded``, also knows which layer set each value.

A *drop-in* is a further settings file in that folder.
"""

import dataclasses
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from typing import Any

from dragoman.settings import files
from dragoman.settings.environment import Environment, SectionSchemas
from dragoman.settings.errors import LayeredFault, SettingsError
from dragoman.settings.installed import section_part
from dragoman.settings.kinds import NODE_CONFIG
from dragoman.settings.layers import DEFAULTS, Layer, Stack, origin, walk, without_nulls
from dragoman.settings.losses import IgnoredMerge, Loss
from dragoman.settings.model import Limits, Paths, Settings
from dragoman.settings.unpooled import unpooled_entries
from dragoman_hookspecs import Descriptor, Fault, InvalidConfig, JsonObject, json_key
from dragoman_kit import schema
from dragoman_kit.json_access import object_at
from dragoman_kit.redaction import REDACTED
from dragoman_kit.schema import dotted, types_at


@dataclass(frozen=True, slots=True, kw_only=True)
class Loaded:
    """Checked settings and where they came from."""

    settings: Settings
    origins: Mapping[str, str]
    """The layer of each path that was set, such as ``nri.index``. Any other path has its default."""
    raw: JsonObject
    """What was set, in the form of a NodeConfig's ``spec``."""
    warnings: tuple[str, ...] = ()
    """Messages for the user."""
    losses: tuple[Loss, ...] = ()
    """The pools, entries and devices that one layer has taken away from another."""
    empty_values: tuple[LayeredFault, ...] = ()
    """The nulls and empty lists that would lift a restriction. The part that has one is loaded, and allows nothing."""
    controller_sections: tuple[LayeredFault, ...] = ()
    """The NodeConfig's sections that were left out, because only the controller reads such settings."""

    def origin(self, path: str) -> str:
        """Return the layer that set a path, or else its nearest parent."""
        return origin(self.origins, path, DEFAULTS)

    def effective(self) -> JsonObject:
        """Return all values, defaults included, in the form of a NodeConfig's ``spec``."""
        return with_defaults(self.settings)

    def keeping(self, old: Loaded, names: Sequence[str]) -> Loaded:
        """Return a copy in which these fields of ``Settings`` have the values and origins of ``old``."""
        keys = set(map(json_key, names))

        def mixed(new: Mapping[str, Any], kept: Mapping[str, Any]) -> JsonObject:
            return {
                **{path: value for path, value in new.items() if _top_key(path) not in keys},
                **{path: value for path, value in kept.items() if _top_key(path) in keys},
            }

        settings = dataclasses.replace(self.settings, **{name: getattr(old.settings, name) for name in names})
        origins, raw = mixed(self.origins, old.origins), mixed(self.raw, old.raw)
        return dataclasses.replace(self, settings=settings, origins=origins, raw=raw)


@dataclass(frozen=True, slots=True)
class Files:
    """The content of the settings files at one moment."""

    layers: tuple[Layer, ...]
    warnings: tuple[str, ...] = ()
    fragments: tuple[Layer, ...] = ()
    """The drop-ins that hold a ConfigFragment."""

    def plus(self, name: str, document: Any, *, is_drop_in: bool) -> Files:
        """Return a copy with one more file on top. Raises ``SettingsError``."""
        if is_drop_in and files.is_fragment(document):
            return dataclasses.replace(self, fragments=(*self.fragments, Layer(name, files.plain_data(document, name))))
        return dataclasses.replace(self, layers=(*self.layers, Layer(name, files.spec(document, name))))


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """Where a process finds its settings. Every method raises ``SettingsError`` with all errors that it found."""

    main: Path = dataclasses.field(kw_only=False)
    """The main file, with ``conf.d`` beside it."""
    environ: Mapping[str, str]
    required: bool = False
    """Whether ``main`` must exist. If not, it may be absent, and a ``settings.yaml`` may have another suffix."""
    sections: Callable[[], SectionSchemas] = dict
    """Returns the plugins' settings classes. Called only if the environment sets a plugin's key."""

    def load(self, node_config: Mapping[str, Any] | None = None) -> Loaded:
        """Read, merge and check all layers."""
        try:
            contents = self.read_files()
        except SettingsError as error:
            raise self.with_environment_errors(error) from None
        return self.combine(contents, node_config)

    def with_environment_errors(self, error: SettingsError) -> SettingsError:
        """Add the errors of the environment to those of files that cannot be read."""
        return SettingsError([*error.faults, *self._environment({}).faults])

    def read_files(self) -> Files:
        """Read the files without checking their keys."""
        main = self.main
        unread: list[str] = []  # warnings about main files with another suffix
        if not self.required:
            main, unread = files.main_file(self.main)
        drop_ins, warnings = files.drop_ins(main)

        contents = Files(layers=(), warnings=(*unread, *warnings))
        faults: list[LayeredFault] = []
        for path in (main, *drop_ins):
            try:
                is_drop_in = path != main
                document = files.read(path, required=self.required or is_drop_in)
                contents = contents.plus(str(path), document, is_drop_in=is_drop_in)
            except SettingsError as error:
                faults += error.faults

        if faults:
            raise SettingsError(faults)
        return contents

    def stack(self, found: Files, node_config: Mapping[str, Any] | None = None) -> Stack:
        """Merge the files, the NodeConfig (or its spec) and the environment, with the warnings of all three."""
        stack = Stack(found.layers)
        if node_config is not None:
            name = layer_name(node_config)
            stack.add(Layer(name, files.spec(node_config, name), is_file=False))

        environment = self._environment(stack.values())
        if environment.faults:
            raise SettingsError(environment.faults)
        # Collected before the environment is added, because a null in a variable is deliberate and needs no warning.
        warnings = [*found.warnings, *stack.warnings, *environment.warnings]
        for layer in environment.layers:
            stack.add(layer)
        stack.warnings = warnings
        return stack

    def combine(self, found: Files, node_config: Mapping[str, Any] | None = None) -> Loaded:
        """Merge all layers and check the agent's own keys."""
        return check(self.stack(found, node_config))

    def run_dir(self) -> Path:
        """Return ``paths.runDir``, which has the agent's control socket.

        This works even if the files have errors, because that is when users need to ask the running agent.
        """
        try:
            return self.load().settings.paths.run_dir
        except SettingsError:
            if self.required and not self.main.exists():
                raise
            named = (self.environ.get("DRAGOMAN_PATHS__RUN_DIR"), *files.find_paths(self.main, "runDir"))
            return Path(next(filter(None, named), Paths().run_dir))

    def _environment(self, below: JsonObject) -> Environment:
        environment = Environment(self.sections, below)
        environment.read(self.environ)
        return environment


def merged(stack: Stack, plugins: Sequence[Descriptor] = ()) -> JsonObject:
    """Return the merged values of a stack without checking them.

    A null resets its key, unless that would lift a restriction in the section of one of the ``plugins``.
    """
    values = stack.values()
    kept = set()
    for plugin in plugins:
        section = (section_part(plugin), plugin.settings_key)
        kept |= {(*section, *path) for path in schema.empty_paths(plugin.settings, object_at(values, *section))}
    return without_nulls(values, lambda path: path not in kept and types_at(Settings, path))


def empty_values(raw: JsonObject, plugins: Sequence[Descriptor], base: str = "") -> list[Fault]:
    """Return the empty values that would lift a restriction, in the agent's own keys and in the plugins' sections."""
    faults = schema.empty_errors(Settings, raw, base)
    for plugin in plugins:
        section = (section_part(plugin), plugin.settings_key)
        faults += schema.empty_errors(plugin.settings, object_at(raw, *section), schema.below(base, dotted(section)))
    return list(dict.fromkeys(faults))  # several plugins may share a section


def redacted_values(data: object, path: tuple[schema.Segment, ...] = ()) -> Iterator[Fault]:
    """Yield an error for each value that was copied from an output in which it is hidden."""
    if isinstance(data, str) and REDACTED in data:
        yield Fault(dotted(path), f"has the placeholder {REDACTED}; write the real value, or remove the key")
    elif isinstance(data, Mapping | list):
        for step, child in data.items() if isinstance(data, Mapping) else enumerate(data):
            yield from redacted_values(child, (*path, step))


def check(stack: Stack, plugins: Sequence[Descriptor] = ()) -> Loaded:
    """Validate the merged values of a stack. Raises ``SettingsError`` with the path and layer of every error.

    The sections of the ``plugins`` are searched for empty values.
    """
    origins, raw = stack.origins(), merged(stack, plugins)
    if placeholders := list(redacted_values(raw)):
        raise SettingsError(stack.located(placeholders))
    try:
        settings = schema.decode(Settings, raw)
    except InvalidConfig as error:
        raise SettingsError(stack.located(error.faults)) from None

    # Keep only the origins of values that are still set, and not reset by a null. A list item counts with its list.
    set_paths = {dotted(path) for path, _ in walk(raw)}
    origins_of_set = {path: layer for path, layer in origins.items() if re.sub(r"\[\d+\]$", "", path) in set_paths}

    # Devices can be left without a pool because a layer has dropped a pool, or a value of its filter. That loss is
    # reported already, so its consequence is not reported as a second one.
    layers_that_drop_pools = set()
    for loss in stack.losses:
        is_harmless = isinstance(loss, IgnoredMerge) and not loss.dropped
        if loss.path[0] == "pools" and not is_harmless:
            layers_that_drop_pools.add(loss.layer)
    unpooled = unpooled_entries(stack.pool_changes, raw, settings.pools)
    losses = (*stack.losses, *(loss for loss in unpooled if loss.layer not in layers_that_drop_pools))
    empty = empty_values(raw, plugins)
    return Loaded(
        settings=settings,
        origins=origins_of_set,
        raw=raw,
        warnings=(*stack.warnings, *_ineffective_keys(settings, origins_of_set)),
        losses=losses,
        empty_values=tuple(stack.located(empty)) if empty else (),
    )


def _ineffective_keys(settings: Settings, origins: Mapping[str, str]) -> list[str]:
    """Return a warning for a key that nothing reads. It stays valid, because stored settings may have it."""
    # The output of ``config show`` has every default, and must load without a warning.
    if settings.limits.register_commands == Limits().register_commands:
        return []
    key = "limits.registerCommands"
    return [f"{origin(origins, key, DEFAULTS)}: {key} has no effect, because commands have a fixed timeout; remove it"]


def check_file(path: Path) -> Loaded:
    """Check one settings file on its own. Raises ``SettingsError``."""
    return check(Stack([Layer(str(path), files.settings(path))]))


def layer_name(node_config: Mapping[str, Any]) -> str:
    """Return what messages call the layer of a NodeConfig."""
    metadata = node_config.get("metadata")
    name = metadata.get("name") if isinstance(metadata, Mapping) else None
    return f"{NODE_CONFIG} {name}" if name else NODE_CONFIG


def _top_key(path: str) -> str:
    return re.split(r"[.\[]", path)[0]


def with_defaults(instance: Any) -> JsonObject:
    """Encode settings with their defaults, which ``schema.encode`` leaves out.

    Nested settings classes are completed too, but not the items of lists and mappings.
    """
    non_defaults = schema.encode(instance)
    values = {json_key(field.name): getattr(instance, field.name) for field in dataclasses.fields(instance)}
    return {
        key: with_defaults(value) if dataclasses.is_dataclass(value) else non_defaults.get(key, _plain(value))
        for key, value in values.items()
    }


def _plain(default: Any) -> Any:
    match default:
        case Path():
            return str(default)
        case Enum():
            return default.value
        case Mapping():
            return {key: _plain(item) for key, item in default.items()}
        case tuple() | list():
            return [_plain(item) for item in default]
        case frozenset() | set():
            return sorted(map(_plain, default), key=str)
    return schema.encode(default) if dataclasses.is_dataclass(default) else default
