"""The main loop of the probe in a pod of ``dragoman connectivity``: ``python -m dragoman_connectivity._probe FILE``.

The command writes an ``Order`` into an annotation of the pod, which appears in the file. The probe measures the order's
targets, and prints a ``Reply`` as one line of its log. All the while it answers the other probes.
"""

import asyncio
import signal
import sys
import time
from pathlib import Path

import msgspec

from dragoman_connectivity._messages import Link, Order, Reply
from dragoman_connectivity._probe import checks, echo, links, neighbours
from dragoman_kit.netlink import Netlink


class _PauseMeter:
    """Adds up the times for which the process did not run for over a second.

    A paused probe answers no UDP, and the command must not take that for a fault of the network.
    """

    def __init__(self) -> None:
        self.seconds = 0.0
        self._tick(time.monotonic())

    def _tick(self, previous: float) -> None:
        now = time.monotonic()
        if now - previous > 1:
            self.seconds += now - previous
        asyncio.get_running_loop().call_later(0.1, self._tick, now)


async def _serve(orders: Path) -> None:
    _send(Reply(round=0))
    with Netlink() as netlink:
        order = await _next_order(orders, 0)
        link = await links.describe(netlink, order.interface)
        history, pauses = neighbours.MacHistory(netlink, link), _PauseMeter()
        losses_before = links.carrier_losses(netlink, link.name)
        await echo.serve(link)

        while True:
            reply = await _carry_out(order, netlink, link, history)
            losses = links.carrier_losses(netlink, link.name) - losses_before
            _send(msgspec.structs.replace(reply, paused_seconds=pauses.seconds, carrier_losses=losses))
            order = await _next_order(orders, order.round)


async def _carry_out(order: Order, netlink: Netlink, link: Link, history: neighbours.MacHistory) -> Reply:
    await neighbours.look_up(link, order.look_up)
    await asyncio.sleep(order.linger)

    measured = await asyncio.gather(*(checks.check(netlink, link, target, order.seconds) for target in order.targets))
    results = tuple(
        msgspec.structs.replace(result, macs=history.of(target.via or target.address))
        for target, result in zip(order.targets, measured, strict=True)
    )
    macs = {address: history.of(address) for address in order.look_up if address in history.macs}
    return Reply(round=order.round, link=link, results=results, macs=macs)


async def _next_order(path: Path, done: int) -> Order:
    """Wait until the file has an order for a later round than ``done``."""
    while True:
        text = path.read_bytes()  # noqa: ASYNC240 - a small file in memory
        if text:
            order = msgspec.json.decode(text, type=Order)
            if order.round > done:
                return order
        await asyncio.sleep(0.1)


def _send(reply: Reply) -> None:
    sys.stdout.buffer.write(msgspec.json.encode(reply) + b"\n")
    sys.stdout.buffer.flush()


if __name__ == "__main__":
    # A container's first process ignores the signals that it does not handle.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    asyncio.run(_serve(Path(sys.argv[1])))
