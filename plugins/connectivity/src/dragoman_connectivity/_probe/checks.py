"""A probe's measurements of one target, which is another probe or a gateway.

A *probe* is the test pod on a node. It checks the neighbour entry and each protocol, and then the round-trip time, the
largest packet and the loss. A check gives up after a number of tries and not after a time, so a pause of this process
does not make it fail. Only probes answer UDP, so a target without that protocol is a gateway.
"""

import asyncio
import contextlib
import statistics
from collections.abc import Mapping
from typing import Final

from msgspec.structs import replace

from dragoman_connectivity._messages import ICMP, PORT, TCP, UDP, Count, Link, Result, Target
from dragoman_connectivity._probe import neighbours
from dragoman_connectivity._probe.echo import SMALL, WRAP, Client
from dragoman_connectivity._probe.sockets import MAX_PACKET, open_socket, overflows
from dragoman_kit.netlink import Netlink

_TRIES: Final = 120
"""How often a protocol is tried within an order's time."""
_CONTROLS: Final = 24
"""A size counts as blocked once this many small packets, each sent right after one of that size, were answered while
no packet of that size was.

Random loss does that at most once in 2**24 times.
"""
_PEER_INTERVAL, _GATEWAY_INTERVAL = 0.01, 0.1
"""The seconds between tries."""
_BATCH, _BATCH_SECONDS = 25, 0.02
"""Loss is counted in batches of this many UDP packets, with this pause after each."""
_SLOW_PINGS, _SLOW_SECONDS = 40, 8
"""If a gateway loses pings, this many are sent again over this time, to tell loss from a rate limit."""
_TIMED_PACKETS: Final = 5
_OPEN_CONNECTS: Final = 10
"""How many of the latest attempts to connect stay open."""


async def check(netlink: Netlink, link: Link, target: Target, seconds: float) -> Result:
    """Measure a target. What does not answer is tried for ``seconds``."""
    with contextlib.ExitStack() as stack:
        clients = {}
        for protocol in target.protocols:
            if protocol != TCP:
                with contextlib.suppress(PermissionError):
                    clients[protocol] = stack.enter_context(Client(link, target.address, protocol))

        result = await _reach(netlink, link, target, clients, seconds)
        answering = [clients[protocol] for protocol in (UDP, ICMP) if protocol in result.passed]
        if not answering:
            return result

        # Measure with UDP if it passes. For the round-trip time, prefer ICMP: the peer's kernel answers that, so the
        # peer's probe adds no delay.
        client, timed = answering[0], answering[-1]
        interval = _PEER_INTERVAL if UDP in target.protocols else _GATEWAY_INTERVAL
        result = replace(result, round_trip_ms=await _round_trip_ms(timed, interval))
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds * 1.5):
                result = replace(result, largest=await _largest(client, min(target.mtu, MAX_PACKET), interval))

        # Count the loss: with UDP if it passes, and otherwise with pings over one second.
        if not target.packets:
            return result
        if UDP in result.passed:
            return replace(result, count=await _count_echoes(client, target.packets, seconds))
        count = await _count_pings(client, target.packets, seconds=1)
        if count.lost and UDP not in target.protocols:
            result = replace(result, slow_count=await _count_pings(client, _SLOW_PINGS, _SLOW_SECONDS))
        return replace(result, count=count)


async def _reach(netlink: Netlink, link: Link, target: Target, clients: Mapping[str, Client], seconds: float) -> Result:
    """Try all protocols at once, and meanwhile watch whether the next hop answers ARP or neighbour discovery."""
    interval = seconds / _TRIES
    tests = {protocol: client.exchange(interval, _TRIES) for protocol, client in clients.items()}
    if TCP in target.protocols:
        tests[TCP] = _connects(link, target, interval)

    running = asyncio.gather(*tests.values())
    neighbour_states = set()
    while not running.done():
        await asyncio.wait([running], timeout=5 * interval)
        neighbour_states.add(neighbours.has_answered(netlink, link, target.via or target.address))

    passed = tuple(protocol for protocol, answer in zip(tests, running.result(), strict=True) if answer)
    neighbour_states.discard(None)  # the kernel was not asking then
    answered = any(neighbour_states) if neighbour_states else None
    # Only a pod that always asks by broadcast can tell from an answer that its broadcasts arrive.
    resolves = answered if link.asks_by_broadcast else None
    if passed and resolves is False:
        resolves = await _resolves_later(netlink, link, target, interval)
    return Result(
        passed=passed,
        failed=tuple(protocol for protocol in tests if protocol not in passed),
        neighbour=True if passed else answered,
        resolves=resolves,
    )


