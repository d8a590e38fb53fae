"""The ``dragoman`` program: global options, lazily imported commands, one-line errors."""

from __future__ import annotations

import functools
import os
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from dragoman import logs
from dragoman.builtin_registry import Command
from dragoman.cli.lazy import LazyGroup
from dragoman.cli.output import FULL, complete, waiting
from dragoman.model.standard_plugins import COMMAND_PACKAGES
from dragoman_hookspecs import Cluster, DragomanError, JsonObject, ParameterFindings
from dragoman_kit.terminal import printable

if TYPE_CHECKING:
    from dragoman.config import Loaded, SectionSchemas, Settings, Source  # not imported for every command

COMMANDS = (
    Command(path="agent", target="dragoman.cli.agent:agent", help="Run the node agent."),
    Command(
        path="allocations",
        target="dragoman.cli.allocations:allocations",
        help="Show what is prepared and attached, and release it.",
    ),
    Command(path="config", target="dragoman.cli.config:config", help="Show and check settings and parameters."),
    Command(
        path="controller",
        target="dragoman.cli.controller:controller",
        help="Run the cluster controllers of the installed plugins.",
    ),
    Command(path="devices", target="dragoman.cli.devices:devices", help="Show the devices of this node."),
    Command(path="gather", target="dragoman.cli.gather:gather", help="Write a support bundle without secrets."),
    Command(path="plugins", target="dragoman.cli.plugins:plugins", help="Show the installed plugins and their state."),
    Command(
        path="status", target="dragoman.cli.status:status", help="Show what is wrong on this node or in the cluster."
    ),
    Command(
        path="uninstall",
        target="dragoman.cli.uninstall:uninstall",
        help="Remove what agents leave behind, on a node or in the cluster.",
    ),
)
"""The commands of the core. Built-ins and plugins add theirs."""


class Failure(click.ClickException):
    """An error as the user sees it: one line, exit code 1."""

    def __init__(self, message: str) -> None:
        super().__init__(" ".join(message.split()))


@dataclass(frozen=True, kw_only=True)
class Options:
    """The global options; commands get them with ``click.pass_obj``. ``config`` is None for the default file."""

    config: Path | None = None
    debug: bool = False

    @property
    def source(self) -> Source:
        """Where the settings are."""
        from dragoman.config import DEFAULT_FILE, Source  # noqa: PLC0415 - costs 0.3 s

        main = self.config or DEFAULT_FILE
        return Source(main, environ=os.environ, required=self.config is not None, sections=self._schemas)

    @functools.cached_property
    def control_socket(self) -> Path:
        """The socket of the running agent, which has to be found even if the settings have an error."""
        from dragoman.config.last_good import LocalLayers  # noqa: PLC0415 - as above

        try:
            return LocalLayers(self.source).load().settings.paths.run_dir / "control.sock"
        except DragomanError:
            return self.source.run_dir() / "control.sock"

    def load(self, node_config: JsonObject | None = None) -> Loaded:
        """Load the files and the environment, or like the agent their last good version. Raises ``SettingsError``."""
        from dragoman.config.last_good import LocalLayers  # noqa: PLC0415 - as above

        local = LocalLayers(self.source)
        loaded = local.load(node_config)
        if (error := local.files_error or local.environment_error) and node_config is None:
            click.echo(f"Warning: using the last good settings: {printable(error)}", err=True)
        return loaded

    def load_for_cluster(self) -> Settings:
        """Like ``load``, for a command that needs only the driver name and the API server."""
        from dragoman.config import cluster_wide  # noqa: PLC0415 - as above

        try:
            return self.load().settings
        except DragomanError:
            return cluster_wide.load(self.source)

    def load_applied(self) -> Loaded:
        """Like ``load``, with the NodeConfig that this node's agent applied last. It may set the driver name."""
        from dragoman.config import last_applied  # noqa: PLC0415 - as above

        return self.load(last_applied.read(self.load().settings.paths.state_dir))

    @staticmethod
    def _schemas() -> SectionSchemas:
        from dragoman.cli import descriptors  # noqa: PLC0415 - imports all plugins
        from dragoman.config.validation import section_schemas  # noqa: PLC0415 - as above

        return section_schemas(descriptors.installed())


