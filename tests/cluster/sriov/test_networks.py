"""Networks of VFs and with a VLAN, on a node that has no other settings. Pods join them with limits."""

import pytest

from tests.cluster.harness.programs import agent_image, build
from tests.cluster.sriov.site import tools_pod

pytestmark = [
    pytest.mark.extended,
    pytest.mark.skipif(build.minor() < 36, reason="DRAExtendedResource is off by default before 1.36"),
]

RED, GREEN, SHARED, WHOLE = 30, 31, 32, 33
"""VLANs. Each has the subnet ``198.18.VLAN.0/24``."""
_SEND_TAGS = """
import socket, sys
sender = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
sender.bind((sys.argv[1], 0))
for vlan in map(int, sys.argv[2:]):
    for _ in range(20):
        try:
            sender.send(bytes([255] * 6) + sender.getsockname()[4] + bytes([0x81, 0, 0, vlan, 0x88, 0xB5]) + bytes(60))
        except OSError:
            print("dropped", vlan)
"""


def router(vlan):
    return f"198.18.{vlan}.1"


def network(name, vlan, **spec):
    spec |= {"vlan": vlan, "ranges": [f"198.18.{vlan}.0/24"], "gateways": [router(vlan)]}
    return manifest(name, **spec)


def manifest(name, **spec):
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "Network", "metadata": {"name": name}, "spec": spec}


def joined(name, *networks):
    pod = tools_pod(name)
    limits = {f"deviceclass.resource.kubernetes.io/{each}": 1 for each in networks}
    pod["spec"]["containers"][0]["resources"] = {"limits": limits}
    return pod


def address(link):
    (found,) = (each["local"] for each in link["addr_info"] if each["family"] == "inet")
    return found


def add_router(site, card, vlan):
    """Give the node the gateway's address in a VLAN. The card is not the pods' parent, so packets cross the wire."""
    site.on_host(
        f"/bin/ip link add router{vlan} up link {card} type vlan id {vlan};"
        f"/bin/ip address add {router(vlan)}/24 dev router{vlan}"
    )


@pytest.fixture
def site(session_site):
    site = session_site
    site.clean()
    site.configure()
    yield site
    site.delete_pods()
    site.on_host(f"for vlan in {RED} {GREEN} {SHARED} {WHOLE}; do /bin/ip link delete router$vlan || true; done")


def test_two_networks_share_the_vfs_of_one_card_and_each_has_its_vlan(site):
    red = network("red", RED, type="sriov", parent="pf0", vfCount=4)
    site.apply_networks(red, network("green", GREEN, type="sriov", parent="pf0"))
    add_router(site, "virt1", GREEN)
    site.apply(joined("one", "red"), joined("both", "red", "green"))
    site.running("one", "both")

    links = [site.link("red", "one"), site.link("red", "both"), site.link("green", "both")]
    assert len({link["parentdev"] for link in links}) == 3
    assert [address(link).rpartition(".")[0] for link in links] == [f"198.18.{vlan}" for vlan in (RED, RED, GREEN)]
    assert site.vlans_of_vfs("pf0") == [0, RED, RED, GREEN]
    site.ping("one", address(links[1]))
    site.ping("both", router(GREEN))

    site.delete_pods()
    site.until(lambda: site.vlans_of_vfs("pf0") == [0, 0, 0, 0], "the VFs have no VLAN")


def test_a_macvlan_link_in_a_vlan_and_a_vlan_link_send_tagged_packets(site):
    shared = network("shared", SHARED, type="macvlan", parent="virt1")
    site.apply_networks(shared, network("whole", WHOLE, type="vlan", parent="virt1"))
    for vlan in (SHARED, WHOLE):
        add_router(site, "virt0", vlan)
    site.apply(joined("app", "shared", "whole"))
    site.running("app")

    assert site.link("shared", "app")["linkinfo"]["info_kind"] == "macvlan"
    assert site.link("whole", "app")["linkinfo"]["info_data"]["id"] == WHOLE
    # Each router has its address only in its VLAN.
    site.ping("app", router(SHARED))
    site.ping("app", router(WHOLE))

    parent = f"virt1.{SHARED}"
    assert parent in site.on_host("ls /sys/class/net").split()
    site.delete_pods()
    site.until(lambda: parent not in site.on_host("ls /sys/class/net").split(), "the node's VLAN interface is gone")


def test_vlan_networks_that_share_a_device_carry_packets_and_stay_apart(site):
    # Both have the same subnet, so only the VLAN can keep a pod from the other Network's.
    subnet = f"198.18.{RED}"
    red, green = network("red", RED), network("green", GREEN, addressPool={"network": "green"})
    red["spec"] |= {"type": "macvlan", "parent": "virt1", "ranges": [f"{subnet}.10-{subnet}.99/24"]}
    green["spec"] |= {"type": "macvlan", "parent": "virt1", "ranges": [f"{subnet}.100-{subnet}.199/24"], "gateways": []}
    site.apply_networks(red)
    devices = set(site.published())
    add_router(site, "virt0", RED)

    site.apply(green, *(joined(f"{name}-{number}", name) for name in ("red", "green") for number in (1, 2)))
    site.running("red-1", "red-2", "green-1", "green-2")
    results = [claim["status"]["allocation"]["devices"]["results"] for claim in site.api.list("ResourceClaim")]
    assert (len(results), len({result["device"] for (result,) in results})) == (4, 1)
    assert set(site.published()) <= devices  # those of an earlier test may have gone meanwhile
    assert "does not serve DeviceClass green" not in str(site.api.list("Event"))

    second = {name: address(site.link(name, f"{name}-2")) for name in ("red", "green")}
    site.ping("red-1", router(RED))  # across the wire, with its tag
    site.ping("red-1", second["red"])
    site.ping("green-1", second["green"])
    for pod, other in (("red-1", second["green"]), ("green-1", second["red"]), ("green-1", router(RED))):
        assert site.sh(pod, f"ping -c 3 -W 2 {other} >/dev/null && echo reached || echo apart").strip() == "apart"


def test_the_pods_of_untagged_networks_send_no_frame_into_the_vlan_of_a_closed_network(site):
    def received(vlan):
        return int(site.on_host(f"cat /sys/class/net/router{vlan}/statistics/rx_packets"))

    site.apply_networks(
        network("red", RED, type="macvlan", parent="virt1", namespaces=["red"]),
        manifest("red-vfs", type="sriov", parent="pf0", vfCount=4, vlan=RED, namespaces=["red"]),
        manifest("lan", type="macvlan", parent="virt1"),
        manifest("vfs", type="sriov", parent="pf0"),
    )
    for vlan in (RED, GREEN):
        add_router(site, "virt0", vlan)
    # The agent's image has Python. The runtime's default capabilities include NET_RAW.
    pod = joined("tenant", "lan", "vfs")
    pod["spec"]["containers"][0]["image"] = f"{agent_image.REPOSITORY}:{agent_image.STANDARD}"
    site.apply(pod)
    site.running("tenant")

    for link in ("lan", "vfs"):
        before = received(GREEN)

        def has_other_tag_arrived(link=link, before=before):
            """Send until the link has carrier. The other VLAN's frames come last, so the closed one's are through."""
            output = site.sh("tenant", f"python -c '{_SEND_TAGS}' {link} {RED} {GREEN}")
            return output.count(f"dropped {RED}") == 20 and received(GREEN) >= before + 20

        site.until(has_other_tag_arrived, f"the frames of {link} arrive in the open VLAN")
        assert received(RED) == 0
