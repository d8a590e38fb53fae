"""Reads CDI spec files for the sandbox's fake runtime, and resolves a container's CDI devices to their edits.

As in a real runtime, invalid files are skipped, later folders have priority, and a device that two files of one folder
define cannot be used. The code follows the CDI specification 1.1 and the behaviour of its Go library. It shares nothing
with the agent's writer, so that it can check what the agent writes.
"""

import os
import re
import stat
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import Any

import yaml

from dragoman_testkit.sandbox.cdi_schema import SPEC, InvalidSpec, check, least_version, read_version

LATEST = "1.1.0"
"""The newest version of the CDI specification that this reader knows."""
NODE_NOT_GIVEN = "DeviceNodeNotGiven"
"""The reason of a pod's event about a device node that the sandbox cannot provide."""
_KIND = re.compile(r"[A-Za-z]([A-Za-z0-9_.-]*[A-Za-z0-9])?/[A-Za-z]([A-Za-z0-9_.-]*[A-Za-z0-9])?")
"""The grammar of a spec's ``kind``, ``vendor/class``."""
_DEVICE = re.compile(r"[A-Za-z0-9]([A-Za-z0-9_.:-]*[A-Za-z0-9])?")
"""The grammar of a device's name."""


class Unresolvable(Exception):
    """A container needs devices that no spec defines, or that two specs define."""


@dataclass(frozen=True, slots=True)
class CdiMount:
    """A bind mount."""

    host_path: str
    container_path: str
    options: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class DeviceNumbers:
    """What identifies a device to the kernel. ``type`` is ``c`` or ``b``."""

    type: str
    major: int
    minor: int

    @classmethod
    def of(cls, path: Path) -> DeviceNumbers | None:
        """Return the numbers of a device node, or None for any other path."""
        try:
            status = path.stat()
        except OSError:
            return None
        type_ = {stat.S_IFCHR: "c", stat.S_IFBLK: "b"}.get(stat.S_IFMT(status.st_mode))
        return cls(type_, os.major(status.st_rdev), os.minor(status.st_rdev)) if type_ else None


@dataclass(slots=True)
class Edits:
    """What the devices of a container change in it."""

    env: dict[str, str] = field(default_factory=dict)
    mounts: dict[str, CdiMount] = field(default_factory=dict)
    """By the path in the container."""
    device_nodes: dict[str, str] = field(default_factory=dict)
    """Each node's path on the host, by its path in the container."""
    device_numbers: dict[str, DeviceNumbers] = field(default_factory=dict)
    """By path, for the nodes that a runtime creates without looking at the host's."""

    def add(self, edits: Mapping[str, Any]) -> None:
        """Add ``containerEdits``. They replace earlier edits of the same variable or path."""
        self.env |= dict(item.split("=", 1) for item in edits.get("env", ()))
        for mount in edits.get("mounts", ()):
            path = mount["containerPath"]
            self.mounts[path] = CdiMount(mount["hostPath"], path, tuple(mount.get("options", ())))
        for node in edits.get("deviceNodes", ()):
            path = node["path"]
            self.device_nodes[path] = node.get("hostPath", path)
            if node.get("type") and node.get("major"):  # With both, a runtime does not look at the host's node.
                self.device_numbers[path] = DeviceNumbers(node["type"], node["major"], node.get("minor", 0))
            else:
                self.device_numbers.pop(path, None)

    def sorted_mounts(self) -> list[CdiMount]:
        """Return the mounts, outer paths first."""
        return sorted(self.mounts.values(), key=lambda mount: mount.container_path.count("/"))


@dataclass(frozen=True, slots=True)
class _Spec:
    """A parsed spec file."""

    priority: int
    """The position of the file's folder among the CDI folders. The highest wins."""
    edits: Mapping[str, Any]
    """The edits that apply once if any of the devices is used."""
    devices: Mapping[str, Mapping[str, Any]]
    """Each device's own edits, by its qualified name, ``<kind>=<name>``."""


@lru_cache(maxsize=1024)  # Each container needs all files, and parsing YAML is slow.
def parse(text: bytes, priority: int = 0, latest: str = LATEST) -> _Spec:
    """Read a spec for a runtime whose library knows versions up to ``latest``. Raises ``InvalidSpec``."""
    try:
        document: Any = next(yaml.safe_load_all(text), None)
    except (yaml.YAMLError, UnicodeDecodeError) as error:
        raise InvalidSpec(f"cannot be read: {error}") from error
    check(document, SPEC, "")

    version, least = read_version(document["cdiVersion"]), least_version(document)
    if version > read_version(latest):
        raise InvalidSpec(f"cdiVersion {document['cdiVersion']} is not known")
    if version < least:
        raise InvalidSpec(f"cdiVersion {document['cdiVersion']} is less than its content needs")

    kind = document["kind"]
    if not _KIND.fullmatch(kind):
        raise InvalidSpec(f"kind {kind!r} is not allowed")
    names = [device["name"] for device in document["devices"]]
    if invalid_names := [name for name in names if not _DEVICE.fullmatch(name)]:
        raise InvalidSpec(f"device names {invalid_names} are not allowed")
    if len(set(names)) < len(names) or not names:
        raise InvalidSpec("has no devices, or one of them twice")

    devices = {f"{kind}={device['name']}": device["containerEdits"] for device in document["devices"]}
    return _Spec(priority, document.get("containerEdits", {}), devices)


class CdiRegistry:
    """The CDI specs in some folders, of which later ones have priority.

    The files are read again for each container, as in containerd.
    """

    def __init__(self, folders: Sequence[Path], latest: str = LATEST) -> None:
        self.errors: dict[str, str] = {}
        self._folders = tuple(folders)
        self._latest = latest

    def resolve(self, devices: Sequence[str]) -> Edits:
        """Return the edits of the devices, with those of a spec file added once. Raises ``Unresolvable``.

        ``errors`` then has the reason for each skipped file.
        """
        spec_by_device = self._load()
        if missing := [device for device in devices if device not in spec_by_device]:
            raise Unresolvable(f"unresolvable CDI devices {', '.join(missing)}")

        edits, seen = Edits(), set()
        for device in devices:
            spec = spec_by_device[device]
            if id(spec) not in seen:
                seen.add(id(spec))
                edits.add(spec.edits)
            edits.add(spec.devices[device])
        return edits

    def _load(self) -> dict[str, _Spec]:
        """Read the files, and return each device's spec. A device that one folder defines twice is left out."""
        spec_by_device: dict[str, _Spec] = {}
        duplicates: set[str] = set()
        for spec in self._specs():
            for device in spec.devices:
                if device in spec_by_device and spec_by_device[device].priority == spec.priority:
                    duplicates.add(device)
                spec_by_device[device] = spec
        return {device: spec for device, spec in spec_by_device.items() if device not in duplicates}

    def _specs(self) -> Iterator[_Spec]:
        self.errors = {}
        for priority, folder in enumerate(self._folders):
            if not folder.is_dir():
                continue
            for path in sorted(folder.glob("*")):
                if path.suffix in {".json", ".yaml"} and path.is_file():
                    try:
                        yield parse(path.read_bytes(), priority, self._latest)
                    except InvalidSpec as error:
                        self.errors[str(path)] = str(error)
