"""A released path. New code uses ``dragoman_kit.pod``."""

from dragoman_kit.pod._dhcp.client import Client, Lease, LeaseRefused, open_socket, parse_reply

__all__ = ["Client", "Lease", "LeaseRefused", "open_socket", "parse_reply"]
