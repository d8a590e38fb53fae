"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink._pyroute_codec import (
    ADDRESS,
    LINK,
    NEIGHBOUR,
    NEXTHOP,
    ROUTE,
    RULE,
    TRAFFIC_CONTROL,
    Entry,
    MessageClass,
    encode,
    flatten,
    header_only,
    new_link,
)

__all__ = [
    "ADDRESS",
    "LINK",
    "NEIGHBOUR",
    "NEXTHOP",
    "ROUTE",
    "RULE",
    "TRAFFIC_CONTROL",
    "Entry",
    "MessageClass",
    "encode",
    "flatten",
    "header_only",
    "new_link",
]
