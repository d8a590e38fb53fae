"""A container's device nodes: bind mounts of this machine's nodes, because a user namespace cannot create any.

A container sees the machine's ``/dev`` if each of its nodes is there under the right path. Otherwise it gets a ``/dev``
of its own, on a tmpfs, so that no mount point is ever created in the machine's.
"""

import os
from collections.abc import Sequence
from pathlib import Path

from dragoman_testkit.sandbox.cdi import DeviceNumbers, Edits

DEFAULT_NODES = {f"/dev/{name}": f"/dev/{name}" for name in ("null", "zero", "full", "random", "urandom", "tty")}
_PROVIDED = ("/dev/pts", "/dev/ptmx", "/dev/fd", "/dev/stdin", "/dev/stdout", "/dev/stderr")
"""The paths that the script below creates itself."""
# The script first enters the machine's /dev, which then stays reachable by relative paths after the tmpfs covers it.
# Its arguments are pairs of a source and a path in the container, then "--" and the command.
_SCRIPT = """
cd /dev
mount --no-mtab -t tmpfs -o mode=755 container /dev
mkdir -m 1777 /dev/pts /dev/shm
mount --no-mtab -t devpts -o newinstance,ptmxmode=666 container /dev/pts
ln -s pts/ptmx /proc/self/fd /dev
ln -s fd/0 /dev/stdin; ln -s fd/1 /dev/stdout; ln -s fd/2 /dev/stderr
while [ "$1" != -- ]; do
    mkdir -p "${2%/*}"; : > "$2"
    mount --no-mtab --no-canonicalize --bind "${1#/dev/}" "$2"
    shift 2
done
shift
cd /
exec "$@"
"""


class DeviceNodes:
    """Matches a container's device nodes with this machine's. ``problems`` describes each one that cannot be used."""

    def __init__(self, edits: Edits) -> None:
        self.problems: list[str] = []
        self._sources: dict[str, str] = {}
        """The machine's node for each path in the container."""
        for path, host_path in edits.device_nodes.items():
            if problem := self._add(os.path.normpath(path), Path(host_path), edits.device_numbers.get(path)):
                self.problems.append(f"cannot use {path} in the sandbox: {problem}")

    def prefix(self) -> Sequence[str]:
        """Return a command prefix that runs the rest of the command line with these device nodes."""
        if all(path == source for path, source in self._sources.items()):
            return ()
        words = []
        for path, source in (DEFAULT_NODES | self._sources).items():
            words += [source, path]
        return ("unshare", "--mount", "--propagation", "private", "--", "sh", "-euc", _SCRIPT, "sh", *words, "--")

    def _add(self, path: str, host_path: Path, numbers: DeviceNumbers | None) -> str | None:
        """Choose the source of one node. Return why the container cannot use it, or None."""
        numbers = numbers or DeviceNumbers.of(host_path)
        if numbers is None:
            return f"{host_path} is not a device node"
        source = _find(numbers, host_path)
        if source is None:
            return f"this machine's /dev has no node {numbers.type} {numbers.major}:{numbers.minor} to bind"
        if not path.startswith("/dev/"):
            return "nodes are bound only below /dev"
        if any(map(Path(path).is_relative_to, _PROVIDED)):
            return "the runtime provides that path itself"

        self._sources[path] = str(source)
        if not (os.access(source, os.R_OK) or os.access(source, os.W_OK)):
            return f"your user may not open {source}"
        return None


def _find(numbers: DeviceNumbers, likely: Path) -> Path | None:
    """Return the machine's node with these numbers. Try ``likely`` first, and then all of ``/dev``."""
    if DeviceNumbers.of(likely) == numbers:
        return likely.resolve()
    for folder, _, names in os.walk("/dev"):
        for name in names:
            if DeviceNumbers.of(Path(folder, name)) == numbers:
                return Path(folder, name).resolve()
    return None
