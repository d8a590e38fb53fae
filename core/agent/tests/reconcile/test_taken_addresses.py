"""When a pod starts whose static address another machine has had."""

import asyncio
import itertools

import pytest

from dragoman_hookspecs import LINK_PARAMETERS, AddressConflict, Attached, DeviceError, Inventory, ProbeUnfinished
from tests.fakes.hooks import FakeManager
from tests.fakes.node import FakeNode, devices, opaque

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
