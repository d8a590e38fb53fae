"""Calls the link plugins during the steps of the reconcile loop: prepare, attach, detach, verify and repair.

A link plugin acts on a link if the device's parameters *name* it, or if it acts on all links. The plugins run in order
for an attach and in reverse for a detach. An attachment's row in the ledger lists them before the first one runs, so
that a detach knows whose work to undo.

A *difference* is a plugin's text about what it has to repair on a link, and a link's *drift* is its differences by
plugin. A plugin's *plan* is what its hook ``plan_link`` returned for a link. The plan is stored in the attachment, and
is ``pending`` while the plugin has yet to run for a link that was attached without it.

An idle plugin gets an empty plan and no calls for a new link that does not name it (see ``plugins.idleness``).
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from loguru import logger

from dragoman.model.allocations.hook_records import decode_own, to_attachment
from dragoman.model.allocations.plan import PlannedDevice, UnusableClaim
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow, LinkPlan
from dragoman.model.claims import link_plugins
from dragoman.model.claims.status import Event
from dragoman.reconcile.links import returning
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import (
    AdmitDevice,
    AttachLink,
    Attachment,
    CheckLink,
    ClaimDevice,
    DetachLink,
    DeviceDescription,
    DragomanError,
    Link,
    LinkPlugin,
    LinkSource,
    Netns,
    PodEvent,
)

NOT_APPLIED = "it has not run for this link yet"
"""The difference of a plugin that was installed or enabled after the link was attached."""


async def check_config(context: EngineContext, planned: PlannedDevice) -> None:
    """Have the plugins check a device's parameters. Raises ``UnusableClaim`` or ``PluginMissing``."""
    hooks = context.hooks.link_plugins
    allocation = planned.allocation
    named = link_plugins.named(planned.parameters_json)  # each named plugin's own parameters, by its type
    has_no_link = allocation.device.effective_link_source is LinkSource.NONE
    if allocation.admin_access or (has_no_link and not named):
        return

    # ``required`` and ``wanted`` both return the named plugins and those that act on all links, but ``required`` raises
    # if one has failed to load. The device may turn out to have no link. So if the claim names no plugin, such a
    # failure is no error here. The attach reports it.
    plugins = hooks.required(named) if named else hooks.wanted(named)
    for plugin in plugins:
        if plugin.type not in named and hooks.idleness(plugin).is_idle:
            continue
        parameters = decode_own(named[plugin.type], plugin.parameters) if plugin.type in named else None
        request = CheckLink(allocation=allocation, manager=planned.known.kind.type, parameters=parameters)
        if error := await hooks.check(plugin, request):
            raise UnusableClaim(f"link plugin {plugin.type} refuses {planned.request_title} ({planned.title}): {error}")


async def admit(context: EngineContext, row: AllocationRow, *, was_prepared: bool) -> None:
    """Refuse a device that has turned out not to suit the link plugins. Raises ``UnusableClaim`` or ``DeviceError``."""
    optional = {plugin.type for plugin in context.hooks.link_plugins.loaded().values() if not plugin.needs_link}
    named = link_plugins.named(row.parameters)
    need_link = named.keys() - optional
    if need_link and not isinstance(row.target, Link):
        raise UnusableClaim(
            f"{row.request_title} names link plugin {min(need_link)}, but {row.title} puts no link "
            f"into the pod; remove {link_plugins.KEY}, or list the other requests in that entry of config"
        )

    def request(plugin: LinkPlugin) -> AdmitDevice:
        parameters = decode_own(named[plugin.type], plugin.parameters) if plugin.type in named else None
        return AdmitDevice(
            record=context.record(row), manager=row.manager, parameters=parameters, was_prepared=was_prepared
        )

    if not row.admin_access:
        await context.hooks.link_plugins.admit(named, request)


async def plan(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, *, routed: tuple[str, ...]
) -> AttachmentRow:
    """Return the attachment with its link plugins' plans. Changes nothing, and may raise ``AttachPending``.

    ``routed`` is as in ``AttachLink``.
    """
    if not isinstance(row.target, Link):
        return attachment
    for plugin in context.hooks.link_plugins.required(link_plugins.named(row.parameters)):
        attachment = await _with_plan(context, plugin, row, attachment, routed=routed)
    return attachment


async def _with_plan(
    context: EngineContext,
    plugin: LinkPlugin,
    row: AllocationRow,
    attachment: AttachmentRow,
    *,
    late: bool = False,
    routed: tuple[str, ...] = (),
) -> AttachmentRow:
    """Return the attachment with one more plugin's plan. ``late`` means that the link is already in its pod."""
    if running := context.sandboxes.running.get(attachment.key.sandbox_id):
        attachment = replace(attachment, pod_labels=running.sandbox.labels)
    is_named = plugin.type in link_plugins.named(row.parameters)
    if not is_named and context.hooks.link_plugins.try_skip(plugin, attachment.key):
        return replace(attachment, link_plans=(*attachment.link_plans, LinkPlan(type=plugin.type, plan={})))

    is_new = not (late or returning.has_had(context, row, attachment.key.sandbox_id))
    request = AttachLink(link=view(context, plugin, row, attachment), is_new=is_new, routed=routed)
    entry = LinkPlan(
        type=plugin.type, plan=await context.hooks.link_plugins.step(plugin, "plan_link", request), pending=late
    )
    return replace(attachment, link_plans=(*attachment.link_plans, entry))


