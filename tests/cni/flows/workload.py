"""What a workload does to its pod's routes, as ``ip`` commands."""

import subprocess
from collections.abc import Iterable, Iterator

from dragoman_testkit import netns
from tests.cni.flows.topology import DEFAULT, HALVES, Lan, ip

TUNNEL = "tunnel"
TUNNEL_STEPS = ("tunnel as default", "tunnel by halves", "tunnel by rules", "split tunnel")
STEPS = ("add", "replace", "delete", *TUNNEL_STEPS)

_INTERNET = {4: "203.0.113.0/24", 6: "2001:db8:f::/48"}
_TUNNEL_PREFIXES = {4: "172.31.0.", 6: "2001:db8:e::"}


def commands(step: str, link: str, lan: Lan, version: int) -> Iterator[str]:
    """Yield the commands of a step for one IP version. ``add`` and ``replace`` lead to a link's second router."""
    second_router = f"via {lan.host(version, 254)} dev {link}"
    into_tunnel = f"via {_TUNNEL_PREFIXES[version]}1 dev {TUNNEL}"
    match step:
        case "add":
            yield f"route add {_INTERNET[version]} {second_router}"
        case "replace":
            yield f"route replace {DEFAULT[version]} {second_router}"
        case "delete":
            yield f"route delete {DEFAULT[version]} dev {link}"
        case "tunnel as default":
            yield f"route replace {DEFAULT[version]} {into_tunnel}"
        case "tunnel by halves":
            yield from (f"route add {half} {into_tunnel}" for half in HALVES[version])
        case "tunnel by rules":
            yield f"route add {DEFAULT[version]} {into_tunnel} table 51820"
            yield f"rule add from {DEFAULT[version]} table 51820"
            yield f"rule add from {DEFAULT[version]} table main suppress_prefixlength 0"
        case "split tunnel":
            yield f"route add {_INTERNET[version]} {into_tunnel}"


def create_tunnel(pod: netns.Pod, host: netns.Pod) -> None:
    """Create a link that takes any packet, and leads nowhere."""
    ip(
        pod,
        f"link add {TUNNEL} up arp off type veth peer name {TUNNEL} netns {host.netns.path}",
        f"address add {_TUNNEL_PREFIXES[4]}2/24 dev {TUNNEL}",
        f"address add {_TUNNEL_PREFIXES[6]}2/64 dev {TUNNEL} nodad",
    )
    ip(host, f"link set {TUNNEL} up")


def run(pod: netns.Pod, lines: Iterable[str]) -> list[str]:
    """Run commands, and return those that the kernel has accepted."""
    accepted = []
    with pod.entered():
        for line in lines:
            done = subprocess.run(["ip", *line.split()], capture_output=True, check=False)
            if done.returncode == 0:
                accepted.append(line)
    return accepted
