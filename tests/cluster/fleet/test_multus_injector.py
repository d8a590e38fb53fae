"""What takes the place of network-resources-injector, on three nodes."""

import json
import re

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.harness.programs import helm, image
from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.multus import NETWORKS, STATUS, annotated, definition

pytestmark = [multus.NEEDS_MUTATING_POLICIES, pytest.mark.extended]

PAGE = helm.DEPLOY.parent / "docs" / "reference" / "multus.md"
LAN = {"type": "macvlan", "master": "uplink0", "ipam": {"type": "whereabouts", "range": "198.18.0.0/24"}}
ZONE = "example.com/zone"


@pytest.fixture(scope="module", autouse=True)
def _release(session_cluster):
    session_cluster.repair()
    with multus.installed(session_cluster, {"multus.namespaces": ["*"], "multus.keepClusterRoutes": True}):
        multus.wait_for_policies(session_cluster.api)
        yield


def test_the_documented_volume_has_what_app_netutil_reads(cluster, case):
    """See lib/v1alpha/network.go and hugepages.go in github.com/openshift/app-netutil."""
    (text,) = [each for each in re.findall(r"```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL) if "podnetinfo" in each]
    pod = yaml.safe_load(text)
    (container,) = pod["spec"]["containers"]
    container |= {"image": image.BUSYBOX, "command": ["sh", "-c", objects.FOREVER]}
    container["resources"]["limits"]["hugepages-2Mi"] = "0"  # The nodes have none.
    cluster.api.create(definition("fast", LAN))
    case.create(pod)
    case.running("dpdk")

    def annotations():
        lines = (line.partition("=") for line in case.exec("dpdk", "cat", "/etc/podnetinfo/annotations").splitlines())
        return {key: json.loads(value) for key, _, value in lines}

    _default, link = json.loads(case.until(lambda: annotations().get(STATUS), "the file has the status"))
    assert (link["name"], link["interface"]) == ("default/fast", "net1")
    assert f"inet {link['ips'][0]}/24" in case.exec("dpdk", "ip", "address", "show", "net1")
    assert (annotations()["multus.dragoman.dev/networks"], NETWORKS in annotations()) == ("default/fast", False)
    files = (f"/etc/podnetinfo/hugepages_2M_{part}_$CONTAINER_NAME" for part in ("request", "limit"))
    assert case.exec("dpdk", "sh", "-c", f"cat {' '.join(files)}").strip() == "00"
    cluster.api.delete("NetworkAttachmentDefinition", "fast")


def test_pods_of_two_definitions_on_one_parent_follow_their_labels(cluster, case):
    def label(node, *change):
        cluster.kubectl("label", "node", node, "--overwrite", *change)

    first, second, _ = (node.name for node in cluster.nodes)
    for zone in "ab":
        network = definition(zone, LAN)
        network["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/nodeSelector": f"{ZONE}={zone}"}
        cluster.api.create(network)
    label(first, f"{ZONE}=a")
    case.create(*(annotated(name, f"default/{name[0]}") for name in ("a1", "a2", "b1")))
    case.running("a1", "a2")
    case.event("b1", "FailedScheduling", "cannot allocate all claims")

    label(second, f"{ZONE}=b")
    case.running("b1")
    assert [case.pod(name)["spec"]["nodeName"] for name in ("a1", "a2", "b1")] == [first, first, second]
    for node, zone in ((first, "a"), (second, "b")):
        label(node, f"{ZONE}-")
        cluster.api.delete("NetworkAttachmentDefinition", zone)


def test_the_chart_value_keeps_services_on_eth0(cluster, case):
    ipam = LAN["ipam"] | {"routes": [{"dst": "0.0.0.0/0", "gw": "198.18.0.1"}]}
    cluster.api.create(definition("wan", LAN | {"ipam": ipam}))
    case.create(annotated("web", "default/wan"))
    case.running("web")
    service = cluster.api.get("Service", "kubernetes")["spec"]["clusterIP"]
    assert "dev eth0" in case.exec("web", "ip", "route", "get", service)
    assert "dev net1" in case.exec("web", "ip", "route", "get", "203.0.113.9")
    cluster.api.delete("NetworkAttachmentDefinition", "wan")
