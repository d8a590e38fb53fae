"""Real whereabouts creates IPPools for addresses that a pod of Dragoman already has."""

import json

import pytest

from tests.cluster.harness.projects import multus
from tests.cluster.harness.projects.real_multus import define_kind
from tests.cluster.migration.example import namespace

pytestmark = [pytest.mark.extended, multus.NEEDS_MUTATING_POLICIES]

GROUP = "whereabouts.cni.cncf.io"
OBJECTS = f"/apis/{GROUP}/v1alpha1/namespaces/kube-system"


def test_a_node_slice_and_an_overlapping_range_skip_our_address_also_after_the_clean_up(cluster, real):
    node = cluster.control_plane

    def cni(command, pod, **ipam):
        config = {"cniVersion": "1.0.0", "name": "lan", "type": "macvlan", "ipam": real.ipam(**ipam)}
        env = {"CNI_COMMAND": command, "CNI_CONTAINERID": pod, "CNI_IFNAME": "net1", "NODENAME": node.name}
        env |= {"CNI_NETNS": "/none", "CNI_PATH": "/none", "CNI_ARGS": f"K8S_POD_NAMESPACE=old;K8S_POD_NAME={pod}"}
        return node.spaces.run(real.binary, stdin=json.dumps(config), env=env)

    def add(pod, **ipam):
        return json.loads(cni("ADD", pod, **ipam))["ips"][0]["address"].partition("/")[0]

    def reservations():
        listed = node.api.request("GET", f"{OBJECTS}/overlappingrangeipreservations")["items"]
        return {each["metadata"]["name"]: each["metadata"]["uid"] for each in listed}

    define_kind(node, f"nodeslicepools.{GROUP}", "v1alpha1", "NodeSlicePool")
    slices = {
        "apiVersion": f"{GROUP}/v1alpha1",
        "kind": "NodeSlicePool",
        "metadata": {"name": "lan"},
        "status": {"allocations": [{"nodeName": node.name, "sliceRange": "198.18.0.0/28"}]},
    }
    node.api.request("POST", f"{OBJECTS}/nodeslicepools", slices)
    multus.upgrade(cluster, {"multus.namespaces": ["shop"]})
    ipam = real.ipam(range="198.18.0.1-198.18.0.1/24")
    cluster.api.create(multus.definition("lan", {"type": "macvlan", "master": "uplink0", "ipam": ipam}))
    shop = namespace(cluster, "shop")
    multus.wait_for_policies(shop.api)
    shop.create(multus.annotated("web", "default/lan"))
    shop.running("web")

    assert add("sliced", range="198.18.0.0/24", node_slice_size="/28") == "198.18.0.2"
    before = reservations()["198.18.0.1"]
    real.schedule_clean_up("@every 2s")
    shop.until(lambda: "198.18.0.2" not in reservations(), "the clean-up has run")
    shop.until(lambda: reservations().get("198.18.0.1", before) != before, "our reservation is back")
    real.schedule_clean_up("30 4 * * *")
    shop.until(lambda: "198.18.0.1" in reservations(), "it is there after the last clean-up")
    assert add("wider", range="198.18.0.0/16") == "198.18.0.2"

    ip_pools = ("198.18.0.0-24", "198.18.0.0-16", f"{node.name}-198.18.0.0-28")
    shop.until(lambda: all("1" in real.allocations(each) for each in ip_pools), "each IPPool has our entry")
    shop.delete("web")
    shop.until(lambda: not any("1" in real.allocations(each) for each in ip_pools), "our entries are gone")
    assert add("next", range="198.18.0.0/24") == "198.18.0.1"
