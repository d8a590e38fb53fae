"""Adds the plugins' commands to the program, and supplies the services that they may call.

The services, such as a connection to the cluster, import their modules only when called, which keeps ``--help`` fast.
"""

from collections.abc import Collection, Mapping
from functools import partial
from typing import Any

import click

from dragoman.cli import command_plugins, descriptors
from dragoman_hookspecs import DeviceManager, Explainer, NetworkExplainer, ParameterFindings
lazy from dragoman.cli.connection import open_cluster
lazy from dragoman.cli.parameter_check.for_plugins import check


def discover_commands(ctx: click.Context, taken: Collection[str]) -> Mapping[str, click.Command]:
    """Return the commands by path, and warn about those that are left out."""
    commands, problems = command_plugins.commands(taken, **_services(ctx))
    _warn(problems)
    return commands


def find_command(ctx: click.Context, path: str, taken: Collection[str]) -> click.Command | None:
    """Return one command, without asking further plugins for theirs, and without warnings."""
    commands, _ = command_plugins.commands(taken, until=path, **_services(ctx))
    return commands.get(path)


def _services(ctx: click.Context) -> dict[str, Any]:
    return {
        "connect": partial(_connect, ctx),
        "check_parameters": check_parameters,
        "explainers": _explainers,
        "managers": _managers,
        "network_explainers": _network_explainers,
    }


def _explainers() -> list[Explainer]:
    explainers, problems = command_plugins.explainers()
    _warn(problems)
    return explainers


def _network_explainers() -> list[NetworkExplainer]:
    explainers, problems = command_plugins.network_explainers()
    _warn(problems)
    return explainers


def _managers() -> list[DeviceManager]:
    return [plugin for plugin in descriptors.installed() if isinstance(plugin, DeviceManager)]


def _warn(problems: list[str]) -> None:
    for problem in problems:
        click.echo(f"Warning: {problem}", err=True)


def _connect(*arguments: Any, **keywords: Any) -> Any:
    return open_cluster(*arguments, **keywords)


def check_parameters(*arguments: Any, **keywords: Any) -> ParameterFindings:
    """Implement ``CheckParameters``."""
    return check(*arguments, **keywords)
