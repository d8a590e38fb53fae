"""Objects of the SR-IOV operator and the device plugin, and their pods, after ``dragoman multus convert``."""

import json
from contextlib import contextmanager

import pytest

from dragoman_kit.commands.manifests import Manifest
from dragoman_multus._migration.convert import Options, convert
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER
from tests.lab.hardware import NICS
from tests.lab.nics import VIRT0
from tests.lab.sriov import vfs


@contextmanager
def applied(lab, *bodies):
    """Convert the objects and apply the result."""
    results = convert([Manifest("file", body) for body in bodies], Options(driver=DRIVER))
    assert [error for result in results for error in result.errors] == []
    lab.apply(*(body for result in results for body in result.objects))
    try:
        yield
    finally:
        for fragment in lab.api.list("configfragments"):
            lab.api.delete("configfragments", fragment["metadata"]["name"])


def pod_on(*networks):
    """Return the pod ``app`` with one device of each network, whose resource has the network's name."""
    pod = objects.pod("app")
    pod["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": ",".join(networks)}
    pod["spec"]["containers"][0]["resources"] = {"limits": {f"example.com/{name}": 1 for name in networks}}
    return pod


def operator_objects():
    policies = {
        "kernel": {"mtu": 4000, "nicSelector": {"vendor": "8086", "pfNames": ["pf0#0-1"]}},
        "dpdk": {"deviceType": "vfio-pci", "nicSelector": {"pfNames": ["pf0#2-2"]}},
    }
    ipam = '{"type": "static", "addresses": [{"address": "192.0.2.5/24"}], "routes": [{"dst": "198.51.100.0/24"}]}'
    for name, spec in policies.items():
        common = {"resourceName": name}
        yield {"kind": "SriovNetworkNodePolicy", "metadata": {"name": name}, "spec": common | spec | {"numVfs": 4}}
        network = {"vlan": 100} | ({"ipam": ipam.replace(".5/", ".6/")} if name == "dpdk" else {"ipam": ipam})
        yield {"kind": "SriovNetwork", "metadata": {"name": name}, "spec": common | network}
    yield pod_on("kernel", "dpdk")


@pytest.mark.extended
async def test_two_policies_split_a_card_and_a_pod_gets_a_vf_of_each(lab):
    with applied(lab, *operator_objects()):
        await lab.running("app")

        assert (vfs.count(), len(lab.published())) == (4, 3)
        [link], [pf] = await lab.ip("link show net1", "app"), await lab.ip("link show pf0")
        assert (link["mtu"], pf["mtu"]) == (4000, 4000)
        assert [vfs.driver(index) for index in range(4)] == ["igbvf", "igbvf", "vfio-pci", "igbvf"]
        assert vfs.settings()[2]["vlan_list"] == [{"vlan": 100}]
        assert lab.node.pods.container("app").env["PCIDEVICE_EXAMPLE_COM_DPDK"] == vfs.path(2).name
        await lab.end("app")


@pytest.mark.extended
async def test_a_policy_gives_a_pod_its_vf_on_a_port_that_is_down_after_boot(lab):
    await lab.sh("ip link set pf0 down")
    spec = {"resourceName": "fast", "numVfs": 2, "nicSelector": {"pfNames": ["pf0"]}}
    policy = {"kind": "SriovNetworkNodePolicy", "metadata": {"name": "fast"}, "spec": spec}
    network = {"kind": "SriovNetwork", "metadata": {"name": "fast"}, "spec": {"resourceName": "fast"}}
    try:
        with applied(lab, policy, network, pod_on("fast")):
            await lab.running("app")

            sysctls = await lab.sh("cd /proc/sys/net; cat ipv4/conf/pf0/arp_ignore ipv6/conf/pf0/accept_ra")
            assert sysctls.split() == ["1", "0"]
            await lab.end("app")
    finally:
        await lab.sh("cd /proc/sys/net; echo 0 >ipv4/conf/pf0/arp_ignore; echo 1 >ipv6/conf/pf0/accept_ra")


@pytest.mark.extended
async def test_a_claim_that_tolerates_the_taint_gets_a_vf_of_a_port_without_a_link(lab):
    vfs.create(1)
    await lab.sh("ip link set pf0 down")
    await lab.offer(vfs.FIRST, deviceManagerConfigs=vfs.section())
    await lab.until(lambda: lab.published()[vfs.FIRST].get("taints"), "the VF is tainted")

    toleration = {"key": f"{DRIVER}/unhealthy", "operator": "Exists"}
    lab.start_pod("app", request=objects.request(tolerations=[toleration]))
    await lab.running("app")
    assert [result["device"] for result in lab.results(lab.claim_of("app"))] == [vfs.FIRST]


@pytest.mark.extended
async def test_a_virtio_resource_gives_a_pod_its_nic_but_never_the_uplink(lab):
    await lab.sh("ip address add 192.0.2.1/24 dev virt1; ip route add default via 192.0.2.254 dev virt1")
    resource = {"resourceName": "virtio", "resourcePrefix": "example.com", "selectors": {"drivers": ["virtio-pci"]}}
    config = json.dumps({"resourceList": [resource]})
    config_map = {"kind": "ConfigMap", "metadata": {"name": "sriovdp-config"}, "data": {"config.json": config}}
    annotations = {"k8s.v1.cni.cncf.io/resourceName": "example.com/virtio"}
    definition = {
        "kind": "NetworkAttachmentDefinition",
        "metadata": {"name": "virtio", "annotations": annotations},
        "spec": {"config": json.dumps({"cniVersion": "1.0.0", "type": "host-device"})},
    }
    with applied(lab, config_map, definition, pod_on("virtio")):
        await lab.running("app")

        [link] = await lab.ip("link show net1", "app")
        assert (link["address"], set(lab.published())) == (NICS["virt0"].mac, {VIRT0})
        assert "virt1 carries a default route of the host" in (await lab.run("status")).out
        await lab.end("app")
