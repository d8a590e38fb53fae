"""The options with which ``status`` and ``gather`` choose between this node and the cluster."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click

from dragoman.cli.main import Options, open_cluster
from dragoman.config import checks
from dragoman_hookspecs import Cluster


def scope_options(command: Callable[..., Any]) -> Callable[..., Any]:
    """Add the options that ``Scope`` takes."""
    for option in (
        click.option(
            "--driver", metavar="NAME", help="Driver to look for in the cluster. [default: from the settings]"
        ),
        click.option("--context", metavar="NAME", help="Context in the kubeconfig."),
        click.option("--kubeconfig", type=click.Path(path_type=Path), metavar="FILE", help="Implies --cluster."),
        click.option(
            "--cluster/--node", default=None, help="What to look at. [default: the node if an agent ran here]"
        ),
    ):
        command = option(command)
    return command


@dataclass(frozen=True, slots=True)
class Scope:
    """What a command looks at."""

    options: Options
    cluster: bool | None
    kubeconfig: Path | None
    context: str | None
    driver: str | None

    def is_cluster(self) -> bool:
        """Return whether it is the cluster. The run folder marks a node, even if its agent is dead."""
        if self.cluster is not None:
            return self.cluster
        return bool(self.kubeconfig or self.context or self.driver) or not self.options.control_socket.parent.exists()

    def driver_name(self) -> str:
        """Return the driver to look for."""
        if self.driver and (error := checks.driver_name(self.driver)):
            raise click.BadParameter(error, param_hint="--driver")
        return self.driver or self.options.load().settings.driver_name

    def connect(self) -> AbstractContextManager[Cluster]:
        """Open the API server. Raises ``DragomanError``."""
        return open_cluster(click.get_current_context(), self.kubeconfig, self.context, None)
