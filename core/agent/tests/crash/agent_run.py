"""One run of an agent: the engine over the real ledger, real plugins behind the real facade, real links and files."""

import asyncio
import importlib
from dataclasses import dataclass, fields, replace
from typing import Any

from dragoman.aio.clock import SystemClock
from dragoman.aio.threads import DaemonThreads
from dragoman.ledger.ledger import Ledger
from dragoman.ledger.lock import NodeLock
from dragoman.linux.links import HostLinks
from dragoman.model.allocations.plan import Known
from dragoman.model.claims.claim import Claim, ClaimRef, PrepareAnswer
from dragoman.model.claims.parameters import Kind
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.plugins import PluginSet, Sections, contexts, load_descriptors
from dragoman.reconcile.engine import Engine
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.status_queue import StatusQueue
from dragoman.settings import Limits
from dragoman.upgrade.coordinator import Handover
from dragoman.upgrade.gate import Gate
from dragoman.upgrade.services import GatedClaims, GatedSandboxes
from dragoman_dummy import plugin as dummy
from dragoman_hookspecs import Context, DetachDevice, Device, DeviceManager, Inventory, JsonObject, NoSettings, hookimpl
from dragoman_kit.managers import NetdevManager
from dragoman_macvlan import plugin as macvlan
from dragoman_metadata.writer import plugin as metadata
from tests.fakes.agent_parts import IdleAgent
from tests.fakes.cluster import MemoryEvents, MemoryPodResources, MemoryStatus

from .boundaries import Boundaries, CountedHooks
from .card import card
from .world import DRIVER, MADE_KIND, NIC_MAC, POOL, World

BUDGET = 120.0
"""Seconds for an attach or detach, of which none takes that long here, nor another hook, on a slow machine either."""
UNHURRIED = Limits(**{limit.name: BUDGET for limit in fields(Limits)})


class Nic(NetdevManager[NoSettings]):
    """A manager of links that are there already, as the one for SR-IOV is: moved into pods and brought back."""

    type = "nic"

    def inventory(self) -> Inventory:
        """Return the one that stands for hardware, wherever it is."""
        return Inventory(devices=(Device(name="eth1", identity=f"mac:{NIC_MAC}", link="eth1"),))

    @hookimpl
    def detach_device(self, request: DetachDevice) -> JsonObject:
        """Restore all but the link's group, so that only the link plugin's undo brings that back."""
        snapshot = {key: value for key, value in request.record.snapshot.items() if key != "group"}
        return super().detach_device(replace(request, record=replace(request.record, snapshot=snapshot)))


nic = DeviceManager(type=Nic.type, settings_key="nic", settings=NoSettings, create=Nic)
group = importlib.import_module("docs.examples.dragoman-link-group.src.dragoman_link_group").plugin

PLUGINS = tuple(
    {"dummy": dummy, "macvlan": macvlan, "metadata": metadata, "nic": nic, "card": card, "group": group}.items()
)
SECTIONS = Sections(
    managers={
        "dummy": {"count": 6, "linkKind": MADE_KIND},
        "macvlan": {"ifaces": [{"parentIfName": "up0", "count": 2}]},
    }
)


@dataclass
class FakeConnection:
    """The connection to the agent that releases the lock; these tests signal it by other means."""

    async def serving(self) -> None:
        """Do nothing."""

    def close(self) -> None:
        """Do nothing."""


