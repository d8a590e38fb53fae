"""When a DHCP message is sent again, and which ``secs`` it has (RFC 2131, sections 2 and 4.1).

All pods of a node share one switch port, which DHCP snooping shuts down if it carries too many requests. So a client
without a lease backs off. The RFC's delays go from 4 to 64 s. Ours are shorter, because a pod waits for its address,
and a port with spanning tree drops everything for half a minute.

Times are those of ``time.monotonic``.
"""

import random
from dataclasses import dataclass

_FIRST_DELAY, _MAX_DELAY = 1.0, 8.0
_JITTER_SHARE, _MAX_JITTER = 0.25, 1.0
_MAX_SECS = 0xFFFF


@dataclass(slots=True)
class Backoff:
    """Delays of about 1, 2, 4 and then 8 s. The first message is due at once."""

    due_at: float = 0.0
    delay: float = _FIRST_DELAY

    def record_send(self, now: float) -> None:
        """Set ``due_at`` to the time of the next message."""
        jitter = min(self.delay * _JITTER_SHARE, _MAX_JITTER)
        self.due_at = now + self.delay + random.uniform(-jitter, jitter)  # noqa: S311 - not a secret
        self.delay = min(self.delay * 2, _MAX_DELAY)


@dataclass(slots=True)
class EverySecond:
    """The delay within one short attempt to renew. The pauses between attempts keep the rate low."""

    due_at: float = 0.0

    def record_send(self, now: float) -> None:
        """Set ``due_at`` to the time of the next message."""
        self.due_at = now + _FIRST_DELAY


def secs(began: float, now: float) -> int:
    """Return the header field ``secs``. A standby server takes over when it sees clients that have waited long."""
    return min(max(int(now - began), 0), _MAX_SECS)
