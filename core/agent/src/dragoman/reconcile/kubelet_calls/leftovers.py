"""Describes what ``dragoman allocations release`` leaves on the node, for lack of the plugin that would remove it."""

import contextlib

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DeviceError, Link


async def of_device(context: EngineContext, row: AllocationRow, attachment: AttachmentRow | None) -> list[str]:
    """Return a sentence for each thing that a released device has left. ``attachment`` is from before the release."""
    if row.admin_access:
        return []

    hooks = context.hooks
    left = []
    if all(manager.type != row.manager for manager in hooks.managers()):
        left.append(await _of_manager(context, row))
    for provider in row.parameters.get("addressFrom") or ():
        if row.addresses and row.addresses.addresses and not hooks.addresses.is_loaded(provider):
            addresses = ", ".join(row.addresses.addresses)
            left.append(f"the reservation of {addresses}, until the address provider {provider} runs again")
    for plan in attachment.link_plans if attachment else ():
        if plan.type not in hooks.link_plugins.loaded():
            left.append(f"what the link plugin {plan.type} has set up for {row.title}, because it is not running")
    return left


async def _of_manager(context: EngineContext, row: AllocationRow) -> str:
    left = f"whatever {row.distribution} has set up for {row.title}, because that plugin is not running"
    if isinstance(row.target, Link) and not row.created_in_pod:
        with contextlib.suppress(DeviceError):  # A virtual link ends with its pod's namespace.
            name = (await context.links.snapshot(row.target))["name"]
            return f"link {name}, and {left}; if the plugin has created that link, run: ip link delete {name}"
    return left
