"""Writes a pod's ``securityContext.sysctls`` for the fake runtime, which does so before it calls NRI plugins."""

from collections.abc import Mapping
from pathlib import Path

from dragoman_kit import netns

_SWAP_SEPARATORS = str.maketrans("./", "/.")


class SysctlError(Exception):
    """A sysctl cannot be set."""


def write_sysctls(namespace: Path | None, sysctls: Mapping[str, str]) -> None:
    """Write the ``net`` sysctls in the pod's namespace, which is None with ``hostNetwork``. Raises ``SysctlError``.

    Others are ignored: these pods have no IPC namespace, so a write would change the machine.
    """
    for name, value in sysctls.items():
        if not name.startswith(("net.", "net/")):
            continue
        if namespace is None:
            raise SysctlError(f'sysctl "{name}" not allowed in host network namespace')

        # As in sysctl.d(5), a name with dots between its folders writes a dot within a folder's name as a slash:
        # net.ipv4.conf.eth0/100.forwarding is net/ipv4/conf/eth0.100/forwarding.
        path = Path("/proc/sys", name.translate(_SWAP_SEPARATORS) if name.startswith("net.") else name)
        if ".." in path.parts:
            raise SysctlError(f'"{name}" is not the name of a sysctl')

        try:
            with netns.opened(str(namespace)) as handle, netns.entered(handle):
                path.write_text(value)
        except OSError as error:
            raise SysctlError(f"cannot write {path}: {str(error.strerror).lower()}") from error
