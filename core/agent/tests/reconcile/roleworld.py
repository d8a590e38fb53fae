"""A node whose links have roles, with a provider that a test steers and a wire that records what the links do."""

import asyncio
from dataclasses import replace

from dragoman.aio.tasks import cancel_and_wait
from dragoman.plugins.hooks.addresses import AddressHooks
from dragoman_hookspecs import LINK_PARAMETERS, AddressLease, AddressRole, AssignedAddresses, DeviceError, Inventory
from dragoman_kit.claims import StatusData
from tests.fakes.hooks import FakeManager
from tests.fakes.links import MemoryLinks
from tests.fakes.node import FakeNode, devices, opaque

PROBE_SECONDS = 0.15
GATEWAY = "192.0.2.1"
OTHER_MAC = "02:00:00:00:00:99"


class Provider(AddressHooks):
    """Gives all links the same ``answer``. As the hook requires, a new report of a muted link voids a confirmation."""

    def __init__(self, log):
        super().__init__(tuple, None)
        self._log, self._reports = log, {}
        self.answer = AddressRole.ACTIVE
        self.reaches_server = True
        self.is_pushing = True
        self.calls = 0
        self.assigned = AssignedAddresses(addresses=("192.0.2.50/24",), gateways=(GATEWAY,))
        self.obstacle = self.last_report = None
        self._voided = set()

    def set(self, answer):
        self.answer = answer
        self._voided.clear()
        if self.is_pushing:
            self._changed_roles.update(self._reports)
            self.roles_changed.set()

    async def assign(self, allocation, in_use=(), former=None, **more):
        self.obstacle = more.get("muting_obstacle")
        return former or replace(self.assigned, role=self.answer)

    async def choose_role(self, record, pod_name, pod_uid, *, works):
        self.calls += 1
        self.last_report = pod_name, pod_uid, works
        lease, role = AddressLease.of(record.allocation).id, record.addresses.role
        if self._reports.get(lease, (None,))[0] != role:
            self._log.append(f"shown {role}")
        if self._reports.get(lease) != (role, works) and record.addresses.is_muted and not self.reaches_server:
            self._voided.add(lease)
        self._reports[lease] = role, works
        return None if lease in self._voided else self.answer

    def reports_role_changes(self, type_):
        return self.is_pushing


class Wire(MemoryLinks):
    """``muted`` has the paths of the pods whose link is muted. ``failing`` has the calls that raise an error."""

    def __init__(self, clock, log):
        super().__init__()
        self._clock, self._log = clock, log
        self.muted, self.failing = set(), set()
        self.is_answered = False
        self.obstacle = ""
        self.probe_seconds, self.announce_seconds = PROBE_SECONDS, 0
        self.probed_at, self.urgencies = [], []
        self.announced = self.stands_by = self.last_muted = None
        self.addresses, self.followed = {}, 0
        """The addresses that each call has last got, and the number of links whose carrier is followed."""
        self.has_carrier, self._changes, self._event = True, [], asyncio.Event()

    def set_carrier(self, *states):
        self.has_carrier = states[-1]
        self._changes += states
        self._event.set()

    def _check(self, call):
        if call in self.failing:
            raise DeviceError(f"cannot {call}")

    def _record(self, call):
        self._check(call)
        self._log.append(call)

    async def muting_obstacle(self):
        return self.obstacle

    async def reset_connections(self, netns, interface, addresses):
        self._record("reset")
        self.addresses["reset"] = tuple(addresses)

    async def mute(self, netns, interface, *, stands_by):
        self._record("mute")
        self.stands_by, self.last_muted = stands_by, interface
        self.muted.add(netns.path)

    async def unmute(self, netns, interface):
        self._record("unmute")
        self.muted.discard(netns.path)

    async def is_muted(self, netns, interface):
        self._check("inspect")
        return netns.path in self.muted

    async def find_unmuted(self, links):
        self._check("read")
        return [(netns, interface) for netns, interface in links if netns.path not in self.muted]

    async def probe_muted(self, netns, interface, addresses, identity, *, urgent):
        self._record("probe")
        self.addresses["probe"] = tuple(addresses)
        self.urgencies.append(("probe", urgent))
        self.probed_at.append(self._clock.monotonic())
        is_answered = self.is_answered
        await self._clock.sleep(self.probe_seconds)
        return {"192.0.2.50": OTHER_MAC} if is_answered else {}

    async def announce(self, netns, interface, addresses, identity, parameters, *, urgent):
        self.urgencies.append(("announce", urgent))
        await self._clock.sleep(self.announce_seconds)
        self._record("announce")
        self.addresses["announce"] = tuple(addresses)
        self.announced = parameters

    async def carriers(self, records, reread):
        self._check("read")
        self.followed = len(records)
        changes, self._changes = self._changes, []
        self._event.clear()
        histories = {key: [self.has_carrier] if key in reread else changes for key in records}
        return {key: history for key, history in histories.items() if history}

    async def wait_for_carriers(self):
        await self._event.wait()


class World:
    """``log`` has what the links did, which roles were stored and which the provider was shown, in order."""

    def __init__(self, folder):
        inventory = Inventory(devices=devices(*(f"dummy{number}" for number in range(8))))
        self.log, self.pods, self._tasks = [], [], []
        self.on_store = lambda role: None
        self.manager = FakeManager(inventory=inventory, applies=LINK_PARAMETERS)
        first = FakeNode(folder, self.manager)
        self.clock = first.clock
        self.wire = first.links = Wire(self.clock, self.log)
        self.provider = first.hooks.addresses = Provider(self.log)
        self.node = first

    async def restart(self):
        await cancel_and_wait(*self._tasks)
        node = self.node = self.node.restart()
        put = node.ledger.put_or_keep

        def put_and_log(row):
            put(row)
            if hasattr(row, "role"):
                self.log.append(f"store {row.role}")
                self.on_store(row.role)

        node.ledger.put_or_keep = put_and_log
        await node.recover()
        await node.sandboxes.synchronize([sandbox for _, sandbox in self.pods])
        works = node.engine.roles.run, node.engine.holders.run, node.status_queue.run
        self._tasks = [asyncio.create_task(work()) for work in works]

    async def close(self):
        await cancel_and_wait(*self._tasks)
        await self.node.engine.drain()
        self.node.close()

    async def start_pod(self, role, **parameters):
        """Start a pod whose link gets this role, and clear the log."""
        self.provider.set(role)
        config = (opaque({"addressFrom": {"steered": "any"}, **parameters}, source="FromClass"),)
        claim = self.node.claim(f"hub{len(self.pods)}", f"dummy{len(self.pods)}", config=config)
        error = (await self.node.prepare(claim)).error
        assert not error, error
        sandbox = self.node.sandbox(claim)
        self.pods.append((claim, sandbox))
        await self.node.sandboxes.run_sandbox(sandbox, 1)
        await self.run(1)

    async def run(self, seconds=1):
        """Let time pass, and return the log since the last call."""
        for _ in range(4):
            await self.clock.advance(seconds / 4)
            await self.clock.settle()
        log = self.log.copy()
        self.log.clear()
        return log

    @property
    def row(self):
        return self.node.ledger.allocations()[0]

    @property
    def lock(self):
        return self.node.engine.workers[self.row.claim.uid].lock

    async def reported(self):
        """Return the role in the claim's status, and whether that says that the link is dead."""
        (entry,) = (await self.node.source.read(self.row.claim)).entries
        data = StatusData.decode(entry.data)
        return data.role, data.lacks_carrier

    def reasons(self):
        return [event.reason for event in self.node.events.events]
