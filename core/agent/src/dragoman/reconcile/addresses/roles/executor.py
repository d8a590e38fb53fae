"""Runs the steps that ``rules`` chooses for one link.

Nothing may hold up the muting of a link that has lost its addresses. So muting and asking need no lock, a wait for the
claim's lock ends at any event, and the steps that wait for the wire run in the background.
"""

import asyncio
from collections.abc import Callable, Coroutine, Iterable
from contextlib import suppress
from dataclasses import replace
from typing import Any, Final, NamedTuple, Protocol

from loguru import logger

from dragoman.aio.wakeup import Wakeup
from dragoman.ledger.ledger import LedgerError
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.reconcile.addresses import role_steps
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.addresses.roles.rules import Step, next_step
from dragoman.reconcile.addresses.roles.state import LinkState, Phase
from dragoman.reconcile.links import link_steps
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import AddressLease, AddressRole, DragomanError, Link, Netns

RETRY: Final = 0.5
"""Seconds until a step that has failed is repeated."""

_STORING: Final = (Step.STORE_MUTED, Step.STORE_CARRIER, Step.STORE_ACTIVE, Step.FINISH, Step.END_ROLE)
_IN_BACKGROUND: Final = (Step.PROBE, Step.ANNOUNCE)
_WITHOUT_LOCK: Final = (Step.RESET, Step.MUTE, Step.INSPECT, Step.ASK)
"""While the link is in a pod. Outside of one, its addresses may be assigned anew or released."""


class _Worker(Protocol):
    lock: asyncio.Lock


class Workers(Protocol):
    """The claims' workers, whose module imports this package."""

    def __getitem__(self, uid: str, /) -> _Worker:
        """Return the worker of a claim."""

    def request(self, uids: Iterable[str], /) -> object:
        """Request a pass for each claim, which also reports its status."""


class Subject(NamedTuple):
    """A link as it was observed. A step records its result in this ``state``, which a new attach replaces."""

    row: AllocationRow
    attachment: AttachmentRow | None
    state: LinkState

    @property
    def place(self) -> tuple[Netns, str]:
        """The namespace and the name of an attached link."""
        assert self.attachment is not None
        return self.attachment.netns, self.attachment.interface or self.row.interface

    @property
    def identity(self) -> str:
        """The identity of the link."""
        assert isinstance(self.row.target, Link)
        return self.row.target.identity


