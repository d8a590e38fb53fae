"""RDMA traffic between two pods that are not root and see only their own device nodes.

The lab's only RDMA driver is rxe, whose device the kernel deletes when its link changes namespace. So the pods get
links on a parent, and the character devices of that parent's RDMA device.
"""

import asyncio
from pathlib import Path

import pytest

from tests.lab import rdma
from tests.lab.features import RXE_IN_PODS, needs
from tests.lab.node import TIMEOUT, eventually
from tests.lab.rdma_pods import ADDRESSES, start_pods

pytestmark = [needs(RXE_IN_PODS), pytest.mark.extended]

ROUNDS = 3


def received(device):
    return int(Path("/sys/class/infiniband", device, "ports/1/hw_counters/rcvd_pkts").read_text())


async def rping(lab):
    """Each round is a send, an RDMA read and an RDMA write, whose data the client validates."""

    def run(pod, role):
        arguments = (role, "-a", ADDRESSES["server"], "-C", str(ROUNDS), "-v", "-V")
        return lab.node.pods.container(pod).exec("rping", *arguments)

    async def listens():
        return "LISTEN" in await lab.sh("rdma resource show cm_id", "server")

    async with asyncio.timeout(TIMEOUT), asyncio.TaskGroup() as group:
        group.create_task(run("server", "-s"))
        await eventually(listens, "the server listens")
        assert (await run("client", "-c")).count("ping data: rdma-ping-") == ROUNDS


async def test_rping_runs_between_ipvlan_pods_on_the_rdma_device_of_their_parent(lab, roce):
    """Both pods have the parent's MAC, so the packets turn round inside rxe."""
    ifaces = [{"parentIfName": "virt0", "shared": True, "count": 2}]
    await lab.offer("virt0-iv", deviceManagerConfigs={"ipvlan": {"ifaces": ifaces}})
    await start_pods(lab, {"server": "virt0", "client": "virt0"})

    await rping(lab)


async def test_rping_crosses_the_wire_between_vlan_pods_on_two_cards(lab, roce):
    ifaces = [{"parentIfName": parent, "vlans": [7]} for parent in ("virt0", "virt1")]
    await lab.offer("virt0-vlan7", "virt1-vlan7", deviceManagerConfigs={"vlan": {"ifaces": ifaces}})
    await start_pods(lab, {"server": "virt0", "client": "virt1"})
    for pod in ADDRESSES:
        await lab.sh(rdma.open_socket(pod), pod)

    await rping(lab)

    assert min(received("rxe_virt0"), received("rxe_virt1")) > ROUNDS
    assert received("idle_server") == received("idle_client") == 0
