"""The part of ``wire`` that imports pyroute2, so that commands and controllers can load plugins without it."""

from __future__ import annotations

from typing import Any

import pyroute2  # noqa: F401 - before its modules, or this import and another thread's can wait for each other
from pyroute2.netlink import nla_base, nla_slot, nlmsg
from pyroute2.netlink.nfnetlink import nfgen_msg
from pyroute2.netlink.rtnl.fibmsg import fibmsg
from pyroute2.netlink.rtnl.ifaddrmsg import ifaddrmsg
from pyroute2.requests.link import LinkFieldFilter, LinkIPRouteFilter
from pyroute2.requests.main import RequestProcessor

from dragoman_hookspecs import JsonObject
from dragoman_kit.netlink import _messages
from dragoman_kit.netlink.wire import narrow

Entry = JsonObject
MessageClass = Any

LINK: MessageClass = _messages.Link
ADDRESS: MessageClass = ifaddrmsg
ROUTE: MessageClass = _messages.Route
NEXTHOP: MessageClass = _messages.Nexthop
RULE: MessageClass = fibmsg
NEIGHBOUR: MessageClass = _messages.Neighbour
TRAFFIC_CONTROL: MessageClass = _messages.TrafficControl
NETFILTER: MessageClass = type("Netfilter", (nfgen_msg,), {"prefix": "_", "nla_map": (("_UNSPEC", "none"),)})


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
            # The name of a link need not be UTF-8.
            is_raw = isinstance(value, str) and not value.isascii()
            attributes.append([name, value.encode(errors="surrogateescape") if is_raw else value])
    message["attrs"] = attributes
    message["header"]["type"] = type_
    message["header"]["flags"] = flags
    message["header"]["sequence_number"] = sequence
    message.encode()
    return bytes(message.data)


def flatten(message: Any) -> Entry:
    """Return the entry of a decoded message."""
    entry = {name: message[name] for name, _ in message.fields if not name.startswith("__")}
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


def header_only(fields: tuple[tuple[str, str], ...]) -> MessageClass:
    """Return a class of messages without attributes. Each field is a name and a format of ``struct``."""
    return type("Header", (nlmsg,), {"prefix": "_", "fields": fields, "nla_map": (("_UNSPEC", "none"),)})


def _plain(value: Any) -> Any:
    if isinstance(value, (nlmsg, nla_base, dict)):
        return {key: _plain(part) for key, part in value.items() if key != "header"}
    if isinstance(value, nla_slot):
        return [value[0], _plain(value[1])]
    if isinstance(value, (list, tuple)):
        return [_plain(part) for part in value]
    return value.hex() if isinstance(value, bytes) else value
