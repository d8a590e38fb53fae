"""``dragoman config show``: the settings on disk, and where the running agent uses others.

A *layer* is one source of settings: the defaults, a file, the NodeConfig or the environment. A value's *origin* is the
layer that set it.
"""

import contextlib
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

import click

from dragoman.cli import descriptors
from dragoman.cli.agent_client import ask, on_a_node
from dragoman.cli.formats import output_option, show
from dragoman.cli.options import Options
from dragoman.cli.plugin_group import PluginGroup
from dragoman.reload.fragments.composition import compose
from dragoman.reload.fragments.fragment import of_drop_in, parse
from dragoman.settings import Loaded, SettingsError
from dragoman.settings.environment import LAYER_PREFIX
from dragoman.settings.installed import section_schemas
from dragoman.settings.layers import DEFAULTS, Layer, Path, walk
from dragoman.settings.loading import with_defaults
from dragoman.settings.sections import decode_section
from dragoman_hookspecs import DragomanError, InvalidConfig
from dragoman_kit.commands.terminal import printable, table
from dragoman_kit.labels import LabelSelector
from dragoman_kit.schema import dotted, encode

_COLUMNS = ("path", "origin", "value")
_MAX_COLUMN = 56
"""The widest column. It fits most keys and files, but not the origin of a value that several fragments set."""
_PLAIN = re.compile(r"(?!(?:y|n|yes|no|on|off|true|false|null)\Z)[a-z][a-z0-9]*", re.IGNORECASE | re.ASCII)
"""Keys that YAML reads as strings without quotes."""


class _Setting(NamedTuple):
    """A setting's value, and the layer that set it."""

    origin: str | None = None
    value: Any = None


type _Leaves = Mapping[Path, _Setting]
"""The settings by path. An object with keys appears only as those keys."""


@click.group(cls=PluginGroup)
def config() -> None:
    """Show and check settings and parameters."""


@click.command("show")
@output_option()
@click.option("--in-force", is_flag=True, help="Show what the running agent uses, its NodeConfig included.")
@click.pass_obj
def show_config(options: Options, output: str, in_force: bool) -> None:
    """Show every setting on disk and its layer, then those for which the running agent uses another value.

    The table has the values that were set first, then the defaults. As YAML, the output is a settings file with the
    layers and the plugins' defaults as comments.
    """
    if in_force:
        answer = ask(options, "settings")
        _print(_leaves(**answer), _plugin_leaves(answer["values"]), output)
        return

    try:
        running = _leaves(**ask(options, "settings", seconds=5))
    except DragomanError:
        running = None
    try:
        loaded = options.source.load()
        drop_ins = options.source.read_files().fragments
    except SettingsError as error:
        if running is None:
            raise
        raise DragomanError(f"{error} (config show --in-force shows what the running agent uses)") from error

    # ``losses`` are the values of one layer that a later layer overrides.
    for warning in (*loaded.warnings, *map(str, loaded.losses)):
        click.echo(f"Warning: {printable(warning)}", err=True)
    if drop_ins:
        loaded = _with_fragments(loaded, drop_ins)
    on_disk = _leaves(loaded.effective(), loaded.origins)
    _print(on_disk, _plugin_leaves(loaded.effective()), output)

    if running is not None:
        _print_differences(on_disk, running)
    elif all(origin.startswith(LAYER_PREFIX) for origin in loaded.origins.values()):  # only the environment sets any
        shown = "the defaults and your environment" if loaded.origins else "the defaults"
        click.echo(
            f"Note: these are only {shown}: no agent answers here, and no settings file sets a value. "
            f"See the settings of a node {on_a_node('config show --in-force')}",
            err=True,
        )


def _with_fragments(loaded: Loaded, drop_ins: Sequence[Layer]) -> Loaded:
    """Add the entries of the fragments in ``conf.d``, and note what the settings cannot show."""
    installed = descriptors.find(blocked=loaded.settings.blocked_plugins)
    fragments = [parse(of_drop_in(file), installed) for file in drop_ins]
    for_all_nodes = [fragment for fragment in fragments if fragment.selector == LabelSelector()]
    composition = compose(loaded.settings, for_all_nodes)

    for fragment in fragments:
        if fragment not in for_all_nodes:
            remarks = ["not shown, because the node's labels decide whether it applies; see config show --in-force"]
        elif fragment in composition.left_out:
            remarks = [f"left out: {fault}" for fault in composition.left_out[fragment]]
        else:
            remarks = [f"its devices have a pool of their own: {_quoted(encode(pool))}" for pool in fragment.pools]
            remarks += (f"no installed manager reads its entries for {key}" for key in fragment.unknown)
        for remark in remarks:
            click.echo(printable(f"Note: {fragment.name}: {remark}"), err=True)
    return composition.on_top_of(loaded)


