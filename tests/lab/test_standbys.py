"""The new pod of a rolling update takes a fixed address over, on the kinds of link that need the lab's kernel."""

import asyncio
import itertools
from contextlib import AsyncExitStack

import pytest

from dragoman_testkit import netns
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.e2e.network_histories.moves.site import Node
from tests.e2e.setups.standbys import Lan
from tests.lab.features import EGRESS_HOOK, needs
from tests.lab.node import eventually, lab_node
from tests.lab.sriov import vfs
from tests.support.iproute import ip

pytestmark = [pytest.mark.extended, needs(EGRESS_HOOK)]

VLAN = 7


class HubLan(Lan):
    """The machine is in a VLAN of the cards' hub."""

    answer_seconds = 0.5

    def connect_machine(self):
        ip(f"link add link virt0 name eth0 netns {self.machine.netns.path} type vlan id {VLAN}")


class TwoNodeLan(Lan):
    """Each pod has a node of its name, whose link ``data0`` leads to the machine's bridge."""

    answer_seconds = 0.5

    def __init__(self, nodes, machine):
        self._nodes = nodes
        super().__init__(nodes["new"].harness, machine)

    def connect_machine(self):
        self.on_machine("link add eth0 type bridge")
        for name, node in self._nodes.items():
            peer = f"peer name data0 netns {node.namespace.netns.path}"
            self.on_machine(f"link add to-{name} up master eth0 type veth {peer}")
            with node.namespace.entered():
                ip("link set data0 up")

    def create(self, name, **details):
        """Bind the pod at once, since both nodes would try to run an unbound one."""
        super().create(name, **details)
        pod = self.harness.api.get("pods", name, "default")
        assert self._nodes[name].harness.node.pods.bind(pod)

    def mac(self, name):
        return self._nodes[name].harness.pod_links(name)["lan"].mac


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


@pytest.fixture
async def two_nodes():
    api, nodes = ApiServer(), {}
    async with AsyncExitStack() as stack:
        for name in ("old", "new"):
            await api.stop(for_now=True)  # Each node starts it.
            harness = await stack.enter_async_context(lab_node(name, api))
            nodes[name] = Node(harness, stack.enter_context(netns.pod()))
        for node in nodes.values():
            stack.callback(asyncio.create_task(node.run()).cancel)
        yield nodes


async def check_rolling_update(lan):
    """Check that the machine hears only the old pod, and then only the new one."""
    answers, is_done = [], False

    async def keep_asking():
        while not is_done:
            answers.append(await asyncio.to_thread(lan.answers))

    await lan.start("old", revision="aaa")
    await lan.is_served_by("old")
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(keep_asking())
        await lan.start("new", revision="bbb")
        await lan.has_roles(old=None, new="standby")
        old, new = lan.mac("old"), lan.mac("new")
        await lan.is_served_by("old")
        assert lan.neighbours() == {old}

        await lan.remove("old")
        await eventually(lambda: lan.neighbours() == {new}, "the machine has heard both announcements")
        await eventually(lambda: answers[-1] == {new}, "the new pod answers")
        is_done = True

    assert [macs for macs, _ in itertools.groupby(filter(None, answers))] == [{old}, {new}]
    await lan.is_served_by("new")
    await lan.has_roles(new=None)


async def test_on_ipvlan_a_pod_on_another_node_takes_over(two_nodes, machine):
    lan = TwoNodeLan(two_nodes, machine)
    lan.network(failover=False, type="ipvlan")

    def offering_nodes():
        return {body["spec"]["nodeName"] for body in lan.harness.slices() if body["spec"].get("devices")}

    await lan.harness.until(lambda: offering_nodes() == set(two_nodes), "both nodes offer the Network", 300)
    await check_rolling_update(lan)


async def test_on_a_vlan_a_pod_on_another_parent_takes_over(lab, machine):
    lan = HubLan(lab, machine)
    lan.network(failover=False, type="vlan", vlan=VLAN, parent=None, selectors=[{"ifNames": ["virt1", "pf1"]}])
    await check_rolling_update(lan)


async def test_a_pod_on_another_vf_takes_over(lab, machine):
    await asyncio.to_thread(vfs.create, 2)
    lan = HubLan(lab, machine)
    lan.network(failover=False, type="sriov", vlan=VLAN, parent="pf0")
    await check_rolling_update(lan)
