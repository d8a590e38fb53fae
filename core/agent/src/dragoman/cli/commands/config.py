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
from dragoman.settings.installed import Installed, section_schemas
from dragoman.settings.layers import DEFAULTS, Layer, Path, walk
from dragoman.settings.loading import with_defaults
from dragoman.settings.redaction import hide_credentials
from dragoman.settings.sections import decode_section
from dragoman.settings.verdict import evaluate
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
    """The value to print, without credentials."""
    actual: Any = None
    """The value to compare."""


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
    layers and the plugins' defaults as comments. Credentials are shown as <redacted>, which no settings may contain.
    """
    if in_force:
        _show_in_force(options, output)
        return

    try:
        running = ask(options, "settings", {"waiting": True}, seconds=5)
    except DragomanError:
        running = None
    try:
        loaded = options.source.load()
        files = options.source.read_files()
    except SettingsError as error:
        if running is None:
            raise
        raise DragomanError(f"{error} (config show --in-force shows what the running agent uses)") from error

    installed = descriptors.find(blocked=loaded.settings.blocked_plugins)
    # Loading checks only the agent's own keys. The agent also refuses a misspelt name, and an error in a section.
    refused = evaluate(options.source, files, None, installed).faults
    # ``losses`` are the values of one layer that a later layer overrides.
    for warning in (*refused, *loaded.warnings, *loaded.losses):
        click.echo(f"Warning: {printable(str(warning))}", err=True)
    if files.fragments:
        loaded = _with_fragments(loaded, files.fragments, installed)
    on_disk = _shown_leaves(loaded.effective(), loaded.origins, installed)
    _print(on_disk, _plugin_leaves(loaded.effective(), installed), output)

    if running is not None:
        used = _shown_leaves(running["values"], running["origins"], installed)
        _print_differences(on_disk, used, running.get("waiting", {}))
    elif all(origin.startswith(LAYER_PREFIX) for origin in loaded.origins.values()):  # only the environment sets any
        shown = "the defaults and your environment" if loaded.origins else "the defaults"
        click.echo(
            f"Note: these are only {shown}: no agent answers here, and no settings file sets a value. "
            f"See the settings of a node {on_a_node('config show --in-force')}",
            err=True,
        )


def _show_in_force(options: Options, output: str) -> None:
    answer = ask(options, "settings", {"waiting": True})
    values = answer["values"]
    installed = descriptors.find(blocked=values["blockedPlugins"])
    _print(_shown_leaves(values, answer["origins"], installed), _plugin_leaves(values, installed), output)
    if waiting := answer.get("waiting"):
        click.echo(printable(f"Note: a restart is needed for {', '.join(waiting)}"), err=True)


def _with_fragments(loaded: Loaded, drop_ins: Sequence[Layer], installed: Installed) -> Loaded:
    """Add the entries of the fragments in ``conf.d``, and note what the settings cannot show."""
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


def _shown_leaves(values: Mapping[str, Any], origins: Mapping[str, str], installed: Installed) -> _Leaves:
    """Flatten nested settings. ``origins`` has the layer of each value that is not a default, by its dotted path."""
    actual = dict(walk(values))
    return {
        path: _Setting(origins.get(dotted(path), DEFAULTS), value, actual.get(path))
        for path, value in walk(hide_credentials(values, installed.descriptors))
        if not value or not isinstance(value, Mapping)
    }


def _plugin_leaves(values: Mapping[str, Any], installed: Installed) -> _Leaves:
    """Return the settings of the installed plugins with their defaults, except for sections that are not valid."""
    sections: dict[str, dict[str, Any]] = {}
    for part, schemas in section_schemas(installed.descriptors).items():
        for key, schema in sorted(schemas.items()):
            with contextlib.suppress(InvalidConfig):
                _, settings = decode_section(schema, values.get(part, {}).get(key), key)
                if complete := with_defaults(settings):
                    sections.setdefault(part, {})[key] = complete
    return _shown_leaves(sections, {}, installed)


def _print(leaves: _Leaves, of_plugins: _Leaves, output: str) -> None:
    defaults = {path: setting for path, setting in of_plugins.items() if path not in leaves}
    if output == "table":
        _print_table({**leaves, **defaults})
    elif output == "yaml":
        _print_settings_file(leaves)
        # As comments, because a section would turn its plugin on.
        for path, (origin, value, _) in defaults.items():
            click.echo(f"# {printable(dotted(path))}: {_quoted(value)}  # {origin}")
    else:
        rows = [(dotted(path), origin, value) for path, (origin, value, _) in {**leaves, **defaults}.items()]
        show(_COLUMNS, rows, output)


def _print_table(leaves: _Leaves) -> None:
    rows = []
    for path, (origin, value, _) in sorted(leaves.items(), key=lambda leaf: leaf[1].origin == DEFAULTS):
        # Without brackets, a list of one name would look like a string.
        shown = json.dumps(value, ensure_ascii=False) if isinstance(value, list | tuple) else value
        rows.append((dotted(path), origin, shown))
    for line in table(_COLUMNS, rows, max_width=_MAX_COLUMN):
        click.echo(line)


def _print_settings_file(leaves: _Leaves) -> None:
    """Print the settings as YAML, with the layer of each value as a comment."""
    # Each key is printed once, for the first setting below it. ``opened`` has the paths that were printed.
    opened: set[Path] = set()
    for path, (origin, value, _) in leaves.items():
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


def _print_differences(on_disk: _Leaves, running: _Leaves, waiting: Mapping[str, Any]) -> None:
    """Print where the running agent differs from the disk, on standard error so that the output stays a document.

    ``waiting`` has the values that the agent will use after a restart, by dotted path.
    """
    for path in {**on_disk, **running}:
        disk, used = on_disk.get(path, _Setting()), running.get(path, _Setting())
        # An empty object on one side is skipped: the keys that the other side has there are listed by themselves.
        if disk.actual == used.actual or {} in (disk.actual, used.actual):
            continue

        key = dotted(path)
        used_text = f"{_quoted(used.value)} (from {used.origin})" if used.origin else "not set"
        disk_text = _quoted(disk.value) if disk.origin else "not set"
        if disk.value == used.value:  # They differ only in a credential.
            disk_text = "another value"
        if key in waiting and waiting[key] == disk.actual:
            disk_text += ", which waits for a restart of the agent"
        click.echo(printable(f"In force: {key} is {used_text}; on disk it is {disk_text}"), err=True)


def _quoted(value: Any) -> str:
    """Format a value as JSON that is also valid YAML, escaping all unprintable characters."""
    text = json.dumps(value, ensure_ascii=False)
    return text if text.isprintable() else "".join(map(_escaped, text))


def _escaped(character: str) -> str:
    if character.isprintable():
        return character
    code = ord(character)
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"
