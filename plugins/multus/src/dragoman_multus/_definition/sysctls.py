"""Decides which sysctls of a link a pod's claim may set: harmless ones that the Multus definition does not set itself.

``Sysctl`` parses the name of a sysctl. A *leaf* is the last part of such a name, such as ``rp_filter``.
"""

from dataclasses import dataclass
from typing import Final

from dragoman_multus._definition.network import Network

PARAMETERS: Final = {"ipv4": "interfaceSysctlIPv4", "ipv6": "interfaceSysctlIPv6"}
FOR_PODS: Final = {
    "ipv4": ("accept_redirects", "arp_accept", "arp_announce", "arp_filter", "arp_ignore", "arp_notify", "rp_filter"),
    "ipv6": (
        "accept_dad",
        "accept_ra",
        "accept_ra_defrtr",
        "accept_ra_rt_info_max_plen",
        "accept_redirects",
        "autoconf",
        "disable_ipv6",
        "ndisc_notify",
        "use_tempaddr",
    ),
}
"""The sysctls that a claim may set.

Neither Pod Security nor the kubelet checks a claim. So the list has no sysctl that would let a pod forward packets,
or answer for other hosts.
"""
NO_EXTRA_LINKS: Final = ("", "all", "default", "lo", "eth0")
"""The values of ``Sysctl.link`` that do not name an extra link."""
_FALLBACK_TUNNELS: Final = ("tunl0", "sit0", "ip6tnl0", "gre0", "gretap0", "erspan0", "ip6gre0", "ip_vti0", "ip6_vti0")
"""Every network namespace has them, once their modules are loaded."""


@dataclass(frozen=True, slots=True)
class Sysctl:
    """An entry of ``securityContext.sysctls``, as written."""

    name: str
    value: str

    @property
    def parts(self) -> list[str]:
        """The folders and the file. In a name with dots, a slash stands for a dot in the name of a link."""
        if self.name.startswith("net/"):
            return self.name.split("/")
        return [part.replace("/", ".") for part in self.name.split(".")]

    @property
    def link(self) -> str:
        """The name of its link, which may be ``all`` or ``default``, or "" for a sysctl of the whole pod."""
        match self.parts:
            case ["net", _, "conf" | "neigh", link, _]:
                return link
        return ""

    @property
    def is_of_extra_link(self) -> bool:
        """Whether it names a link that a new pod sandbox lacks, such as ``net1``."""
        return self.link not in (*NO_EXTRA_LINKS, *_FALLBACK_TUNNELS)


def allowed(network: Network) -> list[str]:
    """Return the dotted names of the sysctls that a claim may set. What the definition sets stays as it is."""
    return [
        f"{PARAMETERS[family]}.{leaf}"
        for family, leaves in FOR_PODS.items()
        for leaf in leaves
        if not is_fixed(network, family, leaf)
    ]


def definition_sysctls(network: Network) -> dict[str, str]:
    """Return the sysctls that a definition sets, by their names in the tuning plugin."""
    sysctls = dict(network.parameters.get("podSysctls", {}))
    for family, parameter in PARAMETERS.items():
        for leaf, value in network.parameters.get(parameter, {}).items():
            sysctls[f"net.{family}.conf.IFNAME.{leaf}"] = value
    return sysctls


def is_fixed(network: Network, family: str, leaf: str) -> bool:
    """Return whether the definition sets a sysctl of its link.

    A sysctl counts whatever link it names, except lo and eth0: ``all`` includes this link, and a pod can give this link
    any other name.
    """
    for name, value in definition_sysctls(network).items():
        sysctl = Sysctl(name, value)
        if sysctl.link not in ("lo", "eth0") and sysctl.parts == ["net", family, "conf", sysctl.link, leaf]:
            return True
    return False
