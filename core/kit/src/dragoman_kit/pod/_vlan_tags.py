"""Drop the frames that a pod sends with the tags of certain VLANs, by nftables on the link's egress hook.

A bridge or a switch may remove the first tag, if that is a priority tag or its native VLAN. So the second tag counts
too. With VLAN 100 dropped:

    tags of the frame    outcome
    none, or 200         passes
    0 and 200            passes
    100                  dropped
    0 and 100            dropped
    three or more        dropped

The rules read the frame's bytes, because a packet socket can choose the protocol that the kernel notes beside them.
No rule can stop an AF_XDP socket, whose frames pass no hook, or a packet socket's transmit ring, in which the sender
can change a tag after the hook.
"""

import contextlib
from collections.abc import Collection

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.host import tags
from dragoman_kit.netlink import _nft_rules, nfnetlink, step
from dragoman_kit.netlink.nftables import BaseChain, Table

_TAG_TYPES = (0x8100, 0x88A8, 0x9100, 0x9200, 0x9300)
"""The Ethernet types of 802.1Q, of 802.1ad, and three that older switches use for stacked tags."""
_TYPE_OFFSETS = (12, 16, 20)
"""Where a frame has its Ethernet type, and where it has the next one behind each tag."""
_VLAN_ID = 0x0FFF
_PRIORITY = (1 << 30) + 1
"""After other chains, which may rewrite a frame, or count it as the source check does."""


def drop_vlan_tags(target: Netns, interface: str, vlans: Collection[int]) -> None:
    """Drop the frames for these VLANs on a pod's link, in place of the earlier ones. Raises ``DeviceError``.

    Without ``vlans``, the rules are removed. From Linux 6.16 on, the link need not exist yet.
    """
    # A tenant may choose the names of a pod's links, and could find two with the same short hash.
    name = f"dragoman-vlans-{tags.digest(interface, 32)}"
    with (
        step(f"filter the VLAN tags of link {interface}"),
        netns.opened(target) as handle,
        netns.entered(handle),
    ):
        try:
            with contextlib.closing(nfnetlink.connect()) as netlink:
                _write(Table(netlink, "netdev", name), interface, vlans)
        except OSError as error:
            if error.errno not in nfnetlink.UNSUPPORTED:
                raise
            if vlans:
                raise DeviceError(
                    "this node's kernel lacks CONFIG_NF_TABLES_NETDEV or CONFIG_NETFILTER_EGRESS (Linux 5.16 or newer)"
                ) from error


def _write(table: Table, interface: str, vlans: Collection[int]) -> None:
    if not vlans:
        table.delete()
        return

    # The chain's policy drops what no rule accepts, and so also a frame whose header the kernel does not show.
    chain = BaseChain(name="outgoing", hook="egress", device=interface, priority=_PRIORITY, drops=True)
    rules = [_nft_rules.leaves_without_ethernet() + _nft_rules.accept()]  # An IP tunnel has no frames to tag.
    for offset in _TYPE_OFFSETS:
        rules.append(_nft_rules.frame_field_in("tag_types", offset, is_negated=True) + _nft_rules.accept())
        if offset != _TYPE_OFFSETS[-1]:
            rules.append(_nft_rules.frame_field_in("vlans", offset + 2, mask=_VLAN_ID) + _nft_rules.drop())
    table.replace(chain, rules, sets={"tag_types": _TAG_TYPES, "vlans": vlans})
