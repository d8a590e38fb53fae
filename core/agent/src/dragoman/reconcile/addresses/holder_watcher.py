"""Runs the rounds in which standbys ask their holders, and holders that took over announce (see ``holder_rounds``).

One task serves all links, and sleeps on a node without any. Nothing is stored: after a restart, a holder must answer
again before its silence counts.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_interface
from typing import Final

from loguru import logger

from dragoman.model.allocations.records import AllocationRow
from dragoman.reconcile.addresses.early_probes import wire_of
from dragoman.reconcile.addresses.holder_rounds import ROUND_SECONDS, Announcer, Replies, Rounds
from dragoman.reconcile.addresses.holder_watch import HOLDER_SECONDS, Question, Standby
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.row_cache import RowCache
from dragoman_hookspecs import AddressHolder, AddressLease, AddressRole, DeviceError, Link
from dragoman_kit import pod
from dragoman_kit.claims import HolderReport
from dragoman_kit.pod._asking import Announcement, AttachedLink

_WITNESS_SECONDS: Final = 0.2
"""Routers answer ARP in software, and with a low priority."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _RoleLink:
    """An attached link with a role. Addresses have no prefix length, and IPv4 comes first."""

    row: AllocationRow
    lease_id: str
    link: AttachedLink
    addresses: tuple[str, ...]
    gateways: tuple[str, ...]
    has_assigned_mac: bool
    announcement: Announcement | None
    """None while it is muted."""

    def as_standby(self, holder: AddressHolder, parent: str) -> Standby:
        return Standby(
            holder=holder,
            address=self.addresses[0],
            gateways=self.gateways,
            learns_mac=not self.has_assigned_mac,
            parent=parent,
            wire=wire_of(self.row),
        )


