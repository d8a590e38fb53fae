"""Counts each ARP packet that this process sends, for its parent, and lets its thread wait as ``_arp_schedule`` says.

A *parent* is the card or bond whose switch port a link's frames reach: below any VLAN or bridge, and a VF's PF.
"""

import contextlib
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache, cached_property

from dragoman_hookspecs import DeviceError, HostPaths, Netns
from dragoman_kit import netns
from dragoman_kit.hardware import pci
from dragoman_kit.host import host_links
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.pod._arp_schedule import Packet, Priority, Schedule
from dragoman_kit.pod._carrier import lower_on_host

_STACKED = frozenset({"macvlan", "macvtap", "ipvlan", "ipvtap", "vlan"})
_POLL_SECONDS = 0.1
"""How often a waiting thread checks whether it is to give up."""

_changed = threading.Condition()
_schedules: dict[str, Schedule] = {}


class BudgetExhausted(DeviceError):
    """A sender has given up waiting for its turn."""


def never() -> bool:
    """Return False, as the ``gives_up`` of a sender that waits for as long as it takes."""
    return False


def at_once() -> bool:
    """Return True, as the ``gives_up`` of a sender that does not wait."""
    return True


def after(seconds: float) -> Callable[[], bool]:
    """Return the ``gives_up`` of a sender that waits until so many seconds after it first had to."""
    first_wait = cache(time.monotonic)
    return lambda: time.monotonic() - first_wait() >= seconds


@dataclass(frozen=True, kw_only=True)
class Account:
    """Charges the packets of one probe or announcement to their link and its parent."""

    target: Netns
    link: LinkInfo
    identity: str
    """The link's key in the budget."""
    priority: Priority
    gives_up: Callable[[], bool] = never
    """Called while a packet waits, from its thread."""
    since: float = field(default_factory=time.monotonic)

    @cached_property
    def parent(self) -> str:
        """The parent's key in the budget. Raises ``OSError``."""
        return parent_of(self.target, self.link)

    @contextlib.contextmanager
    def packet(self, *, is_follow_up: bool = False) -> Iterator[None]:
        """Wait until one packet may leave, which the block then sends. Raises ``BudgetExhausted`` or ``OSError``.

        A *follow-up* checks an answer. It waits also in a takeover.
        """
        priority = max(self.priority, Priority.RUNNING) if is_follow_up else self.priority
        packet = Packet(self.identity, priority, self.since)
        parent = self.parent
        with _changed:
            self._wait(_schedule(parent), packet)
        try:
            yield
        finally:
            with _changed:
                packet.sent_at = time.monotonic()

    def _wait(self, schedule: Schedule, packet: Packet) -> None:
        schedule.add(packet, time.monotonic())
        _changed.notify_all()  # It may have admitted others too.
        while not packet.is_admitted:
            if self.gives_up():
                schedule.remove(packet)
                raise BudgetExhausted(
                    f"link {self.link.name} probes at the next attempt, because switches limit the rate of ARP"
                )
            _changed.wait(min(schedule.next_expiry() - time.monotonic(), _POLL_SECONDS))
            if schedule.admit(time.monotonic()):
                _changed.notify_all()


def periodic_room(parent: str) -> int:
    """Return how many questions and repeated announcements a parent may send now. Never blocks."""
    with _changed:
        return _schedule(parent).periodic_room(time.monotonic())


def _schedule(parent: str) -> Schedule:
    now = time.monotonic()
    for idle in [key for key, schedule in _schedules.items() if schedule.is_idle(now)]:
        del _schedules[idle]
    return _schedules.setdefault(parent, Schedule())


def parent_of(target: Netns, link: LinkInfo) -> str:
    """Return the key of a link's parent. The calling thread is in the host's namespace. Raises ``OSError``."""
    with Netlink() as host:
        below = lower_on_host(host, target, link)
        if link.kind == "veth":
            below = host.link_at(below.master) if below and below.master else None
        elif link.kind == "bridge" and target.cookie == netns.own().cookie:
            below = _below(host, link)
        elif link.kind not in _STACKED:
            below = None
        while below:
            link, below = below, _below(host, below)

    if link.parent_bus == "pci" and link.parent_device:
        with contextlib.suppress(OSError):
            return pci.read(HostPaths().sys, link.parent_device).physical_function or link.parent_device
    # Unlike its name and index, a card's MAC is the same on the host and in a pod.
    return link.permanent_mac or link.mac or link.name


def uplink_of(links: Iterable[LinkInfo], bridge: int) -> LinkInfo | None:
    """Return the port through which the bridge with this index reaches the wire, if it has any port."""
    # The ports of pods and guests are veth and tun links, and are younger than the uplink.
    ports = (link for link in links if link.master == bridge)
    return min(ports, key=lambda port: (port.kind in ("veth", "tun"), port.index), default=None)


def _below(host: Netlink, link: LinkInfo) -> LinkInfo | None:
    """Return the next link of the host on the way to the wire."""
    if link.kind == "bridge":
        return uplink_of(host_links(host), link.index)
    return host.link_at(link.lower) if link.kind in _STACKED and link.lower else None
