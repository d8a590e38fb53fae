"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import gateway_of
from dragoman_kit.netlink._nexthops import expanded

__all__ = ["expanded", "gateway_of"]