class HolderWatcher:
    """Connects the rounds to the providers' holders, to the wire and to the claims' status."""

    def __init__(self, context: EngineContext, report_changed: Callable[[str, bool], None]) -> None:
        """``report_changed`` gets a claim's UID, and whether its holder has fallen silent."""
        self._context = context
        self._report_changed = report_changed
        self._role_links = RowCache(context.ledger, self._role_link)
        self._rounds: Rounds[AttachedLink] = Rounds()
        self._links: dict[AttachedLink, _RoleLink] = {}
        """Those that ask or announce."""
        self._parents: dict[AttachedLink, str] = {}

    async def run(self) -> None:
        """Run rounds while a provider reports a holder, until cancelled."""
        context, providers = self._context, self._context.hooks.addresses
        try:
            while True:
                next_round_at = context.clock.monotonic() + ROUND_SECONDS
                had_links = bool(self._links)
                await self._find_links(providers.holders)
                if self._links:
                    await self._run_round()
                elif had_links:
                    await context.links.asker.close_sockets()
                self._publish(self._rounds.reports())

                if self._links or providers.holders:
                    await context.clock.sleep(next_round_at - context.clock.monotonic())
                else:
                    await providers.holders_changed.wait(context.clock)
        finally:
            if self._links:
                await context.links.asker.close_sockets()

    def _role_link(self, row: AllocationRow) -> _RoleLink | None:
        attachment = self._context.ledger.attached(row.key) if row.role else None
        if not (attachment and attachment.attached and row.addresses and isinstance(row.target, Link)):
            return None

        allocation = self._context.record(row).allocation
        addresses, announcement = _ipv4_first(row.addresses.addresses), None
        if row.role is AddressRole.ACTIVE and not row.addresses.shared:
            announced = pod.announced_addresses(allocation.parameters, addresses)
            announcement = Announcement(tuple(announced), pod.announces_as_router(allocation.parameters))
        return _RoleLink(
            row=row,
            lease_id=AddressLease.of(allocation).id,
            link=AttachedLink(attachment.netns, attachment.interface or row.interface, row.target.identity),
            addresses=addresses,
            # A router pod cannot be the witness of its own address.
            gateways=tuple(gateway for gateway in _ipv4_first(row.addresses.gateways) if gateway not in addresses),
            has_assigned_mac=attachment.attached.mac == (row.addresses.mac or "").lower(),
            announcement=announcement,
        )

    async def _find_links(self, holders: Mapping[str, AddressHolder]) -> None:
        """Pass the links that are to ask or to announce to the rounds."""
        links, parents, standbys, announcers = {}, {}, {}, {}
        for each in self._role_links.values() if holders else ():
            holder = holders.get(each.lease_id)
            if holder is None or not each.addresses:
                continue
            # A holder on this node would answer also behind a dead switch.
            asks = each.row.role is AddressRole.STANDBY and holder.node != self._context.pool
            announcement = each.announcement if holder.took_over else None
            if not (asks or announcement):
                continue

            try:
                parent = self._parents.get(each.link) or await self._context.links.asker.parent_of(each.link)
            except DeviceError:  # It has just left its pod.
                continue
            links[each.link], parents[each.link] = each, parent
            if announcement:
                announcers[each.link] = Announcer(parent, sum(":" not in ip for ip in announcement.addresses))
            else:
                standbys[each.link] = each.as_standby(holder, parent)

        self._links, self._parents = links, parents
        self._rounds.update(self._context.clock.monotonic(), standbys, announcers)

    async def _run_round(self) -> None:
        clock, asker = self._context.clock, self._context.links.asker
        plan = self._rounds.plan(clock.monotonic(), asker.room)

        # Also without questions, to read late answers and to close the sockets of pods that are gone.
        sent, failed, answers = await asker.ask(plan.questions, HOLDER_SECONDS)
        replies = Replies(sent=sent, failed=failed, answers=answers)
        for_witnesses = self._rounds.holders_asked(clock.monotonic(), replies)
        replies = await self._ask_witnesses(for_witnesses) if for_witnesses else Replies()
        self._rounds.witnesses_asked(for_witnesses, replies)

        due = {link: each for link in plan.announcements if (each := self._links[link].announcement)}
        if due:
            await asker.announce(due)

    async def _ask_witnesses(self, questions: Mapping[AttachedLink, Question]) -> Replies[AttachedLink]:
        """Return the replies without those of a gateway on this node, which answers also when the node is cut off."""
        context = self._context
        sent, failed, answers = await context.links.asker.ask(questions, _WITNESS_SECONDS)

        gateways = {question.address for question in questions.values()}
        macs = {answer.mac for heard in answers.values() for answer in heard if answer.address in gateways}
        attachments = (context.ledger.attached(row.key) for row in context.ledger.allocations())
        of_pods = {each.attached.mac for each in attachments if each and each.attached}
        elsewhere: set[str] = set()
        if macs:
            with suppress(DeviceError):
                elsewhere = macs - of_pods - await context.links.asker.on_this_node(macs)

        valid = {
            link: [answer for answer in heard if answer.address not in gateways or answer.mac in elsewhere]
            for link, heard in answers.items()
        }
        return Replies(sent=sent, failed=failed, answers=valid)

    def _publish(self, by_link: Mapping[AttachedLink, HolderReport]) -> None:
        """Have the status of each claim written whose report has changed."""
        published = self._context.holder_reports
        reports = {self._links[link].row.key: report for link, report in by_link.items()}
        changed = [key for key in {*published, *reports} if published.get(key) != reports.get(key)]
        published.clear()
        published.update(reports)

        for key in changed:
            if row := self._context.ledger.allocation(key):
                is_silent = key in reports and not reports[key].answers
                if is_silent:
                    log = logger.bind(claim=row.claim.label, device=key.device)
                    log.warning("the holder of this standby's addresses is silent, while the gateway answers")
                self._report_changed(row.claim.uid, is_silent)


def _ipv4_first(addresses: tuple[str, ...]) -> tuple[str, ...]:
    ips = sorted((ip_interface(address).ip for address in addresses), key=lambda ip: ip.version)
    return tuple(map(str, ips))
