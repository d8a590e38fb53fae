"""Runs Debian's VPN and routing daemons in a pod, and their peers on the machines around it."""

import contextlib
import socket
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from dragoman_testkit import netns
from dragoman_testkit.waiting import until
from tests.cni.flows.topology import Machines, ip
from tests.cni.flows.workload import TUNNEL

PROGRAMS = ("wg-quick", "wireguard-go", "openvpn", "/usr/lib/frr/bgpd", "keepalived", "nft")
POD_ADDRESS = "192.0.2.50"
VIRTUAL_ADDRESS = "192.0.2.77"
TUNNEL_SERVER = "172.31.0.1"

_TUNNEL_CLIENT = "172.31.0.2"
_ENDPOINT = "198.18.0.1"
_SECOND_ROUTER = "192.0.2.254"
_ANNOUNCED = "203.0.113.0/24"


def wait_until(condition: Callable[[], object], what: str) -> None:
    until(condition, what, limit=90, pause=0.2)


def connects(client: netns.Pod, server: netns.Pod, address: str) -> bool:
    with server.entered():
        listener = socket.create_server(("", 0))
    with listener, client.entered(), socket.socket() as caller:
        caller.settimeout(1)
        return caller.connect_ex((address, listener.getsockname()[1])) == 0


@contextlib.contextmanager
def _running(machine: netns.Pod, script: str, files: dict[str, str]) -> Iterator[None]:
    """Run a script as in a container: ``/run`` has only these files, and all its processes end with it."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).write_text(text)
        prepare = f"mount -t tmpfs none /run; cp {folder}/* /run; mount -t tmpfs none /var/tmp; cd /run"
        command = [
            "unshare",
            "--mount-proc",
            "--pid",
            "--kill-child",
            "sh",
            "-ec",
            f"{prepare}; {script}\necho; read x",
        ]
        with machine.entered():
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        with process:
            assert process.stdout.readline(), f"failed: {script}"
            yield


def vpn_server(machines: Machines, pod: netns.Pod) -> netns.Pod:
    """Return the machine to which the pod's default route leads, with the address of the VPN's server."""
    server = machines["node" if "eth0" in ip(pod, f"route get {_ENDPOINT}") else "lan0-1"]
    ip(server, f"address replace {_ENDPOINT} dev lo")
    return server


def _key_pair() -> tuple[str, str]:
    private = subprocess.check_output(["wg", "genkey"], text=True)
    return private.strip(), subprocess.check_output(["wg", "pubkey"], input=private, text=True).strip()


@contextlib.contextmanager
def wireguard(pod: netns.Pod, server: netns.Pod) -> Iterator[None]:
    """wg-quick starts wireguard-go if the kernel has no WireGuard."""
    client_key, client_public = _key_pair()
    server_key, server_public = _key_pair()
    of_server = f"""[Interface]
        PrivateKey = {server_key}
        Address = {TUNNEL_SERVER}/24
        ListenPort = 51820
        [Peer]
        PublicKey = {client_public}
        AllowedIPs = {_TUNNEL_CLIENT}/32
    """
    of_client = f"""[Interface]
        PrivateKey = {client_key}
        Address = {_TUNNEL_CLIENT}/24, 2001:db8:e::2/64
        [Peer]
        PublicKey = {server_public}
        AllowedIPs = 0.0.0.0/0, ::/0
        Endpoint = {_ENDPOINT}:51820
    """
    name = f"{TUNNEL}.conf"
    script = f"wg-quick up /run/{name} >&2"
    try:
        with _running(server, script, {name: of_server}), _running(pod, script, {name: of_client}):
            yield
    finally:
        if f"{TUNNEL}:" in ip(server, "link show"):  # The kernel's own kind outlasts the processes.
            ip(server, f"link delete {TUNNEL}")


@contextlib.contextmanager
def openvpn(pod: netns.Pod, server: netns.Pod, flags: str = "") -> Iterator[None]:
    common = f"dev {TUNNEL}\ndev-type tun\ndisable-dco\ncipher none\nauth none\nping 1\n"
    of_server = f"{common}local {_ENDPOINT}\nifconfig {TUNNEL_SERVER} {_TUNNEL_CLIENT}\n"
    of_client = f"{common}remote {_ENDPOINT}\nifconfig {_TUNNEL_CLIENT} {TUNNEL_SERVER}\nredirect-gateway {flags}\n"
    script = "openvpn vpn.conf >&2 &"
    with _running(server, script, {"vpn.conf": of_server}), _running(pod, script, {"vpn.conf": of_client}):
        wait_until(lambda: f"via {TUNNEL_SERVER}" in ip(pod, "route show"), "OpenVPN's routes")
        yield


def _bgp(number: int, own: str, peer: str) -> str:
    return f"""router bgp {number}
        bgp router-id {own}
        no bgp ebgp-requires-policy
        no bgp network import-check
        neighbor {peer} remote-as external
        neighbor {peer} update-source {own}
        neighbor {peer} timers connect 1
    """


@contextlib.contextmanager
def frr(pod: netns.Pod, router: netns.Pod) -> Iterator[None]:
    """The second router announces a network by BGP."""
    script = """install -d -o frr -g frr frr
        /usr/lib/frr/zebra -d -P 0 -f /dev/null >&2
        /usr/lib/frr/bgpd -d -P 0 -f /run/bgpd.conf >&2"""
    of_router = f"{_bgp(64512, _SECOND_ROUTER, POD_ADDRESS)}network {_ANNOUNCED}\n"
    of_pod = _bgp(64513, POD_ADDRESS, _SECOND_ROUTER)
    with _running(router, script, {"bgpd.conf": of_router}), _running(pod, script, {"bgpd.conf": of_pod}):
        yield


@contextlib.contextmanager
def keepalived(pod: netns.Pod) -> Iterator[None]:
    """The pod takes a virtual address, and with it a route through the second router."""
    config = f"""vrrp_instance lan {{
        interface net1
        virtual_router_id 7
        priority 255
        virtual_ipaddress {{
            {VIRTUAL_ADDRESS}/24
        }}
        virtual_routes {{
            {_ANNOUNCED} via {_SECOND_ROUTER} dev net1 onlink
        }}
    }}
    """
    with _running(pod, "keepalived --vrrp -nl -f /run/vrrp.conf >&2 &", {"vrrp.conf": config}):
        wait_until(lambda: has_announced_route(pod), "keepalived's route")
        yield


def has_announced_route(pod: netns.Pod) -> bool:
    return _ANNOUNCED in ip(pod, "route show")
