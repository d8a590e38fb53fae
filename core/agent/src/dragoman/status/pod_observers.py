"""Calls the node services' hook ``observe_pod`` for the pods that they select, and emits the events that they return.

Each pair of a pod and a service has a background task, for which no claim waits. A pod that no service selects has
none, and costs no call on a plugin's thread.
"""

import asyncio
from collections.abc import Callable, Iterable, Sequence
from typing import Final, NamedTuple

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.model.allocations.descriptions import is_available
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.plugins.hooks import Hooks
from dragoman.plugins.hooks.services import selects
from dragoman.reconcile.engine import Engine
from dragoman_hookspecs import DragomanError, NodeService, ObservePod

_RESYNC_SECONDS: Final = 30.0
"""How often all pods are looked at, which finds services that were enabled, disabled or loaded late."""
_MIN_PAUSE_SECONDS: Final = 0.1
_MAX_RETRY_SECONDS: Final = 30.0


class _Observer(NamedTuple):
    task: asyncio.Task[None]
    devices: frozenset[object]
    """The keys of the devices that the pod had when the task began."""


class PodObservers:
    """Observes pods while ``run`` runs. ``engine`` returns the reconcile loop."""

    def __init__(self, engine: Callable[[], Engine], hooks: Hooks, clock: Clock) -> None:
        self._engine = engine
        self._hooks = hooks
        self._clock = clock
        self._is_running = False
        self._observers: dict[tuple[str, str], _Observer] = {}
        """By sandbox id and the service's settings key."""
        self._slots: dict[str, asyncio.Semaphore] = {}
        """By settings key. Calls wait here, because a wait for a plugin's thread would time out on a full node."""

    async def run(self) -> None:
        """Observe the running pods until cancelled."""
        self._is_running = True
        try:
            while True:
                self._update(pod.sandbox for pod in self._engine().context.sandboxes.running.values())
                await self._clock.sleep(_RESYNC_SECONDS)
        finally:
            self._is_running = False
            while self._observers:
                self._observers.popitem()[1].task.cancel()

    def claim_reconciled(self, uid: str) -> None:
        """Begin to observe the pods of a claim whose pass has ended."""
        if self._is_running:
            context = self._engine().context
            self._update({pod.id: pod for row in context.ledger.of_claim(uid) for pod in context.users(row)}.values())

    def _update(self, sandboxes: Iterable[Sandbox]) -> None:
        """End the tasks of stopped pods and disabled services, and start those that these pods lack."""
        services = self._hooks.pod_observers()
        running = self._engine().context.sandboxes.running
        for sandbox_id, key in list(self._observers):
            if sandbox_id not in running or key not in services:
                self._observers.pop((sandbox_id, key)).task.cancel()

        for sandbox in sandboxes:
            # Use the runtime's description, because the ledger does not store a sandbox's labels.
            if pod := running.get(sandbox.id):
                rows = self._engine().sandboxes.rows(pod.sandbox) if services else ()
                for service in services.values():
                    if not service.pod_label or service.pod_label in pod.sandbox.labels:
                        self._start_if_due(service, pod.sandbox, rows)

    def _start_if_due(self, service: NodeService, sandbox: Sandbox, rows: Sequence[AllocationRow]) -> None:
        if not any(selects(service, row.device) for row in rows):
            return

        engine = self._engine()
        key, devices = (sandbox.id, service.settings_key), frozenset(row.key for row in rows)
        old = self._observers.get(key)
        if old and devices <= old.devices:
            return
        if all(is_available(row, self._attachment(row, sandbox)) or engine.context.redundant_link(row) for row in rows):
            if old:
                old.task.cancel()
            task = asyncio.create_task(self._observe(service, sandbox), name=f"observe {sandbox}")
            self._observers[key] = _Observer(task, devices)

    async def _observe(self, service: NodeService, sandbox: Sandbox) -> None:
        """Call the service until it asks for no further call."""
        slots = self._slots.setdefault(service.settings_key, asyncio.Semaphore(service.concurrent))
        backoff = Backoff(maximum=_MAX_RETRY_SECONDS)
        while True:
            try:
                async with slots:
                    observed = await self._hooks.observe_pod(service.settings_key, sandbox.id, self._request(sandbox))
            except DragomanError:  # logged by the call
                await self._clock.sleep(backoff.next())
                continue

            backoff.reset()
            for event in observed.events:
                self._engine().context.events.enqueue(Event.of_plugin(sandbox, event))
            if observed.repeat_after is None:
                return
            await self._clock.sleep(max(observed.repeat_after, _MIN_PAUSE_SECONDS))

    def _request(self, sandbox: Sandbox) -> ObservePod:
        engine = self._engine()
        rows = {row.key: row for row in engine.sandboxes.rows(sandbox)}.values()
        return ObservePod(
            namespace=sandbox.pod_namespace,
            name=sandbox.pod_name,
            labels=dict(sandbox.labels),
            records=tuple(engine.context.record(row, self._attachment(row, sandbox)) for row in rows),
            is_new=not sandbox.has_containers,
        )

    def _attachment(self, row: AllocationRow, sandbox: Sandbox) -> AttachmentRow | None:
        attachment = self._engine().context.ledger.attached(row.key)
        return attachment if attachment and attachment.key.sandbox_id == sandbox.id else None
