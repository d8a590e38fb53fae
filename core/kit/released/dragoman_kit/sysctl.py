"""A released path. New code uses ``dragoman_kit.netlink.sysctl``."""

from dragoman_kit.netlink.sysctl import differing, write, write_named

__all__ = ["differing", "write", "write_named"]
