"""The settings of the link plugin that enforces policies: the section ``pluginConfigs.policy``."""

from dataclasses import dataclass, field
from typing import Literal

from dragoman_hookspecs import HOST_ONLY

type KernelOption = Literal[
    "NFT_FIB_INET", "NF_TABLES_ARP", "NF_CONNTRACK_LABELS", "NFT_OBJREF", "NF_CT_NETLINK", "INET_DIAG", "INET_UDP_DIAG"
]
"""The kernel options without which policies are still enforced."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PolicySettings:
    """Enforcement of MultiNetworkPolicy on the node."""

    unenforceable: Literal["report", "refuse"] = "refuse"
    """What happens to a selected pod that can bypass its rules, such as one with vfio, RDMA or `NET_ADMIN`."""
    required: bool = True
    """Has no effect. New pods always wait while the agent may not read policies."""
    allow_icmp: bool = False
    """Let all ICMP and ICMPv6 pass on filtered links, such as ping. No policy can allow these by themselves."""
    accept_missing: tuple[KernelOption, ...] = ()
    """Kernel options whose absence is only logged, and stops no upgrade. Nodes that have them still use them."""
    nft: str = field(default="nft", metadata=HOST_ONLY)
    """The name or path of nftables' program."""
