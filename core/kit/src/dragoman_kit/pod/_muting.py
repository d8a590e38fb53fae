"""Mute a link: nftables drops what the pod's kernel sends on it.

This is for a link that must send nothing by itself. Sysctls are not enough for that, because none stops the kernel's
MLD reports and neighbour advertisements.
"""

import contextlib

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.host import tags
from dragoman_kit.netlink import _nft_rules, nfnetlink, step
from dragoman_kit.netlink.nftables import BaseChain, Table

_HOOKS = {"inet": "postrouting", "arp": "output"}
"""By family. IP comes first, so that it is muted also on a kernel without the family arp."""


def set_muted(target: Netns, interface: str, *, muted: bool) -> None:
    """Drop the IP and ARP packets that a pod sends on the link of this name, or stop that. Raises ``DeviceError``.

    The link need not exist yet. Frames from a bridge, an upper link or a packet socket always pass.
    """
    name = f"dragoman-mute-{tags.digest(interface, 8)}"
    with (
        step(f"{'mute' if muted else 'unmute'} link {interface}"),
        netns.opened(target) as handle,
        netns.entered(handle),
        contextlib.closing(nfnetlink.connect()) as netlink,
    ):
        for family, hook in _HOOKS.items():
            table = Table(netlink, family, name)
            if not muted:
                table.delete()
                continue
            with step(f"mute link {interface}, which needs a kernel with CONFIG_NF_TABLES_{family.upper()}"):
                rule = _nft_rules.leaves_by(interface) + _nft_rules.drop()
                table.replace(BaseChain(name="outgoing", hook=hook), [rule])
