"""A pod between a node and a LAN, each a network namespace."""

import json
import socket
import subprocess
import time
from pathlib import Path

from dragoman_hookspecs import Link, Parameters, Route
from dragoman_kit.pod import move_back, move_in, snapshot
from tests.support.iproute import wait_until_local

GATEWAYS = ("192.0.2.1", "2001:db8::1")
DEFAULTS = tuple(Route(destination="default", gateway=gateway) for gateway in GATEWAYS)
NEIGHBOURS, REMOTE = ("192.0.2.200", "2001:db8::200"), ("203.0.113.1", "2001:db8:f::1")
ETH0, NODE = ("10.244.1.2", "fd00:244:0:1::2"), ("172.16.0.5", "fd00:172::5")
CLUSTER = ("10.96.0.10", "fd00:96::a", "10.244.77.3", "fd00:244:0:77::3", "169.254.20.10")
"""A Service of each family, a pod of another node, and a node-local DNS cache."""
SERVICES = ("10.96.0.0/12", "fd00:96::/108")
TUNNEL_PEERS = ("172.31.0.1", "2001:db8:e::1")
CLUSTER_DEFAULTS = {
    "bridge": ("route add 10.244.1.0/24 dev eth0", "route add default via 10.244.1.1"),
    "calico": ("route add 169.254.1.1 dev eth0", "route add default via 169.254.1.1"),
    "cilium": ("route add 10.244.1.1 dev eth0", "route add default via 10.244.1.1 mtu 1450"),
    "onlink": ("route add default via 10.244.1.1 dev eth0 onlink",),
}


def ip(namespace, *commands):
    with namespace.entered():
        return subprocess.check_output(["ip", "-batch", "-"], input="\n".join(commands), text=True)


def add_addresses(link, addresses):
    return [f"address add {each} dev {link}" + " nodad" * (":" in each) for each in addresses]


def own(number):
    return f"192.0.2.{number + 10}", f"2001:db8::{number + 10}"


def mac(number):
    return f"02:00:00:00:01:{number:02x}"


def udp(namespace, address, *, bind=True, device=""):
    with namespace.entered():
        made = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)
    made.settimeout(30)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, device.encode())
    if bind:
        made.bind((address, 0))
    return made


def exchange(client, server):
    """Send a request and its reply, and return the client's address as the server sees it."""
    with client, server:
        client.sendto(b"request", server.getsockname())
        _, sender = server.recvfrom(100)
        server.sendto(b"the reply", sender)
        assert client.recv(100) == b"the reply"
    return sender[0]


def change_lease(server, **changes):
    """Return once the client renews the changed lease, and so has applied it."""
    server.change(refuses_others=False, **changes)
    seen = len(server.transactions)
    deadline = time.monotonic() + 60
    while len(server.transactions) < seen + 2:
        assert time.monotonic() < deadline
        time.sleep(0.05)


def create_tunnel(site):
    addresses = add_addresses("tunnel", ("172.31.0.2/24", "2001:db8:e::2/64"))
    ip(site.pod, "link add tunnel up type veth peer name far", "link set far up", *addresses)


def repair(site, **parameters):
    ip(site.pod, "link delete net1")
    site.detach(1)
    site.attach(1, **parameters)


class Site:
    """A pod with strict reverse-path filtering. ``eth0`` leads to ``node``, each other link to a port of ``lan``."""

    def __init__(self, host, pod, node, lan, cni):
        self.host, self.pod, self.node, self.lan = host, pod, node, lan
        self.attached = {}
        for each in (pod, node, lan):
            with each.entered():
                Path("/proc/sys/net/ipv6/conf/default/accept_dad").write_text("0")
                Path("/proc/sys/net/ipv4/conf/all/rp_filter").write_text(str(int(each is pod)))
        ip(lan, "link set lo up", "link add switch address 02:00:00:00:02:01 up type bridge mcast_snooping 0")
        ip(lan, *add_addresses("switch", ("192.0.2.1/24", "2001:db8::1/64", *NEIGHBOURS)), *add_addresses("lo", REMOTE))
        ip(pod, "link set lo up", f"link add eth0 up type veth peer name pod netns {node.netns.path}")
        ip(node, "link set lo up", "link set pod up", *add_addresses("lo", (*NODE, *CLUSTER)))
        ip(node, *add_addresses("pod", ("10.244.1.1/24", "169.254.1.1", "fe80::1/64")), f"route add {ETH0[1]} dev pod")
        ip(pod, *add_addresses("eth0", ETH0), *CLUSTER_DEFAULTS[cni], "route add default via fe80::1 dev eth0")
        with pod.entered():
            wait_until_local(ETH0[1])

    def cable(self, number):
        self.host.add_link(f"nic{number}", "veth", peer=f"port{number}", address=mac(number))
        with open(self.lan.netns.path) as handle:  # noqa: PTH123
            self.host.set_link(self.host.link(f"port{number}").index, net_ns_fd=handle.fileno())
        ip(self.lan, f"link set port{number} master switch up")
        return snapshot(Link(name=f"nic{number}", identity=f"mac:{mac(number)}"))

    def attach(self, number, saved=None, *, leases=None, gateways=(), **fields):
        addresses = (f"{own(number)[0]}/24", f"{own(number)[1]}/64")
        parameters = Parameters(**{"pod_if_name": f"net{number}", "addresses": addresses} | fields)
        self.attached[number] = (saved := saved or self.cable(number)), parameters, leases
        move_in(saved, parameters, self.pod.netns, leases=leases, gateways=gateways)

    def detach(self, number):
        saved, parameters, leases = self.attached.pop(number)
        move_back(saved, self.pod.netns, parameters=parameters, leases=leases)

    def state(self):
        with self.pod.entered():
            commands = (
                ["ip", family, *what]
                for family in ("-4", "-6")
                for what in (["rule"], ["route", "show", "table", "all"])
            )
            lines = [line for command in commands for line in subprocess.check_output(command, text=True).splitlines()]
        return sorted(line for line in lines if "fe80::" not in line or "via" in line)

    def way(self, destination, source=""):
        with self.pod.entered():
            command = ["ip", "-json", "route", "get", destination, *(("from", source) if source else ())]
            (route,) = json.loads(subprocess.check_output(command))
        return route["dev"], route.get("gateway")

    def replies_on(self, number, addresses=None, clients=REMOTE):
        """Assert that clients get their replies, and that those pass the link's port."""
        for address, client in zip(addresses or own(number), clients, strict=False):
            with self.lan.entered(), socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as port:
                port.bind((f"port{number}", 3))
                port.settimeout(30)
                exchange(udp(self.lan, client), udp(self.pod, address))
                while not (frame := port.recv(2000)).endswith(b"the reply"):
                    pass
            assert frame[6:12].hex(":") == mac(number)

    def seen_as(self, namespace, server, device=""):
        return exchange(udp(self.pod, server, bind=False, device=device), udp(namespace, server))
