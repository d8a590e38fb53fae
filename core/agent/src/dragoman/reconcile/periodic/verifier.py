"""Asks managers and link plugins every few seconds whether the prepared devices still match the ledger.

A device that seems lost or changed is marked as *suspect*. Its claim's worker then checks it again and repairs it.

A *round* is one verification by one plugin. A device's *drift* is how its settings differ from its parameters. The same
loop also unmutes the links of migrated guests (``migration_targets``), and updates the rules against the tags of closed
VLANs (``tag_filters``).

For a *lost* device, such as a VF whose driver was reloaded, the worker closes the guard, has the manager recover the
device, and attaches it again. A running container keeps its old device nodes, so it must restart to use new ones. For
drift, such as a VF's VLAN that was changed on the host, the settings are written again with the device in place. What
cannot be written live stays reported, as ``Drifted``. A pod may rename, readdress or take down its own link: that is
neither. A link that the pod deletes or moves to another namespace is lost.
"""

import asyncio
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from dragoman.aio.wakeup import Wakeup
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.reconcile.addresses.migration_targets import MigrationTargets
from dragoman.reconcile.links import link_steps
from dragoman.reconcile.links.tag_filters import TagFilters
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.row_cache import RowCache
from dragoman.reconcile.worker import Workers
from dragoman_hookspecs import DeviceError, DragomanError, LinkPlugin, Record

INTERVAL = 3.0
"""Seconds between verifications. Polling is needed because no kernel event reports a change of a VF's settings, or of
the lease of a NIC's queue to a pod."""
AFTER_FAILURE = 9.0
"""Seconds for which a plugin is left out after its hook failed, which is logged each time."""


class _Subject(NamedTuple):
    """A device that its manager has to verify."""

    row: AllocationRow
    attachment: AttachmentRow | None
    record: Record


