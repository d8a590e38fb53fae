"""When a pod starts whose address another machine has had, and with which address."""

import asyncio
import itertools
from dataclasses import replace

import pytest

from dragoman_hookspecs import (
    LINK_PARAMETERS,
    AddressConflict,
    AddressRole,
    Attached,
    DeviceError,
    EarlyProbe,
    Inventory,
    ProbeUnfinished,
)
from tests.fakes.hooks import FakeManager
from tests.fakes.node import FakeNode, devices, opaque

from .roleworld import OTHER_MAC, World

ANSWERED = AddressConflict("address 192.0.2.7 is already used", {"192.0.2.7": "02:00:00:00:00:99"})
FAILED = DeviceError("the link has no carrier")
SILENT = None


@pytest.mark.parametrize(
    "probes",
    [
        [SILENT],
        [ANSWERED, SILENT, SILENT, SILENT],
        [ANSWERED, SILENT, SILENT, ANSWERED, SILENT, SILENT, SILENT],
        [ANSWERED, SILENT, SILENT, FAILED, SILENT, SILENT, SILENT],
    ],
    ids=["free", "freed", "answered again", "failed in between"],
)
async def test_after_an_answer_it_takes_three_silent_probes_in_a_row(tmp_path, probes):
    probed_at, attached = [], []

    def attach(record, _netns):
        outcome = probes[len(probed_at)]
        probed_at.append(node.clock.monotonic())
        if outcome:
            raise outcome
        if not record.safeguards.attempt.is_last:
            raise ProbeUnfinished("nobody has answered")
        attached.append(len(probed_at))
        return Attached(interface="net1")

    inventory = Inventory(devices=devices("dummy0"))
    manager = FakeManager(inventory=inventory, applies=LINK_PARAMETERS, answers={"attach_device": attach})
    node = FakeNode(tmp_path, manager)
    await node.recover()
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.7/24"], "detectConflicts": True}
    claim = node.claim("nic", "dummy0", pods=("app",), config=[opaque(parameters)])
    assert not (await node.prepare(claim)).error
    await node.sandboxes.run_sandbox(node.sandbox(claim, "app"), 1)

    while not attached and node.clock.monotonic() < 600:
        await node.clock.advance(1)
        while passes := [task for worker in node.engine.workers.values() for task in worker.passes]:
            await asyncio.wait(passes)
    await node.engine.drain()
    node.close()

    assert attached == [len(probes)]
    assert all(later - earlier >= 5 for earlier, later in itertools.pairwise(probed_at))


class Pool:
    """Draws 192.0.2.50, .51 and so on, unless it ``is_fixed``. Other machines have the ``taken`` host numbers."""

    def __init__(self, world):
        self.world, self.taken, self.is_fixed = world, set(), False
        self.probed_early, self.attempts = [], []
        self._hosts = itertools.count(50)
        world.provider.assign = self._assign
        world.wire.probe_early = self._probe_early
        world.manager.answers["attach_device"] = self._attach

    async def start_pod(self, role=None, **parameters):
        await self.world.start_pod(role, addressFrom={"pool": "lan"}, detectConflicts=True, **parameters)

    @property
    def attached(self):
        attachment = self.world.node.ledger.attached(self.world.row.key)
        return attachment and attachment.attached.ips

    async def _assign(self, _allocation, _in_use=(), former=None, *, taken=None, **_):
        if former and (self.is_fixed or not taken):
            return former
        addresses, provider = (f"192.0.2.{next(self._hosts)}/24",), self.world.provider
        return replace(provider.assigned, addresses=addresses, role=provider.answer)

    def _probe(self, parameters):
        address = parameters.addresses[0].partition("/")[0]
        if int(address.rpartition(".")[2]) in self.taken:
            raise AddressConflict(f"address {address} is already used", {address: OTHER_MAC})

    async def _probe_early(self, _link, parameters, *_):
        self.probed_early.append(parameters.addresses)
        self._probe(parameters)
        return EarlyProbe.SILENT

    def _attach(self, record, _netns):
        self.attempts.append(record.safeguards.attempt)
        self._probe(record.allocation.parameters)
        return Attached(interface="net1", ips=record.allocation.parameters.addresses)


@pytest.fixture
async def pool(tmp_path):
    world = World(tmp_path)
    await world.restart()
    yield Pool(world)
    await world.close()


async def test_the_attach_gets_the_result_of_the_prepares_probe(pool):
    await pool.start_pod()
    assert [attempt.early for attempt in pool.attempts] == [EarlyProbe.SILENT]


@pytest.mark.parametrize(
    "fields", [{"role": AddressRole.STANDBY}, {"addresses": ["198.51.100.7/24"]}], ids=["standby", "static"]
)
async def test_a_prepare_does_not_probe_for_an_address_that_another_pod_may_have(pool, fields):
    await pool.start_pod(**fields)
    assert (bool(pool.attached), pool.probed_early) == (True, [])


async def test_a_pod_gets_another_address_up_to_three_times_in_one_attach(pool):
    pool.taken = {50, 51, 52}
    await pool.start_pod()
    assert (pool.attached, pool.world.row.conflicts) == (("192.0.2.53/24",), {})
    assert pool.world.reasons().count("AddressReplaced") == 3
    # The first was found by the prepare, and no result of that counts for another address.
    assert [attempt.early for attempt in pool.attempts] == [None] * 3


async def test_a_pod_does_not_run_through_a_pool_whose_addresses_are_all_taken(pool):
    pool.taken = set(range(50, 70))
    await pool.start_pod()
    assert (pool.attached, pool.world.reasons().count("AddressReplaced")) == (None, 3)


