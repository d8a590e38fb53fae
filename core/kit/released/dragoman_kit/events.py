"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import DEFAULT_ROUTE_GROUPS, may_move_default_route, watch_links

__all__ = ["DEFAULT_ROUTE_GROUPS", "may_move_default_route", "watch_links"]
