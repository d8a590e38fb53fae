"""What a device adds to a container besides a link: device nodes, mounts and variables, in the terms of CDI."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Literal


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceNode:
    """A device node for the container (CDI ``deviceNodes``).

    The runtime creates the node at ``path`` as a copy of the host's node at ``host_path``, which defaults to ``path``.
    If ``type`` (character or block), ``major`` and ``minor`` are given, the host needs no such node, except for a pod
    with ``hostUsers: false``.
    """

    path: str
    host_path: str | None = None
    permissions: str = ""
    type: Literal["c", "b"] | None = None
    major: int | None = None
    minor: int | None = None

    def __post_init__(self) -> None:
        if self.type not in ("c", "b", None):
            raise ValueError(f"the type of device node {self.path} must be c or b, not {self.type!r}")

        # A runtime takes a missing number for 0, which is another device.
        numbers = (self.major, self.minor)
        is_complete = self.type and all(type(number) is int and number >= 0 for number in numbers)
        if numbers != (None, None) and not is_complete:
            raise ValueError(f"device node {self.path} needs a type and two integers from 0, or no numbers")


@dataclass(frozen=True, slots=True, kw_only=True)
class Mount:
    """A bind mount for the container (CDI ``mounts``).

    In a pod with ``hostUsers: false``, the runtime may map the mount's IDs. That fails for sysfs and procfs, and for
    tmpfs such as ``/run`` before Linux 6.3, so keep the file in the plugin's ``state_dir``.
    """

    host_path: str
    container_path: str
    options: tuple[str, ...] = ("ro", "bind")


@dataclass(frozen=True, slots=True, kw_only=True)
class ContainerEdits:
    """Additions to a container besides the interface. They go into the device's CDI spec."""

    env: Mapping[str, str] = field(default_factory=dict)
    device_nodes: tuple[DeviceNode, ...] = ()
    mounts: tuple[Mount, ...] = ()
