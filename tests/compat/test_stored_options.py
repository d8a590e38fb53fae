"""Today's agent continues from a release's single CDI specs, source checks, NUMA tokens and traffic classes."""

import json
import shutil
import uuid
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_testkit.sysfs import write_files
from dragoman_testkit.waiting import eventually
from plugins.rdma.tests import simulated_node
from tests.compat.commits import V0_1_3, since
from tests.compat.recorders.options import OPTIONS, PODS, run_pods, wired_node
from tests.compat.releases import each_release
from tests.compat.stored import TRAFFIC_CLASSES, WITH_OPTIONS, edited_copy, oldest_and_last, restore
from tests.e2e.setups import numa_tokens
from tests.e2e.setups.cdi_files import metadata_file, spec_classes
from tests.e2e.setups.source_check import NO_NET_RAW, misjudged
from tests.policy import packets


def cdi_ids(folder):
    specs = [json.loads(path.read_text()) for path in folder.glob("*.json")]
    return {f"{spec['kind']}={device['name']}" for spec in specs for device in spec["devices"]}


async def check_and_delete_the_pods(harness):
    """The agent's own settings ask for neither single specs nor tokens."""
    assert not misjudged(harness, "checked")
    assert not misjudged(harness, "port", "addresses", "macs", wire="port")
    for name in PODS:
        assert spec_classes(harness, name) == ["guard"]
        assert b'"net1"' in harness.node.pods.container(name, "app").read(metadata_file())
    await eventually(lambda: len(numa_tokens.sockets(harness)) == 1, "the pinned pod keeps its tokens")

    await harness.node.drain()
    assert cdi_ids(harness.node.cdi_dir) == set()
    assert packets.run("/proc/thread-self/ns/net", "nft", "list", "tables") == ""


@pytest.mark.kernel
@pytest.mark.nftables
@pytest.mark.asyncio(loop_scope="session")
@oldest_and_last(WITH_OPTIONS)
async def test_pods_start_from_the_stored_state_with_the_cdi_ids_that_the_kubelet_has(stored):
    async with wired_node(singleCdiSpec=False) as harness:
        shutil.copytree(stored.path("state"), harness.node.state_dir, dirs_exist_ok=True)
        shutil.copytree(stored.path("cdi"), harness.node.cdi_dir, dirs_exist_ok=True)
        pods = [pod | {"status": pod["status"] | {"phase": "Pending"}} for pod in stored.all("Pod")]
        for pod in pods:  # The pods get new sandboxes, in which the source check refuses NET_RAW.
            pod["spec"]["containers"][0]["securityContext"] = NO_NET_RAW
        restore(harness.api, *stored.all("ResourceClaim"), *pods)

        await harness.start()
        await harness.running(*PODS)

        assert cdi_ids(harness.node.cdi_dir) == cdi_ids(stored.path("cdi"))
        await check_and_delete_the_pods(harness)


@pytest.mark.variation
@pytest.mark.kernel
@pytest.mark.nftables
@pytest.mark.asyncio(loop_scope="session")
@each_release(*since(V0_1_3))
async def test_running_pods_are_taken_over(released_python):
    async with wired_node(podUid=str(uuid.uuid4()), **OPTIONS) as harness:
        old = harness.agent
        old.python = released_python
        await harness.start()
        await run_pods(harness)

        harness.agent = harness.another_agent("new", podUid=str(uuid.uuid4()), singleCdiSpec=False, pluginConfigs={})
        await harness.start()
        assert await old.terminate() == 0

        await check_and_delete_the_pods(harness)


@pytest.mark.parametrize("stored", TRAFFIC_CLASSES, ids=str)
@pytest.mark.parametrize("source", ["plan", "file"])
def test_the_nodes_traffic_class_is_restored(stored, tmp_path, source):
    node = simulated_node.Node(tmp_path)
    write_files(node.device / "tc/1", traffic_class="Global tclass=106")
    node.tos().write_text("96")

    if source == "plan":
        link = node.attach(simulated_node.own(), traffic_class=106, tos=96)
        node.detach(replace(link, plan=json.loads(stored.path("plan.json").read_text())))
    else:
        boot_id = Path("/proc/sys/kernel/random/boot_id").read_text().strip()
        edited_copy(stored, "rdma", "traffic-classes/*", tmp_path, lambda change: change.update(boot_id=boot_id))
        node.bench.sweep()

    assert ((node.device / "tc/1/traffic_class").read_text(), node.tos().read_text()) == ("32", "8")
