"""``dragoman devices``: what this node has, from the running agent, or what nodes publish, from the API server."""

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import click

from dragoman.cli import cluster_devices
from dragoman.cli.agent_client import ask_for
from dragoman.cli.formats import output_option, plain, show
from dragoman.cli.options import Options
from dragoman.cli.scope import Listing, listing_options
from dragoman.settings.kinds import FRAGMENTS_POOL
from dragoman.status.views import AllocationView, Amount, DeviceView
from dragoman_allocator.quantity import InvalidQuantity, ratio_text
from dragoman_hookspecs import Health
from dragoman_kit import titles

COLUMNS = (
    "network",
    "device",
    "parent",
    "addresses",
    "pool",
    "published",
    "free",
    "health",
    "holders",
    "poolAttributes",
    "note",
)
"""The columns of the plain table. It leaves out those that are empty, or ``_USUAL``, in every row."""
_EMPTY: tuple[object, ...] = (None, "", [])
_USUAL: dict[str, tuple[object, ...]] = {"published": (True,)}
WIDE = (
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
    "network",
    "parent",
    "addresses",
)
_MINOR = ("poolAttributes",)
"""The columns that a narrow terminal shows only with ``-o wide``."""
_NODE_ONLY = (
    "From the API server: health is unknown unless the device is tainted. Only the node knows more about health, "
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
        listed = listing.read(with_rules=True)
        addresses = _addresses(cluster_devices.allocations(listed.claims, listed.devices, listed.driver))
        published = listed.devices.items()
        rows = [{"node": key.node} | _cells(device, addresses.get(key, ()), output) for key, device in published]
        _show(("node",), rows, output)
        click.echo(_NODE_ONLY, err=True)
    else:
        local_devices = ask_for(list[DeviceView], options, "devices")
        has_sole_holder = any(len(device.holders) == 1 for device in local_devices)
        allocated = ask_for(list[AllocationView], options, "allocations") if has_sole_holder else ()
        addresses = _addresses(("", row) for row in allocated)
        _show((), [_cells(device, addresses.get(("", device.device), ()), output) for device in local_devices], output)


def _addresses(allocations: Iterable[tuple[str, AllocationView]]) -> Mapping[tuple[str, str], Sequence[str]]:
    """Return the addresses of a holder, by the device's node and name."""
    return {(node, row.device): row.addresses for node, row in allocations if not row.admin_access}


def _show(first: Sequence[str], rows: Sequence[dict[str, Any]], output: str) -> None:
    columns = [*first, *WIDE]
    if output == "table":
        shown = (column for column in COLUMNS if any(row[column] not in _USUAL.get(column, _EMPTY) for row in rows))
        columns = [*first, *(shown if rows else ("device",))]
    show(columns, [[row[column] for column in columns] for row in rows], output, _MINOR)


def _cells(device: DeviceView, addresses: Sequence[str], output: str) -> dict[str, Any]:
    fields: dict[str, Any] = plain(device)
    fields["addresses"] = list(addresses) if len(device.holders) == 1 else []  # ``allocations`` has those of many.
    if output in {"table", "wide"}:
        fields["capacity"] = [f"{name} {_free(amount)}" for name, amount in sorted(device.capacity.items())]
        # Each attribute has its type as a key, as in a ResourceSlice: ``{"string": "fast"}``.
        attributes = device.pool_attributes.items()
        fields["poolAttributes"] = [f"{name}={value}" for name, typed in attributes for value in typed.values()]
    if output == "table":
        fields["free"] = fields["capacity"]
        if len(device.holders) > 1:  # A shared device can have a thousand, and the widest cell pads every row.
            fields["holders"] = f"{len(device.holders)} claims"
        if titles.is_generated(device.device):
            fields["device"] = ""
        if device.health is Health.UNKNOWN:
            fields["health"] = ""
        if device.pool == FRAGMENTS_POOL:
            fields["pool"] = ""
    return fields


def _free(amount: Amount) -> str:
    try:
        # The API server writes 1000 as 1k.
        return ratio_text(amount.free, re.sub(r"^(\d+)k$", r"\g<1>000", amount.total))
    except InvalidQuantity:  # such a device is not published, but must not break the listing
        return f"{amount.free}/{amount.total}"
