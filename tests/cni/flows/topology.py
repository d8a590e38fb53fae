"""The machines around a pod, each a network namespace.

The node is at the far end of ``eth0``. Each of two LANs has a neighbour and two routers. A host "behind" a machine is
one of its own addresses, and no machine forwards. So a flow works only if both directions take the right link and next
hop, as with NAT or a stateful firewall.
"""

import contextlib
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer

VERSIONS = (4, 6)
ROUTERS = (1, 254)
"""Their host numbers in each LAN."""
DEFAULT = {4: "0.0.0.0/0", 6: "::/0"}
HALVES = {4: ("0.0.0.0/1", "128.0.0.0/1"), 6: ("::/1", "8000::/1")}
WIDE = {4: "10.0.0.0/8", 6: "fd00::/16"}
"""Covers the cluster, and the hosts behind all routers."""


@dataclass(frozen=True, slots=True)
class Lan:
    name: str
    ipv4: str
    ipv6: str
    first_remote: int

    def host(self, version: int, number: int) -> str:
        return f"{self.ipv4 if version == 4 else self.ipv6}{number}"

    def cidr(self, version: int, number: int = 0) -> str:
        return f"{self.host(version, number)}/{24 if version == 4 else 64}"

    def remote(self, version: int, router: int) -> str:
        """Return the network behind a router."""
        number = self.first_remote + ROUTERS.index(router)
        return f"10.{number}.0.0/16" if version == 4 else f"fd00:{number}::0/32"


LANS = (Lan("lan0", "192.0.2.", "2001:db8::", 20), Lan("lan1", "198.51.100.", "2001:db8:1::", 30))


@dataclass(frozen=True, slots=True, order=True)
class Peer:
    role: str
    address: str
    machine: str


def _peers() -> Iterator[Peer]:
    internet = ("203.0.113.9", "2001:db8:f::9")
    at_node = {
        "internet": internet,
        "node": ("10.0.0.5", "fd00::5", *(LANS[0].host(version, 2) for version in VERSIONS)),
        "service": ("10.96.0.10", "fd00:96::a"),
        "pod": ("10.244.7.3", "fd00:244:0:7::3"),
        "intranet": ("10.200.0.1", "fd00:200::1"),
    }
    yield from (Peer(role, address, "node") for role, addresses in at_node.items() for address in addresses)
    for lan in LANS:
        for version, public in zip(VERSIONS, internet, strict=True):
            yield Peer("neighbour", lan.host(version, 200), f"{lan.name}-200")
            yield Peer("client", lan.host(version, 60), "node")
            for router in ROUTERS:
                prefix = lan.remote(version, router).partition("0/")[0]
                yield Peer("remote", f"{prefix}1", f"{lan.name}-{router}")
                yield Peer("internet", public, f"{lan.name}-{router}")
                yield Peer("client", f"{prefix}60", "node")


PEERS = tuple(_peers())
"""A ``client`` calls a node port that keeps its address. Only the node reaches the ``intranet``."""
CLUSTER_NETWORKS = ["10.96.0.0/12", "fd00:96::/108", *(peer.address for peer in PEERS if peer.role == "node")]
"""What an agent reads from the API server."""
LEASE = Offer(routes=(("10.21.0.0/16", "192.0.2.254"), ("0.0.0.0/0", "192.0.2.1")), seconds=3600)
_GATEWAYS = {4: "10.244.1.1", 6: "fe80::1"}
_ETH0 = {4: "10.244.1.2/24", 6: "fd00:244:0:1::2/64"}

type Machines = dict[str, netns.Pod]


def ip(namespace: netns.Pod, *commands: str) -> str:
    with namespace.entered():
        return subprocess.check_output(["ip", "-batch", "-"], input="\n".join(commands), text=True)


@contextlib.contextmanager
def machines() -> Iterator[Machines]:
    """Yield the machines by name, and ``host``, which has the LANs' parent links."""
    with netns.pod() as host, contextlib.ExitStack() as stack:
        _write_sysctls(host, {"ipv6/conf/default/disable_ipv6": 1})
        found = {name: stack.enter_context(netns.pod()) for name in {peer.machine for peer in PEERS}}
        for name, machine in found.items():
            _write_sysctls(machine, {"ipv4/conf/all/arp_ignore": 1, "ipv4/conf/all/arp_announce": 2})
            behind = [peer.address for peer in PEERS if peer.machine == name and peer.role != "neighbour"]
            ip(machine, "link set lo up", *(_add_address(address, "lo") for address in behind))
        for lan in LANS:
            ip(host, f"link add {lan.name} up type veth peer name {lan.name}-end", f"link set {lan.name}-end up")
            for number in (*ROUTERS, 200):
                machine = found[f"{lan.name}-{number}"]
                ip(host, f"link add wire link {lan.name} netns {machine.netns.path} type macvlan mode bridge")
                addresses = [_add_address(lan.cidr(version, number), "wire") for version in VERSIONS]
                ip(machine, "link set wire up", *addresses)
        yield found | {"host": host}


@contextlib.contextmanager
def pod(node: netns.Pod, versions: tuple[int, ...], rp_filter: int) -> Iterator[netns.Pod]:
    """Create a pod with ``eth0``, as the cluster's CNI plugin does."""
    with netns.pod() as created:
        _write_sysctls(created, {"ipv4/conf/all/rp_filter": rp_filter})
        peer = f"peer name eth0 netns {created.netns.path}"
        addresses = [_add_address(address, "wire") for address in ("10.244.1.1/24", "fe80::1/64")]
        ip(node, f"link add wire up type veth {peer}", *addresses, "route add fd00:244:0:1::/64 dev wire")
        commands = ["link set lo up", "link set eth0 up"]
        for version in versions:
            commands += [_add_address(_ETH0[version], "eth0"), f"route add default via {_GATEWAYS[version]} dev eth0"]
        ip(created, *commands)
        try:
            yield created
        finally:
            # The kernel ends a namespace later, and its links would answer for the next pod's addresses until then.
            with created.entered(), Netlink() as netlink:
                names = [link.name for link in netlink.links() if link.kind in ("veth", "macvlan")]
            ip(created, *(f"link set {name} group 7" for name in names), "link delete group 7")


def forget_neighbours(all_machines: Machines) -> None:
    """The next pod has the same addresses and other MACs. Setting a link's MAC empties its neighbour cache."""
    for machine in all_machines.values():
        with machine.entered(), Netlink() as netlink:
            if wire := netlink.link("wire"):
                netlink.set_link(wire.index, address=wire.mac)


def _add_address(address: str, link: str) -> str:
    return f"address add {address} dev {link}{' nodad' if ':' in address else ''}"


def _write_sysctls(namespace: netns.Pod, values: dict[str, int]) -> None:
    common = {"ipv6/conf/default/accept_dad": 0, "ipv4/conf/default/rp_filter": 0, "ipv4/conf/all/rp_filter": 0}
    with namespace.entered():
        for path, value in (common | values).items():
            Path("/proc/sys/net", path).write_text(str(value))
