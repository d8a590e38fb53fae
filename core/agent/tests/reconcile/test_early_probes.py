"""The pacing of the probes during prepares, and how long their results count."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.model.allocations.records import AllocationKey, AllocationRow, ClaimRef
from dragoman.model.allocations.states import AllocationState
from dragoman.reconcile.early_probes import MAX_AGE, PARENT_ARP_LIMIT, EarlyProbes
from dragoman_hookspecs import AssignedAddresses, Device, EarlyProbe, Safeguards
from tests.fakes.clock import VirtualClock


def row(number, parent="eth1", host=None, **parameters):
    return AllocationRow(
        key=AllocationKey(claim_uid=f"uid-{number}", request="net", driver="driver", pool="node", device="lan"),
        claim=ClaimRef(uid=f"uid-{number}", namespace="shop", name=f"pod-{number}"),
        position=0,
        state=AllocationState.PREPARED,
        manager="macvlan",
        distribution="dragoman-macvlan",
        plugin_version="1",
        device=Device(name="lan", identity="lan", attributes={"parentIfName": parent}),
        parameters=parameters,
        addresses=AssignedAddresses(addresses=(f"192.0.2.{host or number}/24",)),
        safeguards=Safeguards(probe=True),
    )


class Node:
    def __init__(self):
        self.clock = VirtualClock()
        self.probes = EarlyProbes(self.clock)
        self.packets = []

    async def prepare(self, row, gives_up=lambda: False):
        async def probe():
            for _ in range(3):
                self.packets.append(self.clock.monotonic())
                await self.clock.sleep(0.025)
            return EarlyProbe.SILENT

        await self.probes.run(row, probe, gives_up)

    async def start(self, row, sandbox_seconds):
        await self.prepare(row)
        await self.clock.sleep(sandbox_seconds)
        assert self.probes.result(row) is EarlyProbe.SILENT
        self.packets.append(self.clock.monotonic())
        self.probes.attached(row, has_probed=False)

    async def run(self, seconds, *work):
        tasks = [asyncio.create_task(each) for each in work]
        await self.clock.advance(seconds)
        assert all(task.done() for task in tasks)
        await asyncio.gather(*tasks)


@pytest.mark.parametrize("sandbox_seconds", [lambda _: 0, lambda _: 0.9, lambda number: 4.5 - number / 10])
async def test_a_parents_peak_stays_below_that_of_probes_in_turn(sandbox_seconds):
    node = Node()
    await node.run(15, *(node.start(row(number), sandbox_seconds(number)) for number in range(1, 41)))

    peak = max(sum(start <= at < start + 1 for at in node.packets) for start in node.packets)
    assert peak <= PARENT_ARP_LIMIT < 4 / 0.075
    assert node.packets.count(node.packets[0]) > 1


async def test_only_pods_of_the_busy_parent_wait_and_they_can_give_up():
    node, other, late = Node(), row(50, parent="eth2"), row(51)
    await node.run(0.1, *(node.prepare(row(number)) for number in range(1, 8)))
    await node.run(0.1, node.prepare(late, gives_up=lambda: True), node.prepare(other))

    assert (node.probes.result(other), node.probes.result(late)) == (EarlyProbe.SILENT, None)


async def test_a_result_counts_for_a_few_seconds_and_only_for_its_addresses():
    node = Node()
    await node.run(MAX_AGE - 1, node.prepare(row(1)))
    assert (node.probes.result(row(1)), node.probes.result(row(1, host=2))) == (EarlyProbe.SILENT, None)

    await node.clock.advance(2)
    assert node.probes.result(row(1)) is None


@pytest.mark.parametrize(
    ("attached", "expected"),
    [
        (row(2, host=1), None),
        (replace(row(2, parent="eth2", addresses=["192.0.2.1/24"]), addresses=None), None),
        (row(2, host=1, vlan=7), EarlyProbe.SILENT),
    ],
)
async def test_a_result_ends_when_another_pod_of_the_wire_gets_the_address(attached, expected):
    node = Node()
    await node.run(0.1, node.prepare(row(1)))
    node.probes.attached(attached, has_probed=True)
    assert node.probes.result(row(1)) is expected
