"""Node access on an emulated NIC, with the links that other tests' kernels lack: ipvlan and VLANs."""

import pytest

from dragoman_testkit import objects
from tests.lab.network import link_names
from tests.lab.node import eventually

pytestmark = pytest.mark.extended

ACCESS = {"linkPlugins": {"nodeAccess": {"enabled": True}}}
NODE, POD = ("192.0.2.100", "2001:db8::100"), ("192.0.2.1", "2001:db8::1")
RP_FILTER = "/proc/sys/net/ipv4/conf/virt0/rp_filter"


def node_links():
    return [name for name in link_names() if name.startswith("drgnode")]


async def offer(lab, kind, device):
    entry = {"parentIfName": "virt0", "shared": True, "count": 4, "vlans": [100, 200]}
    await lab.offer(device, deviceManagerConfigs={kind: {"ifaces": [entry]}})
    lab.apply(objects.device_class(kind, objects.manager_is(kind), ACCESS))


async def give_addresses(lab, link):
    await lab.sh(f"ip link set {link} up; ip address add {NODE[0]}/24 dev {link}")
    await lab.sh(f"ip address add {NODE[1]}/64 dev {link} nodad")


def start(lab, name, kind, **parameters):
    lab.start_pod(name, {"addresses": [f"{POD[0]}/24", f"{POD[1]}/64"], **parameters}, objects.request("net", kind))


async def connected(lab, pod):
    return all([await lab.pings(None, each) for each in POD] + [await lab.pings(pod, each) for each in NODE])


async def test_an_ipvlan_pod_is_reached_unless_rp_filter_is_strict(lab):
    await offer(lab, "ipvlan", "virt0-iv")
    await give_addresses(lab, "virt0")
    start(lab, "app", "ipvlan")
    await lab.running("app")
    assert await connected(lab, "app")

    await lab.sh(f"echo 1 >{RP_FILTER}")
    try:
        await lab.until(lambda: "rp_filter of parent virt0 is strict" in str(lab.events("app")), "the pod is told")
    finally:
        await lab.sh(f"echo 2 >{RP_FILTER}")
    await eventually(lambda: connected(lab, "app"), "node and pod reach each other again")
    await lab.end("app")
    assert node_links() == []
    await lab.sh(f"echo 0 >{RP_FILTER}")


async def test_a_vlan_needs_the_nodes_own_link_and_is_served_again_after_a_reboot(lab):
    async def add_vlan():
        await lab.sh("ip link set virt0 up; ip link add storage link virt0 type vlan id 100")
        await give_addresses(lab, "storage")

    await offer(lab, "macvlan", "virt0-mv")
    await add_vlan()
    start(lab, "refused", "macvlan", vlan=200)
    start(lab, "app", "macvlan", vlan=100)
    await lab.running("app")
    assert await connected(lab, "app")
    await lab.until(lambda: "parent virt0.200 has no address" in str(lab.events("refused")), "the pod is told")
    await lab.end("refused")
    assert "virt0.200" not in link_names()

    async with lab.reboot():
        await add_vlan()
    await lab.running("app")
    await eventually(lambda: connected(lab, "app"), "node and pod reach each other again")
    await lab.end("app")
    assert node_links() == []
