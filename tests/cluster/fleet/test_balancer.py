"""Agents behind HAProxy and two API servers, with only an intermediate authority in their ``ca.crt``."""

import signal
import time

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.nodes import balancer, parts
from tests.cluster.harness.nodes.cluster import LIKE_PRODUCTION, pod_logs
from tests.cluster.harness.projects import multus
from tests.cluster.harness.scenarios import flows
from tests.cluster.harness.waiting import until

pytestmark = [pytest.mark.extended, pytest.mark.skipif(not LIKE_PRODUCTION, reason="the cluster has one API server")]

VALUES = {
    "plugins.policy.enforce": True,
    "settings.deviceManagerConfigs": {"macvlan": {"ifaces": [{"parentIfName": "uplink0", "count": 4}]}},
    "settings.pools": [{"name": "lan", "filter": {"parentIfNames": ["uplink0"]}}],
    "deviceClasses": {"lan": {"pool": "lan"}},
}


def publish_authority(machine, *, with_root):
    balancer.write_authority(machine.disk, with_root=with_root)
    machine.parts["kube-controller-manager"].end()
    machine.repair()
    wanted = parts.authority(machine.disk).read_text()
    until(lambda: machine.api.get("ConfigMap", "kube-root-ca.crt")["data"]["ca.crt"] == wanted, "pods get the new file")


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    session_cluster.switch.ip("address add 198.18.8.254/24 dev uplink0")
    try:
        publish_authority(session_cluster.control_plane, with_root=False)
        with multus.installed(session_cluster, VALUES):
            yield
    finally:
        publish_authority(session_cluster.control_plane, with_root=True)
        session_cluster.switch.ip("address delete 198.18.8.254/24 dev uplink0")


def logged(node, text):
    return [line for line in pod_logs(node, 100_000) if line.startswith("agent") and text in line]


def test_idle_agents_learn_the_timeout_and_then_stay_quiet(cluster):
    until(lambda: all(logged(node, "shortening watches") for node in cluster.nodes), "all have learned it", 300)
    before = [logged(node, "was interrupted") for node in cluster.nodes]
    time.sleep(2 * balancer.IDLE_TIMEOUT)
    assert [logged(node, "was interrupted") for node in cluster.nodes] == before


def test_a_new_policy_reaches_all_nodes_while_one_server_hangs(cluster, case):
    addresses = {node.name: f"198.18.8.{node.number}" for node in cluster.nodes}
    for name, address in addresses.items():
        config = objects.config({"addresses": [f"{address}/24"]})
        case.create(objects.template(name, objects.request("net", "lan"), config=[config]))
        case.create(objects.pod(name, objects.of_template(name), nodeSelector={"kubernetes.io/hostname": name}))
    case.running(*addresses)

    def passing():
        return [flows.passes(cluster.switch, address, flows.CLOSED, 2) for address in addresses.values()]

    until(lambda: all(passing()), "the pods are open")
    cluster.control_plane.parts[balancer.SECOND].send(signal.SIGSTOP)
    case.create(flows.policy("all", {flows.FOR_CLASS: "lan"}, {}, []))
    until(lambda: not any(passing()), "the pods are closed within the guaranteed time", 120)
