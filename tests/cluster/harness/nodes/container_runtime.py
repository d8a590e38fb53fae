"""A node's container runtime: containerd, or CRI-O where ``DRAGOMAN_CRIO_BIN`` names a folder with its programs."""

import abc
import json
import os
import shutil
import signal
import sys
import tarfile
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from tests.cluster.harness.machines.machine import Machine, fresh_disk
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.nodes import runc_wrapper
from tests.cluster.harness.nodes.cri import Cri
from tests.cluster.harness.programs import cache, image, other_runtimes, runtime
from tests.cluster.harness.tools import Failed, run

_CRIO_BIN = os.environ.get("DRAGOMAN_CRIO_BIN")
IS_CRIO = bool(_CRIO_BIN)
RUNTIME = "crio" if IS_CRIO else "containerd"
"""The runtime's name among a node's parts."""
SOCKET = f"/run/{RUNTIME}/{RUNTIME}.sock"
CONTAINERD = None if IS_CRIO else os.environ.get("DRAGOMAN_CONTAINERD") or other_runtimes.DEFAULT_CONTAINERD
"""The release of containerd with which nodes start."""
OCI_RUNTIME = os.environ.get("DRAGOMAN_OCI_RUNTIME") or "runc"


class ContainerRuntime(abc.ABC):
    """What CRI leaves open: how the runtime is configured and started, and how it gets images."""

    def __init__(self, machine: Machine) -> None:
        self.config_file = machine.disk / f"{RUNTIME}.toml"
        self._machine = machine
        self._installed = runtime.installed()

    @property
    def cri(self) -> Cri:
        return Cri(self._machine.spaces.path(SOCKET), f"/{self._machine.cgroup}")

    @abc.abstractmethod
    def command(self) -> list[str | Path]: ...

    @abc.abstractmethod
    def write_config(self) -> None: ...

    @abc.abstractmethod
    def import_image(self, archive: Path) -> None:
        """Import every image of an OCI or Docker archive."""

    def preload(self, archives: Sequence[Path]) -> bool:
        """Put these images on the disk before the first start. Return False if they have to be imported instead."""
        return not archives

    @abc.abstractmethod
    def tag(self, name: str, alias: str) -> None: ...

    @abc.abstractmethod
    def kill_sandbox(self, sandbox: str) -> None:
        """End a sandbox behind the kubelet's back."""


class Containerd(ContainerRuntime):
    """To replace the daemon, change ``release``, write the configuration and start the new command."""

    release = CONTAINERD or other_runtimes.DEFAULT_CONTAINERD

    def command(self) -> list[str | Path]:
        return [other_runtimes.containerd(self.release) / "containerd", "--config", self.config_file]

    def write_config(self, slowdown: int = 1) -> None:
        """``slowdown`` multiplies containerd's default timeouts."""
        paths = {
            "disk": self._machine.disk,
            "bin": self._installed,
            "shim": other_runtimes.containerd(self.release) / "containerd-shim-runc-v2",
            "oci_runtime": other_runtimes.oci_runtime(OCI_RUNTIME),
        }
        version, cri = (2, _CRI_OF_CONTAINERD_1) if self.release == "1.7" else (3, _CRI_OF_CONTAINERD_2)
        template = f"version = {version}{_CONTAINERD}{cri}"
        self.config_file.write_text(template.format(**paths, pause=image.PAUSE, short=2 * slowdown, long=5 * slowdown))

    def import_image(self, archive: Path) -> None:
        self._images("import", archive)

    def preload(self, archives: Sequence[Path]) -> bool:
        if archives:
            _clone(_store(archives), self._machine.disk / "containerd")
        return True

    def tag(self, name: str, alias: str) -> None:
        self._images("tag", "--force", name, alias)

    def kill_sandbox(self, sandbox: str) -> None:
        self._ctr("tasks", "kill", "--signal=SIGKILL", sandbox)

    def _images(self, verb: str, *words: str | Path) -> None:
        # The kubelet cannot use an image that the transfer service of 1.7 has imported or tagged.
        options = ["--local"] if self.release == "1.7" else []
        self._ctr("images", verb, *options, *words)

    def _ctr(self, *words: str | Path) -> None:
        self._machine.run(self._installed / "bin" / "ctr", "--namespace=k8s.io", *words, limit=900)


