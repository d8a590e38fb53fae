"""Sysctls of one interface (``net.ipv4.conf.<interface>.`` and ``net.ipv6.conf.<interface>.``).

``/proc/sys/net`` shows the namespace of the thread that opens the file, so these are written from a thread that has
entered the pod's namespace, through whatever ``/proc`` the host settings name.
"""

from __future__ import annotations

import functools
import os
import time
from collections.abc import Hashable, Mapping
from pathlib import Path
from stat import S_IWUSR

from dragoman_hookspecs import DeviceError, rules
from dragoman_hookspecs.sysctl_rules import KNOWN_SYSCTLS, check_pod_sysctl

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


def differing(proc: Path, interface: str, fingerprint: Hashable = None) -> dict[str, dict[str, str]]:
    """Return the writable sysctls of an interface that differ from the namespace's defaults, by family.

    These are what must be restored, because a link that leaves a namespace and comes back has the defaults again. The
    IPv6 MTU follows the link's and is left out.

    This reads about 200 files. A ``fingerprint`` saves most of that: it stands for the namespace and for the values
    that netlink reports. For a minute, links with an equal fingerprint read only the sysctls that differed on the first
    such link, and those that netlink does not report.
    """
    by_family = {}
    for family in ("ipv4", "ipv6"):
        folder = f"{proc}/sys/net/{family}/conf"
        memo = _memo(folder, fingerprint, time.monotonic() // _MEMO_SECONDS) if fingerprint else {}
        leaves = memo["leaves"] if memo else _leaves(f"{folder}/{interface}")
        by_family[family] = {leaf: value for leaf in leaves if (value := _if_differing(folder, interface, leaf))}
        if leaves:
            memo.setdefault("leaves", [leaf for leaf in leaves if leaf in by_family[family] or leaf not in _IN_NETLINK])
    return by_family


@functools.lru_cache(maxsize=32)
def _memo(*key: Hashable) -> dict[str, list[str]]:
    """Return the slot for the sysctls that can differ on links with one fingerprint."""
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
    return value if value and value != _read(f"{folder}/default/{leaf}") and Path(path).stat().st_mode & S_IWUSR else ""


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