class NoOtherAgent:
    """Satisfies ``LockRequester`` and ``ActiveAgent``: there is no other agent that could be reached."""

    async def ask(self) -> FakeConnection:
        """Have the lock given up."""
        return FakeConnection()

    async def prepare(self, claims: object) -> Any:
        """Have a batch prepared."""
        raise Unavailable("there is no other agent")

    unprepare = prepare

    async def container_gate(self, sandbox: Sandbox, container: Container) -> str | None:
        """Ask about a container."""
        raise Unavailable("there is no other agent")

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Hand an event of a sandbox on."""
        raise Unavailable("there is no other agent")

    stop_sandbox = remove_sandbox = run_sandbox


class AgentRun:
    """Satisfies the ``Node`` of a handover, as the application does. ``take`` makes it the active agent."""

    def __init__(self, world: World, boundaries: Boundaries | None = None) -> None:
        self.world = world
        self.boundaries = boundaries or Boundaries()
        self.clock = SystemClock()
        self.hooks = CountedHooks(_plugins(world), UNHURRIED, queue_timeout=BUDGET)
        self.hooks.count_with(self.boundaries)
        self.links = HostLinks()
        self._engine: Engine | None = None
        gate = Gate()
        self.claims = GatedClaims(gate, lambda: self.engine.claims, NoOtherAgent(), self.clock)
        self.sandboxes = GatedSandboxes(gate, lambda: self.engine.sandboxes, NoOtherAgent(), self.clock)
        lock = NodeLock(world.state, self.clock)
        self.handover = Handover(node=self, gate=gate, lock=lock, clock=self.clock)
        self.ledger: Ledger | None = None
        self._was_active = False
        self.activated = asyncio.Event()
        self._devices: dict[str, Known] = {}

    @property
    def engine(self) -> Engine:
        if self._engine is None:
            raise Unavailable("the ledger is closed")
        return self._engine

    async def take(self) -> None:
        """Become the active agent: lock, ledger, plugins, recovery."""
        await self.handover.take(NoOtherAgent())

    def arm(self) -> None:
        """Count the boundaries from now on."""
        self.boundaries.arm(self.world.folder)

    def opened(self) -> Ledger:
        """Return the ledger, which is open."""
        assert self.ledger is not None
        return self.ledger

    async def open_ledger(self) -> None:
        """Open the ledger and build the engine on it."""
        self.ledger = Ledger.open(
            self.world.state, f"boot-{self.world.boots}", self.boundaries.commit, threads=DaemonThreads("ledger", 1)
        )
        context = EngineContext(
            driver=DRIVER,
            pool=POOL,
            ledger=self.ledger,
            hooks=self.hooks,
            links=self.links,
            cdi=self.world.cdi,
            clock=self.clock,
            events=MemoryEvents(),
            claims=self.world.claims,
            node_claims=self.world.claims,
            agent=IdleAgent(self._devices.get).parts(wants_single_spec=lambda: self.world.single_specs),
            status=StatusQueue(MemoryStatus(), self.clock),
            pod_resources=MemoryPodResources(),
        )
        self._engine = Engine(context, orphan_grace=3600.0)

    async def recover(self) -> None:
        """Start the plugins and bring the node in order."""
        await self.hooks.start()
        await self.engine.recovery.recover()

    async def serve_control_socket(self) -> None:
        """Nobody hands on."""

    async def become_active(self) -> None:
        """Scan the devices; an agent that was active before catches up with missed runtime events."""
        for info in self.hooks.managers():
            kind = Kind.of(info.type, info.applies, info.parameters, in_place=False)
            for device in (await self.hooks.discover_devices(info.type)).devices:
                self._devices[device.name] = Known(
                    device=device, kind=kind, distribution=info.distribution, version=info.version
                )
        if self._was_active:
            await self.catch_up()
            self.activated.set()
        self._was_active = True

    async def catch_up(self) -> None:
        """Learn the sandboxes that came and went while the gate was closed."""
        await self.sandboxes.resynchronize()

    async def become_passive(self) -> None:
        """End what uses the ledger."""
        await self.engine.drain()
        await self.hooks.stop()

    async def close_ledger(self) -> None:
        """Close the ledger if it is open."""
        self._engine = None
        ledger, self.ledger = self.ledger, None
        if ledger is not None:
            ledger.close()

    async def prepare(self, claim: Claim) -> PrepareAnswer:
        """Prepare one claim as the kubelet does."""
        return (await self.claims.prepare([claim.ref]))[claim.uid]

    async def unprepare(self, ref: ClaimRef) -> str:
        """Unprepare one claim as the kubelet does; gives the error."""
        return (await self.claims.unprepare([ref]))[ref.uid]

    async def synchronize(self) -> None:
        """List the sandboxes as the runtime does, and wait for what follows from that."""
        await self.sandboxes.synchronize(self.world.sandboxes())
        await self.settled()

    async def settled(self) -> None:
        """Wait for the passes that are queued."""
        await asyncio.gather(*(task for worker in self.engine.workers.values() for task in worker.passes))

    async def run_sandbox(self, claim: Claim) -> None:
        """Report that the pod of the claim runs."""
        await self.sandboxes.run_sandbox(self.world.sandbox(claim), BUDGET)

    async def stop_sandbox(self, claim: Claim) -> None:
        """Report that the pod of the claim stops."""
        await self.sandboxes.stop_sandbox(self.world.sandbox(claim), BUDGET)


def _plugins(world: World) -> PluginSet:
    base = Context(node_name=POOL, driver_name=DRIVER, state_dir=world.state, cdi_dir=world.cdi_dir)
    return load_descriptors(PLUGINS, SECTIONS, context=contexts(base))
