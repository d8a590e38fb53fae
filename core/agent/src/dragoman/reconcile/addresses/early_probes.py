"""Runs the probes of prepares, and keeps their results for the attach.

The runtime starts no other pod or container while it waits for the agent, whereas the kubelet prepares all pods at
once. So a link probes at the end of its prepare. Its attach probes only if that result is missing or old, as after a
restart, and therefore nothing here is stored.

Some links can probe only during the attach: one with a static or DHCP address, which another pod could take meanwhile;
one that replaces a taken address; one that is created in the pod, such as a bond; and one that cannot reach its wire
from the host as it is (see the kit's ``probe_early``).

A probe's thread waits in the kit until its parent's ARP budget lets each packet leave. So only a few probes of a parent
run at once, which leaves threads to the other parents, and finishes the first pods first.
"""

import asyncio
import contextlib
import math
import threading
from collections import defaultdict
from collections.abc import Awaitable, Callable
from ipaddress import ip_interface
from typing import Final, NamedTuple

from dragoman.aio.clock import Clock, finished
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman_hookspecs import EarlyProbe

MAX_AGE: Final = 5.0
"""Seconds for which a result counts."""
PROBES_PER_PARENT: Final = 9
"""As many as the budget of a second serves."""
_POLL: Final = 0.1
"""Seconds between two checks whether to give up. Each waiting prepare has this timer."""

type Probe = Callable[[Callable[[], bool]], Awaitable[EarlyProbe | None]]
"""Probes on a thread. Its argument tells that thread whether to give up waiting for the budget."""


class _Result(NamedTuple):
    row: AllocationRow
    outcome: EarlyProbe | None
    until: float


class EarlyProbes:
    """The early probes of all claims of the node."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._turns: dict[str, asyncio.Semaphore] = defaultdict(lambda: asyncio.Semaphore(PROBES_PER_PARENT))
        self._results: dict[AllocationKey, _Result] = {}

    async def run(self, row: AllocationRow, probe: Probe, gives_up: Callable[[], bool]) -> None:
        """Run a device's probe. It stops waiting for its turn once the caller ``gives_up``."""
        clock, has_started, has_given_up = self._clock, asyncio.Event(), threading.Event()

        async def probe_in_turn() -> None:
            sends_arp = any(":" not in ip for ip in _ips(row))
            async with self._turns[_parent(row)] if sends_arp else contextlib.nullcontext():
                has_started.set()
                await self._record(row, probe(has_given_up.is_set))

        task = asyncio.create_task(probe_in_turn())
        try:
            while not await finished(clock, _POLL, task):
                if gives_up():
                    if not has_started.is_set():
                        return
                    has_given_up.set()
            task.result()
        finally:
            has_given_up.set()
            task.cancel()

    async def _record(self, row: AllocationRow, probe: Awaitable[EarlyProbe | None]) -> None:
        now = self._clock.monotonic()
        self._results = {key: result for key, result in self._results.items() if result.until > now}
        # An attach that takes one of the addresses meanwhile removes this entry.
        self._results[row.key] = _Result(row, None, math.inf)
        try:
            outcome = await probe
        finally:
            is_valid = self._results.pop(row.key, None) is not None
        if is_valid:
            self._results[row.key] = _Result(row, outcome, self._clock.monotonic() + MAX_AGE)

    def result(self, row: AllocationRow) -> EarlyProbe | None:
        """Return the result for a device's present addresses, unless it is too old."""
        result = self._results.get(row.key)
        if result is None or result.until <= self._clock.monotonic():
            return None
        return result.outcome if _ips(result.row) == _ips(row) else None

    def attached(self, row: AllocationRow) -> None:
        """Drop a device's result, and those that its addresses have made wrong."""
        self._results.pop(row.key, None)
        ips = _ips(row)
        # Pools of different wires may well have the same range.
        is_static = bool(row.parameters.get("addresses"))
        for key, other in list(self._results.items()):
            if ips & _ips(other.row) and (is_static or wire_of(other.row) == wire_of(row)):
                del self._results[key]


def _ips(row: AllocationRow) -> set[str]:
    addresses = (*row.parameters.get("addresses", ()), *(row.addresses.addresses if row.addresses else ()))
    return {str(ip_interface(address).ip) for address in addresses}


def _parent(row: AllocationRow) -> str:
    attributes = row.device.attributes
    return str(attributes.get("parentIfName") or attributes.get("pfName") or row.key.device)


def wire_of(row: AllocationRow) -> tuple[str, object]:
    """Return a device's parent and VLAN."""
    return _parent(row), row.parameters.get("vlan") or row.device.attributes.get("vlan")
