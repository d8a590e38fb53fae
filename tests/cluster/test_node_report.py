"""The NodeReport on a real API server, with the CRD, the rights and the node policy that ``deploy/`` ships."""

import asyncio
import json

import pytest

from dragoman.kube.client.rest import KubeClient
from dragoman.status.node_report.client import NodeReportClient
from dragoman_kit.heartbeats import Heartbeat
from tests.cluster.harness import objects
from tests.cluster.harness.driver.kubeconfig import access
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.container_runtime import CONTAINERD
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.nodes.parts import authority
from tests.cluster.harness.programs import helm

CRD = f"--filename={helm.DEPLOY / 'crds' / 'nodereports.yaml'}"


@pytest.fixture
def from_laptop(case):
    admin = case.node.disk / "laptop.kubeconfig"
    admin.write_text(files.kubeconfig("admin", authority(case.node.disk)))
    case.node.kubectl("apply", CRD)
    case.node.kubectl("wait", "--for=condition=Established", "--timeout=120s", CRD)

    def run(*words):
        output = case.agent.cli(*words, "--kubeconfig", str(admin), "-o", "json", check=False)
        return json.JSONDecoder().raw_decode(output)[0]  # standard error follows

    yield run
    case.node.run("ip", "link", "set", "uplink0", "up")
    case.node.kubectl("delete", CRD)


@pytest.mark.extended
def test_a_laptop_sees_an_allocation_a_fault_and_a_dead_agent(case, from_laptop):
    def healthy():
        return [each["status"]["conditions"][0]["reason"] for each in case.api.list("NodeReport")]

    def reasons():
        return {each["reason"] for each in from_laptop("status")["problems"]}

    case.agent.settings["monitoring"] = {"heartbeat": 1}
    if CONTAINERD == "1.7":  # CDI is off by default there, so an agent that cannot check it is not healthy.
        case.agent.settings.setdefault("paths", {})["runtimeSocket"] = "/run/containerd/containerd.sock"
    case.agent.restart()
    pod = objects.pod("p", objects.of_template("nic"))
    pod["metadata"]["labels"] = {"app.kubernetes.io/name": "dragoman", "app.kubernetes.io/component": "controller"}
    case.create(objects.template("nic", objects.request("nic", "lab")), pod)
    case.running("p")
    case.until(lambda: healthy() == ["Healthy"], "the agent reports")
    (row,) = from_laptop("allocations", "--node", case.node.name)
    assert (row["pool"], row["podUIDs"]) == ("lab", [case.pod("p")["metadata"]["uid"]])

    case.node.run("ip", "link", "set", "uplink0", "down")
    case.until(lambda: healthy() == ["DeviceUnhealthy"], "the report names the fault")
    assert {"DeviceUnhealthy", "NoLeaderElection"} <= reasons()  # the pod passes for a controller without a Lease
    case.agent.kill()
    case.until(lambda: reasons() & {"AgentDown", "DeviceUnhealthy"} == {"AgentDown"}, "the report has expired")


@pytest.mark.extended
async def test_the_server_records_each_renewal_by_its_own_clock_and_a_candidates_apart(tmp_path):
    with fresh(("etcd", "kube-apiserver")) as machine:
        machine.kubectl("apply", CRD)
        machine.kubectl("wait", "--for=condition=Established", "--timeout=120s", CRD)
        machine.api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}})
        with machine.spaces.network():
            async with KubeClient(access(machine, tmp_path, {"token": "admin"}), timeout=60) as client:

                async def write(status):
                    await asyncio.sleep(1.1)  # managedFields has whole seconds
                    await NodeReportClient(client, node="n", driver="d").write(status)
                    return Heartbeat.of(machine.api.get("NodeReport", "n.d"), "status")

                first = await write({"renewTime": "2001-01-01T00:00:00Z"})
                assert 0 <= first.age(client.server_time) <= 60
                assert await write({"candidate": {"renewTime": "2001-01-01T00:00:01Z"}}) == first
                assert (await write({"renewTime": "2001-01-01T00:00:02Z"})).time > first.time
