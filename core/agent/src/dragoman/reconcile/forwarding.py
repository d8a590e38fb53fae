"""Turns off the forwarding that a link inherits from its pod, unless the pod is meant to route."""

from __future__ import annotations

from loguru import logger

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims import forwarding
from dragoman.model.errors import Refused, Unavailable
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import Link


async def turn_off_if_inherited(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, interface: str | None
) -> None:
    """Turn off IPv4 forwarding on a link that its manager has just attached. Raises ``DeviceError``."""
    if not interface or not isinstance(row.target, Link) or forwarding.is_decided_by(row.parameters):
        return
    sandbox = attachment.sandbox
    rows = [row, *context.ledger.of_pod(sandbox.pod_uid)]
    if any(forwarding.is_turned_on_by(forwarding.pod_sysctls(other.parameters)) for other in rows):
        return
    if not await context.links.forwards(attachment.netns, interface):
        return

    try:
        if await context.node_claims.may_route(sandbox.pod):
            return
    except (Unavailable, Refused) as error:
        # A pod must be able to start without the API server, and most pods are no routers.
        logger.bind(pod=sandbox.label).warning("turning off forwarding on {} of {}: {}", interface, sandbox, error)
    await context.links.stop_forwarding(attachment.netns, interface)
