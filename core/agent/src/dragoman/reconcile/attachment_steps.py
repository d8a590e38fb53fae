"""The steps of the reconcile loop that move a device into a pod sandbox, look for it there, and return it to the host.

A claim's worker runs them. The device's manager does the moving, and the link plugins run before and after it. The
attachment's row in the ledger records how far the step has come.

The *snapshot* is a link's configuration on the host before the move, which a detach restores. A network namespace is
*hidden* if the agent cannot open it although nothing shows that it has ended.

A device's ``row`` is its entry in the ledger, and the row's ``target`` is what gets attached: a ``Link`` that moves
into the pod or is created there, or an interface that the pod already has (``InPlace``). The agent *holds* a pod's
network namespace by an open file descriptor, so that a detach can enter it even after the runtime has removed its path.
"""

import asyncio
from collections.abc import Awaitable
from contextlib import suppress
from dataclasses import replace

from loguru import logger

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims import runtimes
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.devices.host_links import as_prepared
from dragoman.plugins.hooks import PluginMissing
from dragoman.reconcile import access
from dragoman.reconcile.addresses import attaching
from dragoman.reconcile.decide import Presence
from dragoman.reconcile.links import carrier_wait, link_steps, pod_forwarding, returning, tag_filters
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import (
    AttachPending,
    ContainerEdits,
    DeviceError,
    DragomanError,
    InPlace,
    JsonObject,
    Link,
    Netns,
    Prepared,
    ProbeAttempt,
)


async def attach(
    context: EngineContext, row: AllocationRow, sandbox: Sandbox, probe: ProbeAttempt, *, check_names: bool
) -> None:
    """Attach a device to a sandbox. Its guard stays closed, so containers still wait.

    ``check_names`` first checks the interface names of the whole claim. A failure may leave an ATTACHING row. After
    ``AttachPending``, the next call continues with that row.
    """
    if pending := context.ledger.attachment(row.key):
        await _finish_attach(context, row, pending, probe)
        return

    _check_runtime(context, row, sandbox)
    netns = _netns(context, sandbox)

    reads: list[Awaitable[JsonObject | None]] = []
    if check_names:
        reads.append(_check_names(context, row.claim.uid, sandbox, netns))
    if isinstance(row.target, Link) and not row.created_in_pod:
        # Check that the host does not need the link that is about to move. Entering every pod's namespace for that
        # would be too slow here. It is not needed either: links in other namespaces that are built on this one, such
        # as macvlans, are not harmed when it moves.
        check = context.check_host_links([as_prepared(row.device, row.target)], other_namespaces=False)
        reads += [check, context.links.snapshot(row.target)]
    # Concurrent, because each may wait for the kernel's lock, and the runtime starts no other pod meanwhile.
    results = await asyncio.gather(*reads, return_exceptions=True)
    for result in results:
        if isinstance(result, BaseException):
            raise result
    snapshot = next((result for result in results if isinstance(result, dict)), None)  # the checks return None

    row, router = await attaching.before_attach(context, row, sandbox)

    # Store the ATTACHING row before anything changes, so that a detach can undo whatever follows.
    attachment = AttachmentRow.of(row.key, sandbox, netns, snapshot)
    attachment = await link_steps.plan(context, row, attachment, routed=router.routed_to(row.key) if router else ())
    context.ledger.put_attachments([attachment])
    await pod_forwarding.turn_off_ipv6(context, row, attachment)
    await attaching.before_move(context, row, attachment, router)
    await carrier_wait.before_move(context, row, sandbox, probe.early)
    await tag_filters.before_move(context, row, attachment)
    await link_steps.run(context, "before_attach", row, attachment)
    await _finish_attach(context, row, attachment, probe)


