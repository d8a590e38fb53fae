"""The images of the guest's pods, made without a registry."""

import re
import shutil
import tempfile
from pathlib import Path

from tests.cluster.harness.programs import cache, image, runtime
from tests.cluster.harness.tools import run
from tests.lab.vm import build

TOOLS = "dragoman.invalid/tools:1"
"""busybox with DPDK's testpmd, rping and iproute2."""
EXAMPLES = "docker.io/library/busybox:1.37"
"""The same image, under the name that deploy/examples uses."""

_PROGRAMS = ("dpdk-testpmd", "rping", "ip", "rdma")
_LOADED_AT_RUN_TIME = (
    "usr/lib/*/dpdk/pmds-*/librte_net_e1000.so.*",
    "usr/lib/*/dpdk/pmds-*/librte_mempool_ring.so.*",
    "usr/lib/*/libibverbs/librxe-*.so",
)
_FOR_PTHREAD_EXIT = Path("/lib/x86_64-linux-gnu/libgcc_s.so.1")


def archive() -> Path:
    """Return the archive, which the first call builds."""
    recipe = cache.digest(Path(__file__).read_bytes(), build.tools().name, runtime.installed().name)
    return cache.kept(f"tools-image-{recipe}", _build) / "tools.tar"


def _build(folder: Path, _: Path) -> None:
    tools = build.tools()
    with tempfile.TemporaryDirectory(dir=folder) as scratch:
        root, layer = Path(scratch, "root"), Path(scratch, "layer.tar")
        root.mkdir(mode=0o755)
        layer.write_bytes(image.busybox_layer(runtime.installed() / "bin" / "busybox"))
        run(["tar", "--extract", f"--file={layer}", f"--directory={root}", "--exclude=bin/ip"])
        (root / "tmp").chmod(0o1777)
        programs = [tools / "bin" / name for name in _PROGRAMS]
        drivers = [file for pattern in _LOADED_AT_RUN_TIME for file in tools.glob(pattern)]
        libraries = _libraries(*programs, *drivers) | {_FOR_PTHREAD_EXIT}
        for file in (*programs, *drivers, *libraries, tools / "etc/libibverbs.d/rxe.driver"):
            _copy(file, root)
        # vfio counts DMA memory as locked. A process that is not root gets IPC_LOCK only from its program's file.
        run(["setcap", "cap_ipc_lock+ep", root / "usr/bin/dpdk-testpmd"])
        run(["tar", "--create", "--xattrs", f"--file={layer}", f"--directory={root}", "."])
        image.write_archive(folder / "tools.tar", layer.read_bytes(), (TOOLS, EXAMPLES))


def _libraries(*files: Path) -> set[Path]:
    listed = run(["ldd", *files], env=build.tool_environment())
    return {Path(path) for path in re.findall(r"(/\S+) \(0x", listed)}


def _copy(file: Path, root: Path) -> None:
    """Copy a file of the lab's tools or of the host. Links stay links, or DPDK loads a driver twice."""
    link, target = (root / str(each).removeprefix(str(build.tools())).lstrip("/") for each in (file, file.resolve()))
    for path in (link, target):
        path.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(file, target)
    if link != target:
        link.symlink_to("/" / target.relative_to(root))
