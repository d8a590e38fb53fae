"""Keep a pod's kernel from sending on a link. No sysctl stops its MLD reports and neighbour advertisements."""

from __future__ import annotations

import contextlib

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.host import _nftables, tags
from dragoman_kit.netlink import nfnetlink, step


def set_muted(target: Netns, interface: str, *, muted: bool) -> None:
    """Drop the IP and ARP packets that a pod sends on the link of this name, or stop that. Raises ``DeviceError``.

    The link need not exist yet. Frames from a bridge, an upper link or a packet socket always pass.
    """
    table = f"dragoman-mute-{tags.digest(interface, 8)}"
    with (
        step(f"{'mute' if muted else 'unmute'} link {interface}"),
        netns.opened(target) as handle,
        netns.entered(handle),
        contextlib.closing(nfnetlink.connect()) as netlink,
    ):
        for chain in (_nftables.OUTGOING_IP, _nftables.OUTGOING_ARP):
            if muted:
                _nftables.replace_table(netlink, table, chain, [_nftables.leaves_by(interface) + _nftables.drop()])
            elif table in _nftables.table_names(netlink, chain.family):
                _nftables.delete_table(netlink, table, chain.family)
