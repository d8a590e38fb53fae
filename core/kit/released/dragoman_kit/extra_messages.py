"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink._extra_messages import NetdevQueue, NetnsId, RdmaDevice

__all__ = ["NetdevQueue", "NetnsId", "RdmaDevice"]
