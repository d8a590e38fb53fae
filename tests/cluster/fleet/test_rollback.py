"""On three nodes under pod churn, the whole release is upgraded from the last one and rolled back.

Pods use the untagged network if the kernel's bridges cannot filter VLANs.
"""

import pytest

from dragoman_bridge._kernel import can_filter
from tests.chaos import installation, rules
from tests.chaos.checker import NAMESPACE, Checker
from tests.chaos.workload import SHAPES, Need, Shape, Workload
from tests.cluster.fleet.upgrading import TIMEOUT, Fleet
from tests.cluster.harness.nodes.node import UPLINKS
from tests.cluster.harness.programs import agent_image, helm
from tests.cluster.harness.projects import multus
from tests.cluster.harness.waiting import until

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

VLANS = (101, 102, 103)
RANGE = {"type": "whereabouts", "range": "198.19.200.0/24", "gateway": "198.19.200.1"}
ROUTED = {"plugins": [{"type": "bridge", "bridge": "br9", "ipam": RANGE}, {"type": "sbr"}]}


def values(cluster):
    rule = {"parents": [UPLINKS[0]], "bridges": ["br9"], "vlans": [0, *VLANS]}
    served = {"namespaces": [NAMESPACE], "coexist": False, "rules": {NAMESPACE: rule}}
    return installation.values(cluster) | {"multus": served, "agent.minReadySeconds": 0, "uninstall.enabled": False}


def shapes():
    churning, resident = VLANS[:2] if can_filter() else (0, 0)
    return (
        *(shape for shape in SHAPES if shape.name in ("exclusive", "named", "resident")),
        Shape("annotated", (Need("", rules.MULTUS),)),
        Shape("bridged", (Need("", rules.MULTUS, definition=f"vlan{churning}"),)),
        Shape("guest", (Need("", rules.MULTUS, definition=f"vlan{resident}"),), resident=True),
        Shape("routed", (Need("", rules.MULTUS, definition="routed"),)),
    )


@pytest.fixture
def fleet(cluster):
    fleet, api = Fleet(cluster), cluster.api.within(NAMESPACE)
    try:
        cluster.install(values(cluster) | {"image.tag": agent_image.RELEASED}, chart=agent_image.released_chart())
        wait_for_release(fleet, agent_image.RELEASED)
        api.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        api.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}})
        multus.wait_for_policies(api)
        for vlan in (0, *VLANS):
            ipam = {"type": "whereabouts", "range": f"198.19.{vlan}.0/24"}
            api.create(
                multus.definition(f"vlan{vlan}", {"type": "bridge", "bridge": "br9", "vlan": vlan, "ipam": ipam})
            )
        api.create(multus.definition("routed", ROUTED))
        with Checker(cluster) as fleet.checker, Workload(cluster, shapes=shapes(), pace=4.0) as fleet.load:
            fleet.load.wait_started(TIMEOUT)
            fleet.failures(handover=False)  # those while all pods start at once are not the upgrade's
            yield fleet
    finally:
        cluster.kubectl("delete", "pods,resourceclaims,resourceclaimtemplates", "--all", f"--namespace={NAMESPACE}")
        api.request("DELETE", api.path("Event"))  # kubectl needs minutes for so many
        multus.uninstall(cluster)


def wait_for_release(fleet, tag):
    def tags():
        pods = fleet.api.list("Pod", fieldSelector="status.phase!=Succeeded")
        return {pod["spec"]["containers"][0]["image"].rpartition(":")[2] for pod in pods}

    until(lambda: fleet.runs(tag) and tags() == {tag}, f"only agents and controllers of {tag} run", TIMEOUT)


def check_service(fleet):
    """The VLANs select one device, which every node offers, and each node starts new annotated pods."""
    api, nodes = fleet.cluster.api.within(NAMESPACE), len(fleet.cluster.nodes)

    def selected():
        selectors = str([api.get("DeviceClass", f"multus.{NAMESPACE}.vlan{vlan}")["spec"] for vlan in VLANS])
        devices = (device for body in api.list("ResourceSlice") for device in body["spec"].get("devices") or ())
        return sum(entry["string"] in selectors for device in devices if (entry := device["attributes"].get("entry")))

    def running():
        names = (pod["metadata"]["name"] for pod in api.list("Pod", fieldSelector="status.phase=Running"))
        return {name for name in names if "-bridged-" in name}

    def replace_bridged():
        """Delete one running pod of each node, and count a node once another pod runs there."""
        for name in running():
            slot = name.rpartition("-")[0]
            if slot not in deleted:
                deleted[slot] = name
                api.delete("Pod", name)
            elif name != deleted[slot]:
                replaced.add(slot)
        return len(replaced) == nodes

    deleted, replaced = {}, set()
    until(lambda: selected() == nodes, "the VLANs have one device on each node", TIMEOUT)
    until(replace_bridged, "each node starts a pod on the bridge", TIMEOUT)
    fleet.churn()
    assert fleet.failures(handover=True) == []


def start_vpn_pod(cluster, name):
    """Return a function that reads its routes and rules."""
    api = cluster.api.within(NAMESPACE)
    api.create(multus.annotated(name, '[{"name": "routed", "default-route": ["198.19.200.1"]}]'))
    until(lambda: api.get("Pod", name)["status"]["phase"] == "Running", "the pod runs", TIMEOUT)
    return lambda: cluster.kubectl("exec", f"--namespace={NAMESPACE}", name, "--", "sh", "-c", "ip route; ip rule")


def check_nothing_is_left(fleet):
    assert fleet.load.settle(TIMEOUT) == []
    fleet.load.drain()
    fleet.checker.check_clean()
    assert fleet.violations() == []


def test_pods_keep_starting_and_keep_their_routes_in_an_upgrade_and_a_rollback(cluster, fleet):
    read_old = start_vpn_pod(cluster, "old")
    old_routes = read_old()

    cluster.install(values(cluster))
    wait_for_release(fleet, agent_image.STANDARD)
    check_service(fleet)
    assert read_old() == old_routes
    read_new = start_vpn_pod(cluster, "new")
    new_routes = read_new()

    cluster.helm("rollback", helm.NAME)
    wait_for_release(fleet, agent_image.RELEASED)
    check_service(fleet)
    assert (read_old(), read_new()) == (old_routes, new_routes)
    cluster.kubectl("delete", f"--namespace={NAMESPACE}", "pod", "old", "new")
    check_nothing_is_left(fleet)
