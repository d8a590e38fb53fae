"""Writes the CDI specs of prepared devices, and their *guards*: specs that make containers wait for a device's link.

A spec lists *edits*, such as mounts, that the container runtime applies to a container. The agent's response to the
kubelet's prepare call names the specs that a container needs, each by an id. The runtime refuses to create the
container while one of them is missing.

A device has up to two specs:

- The *device* spec has the device's edits, and is written at prepare. Its id comes first in the response, so the
  kubelet uses it for the device's health in the pod's status.
- The *guard* is named in the same response, but is written (*opened*) only after the attach. So no container starts
  before the link is in its pod. The guard mounts the pod's network namespace, so a stale guard from a dead sandbox
  blocks the container too.

There are three special cases:

- By default (``singleCdiSpec``), a plain link has only its guard, which then has the device's edits too. The guard is
  the spec to keep, because it exists only while the link is in its pod. The choice is
  stored in the claim's rows and status, so the claim's ids never change. The two specs cannot share a file instead,
  because a file has one CDI kind, and the kind is part of the ids that the kubelet has stored.
- A device with nothing to attach has no guard. Its device spec serves as one: it is removed while the device is lost.
- In a pod with a user namespace, CDI 1.1.1 maps the IDs of every bind mount. The kernel cannot do that for a namespace,
  nor for tmpfs before 6.3. Such a pod gets a *mappable* guard, which mounts an empty file in the state folder by the
  path ``/proc/<the sandbox's process>/../../<file>``. The kernel looks up every component of a path, so this one stops
  working when the sandbox ends, unless the PID is reused. A sandbox without a process gets the file's plain path, so
  its stale guard does not block containers.

Specs need no fsync: a reboot may empty the folder anyway, and recovery rewrites them before a container needs one.
"""

import hashlib
import itertools
import json
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path, PurePath
from typing import Any

from dragoman.model.allocations.descriptions import merged_edits
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.sandboxes import GUARD_MOUNT
from dragoman_hookspecs import ContainerEdits, DragomanError, Mount, Netns
from dragoman_kit import cdi, files

_CDI_DIR = "the folder of CDI specs (paths.cdiDir)"
_STATE_DIR = "the state folder (paths.stateDir)"


class CdiError(DragomanError):
    """A CDI spec could not be written or removed (disk full, read-only, permission)."""


def device_name(key: AllocationKey) -> str:
    """Return the CDI device name of an allocation. All parts are DNS labels, so the dots keep it unambiguous."""
    parts = [key.claim_uid, *key.request.split("/"), key.device]
    return ".".join([*parts, key.share_id] if key.share_id else parts)


