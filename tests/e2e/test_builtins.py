"""The core takes a device through its life cycle without any built-in."""

import pytest

from dragoman.control.messages import RemoteError
from dragoman_testkit import objects
from dragoman_testkit.sandbox.agent_process import AgentFailed
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.pod_network import ip_in_job

pytestmark = pytest.mark.variation


async def test_the_life_cycle_runs_with_all_built_ins_blocked(make_trial):
    trial = await make_trial(blockedPlugins=["builtin"])
    trial.agent.environ.update(trial.environ)
    links = trial.host_links()
    await trial.agent.launch()
    await trial.until(lambda: bool(trial.published()), "the devices are published")
    trial.start_pod("server", {"podIfName": "net1"})
    await trial.running("server")
    await trial.attached("server")
    assert "plugin builtin.status: it is listed in blockedPlugins, so" in trial.agent.log.read_text()
    link = trial.pod_links("server")["net1"]
    with pytest.raises(RemoteError, match="no control method 'status'"):
        await trial.agent.ask("status")
    with pytest.raises(AgentFailed, match=r"take builtin\.status out of blockedPlugins"):
        await trial.agent.ready()

    await trial.agent.kill()
    await trial.agent.launch()
    await eventually(lambda: trial.agent.log.read_text().count("is served as driver") == 2, "it serves again")
    assert trial.pod_links("server") == {"net1": link}

    trial.delete_pod("server")
    await trial.ended("server")
    assert (trial.host_links(), list(trial.node.cdi_dir.rglob("*.json"))) == (links, [])
    assert trial.api.list("nodereports") == []
    assert await trial.agent.terminate() == 0


async def test_parts_of_the_core_that_were_built_ins_cannot_be_blocked(make_trial):
    trial = await make_trial(blockedPlugins=["builtin", "builtin.pod_reports"])
    trial.agent.environ.update(trial.environ)
    trial.apply(objects.device_class("lan", objects.manager_is("dummy"), {"reportAs": {"name": "red/lan"}}))
    await trial.agent.launch()
    await trial.until(lambda: bool(trial.published()), "the devices are published")
    assert trial.agent.log.read_text().count("'builtin.pod_reports' has no effect; remove it") == 1

    services = {"metadata": {"name": "more"}, "spec": {"cidrs": ["10.200.0.0/16"]}}
    trial.apply({"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", **services})
    default = {"destination": "0.0.0.0/0", "gateway": "192.0.2.1"}
    parameters = {"podIfName": "net1", "addresses": ["192.0.2.5/24"], "routes": [default], "keepClusterRoutes": True}
    trial.start_pod("job", parameters, objects.request("net", "lan"))
    await trial.running("job")
    assert " dev net1 " in ip_in_job(trial, "route get 203.0.113.1")
    assert " dev eth0 " in ip_in_job(trial, "route get 10.200.0.10")
    annotations = trial.api.get("pods", "job", "default")["metadata"]["annotations"]
    assert "red/lan" in annotations["k8s.v1.cni.cncf.io/network-status"]

    more = len(trial.published()) + 1
    trial.reload(deviceManagerConfigs=trial.with_dummies(more))
    await trial.until(lambda: len(trial.published()) == more, "the new settings are in force")


async def test_status_works_without_the_built_ins_that_it_calls_and_names_them(make_trial):
    blocked = ["builtin.claim_problems", "builtin.fragments", "builtin.health", "builtin.monitoring", "vlan"]
    trial = await make_trial(blockedPlugins=blocked)
    await trial.start()
    await trial.until(lambda: bool(trial.api.list("nodereports")), "the node has reported")
    of_node, of_cluster = await trial.show("status"), await trial.show("status", trial.node.name)
    assert of_node["problems"] == []
    assert [note.partition(":")[0] for note in of_node["notes"]] == [f"plugin {name}" for name in blocked]
    assert of_cluster["notes"] == [f"node {trial.node.name}: {note}" for note in of_node["notes"]]
    assert (await trial.agent.ask("settings"))["values"]["blockedPlugins"] == blocked
