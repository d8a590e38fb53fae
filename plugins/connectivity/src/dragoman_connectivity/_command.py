"""Defines the command ``dragoman connectivity`` and its options.

Every command imports this module, so ``_run``, which does the work, is imported on use.
"""

from collections.abc import Sequence
from typing import Any

import click

from dragoman_connectivity._reference import kind_named
from dragoman_hookspecs import Connect
from dragoman_hookspecs.values import DURATION
from dragoman_kit.commands import options
lazy from dragoman_connectivity import _html, _output, _run

_MIN_TIMEOUT, _MAX_TIMEOUT = 60, 3600
"""In seconds."""


def _timeout(_ctx: click.Context, _parameter: click.Parameter, value: str | None) -> float | None:
    if value is None:
        return None
    if DURATION.error(value) or not _MIN_TIMEOUT <= DURATION.parse(value) <= _MAX_TIMEOUT:
        raise click.BadParameter(f"must be a duration from 1m to 1h, such as 90s or 10m, not {value!r}")
    return float(DURATION.parse(value))


def _network(_ctx: click.Context, _parameter: click.Parameter, words: Sequence[str]) -> str:
    """Return the network as one word. As with kubectl, its kind may be a word of its own: ``deviceclass fast``."""
    if len(words) > 2 or (len(words) == 2 and kind_named(words[0]) is None):
        raise click.BadParameter(f"name one network, as NAME, NAMESPACE/NAME or KIND/NAME, not {' '.join(words)!r}")
    return "/".join(words)


def _nodes(_ctx: click.Context, _parameter: click.Parameter, values: Sequence[str]) -> list[str]:
    return [name.strip() for value in values for name in value.split(",")]


_namespace_option = click.option(
    "-n",
    "--namespace",
    metavar="NAME",
    callback=options.namespace,
    help="Namespace of the probe pods, and of a definition that names none. [default: NETWORK's, or the context's]",
)
_timeout_option = click.option(
    "--timeout",
    callback=_timeout,
    metavar="TIME",
    help="When the probe pods expire. They have half of it to start. [default: 4m, more on large clusters]",
)
_scan_option = click.option(
    "--scan",
    type=click.IntRange(1, 1024),
    metavar="COUNT",
    help="Also look for other hosts on up to COUNT free addresses of the network, 20 a second.",
)


def command(connect: Connect) -> click.Command:
    """Build the command; ``connect`` connects to a cluster."""

    @click.command("connectivity")
    @click.argument("network", nargs=-1, required=True, metavar="NETWORK", callback=_network)
    @_namespace_option
    @click.option(
        "--node", "nodes", multiple=True, metavar="NAME", callback=_nodes, help="Test only this node. May be repeated."
    )
    @click.option("--image", help="An image of Dragoman for the probe pods. [default: the agent's]")
    @_timeout_option
    @_scan_option
    @click.option("--dry-run", is_flag=True, help="Show what the test would take, and create nothing.")
    @click.option(
        "--driver", default="net.dragoman.dev", show_default=True, envvar="DRAGOMAN_DRIVER_NAME", help="Driver name."
    )
    @options.kubeconfig
    @options.context
    @options.request_timeout
    @click.option(
        "-o",
        "--output",
        type=click.Choice(["table", "json", "yaml", "html"]),
        default="table",
        show_default=True,
        help="Output format.",
    )
    @click.pass_context
    def connectivity(ctx: click.Context, /, output: str, **arguments: Any) -> None:
        """Test a network between the nodes, and name what is wrong with it.

        NETWORK is a Network (NAME or network/NAME), a NetworkAttachmentDefinition (NAME or NAMESPACE/NAME) or a
        DeviceClass (NAME or deviceclass/NAME).
        An unprivileged pod on each node that offers it tests the gateway, other nodes, packet loss and the full MTU.

        Exits with 0 if the network works and 3 if it has a fault. 4 means that no fault was found, but a node or
        gateway could not be tested.
        """
        report = _run.run(_run.Options(config=ctx.find_root().params.get("config"), **arguments), connect)
        if report:
            click.echo(_html.page(report) if output == "html" else _output.text(report, output))
            ctx.exit(report.exit_code)

    return connectivity
