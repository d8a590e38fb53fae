"""Each kind of device that needs hardware or kernel modules, with a real kubelet and real containers."""

import json
import re
from pathlib import Path

import pytest
import yaml

from tests.cluster.harness import objects
from tests.cluster.sriov.objects import pool_of, template
from tests.cluster.sriov.site import SRIOV_POOL, example, tools_pod

pytestmark = pytest.mark.extended

README = Path(__file__).parents[3] / "plugins" / "sriov" / "README.md"
USER = 1000
NOT_ROOT = {"runAsUser": USER, "runAsGroup": USER, "capabilities": {"drop": ["ALL"]}}
CAP_IPC_LOCK = 14
TESTPMD = """exec dpdk-testpmd --lcores 0@0,1@0 --in-memory --no-telemetry -a "$PCIDEVICE_EXAMPLE_COM_DPDK" -- \
    --total-num-mbufs=2048 --no-mlockall --forward-mode=icmpecho --enable-hw-vlan-strip --stats-period=3600"""


def add_peer(site, vlan, address):
    """Give the node an address in a VLAN, on a card without VFs."""
    site.on_host(
        f"/bin/ip link delete peer 2>/dev/null || true; /bin/ip link add peer up link virt1 type vlan id {vlan};"
        f"/bin/ip address add {address}/24 dev peer"
    )


def test_a_node_config_creates_vfs_and_a_pod_sends_through_one_in_its_vlan(site):
    site.configure(**SRIOV_POOL)
    parameters = {"vlan": 1001, "podIfName": "sriov0", "interfaceSysctlIPv4": {"arp_filter": "1"}}
    claim = template("sriov-claim", "sriov-pool", addresses=["192.0.2.2/24"], **parameters)
    site.apply(objects.device_class("sriov-pool"), claim, tools_pod("app", "sriov-claim"))
    add_peer(site, 1001, "192.0.2.1")
    site.running("app")

    site.ping("app", "192.0.2.1")
    assert sorted(site.published()) == [f"0000-01-10-{function}" for function in (0, 2, 4, 6)]
    assert site.vlans_of_vfs("pf0") == [0, 0, 0, 1001]
    sysctl, cgroup = site.sh("app", "cat /proc/sys/net/ipv4/conf/sriov0/arp_filter /proc/self/cgroup").split()
    assert (sysctl, cgroup) == ("1", "0::/"), "only cgroup v2 has a single line"
    link, device = site.link("sriov0", "app"), site.metadata("app")
    network = {"interfaceName": "sriov0", "ips": ["192.0.2.2/24"], "hardwareAddress": link["address"]}
    assert device["networkData"] == network
    assert device["attributes"]["resource.kubernetes.io/pciBusID"] == {"string": link["parentdev"]}
    assert device["attributes"]["resource.kubernetes.io/numaNode"] == {"int": 0}

    def reported():
        return [
            each.get("networkData") for each in site.case.claim_of("app", "sriov-claim")["status"].get("devices", ())
        ]

    site.until(lambda: reported() == [network], "the claim's status has the link")

    site.delete_pods()
    assert site.vlans_of_vfs("pf0") == [0, 0, 0, 0]
    assert site.on_host(f"ls /sys/bus/pci/devices/{link['parentdev']}/net").startswith("eth")


@objects.NAMED_CAPACITY
def test_the_rx_queue_example_leases_the_highest_queue(site):
    site.configure(
        deviceManagerConfigs={"rxQueue": {"enabled": True, "ifaces": [{"ifName": "sim0", "count": 4}]}},
        pools=[{"name": "rx-queue-pool", "filter": {"deviceManagers": ["rxQueue"], "ifNames": ["sim0"]}}],
    )
    site.apply(*example("rx-queue"))
    site.running("rx-queue-app")

    device = site.metadata("rx-queue-app")
    assert (device["networkData"]["interfaceName"], device["attributes"]["rxQueueID"]) == ("eth0", {"int": 1})
    assert site.sh("rx-queue-app", "cd /sys/class/net/eth0/queues; echo rx-*").split() == ["rx-0", "rx-1"]
    site.until(
        lambda: '"physicalQueueID": 7' in json.dumps(site.case.claim_of("rx-queue-app", "queue")["status"]),
        "the claim names the last of the eight queues",
    )


