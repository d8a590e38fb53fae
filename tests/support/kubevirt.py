"""Does to a pod's link what the bridge binding of KubeVirt 1.9 does, in the sandbox or on a real node.

A network namespace stands for the guest, and a veth pair for its tap. The guest is configured directly, with what
KubeVirt's DHCP server would give it. On a kernel without dummy links, the placeholder is an empty bridge.
"""

import hashlib
import json
import subprocess
from collections.abc import Callable, Sequence
from dataclasses import dataclass

LAUNCHER_LABELS = {"kubevirt.io": "virt-launcher"}


def interface_of(network):
    """Return the pod's interface for the name that a network has in the VirtualMachine."""
    return "pod" + hashlib.sha256(network.encode()).hexdigest()[:11]


def _run_here(*command):
    return subprocess.check_output(command, text=True)


@dataclass(frozen=True)
class Namespace:
    """A network namespace, with the function that runs a command on its machine."""

    path: str
    run: Callable[..., str] = _run_here

    @classmethod
    def on_node(cls, node, pod):
        """Return that of a running pod, given as its API object, on a node of the cluster harness."""
        container = pod["status"]["containerStatuses"][0]["containerID"].partition("//")[2]
        return cls(f"/proc/{node.runtime.cri.inspect(container)['pid']}/ns/net", node.run)

    def sh(self, *commands):
        return self.run("nsenter", f"--net={self.path}", "sh", "-ec", "\n".join(commands))

    def show(self, arguments):
        return json.loads(self.sh(f"ip -json {arguments}"))


@dataclass(frozen=True, kw_only=True)
class GuestNic:
    """What a guest learns in its first pod, and keeps when it migrates."""

    mac: str
    mtu: int
    address: str | None
    routes: Sequence[str]


@dataclass(frozen=True)
class TakenLink:
    """``suffix`` is the part of the interface's name from which KubeVirt derives the other names."""

    pod: Namespace
    suffix: str
    nic: GuestNic

    @property
    def port(self):
        """The link's new name."""
        return f"{self.suffix}-nic"

    def start_guest(self, guest: Namespace, nic: GuestNic | None = None):
        """Connect a namespace of the same machine as ``vnic``. In a migration's target, pass the source's ``nic``."""
        nic = nic or self.nic
        self.pod.sh(f"ip link set vm{self.suffix} netns {guest.path} name vnic")
        commands = ["echo 1 >/proc/sys/net/ipv4/conf/vnic/arp_notify"]  # QEMU announces a guest that has moved
        if nic.address:
            commands.append(f"ip address add {nic.address} dev vnic")
        commands.append(f"ip link set vnic address {nic.mac} mtu {nic.mtu} up")
        guest.sh(*commands, *(f"ip route replace {route} dev vnic onlink" for route in nic.routes))

    def stop_guest(self):
        """Disconnect the guest, as when it has migrated away."""
        self.pod.sh(f"ip link delete tap{self.suffix}")


def take_link(pod: Namespace, interface: str) -> TakenLink:
    """Take the link for a guest. KubeVirt does this once, after the pod's containers have started."""
    (link,) = pod.show(f"address show dev {interface}")
    addresses = [f"{info['local']}/{info['prefixlen']}" for info in link["addr_info"] if info["scope"] == "global"]
    taken = TakenLink(pod, interface.removeprefix("pod"), _discover(pod, link, addresses))
    nic = taken.nic
    bridge = f"k6t-{taken.suffix}"
    pod.sh(f"ip link add {bridge} up mtu {nic.mtu} type bridge")
    bridge_mac = pod.show(f"link show dev {bridge}")[0]["address"]
    if nic.address:
        pod.sh(f"ip address add 169.254.75.10/32 dev {bridge}")
    pod.sh(
        f"ip link set {interface} down",
        f"ip link set {interface} name {taken.port} address {bridge_mac} master {bridge}",
        f"ip link set {taken.port} type bridge_slave learning off",
        f"ip address flush dev {taken.port}",
        f"ip link set {taken.port} up",
        f"ip link add tap{taken.suffix} up mtu {nic.mtu} master {bridge} type veth peer name vm{taken.suffix}",
        f"ip link add {interface} type dummy 2>/dev/null || ip link add {interface} type bridge",
        f"ip link set {interface} address {nic.mac} mtu {nic.mtu}",
        *(f"ip address add {address} dev {interface}" for address in addresses),
    )
    if nic.address:
        pod.sh("echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore")
    return taken


def _discover(pod, link, addresses):
    routes = pod.show("-4 route show table main")
    assert all("dev" in route for route in routes), f"KubeVirt fails at a route without a link: {routes}"
    own = [route for route in routes if route["dev"] == link["ifname"]]
    ipv4 = next((address for address in addresses if "." in address), None)
    assert own or not ipv4, f"KubeVirt needs a route of {link['ifname']} in the main table"
    served = [f"{route['dst']} via {route['gateway']}" for route in own if ipv4 and "gateway" in route]
    return GuestNic(mac=link["address"], mtu=link["mtu"], address=ipv4, routes=served)
