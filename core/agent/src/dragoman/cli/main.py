"""The ``dragoman`` program: global options, lazily imported commands, one-line errors."""

import atexit
import gc
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import click

from dragoman import logs
from dragoman.cli import hints, libraries, overview
from dragoman.cli.options import Options
from dragoman.cli.output import WRITE_ERRNOS, reporting_write_errors
from dragoman.cli.plugin_group import PluginGroup
from dragoman_hookspecs import DragomanError
from dragoman_kit.commands.terminal import printable

_WORDS = f"{__name__}.words"
"""The key under which the context has the command line."""


class OneLineError(click.ClickException):
    """An error as the user sees it: one line, exit code 1."""

    def __init__(self, message: str) -> None:
        super().__init__(" ".join(message.split()))


class Program(PluginGroup):
    """The top-level command group."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Add a hint for an option that kubectl accepts before the command."""
        ctx.meta[_WORDS] = tuple(args)
        try:
            return super().parse_args(ctx, list(args))  # click consumes the list
        except click.NoSuchOption as error:
            if hint := hints.for_option(error.option_name, args):
                ctx.fail(f"{error.message} {printable(hint)}")
            raise

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Add a hint for a command of kubectl, unless a plugin has one of that name."""
        try:
            return super().resolve_command(ctx, args)
        except click.NoSuchCommand as error:
            if hint := hints.for_command(args):
                ctx.fail(f"{error.message} {hint}")
            raise

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the commands, grouped by task."""
        overview.write_commands(formatter, self.help_lines(ctx))

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write where to start."""
        overview.write_where_to_start(formatter, self.list_commands(ctx))

    def main(self, *args: Any, **kwargs: Any) -> Any:
        """Run the program; output that cannot be written is an error."""
        gc.set_threshold(10_000)  # with Python's default, collections slow an agent's start
        atexit.register(gc.freeze)  # or the interpreter's exit spends a tenth of a command's time on collections
        libraries.import_on_demand()
        with reporting_write_errors():
            return super().main(*args, **kwargs)

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command; errors become one line."""
        try:
            return super().invoke(ctx)
        except DragomanError as error:
            raise OneLineError(str(error)) from error
        except click.NoSuchOption as error:
            if hint := hints.for_global_option(error.option_name, list(ctx.meta[_WORDS])):
                raise click.UsageError(f"{error.message} {printable(hint)}", error.ctx) from None
            raise
        except click.ClickException, click.exceptions.Exit, click.Abort, BrokenPipeError:
            raise
        except Exception as error:
            # An error in writing the output has no file name. It is passed on, for ``main`` to report.
            is_write_error = isinstance(error, OSError) and error.errno in WRITE_ERRNOS and not error.filename
            if ctx.params["debug"] or is_write_error:
                raise
            if isinstance(error, MemoryError):
                raise OneLineError("out of memory: use a smaller input, or allow more memory") from None
            if isinstance(error, RecursionError):
                raise OneLineError("the input is nested too deeply (dragoman --debug … shows where)") from None
            description = f"{type(error).__name__}: {error}".rstrip(": ")
            raise OneLineError(f"unexpected {description} (dragoman --debug … shows where)") from error

    def of_plugins(self, ctx: click.Context) -> Mapping[str, click.Command]:
        """Set up logging first."""
        # click resolves commands before the group's callback runs.
        _configure_logs(debug=bool(ctx.params.get("debug")))
        return super().of_plugins(ctx)


def _configure_logs(*, debug: bool) -> None:
    logs.configure("debug" if debug else "warning")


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
