"""The part of ``wire`` that needs pyroute2, which is imported on first use to save memory."""

from __future__ import annotations

from typing import Any

from pyroute2.netlink import NLA_F_NESTED, nla, nla_base, nla_slot, nlmsg
from pyroute2.netlink.rtnl.fibmsg import fibmsg
from pyroute2.netlink.rtnl.ifaddrmsg import ifaddrmsg
from pyroute2.netlink.rtnl.ifinfmsg import ifinfmsg
from pyroute2.netlink.rtnl.ndmsg import ndmsg
from pyroute2.netlink.rtnl.rtmsg import rtmsg
from pyroute2.requests.link import LinkFieldFilter, LinkIPRouteFilter
from pyroute2.requests.main import RequestProcessor

from dragoman_hookspecs import JsonObject
from dragoman_kit.layouts import narrow

Entry = JsonObject
MessageClass = Any


class _Route(rtmsg):  # type: ignore[misc]  # pyroute2 has no types
    """A route with two attributes that pyroute2 lacks: its lifetime as a number, and its nexthop object."""

    nla_map = (
        *((name, "uint32" if name == "RTA_EXPIRES" else kind) for name, kind in rtmsg.nla_map),
        ("RTA_PAD", "none"),
        ("RTA_UID", "uint32"),
        ("RTA_TTL_PROPAGATE", "uint8"),
        ("RTA_IP_PROTO", "uint8"),
        ("RTA_SPORT", "uint16"),
        ("RTA_DPORT", "uint16"),
        ("RTA_NH_ID", "uint32"),
    )


class _Nexthop(nlmsg):  # type: ignore[misc]  # pyroute2 has no types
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

    class Resilience(nla):  # type: ignore[misc]  # as above
        """The hash table of a resilient group."""

        nla_flags = NLA_F_NESTED
        nla_map = ((1, "BUCKETS", "uint16"), (2, "IDLE_TIMER", "uint32"), (3, "UNBALANCED_TIMER", "uint32"))


LINK: MessageClass = ifinfmsg
ADDRESS: MessageClass = ifaddrmsg
ROUTE: MessageClass = _Route
NEXTHOP: MessageClass = _Nexthop
RULE: MessageClass = fibmsg
NEIGHBOUR: MessageClass = ndmsg


def encode(kind: MessageClass, entry: Entry, type_: int, flags: int, sequence: int) -> bytes:
    """Encode an entry as a request. Keys that the class does not know are left out."""
    message = kind()
    attributes = []
    fields = dict(kind.fields)
    for key, value in entry.items():
        if key in fields:
            message[key] = narrow(key, value) if fields[key] == "B" else value
        name = key if key.isupper() else kind.name2nla(key)
        if message.valid_nla(name):
            attributes.append([name, value])
    message["attrs"] = attributes
    message["header"]["type"] = type_
    message["header"]["flags"] = flags
    message["header"]["sequence_number"] = sequence
    message.encode()
    return bytes(message.data)


def flatten(message: Any) -> Entry:
    """Return the entry of a decoded message."""
    entry = {name: message[name] for name, _ in message.fields if name != "__pad"}
    for attribute in message["attrs"]:
        entry[type(message).nla2name(attribute[0])] = _plain(attribute[1])
    return entry


def new_link(options: JsonObject) -> Entry:
    """Return the entry that creates a link, from pyroute2's keywords."""
    request = RequestProcessor(context=options, prime=options)
    request.add_filter(LinkFieldFilter())
    request.add_filter(LinkIPRouteFilter("add"))
    request.finalize()
    return dict(request.items())


def _plain(value: Any) -> Any:
    if isinstance(value, (nlmsg, nla_base, dict)):
        return {key: _plain(part) for key, part in value.items() if key != "header"}
    if isinstance(value, nla_slot):
        return [value[0], _plain(value[1])]
    if isinstance(value, (list, tuple)):
        return [_plain(part) for part in value]
    return value.hex() if isinstance(value, bytes) else value