@pytest.mark.parametrize("kind", ["fixed", "requested"])
async def test_a_pod_waits_for_a_fixed_or_requested_address_and_remembers_the_conflict(pool, kind):
    pool.taken, pool.is_fixed = {50}, kind == "fixed"
    await pool.start_pod(**{} if pool.is_fixed else {"requestedAddresses": ["192.0.2.50"]})
    assert (pool.attached, pool.attempts, pool.world.row.conflicts) == (None, [], {"192.0.2.50": OTHER_MAC})


@pytest.mark.parametrize(
    ("state", "advice"),
    [
        ({"reservation": "hub", "fixedAddresses": ["192.0.2.50"]}, "change its fixed address in pool lan"),
        ({"reservation": "db-0"}, "exclude it from pool lan and recreate the pod"),
    ],
    ids=["fixed", "stable"],
)
async def test_a_waiting_pod_is_told_the_edit_that_gives_it_another_address(pool, state, advice):
    pool.taken, pool.is_fixed = {50}, True
    pool.world.provider.assigned = replace(pool.world.provider.assigned, state=state)
    await pool.start_pod()
    assert any(advice in event.message for event in pool.world.node.events.events)


async def prepare(pool, name="first", device="dummy0", **parameters):
    """Prepare a claim, and return its sandbox, which does not run yet."""
    node = pool.world.node
    pool.world.provider.set(None)
    parameters = {"detectConflicts": True} | (parameters or {"addressFrom": {"pool": "lan"}})
    claim = node.claim(name, device, config=(opaque(parameters, source="FromClass"),))
    assert not (await node.prepare(claim)).error
    return node.sandbox(claim)


async def test_a_probe_that_fails_during_the_prepare_is_left_to_the_attach(pool):
    async def fail(*_):
        raise FAILED

    pool.world.wire.probe_early = fail
    await pool.start_pod()
    assert (bool(pool.attached), [attempt.early for attempt in pool.attempts]) == (True, [None])


async def test_a_conflict_that_the_prepare_has_found_outlasts_a_restart(pool):
    pool.taken = {50}
    await prepare(pool)
    await pool.world.restart()
    assert pool.world.row.conflicts == {"192.0.2.50": OTHER_MAC}


async def test_the_prepares_probe_does_not_count_after_another_pod_has_attached_that_address(pool):
    first = await prepare(pool)
    static = await prepare(pool, "static", "dummy1", addresses=["192.0.2.50/24"])
    for sandbox in (static, first):
        await pool.world.node.sandboxes.run_sandbox(sandbox, 1)
    assert [attempt.early for attempt in pool.attempts] == [None, None]


async def test_a_freed_address_gets_long_probes_and_its_conflict_is_forgotten(pool):
    pool.taken, pool.is_fixed = {50}, True
    await pool.start_pod()
    pool.taken.clear()
    await pool.world.run(30)
    assert (pool.attached, pool.world.row.conflicts) == (("192.0.2.50/24",), {})
    assert [attempt.is_long for attempt in pool.attempts] == [True]


async def test_a_waiting_pod_starts_with_its_corrected_address(pool):
    async def assign_corrected(*_, **__):
        return replace(pool.world.provider.assigned, addresses=("192.0.2.60/24",))

    pool.taken, pool.is_fixed = {50}, True
    await pool.start_pod()
    pool.world.provider.assign = assign_corrected
    await pool.world.run(30)
    assert (pool.attached, pool.world.row.conflicts) == (("192.0.2.60/24",), {})
    assert "AddressReplaced" not in pool.world.reasons()


async def test_a_waiting_pod_gets_its_freed_address_while_the_provider_fails(pool):
    async def fail(*_, **__):
        raise DeviceError("the API server is away")

    pool.taken, pool.is_fixed = {50}, True
    await pool.start_pod()
    pool.world.provider.assign = fail
    pool.taken.clear()
    await pool.world.run(30)
    assert pool.attached == ("192.0.2.50/24",)


async def test_a_link_is_detached_before_it_gets_another_address(pool):
    sandbox = await prepare(pool)
    pool.taken = {50}
    await pool.world.node.sandboxes.run_sandbox(sandbox, 1)
    calls = [call.hook for call in pool.world.node.hooks.calls if call.hook.endswith("tach_device")]
    assert calls == ["attach_device", "detach_device", "attach_device"]


@pytest.mark.parametrize(
    "parameters",
    [{"addressFrom": {"steered": "any"}}, {"addressFrom": {"pool": "lan"}, "detectConflicts": False}],
    ids=["another provider", "probe off"],
)
async def test_a_prepare_probes_only_for_a_pool_whose_probe_is_on(pool, parameters):
    await prepare(pool, **parameters)
    assert pool.probed_early == []


async def test_a_pod_is_told_why_it_gets_no_other_address(pool):
    async def fail(*_, **__):
        raise DeviceError("the pool is full")

    pool.taken = {50}
    sandbox = await prepare(pool)
    pool.world.provider.assign = fail
    await pool.world.node.sandboxes.run_sandbox(sandbox, 1)
    await pool.world.run()
    assert any("gets no other: the pool is full" in event.message for event in pool.world.node.events.events)


async def test_no_long_probe_runs_while_the_runtime_waits(pool):
    pool.taken, pool.is_fixed = {50}, True
    sandbox = await prepare(pool)
    await pool.world.restart()
    await pool.world.node.sandboxes.run_sandbox(sandbox, 1)
    assert pool.attempts == []
