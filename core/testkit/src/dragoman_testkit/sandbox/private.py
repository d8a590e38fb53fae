"""Moves the sandbox into private network and mount namespaces, so that it never sees or touches the machine's links.

The process re-executes itself under ``unshare``: directly if it is root, and otherwise as root of a user namespace,
where the system allows that.
"""

import ctypes
import os
import socket
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from dragoman_hookspecs import DragomanError
from dragoman_kit.netlink import Netlink

_MARK = "SANDBOX_NAMESPACES"
"""The environment variable that marks the re-executed process. It is not a setting of the agent.

Its value is the ID of the process's parent, which stays the same across ``exec``. A child that inherits the variable
has another parent, and so is not marked.
"""


class NoNamespaces(DragomanError):
    """This user may not create namespaces on this system."""


def enter() -> None:
    """Re-execute this program in private network and mount namespaces. There, the call brings ``lo`` up and returns.

    Raises ``NoNamespaces`` if they cannot be created.
    """
    if os.environ.pop(_MARK, "") == str(os.getppid()):
        _set_up()
        return

    command = _command()
    os.environ[_MARK] = str(os.getppid())
    sys.stdout.flush()
    sys.stderr.flush()
    os.execvp(command[0], [*command, sys.executable, *sys.orig_argv[1:]])  # noqa: S606  # this very program, no shell


def _command() -> list[str]:
    """Return the ``unshare`` command that works here. Even root in a container may need a user namespace.

    Raises ``NoNamespaces``.
    """
    reason = ""
    user_namespace = ["--user", "--map-root-user"]
    attempts: list[list[str]] = [[], user_namespace] if os.geteuid() == 0 else [user_namespace]
    for flags in attempts:
        command = ["unshare", *flags, "--net", "--mount", "--propagation", "private", "--"]
        reason = _try([*command, sys.executable, "-c", "pass"])
        if not reason:
            return command
    raise NoNamespaces(
        f"the sandbox runs in network and mount namespaces of its own, and they cannot be created here ({reason}): "
        "run it as root, or allow user namespaces to this user"
    )


def _try(command: Sequence[str]) -> str:
    """Return why a command fails, or ""."""
    try:
        process = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603  # fixed words
    except FileNotFoundError as error:
        raise NoNamespaces("the sandbox needs the programs unshare and nsenter; install util-linux") from error
    if process.returncode == 0:
        return ""
    return process.stderr.strip() or f"exit code {process.returncode}"


def _set_up() -> None:
    with Netlink() as host:
        host.set_link(socket.if_nametoindex("lo"), up=True)

    # sysfs shows the links of the namespace in which it was mounted. Nothing here needs it, so a failure is ignored.
    libc = ctypes.CDLL(None, use_errno=True)
    libc.mount(b"sysfs", b"/sys", b"sysfs", 0, None)
    _check_sysctls()


def _check_sysctls() -> None:
    """Raise ``NoNamespaces`` unless sysctls can be written. The test writes a value back unchanged."""
    path = Path("/proc/sys/net/ipv4/conf/lo/forwarding")
    try:
        path.write_text(path.read_text())
    except OSError as error:
        raise NoNamespaces(f"the sandbox sets sysctls of links, and cannot here: {path}: {error.strerror}") from error
