"""NUMA alignment under the policy single-numa-node. CPU 0 is reserved, so each NUMA node has one free CPU.

The node is booted for this module, which sorts first so that the shared one does not run beside it.
"""

import sys

import pytest
import yaml

from tests.cluster.harness.programs import helm
from tests.cluster.harness.projects import multus
from tests.cluster.sriov.conftest import booted_site
from tests.cluster.sriov.guest import TIMEOUT
from tests.cluster.sriov.site import tools_pod

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES, pytest.mark.timeout(2400)]

KUBELET = {"cpuManagerPolicy": "static", "topologyManagerPolicy": "single-numa-node", "reservedSystemCPUs": "0"}
CPU_OF_CARD = {"pf2": "2", "pf0": "1"}
"""pf2 comes first, because without a hint the kubelet takes the CPU of NUMA node 0."""
RESOURCES = [f"example.com/{card}" for card in CPU_OF_CARD]
VALUES = {
    "multus.resources": RESOURCES,
    "multus.rules": {"default": {"resources": RESOURCES}},
    "plugins.numa.resources": RESOURCES,
    "agent.resources": {"requests": {"cpu": "0"}},
}


@pytest.fixture(scope="module")
def site(request):
    with booted_site(request.session, KUBELET, VALUES) as site:
        policies = []
        for card in CPU_OF_CARD:
            spec = {"resourceName": card, "numVfs": 2, "nicSelector": {"pfNames": [card]}}
            policies.append({"kind": "SriovNetworkNodePolicy", "metadata": {"name": card}, "spec": spec})
            definition = multus.definition(card, {"type": "sriov"})
            definition["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/resourceName": f"example.com/{card}"}
            site.apply(definition)
        fragments = dragoman(site, "multus", "convert", "-f", "-", stdin=yaml.safe_dump_all(policies))
        site.cluster.kubectl("apply", "--filename=-", stdin=fragments)
        yield site


def dragoman(site, *words, **options):
    return site.cluster.control_plane.run(sys.executable, "-m", "dragoman", *words, **options)


def pinned(name, card, *, has_limit=True):
    pod = tools_pod(name)
    pod["metadata"]["annotations"] = {multus.NETWORKS: card}
    limits = {"cpu": 1, "memory": "128Mi"} | ({f"example.com/{card}": 1} if has_limit else {})
    pod["spec"]["containers"][0]["resources"] = {"limits": limits}
    return pod


def cards_with_tokens(site):
    allocatable = site.api.get("Node", site.guest.name)["status"]["allocatable"]
    return {card for card in CPU_OF_CARD if allocatable.get(f"numa.dragoman.dev/example.com_{card}", "0") != "0"}


def recreate_pods(site):
    site.delete_pods()
    site.until(lambda: cards_with_tokens(site) == set(CPU_OF_CARD), "the node has tokens")
    for card in CPU_OF_CARD:
        site.apply(pinned(card, card))
        assert site.case.phase(card, "Running", "Failed", limit=TIMEOUT)["status"].get("message") is None


def assert_aligned(site):
    script = "grep Cpus_allowed_list /proc/1/status | cut -f 2; cat /sys/class/net/net1/device/numa_node"
    assert site.sh("pf2", script).split() == [CPU_OF_CARD["pf2"], "1"]
    assert site.sh("pf0", script).split() == [CPU_OF_CARD["pf0"], "0"]
    for name in CPU_OF_CARD:
        status = site.case.pod(name)["status"]
        assert (status["phase"], status["containerStatuses"][0]["restartCount"]) == ("Running", 0)
        assert not site.case.events(name, "NumaMisaligned")


def test_a_pod_without_a_token_gets_a_distant_cpu_and_a_warning(site):
    site.apply(pinned("distant", "pf2", has_limit=False))
    site.running("distant")
    [event] = site.until(lambda: site.case.events("distant", "NumaMisaligned"), "the pod is warned")
    address = site.link("net1", "distant")["parentdev"]
    assert f"are on NUMA node 0, while net1 ({address}) is on NUMA node 1" in event["message"]
    kubeconfig = site.cluster.control_plane.disk / "admin.kubeconfig"
    assert event["message"] in " ".join(dragoman(site, "explain", "pod/distant", f"--kubeconfig={kubeconfig}").split())


def test_pods_get_the_cpus_of_their_vfs_also_after_restarts_of_the_kubelet_and_the_agent(site):
    recreate_pods(site)
    assert_aligned(site)

    site.restart_kubelet()
    assert_aligned(site)

    [agent] = site.agents()
    site.api.within(helm.NAME).delete("Pod", agent["metadata"]["name"])
    site.until(lambda: not cards_with_tokens(site), "the scheduler avoids the node")
    site.until(lambda: cards_with_tokens(site), "the new agent offers tokens")
    assert_aligned(site)
    recreate_pods(site)
    assert_aligned(site)
