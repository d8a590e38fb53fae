"""The commands of this checkout and of release 0.1.2 give true answers with each other's agents and controller."""

import json
import subprocess
import sys

import pytest

from tests.cluster.harness.case import Case
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.tools import environment
from tests.compat.releases import V0_1_2, create_environment

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

STUCK = 3
NETWORKS = {
    "sound": {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.0/24"}},
    "no-parent": {"type": "macvlan", "master": "absent0"},
    "no-carrier": {"type": "bridge", "bridge": "br7"},
    "no-plugin": {"type": "ipvlan", "master": "uplink1"},
}
CAUSES = {"no-parent": ["absent0"], "no-carrier": ["eth7", "carrier"], "no-plugin": ["ipvlan"]}
"""By waiting pod, which is named after its network: what the first line of ``explain`` must name."""


class Commands:
    """The program ``dragoman`` of one interpreter, run by the administrator."""

    def __init__(self, case, python):
        self._case, self._python = case, python

    def run(self, *words):
        """Return the exit code and standard output."""
        node, pipe = self._case.node, subprocess.PIPE
        command = [self._python, "-m", "dragoman", *words, f"--kubeconfig={node.disk / 'admin.kubeconfig'}"]
        with node.spaces.start(command, stdout=pipe, stderr=pipe, env=environment()) as process:
            output, errors = (each.decode() for each in process.communicate())
        print(*command, f"\n{output}{errors}")  # noqa: T201 - shown with a failure
        return process.returncode, output

    def rows(self, *words):
        code, output = self.run(*words, "--output=json")
        assert code == 0
        return json.loads(output)

    def explain(self, pod):
        return self.run("explain", f"pod/{pod}", f"--namespace={self._case.namespace}")


def check_status(commands, nodes, running):
    code, output = commands.run("status", "--cluster", "--output=json")
    status = json.loads(output)
    assert code != 0
    assert (status["nodes"], status["claims"], status["unreportedNodes"]) == (len(nodes), len(running), [])
    messages = [each["message"] for each in status["problems"]]
    for fault in ("eth7", "ipvlan"):
        assert [node for node in nodes if any(fault in each and node in each for each in messages)] == nodes
    assert [each for each in messages if not any(fault in each for fault in ("eth7", "ipvlan", "absent0"))] == []


def check_explain(commands, running):
    for pod, (_, address) in running.items():
        code, output = commands.explain(pod)
        assert (code, address in output, "uplink0" in output) == (0, True, True)
    for pod, words in CAUSES.items():
        code, output = commands.explain(pod)
        assert (code, [each for each in words if each in output.splitlines()[0]]) == (STUCK, words)


def check_listings(commands, nodes, running):
    """``running`` has the node and the address of each pod that runs. No two are on one node."""
    used = [node for node, _ in running.values()]
    devices = commands.rows("devices", "--cluster")
    found = sorted((each["node"], each["manager"], each["health"] == "Unhealthy") for each in devices)
    assert found == [(node, *device) for node in nodes for device in (("bridge", True), ("macvlan", False))]
    assert [each["node"] for each in devices if each["holders"]] == used

    rows = commands.rows("allocations", "--cluster")
    found = [(*each["pods"], each["node"], each["manager"], each["interface"], each["failure"]) for each in rows]
    assert found == [(pod, node, "macvlan", "net1", None) for pod, (node, _) in running.items()]

    found = [(each["poolName"], each["totalDevices"], each["allocatedDevices"]) for each in commands.rows("pools")]
    assert found == [(node, 2, used.count(node)) for node in nodes]

    rows = commands.rows("addresses")
    assert {each["pod"]: (each["node"], each["address"]) for each in rows if each["state"] == "InUse"} == running


def check(commands, nodes, running):
    check_status(commands, nodes, running)
    check_explain(commands, running)
    check_listings(commands, nodes, running)


def without_ipvlan(folder):
    """Return chart values that hide the plugin as if the image lacked it: Python uses a package's first metadata."""
    metadata = folder / "dragoman_ipvlan-0.dist-info" / "METADATA"
    metadata.parent.mkdir(parents=True)
    metadata.write_text("Metadata-Version: 2.1\nName: dragoman-ipvlan\nVersion: 0\n")
    return {
        "plugins.tests.hostPaths": [{"path": str(folder)}],
        "agent.extraEnv": [{"name": "PYTHONPATH", "value": str(folder)}],
    }


def wait_for_reports(cluster, case, tag):
    """Wait until only pods of this image run, and each node's own agent has reported its faults."""

    def reported():
        pods = cluster.api.within(helm.NAME).list("Pod")
        if not all(pod["spec"]["containers"][0]["image"].endswith(f":{tag}") for pod in pods):
            return False
        uids = {pod["metadata"]["uid"] for pod in pods}
        reports = [each.get("status", {}) for each in cluster.api.list("NodeReport")]
        current = [each for each in reports if each.get("podUID") in uids and not each.get("candidate")]
        problems = [str(each.get("problems")) for each in current if each.get("unhealthy") and each.get("withheld")]
        return sum("eth7" in each and "ipvlan" in each for each in problems) == len(cluster.nodes)

    def tainted():
        devices = (device for each in cluster.api.list("ResourceSlice") for device in each["spec"].get("devices") or ())
        return sum("taints" in each for each in devices) == len(cluster.nodes)

    def leads():
        api = cluster.api.within(helm.NAME)
        holders = [each["spec"].get("holderIdentity") or "" for each in api.list("Lease")]
        return any(each.startswith(pod["metadata"]["name"]) for each in holders for pod in api.list("Pod"))

    case.until(reported, f"the agents of {tag} report the faults")
    case.until(tainted, "the bridges are tainted")
    case.until(leads, "the controller holds its Lease")


def start(case, pod, node):
    """Start a pod on the sound network, and return its node and the address that its kernel has."""
    case.create(multus.annotated(pod, "default/sound", nodeName=node))
    case.running(pod)
    words = case.exec(pod, "ip", "address", "show", "net1").split()
    address = words[words.index("inet") + 1]

    def reported():
        entries = (each for claim in case.api.list("ResourceClaim") for each in claim["status"].get("devices", ()))
        return any(address in each.get("networkData", {}).get("ips", ()) for each in entries)

    case.until(reported, f"the claim of {pod} has its address")
    return node, address.partition("/")[0]


@pytest.fixture
def values(cluster):
    quick = {"agent.minReadySeconds": 0, "agent.maxSurge": len(cluster.nodes), "uninstall.enabled": False}
    return quick | {"multus.namespaces": ["*"]} | without_ipvlan(cluster.control_plane.disk / "without-ipvlan")


@pytest.fixture
def case(cluster, values):
    """Release 0.1.2 with the networks. The far end of each bridge's uplink is down."""
    cluster.import_images(agent_image.released_archive(V0_1_2))
    for node in cluster.nodes:
        node.ip("link add br7 up type bridge", "link add eth7 up master br7 type veth peer name eth7-wire")
    case = Case(cluster.control_plane, None, "mixed-versions")
    case.open()
    try:
        cluster.install(values | {"image.tag": V0_1_2[:7]}, "--wait", chart=agent_image.released_chart(V0_1_2))
        multus.wait_for_policies(case.api)
        for name, config in NETWORKS.items():
            cluster.api.create(multus.definition(name, config))
        yield case
    finally:
        case.close()
        multus.uninstall(cluster)
        for node in cluster.nodes:
            node.ip("link delete eth7", "link delete br7")


def test_the_commands_and_the_agents_of_0_1_2_and_of_today_work_together(cluster, case, values, tmp_path):
    today, released = Commands(case, sys.executable), Commands(case, create_environment(V0_1_2, tmp_path))
    nodes = [node.name for node in cluster.nodes]
    wait_for_reports(cluster, case, V0_1_2[:7])
    case.create(*(multus.annotated(name, f"default/{name}") for name in CAUSES))
    running = {"before": start(case, "before", nodes[0])}
    for pod in CAUSES:
        case.until(lambda pod=pod: case.pod(pod)["status"].get("resourceClaimStatuses"), f"{pod} has its claim")

    check(today, nodes, running)
    assert "port of bridge" not in today.explain("no-carrier")[1]

    multus.upgrade(cluster, values)
    wait_for_reports(cluster, case, agent_image.STANDARD)
    running["after"] = start(case, "after", nodes[1])

    check(released, nodes, running)
