"""The real Kueue beside a control plane, built from its published Go module when a test first needs it."""

import base64
import json
import shutil
import socket
from collections.abc import Sequence
from pathlib import Path

import yaml

from tests.cluster.harness.api import Object
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import cache, toolchain
from tests.cluster.harness.tools import again, run

API_VERSION = "kueue.x-k8s.io/v1beta2"
QUEUE_LABEL = "kueue.x-k8s.io/queue-name"

_VERSION = "0.18.2"
_MODULE = f"""module dragoman.invalid/kueue
go {toolchain.VERSION}.0
godebug default=go1.26
require (
    sigs.k8s.io/kueue v{_VERSION}
    sigs.k8s.io/controller-runtime v0.25.0
    k8s.io/apiextensions-apiserver v0.37.2
    k8s.io/component-helpers v0.37.2
    k8s.io/dynamic-resource-allocation v0.37.2
    k8s.io/metrics v0.37.2
)
exclude github.com/google/gnostic-models v0.7.1
"""
"""With the library versions of the default Kubernetes release, most packages are already in Go's cache."""
_CERTIFICATES = "etc/kueue/metrics/certs"
_WEBHOOK = ("127.0.0.1", 9443)


def built() -> Path:
    """Return the folder with the program and its manifests."""
    return cache.kept(f"kueue-{_VERSION}-{cache.digest(_MODULE)}", lambda folder, _: _build(folder))


def _build(folder: Path) -> None:
    def go(*words: str) -> str:
        return run([toolchain.go(), *words], cwd=folder, env=toolchain.environment())

    def source(module: str) -> Path:
        return Path(go("list", "-mod=mod", "-m", "-f", "{{.Dir}}", module).strip())

    (folder / "go.mod").write_text(_MODULE)
    command, trainer = "sigs.k8s.io/kueue/cmd/kueue", "github.com/kubeflow/trainer/v2"
    again(lambda: go("list", "-mod=mod", "-deps", command))
    # This library's OpenAPI schema, which Kueue does not use, names types that Kubernetes has removed.
    shutil.copytree(source(trainer), folder / "trainer", ignore=shutil.ignore_patterns("zz_generated.openapi.go"))
    go("mod", "edit", f"-replace={trainer}=./trainer")
    go("build", "-mod=mod", "-o", "kueue", "-ldflags", "-s -w", command)
    components = source("sigs.k8s.io/kueue") / "config" / "components"
    shutil.copytree(components / "crd" / "bases", folder / "crds")
    shutil.copy(components / "webhook" / "manifests.yaml", folder / "webhooks.yaml")


class Kueue:
    """Manages the pods and Jobs that name a queue. It acts as the administrator."""

    def __init__(self, node: Node) -> None:
        self._node = node
        self._root = node.disk / "kueue"
        """Its root folder, because it reads a certificate from a fixed path."""
        command: list[str | Path] = ["chroot", self._root, "/kueue", "--config=/config", "--kubeconfig=/kubeconfig"]
        log = node.disk / "logs" / "kueue.log"
        self._part = node.parts["kueue"] = Part("kueue", command, log=log, ready=self._listens)

    def install(self) -> None:
        node, certificate = self._node, parts.server_certificate(self._node.disk)
        (self._root / _CERTIFICATES).mkdir(parents=True)
        for suffix in (".crt", ".key"):
            shutil.copy(certificate.with_suffix(suffix), self._root / _CERTIFICATES / f"tls{suffix}")
        shutil.copy(built() / "kueue", self._root)
        (self._root / "kubeconfig").write_text(files.kubeconfig("admin", Path("/", _CERTIFICATES, "tls.crt")))
        node.kubectl("create", f"--filename={built() / 'crds'}")
        node.kubectl("wait", "--for=condition=Established", "--timeout=120s", f"--filename={built() / 'crds'}")
        node.api.create(_webhooks(certificate))

    def restart(self, mappings: Sequence[Object] = ()) -> None:
        """Start it with a new configuration, which is also stored in the ConfigMap of an ordinary installation."""
        config = {
            "apiVersion": f"config.{API_VERSION}",
            "kind": "Configuration",
            "health": {"healthProbeBindAddress": "0"},
            "metrics": {"bindAddress": "0"},
            "webhook": {"host": _WEBHOOK[0], "port": _WEBHOOK[1], "certDir": f"/{_CERTIFICATES}"},
            "leaderElection": {"leaderElect": False},
            "internalCertManagement": {"enable": False},
            "integrations": {"frameworks": ["batch/job", "pod"]},
            "featureGates": {"VisibilityOnDemand": False},
            "resources": {"deviceClassMappings": list(mappings)},
        }
        (self._root / "config").write_text(json.dumps(config))
        head = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kueue-manager-config"}}
        self._node.api.apply(head | {"data": {"controller_manager_config.yaml": yaml.safe_dump(config)}})
        if self._part.pid:
            self._part.end()
        self._part.start(self._node.spaces)

    def _listens(self) -> bool:
        with self._node.spaces.network(), socket.socket() as client:
            return client.connect_ex(_WEBHOOK) == 0


def _webhooks(certificate: Path) -> Object:
    """Return Kueue's own webhooks for pods and Jobs, with a URL in place of its Service."""
    configuration: Object = next(yaml.safe_load_all((built() / "webhooks.yaml").read_text()))
    webhooks = [each for each in configuration["webhooks"] if each["name"] in ("mpod.kb.io", "mjob.kb.io")]
    for each in webhooks:
        url = f"https://{_WEBHOOK[0]}:{_WEBHOOK[1]}{each['clientConfig']['service']['path']}"
        each["clientConfig"] = {"url": url, "caBundle": base64.b64encode(certificate.read_bytes()).decode()}
        each["objectSelector"] = {"matchExpressions": [{"key": QUEUE_LABEL, "operator": "Exists"}]}
    return configuration | {"webhooks": webhooks}
