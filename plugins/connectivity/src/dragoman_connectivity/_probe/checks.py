"""Tests one target: its neighbour entry, each protocol, and the largest packet."""

from __future__ import annotations

import asyncio
import contextlib
import math
import socket
from collections.abc import Collection
from typing import Final

from dragoman_connectivity._messages import ICMP, PORT, TCP, UDP, Link, Result, Target
from dragoman_connectivity._probe import links
from dragoman_connectivity._probe.sockets import MAX_PACKET, open_socket
from dragoman_kit.netlink import Netlink

_SMALL: Final = 68
"""The smallest MTU of IPv4."""
_TRIES: Final = 24
"""How often a packet is sent within an order's time."""
_SIZES_AT_ONCE: Final = 12
_UDP_HEADER: Final = 8
_ECHO_REQUEST: Final = {socket.AF_INET: b"\x08", socket.AF_INET6: b"\x80"}
_IP_HEADER: Final = {socket.AF_INET: 20, socket.AF_INET6: 40}


async def check(netlink: Netlink, link: Link, target: Target, seconds: float) -> Result:
    """Test a target. What does not answer is tried for ``seconds``."""
    tests = asyncio.gather(*(_answers(link, target, each, seconds) for each in target.protocols))
    seen = set()
    while True:
        await asyncio.wait([tests], timeout=seconds / _TRIES)
        seen.add(links.has_answered(netlink, link, target.via or target.address))
        if tests.done():
            break
    answers = dict(zip(target.protocols, tests.result(), strict=True))
    datagram = next((each for each in (UDP, ICMP) if answers.get(each)), None)
    return Result(
        passed=tuple(each for each, answer in answers.items() if answer),
        failed=tuple(each for each, answer in answers.items() if answer is False),
        neighbour=True if True in seen or any(answers.values()) else False if False in seen else None,
        largest=await _largest(link, target, datagram, seconds) if datagram else None,
    )


async def _answers(link: Link, target: Target, protocol: str, seconds: float) -> bool | None:
    """Return None if the pod may not use the protocol."""
    if protocol == TCP:
        return await _connects(link, target, seconds)
    try:
        return bool(await _largest_echo(link, target, protocol, [_SMALL], seconds, _TRIES))
    except PermissionError:
        return None


async def _connects(link: Link, target: Target, seconds: float) -> bool:
    loop = asyncio.get_running_loop()
    deadline = loop.time() + seconds
    while (left := deadline - loop.time()) > 0:
        with open_socket(link, target.address, TCP) as client, contextlib.suppress(OSError):
            await asyncio.wait_for(loop.sock_connect(client, (target.address, PORT)), min(left, 2))
            return True
        await asyncio.sleep(seconds / _TRIES)
    return False


async def _largest(link: Link, target: Target, protocol: str, seconds: float) -> int:
    """Return the size of the largest packet that comes back."""
    mtu = min(target.mtu, MAX_PACKET)

    async def echo(sizes: Collection[int], tries: int = _TRIES // 3) -> int:
        return await _largest_echo(link, target, protocol, sizes, seconds * tries / _TRIES, tries)

    async def search(passes: int, lost: int) -> int:
        # Several sizes at once, because each lost packet costs a timeout.
        while lost - passes > 1:
            step = math.ceil((lost - passes) / _SIZES_AT_ONCE)
            passes = max(passes, await echo(range(passes + step, lost, step), tries=3))
            lost = min(lost, passes + step)
        return passes

    found = await echo([mtu]) or await search(_SMALL, mtu)
    # A short pause of either pod looks like packet loss, so confirm the result with a longer wait.
    if found < mtu and (larger := await echo({found + 1, mtu})):
        return await search(larger, mtu)
    return found


async def _largest_echo(
    link: Link, target: Target, protocol: str, sizes: Collection[int], seconds: float, tries: int
) -> int:
    """Return the largest of these sizes of IP packets that comes back, or 0."""
    loop, largest = asyncio.get_running_loop(), 0
    with open_socket(link, target.address, protocol) as client:
        overhead = _IP_HEADER[client.family] + (_UDP_HEADER if protocol == UDP else 0)
        for _ in range(tries):
            for size in (each for each in sizes if each > largest):
                # A policy in the pod, or a missing route, makes sending fail. That is a lost packet too.
                with contextlib.suppress(OSError):
                    client.sendto(_ECHO_REQUEST[client.family].ljust(size - overhead, b"\0"), (target.address, PORT))
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(seconds / tries):
                    while largest < max(sizes):
                        data, sender = await loop.sock_recvfrom(client, MAX_PACKET)
                        if sender[0] == target.address:
                            largest = max(largest, len(data) + overhead)
                    break
    return largest
