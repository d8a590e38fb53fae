"""Real Multus (the daemon and its shim) and whereabouts on a node, from a folder with their programs."""

import json
import shutil
import signal
from pathlib import Path

from tests.cluster.harness.api import Object
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.node import Node
from tests.cluster.harness.programs import runtime
from tests.cluster.harness.projects import multus
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

PROGRAMS = ("multus-daemon", "multus-shim", "whereabouts", "controlloop", "reconciler")
_GROUP = "whereabouts.cni.cncf.io"
_ACCOUNT = "var/run/secrets/kubernetes.io/serviceaccount"
_IN_CLUSTER = {"KUBERNETES_SERVICE_HOST": files.ADDRESS, "KUBERNETES_SERVICE_PORT": "6443"}


class RealMultus:
    """Once started, Multus is the node's CNI plugin. The programs act as the administrator."""

    def __init__(self, node: Node, folder: Path) -> None:
        if missing := [name for name in PROGRAMS if not (folder / name).is_file()]:
            raise Failed(f"{folder} lacks {', '.join(missing)}")
        self._node = node
        self._folder = folder.resolve()
        self._root = node.disk / "whereabouts"
        """The root folder of whereabouts' daemons, which read their files from fixed paths."""
        self.binary = node.disk / "cni-gate" / "whereabouts"

    def ipam(self, **keys: object) -> Object:
        """Return an ``ipam`` section. The node's ``/etc`` is not its own, so it names whereabouts' configuration."""
        return {"type": "whereabouts", "configuration_path": str(self._root / "whereabouts.conf"), **keys}

    def allocations(self, ip_pool: str) -> dict[str, Object]:
        """Return the entries of an IPPool by their offset."""
        path = f"/apis/{_GROUP}/v1alpha1/namespaces/kube-system/ippools/{ip_pool}"
        return dict(self._node.api.request("GET", path)["spec"]["allocations"])

    def start(self) -> None:
        node = self._node
        define_kind(node, multus.CRD, "v1", "NetworkAttachmentDefinition")
        for kind in ("IPPool", "OverlappingRangeIPReservation"):
            define_kind(node, f"{kind.lower()}s.{_GROUP}", "v1alpha1", kind)
        self._write_files()
        command: list[str | Path] = [self._folder / "multus-daemon", f"--config={node.disk / 'multus.json'}"]
        plugins = f"{self.binary.parent}:{runtime.installed() / 'cni'}"
        self._run("multus-daemon", command, {"MULTUS_NODE_NAME": node.name, "CNI_PATH": plugins})
        until(lambda: list((node.disk / "cni").glob("00-multus.*")), "Multus is the CNI plugin")
        self._run("controlloop", ["chroot", self._root, "/controlloop"], {"NODENAME": node.name})
        self.schedule_clean_up("30 4 * * *")

    def offer(self, resource: str, link: str) -> None:
        """Offer one link as an extended resource for host-device. A device plugin could pass only a PCI address."""
        plugin = self.binary.parent / "host-device"
        real = runtime.installed() / "cni" / plugin.name
        plugin.write_text(f"""#!/bin/sh\nsed '1s/{{/{{"device":"{link}",/' | {real}\n""")
        plugin.chmod(0o755)
        self._node.api.patch("Node", self._node.name, {"status": {"capacity": {resource: "1"}}}, "status")

    def schedule_clean_up(self, cron: str) -> None:
        """Restart whereabouts' clean-up with this schedule."""
        if part := self._node.parts.get("reconciler"):
            part.end(signal.SIGKILL)
        (self._root / "cron-schedule" / "config").write_text(cron)
        self._run("reconciler", ["chroot", self._root, "/reconciler"], {})

    def _run(self, name: str, command: list[str | Path], env: dict[str, str]) -> None:
        log = self._node.disk / "logs" / f"{name}.log"
        self._node.parts[name] = Part(name, command, log=log, env=_IN_CLUSTER | env)
        self._node.parts[name].start(self._node.spaces)

    def _write_files(self) -> None:
        disk = self._node.disk
        for account in (self._root / _ACCOUNT, self._node.spaces.path(_ACCOUNT.removeprefix("var"))):
            account.mkdir(parents=True)
            (account / "token").write_text("admin")
            shutil.copy(parts.authority(disk), account / "ca.crt")
        (self._root / "cron-schedule").mkdir()
        for name in ("multus-shim", "whereabouts"):
            shutil.copy(self._folder / name, self.binary.parent)
        for name in ("controlloop", "reconciler"):
            shutil.copy(self._folder / name, self._root)
        whereabouts = {"datastore": "kubernetes", "kubernetes": {"kubeconfig": str(disk / "admin.kubeconfig")}}
        (self._root / "whereabouts.conf").write_text(json.dumps(whereabouts))
        daemon = {
            "cniVersion": "1.0.0",
            "socketDir": "/run/multus",
            "logToStderr": True,
            "logLevel": "verbose",
            "multusConfigFile": "auto",
            "multusAutoconfigDir": str(disk / "cni"),
            "cniConfigDir": str(disk / "cni"),
        }
        (disk / "multus.json").write_text(json.dumps(daemon))


def define_kind(node: Node, name: str, version: str, kind: str) -> None:
    """Install the CRD ``PLURAL.GROUP`` without a schema, and wait until it is served."""
    plural, _, group = name.partition(".")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    spec = {"group": group, "scope": "Namespaced", "names": {"plural": plural, "kind": kind}, "versions": versions}
    head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    node.api.apply(head | {"metadata": {"name": name}, "spec": spec})
    node.kubectl("wait", "--for=condition=Established", f"crd/{name}")
