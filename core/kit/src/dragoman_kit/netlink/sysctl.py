"""Sysctls of one interface (``net.ipv4.conf.<interface>.`` and ``net.ipv6.conf.<interface>.``).

``/proc/sys/net`` shows the namespace of the thread that opens the file, so these are written from a thread that has
entered the pod's namespace, through whatever ``/proc`` the host settings name.
"""

import functools
import os
import time
from collections.abc import Hashable, Mapping
from pathlib import Path
from stat import S_IWUSR

from dragoman_hookspecs import DeviceError, rules
from dragoman_kit.sysctl_rules import KNOWN_SYSCTLS, check_pod_sysctl

__all__ = ["differing", "write", "write_existing"]

_VALUE_BYTES = 4096
_MEMO_SECONDS = 60  # How long a change of the namespace's defaults can go unnoticed.
_NOT_IN_NETLINK = {"stable_secret", "ra_honor_pio_life", "ra_honor_pio_pflag", "regen_min_advance"}
"""The sysctls that netlink does not report, so that a fingerprint says nothing about them."""
_IN_NETLINK = (KNOWN_SYSCTLS["IPv4"] | KNOWN_SYSCTLS["IPv6"]) - _NOT_IN_NETLINK


def write(proc: Path, family: str, interface: str, leaves: Mapping[str, str]) -> None:
    """Write sysctls of an interface in the calling thread's namespace.

    ``family`` is ``ipv4`` or ``ipv6``. Raises ``DeviceError`` for a name that is not one plain path component, for a
    sysctl that this kernel does not have, and for a value that it refuses.
    """
    for leaf, value in leaves.items():
        if fault := rules.interface_name(interface) or rules.sysctl_leaf(leaf) or rules.sysctl_value(value):
            raise DeviceError(f"sysctl of {interface} is not written: {fault}")
        _write(f"{proc}/sys/net/{family}/conf/{interface}/{leaf}", f"net.{family}.conf.{interface}.{leaf}", value)


def write_existing(proc: Path, family: str, interface: str, leaves: Mapping[str, str]) -> None:
    """Like ``write``, but skip the sysctls that an interface lacks: the kernel may be older, or have IPv6 off."""
    folder = proc / "sys/net" / family / "conf" / interface
    write(proc, family, interface, {leaf: value for leaf, value in leaves.items() if (folder / leaf).exists()})


def write_named(proc: Path, interface: str, sysctls: Mapping[str, str]) -> None:
    """Write sysctls by their full names, in which ``IFNAME`` stands for the interface. Raises like ``write``."""
    # Some sysctls of all interfaces overwrite those of each one. So shorter names come first, and among equally long
    # ones those with ".all.".
    for name in sorted(sysctls, key=lambda name: (name.count("."), ".all." not in name, name)):
        if fault := rules.interface_name(interface) or check_pod_sysctl(name, sysctls[name]):
            raise DeviceError(f"sysctl {name} is not written: {fault}")
        parts = (interface if part == "IFNAME" else part for part in name.split("."))
        _write(f"{proc}/sys/{'/'.join(parts)}", name, sysctls[name])


def still_set(proc: Path, family: str, interface: str, leaves: Mapping[str, str]) -> dict[str, bool]:
    """For each of the values that differs from the namespace's default, return whether the interface's differs too."""
    folder = f"{proc}/sys/net/{family}/conf"
    return {
        leaf: _read(f"{folder}/{interface}/{leaf}") not in ("", default)
        for leaf, value in leaves.items()
        if value.strip() != (default := _read(f"{folder}/default/{leaf}"))
    }


def differing(proc: Path, interface: str, fingerprint: Hashable = None) -> dict[str, dict[str, str]]:
    """Return the writable sysctls of an interface that differ from the namespace's defaults, by family.

    These are what must be restored, because a link that leaves a namespace and comes back has the defaults again. The
    IPv6 MTU follows the link's and is left out.

    This reads about 200 files. The optional ``fingerprint`` saves most of that. It is any value that identifies the
    namespace and the link's sysctls as netlink reports them. Links with an equal fingerprint differ in the same
    sysctls. So for a minute, only those are read again, together with the few that netlink does not report.
    """
    by_family = {}
    for family in ("ipv4", "ipv6"):
        folder = f"{proc}/sys/net/{family}/conf"
        minute = time.monotonic() // _MEMO_SECONDS
        memo = _memo(folder, fingerprint, minute) if fingerprint else {}
        leaves = memo["leaves"] if memo else _leaves(f"{folder}/{interface}")  # A leaf is the last part of a name.
        values = {leaf: value for leaf in leaves if (value := _if_differing(folder, interface, leaf))}
        by_family[family] = values
        if leaves and not memo:
            memo["leaves"] = [leaf for leaf in leaves if leaf in values or leaf not in _IN_NETLINK]
    return by_family


@functools.lru_cache(maxsize=32)
def _memo(*key: Hashable) -> dict[str, list[str]]:
    """Return the same dict for the same key, in which the caller remembers the sysctls that are worth reading."""
    return {}


def _leaves(folder: str) -> list[str]:
    try:
        return [leaf for leaf in os.listdir(folder) if leaf != "mtu"]  # noqa: PTH208 - pathlib is three times slower
    except FileNotFoundError:
        return []


def _if_differing(folder: str, interface: str, leaf: str) -> str:
    """Return a sysctl's value if it is writable and differs from the default, or else ""."""
    path = f"{folder}/{interface}/{leaf}"
    value = _read(path)
    if not value or value == _read(f"{folder}/default/{leaf}"):
        return ""
    is_writable = Path(path).stat().st_mode & S_IWUSR
    return value if is_writable else ""


def _read(path: str) -> str:
    try:
        handle = os.open(path, os.O_RDONLY)
        try:
            return os.read(handle, _VALUE_BYTES).decode(errors="replace").strip()
        finally:
            os.close(handle)
    except OSError:
        return ""


def _write(path: str, name: str, value: str) -> None:
    try:
        handle = os.open(path, os.O_WRONLY | os.O_NOFOLLOW)
        try:
            os.write(handle, value.encode())
        finally:
            os.close(handle)
    except FileNotFoundError as error:
        raise DeviceError(f"sysctl {name} does not exist on this kernel; take it out of the parameters") from error
    except OSError as error:
        raise DeviceError(f"sysctl {name} cannot be set to {value!r}: {error.strerror}") from error
