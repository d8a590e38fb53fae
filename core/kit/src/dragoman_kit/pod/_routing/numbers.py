"""The numbers of routing tables, protocols, rule priorities and metrics that Dragoman uses in pods.

They must never change, because a new agent has to recognize what an earlier one left in running pods.
"""

import socket

FAMILIES = (socket.AF_INET, socket.AF_INET6)

CLUSTER_LINK = "eth0"
"""The name that container runtimes give a pod's link to the cluster network."""

MAIN_TABLE = 254
LOCAL_TABLE = 255
REMOVED_TABLE = 1_999_999
"""Holds the default routes that ``removeDefaultRoute`` has taken from ``eth0``. No rule leads there."""
FIRST_LINK_TABLE = 2_000_000
"""Plus a link's index: the table with that link's own routes."""
FIRST_MARK_TABLE = 3_000_000
"""Plus a link's index: an empty table. A rule that leads there records that the link has ``confineRoutes``."""
FIRST_MUTED_TABLE = 4_000_000
"""Plus the index of a standby's link: the routes that keep packets from its addresses on that link."""
FIRST_PEER_TABLE = 5_000_000
"""Plus the index of a standby's link: its routes over the pod's other link to that subnet."""

# Protocols, which name the origin of a route or rule. Those from 218 on are Dragoman's; no routing daemon uses them.
KERNEL = 2
BOOT = 3
STATIC = 4
ADVERTISED = 9
DHCP = 16
DERIVED = 218  # copies of routes in a link's own table, the rules that lead there, and ``keepClusterRoutes``
CONFINED_MARK = 219  # the rule to a mark table
LEASED_DEFAULT = 220  # the route of ``dhcpDefaultRoute``
PIN = 221  # rules that keep replies on the link that has their source address
CONFINEMENT = 222  # the other rules of ``confineRoutes``
FORWARDED = 223  # rules that keep a router's forwarded packets out of the cluster
STANDBY = 224  # the rules and routes that lead round a standby's muted link

# Rule priorities around 32766, which is that of the kernel's rule for the main table.
BEFORE_WRITTEN = 32764
BEFORE_MAIN = 32765
AFTER_MAIN = 32767

IPV6_METRIC = 1024
"""The metric that the kernel gives to an IPv6 route that names none."""
DEMOTION = 100_000
"""Added to the metric of a default route that makes way. It can be undone without a record of what was done."""
FALLBACK_METRIC = 100 * DEMOTION
"""Routes with this metric or more are a last resort, and are never demoted or promoted."""


def table_of(index: int) -> int:
    """Return the table of a link. Its index is unique in the pod, so links need not agree on numbers."""
    return FIRST_LINK_TABLE + index