def _check_runtime(context: EngineContext, row: AllocationRow, sandbox: Sandbox) -> None:
    """Raise ``DeviceError`` if the sandbox's runtime would hide a link from its containers."""
    runtime = runtimes.ignoring_links(sandbox.runtime_handler)
    # Releases up to 0.1.7 started pods under Kata. Their containers must be able to restart in the same sandbox.
    is_running_already = runtime == runtimes.KATA and returning.has_had(context, row, sandbox.id)
    if runtime and not is_running_already:
        raise DeviceError(f"{sandbox} {runtimes.refusal(sandbox.runtime_handler)}")


async def _finish_attach(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, probe: ProbeAttempt
) -> None:
    """Call the attach hooks that have not succeeded yet. May be repeated after ``AttachPending``."""
    record, netns, sandbox = context.record(row, attachment), attachment.netns, attachment.sandbox
    context.links.held_namespaces.hold(row.key, netns)

    attached = attachment.attached  # the manager's result, if an earlier call got that far
    if attached is None:
        request = context.with_siblings(row, attaching.with_safeguards(context, row, sandbox, record, probe))
        attached = await context.hooks.attach_device(row.manager, request, netns, attachment.pod_name)
        await attaching.after_move(context, row, attachment, attached.interface)
        await tag_filters.after_move(context, row, attachment)
    if attachment.inherits_forwarding is None:
        was_on = await pod_forwarding.turn_off_ipv4(context, row, attachment, attached.interface)
        attachment = replace(attachment, inherits_forwarding=not was_on)
    try:
        attached = await context.hooks.addresses.attach(record, netns, attached)
    except AttachPending:
        context.ledger.put_attachments([replace(attachment, attached=attached)])
        raise
    attachment = replace(attachment, attached=attached)

    if attachment.link_plans:
        context.ledger.put_attachments([attachment])  # to undo their steps, the plugins need the same addresses
        await link_steps.run(context, "after_attach", row, attachment)

    context.ledger.put_attachments([replace(attachment, state=AttachmentState.ATTACHED)])
    attaching.after_attach(context, row, attachment)
    _log(row, sandbox, f"is in {sandbox}" + (f" as {attached.interface}" if attached.interface else ""))


async def _check_names(context: EngineContext, claim_uid: str, sandbox: Sandbox, netns: Netns) -> None:
    """Check the interface names of all devices of the claim before the first one moves."""
    ledger = context.ledger
    # The names that are taken, each with the reason: by the pod's present interfaces, and by its other claims.
    conflict_by_name = dict.fromkeys(await context.links.interfaces(netns), f"{sandbox} has an interface of that name")
    for row in ledger.of_pod(sandbox.pod_uid):
        if row.claim.uid != claim_uid and isinstance(row.target, Link):
            conflict_by_name[row.interface] = f"{row.title} of {row.claim} is to have that name too"

    for row in ledger.of_claim(claim_uid):
        if isinstance(row.target, InPlace) and row.target.name:
            pod_has_it = row.target.name in conflict_by_name
            if not pod_has_it:
                raise DeviceError(
                    f"{row.request_title} uses interface {row.target.name}, which {sandbox} does not have"
                )
        if isinstance(row.target, Link) and ledger.attachment(row.key) is None:
            if row.interface in conflict_by_name:
                raise DeviceError(
                    f"the interface of {row.request_title} is to be named {row.interface}, but "
                    f"{conflict_by_name[row.interface]}; choose another podIfName"
                )
            conflict_by_name[row.interface] = f"{row.title} is to have that name too"


