"""A released path. New code uses ``dragoman_kit.netlink.wire``."""

# ruff: noqa: F822 - __getattr__ returns LINK and the other message classes
from dragoman_kit.netlink import Entry
from dragoman_kit.netlink.wire import (
    TABLE_COMPAT,
    MessageClass,
    __getattr__,  # noqa: F401 - see above
    decode,
    decode_attribute,
    encode,
    entry_of,
    load,
    narrow,
    new_link,
)

__all__ = [
    "ADDRESS",
    "LINK",
    "NEIGHBOUR",
    "NEXTHOP",
    "ROUTE",
    "RULE",
    "TABLE_COMPAT",
    "TRAFFIC_CONTROL",
    "Entry",
    "MessageClass",
    "decode",
    "decode_attribute",
    "encode",
    "entry_of",
    "load",
    "narrow",
    "new_link",
]
