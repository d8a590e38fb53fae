"""The step of a prepare in which address providers may refuse the static addresses that a claim has chosen."""

from collections.abc import Sequence

from dragoman.model.allocations.plan import PlannedDevice
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.static_addresses import device_link, unapproved
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import CheckAddresses, NetworkLink


async def check(context: EngineContext, claim: Claim, planned: Sequence[PlannedDevice]) -> None:
    """Raise ``DragomanError`` if a provider refuses an address. A claim that was prepared before is not checked."""
    if claim.was_prepared(context.driver):
        return

    for entry in planned:
        addresses = unapproved(entry.parameters_json, claim.config, context.driver, entry.key.request)
        if not addresses:
            continue

        of_claim = [_link(device) for device in planned if not device.allocation.admin_access]
        rows = [row for row in context.owning_rows() if "addressFrom" in row.parameters]
        of_node = [device_link(row.manager, row.device, row.parameters, row.device_class) for row in rows]
        others = [link for link in (*of_claim, *of_node) if link.address_from and link.parent]

        # A bond has no parent of its own. Its addresses are on the wires of the claim's other devices.
        own = _link(entry)
        for link in [own] if own.parent else [link for link in of_claim if link.parent]:
            request = CheckAddresses(addresses=addresses, link=link, others=others)
            await context.hooks.addresses.check(entry.allocation, request)


def _link(entry: PlannedDevice) -> NetworkLink:
    allocation = entry.allocation
    return device_link(entry.known.kind.type, allocation.device, entry.parameters_json, allocation.device_class)
