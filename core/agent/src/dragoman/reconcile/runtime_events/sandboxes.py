"""Handles the container runtime's events, which arrive over NRI: pod sandboxes start and stop, containers are created.

Each event updates the table of running sandboxes, requests reconcile passes for the pod's claims, and waits for them.
The runtime does not wait long, so an event has a *budget* of seconds after which it is answered regardless.

Until a device is in the pod, its guard is closed, and the runtime cannot create the containers that use it.

The ledger does not always know which claims a pod uses, so ``PodLookup`` may have to ask the API server.
"""

import asyncio
from collections import Counter
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from loguru import logger

from dragoman.aio.wakeup import Wakeup
from dragoman.model.allocations.placement import RunningSandbox
from dragoman.model.allocations.plan import UnusableClaim
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.claims.status import Event
from dragoman.reconcile import access
from dragoman.reconcile.runtime_events.pod_lookup import PodLookup
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import Workers
from dragoman_hookspecs import DeviceError, DragomanError, Netns

LOOKUP_TIMEOUT = 1.0
"""Seconds that a container waits for its pod's claims to be looked up and checked; runtimes give a plugin 2 s."""
RESYNC_DELAY, RESYNC_ATTEMPTS = 10.0, 2
"""When and how often a prepared claim without a sandbox makes the agent ask for the runtime's list again."""
ENDED_INTERVAL = 30.0
"""Seconds between two searches for sandboxes that have ended without an event."""


