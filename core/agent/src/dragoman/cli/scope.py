"""The options with which commands choose between this node and the cluster, and the access to whichever they choose.

A command asks the local agent about this node, and the API server about the cluster. ``Scope`` makes that choice for
any command. ``Listing`` adds what ``dragoman devices`` and ``dragoman allocations`` share: reading slices and claims.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click

from dragoman.cli import cluster_devices, cluster_objects
from dragoman.cli.connection import cluster_settings, open_cluster
from dragoman.cli.options import Options
from dragoman.model.claims.claim import Claim
from dragoman.settings import checks
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Cluster, DragomanError
from dragoman_kit.commands import kinds
from dragoman_kit.commands import options as kit_options
from dragoman_kit.commands.reader import CompactReader

type _Command = Callable[..., Any]
_DEFAULT = "[default: the node if an agent ran here]"


def scope_options(command: _Command) -> _Command:
    """Add the options that ``Scope`` takes."""
    cluster_or_node = click.option("--cluster/--node", default=None, help=f"What to look at. {_DEFAULT}")
    return cluster_or_node(access_options(command))


def listing_options(command: _Command) -> _Command:
    """Add the options that ``Listing.of`` takes."""
    node = click.option("--node", metavar="NAME", help="Only this node. Implies --cluster.")
    cluster = click.option("--cluster", is_flag=True, help=f"Read all nodes from the API server. {_DEFAULT}")
    return cluster(node(access_options(command)))


def access_options(command: _Command) -> _Command:
    """Add the options that choose a cluster and a driver."""
    for option in (
        kit_options.request_timeout,
        click.option(
            "--driver", metavar="NAME", help="Driver to look for in the cluster. [default: from the settings]"
        ),
        click.option("--context", metavar="NAME", help="Context in the kubeconfig."),
        click.option("--kubeconfig", type=click.Path(path_type=Path), metavar="FILE", help="Read this file's cluster."),
    ):
        command = option(command)
    return command


@dataclass(frozen=True, slots=True)
class Scope:
    """Whether a command looks at this node or at a cluster, and how it reaches that cluster."""

    options: Options
    cluster: bool | None
    """True for ``--cluster``, False for ``--node``, None if the user has not chosen."""
    kubeconfig: Path | None
    context: str | None
    driver: str | None
    request_timeout: float | None = None

    def is_cluster(self) -> bool:
        """Return whether to look at the cluster. The agent's run folder marks a node, even if the agent is dead."""
        if self.cluster is not None:
            return self.cluster
        if self.kubeconfig or self.context or self.driver:
            return True
        return not self.options.control_socket.parent.exists()

    def driver_name(self) -> str:
        """Return the driver to look for."""
        if self.driver and (error := checks.driver_name(self.driver)):
            raise click.BadParameter(error, param_hint="--driver")
        return self.driver or cluster_settings(self.options).driver_name

    def connect(self, default_timeout: float | None = None) -> AbstractContextManager[Cluster]:
        """Open the API server. ``--request-timeout`` wins over ``default_timeout``. Raises ``DragomanError``."""
        timeout = self.request_timeout or default_timeout
        return open_cluster(click.get_current_context(), self.kubeconfig, self.context, timeout)


@dataclass(frozen=True, slots=True, kw_only=True)
class Listed:
    """The devices and claims of one driver in the API server."""

    driver: str
    devices: Mapping[cluster_devices.DeviceId, DeviceView]
    claims: Iterator[Claim]


@dataclass(frozen=True, slots=True)
class Listing:
    """What ``devices`` and ``allocations`` list: this node, the cluster, or one ``node`` of the cluster."""

    scope: Scope
    node: str | None

    @classmethod
    def of(cls, options: Options, *, cluster: bool, node: str | None, **access: Any) -> Listing:
        """Create a listing from the values of ``listing_options``."""
        if node is not None and (error := checks.dns_subdomain(node)):
            raise click.BadParameter(error, param_hint="--node")
        chosen = True if cluster or node else None  # with None, ``Scope.is_cluster`` decides
        return cls(Scope(options, cluster=chosen, **access), node)

    @property
    def names_the_cluster(self) -> bool:
        """Whether an option asks for the cluster."""
        return bool(self.scope.cluster or self.scope.kubeconfig or self.scope.context or self.scope.driver)

    def read(self, namespace: str | None = None, *, with_rules: bool = False) -> Listed:
        """Read slices and claims, and print a note if there is no slice. Raises ``DragomanError``.

        With a ``namespace``, only its claims are read, and it is not an error if the user may not list the slices.
        ``with_rules`` adds the taints of DeviceTaintRules, and the networks of the devices.
        """
        driver = self.scope.driver_name()
        try:
            with self.scope.connect() as cluster:
                reader = CompactReader(cluster)
                objects = cluster_objects.read_devices(reader, driver, self.node, namespace)
                rules = reader.list(kinds.TAINT_RULES) if with_rules else ()
                fragments = reader.list(kinds.CONFIG_FRAGMENTS) if with_rules else ()
        except DragomanError as error:
            if self.names_the_cluster:
                raise
            socket = self.scope.options.control_socket
            raise DragomanError(f"no agent listens at {socket}, and the cluster cannot be read: {error}") from error

        if namespace and "resourceclaims" in objects.unreadable:
            raise DragomanError(f"you may not list resourceclaims in namespace {namespace}")
        if objects.unreadable and not namespace:
            raise DragomanError(f"you may not list {' and '.join(objects.unreadable)} in the whole cluster")
        if not objects.slices and not objects.unreadable:
            who = f"node {self.node} publishes no" if self.node else "no node publishes a"
            click.echo(f"Note: {who} device of {driver}; if it should, see dragoman status --cluster", err=True)
        if rules is None:
            click.echo("Note: taints may be missing, because you may not list devicetaintrules", err=True)

        claims = cluster_objects.decode_claims(objects.claims)
        devices = cluster_devices.with_rules(objects.usage(driver).devices, rules or (), driver)
        devices = cluster_devices.with_origins(devices, fragments or ())
        return Listed(driver=driver, devices=devices, claims=claims)
