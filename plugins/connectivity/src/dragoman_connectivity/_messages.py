"""The JSON messages between ``dragoman connectivity`` and the probes that it runs in pods.

An ``Order`` is an annotation of the pod, which the probe reads from a downward API volume. A ``Reply`` is the last line
of its log. So a probe needs no API token, and nothing depends on the network under test. The two sides may be of
different releases: only add fields, with defaults.
"""

from typing import Final

import msgspec

PORT: Final = 7471
"""Where a probe answers UDP and TCP, on the link under test only."""
ICMP, UDP, TCP = "ICMP", "UDP", "TCP"
LOOKUPS_PER_SECOND: Final = 20
"""The rate at which a probe asks for the MACs of the addresses in ``Order.look_up``."""


class _Message(msgspec.Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    pass


class Route(_Message, frozen=True, kw_only=True):
    """A route over the link, of any table. ``mtu`` is 0 unless the route has its own."""

    destination: str
    gateway: str = ""
    mtu: int = 0


class Link(_Message, frozen=True, kw_only=True):
    """The pod's link on the network under test."""

    name: str
    kind: str = ""
    mac: str = ""
    mtu: int
    carrier: bool = True
    addresses: tuple[str, ...] = ()
    """One address of each IP family, with its prefix length."""
    routes: tuple[Route, ...] = ()
    asks_by_broadcast: bool = False
    """The agent has set the link up so that ``Result.resolves`` can be measured."""


class Target(_Message, frozen=True, kw_only=True):
    """An address that a probe is to test."""

    address: str
    mtu: int
    """The largest packet to try, in bytes."""
    via: str = ""
    """The router, if there is one on the way."""
    protocols: tuple[str, ...] = (ICMP, UDP, TCP)
    packets: int = 0
    """How many packets to count, to measure loss."""


class Count(_Message, frozen=True, kw_only=True):
    """The packets of one measurement of loss."""

    sent: int
    received: int | None = None
    """How many the target received; None for pings."""
    answered: int
    """How many answers came back."""

    @property
    def lost(self) -> int:
        """How many were lost on the way there or back."""
        return self.sent - self.answered

    @property
    def loss(self) -> float:
        """The share that was lost."""
        return self.lost / self.sent


class Result(_Message, frozen=True, kw_only=True):
    """What a target answered. A protocol that the pod may not use is neither in ``passed`` nor in ``failed``."""

    passed: tuple[str, ...] = ()
    failed: tuple[str, ...] = ()
    neighbour: bool | None = None
    """Whether the next hop answered ARP or neighbour discovery; None if the kernel did not ask."""
    resolves: bool | None = None
    """Whether it answered a request that this pod broadcast; None if that was not measured."""
    largest: int | None = None
    """The largest IP packet that was answered, in bytes; None if that is not known."""
    count: Count | None = None
    slow_count: Count | None = None
    """A second count at a low rate, if a gateway left pings unanswered."""
    round_trip_ms: float | None = None
    macs: tuple[str, ...] = ()
    """All MACs that the next hop has had in the neighbour table."""


class Order(_Message, frozen=True, kw_only=True):
    """What a probe is to do in one round."""

    round: int = 0
    interface: str = ""
    """The link on which to answer and to test."""
    targets: tuple[Target, ...] = ()
    seconds: float = 12.0
    """How long to try each target.

    The default is long enough for the kernel to wait 5 s before it checks a neighbour whose MAC it has only overheard,
    to spend 3 s on that check, and then to ask again by broadcast.
    """
    look_up: tuple[str, ...] = ()
    """Addresses whose MACs to ask for, before the targets are tried."""
    linger: float = 0
    """How many seconds to wait for those MACs."""


class Reply(_Message, frozen=True, kw_only=True):
    """A probe's answer to an order. Round 0 only says that the probe runs."""

    round: int
    link: Link | None = None
    results: tuple[Result, ...] = ()
    """In the order of the targets."""
    macs: dict[str, tuple[str, ...]] = msgspec.field(default_factory=dict)
    """The MACs of those addresses of ``look_up`` for which the kernel has asked."""
    paused_seconds: float = 0
    """For how long the probe's process has been paused, as a running total."""
    carrier_losses: int | None = None
    """How often the link has lost its carrier, as a running total."""
