"""Paces the probes that run during a prepare, and keeps their results for the attach.

The runtime starts no other pod or container while it waits for the agent, whereas the kubelet prepares all pods at
once. So a link probes at the end of its prepare. Its attach probes only if that result is missing or old, as after a
restart, and therefore nothing here is stored.

Probes that overlap could flood a switch's port. So each parent has a budget of ARP packets, and a probe waits until
the budget has room for its requests and for the announcement at its attach. With one address for each pod::

    0.0 s    seven pods take 4 packets each, and probe
    0.3 s    they are attached, and announce their addresses
    1.1 s    the requests are a second old, so five more pods probe
    1.3 s    so are the announcements, and two more probe
"""

import asyncio
import math
from collections import defaultdict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from ipaddress import ip_interface
from typing import Final

from dragoman.aio.clock import Clock
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman_hookspecs import EarlyProbe

MAX_AGE: Final = 5.0
"""Seconds for which a result counts."""
PARENT_ARP_LIMIT: Final = 28
"""ARP packets in a second. Probes that run one after another, as in the runtime's call, send up to 53."""
_REQUESTS: Final = 3
"""The packets of a silent probe for one address."""
_WINDOW: Final = 1.0
_POLL: Final = 0.025


@dataclass(slots=True)
class _Charge:
    """Packets that count against a parent's budget."""

    packets: int
    until: float = math.inf


@dataclass(slots=True)
class _Budget:
    charges: list[_Charge] = field(default_factory=list)
    queue: asyncio.Lock = field(default_factory=asyncio.Lock)

    def left(self, now: float) -> int:
        return PARENT_ARP_LIMIT - sum(charge.packets for charge in self.charges if charge.until > now)

    def add(self, now: float, *charges: _Charge) -> None:
        self.charges = [*(charge for charge in self.charges if charge.until > now), *charges]


@dataclass(slots=True)
class _Probe:
    row: AllocationRow
    announcements: _Charge
    """It lasts as long as the result."""
    result: EarlyProbe | None = None


class EarlyProbes:
    """The early probes of all claims of the node."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._budgets: dict[str, _Budget] = defaultdict(_Budget)
        self._probes: dict[AllocationKey, _Probe] = {}

    async def run(
        self, row: AllocationRow, probe: Callable[[], Awaitable[EarlyProbe | None]], gives_up: Callable[[], bool]
    ) -> None:
        """Run a device's probe once its parent's budget allows, unless the caller ``gives_up`` before."""
        clock, budget = self._clock, self._budgets[_parent(row)]
        requests, announcements = _Charge(_REQUESTS * _weight(row)), _Charge(_weight(row))
        async with budget.queue:
            while budget.left(clock.monotonic()) < min(requests.packets + announcements.packets, PARENT_ARP_LIMIT):
                if gives_up():
                    return
                await clock.sleep(_POLL)
            budget.add(clock.monotonic(), requests, announcements)

        now = clock.monotonic()
        self._probes = {key: other for key, other in self._probes.items() if other.announcements.until > now}
        entry = self._probes[row.key] = _Probe(row, announcements)
        try:
            entry.result = await probe()
        finally:
            requests.until = clock.monotonic() + _WINDOW
            announcements.until = clock.monotonic() + (MAX_AGE if entry.result else 0)
        if entry.result is None:  # The link has sent nothing.
            requests.packets = 0

    def result(self, row: AllocationRow) -> EarlyProbe | None:
        """Return the result for a device's present addresses, unless it is too old."""
        entry = self._probes.get(row.key)
        if entry is None or entry.announcements.until <= self._clock.monotonic():
            return None
        return entry.result if _ips(entry.row) == _ips(row) else None

    def attached(self, row: AllocationRow, *, has_probed: bool) -> None:
        """Count the packets of an attach, and drop the results that the link's addresses have made wrong."""
        now, ips = self._clock.monotonic(), _ips(row)
        if own := self._probes.pop(row.key, None):
            own.announcements.until = now
        if ips and row.safeguards and row.safeguards.probe:
            packets = _weight(row) * (1 + _REQUESTS * has_probed)
            self._budgets[_parent(row)].add(now, _Charge(packets, now + _WINDOW))

        # Pools of different wires may well have the same range.
        is_static = bool(row.parameters.get("addresses"))
        for key, other in list(self._probes.items()):
            if ips & _ips(other.row) and (is_static or _wire(other.row) == _wire(row)):
                del self._probes[key]


def _ips(row: AllocationRow) -> set[str]:
    addresses = (*row.parameters.get("addresses", ()), *(row.addresses.addresses if row.addresses else ()))
    return {str(ip_interface(address).ip) for address in addresses}


def _weight(row: AllocationRow) -> int:
    """Return the number of IPv4 addresses. A link without any is paced like one with a single address."""
    return max(sum(":" not in ip for ip in _ips(row)), 1)


def _parent(row: AllocationRow) -> str:
    attributes = row.device.attributes
    return str(attributes.get("parentIfName") or attributes.get("pfName") or row.key.device)


def _wire(row: AllocationRow) -> tuple[str, object]:
    return _parent(row), row.parameters.get("vlan") or row.device.attributes.get("vlan")
