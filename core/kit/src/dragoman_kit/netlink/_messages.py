"""pyroute2's rtnetlink message classes, extended by the attributes that it lacks and corrected where it is wrong.

In such a class, ``fields`` is the message's fixed header. ``nla_map`` lists its attributes, each with a name and the
name of the class that encodes it. pyroute2 looks that class up on the message class, so a subclass can replace it, also
by a function that chooses a class for each value. ``test_pyroute2.py`` shows each fault that is corrected here.
"""

# mypy: allow-subclassing-any
import re
from typing import Any

from pyroute2.netlink import NLA_F_NESTED, nla, nla_base_string, nlmsg, nlmsg_atoms
from pyroute2.netlink.rtnl.ifinfmsg import ifinfbase
from pyroute2.netlink.rtnl.ndmsg import ndmsg
from pyroute2.netlink.rtnl.rtmsg import rtmsg
from pyroute2.netlink.rtnl.tcmsg import sched_tbf, tcmsg

_OCTETS = re.compile(r"[0-9a-f]{1,2}(:[0-9a-f]{1,2})*", re.IGNORECASE)
_IP_LENGTHS = (4, 16)


def _compiled(kind: Any) -> Any:
    """Compile a message class's own attribute table.

    Otherwise pyroute2 would use the table of the class's parent, if the parent has been used before.
    """
    kind().compile_nla_table()
    return kind


def _or_packed(usual: Any) -> Any:
    """Let a nested attribute also be given as bytes, which ``nlattr.pack`` builds."""

    def choose(message: Any, **context: Any) -> Any:
        if isinstance(context.get("value"), bytes):
            return nlmsg_atoms.cdata
        return usual if isinstance(usual, type) else usual(message, **context)

    return staticmethod(choose)


class _HardwareAddress(nlmsg_atoms.l2addr):
    """A link-layer address of any length: InfiniBand's has 20 bytes."""

    def encode(self) -> None:
        self["value"] = bytes(int(octet, 16) for octet in self.value.split(":") if octet)
        nla_base_string.encode(self)


class _Guid(nla):
    fields = (("vf", "I"), ("__pad", "4x"), ("guid", "Q"))


@_compiled
class _VfVlans(ifinfbase.vflist.vfinfo.vf_vlist):
    class ivvi(nla):  # noqa: N801 - pyroute2 finds the class of an attribute by this name
        fields = (*ifinfbase.vflist.vfinfo.vf_vlist.ivvi.fields, ("__pad", "2x"))


@_compiled
class _Vf(ifinfbase.vflist.vfinfo):
    vf_ib_node_guid = vf_ib_port_guid = _Guid
    vf_vlist = _VfVlans


@_compiled
class _Vfs(ifinfbase.vflist):
    vfinfo = _Vf


class Link(ifinfbase, nlmsg):
    """A link."""

    nla_map = (
        *ifinfbase.nla_map[:62],
        ("IFLA_DEVLINK_PORT", "hex"),
        ("IFLA_GSO_IPV4_MAX_SIZE", "uint32"),
        ("IFLA_GRO_IPV4_MAX_SIZE", "uint32"),
    )
    l2addr = _HardwareAddress
    af_spec = _or_packed(ifinfbase.af_spec)
    ifinfo = _or_packed(ifinfbase.ifinfo)
    vflist = _or_packed(_Vfs)
    xdp = _or_packed(ifinfbase.xdp)


@_compiled
class Route(rtmsg):
    """A route, with its lifetime as a number, its nexthop object and the ports of a lookup."""

    nla_map = (
        *((name, "uint32" if name == "RTA_EXPIRES" else kind) for name, kind in rtmsg.nla_map[:24]),
        ("RTA_PAD", "none"),
        ("RTA_UID", "uint32"),
        ("RTA_TTL_PROPAGATE", "uint8"),
        ("RTA_IP_PROTO", "uint8"),
        ("RTA_SPORT", "be16"),
        ("RTA_DPORT", "be16"),
        ("RTA_NH_ID", "uint32"),
    )


@_compiled
class Neighbour(ndmsg):
    """A neighbour. On a tunnel, its link address is an IP address."""

    @staticmethod
    def lladdr(_: Any, value: str = "", data: bytes = b"", offset: int = 0) -> Any:
        """Choose the class of that attribute, from the value to encode or the data to decode."""
        if data:
            header = nla(data, offset)
            header.decode()
            is_ip = header.length - 4 in _IP_LENGTHS
        else:
            is_ip = bool(value) and not _OCTETS.fullmatch(value)
        return nlmsg_atoms.ipaddr if is_ip else _HardwareAddress


class Nexthop(nlmsg):
    """A nexthop object (nexthop.h)."""

    prefix = "NHA_"
    fields = (("family", "B"), ("scope", "B"), ("protocol", "B"), ("resvd", "B"), ("flags", "I"))
    nla_map = (
        ("NHA_UNSPEC", "none"),
        ("NHA_ID", "uint32"),
        ("NHA_GROUP", "cdata"),
        ("NHA_GROUP_TYPE", "uint16"),
        ("NHA_BLACKHOLE", "flag"),
        ("NHA_OIF", "uint32"),
        ("NHA_GATEWAY", "cdata"),
        ("NHA_ENCAP_TYPE", "uint16"),
        ("NHA_ENCAP", "cdata"),
        ("NHA_GROUPS", "flag"),
        ("NHA_MASTER", "uint32"),
        ("NHA_FDB", "flag"),
        ("NHA_RES_GROUP", "Resilience"),
    )

    class Resilience(nla):
        """The hash table of a resilient group."""

        nla_flags = NLA_F_NESTED
        nla_map = ((1, "BUCKETS", "uint16"), (2, "IDLE_TIMER", "uint32"), (3, "UNBALANCED_TIMER", "uint32"))


@_compiled
class _TokenBucket(sched_tbf.options):
    """The options of tbf, with rates above 34 Gbit/s and a burst in bytes."""

    nla_map = (
        *sched_tbf.options.nla_map[:4],
        ("TCA_TBF_RATE64", "uint64"),
        ("TCA_TBF_PRATE64", "uint64"),
        ("TCA_TBF_BURST", "uint32"),
    )


def _options(message: Any, **context: Any) -> Any:
    return _TokenBucket if message.get_attr("TCA_KIND") == "tbf" else tcmsg.get_options(message, **context)


@_compiled
class TrafficControl(tcmsg):
    """A queueing discipline or a filter."""

    get_options = _or_packed(_options)
