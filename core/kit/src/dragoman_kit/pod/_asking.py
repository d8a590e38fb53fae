"""Sends the periodic packets of links with a role: a standby's questions, and a holder's repeated announcements.

A question for an IPv4 address is an ARP probe, which changes no cache. For IPv6 it is a solicitation from the
link-local address, because a probe would be answered to all nodes. Nothing here waits for the ARP budget.
"""

import contextlib
import errno
import ipaddress
import select
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, step
from dragoman_kit.pod import _arp_budget, _conflicts, _muting, _neighbours, _takeover
from dragoman_kit.pod._arp_budget import periodic_room
from dragoman_kit.pod._arp_schedule import Priority
from dragoman_kit.pod._neighbours import Answer, Resolver
from dragoman_kit.pod._own_macs import on_this_node

__all__ = [
    "Announcement",
    "Answer",
    "Asker",
    "AttachedLink",
    "Exchange",
    "on_this_node",
    "parent_of",
    "periodic_room",
    "repeat_announcements",
]

_IDLE_SECONDS = 1.5
"""How long a link's sockets stay open after its last question. Opening and closing costs more than asking."""


class AttachedLink(NamedTuple):
    """A link in a pod."""

    netns: Netns
    interface: str
    identity: str


class Announcement(NamedTuple):
    """What a holder announces."""

    addresses: tuple[str, ...]
    is_router: bool


class Exchange(NamedTuple):
    """The result of ``Asker.ask``. A question that the budget has refused is neither ``sent`` nor ``failed``."""

    sent: set[AttachedLink]
    failed: set[AttachedLink]
    answers: dict[AttachedLink, set[Answer]]


@dataclass(slots=True)
class _Sender:
    """The open sockets of one link."""

    resolver: Resolver
    link_local: bytes
    closing: contextlib.ExitStack
    asked_at: float = field(default_factory=time.monotonic)


class Asker:
    """Asks from muted links. It is for one thread, in the host's namespace.

    A socket keeps its pod's namespace alive. So each ``ask`` closes those of pods that are gone, and the caller repeats
    it several times a second until ``close``.
    """

    def __init__(self) -> None:
        self._senders: dict[AttachedLink, _Sender] = {}

    def ask(self, questions: Mapping[AttachedLink, tuple[str, str | None]], seconds: float) -> Exchange:
        """Ask for an address on each link, at a MAC or by broadcast, and wait at most ``seconds`` for the answers."""
        idle_since = time.monotonic() - _IDLE_SECONDS
        for link, sender in list(self._senders.items()):
            if not netns.same(link.netns) or (link not in questions and sender.asked_at < idle_since):
                self._close(link)

        exchange = Exchange(set(), set(), {})
        self._read(list(self._senders), exchange)
        for link, (address, mac) in questions.items():
            try:
                self._send(link, address, mac)
            except _arp_budget.BudgetExhausted:
                continue
            except OSError, DeviceError:
                exchange.failed.add(link)
                self._close(link)
            else:
                exchange.sent.add(link)

        self._await({link: questions[link][0] for link in exchange.sent}, seconds, exchange)
        return exchange

    def close(self) -> None:
        """Close all sockets. A later ``ask`` opens them again."""
        for link in list(self._senders):
            self._close(link)

    def _send(self, link: AttachedLink, address: str, mac: str | None) -> None:
        if link not in self._senders:
            self._senders[link] = _open(link)
        sender, ip = self._senders[link], ipaddress.ip_address(address)
        sender.asked_at = time.monotonic()
        if not sender.resolver.request(ip, source=sender.link_local if ip.version == 6 else None, to=mac):
            raise OSError(errno.ENOBUFS, "the link has dropped the question")

    def _await(self, asked: Mapping[AttachedLink, str], seconds: float, exchange: Exchange) -> None:
        """Read answers until each link has one for its address, or the time is over."""
        deadline, waiting = time.monotonic() + seconds, dict(asked)
        while waiting:
            poll = select.poll()
            for link in waiting:
                for descriptor in self._senders[link].resolver.descriptors():
                    poll.register(descriptor, select.POLLIN)
            left = deadline - time.monotonic()
            poll.poll(max(left, 0) * 1000)

            for link, answers in self._read(waiting, exchange).items():
                if link not in self._senders or any(answer.address == waiting[link] for answer in answers):
                    del waiting[link]
            if left <= 0:
                return

    def _read(self, links: Iterable[AttachedLink], exchange: Exchange) -> dict[AttachedLink, set[Answer]]:
        """Add the answers that have arrived to the exchange, and return them."""
        arrived: dict[AttachedLink, set[Answer]] = {}
        for link in links:
            try:
                arrived[link] = self._senders[link].resolver.listen(0)
            except OSError:  # The link is down, or has left the pod.
                arrived[link] = set()
                self._close(link)
            exchange.answers.setdefault(link, set()).update(arrived[link])
        return arrived

    def _close(self, link: AttachedLink) -> None:
        if sender := self._senders.pop(link, None):
            sender.closing.close()


def parent_of(link: AttachedLink) -> str:
    """Return the key of a link's parent in the ARP budget. Raises ``DeviceError``."""
    with step(f"find the parent of link {link.interface}"):
        return _arp_budget.parent_of(link.netns, _takeover.read_link(link.netns, link.interface))


def repeat_announcements(announcements: Mapping[AttachedLink, Announcement]) -> None:
    """Announce the addresses of each link once, as far as it can and the budget allows."""
    for link, (addresses, is_router) in announcements.items():
        with contextlib.suppress(OSError, DeviceError):  # The next repetition serves.
            info = _takeover.read_link(link.netns, link.interface)
            if info.carrier and _neighbours.is_ethernet(info):
                _neighbours.send_announcements(_account(link, info), addresses, router=is_router)


def _account(link: AttachedLink, info: LinkInfo) -> _arp_budget.Account:
    return _arp_budget.Account(
        target=link.netns, link=info, identity=link.identity, priority=Priority.PERIODIC, gives_up=_arp_budget.at_once
    )


def _open(link: AttachedLink) -> _Sender:
    info = _takeover.read_link(link.netns, link.interface)
    if not (info.carrier and _conflicts.can_probe(info)):
        raise DeviceError(f"link {link.interface} cannot ask its neighbours")

    host_link = _takeover.probing_host_link(link.netns, info)
    target, sender = (netns.own(), host_link) if host_link else (link.netns, info)
    mark = 0 if host_link else _muting.PROBE_MARK
    closing = contextlib.ExitStack()
    resolving = _neighbours.resolver(target, sender, (4, 6), _account(link, info), mark=mark, only_replies=True)
    return _Sender(closing.enter_context(resolving), _link_local(sender), closing)


def _link_local(link: LinkInfo) -> bytes:
    """Return the packed link-local address that belongs to a link's MAC (RFC 4291, appendix A)."""
    mac = bytes.fromhex((link.mac or "").replace(":", ""))
    return b"\xfe\x80" + bytes(6) + bytes([mac[0] ^ 2]) + mac[1:3] + b"\xff\xfe" + mac[3:]
