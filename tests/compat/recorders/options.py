"""Write what single CDI specs, source checks, NUMA tokens and traffic classes store to ``recorded/``."""

import json
import shutil
from contextlib import asynccontextmanager

import pytest

from dragoman.kubelet.environment import prepare_environment
from dragoman_testkit import netns, objects
from dragoman_testkit.sysfs import write_files
from dragoman_testkit.waiting import eventually
from plugins.rdma.tests import simulated_node
from tests.compat.recorders import OUTPUT, save_node
from tests.e2e.harness import UPLINK
from tests.e2e.setups import numa_tokens
from tests.e2e.setups.source_check import CLASSES, Wire, create
from tests.e2e.workplace import workplace

MANAGERS = {
    "macvlan": {"ifaces": [{"parentIfName": UPLINK, "count": 16, "shared": True}]},
    "bridge": {"bridges": [{"name": "ports", "ifName": "br0"}]},
}
OPTIONS = {"singleCdiSpec": True, "pluginConfigs": {"numa": {"resources": [numa_tokens.FAST]}}}
PODS = ("checked", "port")
"""Named after their classes. The first is checked inside the pod, and the second on the node."""

prepare_environment()


@asynccontextmanager
async def wired_node(**settings):
    """Yield a node whose agent has not started, with another machine on its uplink and its bridge."""
    async with workplace() as make:
        harness = await make(deviceManagerConfigs=MANAGERS, **settings)
        with netns.pod() as machine:
            harness.wire = Wire(machine)
            yield harness


async def run_pods(harness):
    for name in PODS:
        manager, allowed = CLASSES[name]
        harness.apply(
            objects.device_class(name, objects.manager_is(manager), {"linkPlugins": {"sourceCheck": allowed}})
        )
        create(harness, name, name)
    pinned = objects.pod("pinned")
    pinned["spec"]["nodeName"] = harness.node.name
    pinned["spec"]["containers"][0]["resources"] = {"limits": {numa_tokens.LIMIT: "1"}}
    harness.apply(pinned)
    await harness.running(*PODS)
    await eventually(lambda: bool(numa_tokens.sockets(harness)), "the tokens are served")
    await harness.settled()


@pytest.mark.asyncio(loop_scope="session")
async def test_record():
    async with wired_node(**OPTIONS) as harness:
        await harness.start()
        await run_pods(harness)
        await harness.agent.kill()
        save_node(harness, OUTPUT / "options", ("deviceclasses", "resourceclaimtemplates", "pods", "resourceclaims"))
        shutil.copytree(harness.node.cdi_dir, OUTPUT / "options/cdi")


def test_record_a_traffic_class(tmp_path):
    """The node had the class 32 and the type of service 8. The pod has 106 and 96."""
    node = simulated_node.Node(tmp_path)
    write_files(node.device / "tc/1", traffic_class="Global tclass=32")
    link = node.attach(simulated_node.own(), traffic_class=106, tos=96)
    shutil.copytree(node.context.state_dir, OUTPUT / "rdma/state/plugins/rdma", ignore=shutil.ignore_patterns("sys"))
    (OUTPUT / "rdma/plan.json").write_text(json.dumps(link.plan) + "\n")