class SandboxService:
    """Turns the runtime's events into reconcile passes. No method raises.

    ``_table.running`` has an entry for each running sandbox. In an entry, ``runtime_waits`` is true while the runtime
    waits for the answer to the sandbox's start, and ``has_containers`` once a container may have started in it.

    Work that exceeds a budget continues, and the CDI guards hold the containers back meanwhile.
    """

    def __init__(self, context: EngineContext, workers: Workers) -> None:
        self._context = context
        self._table = context.sandboxes
        self._workers = workers
        self._listed = Wakeup()
        """Wakes ``resync_missed`` each time the runtime has listed its sandboxes."""
        self.lookup = PodLookup(context, workers, self._claims_found)
        self.synchronized = asyncio.Event()
        """Set once the runtime has listed its sandboxes."""

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        """Update the table from the runtime's list of running sandboxes, and reconcile the claims that it concerns."""
        table, attachments = self._table, self._context.ledger.attachments()
        uids = [attachment.key.allocation.claim_uid for attachment in attachments]
        for id_ in table.running.keys() - {sandbox.id for sandbox in sandboxes}:
            # A sandbox that is not listed has ended, unless its namespace still holds devices. Such a sandbox has
            # started after the runtime made the list.
            if not self._holds_devices(id_):
                uids += self._forget(table.running[id_].sandbox)

        for sandbox in sandboxes:
            running = self._add(sandbox)
            running.runtime_waits = False
            running.guard_mounts |= sandbox.guard_mounts
            with suppress(DeviceError):
                running.listed_netns = running.listed_netns or self._netns_now(running.sandbox)
            if sandbox.has_containers and not running.has_containers:
                running.has_containers = True
                self._warn_if_started(sandbox)
            uids += self._claims(sandbox)

        # ``complete`` is set if this is not the first list, so the runtime has reconnected. It may have emptied the CDI
        # folder, or refused containers while it was disconnected.
        if table.complete:
            for uid in uids:
                observer = self._workers[uid].observer
                observer.invalidate_files()
                observer.invalidate_guards()

        table.complete = True
        self._workers.request(uids)
        self.synchronized.set()
        self._listed.set()

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the pod's devices. Only the first attempt is awaited: the runtime starts no other pod meanwhile."""
        deadline = self._context.clock.monotonic() + budget
        running = self._add(sandbox)
        running.started = next(self._table.starts)  # a serial number, which shows the newest sandbox of a pod
        running.runtime_waits = True

        # A worker sets ``released`` to have the runtime answered early, while its work goes on.
        with self._context.runtime_calls.open(sandbox) as released:
            in_time = await self._wait(self._workers.request(self._claims(sandbox)), deadline, released)
            # The pod may use further claims. Wait for the lookup, and then for the passes that it has requested.
            if self.lookup.may_be_consumer(sandbox):
                await self._wait(self.lookup.pending(sandbox), deadline, released)
                in_time = await self._wait(self._passes(sandbox), deadline, released)

        if not in_time and not released.is_set():
            logger.bind(pod=sandbox.label).warning("{}: still attaching after {:.1f} s", sandbox, budget)
        running.runtime_waits = False

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the devices of the sandbox."""
        await self._wait(self._workers.request(self._forget(sandbox)), self._context.clock.monotonic() + budget)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forget the sandbox, which may never have been stopped."""
        await self.stop_sandbox(sandbox, budget)

    async def create_container(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None."""
        # The agent has missed the start of this sandbox. It takes on no new one while it is stopping.
        if sandbox.id not in self._table.running and not self._workers.draining:
            self._add(sandbox)
            self._workers.request(self._claims(sandbox))
        if running := self._table.running.get(sandbox.id):
            self.lookup.add_referenced(running, container)  # The container's CDI devices show further claims.

        # In turn: the pod's claims must be known, its device nodes current, its devices attached, and the plugins
        # must have reported the pod.
        waits = f"container {container.name} of {sandbox} waits for"
        deadline = self._context.clock.monotonic() + LOOKUP_TIMEOUT
        if not await self._wait(self.lookup.pending(sandbox), deadline):
            return f"{waits} the API server to list the pod's claims"
        if running and (refusal := self.lookup.refusal(running) or await self._refused_device_nodes(running, deadline)):
            return f"{waits} its devices: {refusal}"
        if stale := await self._stale_device_nodes(sandbox, deadline):
            return f"{waits} {stale}"

        if missing := self._missing_links(sandbox) or (running and self._stale_guard(running.sandbox, container)):
            return f"{waits} {missing}"
        seconds_left = deadline - self._context.clock.monotonic()
        if blockers := await self._context.agent.pod_reports.container_blockers(sandbox, seconds_left):
            return f"{waits} {blockers[0]}"

        if running:
            running.has_containers = True
        return None

    def running(self) -> Sequence[Sandbox]:
        """List the sandboxes that are known to run."""
        return [running.sandbox for running in self._table.running.values()]

    def waiting(self) -> dict[str, str]:
        """Return why sandboxes lack devices, by sandbox id."""
        reasons: dict[str, list[str]] = {}
        for worker in self._workers.values():
            for id_, reason in worker.reporter.waiting.items():
                reasons.setdefault(id_, []).append(reason)
        for id_, running in self._table.running.items():
            if refusal := self.lookup.refusal(running):
                reasons.setdefault(id_, []).append(refusal)
        return {id_: "; ".join(sandbox_reasons) for id_, sandbox_reasons in reasons.items()}

    async def resync_missed(self) -> None:
        """Have the runtime list its sandboxes again if its last list may have missed one. Runs until cancelled.

        The sign is a claim that was already prepared when the list came, and still has no sandbox a while later.

        CRI-O can start a sandbox between making its list and registering the plugin. No later event reveals it,
        because the closed guard fails its containers before NRI is called.
        """
        attempts: Counter[str] = Counter()
        while await self._listed.wait(self._context.clock):
            before = self._without_sandbox()
            await self._context.clock.sleep(RESYNC_DELAY)
            # Count the rounds in a row in which each claim had no sandbox, to give up on one whose pod never starts.
            attempts = Counter({uid: attempts[uid] + 1 for uid in before & self._without_sandbox()})
            if any(count <= RESYNC_ATTEMPTS for count in attempts.values()):
                self._context.agent.runtime.resync()

    async def forget_ended(self) -> None:
        """Forget the listed sandboxes whose network namespace is gone. Runs until cancelled.

        After a restart, containerd 2.1 lists the sandboxes that it finds, but sends no event when one of them stops.
        """
        while True:
            await self._context.clock.sleep(ENDED_INTERVAL)
            for running in list(self._table.running.values()):
                with suppress(DeviceError):
                    if running.listed_netns and running.listed_netns != self._netns_now(running.sandbox):
                        self._workers.request(self._forget(running.sandbox))

    def _netns_now(self, sandbox: Sandbox) -> Netns | None:
        return self._context.links.find_netns(sandbox.netns_path) if sandbox.netns_path else None

    async def _refused_device_nodes(self, running: RunningSandbox, deadline: float) -> str:
        """Return why a Network or class refuses the pod a device that has no attach, as under vfio, or ""."""
        sandbox = running.sandbox
        rows = [row for row in self.rows(sandbox) if row.device_nodes_only]
        try:
            await access.admit(self._context, rows, running, deadline - self._context.clock.monotonic())
        except UnusableClaim as error:
            return str(error)
        except DragomanError as error:
            logger.bind(pod=sandbox.label).warning("cannot store that {} is admitted: {}", sandbox, error)
        return ""

    async def _stale_device_nodes(self, sandbox: Sandbox, deadline: float) -> str:
        """Verify the pod's devices that consist only of files in /dev. Return why one is out of date, or "".

        Reloading a kernel driver can give those nodes to other devices before the periodic verification notices.
        The runtime has read the CDI specs already, so the container is refused even if the device was just restored.
        """
        rows = [row for row in self.rows(sandbox) if row.device_nodes_only]
        if not self._workers.draining:
            for row in rows:
                self._workers[row.claim.uid].observer.mark_suspect(row.key)
            await self._wait(self._workers.request(row.claim.uid for row in rows if not row.failure), deadline)

        for row in rows:
            current = self._context.ledger.latest(row)
            if current.failure or current.prepared != row.prepared:
                return f"{row.short_title}: {current.failure or 'it has just been restored with other device nodes'}"
        return ""

    def _missing_links(self, sandbox: Sandbox) -> str:
        """Return the devices that are not in the sandbox yet, and why, or ""."""
        ledger = self._context.ledger
        inside = (attachment.key.allocation for attachment in ledger.attachments_in(sandbox.id))
        attached = {key for key in inside if ledger.attached(key)}
        missing = ", ".join(sorted(row.short_title for row in self._needed(sandbox) if row.key not in attached))
        return missing and f"{missing}: {self.waiting().get(sandbox.id, 'attaching has not finished')}"

    def _stale_guard(self, sandbox: Sandbox, container: Container) -> str:
        """Return a device whose guard the container has from another sandbox, with that reason, or "".

        The runtime reads the CDI specs before it calls the agent, and a claim can pass to the next pod in between.
        The container would then fail to start.
        """
        ledger, cdi = self._context.ledger, self._context.cdi
        for row in self.rows(sandbox):
            source = container.mount_sources.get(cdi.guard_mount(row.key))
            attachment = ledger.attached(row.key) or self._context.redundant_link(row)
            if source and attachment and not cdi.is_guard_of(row.key, source, attachment.netns, sandbox.pid):
                return f"{row.short_title}: the runtime has read its CDI spec for an earlier sandbox"
        return ""

    def _claims_found(self, sandbox: Sandbox) -> None:
        """Attach the claims that the lookup has found for a sandbox."""
        if self._table.running[sandbox.id].has_containers:
            self._warn_if_started(sandbox)
        self._workers.request(self._claims(sandbox))

    def _warn_if_started(self, sandbox: Sandbox) -> None:
        """Report the devices that a pod with containers has not received. A lost one has been reported as such."""
        inside = {attachment.key.allocation for attachment in self._context.ledger.attachments_in(sandbox.id)}
        missing = [row for row in self._needed(sandbox) if row.key not in inside and not row.failure]
        if missing:
            devices = ", ".join(f"{row.title} of {row.claim}" for row in missing)
            message = (
                f"containers have started without {devices}, "
                "while the agent or the API server was unavailable; it is attached as soon as possible. Restart the "
                "pod if its programs need the device from their start"
            )
            logger.bind(pod=sandbox.label).warning("{}: {}", sandbox, message)
            self._context.events.enqueue(Event.on_pod(sandbox, "StartedWithoutDevice", message))

    def _without_sandbox(self) -> set[str]:
        """Return the UIDs of the claims that have a device ready to attach, but no running sandbox that uses them."""
        return {
            row.claim.uid for row in self._context.owning_rows() if row.wants_sandbox and not self._table.users([row])
        }

    def _add(self, sandbox: Sandbox) -> RunningSandbox:
        """Return the sandbox's entry in the table. A new sandbox is added, and the lookup of its claims is started."""
        if sandbox.id not in self._table.running:
            self._table.running[sandbox.id] = RunningSandbox(self._with_netns(sandbox))
            self.lookup.start(self._table.running[sandbox.id])
            self._invalidate_mappable_guards(sandbox)
        return self._table.running[sandbox.id]

    def _with_netns(self, sandbox: Sandbox) -> Sandbox:
        """Take a missing path from the ledger: containerd 2.4 reports no namespaces for a sandbox that 2.1 created."""
        if sandbox.netns_path:
            return sandbox
        attachments = self._context.ledger.attachments_in(sandbox.id)
        return replace(sandbox, netns_path=attachments[0].netns_path) if attachments else sandbox

    def _invalidate_mappable_guards(self, sandbox: Sandbox) -> None:
        """Have the guards of a pod with a user namespace written again.

        Such a guard contains the id of the sandbox's process. When the agent wrote the guard during its start, the
        runtime had not reported that id yet.
        """
        for attachment in self._context.ledger.attachments_in(sandbox.id):
            with suppress(DeviceError):  # the worker asks again, and reports it
                if not self._context.links.has_user_namespace(attachment.netns):
                    return
            self._workers[attachment.key.allocation.claim_uid].observer.invalidate_guards()

    def _forget(self, sandbox: Sandbox) -> list[str]:
        """Remove a stopped sandbox from the table, and return the UIDs of its claims."""
        uids = self._claims(sandbox)
        self._table.running.pop(sandbox.id, None)
        self.lookup.cancel(sandbox)
        for uid in uids:
            self._workers[uid].observer.mark_stopped(sandbox.id)
        return uids

    def _holds_devices(self, sandbox_id: str) -> bool:
        """Return whether a namespace with devices of this sandbox still exists. In doubt, assume that it does."""
        attachments = self._context.ledger.attachments_in(sandbox_id)
        with suppress(DeviceError):
            return any(
                self._context.links.find_netns(attachment.netns_path) == attachment.netns for attachment in attachments
            )
        return True

    def rows(self, sandbox: Sandbox) -> list[AllocationRow]:
        """Return the prepared devices that the sandbox should have."""
        ledger = self._context.ledger
        running = self._table.running.get(sandbox.id)
        # The ledger knows the claims that are reserved for the pod. The lookup may have found further ones.
        looked_up = [row for uid in running.claims for row in ledger.of_claim(uid)] if running else []
        return [row for row in (*ledger.of_pod(sandbox.pod_uid), *looked_up) if row.serves_pods]

    def _needed(self, sandbox: Sandbox) -> list[AllocationRow]:
        """Return the devices that must be in the sandbox before a container starts."""
        return [row for row in self.rows(sandbox) if row.target and not self._is_redundant(row, sandbox)]

    def _is_redundant(self, row: AllocationRow, sandbox: Sandbox) -> bool:
        """Return whether the device is a port of a link in this sandbox, such as a bond, that works without it."""
        link = self._context.redundant_link(row)
        return link is not None and link.sandbox.id == sandbox.id

    def _claims(self, sandbox: Sandbox) -> list[str]:
        """Return the UIDs of the claims that have, or should have, devices in the sandbox."""
        attachments = self._context.ledger.attachments_in(sandbox.id)
        attached = [attachment.key.allocation.claim_uid for attachment in attachments]
        return [*attached, *(row.claim.uid for row in self.rows(sandbox))]

    def _passes(self, sandbox: Sandbox) -> list[asyncio.Task[Any]]:
        return [task for uid in self._claims(sandbox) for task in self._workers[uid].passes]

    async def _wait(
        self, work: Collection[asyncio.Future[Any]], deadline: float, unless: asyncio.Event | None = None
    ) -> bool:
        """Return whether the work finishes before the deadline and before ``unless`` is set. It is never cancelled."""
        if all(task.done() for task in work):
            return True

        clock = self._context.clock
        ends: list[asyncio.Future[Any]] = [asyncio.ensure_future(clock.sleep(deadline - clock.monotonic()))]
        if unless:
            ends.append(asyncio.ensure_future(unless.wait()))
        try:
            while unfinished := [task for task in work if not task.done()]:
                if any(end.done() for end in ends):
                    return False
                await asyncio.wait([*unfinished, *ends], return_when=asyncio.FIRST_COMPLETED)
            return True
        finally:
            for end in ends:
                end.cancel()
