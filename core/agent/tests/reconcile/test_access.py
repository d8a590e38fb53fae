"""A named claim passes only to the pods of a namespace that its Network or its class still admits."""

from dataclasses import replace

import pytest

from dragoman.model.allocations.admitted_pods import AdmittedPods
from dragoman.reconcile import describe
from dragoman_hookspecs import AllocatedNetwork, Device, Inventory, Prepared
from dragoman_kit.labels import LabelSelector
from dragoman_kit.namespace_access import NamespaceAccess
from tests.fakes.hooks import FakeManager
from tests.fakes.node import pod_consumer

from .sandboxworld import BUDGET, gate, run

OTHERS = NamespaceAccess(("payroll",))
SELECTED = NamespaceAccess((), LabelSelector(match_labels={"team": "payroll"}))
REFUSAL = "namespace default may not use lan; the pod starts once an administrator admits the namespace"
GUEST = {"kubevirt.io": "virt-launcher", "kubevirt.io/created-by": "instance-1"}
TARGET = GUEST | {"kubevirt.io/migrationJobUID": "migration-1"}


class Lan:
    """A node with the named claim ``a`` of the Network or class ``lan``. Its pods are ``first`` and ``next``."""

    def __init__(self, node, *, is_network):
        self.node, self.is_network = node, is_network
        node.source.pods = {"a-first": {"a"}, "a-next": {"a"}}
        claim = node.claim("a", "link", pod_claim_name=None)
        record = AllocatedNetwork(name="lan") if is_network else None
        result = replace(claim.results[0], device_class="lan", network_record=record)
        self.claim = replace(claim, results=(result,))
        node.source.put(self.claim)

    def close(self, access=OTHERS):
        if self.is_network:
            self.node.agent.closed_networks["lan"] = access
        else:
            self.node.source.classes["lan"] = [{"mtu": 1400}, access.written_into({})]

    def forget_admitted_pods(self):
        """Make the ledger that of an earlier release."""
        self.node.ledger.put_allocations([replace(row, admitted_pods=None) for row in self.node.ledger.allocations()])

    async def prepare(self, *pods):
        """Write the pending status, reserve the claim for these pods, and return the error of its prepare."""
        if rows := self.node.ledger.of_claim(self.claim.uid):
            await self.report(rows)
        consumers = tuple(pod_consumer(f"a-{pod}") for pod in pods)
        self.node.source.put(replace(await self.node.source.read(self.claim.ref), reserved_for=consumers))
        return (await self.node.prepare(self.claim)).error

    async def report(self, rows):
        self.node.source.apply(await describe.status(self.node.context, rows, {}, None))

    async def start(self, pod, number=1, labels=frozendict()):
        sandbox = replace(self.node.sandbox(self.claim, pod, number), labels=labels)
        await run(self.node, sandbox)
        return sandbox

    async def stop(self, sandbox):
        await self.node.sandboxes.stop_sandbox(sandbox, BUDGET)
        await self.node.clock.settle()

    async def restart(self, boot="b1"):
        running = self.node.sandboxes.running()
        while running and boot != self.node.ledger.boot_id:
            self.node.links.remove_namespace(running.pop().netns_path)
            self.node.hooks.attached.clear()
        self.node = self.node.restart(boot)
        await self.node.recover()
        await self.node.sandboxes.synchronize(running)
        await self.node.clock.settle()

    @property
    def holders(self):
        return [each.pod_name.removeprefix("a-") for each in self.node.ledger.attachments()]


@pytest.fixture(params=["network", "class"])
def lan_of(request, node_of):
    def create(**answers):
        is_network = request.param == "network"
        entry = "network-lan-0123456789" if is_network else "lan"
        device = Device(name="link", identity="tag:link", attributes={"entry": entry})
        return Lan(node_of(FakeManager(inventory=Inventory(devices=(device,)), answers=answers)), is_network=is_network)

    return create


@pytest.fixture
async def lan(lan_of):
    lan = lan_of()
    assert await lan.prepare("first") == ""
    return lan


@pytest.mark.parametrize("access", [OTHERS, SELECTED], ids=["list", "selector"])
@pytest.mark.parametrize("restarts", [False, True])
async def test_the_next_pod_waits_until_its_namespace_is_admitted_again(lan, access, restarts):
    first, waiting = await lan.start("first"), await lan.start("next")
    lan.close(access)
    if restarts:
        await lan.restart()
    await lan.stop(first)
    await lan.node.clock.advance(60)
    assert lan.holders == []
    assert REFUSAL in await gate(lan.node, waiting)
    assert REFUSAL in lan.node.events.events[-1].message
    assert "payroll" not in str(lan.node.events.events)

    lan.close(replace(access, names=("default",)) if access is OTHERS else access)
    lan.node.source.labels = {"team": "payroll"}
    await lan.node.clock.advance(10)
    assert (lan.holders, await gate(lan.node, waiting)) == (["next"], None)


async def test_a_pod_that_the_claim_was_prepared_for_is_checked_once_another_has_had_the_link(lan_of):
    lan = lan_of()
    await lan.prepare("first", "next")
    lan.close()
    first = await lan.start("first")
    await lan.start("next")
    assert lan.holders == ["first"]
    await lan.stop(first)
    assert lan.holders == []


