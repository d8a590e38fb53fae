"""Has a link plugin keep untagged links out of the closed VLANs of their parent, whatever their class.

The plugin's rule follows the closed VLANs while the pod runs. A link with ``vlanTrunk`` and a pod with ``NET_ADMIN``
get none, because they are meant to send tags. A guest's pod has the rule until KubeVirt has taken the link for the
guest. That needs ``NET_ADMIN``, and so a tenant cannot imitate it, as it can the pod's labels and owner.

The plugin does not run among the attach's steps, and the ledger stores nothing of it. So its failure neither holds a
pod back nor makes a device unhealthy, and an agent that lacks the plugin has nothing to undo. The rule ends with the
pod's network namespace.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final

from loguru import logger

from dragoman.aio.clock import wait_for
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims import closed_vlans
from dragoman.model.claims.closed_vlans import MayTag, TagFilter
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.plugins.hooks import PluginMissing
from dragoman.reconcile.links import link_steps
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.row_cache import RowCache
from dragoman_hookspecs import AttachLink, DragomanError, Link

_LOOKUP_TIMEOUT: Final = 0.5
"""Seconds that an attach waits for the pod's spec, which ``pod_forwarding`` has usually read already."""
_HOOK_TIMEOUT: Final = 2.0
_FIRST_RETRY, _LAST_RETRY = 1.0, 60.0


async def before_move(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Filter a link that is about to enter a pod whose containers run, if the kernel can do that. Never raises."""
    running = context.sandboxes.running.get(attachment.key.sandbox_id)
    if running and running.has_containers:
        await after_move(context, row, attachment)
    else:
        context.tag_filters.setdefault(attachment.key, TagFilter(vlans=frozenset()))


async def after_move(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Filter a link that has entered its pod. Never raises."""
    if not (vlans := _closed_vlans(context, row)) or not _is_untagged(context, row):
        return
    try:
        may_tag = await wait_for(context.clock, _LOOKUP_TIMEOUT, context.node_claims.may_tag(attachment.sandbox.pod))
    except TimeoutError, DragomanError:
        # Few pods may send tags. The next update finds out, and removes the rule if this one may.
        await _write(context, row, attachment, vlans, MayTag.NO)
        context.tag_filters[attachment.key].retry_at = context.clock.monotonic()
    else:
        await _write(context, row, attachment, vlans, may_tag)


class TagFilters:
    """Keeps the rules of running pods up to date."""

    def __init__(self, context: EngineContext) -> None:
        self._context = context
        self._links = RowCache(context.ledger, partial(_untagged_link, context))

    async def update(self) -> None:
        """Write the rules whose VLANs have changed or that are due for a retry, and remove those of guests."""
        context, filters = self._context, self._context.tag_filters
        for key in list(filters):
            if key.sandbox_id not in context.sandboxes.running and not context.ledger.attachments_in(key.sandbox_id):
                del filters[key]

        for row, attachment in self._links.values():
            if context.ledger.attached(row.key) != attachment:
                continue  # It has moved during this update.
            vlans = _closed_vlans(context, row)
            rule = filters.setdefault(attachment.key, TagFilter())
            if _is_outdated(rule, vlans, context.clock.monotonic()):
                may_tag = await _may_tag_or_postpone(context, row, attachment, rule, vlans)
                if may_tag is not None:
                    await _write(context, row, attachment, vlans, may_tag)
            elif rule.awaits_guest:
                may_tag = await _may_tag_or_postpone(context, row, attachment, rule, vlans)
                if may_tag is not None and may_tag is not MayTag.ONCE_TAKEN:
                    await _write(context, row, attachment, vlans, may_tag)

    def failures(self) -> Iterator[tuple[Sandbox, str]]:
        """Yield the sandboxes whose rule could not be loaded, each with the reason."""
        for _, attachment in self._links.values():
            if (rule := self._context.tag_filters.get(attachment.key)) and rule.error:
                yield attachment.sandbox, rule.error


def _is_outdated(rule: TagFilter, vlans: frozenset[int], now: float) -> bool:
    return vlans != rule.vlans or (rule.retry_at is not None and now >= rule.retry_at)


async def _may_tag_or_postpone(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, rule: TagFilter, vlans: frozenset[int]
) -> MayTag | None:
    """Return whether the pod may send tags. If that is unknown, schedule a retry and return None."""
    try:
        return await _may_tag(context, row, attachment) if vlans else MayTag.NO
    except DragomanError as error:
        # A running pod may depend on its tags, so it keeps the rule that it has, or stays without one.
        logger.bind(pod=attachment.sandbox.label).debug("the closed VLANs have to wait: {}", error)
        rule.vlans = vlans
        _retry_later(context, rule)
        return None


async def _may_tag(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> MayTag:
    may_tag = await context.node_claims.may_tag(attachment.sandbox.pod)
    if may_tag is not MayTag.ONCE_TAKEN:
        return may_tag
    link = await context.links.find_attached(context.record(row, attachment))
    return MayTag.YES if link.taken_by_guest else may_tag


async def _write(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, vlans: frozenset[int], may_tag: MayTag
) -> None:
    """Call the plugin, and note the outcome."""
    hooks = context.hooks.link_plugins
    dropped = () if may_tag is MayTag.YES else tuple(sorted(vlans))
    error = ""
    try:
        if plugin := hooks.for_closed_vlans():
            request = AttachLink(link=link_steps.view(context, plugin, row, attachment), closed_vlans=dropped)
            await wait_for(context.clock, _HOOK_TIMEOUT, hooks.step(plugin, "before_attach", request))
    except TimeoutError:
        error = f"the link plugin has not answered within {_HOOK_TIMEOUT:g} s"
    except PluginMissing as failure:
        error = str(failure) if dropped else ""  # Otherwise a node without the plugin would retry for each link.
    except DragomanError as failure:
        error = str(failure)

    rule = context.tag_filters.setdefault(attachment.key, TagFilter())
    rule.vlans = vlans
    rule.error = error if dropped else ""
    rule.retry_at = None
    rule.awaits_guest = may_tag is MayTag.ONCE_TAKEN
    if error:
        _retry_later(context, rule)
    else:
        rule.retry_seconds = 0.0


def _retry_later(context: EngineContext, rule: TagFilter) -> None:
    rule.retry_seconds = min(max(2 * rule.retry_seconds, _FIRST_RETRY), _LAST_RETRY)
    rule.retry_at = context.clock.monotonic() + rule.retry_seconds


def _closed_vlans(context: EngineContext, row: AllocationRow) -> frozenset[int]:
    if not (closed := context.agent.networks.closed_vlans()) or context.hooks.link_plugins.are_closed_vlans_off():
        return frozenset()
    return closed_vlans.of_device(closed, row.device)


def _untagged_link(context: EngineContext, row: AllocationRow) -> tuple[AllocationRow, AttachmentRow] | None:
    attachment = context.ledger.attached(row.key)
    return (row, attachment) if attachment and _is_untagged(context, row) else None


def _is_untagged(context: EngineContext, row: AllocationRow) -> bool:
    """Return whether a row has a link that is in no VLAN, and is not meant to send tags."""
    has_vlan = row.parameters.get("vlan") or row.device.attributes.get("vlan")
    if has_vlan or not isinstance(row.target, Link):
        return False
    return not context.record(row).allocation.parameters.enables("vlan_trunk")
