"""Recovers the node's prepared devices when the agent starts, for example after a crash or a reboot.

First the address providers and the managers get all their records from the ledger, side by side, so that they can find
or recreate their devices. Then every claim is reconciled, and leftover files are removed. A manager that fails is
retried. One that is slow goes on in the background, and its lock holds back only its own claims.

A *record* is a ledger row in the form that plugins get.
While ``ledger.rebuilt`` is True, rows may be missing because the ledger was lost. No leftovers are removed then.

After a reboot every device counts as lost until its manager has recovered it, because IOMMU groups, RDMA names and
random MACs differ between boots. CDI specs that have survived are removed or rewritten before the kubelet is answered.
"""

import asyncio
import itertools
from collections import defaultdict
from collections.abc import Coroutine, Iterable, Sequence
from dataclasses import replace
from typing import Any

from loguru import logger

from dragoman.aio import overdue
from dragoman.aio.clock import finished
from dragoman.aio.tasks import cancel_and_wait
from dragoman.aio.work_queue import WorkQueue
from dragoman.model.allocations.records import NOT_RECOVERED, AllocationRow
from dragoman.model.allocations.states import AllocationState
from dragoman.reconcile import allocation_steps
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.links import returning
from dragoman.reconcile.periodic.verifier import Verifier
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import LAST_RETRY, Workers
from dragoman_hookspecs import DragomanError

BATCH = 32
"""Claims reconciled at once, so that none times out in a plugin's queue."""
RETRY_DELAY = 2.0
"""Seconds until a failed recovery is first retried, and between looks at one that has not returned."""
BOOT_KEY = "boot of the prepared devices"
"""Key in the ledger for the boot in which its rows without a failure were prepared or recovered."""


