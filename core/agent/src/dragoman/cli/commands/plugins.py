"""``dragoman plugins``: the installed plugins and their state."""

from collections.abc import Collection, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import click

from dragoman.cli import command_plugins
from dragoman.cli.agent_client import ask_for
from dragoman.cli.cluster_plugins import show_cluster
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.main import main
from dragoman.cli.options import Options
from dragoman.cli.scope import Scope, access_options
from dragoman.control.client import AgentUnreachable
from dragoman.plugins import PluginStatus, Sections, StartupRefused, contexts, load
from dragoman.plugins.blocked import blocked_builtins
from dragoman.settings import Settings
from dragoman_hookspecs import Context, json_key

FIELDS = ("name", "distribution", "version", "api", "kind", "type", "settings_key", "hooks", "state", "reason")
TABLE = ("name", "version", "api", "kind", "type", "state", "reason", "hooks")
"""The columns of the table. The hooks come last, because their long list may wrap. JSON and YAML have ``FIELDS``."""
_MINOR = ("api", "hooks")
"""The columns that a narrow terminal shows only with ``-o wide``."""


@click.command("plugins")
@click.option("--cluster", is_flag=True, help="Show the plugins and versions that all nodes report, grouped.")
@access_options
@output_option("wide")
@click.pass_obj
def plugins(options: Options, /, output: str, cluster: bool, **access: Any) -> None:
    """Show the installed plugins and blocked built-ins: name, version, API, kind, type, state, reason and hooks.

    Asks the running agent. Without one, loads the plugins with this machine's settings but does not start them, and
    exits with 1 if an agent would refuse to start.
    """
    if cluster or access["kubeconfig"] or access["context"] or access["driver"]:
        show_cluster(Scope(options, cluster=True, **access), output)
        return

    try:
        statuses: Sequence[PluginStatus] = ask_for(list[PluginStatus], options, "plugins")
        refusal = ""
    except AgentUnreachable:
        settings = options.load().settings
        statuses, refusal = loaded_here(settings)
        statuses = [*statuses, *blocked_builtins(settings.blocked_plugins)]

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


def _without_commands(shown: Collection[str]) -> Sequence[str]:
    """Return warnings about plugins' commands that are left out, unless the table has ``shown`` their reason."""
    _, problems = command_plugins.commands(taken=main.paths())
    return [problem for problem in problems if not any(reason and reason in problem for reason in shown)]
