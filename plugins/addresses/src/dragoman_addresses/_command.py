"""Defines the command ``dragoman addresses``, and registers the plugin's additions to other commands.

Every ``dragoman`` command imports this module, so the implementations are imported only when they are used.
"""

import ipaddress
from typing import Any

import click

from dragoman_hookspecs import (
    Connect,
    Context,
    RegisterBundle,
    RegisterChecks,
    RegisterCommands,
    RegisterExplainers,
    hookimpl,
)
from dragoman_kit.commands import options
from dragoman_kit.pools import ipset
lazy from dragoman_addresses import _bundle, _checks, _explainer, _listing, _missing_pools
lazy from dragoman_addresses._fixed_commands import explainer as fixed_explainer
lazy from dragoman_addresses._fixed_commands import standbys
lazy from dragoman_addresses._fixed_commands import status as fixed_status


class AddressCommands:
    """The plugin that adds the command, the checks of manifests, the explainers and the support bundle's files."""

    def __init__(self, context: Context, settings: object) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Register ``dragoman addresses``."""
        request.add(command(request.connect))

    @hookimpl
    def register_checks(self, request: RegisterChecks) -> None:
        """Register the checks of AddressPools, and of the references to them."""
        _checks.register(request)

    @hookimpl
    def register_bundle(self, request: RegisterBundle) -> None:
        """Register the pools, blocks and reservations."""
        _bundle.register(request)

    @hookimpl
    def register_explainers(self, request: RegisterExplainers) -> None:
        """Register the searches for duplicates, for the holder of a wanted address, and for missing pools."""
        request.add(_explainer.explain_duplicates)
        request.add(_explainer.explain_holders)
        request.add(fixed_explainer.explain)
        request.add(_explainer.explain_pool_names)
        request.add_status(_explainer.explain_status)
        request.add_status(_explainer.explain_waiting)
        request.add_status(_missing_pools.explain_missing_pools)
        request.add_status(standbys.problems)
        request.add_status(fixed_status.notes)


def command(connect: Connect) -> click.Command:
    """Build the command; ``connect`` connects to a cluster."""

    @click.command("addresses", short_help="Show who has which IP address.")
    @click.argument("address", required=False, callback=_addresses)
    @click.option("--pool", metavar="NAME", help="Only addresses from this AddressPool.")
    @click.option(
        "--network", metavar="NAME", help="Only addresses of this Network, or else from the pools with this network."
    )
    @click.option(
        "-n", "--namespace", metavar="NAME", callback=options.namespace, help="Only this namespace. [default: all]"
    )
    @click.option("-A", "--all-namespaces", is_flag=True, help="All namespaces, even with -n.")
    @click.option("--node", metavar="NAME", help="Only this node.")
    @options.files
    @options.kubeconfig
    @options.context
    @options.request_timeout
    @click.option(
        "-o",
        "--output",
        type=click.Choice(["table", "json", "yaml", "wide"]),
        default="table",
        show_default=True,
        help="Output format.",
    )
    def addresses(output: str, all_namespaces: bool, **arguments: Any) -> None:
        """Show who has which IP address, or who has ADDRESS: one address, a subnet, or a range FIRST-LAST."""
        if all_namespaces:
            arguments["namespace"] = None
        report = _listing.report(_listing.Query(**arguments), connect)
        click.echo(report.text(output))
        if report.note:
            click.echo(f"Note: {report.note}", err=True)

    return addresses


def _addresses(_ctx: click.Context, _parameter: click.Parameter, value: str | None) -> range | None:
    """Parse the argument ADDRESS."""
    if value is None:
        return None
    try:
        if "/" in value:
            interface = ipaddress.ip_interface(value)
            if interface.ip != interface.network.network_address:
                value = str(interface.ip)  # copied from `ip address`, with its prefix length
        return ipset.parse(value)
    except ValueError:
        message = f"{value!r} is not an IP address, a subnet or a range; select a pool with --pool"
        raise click.BadParameter(message) from None
