"""A node boots after a power cut, with the kubelet's own delays. ``-s`` shows the times."""

import sys
import time

import pytest

from tests.cluster.fleet.pooled_network import RANGE, VALUES
from tests.cluster.harness import objects
from tests.cluster.harness.driver.agent import DRIVER
from tests.objects.addresses import address_pool

pytestmark = [pytest.mark.extended, pytest.mark.timeout(1200)]


@pytest.fixture(scope="module")
def node(session_cluster):
    session_cluster.repair()
    session_cluster.install(VALUES, "--wait", "--timeout=600s")
    session_cluster.kubectl("wait", "--for=condition=Established", "crd/addresspools.dragoman.dev")
    session_cluster.api.apply(address_pool("lan", RANGE))
    yield session_cluster.nodes[0]
    session_cluster.api.delete("AddressPool", "lan")
    session_cluster.uninstall()


def pod_on(node, name):
    return objects.pod(name, objects.of_template("lan"), nodeSelector={"kubernetes.io/hostname": node.name})


def slice_uids(case, node):
    slices = case.api.list("ResourceSlice", fieldSelector=f"spec.nodeName={node.name},spec.driver={DRIVER}")
    return {body["metadata"]["uid"] for body in slices}


def boot_with_waiting_pod(cluster, case, node, name):
    old_slices = case.until(lambda: slice_uids(case, node), "the node has slices")
    cluster.kubectl("cordon", node.name)
    node.power_off()
    case.create(pod_on(node, name))

    node.boot()
    case.until(lambda: not old_slices & slice_uids(case, node), "the kubelet has deleted the old slices")
    cluster.kubectl("uncordon", node.name)
    uncordoned_at = time.monotonic()
    case.running(name)
    sys.stdout.write(f"from the uncordon to pod {name}: {time.monotonic() - uncordoned_at:.0f} s\n")


def test_a_pod_that_waited_for_a_node_has_no_failed_prepare_in_three_boots(node, cluster, case):
    case.create(objects.template("lan", objects.request("net", "lan")))
    for name in ("first", "second", "third"):
        boot_with_waiting_pod(cluster, case, node, name)
        assert case.events(name, "FailedPrepareDynamicResources") == []
        case.delete(name)


def test_explain_names_the_crash_back_off_after_a_late_link_and_its_advice_helps(node, cluster, case):
    def explain():
        command = (sys.executable, "-m", "dragoman", "explain", f"--namespace={case.namespace}", "pod/web")
        return case.node.run(*command, f"--kubeconfig={case.node.disk / 'admin.kubeconfig'}", check=False)

    case.create(objects.template("lan", objects.request("net", "lan")), pod_on(node, "web"))
    case.running("web")
    node.power_off()
    node.power_on()
    node.ip("link set uplink0 down", "link set uplink0 name late0")
    node.repair()
    case.until(lambda: "back-off 2m40s" in str(case.pod("web")["status"]), "refusals have raised the back-off", 400)
    assert "delete the pod" not in explain(), "the link is still missing"

    node.ip("link set late0 name uplink0", "link set uplink0 up")
    cause = "the kubelet counted each attempt towards its crash back-off"
    text = case.until(lambda: cause in (text := explain()) and text, "explain names the back-off")
    sys.stdout.write(text)
    assert "delete the pod" in text

    case.delete("web")
    case.create(pod_on(node, "web"))
    case.running("web")
