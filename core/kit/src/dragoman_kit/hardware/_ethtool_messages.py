"""Messages of the generic netlink family ``ethtool``, with only the attributes that the ioctl does not have.

They serve to record a NIC's settings before it goes into a pod, and to restore them. Importing this module loads
pyroute2.
"""

from pyroute2.netlink import genlmsg
from pyroute2.netlink.generic.ethtool import ethtoolheader

from dragoman_kit.netlink.wire import MessageClass


def _message(name: str, **attributes: tuple[int, str]) -> type:
    """Return a pyroute2 message class. Each keyword is an attribute's name, with its number and its type."""
    nla_map = ((1, "HEADER", "ethtoolheader"), *((number, key, kind) for key, (number, kind) in attributes.items()))
    return type(name, (genlmsg,), {"nla_map": nla_map, "ethtoolheader": ethtoolheader})


# By the name of a group of settings: the command that gets it, and its message class. The command that sets a group is
# one more. The numbers are those of ethtool_netlink.h.
GROUPS: dict[str, tuple[int, MessageClass]] = {
    "ring options": (15, _message(
        "Rings", RX_BUF_LEN=(10, "uint32"), TCP_DATA_SPLIT=(11, "uint8"), CQE_SIZE=(12, "uint32"),
        TX_PUSH=(13, "uint8"), RX_PUSH=(14, "uint8"), TX_PUSH_BUF_LEN=(15, "uint32"), HDS_THRESH=(17, "uint32"),
    )),
    "coalescing options": (19, _message(
        "Coalescing", CQE_MODE_TX=(24, "uint8"), CQE_MODE_RX=(25, "uint8"), TX_AGGR_MAX_BYTES=(26, "uint32"),
        TX_AGGR_MAX_FRAMES=(27, "uint32"), TX_AGGR_TIME_USECS=(28, "uint32"),
    )),
    "module power": (34, _message("Module", POWER_MODE_POLICY=(2, "uint8"))),
    "MAC merge": (42, _message(
        "MacMerge", PMAC_ENABLED=(2, "uint8"), TX_ENABLED=(3, "uint8"), TX_MIN_FRAG_SIZE=(5, "uint32"),
        VERIFY_ENABLED=(7, "uint8"), VERIFY_TIME=(9, "uint32"),
    )),
}  # fmt: skip
RSS_GET = 38
RSS = _message("Rss", CONTEXT=(2, "uint32"))
