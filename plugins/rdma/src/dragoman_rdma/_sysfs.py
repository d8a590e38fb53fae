"""Finds an RDMA device's ports in sysfs, on the host or in a pod."""

import contextlib
import ctypes
import os
from collections.abc import Iterator
from pathlib import Path

from dragoman_hookspecs import Netns
from dragoman_kit import netns as namespaces
from dragoman_kit.hardware import list_folder, rdma

# mount.h. These system calls have the same numbers on every architecture that Kubernetes supports.
_FSOPEN, _FSCONFIG, _FSMOUNT = 430, 431, 432
_CLOEXEC = 1  # FSOPEN_CLOEXEC and FSMOUNT_CLOEXEC
_CREATE = 6  # FSCONFIG_CMD_CREATE
_READ_ONLY = 1  # MOUNT_ATTR_RDONLY

_libc = ctypes.CDLL(None, use_errno=True)


@contextlib.contextmanager
def devices_folder(sys: Path, netns: Netns | None) -> Iterator[Path]:
    """Yield the folder ``class/infiniband`` as the pod with ``netns`` sees it, or as the host does if that is None.

    ``sys`` is where the host's sysfs is mounted. Raises ``FileNotFoundError`` if the pod has ended.

    The ``with`` block runs in the pod's namespace, because some drivers show a GID, a port's address, only to the
    namespace of its link.
    """
    with contextlib.ExitStack() as stack:
        if netns is not None:
            handle = stack.enter_context(namespaces.opened(netns))
            stack.enter_context(namespaces.entered(handle))
            # In exclusive mode an RDMA device belongs to one network namespace. A sysfs shows only the devices of the
            # namespace in which it was mounted, so the host's lacks the pod's.
            if rdma.is_exclusive(sys):
                mount = _mount_sysfs()
                stack.callback(os.close, mount)
                sys = Path(f"/proc/self/fd/{mount}")
        yield sys / "class/infiniband"


def ports(device: Path) -> list[Path]:
    """Return the folders of a device's ports in order; none if the device is gone."""
    return sorted(list_folder(device / "ports"), key=lambda port: int(port.name))


def _mount_sysfs() -> int:
    """Return a descriptor of the sysfs of this thread's namespace. It has no mount point, so a crash leaves nothing."""
    configuration = _call(_FSOPEN, b"sysfs", _CLOEXEC)
    try:
        _call(_FSCONFIG, configuration, _CREATE, None, None, 0)
        return _call(_FSMOUNT, configuration, _CLOEXEC, _READ_ONLY)
    finally:
        os.close(configuration)


def _call(number: int, *arguments: bytes | int | None) -> int:
    result: int = _libc.syscall(number, *arguments)
    if result < 0:
        code = ctypes.get_errno()
        raise OSError(code, f"{os.strerror(code)} (mounting the pod's sysfs)")
    return result
