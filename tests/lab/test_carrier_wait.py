"""A Network's NIC or VF loses its carrier when it moves into the pod, and has it back before the container starts."""

import asyncio

import pytest

from tests.e2e.setups import networks
from tests.lab.node import eventually
from tests.lab.sriov import vfs
from tests.policy import vlan_tags

pytestmark = pytest.mark.extended


@pytest.mark.parametrize("kind", ["netdev", "sriov"])
async def test_the_containers_first_command_sees_the_carrier(lab, kind):
    await asyncio.to_thread(vfs.create, 1 if kind == "sriov" else 0)
    lab.apply(*vlan_tags.open_network("lan", type=kind, parent="pf0", ranges=["192.0.2.0/24"]))
    pod = networks.pod("app", "lan")
    pod["spec"]["containers"][0]["command"] = ["sh", "-c", "ip -oneline link show lan; exec sleep infinity"]
    lab.apply(pod)
    await lab.running("app")

    container = lab.node.pods.container("app")
    await eventually(container.output, "the container shows its link")
    assert "LOWER_UP" in container.output()
