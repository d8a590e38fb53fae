"""A container's mounts: real bind mounts in its own mount namespace.

Only mounts below ``/run`` and ``/var/run`` are created, on a fresh tmpfs, because any other mount point would have to
be created on this machine's disk. The files that the agent mounts into containers are all below them.
"""

from collections.abc import Sequence

from dragoman_testkit.sandbox.cdi import CdiMount

_ROOTS = ("/run/", "/var/run/")
# The arguments are triples of a source, a path in the container and "ro" or "rw", then "--" and the command.
# A separate remount keeps flags such as nosuid, which a user namespace may not clear.
_SCRIPT = """
mount -t tmpfs -o mode=755 container /run
[ -L /var/run ] || [ ! -d /var/run ] || mount -t tmpfs -o mode=755 container /var/run
while [ "$1" != -- ]; do
    if [ -d "$1" ]; then mkdir -p "$2"; else mkdir -p "${2%/*}"; : > "$2"; fi
    mount --bind "$1" "$2"
    [ "$3" = rw ] || mount -o remount,bind,ro "$2"
    shift 3
done
shift
exec "$@"
"""


def inside(mounts: Sequence[CdiMount], argv: Sequence[str]) -> list[str]:
    """Return the command that runs ``argv`` with the mounts, which are sorted outer paths first."""
    words = []
    for mount in mounts:
        if mount.container_path.startswith(_ROOTS):
            words += [mount.host_path, mount.container_path, "ro" if "ro" in mount.options else "rw"]
    if not words:
        return list(argv)
    return ["unshare", "--mount", "--propagation", "private", "--", "sh", "-euc", _SCRIPT, "sh", *words, "--", *argv]
