"""``dragoman plugins``: the installed plugins and their state."""

from collections.abc import Collection, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import click

from dragoman.cli import command_plugins, lazy_imports
from dragoman.cli.agent_client import ask_for
from dragoman.cli.cluster_plugins import show_cluster
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.main import main
from dragoman.cli.options import Options
from dragoman.cli.scope import Scope, access_options
from dragoman.control.client import AgentUnreachable
from dragoman.plugins import PluginState, PluginStatus, Sections, StartupRefused, contexts, entrypoints, load
from dragoman.plugins.blocked import blocked_builtins
from dragoman.plugins.catalog import LONG_TIMEOUT, Catalog, Entry
from dragoman.plugins.importing import Rejected
from dragoman.settings import Settings
from dragoman_hookspecs import Context, json_key

FIELDS = ("name", "distribution", "version", "api", "kind", "type", "settings_key", "hooks", "state", "reason")
TABLE = ("name", "version", "api", "kind", "type", "state", "reason", "hooks")
"""The columns of the table. The hooks come last, because their long list may wrap. JSON and YAML have ``FIELDS``."""
_MINOR = ("api", "hooks")
"""The columns that a narrow terminal shows only with ``-o wide``."""
_BUILD_TIMEOUT = 600.0
"""Seconds for one plugin's imports in ``--check-imports``. An image may be built under an emulator."""


@click.command("plugins")
@click.option("--cluster", is_flag=True, help="Show the plugins and versions that all nodes report, grouped.")
@click.option(
    "--check-imports",
    is_flag=True,
    help="Only import Dragoman and all installed plugins, with their lazy imports, and exit with 1 if that fails. "
    "Needs no settings or agent, so it suits a Dockerfile.",
)
@access_options
@output_option("wide")
@click.pass_obj
def plugins(options: Options, /, output: str, cluster: bool, check_imports: bool, **access: Any) -> None:
    """Show the installed plugins and blocked built-ins: name, version, API, kind, type, state, reason and hooks.

    Asks the running agent. Without one, loads the plugins with this machine's settings but does not start them, and
    exits with 1 if an agent would refuse to start. A plugin whose lazy import fails is shown as degraded.
    """
    is_cluster = cluster or access["kubeconfig"] or access["context"] or access["driver"]
    if check_imports:
        if is_cluster:
            raise click.UsageError("--check-imports checks this machine, and cannot ask a cluster")
        _check_imports()
        return
    if is_cluster:
        show_cluster(Scope(options, cluster=True, **access), output)
        return

    try:
        statuses: Sequence[PluginStatus] = ask_for(list[PluginStatus], options, "plugins")
        refusal = ""
    except AgentUnreachable:
        settings = options.load().settings
        statuses, refusal = loaded_here(settings)
        statuses = [*statuses, *blocked_builtins(settings.blocked_plugins)]

    statuses = _with_lazy_imports(statuses)
    columns = TABLE if output in {"table", "wide"} else FIELDS
    # ``type`` is a manager's. A link plugin or an address provider has a ``parameter_type`` instead.
    typed = (plain(status) | {"type": status.type or status.parameter_type} for status in statuses)
    rows = [[status[column] for column in columns] for status in typed]
    show([json_key(column) for column in columns], rows, output, _MINOR)

    for problem in _without_commands({status.reason for status in statuses}):
        click.echo(f"Warning: {problem}", err=True)
    if refusal:
        raise click.ClickException(refusal)


def loaded_here(settings: Settings) -> tuple[Sequence[PluginStatus], str]:
    """Load the plugins in a temporary folder; return their statuses, and why an agent would not start."""
    with TemporaryDirectory(prefix="dragoman-plugins-") as folder:
        base = Context(
            node_name=settings.node,
            driver_name=settings.driver_name,
            state_dir=Path(folder),
            cdi_dir=Path(folder),
        )
        try:
            plugin_set = load(
                sections=Sections.of(settings),
                context=contexts(base),
                required=settings.required_plugins,
                blocked=settings.blocked_plugins,
                log_level="DEBUG",
            )
        except StartupRefused as error:
            return error.statuses, str(error)
    return plugin_set.statuses, ""


def _with_lazy_imports(statuses: Sequence[PluginStatus]) -> list[PluginStatus]:
    """Show loaded plugins as degraded if a lazy import of theirs fails in this process.

    The parts of an entry point share their modules, so all of them get the failure.
    """
    errors = {}
    loaded = {_origin(status) for status in statuses if status.state is PluginState.LOADED}
    for entry in entrypoints.installed():
        if (origin := _origin(entrypoints.inspect(entry))) in loaded:
            errors[origin] = lazy_imports.plugin_error(entry, LONG_TIMEOUT)

    return [
        status.became(PluginState.DEGRADED, error)
        if status.state is PluginState.LOADED and (error := errors.get(_origin(status)))
        else status
        for status in statuses
    ]


def _origin(status: PluginStatus) -> tuple[str, str, str]:
    return status.name, status.distribution, status.version


def _check_imports() -> None:
    """Raise ``ClickException`` unless everything can be imported. No plugin is created, because a build has no node."""
    entries = Catalog(timeout=lambda _: _BUILD_TIMEOUT).scan()
    errors = [f"{entry.status}: {entry.result}" for entry in entries if _is_broken(entry)]
    imported = {str(entry.status): entry.entry_point for entry in entries if not isinstance(entry.result, Rejected)}
    for plugin, entry_point in imported.items():
        if entry_point and (error := lazy_imports.plugin_error(entry_point, _BUILD_TIMEOUT)):
            errors.append(f"{plugin}: {error}")
    if error := lazy_imports.own_error():
        errors.append(error)

    if errors:
        raise click.ClickException("\n".join(errors))
    click.echo(f"Dragoman and {len(imported)} plugins can be imported.")


def _is_broken(entry: Entry) -> bool:
    # An image may have two plugins for one type, of which the settings block one.
    return isinstance(entry.result, Rejected) and entry.result.state is not PluginState.DUPLICATE


def _without_commands(shown: Collection[str]) -> Sequence[str]:
    """Return warnings about plugins' commands that are left out, unless the table has ``shown`` their reason."""
    _, problems = command_plugins.commands(taken=main.paths())
    return [problem for problem in problems if not any(reason and reason in problem for reason in shown)]
