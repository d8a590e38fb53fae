"""Decides when each ARP packet of one parent may leave. It has no I/O and no clock; times are in seconds.

Switches with ARP inspection count the packets of a port, and shut it above a limit. So a packet counts for a second
from when it was sent, and others wait while the parent or their link is at its limit. With twelve pods that start::

    0.0 s    nine pods send three probes each, and the tenth sends its first
    0.3 s    the nine are attached, and their announcements wait
    1.0 s    the announcements leave, and then the eight remaining probes
"""

import enum
import math
from dataclasses import dataclass

PARENT_LIMIT = 28
LINK_LIMIT = 14
"""ARP inspection shuts a port above 15 by default."""
PERIODIC_LIMIT = 14
WINDOW_SECONDS = 1.03
"""A second, and a margin for delays on the way to the switch."""
_PERIODIC_HEADROOM, _PERIODIC_SECONDS = 4, 5.0
"""Periodic packets do not queue. Instead the others leave this many free, for this long after the last attempt."""
_LEAST_FOR_STARTS = 4
"""How many packets of a second go to waiting starts in any case, since answered probes can be repeated for ever."""


class Priority(enum.IntEnum):
    """Why a packet is sent, most urgent first."""

    TAKEOVER = enum.auto()
    """A takeover's first broadcasts and its announcement. They count but do not wait, because a service is down."""
    PERIODIC = enum.auto()
    """A standby's questions, and a holder's repeated announcements."""
    RUNNING = enum.auto()
    """All other packets of a running pod's link, and any link's first announcement."""
    ATTACH = enum.auto()
    """A probe for which the runtime waits."""
    PREPARE = enum.auto()
    """A probe before the pod has a sandbox."""


@dataclass(slots=True, eq=False)
class Packet:
    """A packet that waits, or that counts against the limits."""

    link: str
    priority: Priority
    since: float
    """When its probe began. Of equal priorities, the older probe goes first."""
    is_admitted: bool = False
    sent_at: float = math.inf
    """Infinite until it has left, so that a thread which gets no CPU in between cannot bunch the packets."""

    @property
    def is_start(self) -> bool:
        return self.priority >= Priority.ATTACH


class Schedule:
    """The waiting and the recent packets of one parent."""

    def __init__(self) -> None:
        self._waiting: list[Packet] = []
        self._counted: list[Packet] = []
        self._periodic_until = -math.inf

    def add(self, packet: Packet, now: float) -> None:
        """Queue a packet, and admit it if it may leave now."""
        self._waiting.append(packet)
        self.admit(now)

    def remove(self, packet: Packet) -> None:
        """Forget a packet that is not sent after all."""
        (self._counted if packet.is_admitted else self._waiting).remove(packet)

    def admit(self, now: float) -> bool:
        """Admit the waiting packets that may leave now, and return whether there were any."""
        self._expire(now)
        has_admitted = False
        while packet := self._next(now):
            self._waiting.remove(packet)
            self._counted.append(packet)
            packet.is_admitted = has_admitted = True
        return has_admitted

    def periodic_room(self, now: float) -> int:
        """Return how many periodic packets may leave now, and keep some room for further ones."""
        self._expire(now)
        self._periodic_until = now + _PERIODIC_SECONDS
        return max(min(PERIODIC_LIMIT - self._periodic_count(), PARENT_LIMIT - len(self._counted)), 0)

    def next_expiry(self) -> float:
        """Return when a packet stops counting next. That is infinite if none has left yet."""
        return min((packet.sent_at for packet in self._counted), default=math.inf) + WINDOW_SECONDS

    def is_idle(self, now: float) -> bool:
        """Return whether a new schedule would do the same."""
        self._expire(now)
        return not (self._waiting or self._counted) and now >= self._periodic_until

    def _expire(self, now: float) -> None:
        self._counted = [packet for packet in self._counted if now < packet.sent_at + WINDOW_SECONDS]

    def _next(self, now: float) -> Packet | None:
        are_starts_starved = sum(packet.is_start for packet in self._counted) < _LEAST_FOR_STARTS
        periodic = self._periodic_count()
        headroom = min(_PERIODIC_HEADROOM, PERIODIC_LIMIT - periodic) if now < self._periodic_until else 0

        def fits(packet: Packet) -> bool:
            if packet.priority is Priority.TAKEOVER:
                return True
            if packet.priority is Priority.PERIODIC:
                has_room = periodic < PERIODIC_LIMIT and len(self._counted) < PARENT_LIMIT
            else:
                has_room = len(self._counted) < PARENT_LIMIT - headroom
            return has_room and sum(other.link == packet.link for other in self._counted) < LINK_LIMIT

        def rank(packet: Packet) -> tuple[bool, Priority, float]:
            goes_first = packet.priority < Priority.RUNNING or (packet.is_start and are_starts_starved)
            return not goes_first, packet.priority, packet.since

        return min(filter(fits, self._waiting), key=rank, default=None)

    def _periodic_count(self) -> int:
        return sum(packet.priority is Priority.PERIODIC for packet in self._counted)
