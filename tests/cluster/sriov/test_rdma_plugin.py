"""dragoman-rdma with the mounts, capabilities and seccomp profile that the chart gives the agent."""

import re

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.programs import helm
from tests.cluster.sriov.guest import TIMEOUT
from tests.cluster.sriov.objects import pool_of, template
from tests.cluster.sriov.site import tools_pod

pytestmark = pytest.mark.extended

IN_AGENT = """
from pathlib import Path
from dragoman_kit.hardware._traffic_classes import TrafficClasses
from dragoman_rdma import _sysfs

classes = TrafficClasses(Path("/host/sys"))
print(classes.is_read_only("rxe0", "tos"))
for value in (106, 0):
    classes.write("rxe0", "tos", value)
    print(classes.read("rxe0", "tos"))
print(Path("/host/sys/kernel/config/rdma_cm/rxe0").exists())
print(Path(f"/proc/self/fd/{_sysfs._mount_sysfs()}/class/infiniband/rxe0/ports/1/link_layer").read_text())
"""


def test_a_container_gets_its_device_list_and_gid_index_and_the_device_is_counted(site):
    ifaces = [{"parentIfName": "virt0", "shared": True, "count": 2}]
    site.configure(deviceManagerConfigs={"ipvlan": {"ifaces": ifaces}}, pools=[pool_of("ipvlan")])
    pod = tools_pod("worker", "worker")
    pod["spec"]["containers"][0]["env"] = [{"name": "NCCL_IB_HCA", "value": "mlx5"}]
    site.apply(
        objects.device_class("ipvlan", {"parentRdma": True, "linkPlugins": {"rdma": {"deviceLists": ["nccl"]}}}),
        template("worker", "ipvlan", addresses=["198.51.100.1/24"]),
        pod,
    )
    site.running("worker")

    index = site.metadata("worker")["attributes"]["rdmaGidIndex"]["int"]
    seen = site.sh("worker", f"echo $NCCL_IB_HCA; cat /sys/class/infiniband/rxe0/ports/1/gids/{index}")
    assert seen.split() == ["=rxe0:1", "0000:0000:0000:0000:0000:ffff:c633:6401"]
    sample = re.compile(r'dragoman_rdma_retransmissions_total\{device="rxe0",namespace="",network="",pod=""')
    site.until(lambda: sample.search(site.on_host("wget -qO- http://127.0.0.1:9473/metrics")), "rxe0 is counted")


def test_the_agents_container_can_set_the_traffic_class_and_mount_a_sysfs(site):
    """No pod of this node can have an RDMA device to itself, so the plugin's code is called directly."""
    [agent] = site.agents()
    command = ("exec", "--namespace", helm.NAME, agent["metadata"]["name"], "--", "python", "-c", IN_AGENT)
    assert site.cluster.kubectl(*command, limit=TIMEOUT).split() == ["False", "106", "0", "False", "Ethernet"]
