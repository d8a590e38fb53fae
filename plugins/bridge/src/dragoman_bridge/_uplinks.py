"""Finds a bridge's uplinks, the ports that lead to the network, and whether they work.

The bridge's own carrier does not show that: the kernel keeps it on while any port forwards, also that of a pod.
"""

from collections.abc import Sequence

from dragoman_hookspecs import Problem
from dragoman_kit.causes import link_outage
from dragoman_kit.netlink import LinkInfo

_LOCAL_KINDS = ("tun", "netkit", "dummy")
"""The kinds of link that end on this node."""
_NIC_NAMES = ("eth", "en", "uplink")
"""How the name of a veth begins if it stands in for a NIC."""


def of(bridge: LinkInfo, links: Sequence[LinkInfo]) -> list[LinkInfo]:
    """Return the uplinks of a bridge, or the members of a bond. ``links`` are all of the node's."""
    return [link for link in links if link.master == bridge.index and _leads_out(link)]


def mtu(bridge: LinkInfo, links: Sequence[LinkInfo]) -> int:
    """Return the MTU that a bridge takes from its uplinks if no other port has less, or 0 if it has none."""
    return min((link.mtu for link in of(bridge, links)), default=0)


def outage(bridge: LinkInfo, links: Sequence[LinkInfo]) -> Problem | None:
    """Return why none of a bridge's uplinks works, or None if one does or there is none."""
    dead = _dead_below_all(of(bridge, links), links)
    if not dead:
        return None
    states = ", ".join(f"{link.name} {'has no carrier' if link.up else 'is down'}" for link in dead)
    return link_outage(
        f"bridge {bridge.name} has no working uplink: {states}",
        down=[link.name for link in dead if not link.up],
        no_carrier=[link.name for link in dead if link.up],
    )


def _leads_out(port: LinkInfo) -> bool:
    # A veth serves a workload, unless the node is itself a container, as with kind. Only the name shows that.
    return port.name.startswith(_NIC_NAMES) if port.kind == "veth" else port.kind not in _LOCAL_KINDS


def _dead_below_all(ways: Sequence[LinkInfo], links: Sequence[LinkInfo]) -> list[LinkInfo]:
    """Return the dead links that interrupt all of ``ways``, which are alternatives. If one works, return nothing."""
    dead = []
    for way in ways:
        if not (below := _dead_below(way, links)):
            return []
        dead += below
    return dead


def _dead_below(link: LinkInfo, links: Sequence[LinkInfo]) -> list[LinkInfo]:
    """Return the links that interrupt the way through this one, or nothing if it works.

    A tunnel, or a bond without link monitoring, keeps its carrier when the links below it lose theirs.
    """
    if not (link.up and link.carrier):
        return [link]
    others = [other for other in links if other is not link]  # The two ends of a veth pair name each other as lower.
    lower = [other for other in others if other.index == link.lower]
    ways_down = lower or of(link, others)  # A link has either one lower link, or members.
    return _dead_below_all(ways_down, others)