def _leaves(values: Mapping[str, Any], origins: Mapping[str, str]) -> _Leaves:
    """Flatten nested settings. ``origins`` has the layer of each value that is not a default, by its dotted path."""
    return {
        path: _Setting(origins.get(dotted(path), DEFAULTS), value)
        for path, value in walk(values)
        if not value or not isinstance(value, Mapping)
    }


def _plugin_leaves(values: Mapping[str, Any]) -> _Leaves:
    """Return the settings of the installed plugins with their defaults, except for sections that are not valid."""
    sections: dict[str, dict[str, Any]] = {}
    for part, schemas in section_schemas(descriptors.installed(blocked=values.get("blockedPlugins", ()))).items():
        for key, schema in sorted(schemas.items()):
            with contextlib.suppress(InvalidConfig):
                _, settings = decode_section(schema, values.get(part, {}).get(key), key)
                if complete := with_defaults(settings):
                    sections.setdefault(part, {})[key] = complete
    return _leaves(sections, {})


def _print(leaves: _Leaves, of_plugins: _Leaves, output: str) -> None:
    defaults = {path: setting for path, setting in of_plugins.items() if path not in leaves}
    if output == "table":
        _print_table({**leaves, **defaults})
    elif output == "yaml":
        _print_settings_file(leaves)
        # As comments, because a section would turn its plugin on.
        for path, (origin, value) in defaults.items():
            click.echo(f"# {printable(dotted(path))}: {_quoted(value)}  # {origin}")
    else:
        show(_COLUMNS, [(dotted(path), *setting) for path, setting in {**leaves, **defaults}.items()], output)


def _print_table(leaves: _Leaves) -> None:
    rows = []
    for path, (origin, value) in sorted(leaves.items(), key=lambda leaf: leaf[1].origin == DEFAULTS):
        # Without brackets, a list of one name would look like a string.
        shown = json.dumps(value, ensure_ascii=False) if isinstance(value, list | tuple) else value
        rows.append((dotted(path), origin, shown))
    for line in table(_COLUMNS, rows, max_width=_MAX_COLUMN):
        click.echo(line)


def _print_settings_file(leaves: _Leaves) -> None:
    """Print the settings as YAML, with the layer of each value as a comment."""
    # Each key is printed once, for the first setting below it. ``opened`` has the paths that were printed.
    opened: set[Path] = set()
    for path, (origin, value) in leaves.items():
        for depth, key in enumerate(path):
            prefix = path[: depth + 1]
            if prefix in opened:
                continue
            opened.add(prefix)
            lead = "  " * depth + (key if _PLAIN.fullmatch(key) else _quoted(key))
            if prefix == path:
                click.echo(f"{lead}: {_quoted(value)}  # {printable(str(origin))}")
            else:
                click.echo(f"{lead}:")


def _print_differences(on_disk: _Leaves, running: _Leaves) -> None:
    """Print where the running agent differs from the disk, on standard error so that the output stays a document."""
    for path in {**on_disk, **running}:
        disk, used = on_disk.get(path, _Setting()), running.get(path, _Setting())
        # An empty object on one side is skipped: the keys that the other side has there are listed by themselves.
        if disk.value != used.value and {} not in (disk.value, used.value):
            used_text = f"{_quoted(used.value)} (from {used.origin})" if used.origin else "not set"
            disk_text = _quoted(disk.value) if disk.origin else "not set"
            click.echo(printable(f"In force: {dotted(path)} is {used_text}; on disk it is {disk_text}"), err=True)


def _quoted(value: Any) -> str:
    """Format a value as JSON that is also valid YAML, escaping all unprintable characters."""
    text = json.dumps(value, ensure_ascii=False)
    return text if text.isprintable() else "".join(map(_escaped, text))


def _escaped(character: str) -> str:
    if character.isprintable():
        return character
    code = ord(character)
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"
