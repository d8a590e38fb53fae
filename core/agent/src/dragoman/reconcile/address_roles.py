"""Mutes and unmutes the links whose addresses can move between running pods, as their provider says (``choose_role``).

A link's ``AddressRole`` is in its row, and changes in an order that a kill cannot break:

    to standby    store the role, mute, and only then show the provider the role, on which it may release the addresses
    to active     probe while muted, store the role, unmute, announce, and clear ``shared``

An active link that loses its carrier or is attached again becomes unconfirmed. Either its provider's answer or a silent
probe makes it active again. Without an answer nothing else changes, also after a restart. The role ends once the
provider answers that the addresses no longer move.

A muted link's row is ``shared``. So after a rollback, the agent of 0.1.9 treats it as the target of a guest's migration
(see ``migration_targets``), and unmutes it once it holds the addresses.
"""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Final

from loguru import logger

from dragoman.aio.wakeup import Wakeup
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.claims.status import Event
from dragoman.reconcile import link_steps, role_steps
from dragoman.reconcile.context import EngineContext
from dragoman.reconcile.row_cache import RowCache
from dragoman.reconcile.worker import Workers
from dragoman_hookspecs import AddressLease, AddressRole, DeviceError, DragomanError, Link, Record

CARRIER_INTERVAL: Final = 0.2
"""Seconds between two looks at the kernel's events, on a node that has a link with a role."""
RETRY: Final = 0.5
"""Seconds until a probe that was answered, or a step that failed, is repeated."""
INTERVAL: Final = 3.0
"""Seconds between two calls of a provider that reports no change."""


@dataclass(slots=True)
class _LinkState:
    """What this run of the agent knows about a link."""

    key: AllocationKey
    lease_id: str
    wakeup: Wakeup = field(default_factory=Wakeup)
    has_carrier: bool | None = None
    """None until the link has been seen in its pod."""
    has_lost_carrier: bool = False
    """Whether it has been without carrier since the last update."""
    is_muted: bool | None = None
    """None until this run has muted or unmuted it. A rebuilt ledger may have an outdated role."""
    has_ended_role: bool = False
    """Whether its provider has seen it without a role, and wants none."""
    problem: str = ""
    """The last problem that was reported."""