class CriO(ContainerRuntime):
    def __init__(self, machine: Machine, folder: Path) -> None:
        super().__init__(machine)
        if missing := [name for name in ("crio", "pinns", "conmon", "skopeo") if not (folder / name).is_file()]:
            raise Failed(f"DRAGOMAN_CRIO_BIN: {folder} lacks {', '.join(missing)}")
        self._folder = folder

    def command(self) -> list[str | Path]:
        return [self._folder / "crio", "--config-dir", "", "--config", self.config_file]

    def write_config(self) -> None:
        disk = self._machine.disk
        runc = self._installed / "bin" / "runc"
        (disk / "runc").write_text(f'#!/bin/sh\nexec {sys.executable} -IS {runc_wrapper.__file__} {runc} "$@"\n')
        (disk / "runc").chmod(0o755)
        (disk / "policy.json").write_text(json.dumps({"default": [{"type": "insecureAcceptAnything"}]}))
        self.config_file.write_text(_CRIO.format(disk=disk, bin=self._installed, crio=self._folder, pause=image.PAUSE))

    def import_image(self, archive: Path) -> None:
        with tarfile.open(archive) as tar, tempfile.TemporaryDirectory(dir=self._machine.disk) as folder:
            if "manifest.json" in tar.getnames():
                tar.extract("manifest.json", folder)
                for entry in json.loads(Path(folder, "manifest.json").read_text()):
                    for name in entry["RepoTags"]:
                        self._copy(f"docker-archive:{archive}:{name}", name)
                return
            self._machine.run("tar", "--extract", f"--file={archive}", f"--directory={folder}")
            index = json.loads(Path(folder, "index.json").read_text())
            for manifest in index["manifests"]:
                # skopeo cannot choose among several by containerd's annotation.
                Path(folder, "index.json").write_text(json.dumps(index | {"manifests": [manifest]}))
                self._copy(f"oci:{folder}", manifest["annotations"]["io.containerd.image.name"])

    def tag(self, name: str, alias: str) -> None:
        self._copy(_STORAGE + name, alias)

    def kill_sandbox(self, sandbox: str) -> None:
        self.cri.stop_sandbox(sandbox)  # it has no process

    def _copy(self, source: str, name: str) -> None:
        options = [f"--policy={self._machine.disk / 'policy.json'}", f"--tmpdir={self._machine.disk}"]
        self._machine.run(self._folder / "skopeo", *options, "copy", source, _STORAGE + name, limit=900)


def of(machine: Machine) -> ContainerRuntime:
    return CriO(machine, Path(_CRIO_BIN).resolve()) if _CRIO_BIN else Containerd(machine)


def _store(archives: Sequence[Path]) -> Path:
    """Return a cached root folder of containerd with these images: an import of the agent's takes 20 s of CPU."""

    def build(folder: Path, _: Path) -> None:
        with fresh_disk() as disk:
            machine = Machine(disk, "importer")
            importer = Containerd(machine)
            importer.write_config()
            importer.preload(archives[:-1])
            try:
                machine.power_on()
                part = Part("containerd", importer.command(), log=disk / "log.txt", ready=importer.cri.answers)
                machine.parts[part.name] = part
                part.start(machine.spaces)
                importer.import_image(archives[-1])
                part.end(signal.SIGTERM)
            finally:
                machine.stop()
            _clone(disk / "containerd", folder / "root")
        for other in cache.home().glob("containerd-*/root"):
            if time.time() - other.parent.stat().st_mtime > _KEEP_SECONDS:
                shutil.rmtree(other.parent, ignore_errors=True)

    recipe = cache.digest(Containerd.release, *(f"{archive} {archive.stat().st_mtime}" for archive in archives))
    store = cache.kept(f"containerd-{recipe}", build)
    store.touch()
    return store / "root"


