"""Turns off the forwarding that a pod has inherited from its node, unless the pod is meant to route.

IPv4 has a switch for each link. IPv6 has one for the whole pod, so it is decided once, for all the pod's claims, before
the first link enters the sandbox. ``model.claims.forwarding`` has the exceptions.
"""

from loguru import logger

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims import forwarding
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.errors import Refused, Unavailable
from dragoman.reconcile.links import returning
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import JsonObject, Link


async def turn_off_ipv4(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, interface: str) -> bool:
    """Turn off forwarding on a link that has entered its pod, and return whether it did. Raises ``DeviceError``."""
    sandbox = attachment.sandbox
    if not interface or not isinstance(row.target, Link) or forwarding.is_decided_by(_parameters(row)):
        return False
    if returning.inherited_forwarding(context, row, sandbox.id):
        return False
    if not await context.links.forwards(attachment.netns, interface):
        return False

    spec, rows = await read_pod(context, row, sandbox)
    if spec.ipv4 or any(forwarding.is_turned_on_by(forwarding.pod_sysctls(other.parameters)) for other in rows):
        return False
    await context.links.stop_forwarding(attachment.netns, interface)
    return True


async def turn_off_ipv6(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Turn off forwarding in a sandbox that is about to get its first link. Raises ``DeviceError``."""
    sandbox = attachment.sandbox
    if not isinstance(row.target, Link) or not await context.links.forwards_ipv6(attachment.netns):
        return

    spec, rows = await read_pod(context, row, sandbox)
    if spec.ipv6 or any(forwarding.keeps_ipv6(_parameters(other)) for other in rows):
        return
    if not any(_is_or_was_in(context, other, sandbox) for other in rows if isinstance(other.target, Link)):
        await context.links.stop_ipv6_forwarding(attachment.netns)


def _parameters(row: AllocationRow) -> JsonObject:
    """Return a row's parameters, with the forwarding that its address provider has turned on."""
    return {"forwarding": True, **row.parameters} if row.addresses and row.addresses.forwarding else row.parameters


def _is_or_was_in(context: EngineContext, row: AllocationRow, sandbox: Sandbox) -> bool:
    attached = context.ledger.attached(row.key)
    return (attached is not None and attached.sandbox.id == sandbox.id) or returning.has_had(context, row, sandbox.id)


async def read_pod(
    context: EngineContext, row: AllocationRow, sandbox: Sandbox
) -> tuple[forwarding.MayRoute, list[AllocationRow]]:
    """Return what the pod's spec allows, and the rows of all its claims. The kubelet has prepared them by now."""
    rows = [row, *context.ledger.of_pod(sandbox.pod_uid)]
    try:
        spec = await context.node_claims.may_route(sandbox.pod)
        names = await context.node_claims.of_pod(sandbox.pod) or ()
    except (Unavailable, Refused) as error:
        # A pod must be able to start without the API server, and most pods are no routers.
        logger.bind(pod=sandbox.label).warning("{} counts as no router unless its claims say so: {}", sandbox, error)
        return forwarding.MayRoute(), rows

    # A claim that is shared, or reserved for a group of pods, does not have this pod in its rows.
    in_namespace = (other for other in context.owning_rows() if other.claim.namespace == sandbox.pod_namespace)
    return spec, [*rows, *(other for other in in_namespace if other.claim.name in names)]
