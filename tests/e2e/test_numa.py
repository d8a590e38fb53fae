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


async def reports(trial, text):
    async def has_it():
        return text in str((await trial.agent.ask("overview"))["problems"])

    await eventually(has_it, f"the agent reports {text}")


@pytest.mark.variation
async def test_a_pinned_pod_with_a_distant_nic_is_warned(make_trial, tmp_path):
    write_files(tmp_path / "devices/system/node/node0", cpulist="0-3,8")
    write_files(tmp_path / "devices/system/node/node1", cpulist="4-7,9")
    trial = await make_trial(pools=[pool(1)])
    trial.configure(paths=trial.settings()["paths"] | {"sys": str(tmp_path)})
    await trial.start()
    cpus = {"near": [7, 9], "distant": [3, 8]}
    for name in cpus:
        trial.start_pod(name, {"podIfName": "net1"})
        await trial.running(name)
    pods = trial.node.kubelet.pods
    for uid, pod in pods.items():
        pods[uid] = replace(pod, containers=[replace(pod.containers[0], exclusive_cpus=cpus[pod.name])])
    await trial.agent.kill()
    await trial.start()

    await trial.until(lambda: trial.events("distant", "NumaMisaligned"), "the pod is warned")
    assert trial.events("distant", "NumaMisaligned") == [
        "the exclusive CPUs of container app are on NUMA node 0, while net1 (0000:81:10.0) is on NUMA node 1; "
        "check the kubelet's Topology Manager policy and the pod's NUMA token"
    ]
    assert not trial.events("near", "NumaMisaligned")
    assert not sockets(trial)


async def test_tokens_follow_the_devices_and_the_settings(make_trial):
    section = {"resources": [FAST], "checkSeconds": 3600}
    trial = await make_trial(pools=[pool(1)], pluginConfigs={"numa": section})
    trial.offer_uplink()
    await trial.start()
    await eventually(lambda: bool(sockets(trial)), "the tokens are served")

    async with grpc.aio.insecure_channel(f"unix:{sockets(trial)[0]}") as channel:
        watch = channel.unary_stream("/v1beta1.DevicePlugin/ListAndWatch", None, messages.DeviceList.FromString)
        lists = watch(b"", timeout=120, wait_for_ready=True)

        async def tokens_get(numa_nodes):
            found = None
            while found != numa_nodes:
                found = {tuple(node.id for node in each.topology.nodes) for each in (await lists.read()).devices}

        await tokens_get({(1,)})
        trial.reload(pools=[pool(0)], pluginConfigs={"numa": section | {"resources": [FAST, "example.com/other"]}})
        await tokens_get({(0,)})
        trial.reload(pools=[pool(0, deviceManagers=["dummy"]), pool(1, deviceManagers=["macvlan"])])
        await tokens_get({()})
        await reports(trial, f"pods with {FAST} are not aligned, because its devices are on the NUMA nodes 0, 1")
        trial.reload(pools=[{"name": "plain", "filter": {}}])
        await tokens_get(set())
        trial.reload(pluginConfigs={"numa": section | {"enabled": False}})
        await eventually(lambda: not sockets(trial), "the disabled plugin has stopped")

    # The sandbox's kubelet refuses device plugins.
    trial.reload(pluginConfigs={"numa": section | {"checkSeconds": 1}})
    await reports(trial, "no handler for plugin type")
    assert await trial.agent.terminate() == 0
    assert not sockets(trial)


@pytest.mark.variation
async def test_a_resource_that_was_removed_while_the_agent_was_down_stays_for_its_pod(make_trial):
    trial = await make_trial(pluginConfigs={"numa": {"resources": [FAST, "example.com/unused"]}})
    pod = objects.pod("app")
    pod["spec"]["nodeName"] = trial.node.name
    pod["spec"]["containers"][0]["resources"] = {"limits": {LIMIT: "1"}}
    trial.apply(pod)
    await trial.start()
    await eventually(lambda: len(sockets(trial)) == 2, "both resources are served")
    await trial.agent.kill()
    dead = set(sockets(trial))

    trial.configure(pluginConfigs={"numa": {"checkSeconds": 0.2}})
    trial.api.faults.forbid("/api/v1/pods", verb="list")
    await trial.start()
    await eventually(lambda: len(set(sockets(trial)) - dead) == 2, "both stay while the pods are unknown")
    trial.api.faults.clear()
    await eventually(lambda: len(sockets(trial)) == 1 and dead.isdisjoint(sockets(trial)), "one is served")
    [state_file] = trial.node.folder.glob("state/plugins/*/resources")
    assert state_file.read_text().split() == [FAST]
    trial.delete_pod("app")
    await eventually(lambda: not (sockets(trial) or state_file.exists()), "nothing is left")