class Verifier:
    """Runs the periodic verification.

    It takes no claim's lock, so a result may be out of date: it only warns, and marks devices as suspect.
    """

    def __init__(self, context: EngineContext, workers: Workers, migration_targets: MigrationTargets) -> None:
        self._context = context
        self._workers = workers
        self._migration_targets = migration_targets
        self.tag_filters = TagFilters(context)
        self._subjects: dict[str, RowCache[_Subject]] = {}
        """The devices to verify, by the type of their manager."""
        self._links: dict[str, RowCache[link_steps.Subject]] = {}
        """The links to verify, by the type of the link plugin."""
        self._failed_at: dict[str, float] = {}
        """When each manager's hook last failed."""
        self.link_errors: dict[str, str] = {}
        """Why a link plugin's last verification or sweep failed, by its type."""
        self._link_rounds: dict[str, asyncio.Task[None]] = {}
        """The latest round of each link plugin, by its type."""
        self.wakeup = Wakeup()
        context.hooks.link_plugins.on_work = self._catch_up

    async def run(self) -> None:
        """Verify periodically and after each ``wakeup``, until cancelled."""
        rounds: dict[str, asyncio.Task[None]] = {}
        updates: dict[object, asyncio.Task[None]] = {}
        async with asyncio.TaskGroup() as group:
            while True:
                await self.wakeup.wait(self._context.clock, INTERVAL)
                self._workers.request(self._without_namespace())

                # Each manager has its own rounds, so that a slow one does not delay the others.
                for manager in self._managers_in_use():
                    if manager not in rounds or rounds[manager].done():
                        rounds[manager] = group.create_task(self._round(manager))
                for type_, plugin in self._context.hooks.link_plugins.loaded().items():
                    if type_ not in self._link_rounds or self._link_rounds[type_].done():
                        self._link_rounds[type_] = group.create_task(self._link_round(plugin))
                for part in (self._migration_targets, self.tag_filters):
                    if part not in updates or updates[part].done():
                        updates[part] = group.create_task(part.update())

    def _catch_up(self, type_: str) -> None:
        """Show a plugin that was idle its links at once. A round that is under way may have left some out."""
        self._link_rounds.pop(type_, None)
        self.wakeup.set()

    def _managers_in_use(self) -> list[str]:
        """Return the loaded managers that have prepared devices. A round for any other would read all rows in vain."""
        in_use = {row.manager for row in self._context.ledger.allocations()}
        return [info.type for info in self._context.hooks.managers() if info.type in in_use]

    def _without_namespace(self) -> Iterator[str]:
        """Yield the claims whose pod has ended without an event from the runtime.

        The path of such a pod's network namespace is gone. Only the agent's open file descriptor keeps it alive.
        """
        links = self._context.links
        for attachment in self._context.ledger.attachments():
            key = attachment.key.allocation
            with suppress(DeviceError):
                has_path = links.find_netns(attachment.netns_path) == attachment.netns
                if not has_path and links.held_namespaces.find(key):
                    yield key.claim_uid

    async def _round(self, manager: str) -> None:
        self._workers.request(await self.verify(manager))

    async def _link_round(self, plugin: LinkPlugin) -> None:
        """Let a link plugin remove its leftovers if that is due, and verify its links. Pause after a failure."""
        results = await asyncio.gather(
            link_steps.sweep(self._context, plugin), self._verify_links(plugin), return_exceptions=True
        )
        errors = [result for result in results if result is not None]
        for error in errors:
            if not isinstance(error, DragomanError):
                raise error

        if errors:
            self.link_errors[plugin.type] = "; ".join(map(str, errors))
            await self._context.clock.sleep(AFTER_FAILURE)
        else:
            self.link_errors.pop(plugin.type, None)

    async def _verify_links(self, plugin: LinkPlugin) -> None:
        """Request a check of each link for which the plugin reports something else than its worker already knows."""
        ledger = self._context.ledger
        if plugin.type not in self._links:
            self._links[plugin.type] = RowCache(ledger, partial(link_steps.subject, self._context, plugin))
        links = self._links[plugin.type].values()

        differences = await link_steps.differences(self._context, plugin, links)
        for link, difference in zip(links, differences, strict=True):
            row = link.row
            if ledger.allocation(row.key) is None:
                continue
            worker = self._workers[row.claim.uid]
            if difference != worker.observer.link_drift(row.key).get(plugin.type, ""):
                worker.observer.mark_suspect(row.key)
                worker.request()

    async def verify_recovered(self, manager: str) -> None:
        """Verify a manager's devices after its recovery, which does not see those that are in a pod.

        The periodic verification skips a device that is on its way into or out of a pod, so its worker checks it.
        """
        ledger = self._context.ledger
        for attachment in ledger.attachments():
            if attachment.state is not AttachmentState.ATTACHED:
                key = attachment.key.allocation
                self._workers[key.claim_uid].observer.mark_suspect(key)
        await self.verify(manager)

    async def verify(self, manager: str) -> list[str]:
        """Mark the manager's devices that have changed, and return the UIDs of their claims."""
        context, now = self._context, self._context.clock.monotonic()
        if manager in self._failed_at and now < self._failed_at[manager] + AFTER_FAILURE:
            return []
        if manager not in self._subjects:
            self._subjects[manager] = RowCache(context.ledger, partial(self._subject, manager))
        if not (subjects := self._subjects[manager].values()):
            return []

        try:
            results = await context.hooks.verify_devices(manager, [subject.record for subject in subjects])
        except DragomanError:
            self._failed_at[manager] = now
            return []

        uids = []
        for (row, attachment, _), result in zip(subjects, results, strict=True):
            if context.ledger.allocation(row.key) is None:
                continue
            worker = self._workers[row.claim.uid]
            observer = worker.observer

            # Problems are warnings about a device that works, so they are only reported. If the device has moved during
            # the call, the result is out of date, and the next round reports instead.
            has_new_problems = result.problems != worker.reporter.warnings.get(row.key, ())
            if has_new_problems and context.ledger.attachment(row.key) == attachment:
                worker.reporter.verified(row, result.problems)

            # The manager sets ``attached`` to what the pod has now, such as the addresses of a new DHCP lease.
            has_new_addresses = attachment is not None and result.attached not in (None, attachment.attached)
            has_new_drift = result.drift != observer.drift.get(row.key, ())
            if result.lost or has_new_addresses or has_new_drift:
                observer.mark_suspect(row.key)
                uids.append(row.claim.uid)
        return uids

    def _subject(self, manager: str, row: AllocationRow) -> _Subject | None:
        """Return a device of the manager, unless a step is moving or restoring it."""
        if row.manager != manager or row.failure:
            return None
        context = self._context
        attachment = context.ledger.attachment(row.key)
        if attachment is not None and attachment.state is not AttachmentState.ATTACHED:
            return None
        return _Subject(row, attachment, context.with_siblings(row, context.record(row, attachment)))
