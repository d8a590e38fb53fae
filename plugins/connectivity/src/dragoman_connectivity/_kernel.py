"""Changes and inspects the link of a connectivity test's probe pod, where that takes the agent's privileges.

These functions block, and raise ``DeviceError`` or ``OSError``.
"""

from pathlib import Path
from typing import Final

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.host import parents
from dragoman_kit.netlink import LinkInfo, Netlink, program_names

_BY_BROADCAST: Final = {
    # No delay before the kernel asks for a neighbour again: during the delay, ordinary traffic would confirm it.
    "delay_first_probe_time": 0,
    # Up to 300 broadcasts, one a second. The entry stays usable meanwhile, so the pod's other measurements go on.
    "mcast_resolicit": 300,
    # No unicast requests. This is written last, because the probe pod takes it as the sign that all three are set.
    "ucast_solicit": 0,
}
"""The neighbour sysctls of a link that make the kernel confirm its neighbours by broadcast only."""
_CILIUM_PREFIXES: Final = ("cil_", "bpf_netdev")
"""Name prefixes of Cilium's programs, such as ``cil_from_netdev``, and of the tc filters of its old releases."""


def resolve_by_broadcast(proc: Path, pod: Netns, interface: str) -> None:
    """Have a pod's kernel confirm each neighbour by broadcast, also one that it has learnt from a request.

    The kernel forgets these sysctls when the link leaves the pod.
    """
    with netns.opened(pod) as handle, netns.entered(handle):
        for family in ("ipv4", "ipv6"):
            folder = proc / "sys/net" / family / "neigh" / interface
            if folder.exists():
                for name, value in _BY_BROADCAST.items():
                    (folder / name).write_text(str(value))


def cilium_links(pod: Netns, interface: str) -> dict[str, int]:
    """Return the host links that a pod's traffic passes and that have Cilium's eBPF programs.

    Each link is returned with the ID of the VLAN in which the traffic passes it, or 0 if the traffic is untagged.
    """
    with netns.opened(pod) as handle, Netlink.inside(handle) as inside:
        pod_link = inside.link(interface)
    if pod_link is None or pod_link.lower_elsewhere is None:
        return {}  # The traffic of a NIC or VF passes no host link.

    with Netlink() as host:
        # Find the host link that the pod's link is built on: its parent, or for a veth the bridge of its peer.
        _, lower_index = pod_link.lower_elsewhere
        top = host.link_at(lower_index)
        if top and top.master and pod_link.kind == "veth":
            top = host.link_at(top.master)
        if top is None:
            return {}

        # The traffic has the tag of the pod's link, if any. Below a VLAN link of the host, it has that link's tag.
        links = host.links()
        below = parents.below(top, links)
        vlans = {link.name: pod_link.vlan_id or 0 for link in below}
        for link in below:
            if link.vlan_id:
                vlans |= {lower.name: link.vlan_id for lower in parents.below(link, links) if lower != link}
        return {link.name: vlans[link.name] for link in below if _has_cilium(host, link)}


def _has_cilium(host: Netlink, link: LinkInfo) -> bool:
    return any(name.startswith(_CILIUM_PREFIXES) for name in program_names(host, link))