class NodeRecovery:
    """Runs the recovery: at start, after a ledger rebuild, and for a manager that was recreated.

    It never raises because of one device.
    """

    def __init__(self, context: EngineContext, workers: Workers, verifier: Verifier, address_log: AddressLog) -> None:
        self._verifier = verifier
        self._context = context
        self._address_log = address_log
        self._workers = workers
        self._failed: dict[str, DragomanError] = {}
        """Why a manager's last recovery failed, by its type."""
        self._recovering: list[str] = []
        """A manager's type for each of its running recoveries."""
        self._reconciling = 0
        """How many groups of claims have yet to be reconciled."""
        self._tasks: set[asyncio.Task[None]] = set()
        self._retries = WorkQueue(self._retry, context.clock, workers=4, max_backoff=LAST_RETRY)

    @property
    def reason(self) -> str:
        """Why prepared devices may be missing, or ""."""
        reasons = [f"{type_} could not recover its devices: {error}" for type_, error in self._failed.items()]
        reasons += [f"{type_} is still recovering its devices" for type_ in self.recovering - self._failed.keys()]
        if self._reconciling and not reasons:
            return "the prepared claims are still being reconciled"
        return "; ".join(sorted(reasons))

    @property
    def recovering(self) -> set[str]:
        """The types of the managers whose ``recover_devices`` is awaited now."""
        return set(self._recovering)

    @property
    def is_running(self) -> bool:
        """Whether a recovery is under way, and has not used up its hooks' timeouts."""
        return bool(self._recovering or self._reconciling)

    async def recover(self, seconds: float = overdue.TIMEOUT) -> None:
        """Recover the whole node. What takes longer than ``seconds`` goes on in the background.

        While the ledger is being rebuilt, nothing that it does not know is removed.
        """
        context, ledger = self._context, self._context.ledger
        deadline = context.clock.monotonic() + seconds
        # If this agent began a handover and has called it off, its workers must retry failed steps again.
        self._workers.draining = False
        self._workers.publish_lost()
        self._distrust_earlier_boot()
        for uid in self._address_log.former_claims():
            self._address_log.update(uid)

        providers = self._spawn(self._recover_addresses())
        managers = {info.type: self._spawn(self._recover_devices(info.type)) for info in context.hooks.managers()}

        # A claim waits only for its own managers.
        groups: dict[frozenset[str], list[AllocationRow]] = defaultdict(list)
        for row in ledger.allocations():
            groups[frozenset(other.manager for other in ledger.of_claim(row.claim.uid))].append(row)
        claims = [
            self._spawn(self._reconcile_after([managers[type_] for type_ in types & managers.keys()], rows))
            for types, rows in groups.items()
        ]
        await self._wait([providers, *managers.values(), *claims], seconds)

        pruning = self._spawn(self.prune_files())
        await self._wait([pruning], max(deadline - context.clock.monotonic(), overdue.SHORT_TIMEOUT))
        context.hooks.link_plugins.request_sweeps()
        if context.hooks.link_plugins.loaded():
            self._verifier.wakeup.set()

    async def cancel(self) -> None:
        """Stop what ``recover`` has left in the background."""
        await cancel_and_wait(*self._tasks)

    def _spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def _wait(self, tasks: Sequence[asyncio.Task[None]], seconds: float) -> None:
        """Wait for the tasks, but no longer than the timeout. Raises the error of a task that fails meanwhile."""
        ended = asyncio.ensure_future(asyncio.wait(tasks, return_when=asyncio.FIRST_EXCEPTION))
        try:
            await finished(self._context.clock, seconds, ended)
            for task in tasks:
                if task.done():
                    task.result()
        except BaseException:
            await cancel_and_wait(*tasks)
            raise
        finally:
            ended.cancel()

    async def _recover_addresses(self) -> None:
        context = self._context
        records = [context.record(row) for row in context.owning_rows() if "addressFrom" in row.parameters]
        await context.hooks.addresses.recover(records, complete=not context.ledger.rebuilt)

    async def _reconcile_after(self, managers: Sequence[asyncio.Task[None]], rows: Sequence[AllocationRow]) -> None:
        self._reconciling += 1
        try:
            await asyncio.gather(*managers)
            await self._reconcile(rows)
        finally:
            self._reconciling -= 1

    async def recover_manager(self, type_: str) -> None:
        """Recover the devices of one manager."""
        await self._recover_devices(type_)
        await self._reconcile(row for row in self._context.owning_rows() if row.manager == type_)

    async def prune_files(self) -> None:
        """Remove the CDI specs and metadata of claims that have no rows, and the markers of ended sandboxes."""
        context = self._context
        returning.prune_markers(context)
        try:
            if not context.ledger.rebuilt:
                await context.cdi.prune([row.key for row in context.ledger.allocations()])
                await context.hooks.prune_metadata(lambda: {row.claim.uid for row in context.ledger.allocations()})
        except DragomanError as error:
            logger.error("cannot remove the files of former claims: {}", error)

    async def run(self) -> None:
        """Retry the managers that failed, until cancelled."""
        await self._retries.run()

    async def _retry(self, type_: str) -> bool:
        """Retry a manager's recovery. Return False to have the queue try again with backoff."""
        # A call that timed out may still change devices, and waiting for it would hold the manager's lock. So look
        # again soon, without backoff.
        if self._context.hooks.unfinished_of(type_):
            self._retries.add(type_, RETRY_DELAY)
            return True
        if type_ in self._failed:
            await self.recover_manager(type_)
        return type_ not in self._failed

    def _distrust_earlier_boot(self) -> None:
        """After a reboot, mark the devices as lost until their manager has recovered them.

        The names and device numbers in their rows may belong to other devices now.
        """
        ledger = self._context.ledger
        if ledger.meta(BOOT_KEY) == ledger.boot_id:
            return
        rows = [row for row in ledger.allocations() if row.serves_pods and ledger.attachment(row.key) is None]
        try:
            ledger.put_allocations([replace(row, failure=row.failure or NOT_RECOVERED) for row in rows])
            ledger.set_meta(BOOT_KEY, ledger.boot_id)
        except DragomanError as error:
            logger.error("cannot record that the node has rebooted: {}", error)

    async def _reconcile(self, rows: Iterable[AllocationRow]) -> None:
        """Reconcile the claims of these rows in batches, without trusting anything that was observed before."""
        uids = dict.fromkeys(row.claim.uid for row in rows)
        for batch in itertools.batched(uids, BATCH, strict=False):
            for uid in batch:
                observer = self._workers[uid].observer
                observer.invalidate_files()
                observer.invalidate_guards()
                observer.invalidate_links()
            await asyncio.wait(self._workers.request(batch))

    async def _recover_devices(self, type_: str) -> None:
        """Have one manager find or recreate its prepared devices, and store its answers. A failure is retried later."""
        self._recovering.append(type_)
        try:
            await self._ask_manager(type_)
        finally:
            self._recovering.remove(type_)

    async def _ask_manager(self, type_: str) -> None:
        context, ledger = self._context, self._context.ledger
        # No step may run meanwhile: a complete recovery removes the manager's devices that have no row.
        async with context.managers.exclusive(type_):
            rows = [
                row for row in context.owning_rows() if row.manager == type_ and row.state is AllocationState.PREPARED
            ]
            if ledger.rebuilt and not rows:
                return

            records = [context.with_siblings(row, context.record(row, ledger.attachment(row.key))) for row in rows]
            try:
                answers = await context.hooks.recover_devices(type_, records, complete=not ledger.rebuilt)
                pairs = zip(rows, answers, strict=True)
                ledger.put_allocations(
                    [await allocation_steps.recovered(context, row, answer) for row, answer in pairs]
                )
                await ledger.flush()
            except DragomanError as error:
                is_new_error = str(self._failed.get(type_, "")) != str(error)
                if is_new_error:
                    bound = logger.bind(plugin=type_)
                    bound.error("devices of {} cannot be recovered now, their claims are kept: {}", type_, error)
                if type_ not in self._failed:
                    self._retries.add(type_, RETRY_DELAY)
                self._failed[type_] = error
            else:
                self._failed.pop(type_, None)

        await self._verifier.verify_recovered(type_)
