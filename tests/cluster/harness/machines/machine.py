"""A machine: private namespaces, a disk, and the programs that run in them."""

import contextlib
import fcntl
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Iterator
from pathlib import Path

from tests.cluster.harness.machines import cgroups, init
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.machines.spaces import Spaces
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

_PREFIX = "dragoman-node-"


class Machine:
    """``disk`` is all that survives a reboot. With ``lease``, the machine exits when this process does.

    ``parts`` has its programs by name. Whoever starts another one adds it, so that a power-off waits for it.
    """

    def __init__(self, disk: Path, name: str, *, lease: bool = True) -> None:
        if os.geteuid() != 0:
            raise Failed("a node needs root: namespaces, mounts and cgroups")
        self.disk = disk
        self.name = name
        self.cgroup = "-".join(disk.parts[2:])  # unique on the host, as the disk's path under /tmp is
        self.parts: dict[str, Part] = {}
        self._lease = lease
        self._init: subprocess.Popen[str] | None = None
        self._spaces: Spaces | None = None

    @property
    def is_on(self) -> bool:
        return self._spaces is not None

    @property
    def spaces(self) -> Spaces:
        assert self._spaces, f"{self.name} is not booted"
        return self._spaces

    def boot(self) -> None:
        self.power_on()

    def power_on(self) -> None:
        """Start it without any program: new namespaces, an empty ``/run`` and a new boot id."""
        log_file = self.disk / "logs" / "init.log"
        log_file.parent.mkdir(parents=True, exist_ok=True)
        (self.disk / "boot_id").write_text(f"{uuid.uuid4()}\n")
        folders = cgroups.make(self.cgroup)
        command = [sys.executable, "-I", init.__file__, str(self.disk), self.name, *["--lease"] * self._lease]
        with log_file.open("ab") as log:
            self._init = subprocess.Popen(
                command,
                stdin=subprocess.PIPE if self._lease else subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=log,
                text=True,
                start_new_session=True,
            )
        assert self._init.stdout
        pid, ready = (self._init.stdout.readline().strip() for _ in range(2))
        if ready != "ready":
            cgroups.remove(folders)
            raise Failed(f"cannot create the namespaces of {self.name}: {log_file.read_text()}")
        self._spaces = Spaces(int(pid))
        state = {"pid": int(pid), "cgroups": [str(folder) for folder in folders]}
        (self.disk / "state.json").write_text(json.dumps(state))
        self.ip("link set lo up")

    def power_off(self) -> None:
        """Kill every process at once. The namespaces and everything in them go too."""
        assert self._init, f"{self.name} is not booted"
        os.kill(self.spaces.pid, signal.SIGKILL)
        # The first process of a PID namespace exits only after all others have been reaped.
        for part in self.parts.values():
            part.wait_gone()
        self._init.communicate(timeout=120)
        _remove_cgroups(self.disk / "state.json")
        self._spaces = None

    def reboot(self) -> None:
        self.power_off()
        self.boot()

    def stop(self) -> None:
        """Power it off if it is on."""
        if self.is_on:
            self.power_off()

    def run(self, *command: str | Path, stdin: str = "", limit: float = 120.0, check: bool = True) -> str:
        """Run a program on it and return the output. Raises ``Failed``."""
        return self.spaces.run(*command, stdin=stdin, limit=limit, check=check)

    def ip(self, *commands: str) -> None:
        """Run commands of ``ip`` in one process. Raises ``Failed``."""
        self.run("ip", "-batch", "-", stdin="".join(f"{command}\n" for command in commands))


@contextlib.contextmanager
def fresh_disk() -> Iterator[Path]:
    """Yield a folder for one machine, or for several in subfolders. Removes those that killed processes left."""
    _sweep()
    disk = Path(tempfile.mkdtemp(prefix=_PREFIX, dir="/tmp"))
    disk.chmod(0o711)  # the root of a pod's user namespace must reach its files
    with (disk / "owner.new").open("w") as owner:
        fcntl.flock(owner, fcntl.LOCK_EX)
        (disk / "owner.new").rename(disk / "owner")  # another process would sweep a disk whose file is not locked
        try:
            yield disk
        finally:
            shutil.rmtree(disk)


def destroy(disk: Path) -> None:
    """Kill the machines that another process started in this folder, and remove their cgroups and the folder."""
    for state in (*disk.glob("state.json"), *disk.glob("*/state.json")):
        if spaces := spaces_of(state.parent):
            os.kill(spaces.pid, signal.SIGKILL)
            until(lambda pid=spaces.pid: not Path(f"/proc/{pid}").exists(), f"{state.parent} has stopped")  # type: ignore[misc]  # mypy cannot infer it
        _remove_cgroups(state)
    shutil.rmtree(disk, ignore_errors=True)


def spaces_of(disk: Path) -> Spaces | None:
    """Return the namespaces of the machine that runs on this disk, if one does."""
    with contextlib.suppress(OSError):
        pid = json.loads((disk / "state.json").read_text())["pid"]
        if str(disk) in Path(f"/proc/{pid}/cmdline").read_text().split("\0"):
            return Spaces(pid)
    return None


def _remove_cgroups(state: Path) -> None:
    cgroups.remove([Path(folder) for folder in json.loads(state.read_text())["cgroups"]])


def _sweep() -> None:
    for lock in Path("/tmp").glob(f"{_PREFIX}*/owner"):
        with contextlib.suppress(OSError), lock.open() as owner:
            fcntl.flock(owner, fcntl.LOCK_EX | fcntl.LOCK_NB)
            destroy(lock.parent)
