"""A released path. New code uses ``dragoman_kit.host``."""

from dragoman_kit.host import HostUse, NodeEndpoints, default_link, host_addresses, host_use, set_node_endpoints
from dragoman_kit.host._uplinks import protected_among, protected_links

__all__ = [
    "HostUse",
    "NodeEndpoints",
    "default_link",
    "host_addresses",
    "host_use",
    "protected_among",
    "protected_links",
    "set_node_endpoints",
]
