"""A row of the table, and the check that every row gets."""

import asyncio
import contextlib
import time
from collections.abc import AsyncGenerator, Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from tests.e2e.harness import Harness
from tests.faults import signals

type Read = Callable[[Harness], Awaitable[list[str]]]
type Script = Callable[[Any], AsyncGenerator[None]]

SIGNALS: Mapping[str, Read] = {
    "metric": signals.metrics,
    "event": signals.events_and_conditions,
    "node": signals.node_status,
    "cluster": signals.cluster_status,
}
"""In the order of their cost, which is the order in which they are awaited."""
_POLL = 0.25


@dataclass(frozen=True, slots=True)
class StandIn:
    """Replaces a signal that cannot exist. One line of ``read`` must have all ``words``; by default, the row's."""

    why: str
    read: Read
    words: Sequence[str] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Fault:
    """``script`` causes the fault, yields, and applies the fix that the problem advises.

    Both status commands must show a problem with ``reason`` and all ``words``, and an event or condition must have the
    words. ``events`` must each be in a further one. ``metrics`` must all be raised. ``hold``: seconds for which
    the product keeps the fault on purpose after the fix, which the time to clear leaves out. ``lab``: it needs the
    emulated hardware.
    """

    script: Script
    reason: str
    words: Sequence[str]
    metrics: Sequence[str]
    events: Sequence[str] = ()
    instead: Mapping[str, StandIn] = field(default_factory=dict)
    hold: float = 0
    lab: bool = False

    @property
    def name(self) -> str:
        return self.script.__name__


def fault(reason: str, *quoted: str, naming: Sequence[str] = (), **fields: Any) -> Callable[[Script], Fault]:
    """Make a row of a script.

    ``quoted`` are parts of the message, in which ``…`` stands for any text.
    ``naming``: what else the message must say so that the operator knows where to look.
    """
    words = [*(part.strip() for text in quoted for part in text.split("…")), *naming]
    fields["metrics"] = [fields.pop("metric", f'dragoman_problems{{reason="{reason}"}}'), *fields.pop("also", ())]
    return lambda script: Fault(script=script, reason=reason, words=words, **fields)


@dataclass(frozen=True, slots=True)
class Times:
    """Seconds from the cause until the last signal showed it, and from the start of the fix until all were clear."""

    show: float
    clear: float


async def check(row: Fault, harness: Harness, limit: float, keep_for: float = 0) -> Times:
    """Cause the fault, keep it for some seconds, and fix it. ``limit`` is for showing, and again for clearing."""
    async with contextlib.aclosing(row.script(harness)) as script:
        await anext(script)
        caused = time.monotonic()
        await _shown(row, harness, caused + limit)
        shown = time.monotonic()
        if keep_for:
            await asyncio.sleep(keep_for)
            await _shown(row, harness, time.monotonic() + limit)
        fixing = time.monotonic()
        await anext(script, None)
        await asyncio.sleep(fixing + row.hold - time.monotonic())
        await cleared(harness, fixing + row.hold + limit)
    return Times(shown - caused, time.monotonic() - fixing - row.hold)


async def _shown(row: Fault, harness: Harness, deadline: float) -> None:
    failures = []
    for name, standard in SIGNALS.items():
        stand_in = row.instead.get(name)
        wanted = [row.words if stand_in.words is None else stand_in.words] if stand_in else _wanted(row, name)

        def missing(lines: list[str], wanted: list[Sequence[str]] = wanted) -> list[Sequence[str]]:
            return [words for words in wanted if not any(all(word in line for word in words) for line in lines)]

        lines = await _poll(stand_in.read if stand_in else standard, harness, missing, deadline)
        if missing(lines):
            failures.append(f"{name} does not show {missing(lines)}, but {lines}")
    assert not failures, "\n".join(failures)


def _wanted(row: Fault, signal: str) -> list[Sequence[str]]:
    """Return the words of each line that the signal must have."""
    if signal == "metric":
        return [[metric] for metric in row.metrics]
    if signal == "event":
        return [row.words, *([text] for text in row.events)]
    return [[f"{row.reason}: ", *row.words]]


async def cleared(harness: Harness, deadline: float) -> None:
    """Wait until nothing at all is reported as wrong. Events stay, as the record of what happened."""
    failures = []
    for name, read in {**SIGNALS, "event": signals.conditions}.items():
        if lines := await _poll(read, harness, bool, deadline):
            failures.append(f"{name} still shows {lines}")
    assert not failures, "\n".join(failures)


async def _poll(read: Read, harness: Harness, is_pending: Callable[[list[str]], object], deadline: float) -> list[str]:
    while True:
        started = time.monotonic()
        if not is_pending(lines := await read(harness)) or started > deadline:
            return lines
        # A command costs a tenth of a second. On a busy machine it must leave the agent its share.
        await asyncio.sleep(max(_POLL, min(2 * (time.monotonic() - started), 2)))
