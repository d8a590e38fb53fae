"""Keeps a machine running as systemd would, except for what faults hold down."""

import contextlib
import errno
import logging
import os
import shutil
import threading
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from tests.chaos.kernel import CDI, STATE
from tests.cluster.harness.nodes.container_runtime import RUNTIME
from tests.cluster.harness.nodes.node import LENDERS, Node

POWER, NETWORK = "power", "network"
_SIZES = {STATE: 16 << 20, CDI: 1 << 20}
"""Bytes of the filesystems that faults fill."""
_SNAPSHOTS = "*/snapshots/*"

log = logging.getLogger("chaos")


class Supervisor:
    """Faults may overlap, so a thing comes back only when the last fault that holds it down has ended."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self._holds: Counter[str] = Counter()
        self._lock = threading.RLock()
        self._partitioned = False
        self._state: int | None = None
        self._macs: dict[str, str] = {}
        self._databases: dict[Path, bytes] = {}
        self._layers: set[Path] = set()

    def prepare(self) -> None:
        """Return a worker small filesystems of its own. The runtime restarts, because it watches the covered folder."""
        self._mount()
        self._macs = {name: self.node.spaces.path(f"/sys/class/net/{name}/address").read_text() for name in LENDERS}
        self.node.parts[RUNTIME].end()
        root = self.node.disk / "containerd"
        self._databases = {path: path.read_bytes() for path in root.glob("*/*.db")}
        self._layers = set(root.glob(_SNAPSHOTS))
        self.node.parts[RUNTIME].start(self.node.spaces)

    @contextlib.contextmanager
    def down(self, thing: str) -> Iterator[None]:
        """Kill a program, cut ``POWER`` or ``NETWORK``, or fill the folder ``STATE`` or ``CDI``."""
        try:
            with self._lock:
                self._holds[thing] += 1
                self.converge()
            yield
        finally:
            with self._lock:
                self._holds[thing] -= 1
                self.converge()

    def converge(self) -> None:
        """Bring the machine into the state that the present faults ask for."""
        with self._lock:
            if self._holds[POWER]:
                self._power_off()
                return
            if self._runtime_is_stuck():
                self._reset_runtime()
            if not self.node.is_on:
                self._power_on()
            if self._partitioned != bool(self._holds[NETWORK]):
                self._partitioned = not self._partitioned
                self.node.partition() if self._partitioned else self.node.reconnect()
            for name, part in self.node.parts.items():
                if self._holds[name]:
                    part.end()
                elif part.pid is None:
                    part.launch(self.node.spaces)
            if "kubelet" in self.node.parts:
                self._fill_disks()
                self._replace_lenders()

    @contextlib.contextmanager
    def powered(self) -> Iterator[bool]:
        """Yield whether the machine is on, and keep it so. Its disks have room meanwhile."""
        with self._lock:
            for folder in _SIZES if self.node.is_on else ():
                (self.node.spaces.path(folder) / "filler").unlink(missing_ok=True)
            yield self.node.is_on
            self.converge()

    def _runtime_is_stuck(self) -> bool:
        """containerd can store two sandboxes of one name if it is interrupted, and then never starts again."""
        part = self.node.parts.get(RUNTIME)
        if part is None or part.pid or self._holds[RUNTIME] or not self.node.is_on:
            return False
        return any("failed to recover state: failed to reserve" in line for line in part.tail(3))

    def _reset_runtime(self) -> None:
        """Reboot with a runtime that has only its images, as an operator would. Dragoman's state stays."""
        log.warning("containerd on %s cannot start, by a bug of its own; rebooting without its records", self.node.name)
        self._power_off()
        for path, content in self._databases.items():
            path.write_bytes(content)
        for path in set((self.node.disk / "containerd").glob(_SNAPSHOTS)) - self._layers:
            shutil.rmtree(path)

    def _power_off(self) -> None:
        if self.node.is_on:
            # The descriptor keeps the tmpfs alive, as a disk keeps its content.
            self._state = os.open(self.node.spaces.path(STATE), os.O_RDONLY | os.O_DIRECTORY)
            self.node.power_off()

    def _power_on(self) -> None:
        self.node.power_on()
        self._partitioned = False
        self._mount()
        state = Path(f"/proc/self/fd/{self._state}")
        # A copy of a full disk may not fit on one of the same size. ``converge`` fills the new disk again.
        (state / "filler").unlink(missing_ok=True)
        shutil.copytree(state, self.node.spaces.path(STATE), dirs_exist_ok=True)
        os.close(self._state)

    def _mount(self) -> None:
        for folder, size in _SIZES.items():
            self.node.run("mount", "--mkdir", "--types=tmpfs", f"--options=size={size},mode=755", "chaos", f"/{folder}")

    def _fill_disks(self) -> None:
        for folder, size in _SIZES.items():
            filler = self.node.spaces.path(folder) / "filler"
            if self._holds[folder]:
                fill(filler, size)
            else:
                filler.unlink(missing_ok=True)

    def _replace_lenders(self) -> None:
        """Recreate a link that the kernel deleted with a pod's namespace. The checker judges whether it might."""
        for name, mac in self._macs.items():
            if not self.node.spaces.path(f"/sys/class/net/{name}-wire").exists():
                log.info("recreating %s of %s", name, self.node.name)
                add = f"link add {name} address {mac.strip()} up type veth peer name {name}-wire"
                self.node.ip(add, f"link set {name}-wire up")


def fill(filler: Path, size: int) -> None:
    """Grow a file until its filesystem is full. Refuses any that is larger than ``size``, such as the machine's."""
    status = os.statvfs(filler.parent)
    if status.f_blocks * status.f_frsize > size:
        raise ValueError(f"{filler.parent} is not on a small filesystem of the test's own")
    with filler.open("ab", buffering=0) as file:
        try:
            while file.write(bytes(1 << 16)):
                pass
        except OSError as error:
            if error.errno != errno.ENOSPC:
                raise
