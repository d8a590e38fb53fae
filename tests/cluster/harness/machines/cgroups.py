"""The cgroup of a node's pods, which is created before the node starts and removed after it.

On cgroup v1 it is below the caller's cgroup. On v2 a cgroup with processes cannot delegate controllers, so it is at the
top of the tree.
"""

import contextlib
from collections.abc import Iterator
from pathlib import Path

from tests.cluster.harness.machines.init import CGROUPS, is_cgroup_v2
from tests.cluster.harness.tools import Failed
from tests.cluster.harness.waiting import until

_CONTROLLERS = frozenset({"cpu", "cpuset", "hugetlb", "io", "memory", "pids"})
"""The kubelet and runc expect each of these that the root has."""
_LEAF = "init.scope"
"""The name that systemd uses for the same purpose."""


def make(name: str) -> list[Path]:
    """Create it in every hierarchy, and return the folders."""
    if is_cgroup_v2():
        return [_make_v2(CGROUPS / name)]
    folders = [parent / name for parent in _own()]
    for folder in folders:
        folder.mkdir(exist_ok=True)
        for setting in ("cpuset.cpus", "cpuset.mems"):
            # cgroup v1 starts with none, and then takes no process.
            if (folder / setting).exists() and not (folder / setting).read_text().strip():
                (folder / setting).write_text((folder.parent / setting).read_text())
    return folders


def remove(folders: list[Path]) -> None:
    """Remove what is left of it; its last processes may still be on their way out."""
    for folder in folders:
        until(lambda folder=folder: _removed(folder), f"{folder} is removed")  # type: ignore[misc]  # mypy cannot infer it


def _make_v2(folder: Path) -> Path:
    try:
        # Only the machine's real root has no type, and only it may have both processes and controllers.
        if (CGROUPS / "cgroup.type").exists():
            (CGROUPS / _LEAF).mkdir(exist_ok=True)
            until(_delegate_in_container, f"the container's processes have moved to {CGROUPS / _LEAF}", 30)
        else:
            _delegate(CGROUPS)
        folder.mkdir(exist_ok=True)
        _delegate(folder)  # from now on, systemd cannot disable a controller at the root
    except OSError as error:
        raise Failed(f"cannot create the cgroup {folder}: {error}; a container must be privileged") from error
    return folder


def _delegate(folder: Path) -> None:
    names = _CONTROLLERS.intersection((folder / "cgroup.controllers").read_text().split())
    (folder / "cgroup.subtree_control").write_text(" ".join(f"+{name}" for name in names))


def _delegate_in_container() -> bool:
    """Move the container's processes to a leaf first. One that forks meanwhile makes this fail with EBUSY."""
    for pid in (CGROUPS / "cgroup.procs").read_text().split():
        with contextlib.suppress(ProcessLookupError):
            (CGROUPS / _LEAF / "cgroup.procs").write_text(pid)
    _delegate(CGROUPS)
    return True


def _removed(folder: Path) -> bool:
    try:
        for inner in sorted((p for p in folder.rglob("*") if p.is_dir()), reverse=True):
            inner.rmdir()
        if folder.exists():
            folder.rmdir()
    except FileNotFoundError:
        pass  # the kernel was quicker
    except OSError:
        return False
    return not folder.exists()


def _own() -> Iterator[Path]:
    """Return this process's folder in each hierarchy that is mounted."""
    mine = dict(_memberships())
    for line in Path("/proc/self/mounts").read_text().splitlines():
        _, place, kind, options, *_ = line.split()
        if kind == "cgroup2":
            yield Path(place + mine[""])
        elif kind == "cgroup":
            found = {path for name, path in mine.items() if name and name in options.split(",")}
            yield from (Path(place + path) for path in found)


def _memberships() -> Iterator[tuple[str, str]]:
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, names, path = line.split(":", 2)
        for name in names.split(","):
            yield name, path.rstrip("/")