async def test_a_claim_of_a_pod_group_passes_to_no_further_member(lan_of):
    lan = lan_of()
    group = replace(pod_consumer("team"), resource="podgroups")
    lan.node.source.put(replace(lan.claim, reserved_for=(group,)))
    assert (await lan.node.prepare(lan.claim)).error == ""
    first = await lan.start("first")
    lan.close()
    waiting = await lan.start("next")
    assert lan.holders == ["first"]

    await lan.stop(first)
    assert lan.holders == []
    assert REFUSAL in await gate(lan.node, waiting)


async def test_a_new_sandbox_of_the_same_pod_gets_the_link_although_a_refused_pod_has_waited_longer(lan):
    first = await lan.start("first")
    await lan.start("next")
    lan.close()
    await lan.stop(first)
    await lan.start("first", 2)
    assert lan.holders == ["first"]


@pytest.mark.parametrize("is_of_earlier_release", [False, True])
async def test_a_pod_that_the_link_has_passed_to_keeps_it_after_a_reboot(lan, is_of_earlier_release):
    await lan.stop(await lan.start("first"))
    await lan.start("next")
    if is_of_earlier_release:
        lan.forget_admitted_pods()
        await lan.restart()
    lan.close()

    await lan.restart("b2")
    assert REFUSAL in await lan.prepare("first")
    assert await lan.prepare("first", "next") == ""
    await lan.start("first", 2)
    await lan.start("next", 2)
    assert lan.holders == ["next"]


async def test_a_claim_that_is_prepared_anew_is_checked_then_and_at_the_attach(lan):
    first = await lan.start("first")
    await lan.report(lan.node.ledger.allocations())
    await lan.stop(first)
    await lan.node.unprepare(lan.claim)
    lan.close()
    assert REFUSAL in await lan.prepare("next")

    lan.close(NamespaceAccess(("default",)))
    assert await lan.prepare("next") == ""
    lan.close()
    await lan.restart()
    await lan.start("next")
    assert lan.holders == []


async def test_the_next_pod_starts_after_a_second_without_the_record_or_the_class(lan):
    await lan.stop(await lan.start("first"))
    lan.close()
    lan.node.agent.has_records.clear()
    lan.node.source.classes_away = True
    await lan.start("next")
    assert lan.holders == ["next"]


@pytest.mark.parametrize(("was_refused", "holders"), [(False, ["next"]), (True, [])])
async def test_without_the_labels_the_next_pod_starts_unless_it_was_refused_already(lan, was_refused, holders):
    first = await lan.start("first")
    await lan.start("next")
    lan.close(SELECTED)
    lan.node.source.away = not was_refused
    await lan.stop(first)
    lan.node.source.away = True
    await lan.node.clock.advance(60)
    assert lan.holders == holders


@pytest.mark.parametrize(
    ("first", "target", "holders"),
    [
        (GUEST, TARGET, ["next"]),
        ({}, TARGET, []),
        (GUEST, GUEST, []),
        (GUEST, TARGET | {"kubevirt.io/created-by": "instance-2"}, []),
    ],
    ids=["migration", "forged labels", "no migration", "another guest"],
)
async def test_only_the_guest_that_has_the_link_may_migrate(lan, first, target, holders):
    source = await lan.start("first", labels=first)
    lan.close()
    await lan.start("next", labels=target)
    await lan.stop(source)
    assert lan.holders == holders


async def test_a_device_without_a_link_is_refused_to_the_containers_of_a_further_pod(lan_of):
    lan = lan_of(setup_device=lambda *_: Prepared())
    await lan.prepare("first")
    first, admitted = await lan.start("first"), await lan.start("next")
    assert await gate(lan.node, admitted) is None

    lan.close()
    lan.node.source.pods["a-late"] = {"a"}
    late = await lan.start("late")
    assert [await gate(lan.node, first), await gate(lan.node, admitted)] == [None, None]
    assert REFUSAL in await gate(lan.node, late)
    (row,) = lan.node.ledger.allocations()
    assert row.admitted == AdmittedPods(uids=("a-first-uid", "a-next-uid"))


@pytest.mark.parametrize("lan_of", ["class"], indirect=True)
@pytest.mark.parametrize("answers", [{}, {"setup_device": lambda *_: Prepared()}], ids=["link", "no link"])
async def test_a_pod_that_ran_under_0_1_10_starts_after_a_reboot_into_this_release(lan_of, answers):
    lan = lan_of(**answers)
    await lan.prepare("first")
    await lan.stop(await lan.start("first"))
    await lan.stop(await lan.start("next"))  # The node shuts down in order, so no attachment names the pod.
    lan.forget_admitted_pods()
    lan.close()

    await lan.restart("b2")
    assert await lan.prepare("next") == ""
    assert await gate(lan.node, await lan.start("next", 2)) is None


@pytest.mark.parametrize("lan_of", ["class"], indirect=True)
async def test_only_a_further_pod_costs_a_request_even_if_the_claim_poses_as_a_templates(lan_of):
    lan = lan_of()
    lan.claim = replace(lan.claim, pod_claim_name="nic")
    lan.node.source.put(lan.claim)
    await lan.prepare("first")
    lan.close()
    first = await lan.start("first")
    assert (lan.holders, lan.node.source.class_reads) == (["first"], 0)

    await lan.stop(first)
    await lan.prepare("first", "next")
    await lan.start("next")
    assert lan.holders == []
