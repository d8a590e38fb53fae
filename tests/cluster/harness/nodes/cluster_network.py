"""What a cluster of several nodes adds: kube-proxy, CoreDNS, and a pod network that masquerades as kind's does."""

import socket
from collections.abc import Callable, Mapping
from pathlib import Path

from tests.cluster.harness.api import Api
from tests.cluster.harness.machines.machine import Machine
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.machines.switch import MANAGEMENT
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.parts import SYSTEM_PATH
from tests.cluster.harness.programs import build
from tests.cluster.harness.tools import Failed

PROXY, DNS = "kube-proxy", "coredns"
DNS_SERVICE = "10.96.0.10"
DOMAIN = "cluster.local"
KUBELET = {"clusterDNS": [DNS_SERVICE], "clusterDomain": DOMAIN}

_MASQUERADE = "-t nat -A POSTROUTING ! -d {} -m addrtype ! --dst-type LOCAL -j MASQUERADE"
_SYSCTLS = ("ipv4/ip_forward", "bridge/bridge-nf-call-iptables", "bridge/bridge-nf-call-ip6tables")
"""Each network namespace has its own."""


def enable_forwarding(node: Machine) -> None:
    """Set the sysctls that Kubernetes requires, on a worker that has just been powered on."""
    with node.spaces.network():
        if not Path("/proc/sys/net/bridge").exists():
            raise Failed("a cluster of several nodes needs br_netfilter: run modprobe br_netfilter")
        for name in _SYSCTLS:
            Path("/proc/sys/net", name).write_text("1")


def route_pods(machine: Machine, number: int, *, dual_stack: bool) -> None:
    """Add a machine's routes to the pods of all others, and a worker's masquerade."""
    others = set(range(1, files.MAX_NODES + 1)) - {number}
    machine.ip(*(f"route add {files.pod_range(other)} via {files.address(other)}" for other in others))
    if dual_stack:
        machine.ip(*(f"route add {files.pod_range_v6(other)} via {files.address_v6(other)}" for other in others))
    if number:
        machine.run("iptables", *_MASQUERADE.format(files.POD_NETWORK).split())
    if number and dual_stack:
        machine.run("ip6tables", *_MASQUERADE.format(files.POD_NETWORK_V6).split())


def add_ipv6(machine: Machine, number: int) -> None:
    """Give a machine that has just been powered on its IPv6 address."""
    machine.ip(f"address add {files.address_v6(number)}/64 dev {MANAGEMENT} nodad")
    if number:
        # Services need a route before their address is replaced.
        machine.ip(f"route add {files.SERVICE_NETWORK_V6} dev {MANAGEMENT}")


def publish_dns(api: Api) -> None:
    """Create the Service for CoreDNS. That is a process of the control plane, so tests see no pods but their own."""
    ports = [{"name": protocol.lower(), "port": 53, "protocol": protocol} for protocol in ("UDP", "TCP")]
    service = {"metadata": {"name": "kube-dns"}, "spec": {"clusterIP": DNS_SERVICE, "ports": ports}}
    endpoints = {
        "metadata": {"name": "kube-dns", "labels": {"kubernetes.io/service-name": "kube-dns"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": [files.ADDRESS]}],
        "ports": ports,
    }
    system = api.within("kube-system")
    system.create({"apiVersion": "v1", "kind": "Service"} | service)
    system.create({"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice"} | endpoints)


def _proxy(node: Machine) -> Part:
    command: list[str | Path] = [
        build.programs() / PROXY,
        f"--kubeconfig={node.disk / 'kube-proxy.kubeconfig'}",
        f"--hostname-override={node.name}",
        f"--cluster-cidr={files.POD_NETWORK},{files.POD_NETWORK_V6}",
        "--proxy-mode=iptables",
        "--conntrack-max-per-core=0",  # otherwise it resizes the table of the whole machine
        "--oom-score-adj=0",
    ]
    log = node.disk / "logs" / f"{PROXY}.log"
    return Part(
        PROXY, command, log=log, ready=lambda: _reaches(node, files.API_SERVICE, 443), env={"PATH": SYSTEM_PATH}
    )


def _dns(machine: Machine) -> Part:
    command: list[str | Path] = [build.coredns(), "-conf", machine.disk / "Corefile"]
    log = machine.disk / "logs" / f"{DNS}.log"
    return Part(DNS, command, log=log, ready=lambda: _reaches(machine, files.ADDRESS, 53))


def write_corefile(disk: Path) -> None:
    """Write CoreDNS's settings. It answers for the cluster's domain, and forwards nothing."""
    plugin = f"kubernetes {DOMAIN} {{\nkubeconfig {disk / 'admin.kubeconfig'}\n}}"
    (disk / "Corefile").write_text(f".:53 {{\nbind {files.ADDRESS}\nerrors\n{plugin}\n}}\n")


def _reaches(machine: Machine, address: str, port: int) -> bool:
    with machine.spaces.network(), socket.socket() as probe:
        probe.settimeout(0.5)
        return probe.connect_ex((address, port)) == 0


PARTS: Mapping[str, Callable[[Machine], Part]] = {PROXY: _proxy, DNS: _dns}
