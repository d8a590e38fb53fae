"""Runs an ``Executor`` for each link that has a role, and wakes it when something has happened.

An idle executor has no timer. All links share one, and one socket for the kernel's events.
"""

import asyncio
from contextlib import suppress
from typing import Final

from loguru import logger

from dragoman.aio.tasks import cancel_and_wait
from dragoman.aio.wakeup import Wakeup
from dragoman.ledger.ledger import LedgerError
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.reconcile.addresses import role_steps
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.addresses.roles.executor import Executor, Workers
from dragoman.reconcile.addresses.roles.state import Phase
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.row_cache import RowCache
from dragoman_hookspecs import AddressLease, DeviceError, Link, Record

INTERVAL: Final = 3.0
"""Seconds between two checks of the muted links' rules, and between two calls of a provider that reports no change."""
_EVENT_PAUSE: Final = 0.02
"""Seconds for which a burst of the kernel's events is collected."""


class AddressRoles:
    """The links that have a role. A node without such a link does nothing after its start."""

    def __init__(self, context: EngineContext, workers: Workers, address_log: AddressLog) -> None:
        self._context = context
        self._address_log = address_log
        self._workers = workers
        self._executors: dict[AllocationKey, Executor] = {}
        self._attached = RowCache(context.ledger, self._attached_record)
        self._stored = Wakeup()
        self._watches_carriers = False

    async def run(self) -> None:
        """Follow the providers' answers and the links' carrier, until cancelled."""
        providers = self._context.hooks.addresses
        self._executors = {}
        async with asyncio.TaskGroup() as group:
            group.create_task(self._save())
            group.create_task(self._find_muted())
            checks: asyncio.Task[None] | None = None
            while True:
                for key in self._find_links(providers.take_changed_roles()):
                    group.create_task(self._follow(key))
                if self._executors and (checks is None or checks.done()):
                    checks = group.create_task(self._check_periodically())
                if self._executors or self._watches_carriers:
                    await self._read_carriers()
                await self._wait_for_change()

    async def _wait_for_change(self) -> None:
        context, changed = self._context, self._context.hooks.addresses.roles_changed
        if not self._watches_carriers:
            await changed.wait(context.clock)
            return

        async def watch() -> None:
            await context.links.wait_for_carriers()
            await context.clock.sleep(_EVENT_PAUSE)
            changed.set()

        watcher = asyncio.create_task(watch())
        try:
            await changed.wait(context.clock)
        finally:
            await cancel_and_wait(watcher)

    def _find_links(self, changed: set[str]) -> list[AllocationKey]:
        """Wake the links that have changed or are among the ``changed`` leases, and return the new ones."""
        context = self._context
        for executor in self._executors.values():
            if not executor.observe():
                executor.wakeup.set()
            elif executor.lease.id in changed:
                changed.remove(executor.lease.id)
                executor.ask_again()

        freed = [key for key in context.just_assigned if context.ledger.allocation(key) is None]
        context.just_assigned.difference_update(freed)

        new = []
        for row in context.ledger.allocations():
            if row.key in self._executors or not row.serves_pods:
                continue
            if row.role or (changed and _may_get_role(row) and self._lease_id(row) in changed):
                self._executors[row.key] = Executor(context, self._workers, self._address_log, row, self._note_store)
                self._executors[row.key].observe()
                new.append(row.key)
        return new

    async def _find_muted(self) -> None:
        """Find the links without a role that the previous run has muted, before it could store a role for them."""
        context = self._context
        for row in context.ledger.allocations():
            attachment = context.ledger.attached(row.key)
            if row.role or not (attachment and _may_get_role(row)) or await role_steps.muting_obstacle(context, row):
                continue
            with suppress(DeviceError):  # Its pod has ended.
                if await context.links.is_muted(attachment.netns, attachment.interface or row.interface):
                    context.hooks.addresses.note_changed_role(self._lease_id(row))

    def _note_store(self) -> None:
        self._stored.set()
        self._context.hooks.addresses.roles_changed.set()  # A link's carrier is followed only once it has a role.

    def _lease_id(self, row: AllocationRow) -> str:
        return AddressLease.of(self._context.record(row).allocation).id

    async def _follow(self, key: AllocationKey) -> None:
        try:
            await self._executors[key].run()
        finally:
            del self._executors[key]
            self._context.hooks.addresses.roles_changed.set()  # The device may have been prepared again meanwhile.

    def _attached_record(self, row: AllocationRow) -> tuple[AllocationKey, Record] | None:
        attachment = self._context.ledger.attached(row.key) if row.role else None
        return (row.key, self._context.record(row, attachment)) if attachment else None

    async def _read_carriers(self) -> None:
        links, records = {}, {}
        for key, record in self._attached.values():
            if executor := self._executors.get(key):
                name = f"{executor.lease.id} {record.netns}"  # In another sandbox it is another link.
                links[name], records[name] = (executor, executor.link.state), record

        self._watches_carriers = bool(links)  # A call without links closes the socket.
        unseen = [name for name, (_, state) in links.items() if state.has_carrier is None]
        try:
            histories = await self._context.links.carriers(records, unseen)
        except DeviceError as error:
            logger.debug("{}; will retry", error)
            return

        for name, history in histories.items():
            executor, state = links[name]
            if state.record_carrier(has_carrier=history[-1], was_down=not all(history)):
                executor.wakeup.set()

    async def _check_periodically(self) -> None:
        """Look for what no event reports, for as long as any link has a role."""
        context, turn = self._context, 0
        while self._executors:
            await context.clock.sleep(INTERVAL)
            turn += 1
            for index, executor in enumerate(self._executors.values()):
                # One link is asked in any case, which recovers a provider that was recreated for new settings.
                is_polled = not context.hooks.addresses.reports_role_changes(executor.lease.provider)
                if is_polled or executor.link.state.answer is None or index == turn % len(self._executors):
                    executor.ask_again()
            context.hooks.addresses.roles_changed.set()
            await self._check_rules()

    async def _check_rules(self) -> None:
        """Have the links muted again whose rules are gone."""
        muted = {
            executor.link.place: (executor, executor.link)
            for executor in self._executors.values()
            if executor.link.state.phase is Phase.MUTED and not executor.link.state.has_damaged_rules
        }
        try:
            damaged = await self._context.links.find_unmuted(list(muted)) if muted else ()
        except DeviceError as error:
            logger.debug("{}; will retry", error)
            return

        for place in damaged:
            executor, (row, attachment, state) = muted[place]
            # It may have been unmuted or detached during the check.
            if attachment and executor.observe() and executor.link.state is state and state.phase is Phase.MUTED:
                role_steps.report_unmuted(self._context, row, attachment)
                state.has_damaged_rules = True
                executor.wakeup.set()

    async def _save(self) -> None:
        """Make the stored roles durable. The ledger reports a failure as a problem of the node."""
        context, pause = self._context, None
        while True:
            await self._stored.wait(context.clock, pause)
            pause = INTERVAL
            with suppress(LedgerError):
                context.ledger.write_kept()
                await context.ledger.flush()
                pause = None


def _may_get_role(row: AllocationRow) -> bool:
    """A provider may give a role to a link that has been running without one."""
    return row.addresses is not None and not row.addresses.shared and isinstance(row.target, Link)