class AddressRoles:
    """Runs a task for each link that has a role. A node without such a link does nothing."""

    def __init__(self, context: EngineContext, workers: Workers) -> None:
        self._context = context
        self._workers = workers
        self._links: dict[AllocationKey, _LinkState] = {}
        self._watches_carriers = False
        self._attached = RowCache(context.ledger, self._attached_record)

    async def run(self) -> None:
        """Follow the providers' answers and the links' carrier, until cancelled."""
        context, providers = self._context, self._context.hooks.addresses
        self._links = {}
        async with asyncio.TaskGroup() as group:
            while True:
                for link in self._find_links(providers.take_changed_roles()):
                    group.create_task(self._follow(link))
                if self._links or self._watches_carriers:
                    await self._read_carriers()
                await providers.roles_changed.wait(context.clock, CARRIER_INTERVAL if self._links else None)

    def _find_links(self, changed: set[str]) -> list[_LinkState]:
        """Wake the links of the ``changed`` leases, and return those that have no task yet."""
        context = self._context
        for link in self._links.values():
            if link.lease_id in changed:
                changed.remove(link.lease_id)
                link.wakeup.set()

        freed = [key for key in context.just_assigned if context.ledger.allocation(key) is None]
        context.just_assigned.difference_update(freed)

        new = []
        for row in context.ledger.allocations():
            if row.key in self._links or not row.serves_pods:
                continue
            if not row.role and not (changed and _may_get_role(row)):
                continue
            lease_id = AddressLease.of(context.record(row).allocation).id
            if row.role or lease_id in changed:
                self._links[row.key] = _LinkState(row.key, lease_id)
                new.append(self._links[row.key])
        return new

    def _attached_record(self, row: AllocationRow) -> tuple[AllocationKey, Record] | None:
        attachment = self._context.ledger.attached(row.key) if row.role else None
        return (row.key, self._context.record(row, attachment)) if attachment else None

    async def _read_carriers(self) -> None:
        attached = dict(self._attached.values())
        links, records = {}, {}
        for link in self._links.values():
            if record := attached.get(link.key):
                name = f"{link.lease_id} {record.netns}"  # In another sandbox it is another link.
                links[name], records[name] = link, record
            else:
                link.has_carrier = None

        self._watches_carriers = bool(links)  # A call without links closes the socket.
        unseen = [name for name, link in links.items() if link.has_carrier is None]
        try:
            histories = await self._context.links.carriers(records, unseen)
        except DeviceError as error:
            logger.debug("{}; will retry", error)
            return

        for name, history in histories.items():
            link = links[name]
            has_carrier, was_down = history[-1], not all(history)
            has_flapped = link.has_carrier and was_down
            if has_carrier != link.has_carrier or has_flapped:
                link.has_carrier = has_carrier
                link.has_lost_carrier |= was_down
                link.wakeup.set()

    async def _follow(self, link: _LinkState) -> None:
        context, pause = self._context, 0.0
        try:
            while True:
                if pause:
                    was_woken = await link.wakeup.wait(context.clock, pause)
                    if link.has_ended_role and not was_woken:
                        return
                row = context.ledger.allocation(link.key)
                if row is None or not row.serves_pods:
                    return
                if row.role is None and await role_steps.muting_obstacle(context, row):
                    return
                try:
                    async with self._workers[row.claim.uid].lock, context.managers.shared([row.manager]):
                        pause = await self._update(link)
                except Exception as error:  # noqa: BLE001 - a bug must not leave the link in its role for ever
                    self._log_once(link, row, f"cannot change the role of {row.interface}, will retry: {error}", error)
                    pause = RETRY
        finally:
            del self._links[link.key]
            context.hooks.addresses.roles_changed.set()  # The device may have been prepared again meanwhile.

    async def _update(self, link: _LinkState) -> float:
        """Make one change, and return the seconds until the next update. The caller holds the claim's lock."""
        ledger = self._context.ledger
        row, attachment = ledger.allocation(link.key), ledger.attached(link.key)
        is_moving = attachment != ledger.attachment(link.key)  # An attach or a detach is unfinished.
        if row is None or not row.serves_pods or is_moving:
            return RETRY

        was_interrupted = link.has_lost_carrier
        link.has_lost_carrier = False
        if attachment and was_interrupted and row.role is AddressRole.ACTIVE:
            link.has_lost_carrier = True  # The provider has yet to see that.
            await self._mute(link, row, attachment, AddressRole.UNCONFIRMED)
            return 0.0
        if attachment and row.is_muted and not link.is_muted:
            await self._apply_muting(link, row, attachment)
        if attachment:
            attachment = self._store_carrier(link, row, attachment)

        works = bool(attachment and link.has_carrier and not was_interrupted)
        pause = await self._follow_provider(link, row, attachment, works=works)
        return 0.0 if was_interrupted else pause

    def _store_carrier(self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow) -> AttachmentRow:
        lacks_carrier = not link.has_carrier
        if link.has_carrier is not None and attachment.lacks_carrier != lacks_carrier:
            attachment = replace(attachment, lacks_carrier=lacks_carrier)
            self._context.ledger.put_attachments([attachment])
            self._update_status(row)
        return attachment

    async def _follow_provider(
        self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow | None, *, works: bool
    ) -> float:
        wanted = await self._ask_provider(row, attachment, works=works)
        link.has_ended_role = wanted is AddressRole.PERMANENT and row.role is None
        if link.has_ended_role:
            return INTERVAL
        if wanted is AddressRole.PERMANENT:
            if link.is_muted is False and row.addresses and not row.addresses.shared:
                await self._store(row, None, shared=False)
                return 0.0
            wanted = AddressRole.ACTIVE  # It may still be muted.

        becomes_standby = wanted is AddressRole.STANDBY and row.role is not AddressRole.STANDBY
        gets_first_role = wanted is AddressRole.ACTIVE and row.role is None
        stays_active = wanted is AddressRole.ACTIVE and row.role is AddressRole.ACTIVE
        awaits_unmuting = row.addresses and (row.addresses.shared or link.is_muted)

        if becomes_standby:
            await self._mute(link, row, attachment, AddressRole.STANDBY)
            if attachment:
                role_steps.report_standby(self._context, row, attachment, was_active=True)
        elif gets_first_role:
            await self._store(row, AddressRole.ACTIVE, shared=False)
        elif attachment and works and awaits_unmuting:
            return await self._try_to_unmute(link, row, attachment, wanted)
        elif attachment and stays_active and link.is_muted is None:  # The previous run may have muted it.
            await self._context.links.unmute(attachment.netns, attachment.interface or row.interface)
            link.is_muted = False
        else:
            return INTERVAL
        return 0.0

    async def _try_to_unmute(
        self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow, wanted: AddressRole | None
    ) -> float:
        assert row.addresses is not None
        assert isinstance(row.target, Link)
        context, addresses = self._context, row.addresses.addresses
        interface = attachment.interface or row.interface

        # An active link gets here if its unmuting was interrupted, and is then as good as unconfirmed.
        was_active = row.role in (AddressRole.UNCONFIRMED, AddressRole.ACTIVE)
        probe_decides = was_active and wanted is None
        if wanted is not AddressRole.ACTIVE and not probe_decides:
            return INTERVAL

        if probe_decides or row.role is AddressRole.STANDBY:
            if answers := await context.links.probe_muted(attachment.netns, interface, addresses, row.target.identity):
                address, mac = next(iter(answers.items()))
                self._report_answer(link, row, attachment, address, mac)
                return RETRY
            if link.has_lost_carrier:
                return 0.0
            wanted_after_probe = await self._ask_provider(row, attachment, works=True)
            if wanted_after_probe not in (wanted, AddressRole.ACTIVE):
                return 0.0

        active = await self._store(row, AddressRole.ACTIVE, shared=True)
        link.is_muted = None
        await context.links.unmute(attachment.netns, interface)
        link.is_muted = False

        is_router = bool(context.record(row).allocation.parameters.forwarding)
        ips = attachment.attached.ips if attachment.attached else addresses
        await context.links.announce(attachment.netns, interface, ips, row.target.identity, router=is_router)
        active = await self._store(active, AddressRole.ACTIVE, shared=False)
        await self._update_link_plugins(active)

        link.problem = ""
        role_steps.report_active(context, row, attachment)
        return 0.0

    async def _ask_provider(
        self, row: AllocationRow, attachment: AttachmentRow | None, *, works: bool
    ) -> AddressRole | None:
        pods = ((consumer.name, consumer.uid) for consumer in row.reserved_for if consumer.resource == "pods")
        name, uid = (attachment.pod_name, attachment.pod_uid) if attachment else next(pods, ("", ""))
        return await self._context.hooks.addresses.choose_role(self._context.record(row), name, uid, works=works)

    async def _mute(
        self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow | None, role: AddressRole
    ) -> None:
        link.is_muted = None
        try:
            row = await self._store(row, role, shared=True)
        finally:  # A full disk must not keep a displaced link answering.
            if attachment:
                await self._apply_muting(link, row, attachment)
        await self._update_link_plugins(row)

    async def _update_link_plugins(self, row: AllocationRow) -> None:
        """Let the link plugins follow a new role, so that the periodic verification need not report a change."""
        with suppress(DragomanError):  # logged by the call, and repeated after that verification
            await link_steps.repair(self._context, row, await link_steps.verify(self._context, row))

    async def _apply_muting(self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow) -> None:
        await self._context.links.mute(attachment.netns, attachment.interface or row.interface)
        link.is_muted = True

    async def _store(self, row: AllocationRow, role: AddressRole | None, *, shared: bool) -> AllocationRow:
        row = role_steps.with_role(row, role, shared=shared)
        self._context.ledger.put_allocations([row])
        self._context.address_log.update(row.claim.uid)
        await self._context.ledger.flush()
        self._update_status(row)
        return row

    def _update_status(self, row: AllocationRow) -> None:
        self._workers.request([row.claim.uid])

    def _report_answer(
        self, link: _LinkState, row: AllocationRow, attachment: AttachmentRow, address: str, mac: str
    ) -> None:
        message = f"{row.title}: {row.interface} stays muted while {mac} answers for {address}"
        message += "; if that is a pod on a node that is cut off, shut that node down"
        if self._log_once(link, row, message):
            self._context.events.enqueue(Event.on_pod(attachment.sandbox, "AddressStillAnswered", message))

    def _log_once(self, link: _LinkState, row: AllocationRow, message: str, error: Exception | None = None) -> bool:
        if message == link.problem:
            return False
        link.problem = message
        bug = None if isinstance(error, DragomanError) else error
        logger.bind(claim=row.claim.label, device=row.key.device).opt(exception=bug).warning("{}", message)
        return True


def _may_get_role(row: AllocationRow) -> bool:
    """A provider may give a role to a link that has been running without one."""
    return row.addresses is not None and not row.addresses.shared and isinstance(row.target, Link)
