"""Remembers each link's probes for a few seconds, so that probes in quick succession stay below ``ARP_LIMIT``.

A pod whose address is taken tries the next one at once, in a new attach. So this state outlives an attach.
"""

import threading
import time
from dataclasses import dataclass, field
from ipaddress import IPv4Network, IPv6Network
from typing import NamedTuple

from dragoman_kit.pod._neighbours import Answer

ARP_LIMIT = 14
"""How many ARP packets a link may send in a second. Switches with ARP inspection shut a port above 15."""
_WINDOW_SECONDS = 1.1
"""A second, and a margin for delays on the way to the switch."""
_KEEP_SECONDS = 5.0
"""Short, because lost answers can make a proxy look like a machine."""


class Sample(NamedTuple):
    """Some addresses of a subnet, and who has answered for them."""

    addresses: list[str]
    answers: set[Answer]


@dataclass(slots=True)
class ProbeHistory:
    """The recent probes of one link. Only one thread probes on a link at a time."""

    samples: dict[IPv4Network | IPv6Network, Sample] = field(default_factory=dict)
    began_at: float = field(default_factory=time.monotonic)
    _sent_at: list[float] = field(default_factory=list)

    def record_arp(self) -> None:
        """Count a packet."""
        self._sent_at.append(time.monotonic())

    def forget_old_samples(self) -> None:
        """Drop the samples once they are old. ``of`` does that only for a link that has paused its probes."""
        if time.monotonic() - self.began_at > _KEEP_SECONDS:
            self.samples.clear()
            self.began_at = time.monotonic()

    def arp_left(self) -> int:
        """Return how many ARP packets the link may send now."""
        since = time.monotonic() - _WINDOW_SECONDS
        return ARP_LIMIT - sum(sent_at > since for sent_at in self._sent_at)

    def delay_for(self, packets: int) -> float:
        """Return the seconds that the link must wait before it sends so many ARP packets."""
        return 0.0 if self.arp_left() >= min(packets, ARP_LIMIT) else _WINDOW_SECONDS


_lock = threading.Lock()
_histories: dict[str, ProbeHistory] = {}


def of(identity: str) -> ProbeHistory:
    """Return the history of the link with this identity."""
    with _lock:
        since = time.monotonic() - _KEEP_SECONDS
        for key, history in list(_histories.items()):
            if history.began_at < since and history.arp_left() == ARP_LIMIT:
                del _histories[key]
        return _histories.setdefault(identity, ProbeHistory())