def _clone(root: Path, copy: Path) -> None:
    """Copy containerd's root folder. Only its databases ever change in place, so other files can be hard links."""
    try:
        run(["cp", "--archive", "--link", root, copy])
    except Failed:  # a hard link cannot cross mounts, even those of one filesystem
        shutil.rmtree(copy, ignore_errors=True)
        run(["cp", "--archive", root, copy])
    for database in root.glob("*/*.db"):
        run(["cp", "--remove-destination", database, copy / database.relative_to(root)])


_KEEP_SECONDS = 1800
_STORAGE = "containers-storage:[overlay@/var/lib/containers/storage+/run/containers/storage]"

# Both keep their sockets in the usual places, which are private to the node, and everything else on its disk.
_CONTAINERD = """
root = "{disk}/containerd"
state = "/run/containerd"
[grpc]
  address = "/run/containerd/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
  path = "{disk}/opt"
[plugins."io.containerd.nri.v1.nri"]
  disable = false
  socket_path = "/var/run/nri/nri.sock"
  plugin_path = "{disk}/nri/plugins"
  plugin_config_path = "{disk}/nri/conf.d"
  plugin_registration_timeout = "{long}s"
  plugin_request_timeout = "{short}s"
[timeouts]
  "io.containerd.timeout.shim.cleanup" = "{long}s"
  "io.containerd.timeout.shim.load" = "{long}s"
  "io.containerd.timeout.task.state" = "{short}s"
"""

_CRI_OF_CONTAINERD_2 = """
[plugins."io.containerd.cri.v1.images".pinned_images]
  sandbox = "{pause}"
[plugins."io.containerd.cri.v1.runtime"]
  # Without CAP_SYS_RESOURCE, runc fails to set a lower score.
  restrict_oom_score_adj = true
  enable_cdi = true
  cdi_spec_dirs = ["/var/run/cdi"]
  [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    runtime_path = "{shim}"
    [plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
      BinaryName = "{oci_runtime}"
  [plugins."io.containerd.cri.v1.runtime".cni]
    bin_dirs = ["{bin}/cni", "{disk}/cni-gate"]
    conf_dir = "{disk}/cni"
"""

_CRI_OF_CONTAINERD_1 = """
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{pause}"
  restrict_oom_score_adj = true
  enable_cdi = true
  cdi_spec_dirs = ["/var/run/cdi"]
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    runtime_path = "{shim}"
    [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
      BinaryName = "{oci_runtime}"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "{disk}/cni-gate"
    conf_dir = "{disk}/cni"
"""

_CRIO = """
[crio]
root = "/var/lib/containers/storage"
runroot = "/run/containers/storage"
storage_driver = "overlay"
[crio.runtime]
cgroup_manager = "cgroupfs"
default_runtime = "runc"
pinns_path = "{crio}/pinns"
hooks_dir = ["{disk}/hooks"]
decryption_keys_path = "{disk}/keys"
cdi_spec_dirs = ["/var/run/cdi"]
# The defaults and NET_RAW, for ping.
default_capabilities = [
  "CHOWN", "DAC_OVERRIDE", "FSETID", "FOWNER", "SETGID", "SETUID", "SETPCAP", "NET_BIND_SERVICE", "KILL", "NET_RAW",
]
# These would change the host.
apparmor_profile = "unconfined"
irqbalance_config_restore_file = "disable"
disable_hostport_mapping = true
enable_criu_support = false
[crio.runtime.runtimes.runc]
runtime_path = "{disk}/runc"
runtime_root = "/run/runc"
monitor_path = "{crio}/conmon"
monitor_cgroup = "pod"
[crio.image]
pause_image = "{pause}"
pause_command = ""
signature_policy = "{disk}/policy.json"
signature_policy_dir = "{disk}/policies"
namespaced_auth_dir = "{disk}/auth"
[crio.network]
network_dir = "{disk}/cni"
plugin_dirs = ["{bin}/cni", "{disk}/cni-gate"]
[crio.nri]
nri_plugin_dir = "{disk}/nri/plugins"
nri_plugin_config_dir = "{disk}/nri/conf.d"
"""
