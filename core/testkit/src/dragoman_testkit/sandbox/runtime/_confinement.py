"""Confine a container as containerd and runc do: its own user, its own /dev, and a read-only /sys. Needs real root.

The CDI library gives a device node the host's numbers and mode, and the container's user as its owner. That is why a
container that is not root can open ``/dev/vfio/N``, which on the host has mode 0600 and belongs to root.
"""

import shlex
import stat
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.cdi import DeviceNumbers, Edits
from dragoman_testkit.sandbox.runtime._device_nodes import DEFAULT_NODES

_MEMLOCK = 8 << 20
"""Bytes that a container may lock: systemd's default, which it inherits from the runtime."""


@dataclass(frozen=True, slots=True)
class User:
    """A container's user. ``capabilities`` only bound what a program with file capabilities may gain."""

    uid: int
    gid: int
    capabilities: tuple[str, ...]


def user_of(pod: JsonObject, container: JsonObject) -> User | None:
    """Return the user that the security contexts name; None for root."""
    context = {**(pod["spec"].get("securityContext") or {}), **(container.get("securityContext") or {})}
    if not context.get("runAsUser"):
        return None
    added = (context.get("capabilities") or {}).get("add") or ()
    return User(context["runAsUser"], context.get("runAsGroup", 0), tuple(added))


def prefix(user: User, edits: Edits) -> Sequence[str]:
    """Return a command prefix that runs the rest of the command line confined, with the device nodes in ``edits``."""
    nodes = DEFAULT_NODES | edits.device_nodes
    commands = [
        ["mount", "-t", "sysfs", "-o", "ro", "sysfs", "/sys"],
        ["mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/dev"],
        ["mkdir", "-p", *{str(Path(path).parent) for path in nodes}],
        *(_mknod(path, Path(host_path), edits.device_numbers.get(path)) for path, host_path in nodes.items()),
        ["chown", f"{user.uid}:{user.gid}", *nodes],
    ]
    script = "; ".join((*map(shlex.join, commands), 'exec "$@"'))

    bounds = ",".join(("-all", *(f"+{name.lower()}" for name in user.capabilities)))  # such as "-all,+net_raw"
    return (
        *("unshare", "--mount", "--propagation", "private", "--", "sh", "-ec", script, "sh"),
        *("prlimit", f"--memlock={_MEMLOCK}", "--"),
        *("setpriv", f"--reuid={user.uid}", f"--regid={user.gid}", "--clear-groups", f"--bounding-set={bounds}", "--"),
    )


def _mknod(path: str, host_path: Path, numbers: DeviceNumbers | None) -> list[str]:
    mode = stat.S_IMODE(host_path.stat().st_mode) if host_path.exists() else 0o666
    numbers = numbers or DeviceNumbers.of(host_path)
    assert numbers, f"{host_path} is not a device node"
    return ["mknod", "-m", f"{mode:o}", path, numbers.type, str(numbers.major), str(numbers.minor)]
