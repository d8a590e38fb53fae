"""Creates the control socket's file: private, replaced atomically, and removed only by the agent that created it."""

import os
import socket
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DragomanError

LONGEST = 107
"""Maximum socket path length in bytes: ``sun_path`` holds 108, including the NUL (unix(7))."""


class SocketError(DragomanError):
    """The control socket cannot be created."""


@dataclass(frozen=True, slots=True)
class Listening:
    """A listening socket and the file by which it is found."""

    socket: socket.socket
    path: Path
    inode: int

    def unlink(self) -> None:
        """Remove the file, unless another agent has put its own there meanwhile."""
        try:
            if self.path.stat().st_ino == self.inode:
                self.path.unlink()
        except FileNotFoundError:
            pass


def listen(path: Path) -> Listening:
    """Listen at a path, atomically replacing any socket there. Raises ``SocketError``.

    The caller holds the lock that admits one agent per node, so no other agent does the same concurrently.
    """
    new = path.with_name(path.name + ".new")
    if len(os.fsencode(new)) > LONGEST:
        raise SocketError(f"path {new} of the control socket is longer than {LONGEST} bytes: set a shorter run folder")

    listener = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    try:
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        new.unlink(missing_ok=True)
        listener.bind(os.fspath(new))
        # No client can connect before listen(), and by then the mode is set.
        new.chmod(0o600)
        listener.listen()
        listener.setblocking(False)
        inode = new.stat().st_ino
        new.rename(path)
    except OSError as error:
        listener.close()
        raise SocketError(f"control socket {path} cannot be created: {error}") from error
    return Listening(listener, path, inode)