async def presence(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> Presence:
    """Return whether an attached link is still in its pod. Raises ``DeviceError`` if the namespace is hidden."""
    _netns(context, attachment.sandbox)  # raises if the namespace is hidden
    # Hold the namespace again, because a restart of the agent has released it.
    context.links.held_namespaces.hold(row.key, attachment.netns)
    attaching.record_first_use(context, row)  # An earlier release has attached the link, or the ledger was rebuilt.
    if not isinstance(row.target, Link):
        return Presence.PRESENT  # only its manager can tell

    link = await context.links.find_attached(context.record(row, attachment))
    if link.seen:
        access.remember(context, row, attachment)
        if attachment.inherits_forwarding is None:
            # An earlier release has attached the link, or the ledger was rebuilt. After a loss it is too late to look.
            with suppress(DragomanError):
                forwards = await context.links.forwards(attachment.netns, link.seen.interface)
                context.ledger.put_attachments([replace(attachment, inherits_forwarding=forwards)])
        return Presence.PRESENT
    return Presence.GUEST_LINK_GONE if link.taken_by_guest else Presence.LINK_GONE


async def detach(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, writer_edits: ContainerEdits
) -> None:
    """Return a device to the host. After a failure the row keeps its snapshot, however late the link comes back."""
    ledger = context.ledger
    if context.redundant_link(row):
        # The device is a port of a bond that works without it, so containers may still start. They must no longer get
        # the port's device nodes, which may become another device's. What writers have added is for the whole request.
        await context.cdi.write_device(row.key, writer_edits)
    else:
        await context.cdi.close_guard(row.key)
    row = returning.remember(context, access.remember(context, row, attachment), attachment)
    attachment = replace(attachment, state=AttachmentState.DETACHING)
    ledger.put_attachments([attachment])

    try:
        # ``netns`` is None if the namespace has ended.
        has_path = context.links.find_netns(attachment.netns_path) == attachment.netns
        netns = attachment.netns if has_path else context.links.held_namespaces.find(row.key)
        # A plugin's failure must not keep the link in a namespace that is about to end.
        errors = await link_steps.undo(context, "before_detach", row, attachment, netns)
        await _move_back(context, row, attachment, netns)
        errors += await link_steps.undo(context, "after_detach", row, attachment, netns)
        if errors:
            raise errors[0]
    except DragomanError as error:
        ledger.put_attachments([replace(attachment, failure=str(error))])
        raise
    finally:
        # Also after a failure: the end of the namespace returns hardware to the host.
        context.links.held_namespaces.release(row.key)

    ledger.delete_attachments([attachment.key])
    _log(row, attachment.sandbox, f"is detached {'from its pod' if netns else 'after its network namespace had ended'}")


async def _move_back(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, netns: Netns | None
) -> None:
    """Have the manager detach a device. If the manager is not loaded, restore or delete the link without it."""
    try:
        state = await context.hooks.detach_device(row.manager, context.record(row, attachment), netns)
    except PluginMissing:
        if attachment.snapshot is not None:
            await context.links.restore(attachment.snapshot, netns)
        elif netns and isinstance(row.target, Link) and row.created_in_pod:
            await context.links.delete_inside(row.target, netns)  # its addresses are about to be released
    else:
        context.ledger.put_allocations([replace(row, prepared=Prepared(state=state, target=row.target))])


def _netns(context: EngineContext, sandbox: Sandbox) -> Netns:
    """Return the sandbox's own network namespace. Raises ``DeviceError`` if it has none, or the agent cannot see it."""
    netns = context.links.find_netns(sandbox.netns_path) if sandbox.netns_path else None
    if sandbox.netns_path is None or (netns is not None and context.links.is_host(netns)):
        raise DeviceError(
            f"{sandbox} has no network namespace of its own (it uses hostNetwork, or its runtime does not report one), "
            "so no device can be moved into it"
        )
    if netns is None:
        raise DeviceError(
            f"the agent cannot see the network namespace {sandbox.netns_path} of {sandbox} and changes nothing; "
            "mount that folder of the host into the agent with mountPropagation: HostToContainer"
        )
    return netns


def _log(row: AllocationRow, sandbox: Sandbox, what: str) -> None:
    bound = logger.bind(claim=row.claim.label, device=row.key.device, plugin=row.distribution, pod=sandbox.label)
    bound.info("device {} of {} {}", row.key.device, row.claim, what)
