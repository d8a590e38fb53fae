"""Gives a sandbox pod's ``eth0`` the IPv4 addresses and routes that Flannel or Calico would.

Each function is called in the node's network namespace. ``fleet/test_primary_cni.py`` compares the result with a pod of
the real programs.
"""

import ipaddress
import json
from pathlib import Path

from dragoman_kit import netns
from tests.support.iproute import ip

POD_NETWORK = "10.244.0.0/16"
CALICO_GATEWAY = "169.254.1.1"


def flannel(pod, address):
    """Put the pod on the bridge ``cni0``, which the node's first pod creates, and route the pod network via it."""
    gateway = ipaddress.ip_interface(f"{address}/24").network[1]
    if "cni0" not in {link["ifname"] for link in show("link show")}:
        ip("link add cni0 type bridge")

    present = [each["local"] for link in show("address show dev cni0") for each in link["addr_info"]]
    if str(gateway) not in present and any("." in each for each in present):
        raise OSError(f"cni0 has another address than {gateway}")

    ip(f"address replace {gateway}/24 dev cni0", "link set cni0 up", f"link set {node_end(pod)} master cni0")
    _replace(pod, f"{address}/24", f"{POD_NETWORK} via {gateway}", f"default via {gateway}")


def calico(pod, address):
    """Route the pod's single address to its veth, behind a link-local gateway and a strict reverse path check."""
    link = node_end(pod)
    # The node answers for the gateway, which is no address of its own, as long as it has a default route.
    settings = {f"conf/{link}/proxy_arp": 1, f"neigh/{link}/proxy_delay": 0, f"conf/{link}/forwarding": 1}
    # Calico checks the reverse path in netfilter, which would need the program nft.
    settings |= {f"conf/{link}/rp_filter": 1, "conf/all/rp_filter": 0}
    for name, value in settings.items():
        Path("/proc/sys/net/ipv4", name).write_text(str(value))

    ip(f"route add {address} dev {link} metric 1024")
    _replace(pod, f"{address}/32", f"{CALICO_GATEWAY} dev eth0", f"default via {CALICO_GATEWAY}")


SHAPES = {"flannel": flannel, "calico": calico}


def show(command):
    return json.loads(ip(command, options=["-json"]))


def node_end(pod):
    """Return the name of the node's end of a pod's ``eth0``."""
    with netns.opened(str(pod)) as handle, netns.entered(handle):
        (eth0,) = show("link show eth0")
    return next(link["ifname"] for link in show("link show") if link["ifindex"] == eth0["link_index"])


def _replace(pod, address, *routes):
    with netns.opened(str(pod)) as handle, netns.entered(handle):
        commands = [f"address add {address} dev eth0", *(f"route add {route}" for route in routes)]
        ip("address flush dev eth0 scope global", *commands)