class Executor:
    """Brings one link to the role that its provider wants. ``on_store`` is called after each change of its rows."""

    def __init__(
        self,
        context: EngineContext,
        workers: Workers,
        address_log: AddressLog,
        row: AllocationRow,
        on_store: Callable[[], None],
    ) -> None:
        self._context = context
        self._address_log = address_log
        self._workers = workers
        self._on_store = on_store
        self.lease = AddressLease.of(context.record(row).allocation)
        self.wakeup = Wakeup()
        self.link = Subject(row, None, LinkState(role=row.role, is_attached=False))
        self._tasks: set[asyncio.Task[None]] = set()
        self._running: set[Step] = set()
        self._retry_at: dict[Step, float] = {}
        self._first_sync: asyncio.Task[None] | None = None
        """The fsync of the first role of a link that had none."""
        self._problem = ""
        """The last problem that was logged."""

    def ask_again(self) -> None:
        """Have the provider asked, although the link has not changed."""
        self.link.state.is_answer_outdated = True
        self.wakeup.set()

    def observe(self) -> bool:
        """Update ``link`` from the ledger. Return False if the device is no longer prepared."""
        ledger, (former_row, former_attachment, state) = self._context.ledger, self.link
        row, attachment = ledger.allocation(former_row.key), ledger.attached(former_row.key)
        if row is None or not row.serves_pods or row.addresses is None:
            return False

        if row.role is not state.role or _sandbox_of(attachment) != _sandbox_of(former_attachment):
            state = LinkState(role=row.role, is_attached=attachment is not None)
            self._context.hooks.addresses.roles_changed.set()  # Its carrier has to be read.
            self.wakeup.set()
        state.is_unfinished = row.role is AddressRole.ACTIVE and row.addresses.shared
        state.is_stored_as_dead = attachment is not None and attachment.lacks_carrier
        state.is_probe_off = role_steps.is_probe_off(row)
        state.now = self._context.clock.monotonic()
        self.link = Subject(row, attachment, state)
        return True

    async def run(self) -> None:
        """Run steps until the device is freed or its role has ended."""
        if self.link.row.role is None and await role_steps.muting_obstacle(self._context, self.link.row):
            return
        try:
            while self.observe() and not self.link.state.has_ended:
                step = self._next_step()
                if step is None:
                    await self.wakeup.wait(self._context.clock, self._pause())
                elif step in _IN_BACKGROUND:
                    self._start(step)
                elif step in _WITHOUT_LOCK and self.link.attachment:
                    await self._run(step, self.link)
                else:
                    await self._run_locked(step)
        finally:
            for task in self._tasks:
                task.cancel()

    def _is_moving(self) -> bool:
        """Return whether an attach or a detach is unfinished."""
        return self._context.ledger.attachment(self.link.row.key) != self.link.attachment

    def _next_step(self) -> Step | None:
        state = self.link.state
        self._retry_at = {step: at for step, at in self._retry_at.items() if at > state.now}
        return None if self._is_moving() else next_step(state, self._running | self._retry_at.keys())

    def _pause(self) -> float | None:
        """Return the seconds until a step may be due without any event, or None."""
        if self._is_moving():
            return RETRY
        state = self.link.state
        return min(
            (at - state.now for at in (state.probe_at, *self._retry_at.values()) if at > state.now), default=None
        )

    def _spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def _start(self, step: Step) -> None:
        """Run a step in the background. The state shows it at once, so that any event from now on voids its result."""
        link = self.link
        if step is Step.PROBE:
            link.state.is_probing = True
        else:
            link.state.phase = Phase.ANNOUNCING

        async def run() -> None:
            await self._run(step, link)
            self._running.remove(step)
            self.wakeup.set()

        self._running.add(step)
        self._spawn(run())

    async def _run_locked(self, step: Step) -> None:
        """Run a step with the claim's lock if it is then still due, unless an event or a timer comes first."""
        context, row = self._context, self.link.row
        has_lock = False

        async def run() -> None:
            nonlocal has_lock
            async with self._workers[row.claim.uid].lock, context.managers.shared([row.manager]):
                has_lock = True
                self.wakeup.set()
                if self.observe() and self._next_step() is step:
                    await self._run(step, self.link)

        task = self._spawn(run())
        await self.wakeup.wait(context.clock, self._pause())
        if has_lock:
            await task
        else:
            task.cancel()

    async def _run(self, step: Step, link: Subject) -> None:
        try:
            if step in _STORING:
                self._run_storing(step, link)
            else:
                await self._run_call(step, link)
        except Exception as error:  # noqa: BLE001 - a bug must not leave the link in its role for ever
            self._retry_at[step] = self._context.clock.monotonic() + RETRY
            self._warn_once(f"cannot change the role of {link.row.interface}, will retry: {error}", error)

    async def _run_call(self, step: Step, link: Subject) -> None:
        """Run a step that calls the kernel or the provider, and record its result. ``Step`` describes each."""
        links, state = self._context.links, link.state
        match step:
            case Step.RESET:
                await self._reset(link)
            case Step.MUTE:
                role = state.muted_role
                assert role is not None
                await links.mute(*link.place, stands_by=role is AddressRole.STANDBY)
                state.record_muted(role)
            case Step.INSPECT:
                state.record_inspection(is_muted=await links.is_muted(*link.place))
            case Step.ASK:
                await self._ask(link)
            case Step.PROBE:
                await self._probe(link)
            case Step.UNMUTE:
                await self._unmute(link)
            case Step.ANNOUNCE:
                await self._announce(link)

    def _run_storing(self, step: Step, link: Subject) -> None:
        """Run a step that changes the ledger."""
        context, (row, attachment, state) = self._context, link
        match step, attachment:
            case Step.STORE_MUTED, _:
                self._store_muted(link)
            case Step.STORE_CARRIER, AttachmentRow():
                context.ledger.put_or_keep(replace(attachment, lacks_carrier=not state.has_carrier))
                self._on_store()
                self._update_status()
            case Step.STORE_ACTIVE, _:
                self._store(link, AddressRole.ACTIVE)
            case Step.FINISH, AttachmentRow():
                self._store(link, AddressRole.ACTIVE)
                self._problem = ""
                role_steps.report_active(context, row, attachment, is_takeover=state.is_takeover)
            case Step.END_ROLE, _:
                self._store(link, None)

    def _store(self, link: Subject, role: AddressRole | None) -> None:
        state = link.state
        state.record_stored(role)
        self._context.ledger.put_or_keep(role_steps.with_role(link.row, role, is_unfinished=state.is_unfinished))
        self._on_store()
        if link.row.role is None:
            self._first_sync = self._spawn(self._sync())
        if not state.is_unfinished:  # Otherwise it is still muted, and must not look like a holder that serves.
            self._update_status()

    async def _sync(self) -> None:
        with suppress(LedgerError):  # A holder whose disk has failed must still hand over.
            await self._context.ledger.flush()

    def _store_muted(self, link: Subject) -> None:
        state = link.state
        is_return = state.is_unfinished and state.answer is not AddressRole.STANDBY
        self._store(link, state.muted_role)
        if link.attachment:
            self._spawn(self._update_link_plugins())
            if state.role is AddressRole.STANDBY and not is_return:
                role_steps.report_standby(self._context, link.row, link.attachment, was_active=True)

    async def _reset(self, link: Subject) -> None:
        row, _, state = link
        assert row.addresses is not None
        state.is_handing_over = False
        try:
            await self._context.links.reset_connections(*link.place, row.addresses.addresses)
        except DragomanError as error:
            self._warn_once(f"{error}; its clients notice the move only when they send", error)

    async def _ask(self, link: Subject) -> None:
        row, attachment, state = link
        if row.role is AddressRole.STANDBY and self._first_sync:
            await self._first_sync  # The provider may release the addresses after this call.

        pods = ((consumer.name, consumer.uid) for consumer in row.reserved_for if consumer.resource == "pods")
        name, uid = (attachment.pod_name, attachment.pod_uid) if attachment else next(pods, ("", ""))

        record, report = self._context.record(row), state.begin_asking()
        answer = await self._context.hooks.addresses.choose_role(record, name, uid, works=report.works)
        state.now = self._context.clock.monotonic()
        state.record_answer(answer)

    async def _probe(self, link: Subject) -> None:
        row, attachment, state = link
        assert attachment is not None
        assert row.addresses is not None
        addresses, is_first = row.addresses.addresses, state.is_takeover and not state.probe_delay
        answers = await self._context.links.probe_muted(*link.place, addresses, link.identity, urgent=is_first)

        state.now = self._context.clock.monotonic()
        if state.record_probe(is_answered=bool(answers)) and answers:
            event = role_steps.still_answered(row, attachment, answers)
            if self._warn_once(event.message):
                self._context.events.enqueue(event)

    async def _unmute(self, link: Subject) -> None:
        try:
            await self._context.links.unmute(*link.place)
        except Exception:
            link.state.has_damaged_rules = True
            raise
        link.state.record_unmuted()
        self._update_status()
        self._spawn(self._update_link_plugins())

    async def _announce(self, link: Subject) -> None:
        row, attachment, state = link
        assert attachment is not None
        parameters = self._context.record(role_steps.with_role(row, AddressRole.ACTIVE)).allocation.parameters
        ips = attachment.attached.ips if attachment.attached else parameters.addresses
        was_sent = False
        try:
            await self._context.links.announce(*link.place, ips, link.identity, parameters, urgent=state.is_takeover)
            was_sent = True
        finally:
            state.record_announcement(was_sent=was_sent)

    async def _update_link_plugins(self) -> None:
        """Let the link plugins follow a new role, so that the periodic verification need not report a change."""
        context, row = self._context, self.link.row
        async with self._workers[row.claim.uid].lock, context.managers.shared([row.manager]):
            row = context.ledger.latest(row)
            with suppress(DragomanError):  # logged by the call, and repeated after that verification
                await link_steps.repair(context, row, await link_steps.verify(context, row))

    def _update_status(self) -> None:
        uid = self.link.row.claim.uid
        self._address_log.update(uid)
        self._workers.request([uid])

    def _warn_once(self, message: str, error: Exception | None = None) -> bool:
        if message == self._problem:
            return False
        self._problem, row = message, self.link.row
        bug = None if isinstance(error, DragomanError) else error
        logger.bind(claim=row.claim.label, device=row.key.device).opt(exception=bug).warning("{}", message)
        return True


def _sandbox_of(attachment: AttachmentRow | None) -> object:
    return attachment and (attachment.key, attachment.netns)
