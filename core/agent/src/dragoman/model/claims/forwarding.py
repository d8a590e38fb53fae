"""Decides whether a pod wants its links to forward IPv4 packets.

A new network namespace copies the node's IPv4 sysctls, and every node has ``ip_forward=1``. A pod with a second link
would then route between that network and the cluster's. IPv6 starts from the kernel's defaults, without forwarding.
"""

from collections.abc import Iterable, Mapping
from typing import Any, Final

from dragoman_kit.json_access import object_at

_FOR_ALL_LINKS: Final = ("net.ipv4.ip_forward", "net.ipv4.conf.all.forwarding", "net.ipv4.conf.default.forwarding")
_CAPABILITIES: Final = frozenset({"ALL", "NET_ADMIN"})


def is_decided_by(parameters: Mapping[str, Any]) -> bool:
    """Return whether a link's parameters set its forwarding, or are those of a Multus definition, which inherits it."""
    return (
        parameters.get("forwarding") is not None
        or "forwarding" in object_at(parameters, "interfaceSysctlIPv4")
        or any(name.startswith("net.ipv4.") and name.endswith(".forwarding") for name in pod_sysctls(parameters))
        or bool(parameters.get("reportAs"))
    )


def pod_sysctls(parameters: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the sysctls that a link's parameters set for its whole pod."""
    return object_at(parameters, "podSysctls")


def is_turned_on_by(sysctls: Mapping[str, Any]) -> bool:
    """Return whether sysctls, by their full names, turn forwarding on for all links of a pod."""
    return any(
        name.replace("/", ".") in _FOR_ALL_LINKS and str(value).strip() != "0" for name, value in sysctls.items()
    )


def can_configure_network(capabilities: Iterable[str]) -> bool:
    """Return whether a container's added capabilities let it set up a router."""
    return any(name.upper().removeprefix("CAP_") in _CAPABILITIES for name in capabilities)
