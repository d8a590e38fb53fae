"""The guard of a pod with a user namespace under a bare OCI runtime, mounted with ``idmap`` as by containerd 2.4."""

import asyncio
import json
import shutil
import subprocess

from dragoman.linux.cdi import CdiFolder
from dragoman.model.allocations.records import AllocationKey
from dragoman_hookspecs import Netns
from tests.cluster.harness.programs import runtime

KEY = AllocationKey(claim_uid="uid", request="net", driver="net.dragoman.dev", pool="node", device="link")
IDS = [{"containerID": 0, "hostID": 65536, "size": 65536}]


def assert_mounted_until_the_sandbox_exits(disk, *oci_runtime):
    """A runtime that shortened the guard's path, instead of leaving it to the kernel, would mount a stale one too."""

    def run_container():
        command = [*oci_runtime, f"--root={disk}/containers", "run", f"--bundle={disk}", "app"]
        done = subprocess.run(command, input="", capture_output=True, text=True, check=False)
        return done.stdout or done.stderr

    folder = CdiFolder(disk / "cdi", KEY.driver, disk / "state")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as sandbox:
        asyncio.run(folder.open_mappable_guard(KEY, Netns(path="/run/netns/pod", cookie="4:1"), sandbox.pid))
        _write_bundle(disk)
        owner = run_container()
        assert owner == "0\n", f"the mapping must show the node's root as the pod's: {owner}"
    error = run_container()
    assert f"/proc/{sandbox.pid}/" in error, f"the stale guard must be refused: {error}"


def _write_bundle(disk):
    [spec] = (disk / "cdi").iterdir()
    [mount] = json.loads(spec.read_text())["devices"][0]["containerEdits"]["mounts"]
    guard = {"source": mount["hostPath"], "destination": "/guard", "options": [*mount["options"], "idmap"]}
    config = {
        "ociVersion": "1.2.0",
        "root": {"path": "root"},
        "process": {"args": ["/busybox", "stat", "-c", "%u", "/guard"], "cwd": "/"},
        "mounts": [
            {"source": "proc", "destination": "/proc", "type": "proc"},
            {"source": "tmpfs", "destination": "/dev", "type": "tmpfs"},
            guard,
        ],
        "linux": {
            "namespaces": [{"type": kind} for kind in ("user", "mount", "pid")],
            "uidMappings": IDS,
            "gidMappings": IDS,
        },
    }
    (disk / "config.json").write_text(json.dumps(config))
    (disk / "root").mkdir()
    shutil.chown(disk / "root", IDS[0]["hostID"], IDS[0]["hostID"])
    shutil.copy(runtime.installed() / "bin" / "busybox", disk / "root")
