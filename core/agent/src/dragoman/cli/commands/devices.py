"""``dragoman devices``: what this node has, from the running agent, or what nodes publish, from the API server."""

from collections.abc import Sequence
from typing import Any

import click

from dragoman.cli.agent_client import ask_for
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.options import Options
from dragoman.cli.scope import Listing, listing_options
from dragoman.status.views import Amount, DeviceView
from dragoman_allocator.quantity import InvalidQuantity, ratio_text

COLUMNS = (
    "device",
    "manager",
    "pool",
    "published",
    "shareable",
    "capacity",
    "health",
    "holders",
    "poolAttributes",
    "note",
)
_MINOR = ("manager", "shareable", "poolAttributes")
"""The columns that a narrow terminal shows only with ``-o wide``."""
_HOLDERS_SHOWN = 3  # A shared device can have a thousand, and the widest cell pads every row.
_NODE_ONLY = (
    "From the API server: health is Unknown unless the device is tainted. Only the node knows more about health, "
    "which attributes come from a pool, and devices that are not published (see dragoman status --cluster)."
)


@click.command("devices")
@listing_options
@output_option("wide")
@click.pass_obj
def devices(options: Options, /, output: str, **where: Any) -> None:
    """Show the devices of this node, published or not, or those of the cluster, and who holds them."""
    listing = Listing.of(options, **where)
    if listing.scope.is_cluster():
        published = listing.read(with_rules=True).devices
        columns = _columns((), output)
        rows = [[key.node, *_cells(device, columns, output)] for key, device in published.items()]
        show(("node", *columns), rows, output, _MINOR)
        click.echo(_NODE_ONLY, err=True)
    else:
        local_devices = ask_for(list[DeviceView], options, "devices")
        columns = _columns(local_devices, output)
        show(columns, [_cells(device, columns, output) for device in local_devices], output, _MINOR)


def _columns(views: Sequence[DeviceView], output: str) -> list[str]:
    with_attributes = output != "table" or any(device.pool_attributes for device in views)
    return [column for column in COLUMNS if with_attributes or column != "poolAttributes"]


def _cells(device: DeviceView, columns: Sequence[str], output: str) -> list[Any]:
    fields = plain(device)
    if output in {"table", "wide"}:
        fields["capacity"] = [f"{name} {_free(amount)}" for name, amount in sorted(device.capacity.items())]
        hidden = len(device.holders) - _HOLDERS_SHOWN
        if hidden > 1 and output == "table":  # "1 more" would save no space
            fields["holders"] = [*device.holders[:_HOLDERS_SHOWN], f"{hidden} more"]
        # Each attribute has its type as a key, as in a ResourceSlice: ``{"string": "fast"}``.
        attributes = device.pool_attributes.items()
        fields["poolAttributes"] = [f"{name}={value}" for name, typed in attributes for value in typed.values()]
    return [fields[column] for column in columns]


def _free(amount: Amount) -> str:
    try:
        return ratio_text(amount.free, amount.total)
    except InvalidQuantity:  # such a device is not published, but must not break the listing
        return f"{amount.free}/{amount.total}"