class CdiFolder:
    """The specs of this driver in the runtime's folder of CDI specs. What touches the disk raises ``CdiError``."""

    def __init__(self, folder: Path, driver: str, state_dir: Path | None = None) -> None:
        self._folder = folder
        self._state_dir = (state_dir or folder).absolute()
        self._driver = driver

    def device_id(self, key: AllocationKey) -> str:
        """Return the CDI id of a device."""
        return cdi.qualified(self._driver, "device", device_name(key))

    def guard_id(self, key: AllocationKey) -> str:
        """Return the CDI id of a guard."""
        return cdi.qualified(self._driver, "guard", device_name(key))

    def guard_mount(self, key: AllocationKey) -> str:
        """Return the path that the guard mounts in a container."""
        return f"{GUARD_MOUNT}/{_digest(key)}"

    def is_guard_of(self, key: AllocationKey, source: str, netns: Netns, pid: int) -> bool:
        """Return whether a guard that mounts ``source`` can be that of the sandbox with this namespace and process.

        Only the part of the path that names the sandbox counts, because a runtime may have resolved the rest.
        """
        mounted, namespace = PurePath(source), PurePath(netns.path)
        if mounted.name == self._guard_file(key).name:
            return not pid or _process_of(mounted) in ("", str(pid))
        return (mounted.name, _process_of(mounted)) == (namespace.name, _process_of(namespace))

    async def write_device(self, key: AllocationKey, edits: ContainerEdits) -> None:
        """Write the device's spec, atomically; writing the same again changes nothing."""
        self._write("device", key, _with_variable(key, edits))

    async def mark_prepared(self, key: AllocationKey) -> None:
        """Create an empty file in place of the device's spec.

        Runtimes ignore the file. If the agent finds one that has no row, it knows that its ledger is out of date.
        """
        path = self._mark(key)
        with _as_cdi_error(path, "written"):
            self._folder.mkdir(parents=True, exist_ok=True)
            path.touch()

    def device_nodes(self, row: AllocationRow) -> list[str] | None:
        """Return the paths of the nodes in the device's spec, or None while that cannot be read."""
        edits = self._read("guard" if row.single_spec else "device", row.key)
        return None if edits is None else [node["path"] for node in edits.get("deviceNodes", ())]

    async def remove_device(self, key: AllocationKey) -> None:
        """Remove the device's spec; absent is success."""
        self._remove(self._path("device", key))

    async def open_guard(self, key: AllocationKey, netns: Netns, edits: ContainerEdits | None = None) -> None:
        """Write the guard's spec: a read-only mount of the namespace, and the edits of a device without a spec."""
        self._write_guard(key, netns.path, edits)

    async def open_mappable_guard(
        self, key: AllocationKey, netns: Netns, pid: int | None, edits: ContainerEdits | None = None
    ) -> None:
        """Write the guard's spec for a pod with a user namespace.

        ``pid`` is its sandbox's process: 0 if there is none, and None until the runtime has listed the sandbox.
        """
        file = self._guard_file(key)
        with _as_cdi_error(file, "written", _STATE_DIR):
            files.write_atomic(file, b"", durable=False)

        if pid:
            source = f"/proc/{pid}/../..{file}"
        elif (previous := self._guard_source(key)).endswith(str(file)):
            source = previous  # without a process id, keep the path of a mappable guard that is already open
        elif pid is None:
            source = netns.path  # the ordinary guard, which may block this pod for now, but never starts it too early
        else:
            source = str(file)
        self._write_guard(key, source, edits)

    def is_guard_open(self, key: AllocationKey) -> bool:
        """Return whether the guard's spec exists."""
        return self._path("guard", key).exists()

    async def close_guard(self, key: AllocationKey) -> None:
        """Remove the guard's spec; absent is success."""
        self._remove(self._path("guard", key))

    async def remove(self, key: AllocationKey) -> None:
        """Remove all files of an allocation; absent is success."""
        for path in self._paths(key):
            self._remove(path)
        # On a read-only disk, even removing a missing file fails.
        if (file := self._guard_file(key)).exists():
            self._remove(file, _STATE_DIR)

    def file_names(self, key: AllocationKey) -> frozenset[str]:
        """Return the names of the files that belong to an allocation."""
        return frozenset(path.name for path in self._paths(key))

    async def present(self) -> Sequence[str]:
        """List the file names of this driver's specs, and those from ``mark_prepared``."""
        prefixes = (f"{self._driver}-device_", f"{self._driver}-guard_")
        with _as_cdi_error(self._folder, "listed"):
            names = [path.name for path in self._folder.iterdir()] if self._folder.is_dir() else []
        return sorted(name for name in names if name.startswith(prefixes))

    async def prune(self, keep: Collection[AllocationKey]) -> None:
        """Remove the files of all other allocations."""
        for name in set(await self.present()).difference(*map(self.file_names, keep)):
            await self.remove_file(name)
        for file in set(self._state_dir.glob(f"{self._driver}-guard_*.empty")).difference(map(self._guard_file, keep)):
            self._remove(file, _STATE_DIR)

    async def remove_file(self, name: str) -> None:
        """Remove one file that ``present`` listed."""
        self._remove(self._folder / name)

    def _write_guard(self, key: AllocationKey, source: str, edits: ContainerEdits | None) -> None:
        guard = ContainerEdits(mounts=(Mount(host_path=source, container_path=self.guard_mount(key)),))
        self._write("guard", key, guard if edits is None else merged_edits(guard, _with_variable(key, edits)))

    def _guard_source(self, key: AllocationKey) -> str:
        """Return what the guard mounts now, which is empty if it is closed."""
        mounts = (self._read("guard", key) or {}).get("mounts", ())
        return next((mount["hostPath"] for mount in mounts if mount["containerPath"] == self.guard_mount(key)), "")

    def _read(self, class_: str, key: AllocationKey) -> dict[str, Any] | None:
        """Return the edits in a spec, or None if it cannot be read."""
        try:
            (device,) = json.loads(self._path(class_, key).read_bytes())["devices"]
            return dict(device["containerEdits"])
        except OSError, ValueError, KeyError:
            return None

    def _write(self, class_: str, key: AllocationKey, edits: ContainerEdits) -> None:
        content = cdi.spec(self._driver, class_, {device_name(key): edits})
        path = self._path(class_, key)
        # Do not rename the spec in from another folder to spare containerd the work: it would not notice the file, and
        # the pod would wait for a spec that the runtime has never read.
        with _as_cdi_error(path, "written"):
            files.write_atomic(path, content, durable=False)

    @staticmethod
    def _remove(path: Path, folder: str = _CDI_DIR) -> None:
        with _as_cdi_error(path, "removed", folder):
            files.remove(path, durable=False)

    def _paths(self, key: AllocationKey) -> tuple[Path, ...]:
        return self._path("guard", key), self._path("device", key), self._mark(key)

    def _guard_file(self, key: AllocationKey) -> Path:
        """Return the empty file that a mappable guard mounts."""
        return self._state_dir / self._path("guard", key).with_suffix(".empty").name

    def _mark(self, key: AllocationKey) -> Path:
        """Return the file that ``mark_prepared`` creates."""
        return self._path("device", key).with_suffix(".prepared")

    def _path(self, class_: str, key: AllocationKey) -> Path:
        # Use a digest, because the full name can exceed the limit for file names.
        return self._folder / f"{self._driver}-{class_}_{key.claim_uid}_{_digest(key)}.json"


@contextmanager
def _as_cdi_error(path: Path, what: str, folder: str = _CDI_DIR) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise CdiError(f"{path} cannot be {what}: {error}; check {folder}") from error


def _with_variable(key: AllocationKey, edits: ContainerEdits) -> ContainerEdits:
    """Return the edits with one more environment variable, because a device without edits is invalid for CDI."""
    variable = "DRA_DEVICE_" + "".join(char if char.isalnum() else "_" for char in key.device).upper()
    return merged_edits(ContainerEdits(env={variable: key.request}), edits)


def _process_of(path: PurePath) -> str:
    """Return the process ID in a path below ``/proc``, or ""."""
    return next((part for parent, part in itertools.pairwise(path.parts) if parent == "proc"), "")


def _digest(key: AllocationKey) -> str:
    return hashlib.sha256(device_name(key).encode()).hexdigest()[:16]
