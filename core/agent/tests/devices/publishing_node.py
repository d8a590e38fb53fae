"""A node that publishes with virtual time, over the real inventory, health and pools, into slices in memory."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

from dragoman.devices.advertised import Advertised
from dragoman.devices.health.board import HealthBoard
from dragoman.devices.health.store import LastHealth
from dragoman.devices.publication import Publishing
from dragoman.devices.publisher import Publisher
from dragoman.devices.scanner import NodeInventory, ScanTimes
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.devices.host_links import Topology
from dragoman.model.devices.pools import PoolConfig, PoolFilter
from dragoman.status.rows import device_views
from dragoman.status.views import DeviceView
from dragoman_hookspecs import Device, Inventory
from tests.fakes.clock import VirtualClock
from tests.fakes.hooks import FakeHooks, FakeManager
from tests.fakes.slices import MemorySlices

DRIVER = "net.example.org"


def device(name: str, **fields: Any) -> Device:
    return Device(name=name, identity=f"id-{name}", **fields)


def row(held: Device, pool: str | None = None, *, manager: str = "dummy", share: str = "") -> AllocationRow:
    return AllocationRow(
        key=AllocationKey(
            claim_uid=f"c{share}", request="r", driver=DRIVER, pool="n", device=held.name, share_id=share
        ),
        claim=ClaimRef(uid="c", namespace="n", name="c"),
        position=0,
        state=AllocationState.PREPARED,
        manager=manager,
        distribution="dragoman-dummy",
        plugin_version="1",
        device=held,
        logical_pool=pool,
    )


class Node:
    """All that stands between a manager and its slices."""

    def __init__(self, *devices: Device, health: bool = True, meta: dict[str, str] | None = None) -> None:
        self.clock = VirtualClock(epoch=1000.0)
        self.manager = FakeManager(health=health, inventory=Inventory(devices=devices or (device("dummy0"),)))
        self.hooks = FakeHooks(self.manager)
        self.rows: Sequence[AllocationRow] = ()
        self.rules = Publishing(node="node-a", driver=DRIVER)
        self.sink = MemorySlices()
        self.uplinks: frozenset[str] = frozenset()
        self.inventory = NodeInventory(
            hooks=self.hooks,
            topology=self.topology,
            rows=lambda: self.rows,
            clock=self.clock,
            times=ScanTimes(interval=60, settle=0.5, first=10),
        )
        last = None if meta is None else LastHealth(meta.get, meta.__setitem__)
        self.outages = []
        self.health = HealthBoard(
            hooks=self.hooks,
            inventory=self.inventory,
            clock=self.clock,
            driver=DRIVER,
            last=last,
            on_outage=self.outages.append,
        )
        self.advertised = Advertised(
            hooks=self.hooks,
            inventory=self.inventory,
            taints=self.health.taints,
            rows=lambda: self.rows,
            rules=lambda: self.rules,
        )
        self.publisher = Publisher(
            source=self.advertised.amended_publication,
            sink=self.sink,
            first=self.inventory.wait_first,
            clock=self.clock,
        )
        self.inventory.on_change(self.publisher.schedule)
        self.health.on_change(self.publisher.schedule)

    async def topology(self, **_):
        return Topology(uplinks=self.uplinks)

    @asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        tasks = [asyncio.create_task(part.run()) for part in (self.inventory, self.health, self.publisher)]
        await self.clock.settle()
        yield
        for task in tasks:
            task.cancel()
        await asyncio.wait(tasks)

    async def discover(self, *devices: Device) -> None:
        self.manager.inventory = Inventory(devices=devices)
        self.hooks.hint("dummy")
        await self.clock.advance(1)

    async def change(self, **fields: Any) -> None:
        self.rules = replace(self.rules, **fields)
        self.publisher.schedule()
        await self.clock.advance(1)

    async def allocate(self, *rows: AllocationRow) -> None:
        self.rows = rows
        self.publisher.schedule()
        await self.clock.advance(1)

    def views(self) -> list[DeviceView]:
        decisions = self.advertised.publication().decisions
        return device_views(decisions, self.inventory.degraded(), self.health.reports(), lambda _: ())

    def pool_of(self, name: str) -> object:
        return self.sink.devices()[name].attributes.get("pool")


def pool(name: str, **fields: tuple[str, ...]) -> PoolConfig:
    return PoolConfig(name=name, filter=PoolFilter(**fields))
