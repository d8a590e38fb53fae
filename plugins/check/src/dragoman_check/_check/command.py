"""The options and output of ``dragoman config check``."""

from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any

import click

from dragoman.cli import command_plugins, descriptors
from dragoman.cli.formats import dump, output_option
from dragoman.cli.scope import Scope, access_options
from dragoman_check._check import cluster, findings, upgrade_notes
from dragoman_check._check.files import check_paths
from dragoman_check._check.results import Results
from dragoman_hookspecs import ObjectKind
from dragoman_kit.commands.terminal import printable

_INPUT = click.Path(exists=True, allow_dash=True, path_type=Path)


@click.command("check")
@click.argument("files", nargs=-1, type=_INPUT)
@click.option("-f", "--filename", "more", multiple=True, type=_INPUT, help="A file or folder, like an argument.")
@click.option("--cluster", "in_cluster", is_flag=True, help="Check the objects in the cluster too.")
@click.option("--strict", is_flag=True, help="Exit with 1 for a warning too.")
@access_options
@output_option()
@click.pass_context
def check(
    ctx: click.Context,
    /,
    files: Sequence[Path],
    more: Sequence[Path],
    *,
    in_cluster: bool,
    strict: bool,
    output: str,
    **access: Any,
) -> None:
    """Check settings, NodeConfigs, ClusterConfigs, ConfigFragments, claims, templates, classes and pods.

    FILES are files, folders or - for standard input. Claims are checked against the classes and pods among them.
    The chart's settings and classes are checked in a values file, a HelmRelease, an Application and Helm's output.
    Settings files are merged in order, with their conf.d and the environment, and each NodeConfig or ClusterConfig is
    checked on top. Plugins' sections, parameters and kinds, such as Network, are checked if the plugins are
    installed here. Only --cluster reads the API server: the same kinds, the workloads that ask for devices, the
    problems that the nodes report, and why they do not offer a network. It also notes the objects whose pods get
    another default in this release.
    Exit code 1 if there is an error, or with --strict a warning.
    """
    if not (files or more or in_cluster):
        raise click.UsageError("specify a file, a folder or - for standard input, or --cluster")
    if not in_cluster and (access["kubeconfig"] or access["context"]):
        raise click.UsageError("--kubeconfig and --context need --cluster")

    installed = descriptors.find()
    checks, problems = command_plugins.checks(managers=installed.managers)
    stored = None
    denied: list[ObjectKind] = []
    if in_cluster:
        with Scope(ctx.obj, cluster=True, **access).connect() as api:
            sources = [each.generator.kind for each in checks if isinstance(each, command_plugins.SourceKind)]
            stored, denied = cluster.read(api, sources)

    results = check_paths([*files, *more], installed, access["driver"], checks, stored)
    cluster.report_denied(results, denied)
    upgrade_notes.add(results, stored or ())

    results.warnings = list(dict.fromkeys([*problems, *results.warnings]))
    if output == "table":
        _print(results)
    else:
        dump({"checked": results.checked, "findings": list(map(asdict, findings.of(results)))}, output)
    ctx.exit(1 if results.faults or (strict and results.warnings) else 0)


def _print(results: Results) -> None:
    warnings = results.warnings
    for label, lines in (("Note", results.notes), ("Warning", warnings)):
        for line in dict.fromkeys(lines):
            click.echo(f"{label}: {printable(line)}", err=True)
    for fault in results.faults:
        click.echo(printable(str(fault)))

    summary = f"{results.checked} checked, {_counted(len(results.faults), 'fault')}"
    if warnings:
        summary += f", {_counted(len(warnings), 'warning')}"
    click.echo(summary, err=True)


def _counted(count: int, noun: str) -> str:
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"
