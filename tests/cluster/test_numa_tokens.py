"""The life of NUMA tokens in a real kubelet. sriov/test_alignment.py shows which CPUs it then chooses."""

import json
import signal

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.case import Case
from tests.cluster.harness.driver import agent as agents
from tests.cluster.harness.session import running_node

pytestmark = pytest.mark.extended

LIMIT = "numa.dragoman.dev/example.com_fast"
ATTRIBUTES = {"resourceName": {"value": "fast"}, "resource.kubernetes.io/numaNode": {"value": 1}}
SETTINGS = {
    "pools": [{"name": "lab", "filter": {"deviceManagers": ["dummy"]}, "attributes": ATTRIBUTES}],
    "pluginConfigs": {"numa": {"resources": ["example.com/fast"]}},
}


@pytest.fixture(scope="module")
def session_agent(request):
    """On a node of its own, because a Node never forgets a resource."""
    with running_node(request.session) as node:
        agents.install(node)
        node.api.apply(objects.device_class("lab"))
        node.api.apply(objects.template("nic", objects.request("net", "lab")))
        yield agents.Agent(node, settings=SETTINGS)


@pytest.fixture
def case(session_agent):
    session_agent.repair()
    case = Case(session_agent.node, session_agent, "default")
    case.delete(*(pod["metadata"]["name"] for pod in case.api.list("Pod")))
    return case


def create(case, name):
    pod = objects.pod(name, objects.of_template("nic"))
    pod["spec"]["containers"][0]["resources"]["limits"] = {LIMIT: "1"}
    case.create(pod)


def has_tokens(case):
    return case.api.get("Node", case.node.name)["status"]["allocatable"].get(LIMIT, "0") != "0"


def checkpoint(case):
    file = case.node.spaces.path("/var/lib/kubelet/device-plugins/kubelet_internal_checkpoint")
    return json.loads(file.read_text())["Data"]


def restarts(case, name):
    return case.pod(name)["status"]["containerStatuses"][0]["restartCount"]


def test_old_and_new_pods_have_the_numa_node_after_restarts_of_the_kubelet_and_the_agent(case):
    create(case, "first")
    case.running("first")

    case.node.parts["kubelet"].end(signal.SIGKILL)
    case.node.repair()
    case.create(objects.pod("plain", objects.of_template("nic")))
    case.running("plain")  # so the kubelet has found its plugins
    create(case, "second")
    case.running("second")

    case.agent.kill()
    case.until(lambda: not has_tokens(case), "the scheduler avoids the node")
    create(case, "third")
    case.event("third", "FailedScheduling", f"Insufficient {LIMIT}")
    kubeconfig = f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}"
    assert f"no node offers {LIMIT}" in case.agent.cli("explain", "pod/third", kubeconfig, check=False)
    case.agent.start()

    case.running("third", "second", "first")
    assert [restarts(case, name) for name in ("first", "second")] == [0, 0]
    assert [list(each["DeviceIDs"]) for each in checkpoint(case)["PodDeviceEntries"]] == [["1"]] * 3


def test_a_removed_resource_keeps_its_tokens_until_its_last_pod_ends(case):
    create(case, "app")
    case.running("app")
    assert case.agent.terminate() == 0
    case.until(lambda: not has_tokens(case), "the tokens end with the agent")

    case.agent.settings["pluginConfigs"] = {"numa": {"checkSeconds": 10}}
    case.agent.start()
    case.until(lambda: has_tokens(case), "they are back for the pod")
    case.delete("app")
    case.until(lambda: not has_tokens(case), "they are gone")


def test_a_reboot_fails_a_pod_with_a_token_and_its_replacement_runs(case):
    create(case, "old")
    case.running("old")
    case.node.reboot()
    case = Case(case.node, case.agent, "default")  # the API server is in a new namespace
    case.event("old", "UnexpectedAdmissionError")
    case.until(lambda: not has_tokens(case), "the scheduler avoids the node")
    create(case, "new")
    case.agent.start()
    case.running("new")
    case.phase("old", "Failed")  # only once the kubelet has unprepared its claim
    assert len(case.rows()) == 1
