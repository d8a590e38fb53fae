"""Identify, enter, create and remove network namespaces.

Nothing here forks. setns(2) acts on one thread, and that thread always returns to its original namespace.

A namespace's *cookie* is its device and inode number. It shows whether a path still leads to the same namespace.
"""

import contextlib
import ctypes
import errno
import fcntl
import os
import threading
from collections.abc import Iterator
from pathlib import Path

from dragoman_hookspecs import Netns

__all__ = ["cookie", "create", "entered", "fresh", "identify", "opened", "own", "remove", "same"]

_NS_GET_NSTYPE = 0xB703
_MS_BIND, _MNT_DETACH = 0x1000, 0x2
_OWN = "/proc/thread-self/ns/net"

_libc = ctypes.CDLL(None, use_errno=True)


def own() -> Netns:
    """Return the calling thread's namespace. The path is valid only in this thread."""
    # This path always leads to a network namespace, so it need not be opened and checked.
    return Netns(path=_OWN, cookie=_cookie(os.stat(_OWN)))  # noqa: PTH116


def identify(path: str) -> Netns:
    """Return the namespace at a path, with its cookie.

    Raises ``FileNotFoundError`` if the path is missing or is no longer a namespace.
    """
    with opened(path) as handle:
        return Netns(path=path, cookie=cookie(handle))


def same(netns: Netns) -> bool:
    """Whether the path still refers to the namespace with that cookie."""
    try:
        return identify(netns.path).cookie == netns.cookie
    except FileNotFoundError:
        return False


def cookie(handle: int) -> str:
    """Return the identity of an open namespace: ``"<device>:<inode>"``."""
    return _cookie(os.fstat(handle))


@contextlib.contextmanager
def opened(netns: Netns | str) -> Iterator[int]:
    """Yield a file descriptor of the namespace.

    Raises ``FileNotFoundError`` if the path is not a namespace, or its cookie differs from that of ``netns``.
    """
    path = netns if isinstance(netns, str) else netns.path
    try:
        # Non-blocking, so that a FIFO at this path cannot hang the caller.
        handle = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
    except (NotADirectoryError, IsADirectoryError, ValueError) as error:
        raise _gone(path) from error
    except OSError as error:
        if error.errno in (errno.ENOENT, errno.ENXIO, errno.ELOOP, errno.ENAMETOOLONG, errno.ESRCH):
            raise _gone(path) from error
        raise

    try:
        if not _is_network_namespace(handle):
            raise _gone(path)
        if isinstance(netns, Netns) and cookie(handle) != netns.cookie:
            raise _gone(path)
        yield handle
    finally:
        os.close(handle)


@contextlib.contextmanager
def entered(handle: int) -> Iterator[None]:
    """Run the body in the namespace of that descriptor, in the calling thread."""
    home = os.open(_OWN, os.O_RDONLY)
    try:
        _setns(handle)
        try:
            yield
        finally:
            _setns(home)
    finally:
        os.close(home)


def fresh() -> int:
    """Create an anonymous namespace, which lives while its file descriptor or another reference does."""
    handles: list[int] = []
    errors: list[OSError] = []

    def make() -> None:
        try:
            os.unshare(os.CLONE_NEWNET)
            handles.append(os.open(_OWN, os.O_RDONLY))
        except OSError as error:
            error.filename = "a new network namespace"
            errors.append(error)

    # Unshare in a short-lived thread, so that the caller never leaves its own namespace.
    thread = threading.Thread(target=make, name="netns")
    thread.start()
    thread.join()
    if errors:
        raise errors[0]
    return handles[0]


def create(path: str) -> Netns:
    """Create a namespace and bind-mount it at ``path``, as container runtimes do. Raises ``FileExistsError``."""
    handle = fresh()
    try:
        os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_RDONLY, 0o444))
        source = f"/proc/{os.getpid()}/fd/{handle}"
        try:
            _check(_libc.mount(source.encode(), path.encode(), None, _MS_BIND, None), path)
        except OSError:
            Path(path).unlink()
            raise
    finally:
        os.close(handle)
    return identify(path)


def remove(path: str) -> None:
    """Remove a mount from ``create``, if it exists. The kernel destroys the namespace with its last reference."""
    result = _libc.umount2(path.encode(), _MNT_DETACH)
    if result and ctypes.get_errno() not in (errno.EINVAL, errno.ENOENT):  # These two: it is not mounted, or missing.
        _check(result, path)
    Path(path).unlink(missing_ok=True)


def _cookie(status: os.stat_result) -> str:
    return f"{status.st_dev}:{status.st_ino}"


def _is_network_namespace(handle: int) -> bool:
    try:
        return fcntl.ioctl(handle, _NS_GET_NSTYPE) == os.CLONE_NEWNET
    except OSError:
        return False


def _setns(handle: int) -> None:
    try:
        os.setns(handle, os.CLONE_NEWNET)
    except OSError as error:
        error.filename = "the network namespace"
        raise


def _check(result: int, what: str) -> None:
    if result:
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number), what)


def _gone(path: str) -> FileNotFoundError:
    return FileNotFoundError(errno.ENOENT, "no such network namespace", path)