async def _resolves_later(netlink: Netlink, link: Link, target: Target, interval: float) -> bool:
    """Wait for a neighbour that passes packets to answer a broadcast. The kernel repeats that by itself."""
    for _ in range(_TRIES):
        await asyncio.sleep(interval)
        if neighbours.has_answered(netlink, link, target.via or target.address):
            return True
    return False


async def _connects(link: Link, target: Target, interval: float) -> bool:
    """Return whether TCP connects. Each try connects anew: the kernel repeats a SYN too rarely for a lossy path."""
    # Let the other protocols go first, so that the kernel asks for the neighbour. Otherwise a connection could mark the
    # neighbour as confirmed although it has answered no request.
    await asyncio.sleep(interval)

    with contextlib.ExitStack() as stack:
        pending = []
        for _ in range(_TRIES):
            pending.append(stack.enter_context(open_socket(link, target.address, TCP)))
            pending[-1].connect_ex((target.address, PORT))
            await asyncio.sleep(interval)
            for client in pending:
                with contextlib.suppress(OSError):  # It raises until the socket is connected.
                    return bool(client.getpeername())
            if len(pending) > _OPEN_CONNECTS:
                pending.pop(0).close()
    return False


async def _round_trip_ms(client: Client, interval: float) -> float:
    """Return the median round-trip time, without the first packets if possible: they waited for ARP."""
    before = len(client.round_trips)
    for _ in range(_TIMED_PACKETS):
        await client.exchange(interval, tries=5)
    times = list(client.round_trips.values())
    samples = times[before:] or [min(times)]
    return round(1000 * statistics.median(samples), 3)


async def _largest(client: Client, mtu: int, interval: float) -> int:
    """Return the size of the largest packet that comes back, by a binary search that starts at the MTU."""
    # ``client.largest`` is the lower bound: the client raises it by itself whenever a larger packet is answered.
    size, too_large = mtu, mtu + 1
    while too_large - client.largest > 1:
        # How many small packets came back although the large one before them did not.
        overtaken = 0
        while client.largest < size and overtaken < _CONTROLS:
            if await client.exchange(interval, _TRIES, behind=size):
                overtaken += 1
        if client.largest < size:
            too_large = size
        size = (client.largest + too_large) // 2
    return client.largest


async def _count_echoes(client: Client, packets: int, seconds: float) -> Count:
    """Measure loss with UDP, in batches. A batch does not count if a probe was too slow to empty its socket."""

    async def synchronise() -> tuple[int, tuple[int, int]]:
        """Return the peer's count of packets, and the overflows of its socket and of ours, once it has answered."""
        while not await client.exchange(_PEER_INTERVAL, _TRIES):
            pass
        return client.latest.received, (client.latest.overflows, overflows(client.socket))

    # Each batch has two packets of the largest size, because a bad cable loses large frames first.
    sizes = [client.largest] * 2 + [SMALL] * (_BATCH - 2)
    sent: list[int] = []
    received = 0
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            total, dropped = await synchronise()
            while len(sent) < packets:
                total_before, dropped_before = total, dropped
                batch = [client.send(size, is_counted=True) for size in sizes]
                await asyncio.sleep(_BATCH_SECONDS)
                total, dropped = await synchronise()
                if dropped == dropped_before:
                    sent += batch
                    received += (total - total_before) % WRAP

    answered = len(client.round_trips.keys() & sent)
    # A network may duplicate or reorder packets, so keep the peer's count between what was answered and what was sent.
    received = min(max(received, answered), len(sent))
    return Count(sent=len(sent), received=received, answered=answered)


async def _count_pings(client: Client, packets: int, seconds: float) -> Count:
    sent = []
    for _ in range(packets):
        sent.append(client.send(is_counted=True))
        await asyncio.sleep(seconds / packets)
    # Answers come in order, so the answer to one more ping shows that the earlier ones have had their time.
    await client.exchange(_GATEWAY_INTERVAL, tries=10)
    return Count(sent=packets, answered=len(client.round_trips.keys() & sent))
