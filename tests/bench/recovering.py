"""A node full of prepared claims: what the engine and a start of the agent take to recover them."""

import asyncio
import time
from pathlib import Path

from dragoman.aio.clock import SystemClock
from dragoman.app import wiring
from dragoman.kube.events import EventWriter
from dragoman.ledger.ledger import Ledger
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.engine import Engine
from dragoman.settings import Settings, Source
from dragoman.settings.paths import boot_id
from tests.bench import process
from tests.bench.figures import Figure, middle
from tests.bench.node import BenchNode, NotMeasured, Start
from tests.fakes.agent_parts import IdleAgent

ROWS = 500
_BATCH = 50
_TIMES = 3
_IDLE_SECONDS = 60


async def recoveries(bench: BenchNode) -> list[Figure]:
    """Prepare many claims, and recover them: their links are on the host, and their files as they should be."""
    await bench.stop()
    empty = await _starts(bench)
    bench.configure(ROWS)
    await bench.start()
    began = time.perf_counter()
    for first in range(0, ROWS, _BATCH):
        await bench.prepare([bench.claim([number]) for number in range(first, min(first + _BATCH, ROWS))])
    filled = time.perf_counter() - began
    await bench.settled()
    full, idle = process.memory(bench.pid), await _idle(bench)
    await bench.stop()
    engine = [await _recover(bench) for _ in range(_TIMES)]
    starts = await _starts(bench)
    ratio = middle([start.cpu for start in starts]) / middle([start.cpu for start in empty])
    return [
        Figure(key="recovery.ratio", name=f"CPU to start with {ROWS} rows, against none", value=ratio, unit="x"),
        Figure(key="full.idle", name=f"idle CPU with {ROWS} claims", value=idle, unit="%", goal=0.5),
        Figure(
            key="recovery.engine",
            name=f"recovery of {ROWS} rows by the engine",
            value=middle(engine),
            unit="s",
            note=f"least {min(engine):.2f} s; median of {_TIMES}",
        ),
        Figure(
            key="recovery.wall",
            name=f"start with {ROWS} rows: wall",
            value=middle([start.wall for start in starts]),
            unit="s",
            note="up to 1 s of it until the kubelet looks",
        ),
        Figure(
            key="recovery.cpu",
            name=f"start with {ROWS} rows: CPU",
            value=middle([start.cpu for start in starts]),
            unit="s",
        ),
        Figure(
            key="full.rss",
            name=f"memory with {ROWS} claims: resident",
            value=full.rss,
            unit="MB",
            note=f"prepared in {filled:.1f} s, {_BATCH} in a call",
        ),
    ]


async def _starts(bench: BenchNode) -> list[Start]:
    starts = []
    for _ in range(_TIMES):
        starts.append(await bench.start())
        await bench.stop()
    return starts


async def _idle(bench: BenchNode) -> float:
    """Return the percentage of one core over one scan interval."""
    await asyncio.sleep(5)  # the scans that the new links caused
    before = process.cpu_seconds(bench.pid)
    await asyncio.sleep(_IDLE_SECONDS)
    return 100 * (process.cpu_seconds(bench.pid) - before) / _IDLE_SECONDS


async def _recover(bench: BenchNode) -> float:
    """Recover in this process, on the ledger of the agent that has stopped; give the seconds."""
    settings = _settings(bench.node.settings_file)
    hooks = Hooks(wiring.plugin_set(settings, bench.node.name), settings.limits)
    outside = wiring.Clients.build(settings, bench.node.name, SystemClock())
    ledger = Ledger.open(settings.paths.state_dir, boot_id(settings))
    await hooks.start()
    try:
        if len(ledger.allocations()) != ROWS:
            raise NotMeasured(f"the ledger has {len(ledger.allocations())} rows instead of {ROWS}")
        events = EventWriter(outside.kube.client, outside.clock, driver=settings.driver_name, node=bench.node.name)
        context = outside.engine_context(ledger, hooks, bench.node.name, events, IdleAgent(lambda _: None).parts())
        engine = Engine(context, orphan_grace=300)
        began = time.perf_counter()
        await engine.recovery.recover()
        return time.perf_counter() - began
    finally:
        await hooks.stop()
        await outside.close()
        outside.links.close()
        ledger.close()


def _settings(file: Path) -> Settings:
    return Source(file, environ={}, required=True).load().settings
