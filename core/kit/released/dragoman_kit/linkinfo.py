"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import LinkInfo, parse_link
from dragoman_kit.netlink._linkinfo import OFFLOAD_SIZES, SETTABLE_FLAGS, ListingParser, parse_sysctls

__all__ = ["OFFLOAD_SIZES", "SETTABLE_FLAGS", "LinkInfo", "ListingParser", "parse_link", "parse_sysctls"]
