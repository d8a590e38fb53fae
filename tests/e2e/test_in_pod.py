"""A third party's bridge inside the pod, over two NICs of the same claim, with the whole agent and real traffic."""

import socket
import subprocess
from contextlib import contextmanager, suppress

import pytest

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from dragoman_testkit import objects
from dragoman_testkit.bench import host_links
from dragoman_testkit.contract.base import without_index
from dragoman_testkit.netns import pod as machine
from dragoman_testkit.waiting import eventually
from tests.e2e import thirdparty

pytestmark = pytest.mark.variation

NICS = ("eth1", "eth2")
PEERS = {"eth1": "192.0.2.1", "eth2": "192.0.2.2"}
BRIDGE = {"podIfName": "br0", "ports": list(NICS), "addresses": ["192.0.2.9/24"], "mac": "02:00:00:00:00:09"}


def sh(commands):
    subprocess.run(["sh", "-ec", commands], check=True)


def plug(nic, peer):
    """Create a NIC whose cable leads to a machine of its own."""
    sh(f"ip link add {nic} address 02:00:00:00:01:0{nic[-1]} mtu 1600 type veth peer name wire netns {peer.netns.path}")
    with peer.entered():
        sh(f"ip address add {PEERS[nic]}/24 dev wire; ip link set wire address 02:00:00:00:02:0{nic[-1]} up")


@contextmanager
def inside(harness):
    with netns.opened(str(harness.node.pods.netns("app"))) as handle, netns.entered(handle):
        yield


def ports(harness):
    with inside(harness), Netlink() as netlink:
        bridge = netlink.link("br0")
        return {link.name for link in netlink.links() if bridge and link.master == bridge.index}


async def reaches(harness, nic, peer):
    with peer.entered():
        server = socket.socket(type=socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
    with inside(harness):
        client = socket.socket(type=socket.SOCK_DGRAM)

    def has_arrived():
        with suppress(OSError):
            client.sendto(b"hello", server.getsockname())
            return server.recvfrom(16)[1][0] == "192.0.2.9"

    with server, client:
        server.bind((PEERS[nic], 0))
        await eventually(has_arrived, f"a packet from the bridge's address leaves through {nic}")


async def start(make_harness):
    harness = await make_harness(
        deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": list(NICS)}]}, "podBridge": {}}
    )
    thirdparty.install(site := harness.node.folder / "site", "podbridge", "from tests.e2e.pod_bridge import plugin\n")
    harness.environ.update(thirdparty.path(site))
    harness.apply(objects.device_class("bridge", objects.manager_is("pod-bridge")))
    for nic in NICS:
        harness.apply(
            objects.device_class(nic, f'device.attributes["{objects.DRIVER}"].?ifName.orValue("") == "{nic}"')
        )
    return harness


async def test_a_bridge_waits_for_its_ports_gets_lost_ones_back_and_returns_them_as_they_were(make_harness):
    harness = await start(make_harness)
    with machine() as one, machine() as two:
        plug("eth1", one)
        plug("eth2", two)
        sh("ip link set eth1 up; ip link set eth2 up")
        before = without_index(host_links())
        await harness.start()

        # The attach of eth2 fails until the pod has the source address of this route.
        stuck = {"routes": [{"destination": "10.9.0.0/16", "source": "198.51.100.9"}]}
        requests = [objects.request(name, name) for name in ("bridge", *NICS)]
        spec = objects.devices(requests, [objects.config(BRIDGE, "bridge"), objects.config(stuck, "eth2")])
        harness.apply(objects.template("app", spec), objects.pod("app", templates={"nic": "app"}))
        await harness.until(
            lambda: "waits for its port, device nic-eth2" in str(harness.events("app")), "the pod says why"
        )
        await harness.until(lambda: bool(harness.waits("app")), "the container is refused")
        assert "br0" not in harness.pod_links("app")
        with inside(harness):
            sh("ip link set lo up; ip address add 198.51.100.9/32 dev lo")
        await harness.running("app")
        await reaches(harness, "eth1", one)
        await reaches(harness, "eth2", two)
        with inside(harness):
            index = socket.if_nametoindex("br0")

        with inside(harness):
            sh("ip link delete eth1")
        await harness.until(lambda: harness.events("app", "DeviceLost"), "the loss is reported")
        await reaches(harness, "eth2", two)
        await harness.agent.kill()
        plug("eth1", one)
        sh("ip link set eth1 up")
        await harness.start()
        await eventually(lambda: ports(harness) == set(NICS), "the port rejoins")
        await reaches(harness, "eth1", one)

        with inside(harness):
            assert socket.if_nametoindex("br0") == index
            sh("ip link delete br0")
        await eventually(lambda: ports(harness) == set(NICS), "the bridge is created again")
        await reaches(harness, "eth2", two)

        harness.delete_pod("app")
        await harness.ended("app")
        await harness.node.drain()
        assert await harness.agent.ask("allocations") == []
        after = without_index(host_links())
        assert [after[nic] for nic in NICS] == [before[nic] for nic in NICS]