class Program(LazyGroup):
    """Loads plugins only for a command that is not built in."""

    own: Sequence[Command] = COMMANDS

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands."""
        return sorted({*super().list_commands(ctx), *self._of_plugins(ctx)})

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import one command."""
        found = super().get_command(ctx, cmd_name) or self._of_plugins(ctx).get(cmd_name)
        if found is None and cmd_name in COMMAND_PACKAGES and not ctx.resilient_parsing:
            ctx.fail(
                f"No such command {cmd_name!r}. Install its plugin: pip install '{COMMAND_PACKAGES[cmd_name]}'. "
                "If that is installed, dragoman plugins shows why it is not loaded."
            )
        return found

    def help_lines(self, ctx: click.Context) -> dict[str, str]:
        """Add the commands of plugins."""
        of_plugins = {name: command.get_short_help_str(limit=120) for name, command in self._of_plugins(ctx).items()}
        return super().help_lines(ctx) | of_plugins

    def main(self, *args: Any, **kwargs: Any) -> Any:
        """Run the program; output that cannot be written is an error."""
        with complete():
            return super().main(*args, **kwargs)

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command; errors become one line."""
        try:
            return super().invoke(ctx)
        except DragomanError as error:
            raise Failure(str(error)) from error
        except (click.ClickException, click.exceptions.Exit, click.Abort, BrokenPipeError):
            raise
        except Exception as error:
            if ctx.params["debug"] or (isinstance(error, OSError) and error.errno in FULL and not error.filename):
                raise
            what = f"{type(error).__name__}: {error}".rstrip(": ")
            raise Failure(f"unexpected {what} (dragoman --debug … shows where)") from error

    def _of_plugins(self, ctx: click.Context) -> Mapping[str, click.Command]:
        from dragoman.cli import descriptors  # noqa: PLC0415 - imports all plugins

        def connect(
            kubeconfig: Path | None, context: str | None, request_timeout: float | None = None
        ) -> AbstractContextManager[Cluster]:
            return open_cluster(ctx, kubeconfig, context, request_timeout)

        # click resolves commands before the group's callback runs.
        _configure_logs(debug=bool(ctx.params.get("debug")))
        taken = self.declared(ctx)
        found, problems = descriptors.commands(taken=taken, connect=connect, check_parameters=_check_parameters)
        for problem in problems:
            click.echo(f"Warning: {problem}", err=True)
        return found


def _check_parameters(*arguments: Any, **keywords: Any) -> ParameterFindings:
    from dragoman.cli.check.for_plugins import check  # noqa: PLC0415 - keeps CEL out of the agent's memory

    return check(*arguments, **keywords)


def _configure_logs(*, debug: bool) -> None:
    logs.configure("debug" if debug else "warning")


def open_cluster(
    ctx: click.Context, kubeconfig: Path | None, context: str | None, request_timeout: float | None
) -> AbstractContextManager[Cluster]:
    """Connect to the API server that the arguments name, or else to that of the settings."""
    from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy  # noqa: PLC0415 - with the others
    from dragoman.kube.client.access import Access  # noqa: PLC0415 - only for commands that ask for it
    from dragoman.kube.client.connecting import connected  # noqa: PLC0415 - imports the official client

    timeout = request_timeout or DEFAULT_WAIT.timeout
    wait_policy = WaitPolicy(timeout=timeout, notify=waiting(timeout))
    if kubeconfig is not None or context is not None:
        return connected(Access(kubeconfig=kubeconfig, context=context, wait_policy=wait_policy), manager="dragoman")
    found = ctx.find_object(Options) or Options()
    settings = found.load_for_cluster().kubernetes
    access = Access(server=settings.server, kubeconfig=settings.kubeconfig, wait_policy=wait_policy)
    return connected(access, manager="dragoman")


@click.group("dragoman", cls=Program, context_settings={"help_option_names": ["-h", "--help"]})
@click.option(
    "--config",
    type=click.Path(path_type=Path),
    envvar="DRAGOMAN_CONFIG",
    metavar="FILE",
    help="Main settings file; conf.d/ beside it is read as well. [default: /etc/dragoman/settings.yaml]",
)
@click.option("--debug", is_flag=True, help="Log everything, and show the traceback of an unexpected error.")
@click.version_option(package_name="dragoman", prog_name="dragoman")
@click.pass_context
def main(ctx: click.Context, config: Path | None, debug: bool) -> None:
    """Give Kubernetes pods network devices through Dynamic Resource Allocation."""
    _configure_logs(debug=debug)
    ctx.obj = Options(config=config, debug=debug)
