"""The warning and the tokens in a whole agent. tests/cluster/sriov has them with a real kubelet."""

from dataclasses import replace

import grpc
import pytest

from dragoman_numa._proto import kubelet_pb2 as messages
from dragoman_testkit import objects
from dragoman_testkit.sysfs import write_files
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.numa_tokens import FAST, LIMIT, sockets


def pool(numa_node, **filter_):
    values = {"resourceName": "fast", "resource.kubernetes.io/numaNode": numa_node}
    values["resource.kubernetes.io/pciBusID"] = "0000:81:10.0"
    attributes = {key: {"value": value} for key, value in values.items()}
    return {"name": f"node-{numa_node}", "filter": filter_, "attributes": attributes}


async def reports(harness, text):
    async def has_it():
        return text in str((await harness.agent.ask("overview"))["problems"])

    await eventually(has_it, f"the agent reports {text}")


@pytest.mark.variation
async def test_a_pinned_pod_with_a_distant_nic_is_warned(make_harness, tmp_path):
    write_files(tmp_path / "devices/system/node/node0", cpulist="0-3,8")
    write_files(tmp_path / "devices/system/node/node1", cpulist="4-7,9")
    harness = await make_harness(pools=[pool(1)])
    harness.configure(paths=harness.settings()["paths"] | {"sys": str(tmp_path)})
    await harness.start()
    cpus = {"near": [7, 9], "distant": [3, 8]}
    for name in cpus:
        harness.start_pod(name, {"podIfName": "net1"})
        await harness.running(name)
    pods = harness.node.kubelet.pods
    for uid, pod in pods.items():
        pods[uid] = replace(pod, containers=[replace(pod.containers[0], exclusive_cpus=cpus[pod.name])])
    await harness.agent.kill()
    await harness.start()

    await harness.until(lambda: harness.events("distant", "NumaMisaligned"), "the pod is warned")
    assert harness.events("distant", "NumaMisaligned") == [
        "the exclusive CPUs of container app are on NUMA node 0, while net1 (0000:81:10.0) is on NUMA node 1; "
        "check the kubelet's Topology Manager policy and the pod's NUMA token"
    ]
    assert not harness.events("near", "NumaMisaligned")
    assert not sockets(harness)


async def test_tokens_follow_the_devices_and_the_settings(make_harness):
    section = {"resources": [FAST], "checkSeconds": 3600}
    harness = await make_harness(pools=[pool(1)], pluginConfigs={"numa": section})
    harness.offer_uplink()
    await harness.start()
    await eventually(lambda: bool(sockets(harness)), "the tokens are served")

    async with grpc.aio.insecure_channel(f"unix:{sockets(harness)[0]}") as channel:
        watch = channel.unary_stream("/v1beta1.DevicePlugin/ListAndWatch", None, messages.DeviceList.FromString)
        lists = watch(b"", timeout=120, wait_for_ready=True)

        async def tokens_get(numa_nodes):
            found = None
            while found != numa_nodes:
                found = {tuple(node.id for node in each.topology.nodes) for each in (await lists.read()).devices}

        await tokens_get({(1,)})
        harness.reload(pools=[pool(0)], pluginConfigs={"numa": section | {"resources": [FAST, "example.com/other"]}})
        await tokens_get({(0,)})
        harness.reload(pools=[pool(0, deviceManagers=["dummy"]), pool(1, deviceManagers=["macvlan"])])
        await tokens_get({()})
        await reports(harness, f"pods with {FAST} are not aligned, because its devices are on the NUMA nodes 0, 1")
        harness.reload(pools=[{"name": "plain", "filter": {}}])
        await tokens_get(set())
        harness.reload(pluginConfigs={"numa": section | {"enabled": False}})
        await eventually(lambda: not sockets(harness), "the disabled plugin has stopped")

    # The sandbox's kubelet refuses device plugins.
    harness.reload(pluginConfigs={"numa": section | {"checkSeconds": 1}})
    await reports(harness, "no handler for plugin type")
    assert await harness.agent.terminate() == 0
    assert not sockets(harness)


@pytest.mark.variation
async def test_a_resource_that_was_removed_while_the_agent_was_down_stays_for_its_pod(make_harness):
    harness = await make_harness(pluginConfigs={"numa": {"resources": [FAST, "example.com/unused"]}})
    pod = objects.pod("app")
    pod["spec"]["nodeName"] = harness.node.name
    pod["spec"]["containers"][0]["resources"] = {"limits": {LIMIT: "1"}}
    harness.apply(pod)
    await harness.start()
    await eventually(lambda: len(sockets(harness)) == 2, "both resources are served")
    await harness.agent.kill()
    dead = set(sockets(harness))

    harness.configure(pluginConfigs={"numa": {"checkSeconds": 0.2}})
    harness.api.faults.forbid("/api/v1/pods", verb="list")
    await harness.start()
    await eventually(lambda: len(set(sockets(harness)) - dead) == 2, "both stay while the pods are unknown")
    harness.api.faults.clear()
    await eventually(lambda: len(sockets(harness)) == 1 and dead.isdisjoint(sockets(harness)), "one is served")
    [state_file] = harness.node.folder.glob("state/plugins/*/resources")
    assert state_file.read_text().split() == [FAST]
    harness.delete_pod("app")
    await eventually(lambda: not (sockets(harness) or state_file.exists()), "nothing is left")
