"""A released path. New code uses ``dragoman_kit.netlink``."""

from dragoman_kit.netlink import nested
from dragoman_kit.netlink._genl import GenericNetlink, messages, open_socket

__all__ = ["GenericNetlink", "messages", "nested", "open_socket"]
