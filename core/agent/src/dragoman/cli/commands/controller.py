"""``dragoman controller``: run the cluster controllers of the installed plugins."""

import asyncio
import signal
from pathlib import Path

import click

from dragoman import logs
from dragoman.cli import descriptors, malloc
from dragoman.cli.options import Options
from dragoman.controller.host import ControllerHost
from dragoman.controller.leader_election import Lease
from dragoman.kube.client.access import Access
from dragoman.plugins import PluginSet, PluginState, Sections, StartupRefused, contexts, load
from dragoman.plugins.from_images import image_distributions
from dragoman.settings import Settings, cluster_wide
from dragoman.settings.checks import dns_label, listen_address
from dragoman_hookspecs import Context, Controller

_OWN_NAMESPACE = Path("/var/run/secrets/kubernetes.io/serviceaccount/namespace")


class Address(click.ParamType[tuple[str, int] | None]):
    """The type of ``--listen``: ``HOST:PORT``, ``:PORT`` for every address, or ``off``."""

    name = "address"

    def convert(
        self, value: str | tuple[str, int] | None, param: click.Parameter | None, ctx: click.Context | None
    ) -> tuple[str, int] | None:
        """Parse the address."""
        if not isinstance(value, str):
            return value
        try:
            return listen_address(value)
        except ValueError as error:
            self.fail(str(error), param, ctx)


@click.command("controller")
@click.option(
    "--listen",
    type=Address(),
    default=":8080",
    show_default=True,
    metavar="[HOST]:PORT|off",
    help="Where /metrics, /healthz and /readyz are served.",
)
@click.option(
    "--leader-elect/--no-leader-elect", default=True, help="Run the controllers only while holding the Lease."
)
@click.option("--lease-namespace", metavar="NAME", help="Namespace of the Lease. [default: the pod's, or kube-system]")
@click.pass_obj
def controller(
    options: Options, listen: tuple[str, int] | None, leader_elect: bool, lease_namespace: str | None
) -> None:
    """Run the installed plugins' controllers until SIGTERM. Run it per cluster, not per node.

    Replicas elect a leader through the Lease dragoman-controller. Another takes over about 2 s after the leader stops,
    or 17 s after it crashes. Run only one replica with --no-leader-elect.
    """
    if lease_namespace and (error := dns_label(lease_namespace)):  # ``dns_label`` returns what is wrong with a name
        raise click.BadParameter(error, param_hint="--lease-namespace")
    settings = cluster_wide.load(options.source)
    logs.configure("debug" if options.debug else settings.logging.level, settings.logging.format)
    logs.enable_stack_dumps()
    settings = cluster_wide.load_for(options.source, descriptors.installed(blocked=settings.blocked_plugins))
    lease = Lease(namespace=lease_namespace or _default_namespace(settings)) if leader_elect else None
    malloc.use_one_arena()
    malloc.return_large_blocks()
    asyncio.run(_run(settings, listen, lease))


def _default_namespace(settings: Settings) -> str:
    in_pod = not (settings.kubernetes.server or settings.kubernetes.kubeconfig) and _OWN_NAMESPACE.exists()
    return _OWN_NAMESPACE.read_text().strip() if in_pod else "kube-system"


def _require_image_plugins(plugins: PluginSet) -> None:
    """Raise ``StartupRefused`` if a plugin that the chart installs from an image of its own cannot be loaded.

    The new pod then fails, so that a rolling update keeps the old one.
    """
    from_images = image_distributions()
    intended = {PluginState.LOADED, PluginState.DISABLED, PluginState.BLOCKED}
    for status in plugins.statuses:
        if status.distribution in from_images and status.state not in intended:
            raise StartupRefused(f"start refused: {status} cannot be loaded: {status.reason}", plugins.statuses)


async def _run(settings: Settings, listen: tuple[str, int] | None, lease: Lease | None) -> None:
    base = Context(
        node_name="",
        driver_name=settings.driver_name,
        state_dir=Path(settings.paths.state_dir),
        cdi_dir=settings.paths.cdi_dir,
    )
    plugins = load(
        sections=Sections(managers={}, others=settings.plugin_configs),
        context=contexts(base),
        required=settings.required_plugins,
        blocked=settings.blocked_plugins,
        only=Controller,
    )
    _require_image_plugins(plugins)

    access = Access(server=settings.kubernetes.server, kubeconfig=settings.kubernetes.kubeconfig)
    stopped, loop = asyncio.Event(), asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stopped.set)
    await ControllerHost(plugins, access, listen=listen, lease=lease, installed=plugins.installed).run(stopped)
