"""Decides whether a pod wants to forward packets.

A new network namespace copies the node's IPv4 sysctls, and every node has ``ip_forward=1``. A pod with a second link
would then route between that network and the cluster's. With ``net.core.devconf_inherit_init_net=1``, which k3s sets,
the same holds for IPv6.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any, Final, NamedTuple

from dragoman_kit.json_access import object_at

_FOR_ALL_LINKS: Final = ("net.ipv4.ip_forward", "net.ipv4.conf.all.forwarding", "net.ipv4.conf.default.forwarding")
_CAPABILITIES: Final = frozenset({"ALL", "NET_ADMIN"})


class MayRoute(NamedTuple):
    """The IP versions for which a pod's spec turns forwarding on, or lets a container set up a router."""

    ipv4: bool = False
    ipv6: bool = False


def is_decided_by(parameters: Mapping[str, Any]) -> bool:
    """Return whether a link's parameters set its IPv4 forwarding, or are a Multus definition's, which inherits it."""
    return (
        parameters.get("forwarding") is not None
        or "forwarding" in object_at(parameters, "interfaceSysctlIPv4")
        or any(name.startswith("net.ipv4.") and name.endswith(".forwarding") for name in pod_sysctls(parameters))
        or bool(parameters.get("reportAs"))
    )


def keeps_ipv6(parameters: Mapping[str, Any]) -> bool:
    """Return whether a link's parameters let it forward in either IP version, so that its pod keeps IPv6 forwarding."""
    return lets_forward(parameters) or asks_for(_sysctls(parameters), version=6)


def lets_forward(parameters: Mapping[str, Any]) -> bool:
    """Return whether a link's parameters let it forward. IPv6's sysctls do not count, since older kernels need them."""
    written = parameters.get("forwarding")
    return bool(parameters.get("reportAs") if written is None else written) or asks_for(_sysctls(parameters), version=4)


def _sysctls(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return all sysctls of a link's parameters, by their full names."""
    sysctls = dict(pod_sysctls(parameters))
    for version in "46":
        of_link = object_at(parameters, f"interfaceSysctlIPv{version}")
        sysctls |= {f"net.ipv{version}.conf.IFNAME.{leaf}": value for leaf, value in of_link.items()}
    return sysctls


def asks_for(sysctls: Mapping[str, Any], *, version: int) -> bool:
    """Return whether sysctls, by their full names, turn forwarding on for any link in this IP version."""
    pattern = rf"net\.ipv{version}\.(ip_forward|conf\..+\.(force_)?forwarding)"
    return any(re.fullmatch(pattern, name) for name in _turned_on(sysctls))


def pod_sysctls(parameters: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the sysctls that a link's parameters set for its whole pod."""
    return object_at(parameters, "podSysctls")


def is_turned_on_by(sysctls: Mapping[str, Any]) -> bool:
    """Return whether sysctls, by their full names, turn IPv4 forwarding on for all links of a pod."""
    return any(name in _FOR_ALL_LINKS for name in _turned_on(sysctls))


def _turned_on(sysctls: Mapping[str, Any]) -> list[str]:
    return [name.replace("/", ".") for name, value in sysctls.items() if str(value).strip() != "0"]


def can_configure_network(capabilities: Iterable[str]) -> bool:
    """Return whether a container's added capabilities let it set up a router."""
    return any(name.upper().removeprefix("CAP_") in _CAPABILITIES for name in capabilities)
