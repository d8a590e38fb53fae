"""Holds a pod's containers until a Network's NIC or VF has its carrier back, which it loses when it moves into the pod.

The runtime gets its answer meanwhile, so other pods start. It refuses this pod's containers while the guard is closed,
and the worker has the kubelet retry them once that opens. Nothing is stored: after a restart, no pod waits.
"""

from contextlib import suppress
from typing import Final

from loguru import logger

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import DeviceError, EarlyProbe, Link

TIMEOUT: Final = 8.0
"""Seconds for all links of a pod."""
_POLL: Final = 0.05


async def before_move(context: EngineContext, row: AllocationRow, sandbox: Sandbox, early: EarlyProbe | None) -> None:
    """Note whether a link that is about to enter a new pod has carrier, or had it for its early probe."""
    running = context.sandboxes.running.get(sandbox.id)
    if running is None or running.has_containers or not (row.network and isinstance(row.target, Link)):
        return
    if row.target.identity.startswith("tag:"):  # Dragoman has created it, so it has no speed to negotiate.
        return
    if early is EarlyProbe.SILENT or await context.links.has_carrier(None, row.target.name):
        running.awaited_carriers.add(row.key)


async def wait(context: EngineContext, attachment: AttachmentRow) -> None:
    """Return once a link that had carrier has it again, or the pod's time is up, or its sandbox has ended."""
    clock, sandbox, interface = context.clock, attachment.sandbox, attachment.interface
    running = context.sandboxes.running.get(sandbox.id)
    if running is None or not interface or attachment.key.allocation not in running.awaited_carriers:
        return
    running.awaited_carriers.remove(attachment.key.allocation)
    if running.carrier_deadline is None:
        running.carrier_deadline = clock.monotonic() + TIMEOUT

    with suppress(DeviceError):  # The next verification reports a link that cannot be read.
        while sandbox.id in context.sandboxes.running:
            if await context.links.has_carrier(attachment.netns, interface):
                return
            if clock.monotonic() >= running.carrier_deadline:
                logger.bind(pod=sandbox.label).warning("{} starts although {} has no carrier yet", sandbox, interface)
                return
            context.runtime_calls.release(sandbox)
            await clock.sleep(_POLL)
