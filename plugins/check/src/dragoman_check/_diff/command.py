"""The options, output and exit codes of ``dragoman config diff``."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any, Final

import click

from dragoman.cli import command_plugins, descriptors
from dragoman.cli.formats import dump, output_option, plain
from dragoman.cli.scope import Scope, access_options
from dragoman_check._check.files import check_files, find_files
from dragoman_check._check.results import Results
from dragoman_check._diff import proposal, release, report
from dragoman_check._diff.forecast import Forecast
from dragoman_hookspecs import DragomanError, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.terminal import printable
from dragoman_kit.redaction import described

_INPUT: Final = click.Path(exists=True, allow_dash=True, path_type=Path)
_DELETABLE: Final = (*proposal.CONFIG_KINDS, kinds.DEVICE_CLASSES, kinds.ADDRESS_POOLS)


class _Failure(click.ClickException):
    """An error with exit code 2, because in this command 1 means "there are differences"."""

    exit_code = 2


@click.command("diff")
@click.argument("files", nargs=-1, type=_INPUT)
@click.option("-f", "--filename", "more", multiple=True, type=_INPUT, help="A file or folder, like an argument.")
@click.option("--delete", multiple=True, metavar="KIND/NAME", help="Compare as if this object were deleted.")
@click.option("-n", "--namespace", default="default", show_default=True, help="For objects that name none.")
@access_options
@output_option()
def diff(
    files: Sequence[Path], more: Sequence[Path], delete: Sequence[str], namespace: str, output: str, **access: Any
) -> None:
    """Show what a change of settings would do to the cluster's nodes, classes and pods. Nothing is written.

    FILES are files, folders or - for standard input, with the output of helm template, ClusterConfigs, NodeConfigs,
    ConfigFragments, Networks, classes, pools, templates, definitions or policies. A plain settings file stands for
    every node's main file. What config check refuses is an error here too.

    An object that FILES leave out is assumed to stay. The nodes' present settings are read from the chart's ConfigMap
    and pod templates, so you need the right to list those; conf.d and variables with valueFrom are not seen. Filters
    are matched against published devices only. Two entries that exclude each other on one parent are not foreseen.

    As with kubectl diff, the exit code is 0 without differences, 1 with differences, and 2 for an error.
    """
    if not (files or more or delete):
        raise click.UsageError("specify a file, a folder, - for standard input, or --delete")

    ctx = click.get_current_context()
    try:
        result = _compare([*files, *more], delete, namespace, Scope(ctx.obj, cluster=True, **access))
    except click.ClickException:
        raise
    except DragomanError as error:
        raise _Failure(printable(str(error))) from error
    except Exception as error:
        if ctx.obj.debug:
            raise
        raise _Failure(f"unexpected {described(error)} (dragoman --debug … shows where)") from error

    if output == "table":
        for line in report.lines(result):
            click.echo(printable(line))
        for note in result.notes:
            click.echo(f"Note: {printable(note)}", err=True)
    else:
        dump(plain(result), output)
    ctx.exit(1 if result.differs else 0)


def _compare(paths: Sequence[Path], delete: Sequence[str], namespace: str, scope: Scope) -> report.Report:
    """Check the files, and forecast what applying them and deleting the named objects would change."""
    installed = descriptors.find()
    checks, problems = command_plugins.checks(managers=installed.managers)
    generators = [each.generator for each in checks if isinstance(each, command_plugins.SourceKind)]
    deletable = [*_DELETABLE, *(generator.kind for generator in generators)]
    deleted = [_parse_deleted(reference, deletable) for reference in delete]

    files = list(find_files(paths))
    inputs = proposal.read(files, installed, namespace)
    # If the input has the output of ``helm template``, that names the driver.
    release_parts = release.given_parts(inputs.objects, scope.driver)
    driver = release.driver_of(release_parts) or scope.driver_name()
    _accept(check_files(files, installed, driver, checks), problems)

    with scope.connect() as cluster:
        forecast = Forecast(CompactReader(cluster), inputs, release_parts, installed, driver)
        for kind, name in deleted:
            forecast.delete(kind, name)
        return forecast.run(scope.options.source, generators)


def _accept(results: Results, problems: Sequence[str]) -> None:
    """Show the warnings of ``config check``. Raises ``_Failure`` for an error or a Kustomize patch."""
    for warning in dict.fromkeys([*problems, *results.warnings]):
        click.echo(f"Warning: {printable(warning)}", err=True)
    if results.faults:
        raise _Failure("\n".join(printable(str(fault)) for fault in results.faults))
    if patch := next(iter(results.patches.values()), None):
        raise _Failure(printable(f"{patch.source} is a patch; pipe in the output of `kustomize build` instead"))


def _parse_deleted(reference: str, deletable: Sequence[ObjectKind]) -> tuple[ObjectKind, str]:
    """Parse the ``KIND/NAME`` of ``--delete``. As for kubectl, the kind may be plural, and be followed by its group."""
    qualified_kind, _, name = reference.partition("/")
    word = qualified_kind.partition(".")[0].lower()
    if word == "dnet":  # the short name that the manual uses
        word = kinds.NETWORKS.plural
    for kind in deletable:
        if name and word in (kind.kind.lower(), kind.plural):
            return kind, name
    known = ", ".join(kind.kind.lower() for kind in deletable)
    raise click.BadParameter(f"must be KIND/NAME, where KIND is one of {known}", param_hint="--delete")
