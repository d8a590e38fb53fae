"""The turns of the probes during prepares, and how long their results count."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.model.allocations.records import AllocationKey, AllocationRow, ClaimRef
from dragoman.model.allocations.states import AllocationState
from dragoman.reconcile.addresses.early_probes import MAX_AGE, PROBES_PER_PARENT, EarlyProbes
from dragoman_hookspecs import AssignedAddresses, Device, DeviceError, EarlyProbe, Safeguards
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


def with_attributes(row, **attributes):
    return replace(row, device=replace(row.device, attributes=attributes))


class Node:
    def __init__(self):
        self.clock = VirtualClock()
        self.probes = EarlyProbes(self.clock)
        self.budget = asyncio.Event()
        self.budget.set()
        self.probing = 0

    async def prepare(self, row, gives_up=lambda: False):
        async def probe(has_given_up):
            self.probing += 1
            while not self.budget.is_set():
                if has_given_up():
                    raise DeviceError("it has given up")
                await self.clock.sleep(0.1)
            await self.clock.sleep(0.075)
            return EarlyProbe.SILENT

        await self.probes.run(row, probe, gives_up)

    async def run(self, seconds, *work):
        tasks = [asyncio.create_task(each) for each in work]
        await self.clock.advance(seconds)
        assert all(task.done() for task in tasks)
        await asyncio.gather(*tasks)


async def test_no_link_of_a_pod_waits_for_the_attach_of_the_others():
    node, rows = Node(), [row(number) for number in range(1, 33)]
    await node.run(0.5, *map(node.prepare, rows))
    assert {node.probes.result(each) for each in rows} == {EarlyProbe.SILENT}


async def test_only_ipv4_links_of_the_busy_parent_wait_for_a_turn_and_they_can_give_up():
    node, late = Node(), row(50)
    node.budget.clear()
    ipv6 = replace(row(51), addresses=AssignedAddresses(addresses=("2001:db8::1/64",)))
    others = [*map(row, range(1, PROBES_PER_PARENT + 2)), row(52, parent="eth2"), ipv6]
    waiting = asyncio.gather(*map(node.prepare, others))
    await node.run(0.1, node.prepare(late, gives_up=lambda: True))
    assert node.probing == PROBES_PER_PARENT + 2

    node.budget.set()
    await node.clock.advance(1)
    await waiting
    assert (node.probing, node.probes.result(late)) == (len(others), None)


async def test_a_probe_that_waits_for_the_budget_is_told_to_give_up():
    node = Node()
    node.budget.clear()
    with pytest.raises(DeviceError, match="given up"):
        await node.run(2, node.prepare(row(1), gives_up=lambda: node.clock.monotonic() > 1))
    assert node.probes.result(row(1)) is None


async def test_a_probe_has_no_result_if_another_pod_gets_the_address_meanwhile():
    node = Node()
    probing = asyncio.create_task(node.prepare(row(1)))
    await node.clock.advance(0.05)
    node.probes.attached(row(2, host=1))
    await node.clock.advance(0.05)
    await probing
    assert node.probes.result(row(1)) is None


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
        (row(2, host=1, parent="eth2"), EarlyProbe.SILENT),
        (row(2), EarlyProbe.SILENT),
        (with_attributes(row(2, host=1), parentIfName="eth1", vlan=7), EarlyProbe.SILENT),
        (with_attributes(row(2, host=1), pfName="eth1"), None),
    ],
)
async def test_a_result_ends_when_another_pod_of_the_wire_gets_the_address(attached, expected):
    node = Node()
    await node.run(0.1, node.prepare(row(1)))
    node.probes.attached(attached)
    assert node.probes.result(row(1)) is expected


async def test_the_thread_of_a_cancelled_prepare_is_told_to_give_up():
    node, checks = Node(), []

    async def probe(has_given_up):
        checks.append(has_given_up)
        await node.clock.sleep(60)

    prepare = asyncio.create_task(node.probes.run(row(1), probe, lambda: False))
    await node.clock.advance(1)
    assert not checks[0]()
    await cancel_and_wait(prepare)
    assert checks[0]()