async def run(context: EngineContext, hook: str, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Run ``before_attach`` or ``after_attach`` of each plugin in order."""
    loaded = context.hooks.link_plugins.loaded() if attachment.link_plans else {}
    plugins = [loaded[entry.type] for entry in attachment.link_plans]
    # An idle plugin comes last, so that it still gets its step if its work begins during those of the others.
    for plugin in sorted(plugins, key=lambda plugin: _is_skipped(context, plugin, attachment)):
        is_new = not returning.has_had(context, row, attachment.key.sandbox_id)
        await _run_step(context, plugin, hook, row, attachment, is_new=is_new)


async def _run_step(
    context: EngineContext,
    plugin: LinkPlugin,
    hook: str,
    row: AllocationRow,
    attachment: AttachmentRow,
    *,
    is_new: bool,
) -> None:
    if _is_skipped(context, plugin, attachment):
        return
    events: list[PodEvent] = []
    request = AttachLink(link=view(context, plugin, row, attachment), is_new=is_new, emit_event=events.append)
    await context.hooks.link_plugins.step(plugin, hook, request)
    for event in events:
        context.events.enqueue(Event.of_plugin(attachment.sandbox, event))


def _is_skipped(context: EngineContext, plugin: LinkPlugin, attachment: AttachmentRow) -> bool:
    return context.hooks.link_plugins.idleness(plugin).skips(attachment.key)


async def describe(context: EngineContext, rows: Sequence[AllocationRow]) -> dict[AllocationKey, DeviceDescription]:
    """Return what the plugins add to each of these devices of one claim. Raises ``DeviceError``."""
    if not rows:
        return {}

    hooks = context.hooks.link_plugins
    merged = {row.key: DeviceDescription() for row in rows}
    named = {type_ for row in rows for type_ in link_plugins.named(row.parameters)}
    for plugin in hooks.describers(named):
        try:
            devices = [_claim_device(context, plugin, row) for row in rows]
            descriptions = await hooks.describe(plugin, devices, is_named=plugin.type in named)
        except DragomanError:
            if plugin.type in named:
                raise
            continue  # The claim does not name this plugin, so it can do without it. The call has logged the error.

        for row, new in zip(rows, descriptions, strict=True):
            old = merged[row.key]
            attributes, env = {**old.attributes, **new.attributes}, {**old.env, **new.env}
            merged[row.key] = DeviceDescription(attributes=attributes, env=env)
    return merged


def _claim_device(context: EngineContext, plugin: LinkPlugin, row: AllocationRow) -> ClaimDevice:
    values = link_plugins.named(row.parameters).get(plugin.type)
    return ClaimDevice(
        record=context.record(row, context.ledger.attached(row.key)),
        manager=row.manager,
        parameters=None if values is None else decode_own(values, plugin.parameters),
    )


async def undo(
    context: EngineContext, hook: str, row: AllocationRow, attachment: AttachmentRow, netns: Netns | None
) -> list[DragomanError]:
    """Run ``before_detach`` or ``after_detach`` of each plugin in reverse order, and return the errors."""
    errors: list[DragomanError] = []
    for entry in reversed(attachment.link_plans):
        if (plugin := context.hooks.link_plugins.loaded().get(entry.type)) is None:
            if load_error := context.hooks.link_plugins.broken(entry.type):
                errors.append(load_error)
                continue
            # The plugin is not installed. Uninstalling is how an administrator gets rid of a plugin that always fails,
            # so its absence must not keep the device from being detached.
            bound = logger.bind(claim=row.claim.label, device=row.key.device)
            bound.warning("link plugin {} is not loaded, so its {} for {} is skipped", entry.type, hook, row.interface)
            continue
        if _is_skipped(context, plugin, attachment):
            continue

        link = replace(view(context, plugin, row, attachment), netns=netns or attachment.netns)
        try:
            await context.hooks.link_plugins.step(plugin, hook, DetachLink(link=link, netns=netns))
        except DragomanError as error:
            errors.append(error)
    return errors


class Subject(NamedTuple):
    """An attached link that a plugin has to verify."""

    row: AllocationRow
    attachment: AttachmentRow
    view: Attachment | None
    """The link as the plugin sees it, or None until the plugin's steps have run for it."""


def subject(context: EngineContext, plugin: LinkPlugin, row: AllocationRow) -> Subject | None:
    """Return a device's link if it is attached, and the plugin has acted on it or is meant to."""
    if (attachment := context.ledger.attached(row.key)) is None:
        return None
    entry = attachment.link_plan(plugin.type)
    if entry and not entry.pending:
        return Subject(row, attachment, view(context, plugin, row, attachment))
    is_meant = plugin.all_links or plugin.type in link_plugins.named(row.parameters)
    return Subject(row, attachment, None) if is_meant and isinstance(row.target, Link) else None


async def differences(context: EngineContext, plugin: LinkPlugin, links: Sequence[Subject]) -> list[str]:
    """Return what one plugin has to repair on each link, or "". Raises ``DragomanError``."""
    hooks = context.hooks.link_plugins
    link_differences = []
    # The plugin verifies only the links for which it has run, and returns one result for each of those, in order.
    idleness = hooks.idleness(plugin)
    views = {link.attachment.key: link.view for link in links if link.view and not idleness.skips(link.attachment.key)}
    results = dict(zip(views, await hooks.verify(plugin, list(views.values())), strict=True))
    is_enabled = plugin in hooks.wanted([plugin.type])
    for _, attachment, applied_view in links:
        if applied_view:
            link_differences.append(results.get(attachment.key, ""))
        else:
            # Running a plugin for the first time needs the pod's labels. Only the runtime knows them, and after a
            # restart of the agent it may not have listed its sandboxes yet. A pending plan has stored them.
            has_pending_plan = attachment.link_plan(plugin.type) is not None
            has_labels = has_pending_plan or attachment.key.sandbox_id in context.sandboxes.running
            link_differences.append(NOT_APPLIED if is_enabled and has_labels else "")
    return link_differences


async def verify(context: EngineContext, row: AllocationRow) -> dict[str, str]:
    """Return what the plugins have to repair on one link, by plugin."""
    drift = {}
    for plugin in context.hooks.link_plugins.loaded().values():
        if link := subject(context, plugin, row):
            with suppress(DragomanError):  # logged by the call; it must not stop the manager's repair
                (drift[plugin.type],) = await differences(context, plugin, [link])
    return {type_: difference for type_, difference in drift.items() if difference}


def is_unprotected(context: EngineContext, drift: Mapping[str, str]) -> bool:
    """Return whether the work of a plugin that protects the pod is broken, so that containers must not start.

    A plugin that was installed after the attach, and has not run for this link yet, does not count.
    """
    broken = {type_ for type_, difference in drift.items() if difference != NOT_APPLIED}
    if not broken:
        return False
    loaded = context.hooks.link_plugins.loaded()
    return any(plugin.protective and type_ in broken for type_, plugin in loaded.items())


async def repair(context: EngineContext, row: AllocationRow, types: Collection[str]) -> None:
    """Run the steps of these plugins with the link in its pod. One that fails does not hold up the others."""
    errors = []
    for plugin in context.hooks.link_plugins.loaded().values():
        if plugin.type in types and (attachment := context.ledger.attached(row.key)):
            try:
                await _repair(context, plugin, row, attachment)
            except DragomanError as error:
                errors.append(error)
    if errors:
        raise errors[0]


async def _repair(context: EngineContext, plugin: LinkPlugin, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Run one plugin's attach steps on an attached link. A plugin that is new to the link makes its plan first."""
    if attachment.link_plan(plugin.type) is None:
        attachment = await _with_plan(context, plugin, row, attachment, late=True)
        context.ledger.put_attachments([attachment])

    for hook in ("before_attach", "after_attach"):
        await _run_step(context, plugin, hook, row, attachment, is_new=False)

    plans = tuple(
        replace(entry, pending=False) if entry.type == plugin.type else entry for entry in attachment.link_plans
    )
    context.ledger.put_attachments([replace(attachment, link_plans=plans)])


async def sweep(context: EngineContext, plugin: LinkPlugin) -> None:
    """Let a plugin remove what it has left behind for links that no longer exist. Raises ``DragomanError``.

    Nothing happens while a lost ledger is being rebuilt, because the plugin would then take links in use for gone.
    """
    ledger = context.ledger
    context.hooks.link_plugins.idleness(plugin).retain(attachment.key for attachment in ledger.attachments())

    def links() -> list[Attachment]:
        views = []
        for attachment in ledger.attachments():
            if not attachment.link_plan(plugin.type):
                continue
            if row := ledger.allocation(attachment.key.allocation):
                views.append(view(context, plugin, row, attachment))
        return views

    has_all_rows = not ledger.rebuilt and context.hooks.addresses.complete
    if has_all_rows:
        await context.hooks.link_plugins.sweep(plugin, links)


def view(context: EngineContext, plugin: LinkPlugin, row: AllocationRow, attachment: AttachmentRow) -> Attachment:
    """Return a link as one plugin sees it."""
    return to_attachment(row, attachment, context.record(row, attachment), plugin)
