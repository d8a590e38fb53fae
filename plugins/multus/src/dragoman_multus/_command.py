"""The command line of ``dragoman multus convert`` and ``clean``. ``_migration`` and ``_cleanup`` do the work."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import click

from dragoman_hookspecs import Connect
from dragoman_kit.commands import options
from dragoman_kit.networks import numa_token
from dragoman_multus._controller.settings import trunk_error
lazy from dragoman_kit.commands.manifests import or_files
lazy from dragoman_multus import _cleanup
lazy from dragoman_multus._migration.convert import Options
lazy from dragoman_multus._migration.file_report import report_on
lazy from dragoman_multus._migration.output import Output, of_cluster, of_files, of_quotas

_driver = click.option(
    "--driver",
    default="net.dragoman.dev",
    show_default=True,
    envvar="DRAGOMAN_DRIVER_NAME",
    help="Dragoman's driver name.",
)


def _check_resources(_context: click.Context, _option: click.Parameter, resources: Sequence[str]) -> Sequence[str]:
    try:
        for resource in resources:
            numa_token(resource)
    except ValueError as error:
        raise click.BadParameter(str(error)) from None
    return resources


_numa_aligned = click.option(
    "--numa-aligned",
    metavar="RESOURCE",
    multiple=True,
    callback=_check_resources,
    help="Give pods NUMA tokens for a resource in the chart value plugins.numa.resources. May be repeated.",
)
_namespace = click.option(
    "-n",
    "--namespace",
    callback=options.namespace,
    help="With -f, the namespace of objects that name none [default: default]. Else report only this one.",
)
_keep_cluster_routes = click.option(
    "--keep-cluster-routes",
    is_flag=True,
    help="Keep Services and DNS on eth0 where a network takes the default route, unless its annotation says no.",
)
_count_vfs = click.option(
    "--count-vfs",
    is_flag=True,
    help="Keep a node with too few VFs from blocking a pod with many. Needs Kubernetes 1.36.",
)


def _parse_trunks(_context: click.Context, _option: click.Parameter, texts: Sequence[str]) -> dict[str, list[str]]:
    trunks: dict[str, list[str]] = {}
    for text in texts:
        link, _, listed = text.partition("=")
        vlans = listed.split(",") if listed else []
        if message := trunk_error(link, vlans):
            raise click.BadParameter(f"{text}: {message}")
        trunks.setdefault(link, []).extend(vlans)
    return trunks


_trunks = click.option(
    "--trunk",
    "trunks",
    metavar="LINK=VLANS",
    multiple=True,
    callback=_parse_trunks,
    help="VLANs that a link has on every node, such as bond0=100-399,500. They share a device. May be repeated.",
)


def command(connect: Connect) -> click.Command:
    """Build the group of commands; ``connect`` connects to a cluster."""
    commands = [_convert_command(connect), _clean_command(connect)]
    return click.Group("multus", commands, help="Move from Multus to Dragoman.")


def _convert_command(connect: Connect) -> click.Command:
    @click.command("convert")
    @options.files
    @_namespace
    @_driver
    @click.option("--resource-prefix", metavar="DOMAIN", help="The prefix of the SR-IOV operator's resources.")
    @_keep_cluster_routes
    @_numa_aligned
    @_trunks
    @_count_vfs
    @click.option("--report", is_flag=True, help="With -f, show what can move as it is, and the chart values to set.")
    @click.option("--quotas", is_flag=True, help="Print only the replacement quotas that the cluster lacks.")
    @options.kubeconfig
    @options.context
    @options.request_timeout
    @click.option("-o", "--output", type=click.Choice(["yaml", "json"]), help="[default: yaml; a table for a report]")
    def convert(
        *,
        files: Sequence[Path],
        namespace: str | None,
        report: bool,
        quotas: bool,
        kubeconfig: Path | None,
        context: str | None,
        request_timeout: float | None,
        output: str | None,
        **translation: Any,
    ) -> None:
        """Print native manifests for Multus networks, annotated workloads and SR-IOV objects.

        Without -f, check the cluster before a migration: what can move, what blocks the rest, and which other programs
        and quotas need attention. Exits with 1 unless all can move.
        """
        if files and quotas:
            raise click.UsageError("--quotas reads the cluster; with -f, the output has the replacements already")
        chosen = Options(namespace=namespace or "default", in_cluster=not files, **translation)
        if files:
            printed = report_on(files, chosen, output, namespace) if report else of_files(files, chosen, output)
        else:
            with or_files(lambda: connect(kubeconfig, context, request_timeout)) as cluster:
                if quotas:
                    printed = of_quotas(cluster, output, namespace)
                else:
                    printed = of_cluster(cluster, chosen, output, namespace)
        _print(printed)

    return convert


def _print(output: Output) -> None:
    click.echo(output.text.encode(errors="backslashreplace"))
    for message in output.messages:
        click.echo(message, err=True)
    if not output.complete:
        raise click.exceptions.Exit(1)


def _clean_command(connect: Connect) -> click.Command:
    @click.command("clean")
    @_driver
    @options.kubeconfig
    @options.context
    @options.request_timeout
    def clean(driver: str, kubeconfig: Path | None, context: str | None, request_timeout: float | None) -> None:
        """Delete the generated classes, templates and fragments, and the status of definitions.

        `helm uninstall` runs this last. Refuses while claims are in use. A controller that still runs recreates them.
        """
        with connect(kubeconfig, context, request_timeout) as cluster:
            for change in _cleanup.clean(cluster, driver):
                click.echo(change)

    return clean
