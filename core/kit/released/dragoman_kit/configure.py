"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import add_address, add_route, address_entry, in_order, route_entry, step
from dragoman_kit.netlink._configure import add_neighbour, add_rule, as_request, describe_route, is_subnet_route, noting

__all__ = [
    "add_address",
    "add_neighbour",
    "add_route",
    "add_rule",
    "address_entry",
    "as_request",
    "describe_route",
    "in_order",
    "is_subnet_route",
    "noting",
    "route_entry",
    "step",
]
