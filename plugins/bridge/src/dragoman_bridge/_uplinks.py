"""Which ports lead from a bridge to the network, and whether they work.

The bridge's own carrier does not tell: the kernel keeps it on while any port forwards, also that of a pod.
"""

from __future__ import annotations

from collections.abc import Sequence

from dragoman_kit.netlink import LinkInfo

_LOCAL_KINDS = ("tun", "netkit", "dummy")
_NIC_NAMES = ("eth", "en", "uplink")


def of(bridge: LinkInfo, links: Sequence[LinkInfo]) -> list[LinkInfo]:
    """Return the uplinks of a bridge, or the members of a bond. ``links`` are all of the node's."""
    return [link for link in links if link.master == bridge.index and _leads_out(link)]


def outage(bridge: LinkInfo, links: Sequence[LinkInfo]) -> str:
    """Return why none of a bridge's uplinks works, or "" if one does or there is none."""
    cause = _cause_of_all(of(bridge, links), links)
    return cause and f"bridge {bridge.name} has no working uplink: {cause}"


def _leads_out(port: LinkInfo) -> bool:
    # A veth serves a workload, unless the node is itself a container, as with kind. Only the name shows that.
    return port.name.startswith(_NIC_NAMES) if port.kind == "veth" else port.kind not in _LOCAL_KINDS


def _cause_of_all(ways: Sequence[LinkInfo], links: Sequence[LinkInfo]) -> str:
    causes = [_cause(link, links) for link in ways]
    return ", ".join(causes) if all(causes) else ""


def _cause(link: LinkInfo, links: Sequence[LinkInfo]) -> str:
    """A tunnel, or a bond without link monitoring, keeps its carrier when the links below it lose theirs."""
    if not link.up:
        return f"{link.name} is down"
    if not link.carrier:
        return f"{link.name} has no carrier"
    others = [each for each in links if each is not link]  # The two ends of a veth pair name each other as lower.
    return _cause_of_all([each for each in others if each.index == link.lower] or of(link, others), others)
