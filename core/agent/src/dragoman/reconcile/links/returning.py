"""Decides whether a sandbox has had a device before, so that attaching it is a return and not the pod's start.

A returning link is spared what only a new sandbox may be refused for, and gets the forwarding that it had. A reboot
ends all sandboxes, so no link returns after one.

Containers alone prove nothing, because one that does not use the claim can start while the agent is down. Any of these
does:

- ``AllocationRow.lost_from``, which the detach writes. The attach does not, because that would cost each pod an fsync.
- A container that mounts the device's guard, which exists only while the device is in the pod. That covers a link that
  an earlier release has detached, and a lost ledger.
- A *marker*: the file ``returning-<plugin>-<attachment id>``, which plugins of release 0.1.8 wrote into their folders.
  It contains the path of the sandbox's network namespace.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from importlib.metadata import version
from pathlib import Path

from loguru import logger

from dragoman.model.allocations.hook_records import attachment_id
from dragoman.model.allocations.records import AllocationRow, AttachmentKey, AttachmentRow, FormerAttachment
from dragoman.model.allocations.states import AttachmentState
from dragoman.plugins.hooks import PluginMissing
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import Netns
from dragoman_kit import files


def has_had(context: EngineContext, row: AllocationRow, sandbox_id: str) -> bool:
    """Return whether the device has been in this sandbox, and has left it."""
    if row.lost_from and row.lost_from.sandbox_id == sandbox_id:
        return True
    running = context.sandboxes.running.get(sandbox_id)
    if running is None or running.started:  # This agent has seen the sandbox start, and so every detach.
        return False

    source, sandbox = running.guard_mounts.get(context.cdi.guard_mount(row.key)), running.sandbox
    if source and sandbox.netns_path and _guard_needs_device(context, row):
        # The pod's spec can mount something else at the same path.
        netns = Netns(path=sandbox.netns_path, cookie="")
        if context.cdi.is_guard_of(row.key, source, netns, sandbox.pid):
            return True
    return any(_markers(context, attachment_id(AttachmentKey(allocation=row.key, sandbox_id=sandbox_id))))


def inherited_forwarding(context: EngineContext, row: AllocationRow, sandbox_id: str) -> bool:
    """Return whether the link returns to a sandbox in which it was left with the pod's IPv4 forwarding."""
    if row.lost_from and row.lost_from.sandbox_id == sandbox_id:
        return row.lost_from.inherits_forwarding
    return has_had(context, row, sandbox_id) and _predates_0_1_8(context, row)


def remember(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> AllocationRow:
    """Store that a device is about to leave its sandbox, unless it never worked there or the sandbox has ended.

    Returns the row as it is then.
    """
    sandboxes, sandbox_id = context.sandboxes, attachment.key.sandbox_id
    may_run = sandbox_id in sandboxes.running or not sandboxes.complete
    if attachment.state is not AttachmentState.ATTACHED or not may_run:
        return row

    inherits = attachment.inherits_forwarding
    if inherits is None:
        # The link was gone before this release saw it. Releases up to 0.1.7 left forwarding alone, and stored no MTU.
        inherits = _predates_0_1_8(context, row) and not (attachment.attached and attachment.attached.mtu)
    row = replace(row, lost_from=FormerAttachment(sandbox_id=sandbox_id, inherits_forwarding=inherits))
    context.ledger.put_allocations([row])
    return row


def prune_markers(context: EngineContext) -> None:
    """Remove the markers of sandboxes that have ended. The others stay, also for a rollback."""
    for marker in _markers(context, "*"):
        try:
            if not Path(marker.read_text()).exists():
                files.remove(marker, durable=False)
        except (OSError, ValueError) as error:
            logger.warning("cannot prune {}: {}", marker, error)


def _markers(context: EngineContext, attachment: str) -> Iterable[Path]:
    return context.state_dir.glob(f"plugins/*/returning-*-{attachment}") if context.state_dir else ()


def _guard_needs_device(context: EngineContext, row: AllocationRow) -> bool:
    """Return whether an open guard rules out that the device was refused. That of a bond's port opens without it."""
    is_redundant = any(other.has_redundant_port(row) for other in context.ledger.of_claim(row.claim.uid))
    return not is_redundant or _predates_0_1_8(context, row)


def _predates_0_1_8(context: EngineContext, row: AllocationRow) -> bool:
    """Return whether a release up to 0.1.7 prepared the device. Only a manager with the agent's version shows that."""
    if not re.fullmatch(r"0\.1\.[0-7]", row.plugin_version):
        return False
    try:
        return context.hooks.manager(row.manager).version == version("dragoman")
    except PluginMissing:
        return False
