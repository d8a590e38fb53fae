"""The programs of a node, with the words that start them."""

import os
import shutil
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from tests.cluster.harness.machines.machine import Machine
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files
from tests.cluster.harness.nodes.container_runtime import RUNTIME
from tests.cluster.harness.programs import build
from tests.cluster.harness.tools import run

CONTROL_PLANE = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
WORKER = (RUNTIME, "kubelet")
ORDER = (RUNTIME, *CONTROL_PLANE, "kubelet")
"""Those of a cluster of one, in the order in which they start."""
SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

_CLIENT, _PEER = "http://127.0.0.1:2379", "http://127.0.0.1:2380"


def authority(disk: Path) -> Path:
    """Return the certificates that clients of the API server trust."""
    return disk / "certs" / "ca.crt"


def server_certificate(disk: Path) -> Path:
    """Return the certificate with which the API server proves itself."""
    return disk / "certs" / "apiserver.crt"


def write_settings(
    disk: Path, runtime: Path, cgroup: str, number: int, kubelet: Mapping[str, Any], *, dual_stack: bool = False
) -> None:
    """Write the settings of CNI and the kubelet, and the kubeconfigs."""
    for name in ("cni", "cni-gate", "nri/plugins", "nri/conf.d"):
        (disk / name).mkdir(parents=True, exist_ok=True)
    for name, content in (
        ("cni/10-cluster.conflist", files.cni(number, dual_stack=dual_stack)),
        ("cni-gate/gate", files.gate(runtime)),
        ("kubelet.yaml", files.kubelet(cgroup, kubelet)),
        ("kubelet.kubeconfig", files.kubeconfig(files.name(number), authority(disk))),
        ("admin.kubeconfig", files.kubeconfig("admin", files.ADMIN_AUTHORITY)),
        *((f"{name}.kubeconfig", files.kubeconfig(name, authority(disk))) for name in files.TOKENS.keys() - {"admin"}),
    ):
        (disk / name).write_text(content)
    (disk / "cni-gate" / "gate").chmod(0o755)
    for plugin in ("loopback", "host-local"):  # containerd 1.7 searches only one folder
        (disk / "cni-gate" / plugin).unlink(missing_ok=True)
        (disk / "cni-gate" / plugin).symlink_to(runtime / "cni" / plugin)


def link_admin_authority(machine: Machine) -> None:
    """Create the file that ``admin.kubeconfig`` names, on a machine that has just been powered on."""
    link = machine.spaces.path(files.ADMIN_AUTHORITY)
    link.parent.mkdir()
    link.symlink_to(authority(machine.disk))


def write_unconfined_kubeconfig(disk: Path) -> Path:
    """Write the administrator's kubeconfig for a thread that enters only a machine's network, and return its path."""
    path = disk / "unconfined.kubeconfig"
    path.write_text(files.kubeconfig("admin", authority(disk)))
    return path


def copy_credentials(control_plane: Path, disk: Path) -> None:
    """Copy the API server's authority to a worker's disk."""
    authority(disk).parent.mkdir(parents=True)
    shutil.copy(authority(control_plane), authority(disk))


def write_credentials(disk: Path) -> None:
    """Write the API server's keys, certificate and tokens."""
    authority(disk).parent.mkdir(parents=True)
    (disk / "tokens.csv").write_text(files.tokens())
    key, public = disk / "accounts.key", disk / "accounts.pub"
    run(["openssl", "genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048", "-out", key])
    run(["openssl", "pkey", "-in", key, "-pubout", "-out", public])
    names = f"subjectAltName=DNS:localhost,IP:127.0.0.1,IP:{files.ADDRESS},IP:{files.API_SERVICE}"
    request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=kube-apiserver", "-addext", names]
    certificate = server_certificate(disk)
    run(["openssl", *request, "-keyout", certificate.with_suffix(".key"), "-out", certificate])
    shutil.copy(certificate, authority(disk))


def make(
    disk: Path, runtime: Path, runtime_command: list[str | Path], ready: Callable[[str], bool], node: str, address: str
) -> dict[str, Part]:
    """Return the parts; ``ready`` is asked with the name of one."""
    programs = build.programs()
    commands: dict[str, list[str | Path]] = {
        RUNTIME: runtime_command,
        "etcd": _etcd(runtime, disk),
        "kube-apiserver": [programs / "kube-apiserver", *_apiserver(disk)],
        "kube-controller-manager": [programs / "kube-controller-manager", *_controllers(disk)],
        "kube-scheduler": [programs / "kube-scheduler", *_client(disk, "scheduler")],
        "kubelet": [programs / "kubelet", *_kubelet(disk, node, address)],
    }
    # containerd looks for its shim there.
    env = {"PATH": f"{runtime / 'bin'}:{SYSTEM_PATH}"}
    return {
        name: Part(
            name,
            commands[name],
            log=disk / "logs" / f"{name}.log",
            ready=lambda name=name: ready(name),  # type: ignore[misc]  # mypy cannot infer a lambda with a default
            env=env,
        )
        for name in ORDER
    }


def _etcd(runtime: Path, disk: Path) -> list[str | Path]:
    urls = [f"--listen-client-urls={_CLIENT}", f"--advertise-client-urls={_CLIENT}", f"--listen-peer-urls={_PEER}"]
    # Nothing outlives the machine here, so there is no need to wait for its disk.
    return [runtime / "bin" / "etcd", f"--data-dir={disk / 'etcd'}", *urls, "--unsafe-no-fsync", "--log-level=warn"]


def _apiserver(disk: Path) -> list[str]:
    versions = ",".join(f"resource.k8s.io/{name}=true" for name in ("v1alpha3", "v1beta1", "v1beta2"))
    return [
        f"--etcd-servers={_CLIENT}",
        f"--cert-dir={disk / 'certs'}",
        "--bind-address=0.0.0.0",  # of the node's own network namespace, for its pods
        "--secure-port=6443",
        f"--advertise-address={files.ADDRESS}",
        "--service-account-issuer=https://dragoman.invalid",
        f"--service-account-key-file={disk / 'accounts.pub'}",
        f"--service-account-signing-key-file={disk / 'accounts.key'}",
        f"--service-cluster-ip-range={files.SERVICE_NETWORK}",
        "--authorization-mode=Node,RBAC",
        "--allow-privileged=true",
        f"--token-auth-file={disk / 'tokens.csv'}",
        "--enable-admission-plugins=NodeRestriction",
        "--kubelet-preferred-address-types=InternalIP",
        f"--runtime-config={versions}",
        *files.gate_words(),
    ]


def _client(disk: Path, name: str) -> list[str]:
    config = disk / f"{name}.kubeconfig"
    options = ("kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig")
    return [*(f"--{option}={config}" for option in options), "--leader-elect=false", *files.gate_words()]


def _controllers(disk: Path) -> list[str]:
    return [
        *_client(disk, "controller-manager"),
        f"--service-account-private-key-file={disk / 'accounts.key'}",
        f"--root-ca-file={authority(disk)}",
        "--use-service-account-credentials",
        f"--controllers={os.environ.get('DRAGOMAN_KUBE_CONTROLLERS', '*')}",
        f"--cert-dir={disk / 'certs'}",
    ]


def _kubelet(disk: Path, node: str, address: str) -> list[str]:
    return [
        f"--config={disk / 'kubelet.yaml'}",
        f"--kubeconfig={disk / 'kubelet.kubeconfig'}",
        f"--hostname-override={node}",
        f"--node-ip={address}",
        f"--cert-dir={disk / 'certs' / 'kubelet'}",
        "--v=2",
    ]
