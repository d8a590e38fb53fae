"""The nodes of tests/cluster on a machine that has only cgroup v2, as the guest has."""

import json
import os
import shlex
import sys
from pathlib import Path

import pytest

from tests.cluster.harness.programs import cache
from tests.lab.hardware import sh

pytestmark = pytest.mark.extended

ROOT = Path("/sys/fs/cgroup")
CALLER = ROOT / "caller"
NEW_TMP = "/run/new-tmp"
CONTROLLERS = {"cpu", "cpuset", "hugetlb", "memory", "pids"}
"""Without one of them, a kubelet does not start."""

RUN_A_CONTAINER = """
import json, pathlib
from tests.cluster.shared import runtimes
with runtimes.real() as runtime:
    node, container = runtime.node, runtime.create(runtime.run())
    runtime.start(container)
    pid = node.runtime.cri.inspect(container)["pid"]
    path = pathlib.Path(node.spaces.path(f"/proc/{pid}/cgroup").read_text().strip().removeprefix("0::"))
    controllers = node.run("cat", f"/sys/fs/cgroup{path}/cgroup.controllers").split()
    print(json.dumps({"parent": str(path.parent), "node": node.cgroup, "controllers": controllers}))
"""
AS_A_CONTAINER = (
    f"echo +{' +'.join(CONTROLLERS)} >{ROOT}/cgroup.subtree_control; "
    f"""unshare --cgroup sh -ec 'umount {ROOT}; mount -t cgroup2 cgroup2 {ROOT}; "$@"' sh"""
)


@pytest.fixture(autouse=True)
def _as_under_systemd():
    """Set the mount options that systemd sets, and start without any controller."""
    sh(f"mount -o remount,nsdelegate,memory_recursiveprot {ROOT}; mkdir {CALLER}")
    yield
    sh(f"find {ROOT} -mindepth 1 -depth -type d -delete")
    sh(f"echo -io -{' -'.join(CONTROLLERS)} >{ROOT}/cgroup.subtree_control")


def replace_tmp():
    """Return a script that mounts a tmpfs at /tmp, since containerd cannot stack its overlays on the guest's.

    The checkout, the Python environment and the cache stay visible if they are in /tmp.
    """
    needed = [Path(path).resolve() for path in (__file__, sys.prefix, sys.executable, cache.home(), *sys.path)]
    names = {path.parts[2] for path in needed if Path("/tmp") in path.parents and path.exists()}

    commands = [f"mkdir -p {NEW_TMP}", f"mount -t tmpfs tmpfs {NEW_TMP}"]
    for name in map(shlex.quote, sorted(names)):
        commands += [f"mkdir {NEW_TMP}/{name}", f"mount --bind /tmp/{name} {NEW_TMP}/{name}"]
    commands.append(f"mount --rbind {NEW_TMP} /tmp")
    return "; ".join(commands)


@pytest.mark.parametrize("enter", ["", AS_A_CONTAINER], ids=["on the machine", "in a container"])
def test_a_container_gets_every_controller_and_the_machine_keeps_its_mount_options(enter):
    python = ["env", f"PYTHONPATH={os.pathsep.join(sys.path)}", sys.executable, "-c", RUN_A_CONTAINER]
    script = f"{replace_tmp()}; echo $$ >{CALLER}/cgroup.procs; {enter} {shlex.join(python)}"
    found = json.loads(sh(f"unshare --mount sh -ec {shlex.quote(script)}"))
    assert found["parent"] == f"/{found['node']}"
    assert set(found["controllers"]) >= CONTROLLERS
    assert not list(ROOT.rglob(found["node"]))
    assert "nsdelegate,memory_recursiveprot" in sh(f"findmnt --output FS-OPTIONS {ROOT}")
