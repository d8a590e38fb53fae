"""How a link announces its addresses. A start and a takeover both follow these rules."""

import contextlib
from collections.abc import Iterable
from pathlib import Path

from dragoman_hookspecs import DeviceError, Netns, Parameters
from dragoman_kit import netns
from dragoman_kit.netlink import step, sysctl
from dragoman_kit.parameter_rules import pod_sysctls_of_link

_SYSCTLS = {"ipv4": "arp_notify", "ipv6": "ndisc_notify"}


def announces_as_router(parameters: Parameters) -> bool:
    """Return whether a link's neighbour advertisements have the router flag."""
    return bool(parameters.forwarding) or parameters.interface_sysctl_ipv6.get("forwarding", "0") != "0"


def announced_addresses(parameters: Parameters, addresses: Iterable[str]) -> list[str]:
    """Return the addresses of those families whose announcements the parameters do not turn off."""
    return [address for address in addresses if _announces(parameters, _family(address))]


def resume_notifications(target: Netns, interface: str, parameters: Parameters, proc: Path) -> None:
    """Give a link that started muted the ``arp_notify`` and ``ndisc_notify`` of any other. Raises ``DeviceError``."""
    named = {name: value for name, value in parameters.pod_sysctls.items() if name.endswith(tuple(_SYSCTLS.values()))}
    with step(f"turn on the announcements of link {interface}"), netns.opened(target) as handle, netns.entered(handle):
        for family in set(map(_family, parameters.addresses)):
            with contextlib.suppress(DeviceError):  # /proc/sys may be read-only, and IPv6 may be off.
                sysctl.write(proc, family, interface, {_SYSCTLS[family]: _notify_value(parameters, family)})
        sysctl.write_named(proc, interface, named)


def _announces(parameters: Parameters, family: str) -> bool:
    of_pod = pod_sysctls_of_link(parameters, family).get(_SYSCTLS[family])
    return "0" not in (of_pod, _notify_value(parameters, family))


def _notify_value(parameters: Parameters, family: str) -> str:
    written = parameters.interface_sysctl_ipv4 if family == "ipv4" else parameters.interface_sysctl_ipv6
    return written.get(_SYSCTLS[family], "1")


def _family(address: str) -> str:
    return "ipv6" if ":" in address else "ipv4"
