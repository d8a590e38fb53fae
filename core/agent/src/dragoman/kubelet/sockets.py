"""Names and folders of the agent's sockets, as the kubelet finds them.

A socket's whole path must stay below 108 bytes, the size of ``sun_path`` with its final NUL. So each socket has several
candidate names, and gets the first that fits. Those of the registration socket are the same as in Kubernetes' library
for DRA drivers, because other programs on the node look for them. The DRA socket may have any name, because the agent
tells it to the kubelet at registration.
"""

import base64
import errno
import hashlib
import os
import re
import socket
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from dragoman.model.errors import Unavailable
from dragoman_hookspecs import DragomanError

PATH_LIMIT: Final = 108


class SocketPathTooLong(DragomanError):
    """Every candidate for the socket's path exceeds the kernel's limit."""


class SocketFailed(Unavailable):
    """A socket could not be created. The message has the path and the kernel's error."""


def registration_socket(registry: Path, driver: str, pod_uid: str = "") -> Path:
    """Return the path of the registration socket in the kubelet's ``plugins_registry``.

    With a pod UID two agents of a rolling update do not collide. Raises ``SocketPathTooLong``.
    """
    short_id = _digest("\0".join((driver, pod_uid)), 16)
    if not pod_uid:
        return _first_fit(registry, [f"{driver}-reg.sock", f"dra-{short_id}-reg.sock"])
    stems = [f"{driver}-{pod_uid}", f"{driver}-{_digest(pod_uid, 8)}", f"dra-{short_id}"]
    return _first_fit(registry, [f"{stem}-reg.sock" for stem in stems])


def dra_socket(plugins: Path, driver: str, pod_uid: str = "") -> Path:
    """Return the path of the DRA socket, in the driver's own folder of the kubelet's ``plugins``.

    The shortest name leaves room for a driver name of 63 bytes below the default root. Raises ``SocketPathTooLong``.
    """
    if not pod_uid:
        return _first_fit(plugins / driver, ["dra.sock"])
    stems = [pod_uid, _digest(pod_uid, 8), _digest(pod_uid, 6)]
    return _first_fit(plugins / driver, [f"dra-{stem}.sock" for stem in stems])


def temporary_socket(path: Path, number: int) -> Path:
    """Return the hidden name under which a socket is bound before it is renamed to ``path``. It ends in one digit.

    The kubelet ignores hidden names. The name is the same in every run of the process, so that what a crash left
    is found.
    """
    return path.with_name(f".{_digest(path.name, 5)}{number % 10}")


def create_folder(folder: Path, *, own: bool) -> None:
    """Create the folder of a socket, with mode 0750; with ``own``, also set the mode of an existing one.

    Raises ``SocketFailed``.
    """
    try:
        folder.mkdir(mode=0o750, parents=True, exist_ok=True)
        if own:
            folder.chmod(0o750)
    except OSError as error:
        raise SocketFailed(f"cannot create the socket folder {folder}: {error.strerror}; check its mount") from error


def remove_dead_sockets(root: Path, driver: str, keep: Sequence[Path] = ()) -> None:
    """Remove the sockets that killed agents of this driver left under the kubelet's root. Never raises."""
    registry = root / "plugins_registry"
    # DRIVER-reg.sock, or with a pod's UID, DRIVER-UID-reg.sock.
    own_name = re.compile(re.escape(driver) + r"(-[0-9a-f-]{36})?-reg\.sock")
    with suppress(OSError, SocketPathTooLong):
        endpoints = list((root / "plugins" / driver).glob("*"))
        # A registration socket with a hash as its name may be another driver's. But each of our DRA sockets is named
        # after a pod's UID, from which the name of that pod's registration socket can be computed.
        stems = [path.stem.removeprefix("dra").removeprefix("-") for path in endpoints]
        registrations = {registration_socket(registry, driver, stem) for stem in stems}
        registrations |= {path for path in registry.glob("*") if own_name.fullmatch(path.name)}

        for path in (*registrations, *endpoints):
            if path not in keep and path.is_socket() and _connect(path) == errno.ECONNREFUSED:
                path.unlink(missing_ok=True)


def has_live_agent(root: Path, driver: str) -> bool:
    """Return whether a process listens on a DRA socket of this driver. Never raises."""
    with suppress(OSError):
        return any(map(is_listening, (root / "plugins" / driver).glob("dra*.sock")))
    return False


def is_listening(path: Path) -> bool:
    """Return whether a process listens on the socket, even one that is too busy to accept. Never raises."""
    with suppress(OSError):
        return _connect(path) in {0, errno.EAGAIN}
    return False


def _connect(path: Path) -> int:
    """Try to connect, and return the errno, or 0 on success."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) as probe:
        return probe.connect_ex(str(path))


def _first_fit(folder: Path, names: Sequence[str]) -> Path:
    for name in names:
        if len(os.fsencode(folder / name)) < PATH_LIMIT:
            return folder / name
    raise SocketPathTooLong(
        f"socket path {folder / names[-1]} has {len(os.fsencode(folder / names[-1]))} bytes and the kernel allows "
        f"{PATH_LIMIT - 1}; use a shorter path for the kubelet root"
    )


def _digest(text: str, size: int) -> str:
    digest = hashlib.sha256(text.encode()).digest()[:size]
    return base64.urlsafe_b64encode(digest).decode().rstrip("=")
