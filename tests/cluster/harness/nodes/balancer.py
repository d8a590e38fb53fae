"""Two API servers behind HAProxy, with a company's certificate authority.

HAProxy has the address that a single server would have. The servers listen on the loopback link of the same machine.
"""

import contextlib
import shutil
from functools import partial
from pathlib import Path

from tests.cluster.harness.api import Api, ApiError, Wire
from tests.cluster.harness.machines.machine import Machine
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.tools import Failed
from tests.support.certificates import AUTHORITY, issue

HAPROXY, FIRST, SECOND = "haproxy", "kube-apiserver", "kube-apiserver-2"
SERVERS = {FIRST: "127.0.0.2", SECOND: "127.0.0.3"}
CONTROL_PLANE = ("etcd", *SERVERS, HAPROXY, "kube-controller-manager", "kube-scheduler")
IDLE_TIMEOUT = 35

_CONFIG = f"""
global
    maxconn 400
    log stdout format raw local0
listen api
    bind {files.ADDRESS}:6443
    mode tcp
    log global
    option tcplog
    timeout connect 5s
    timeout check 10s
    timeout client {IDLE_TIMEOUT}s
    timeout server {IDLE_TIMEOUT}s
    balance roundrobin
    option redispatch 1
    option httpchk GET /readyz
    default-server check check-ssl verify none inter 2s downinter 500ms rise 1
    server {FIRST} {SERVERS[FIRST]}:6443
    server {SECOND} {SERVERS[SECOND]}:6443
    # A test that has seen an admission policy or a role take effect must not meet a server that still lacks it.
    use-server {FIRST} if {{ src {files.ADDRESS} }}
"""


def make(machine: Machine, single: Part) -> dict[str, Part]:
    """Return the programs that replace a ``single`` API server."""
    haproxy = shutil.which(HAPROXY, path=parts.SYSTEM_PATH)
    if haproxy is None:
        raise Failed("two API servers need HAProxy: run apt-get install haproxy")

    def part(name: str, address: str, *command: str | Path) -> Part:
        return Part(name, command, log=machine.disk / "logs" / f"{name}.log", ready=partial(is_ready, machine, address))

    options = (
        "--endpoint-reconciler-type=none",  # see publish
        "--shutdown-send-retry-after",
        f"--service-cluster-ip-range={files.SERVICE_NETWORK},{files.SERVICE_NETWORK_V6}",
    )
    made = {HAPROXY: part(HAPROXY, files.ADDRESS, haproxy, "-db", "-f", machine.disk / "haproxy.cfg")}
    for name, address in SERVERS.items():
        made[name] = part(name, address, *single.command, *options, f"--bind-address={address}")
    return made


def write_settings(disk: Path) -> None:
    """Write HAProxy's settings, and replace the self-signed certificate with one from an intermediate authority."""
    (disk / "haproxy.cfg").write_text(_CONFIG)
    certificate = parts.server_certificate(disk)
    names = ",".join(f"IP:{address}" for address in ("127.0.0.1", files.ADDRESS, files.API_SERVICE, *SERVERS.values()))
    issue(certificate.parent, "root", "root", AUTHORITY)
    issue(certificate.parent, "intermediate", "root", AUTHORITY)
    issue(certificate.parent, certificate.stem, "intermediate", f"subjectAltName = {names}")
    write_authority(disk, with_root=True)


def write_authority(disk: Path, *, with_root: bool) -> None:
    """Write what clients trust. A cluster may publish the intermediate authority alone."""
    authority = parts.authority(disk)
    names = ("intermediate", "root") if with_root else ("intermediate",)
    authority.write_text("".join(authority.with_stem(name).read_text() for name in names))


def publish(api: Api) -> None:
    """Point the Service ``kubernetes`` at HAProxy, so that pods go through it too."""
    endpoints = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
        "addressType": "IPv4",
        "endpoints": [{"addresses": [files.ADDRESS]}],
        "ports": [{"name": "https", "port": 6443}],
    }
    api.within("default").create(endpoints)


def is_ready(machine: Machine, address: str) -> bool:
    """Return whether the server at that address is ready. Raises ``OSError`` if none listens."""
    wire = Wire(machine.spaces, parts.authority(machine.disk), address)
    with contextlib.closing(wire), contextlib.suppress(ApiError):
        return Api(wire).raw("GET", "/readyz") == "ok"
    return False