def test_the_example_runs_on_the_vfs_of_the_readmes_fragment(site):
    blocks = re.findall(r"(?s)```yaml\n(.*?)```", README.read_text("utf-8"))
    fragment = yaml.safe_load(next(block for block in blocks if "kind: ConfigFragment" in block))
    fragment["spec"]["nodeSelector"]["matchLabels"] = {"kubernetes.io/hostname": site.guest.name}
    [group] = fragment["spec"]["spec"]["deviceManagerConfigs"]["sriov"]["groups"]
    group |= {"pfs": [{"ifNames": ["pf0"]}], "vfCount": 4}
    device_class = yaml.safe_load(next(block for block in blocks if "kind: DeviceClass" in block))
    workload = [each for each in example("sriov") if each["kind"] != "DeviceClass"]
    site.configure()

    site.apply(fragment, device_class, *workload)
    site.running("sriov-left", "sriov-right")

    site.ping("sriov-left", "192.0.2.2")
    assert site.vlans_of_vfs("pf0") == [0, 0, 100, 100]


def test_dpdk_runs_on_a_vf_in_a_container_that_is_not_root(site):
    site.configure()
    add_peer(site, 100, "192.0.2.1")
    network, documented = example("dpdk")
    network["spec"] |= {"parent": "pf0", "vfCount": 4}
    context = NOT_ROOT | {"capabilities": {"drop": ["ALL"], "add": ["IPC_LOCK"]}}
    pod = tools_pod("dpdk", script=TESTPMD, context=context)
    limits = documented["spec"]["containers"][0]["resources"]["limits"] | {"cpu": 1, "hugepages-2Mi": "256Mi"}
    pod["spec"]["containers"][0]["resources"] = {"limits": limits}
    site.apply_networks(network)
    site.apply(pod)
    site.running("dpdk")

    site.ping("host", "192.0.2.2")
    [neighbour] = json.loads(site.on_host("/bin/ip -json neighbour show 192.0.2.2 dev peer"))
    assert neighbour["lladdr"] == site.metadata("dpdk")["networkData"]["hardwareAddress"]
    status = dict(line.split(":\t", 1) for line in site.sh("dpdk", "cat /proc/1/status").splitlines())
    assert (set(status["Uid"].split()), int(status["CapEff"], 16)) == ({str(USER)}, 1 << CAP_IPC_LOCK)
    function = "/sys/bus/pci/devices/" + site.sh("dpdk", "echo $PCIDEVICE_EXAMPLE_COM_DPDK").strip()
    group, *nodes = site.sh("dpdk", f"basename $(readlink {function}/iommu_group); ls /dev/vfio").split()
    assert nodes == [group, "vfio"]

    site.delete_pods()
    assert site.on_host(f"readlink {function}/driver").endswith("/igbvf\n")


def test_only_containers_with_a_claim_can_open_the_rdma_device(site):
    ifaces = [{"parentIfName": "virt0", "shared": True, "count": 2}]
    site.configure(deviceManagerConfigs={"ipvlan": {"ifaces": ifaces}}, pools=[pool_of("ipvlan")])
    site.apply(
        objects.device_class("ipvlan", {"parentRdma": True}),
        template("server", "ipvlan", addresses=["198.51.100.1/24"]),
        template("client", "ipvlan", addresses=["198.51.100.2/24"]),
        tools_pod("server", "server", script="exec rping -s -P -a 198.51.100.1", context=NOT_ROOT),
        tools_pod("client", "client", context=NOT_ROOT),
    )
    site.running("server", "client")

    site.until(lambda: "LISTEN" in site.sh("server", "rdma resource show cm_id"), "the server listens")
    assert site.sh("client", "rping -c -a 198.51.100.1 -C 3 -v -V").count("ping data: rdma-ping-") == 3
    # Root may create the node, so only the device cgroup stands in its way.
    create = "mknod /dev/uverbs0 c $(tr : ' ' </sys/class/infiniband_verbs/uverbs0/dev)"
    assert "Operation not permitted" in site.on_host(f"{create}; cat /dev/uverbs0 2>&1 || true")


def test_a_pod_with_a_user_namespace_sends_through_a_vf(site):
    site.configure(**SRIOV_POOL)
    claim = template("mapped", "sriov-pool", podIfName="net1", addresses=["192.0.2.2/24"], vlan=1001)
    site.apply(objects.device_class("sriov-pool"), claim, tools_pod("app", "mapped", hostUsers=False))
    add_peer(site, 1001, "192.0.2.1")
    site.running("app")

    site.ping("app", "192.0.2.1")
    assert site.metadata("app")["networkData"]["ips"] == ["192.0.2.2/24"]
    assert site.sh("app", "cat /proc/self/uid_map").split()[1] != "0"
