"""Lets commands find this user's running ``dragoman sandbox`` nodes, through symbolic links in the user's state folder.

These are local nodes for trying Dragoman, not pod sandboxes.
"""

import contextlib
import os
import shlex
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from dragoman_hookspecs import DragomanError

API_SOCKET: Final = "api.sock"
"""In a sandbox's folder. Unlike the API server's port, it can be reached from outside the sandbox's namespaces."""


class SeveralSandboxes(DragomanError):
    """The user has to choose a sandbox."""


@contextlib.contextmanager
def announced(folder: Path) -> Iterator[None]:
    """While the block runs, let commands find the sandbox in ``folder``.

    If the state folder is not writable, they find it only through ``DRAGOMAN_CONFIG``.
    """
    link = _links() / folder.name
    with contextlib.suppress(OSError):
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(folder)
        # Remove the links of sandboxes whose folders are gone.
        for other in link.parent.iterdir():
            if not other.exists():
                other.unlink()
    try:
        yield
    finally:
        with contextlib.suppress(OSError):
            link.unlink()


def running() -> list[Path]:
    """Return the folders of this user's running sandboxes."""
    try:
        return sorted(filter(_is_running, map(Path.resolve, _links().iterdir())))
    except OSError:
        return []


def only() -> Path | None:
    """Return the folder of the running sandbox, if there is one. Raises ``SeveralSandboxes``."""
    folders = running()
    if len(folders) > 1:
        raise SeveralSandboxes(f"{len(folders)} sandboxes are running; choose one: {' or '.join(map(export, folders))}")
    return folders[0] if folders else None


def export(folder: Path) -> str:
    """Return the shell command that directs all commands to a sandbox."""
    return f"export DRAGOMAN_CONFIG={shlex.quote(str(folder / 'settings.yaml'))}"


def _links() -> Path:
    # Unlike ``os.path``, pathlib raises an error for a user without a home folder.
    state = os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state")  # noqa: PTH111 - see above
    return Path(state, "dragoman", "sandboxes")


def _is_running(folder: Path) -> bool:
    try:
        # The link of a killed sandbox stays, and another user may create a folder of that name in /tmp.
        if folder.lstat().st_uid != os.geteuid():
            return False
        with socket.socket(socket.AF_UNIX) as probe:
            probe.settimeout(1)
            probe.connect(str(folder / API_SOCKET))
    except OSError:
        return False
    return True
