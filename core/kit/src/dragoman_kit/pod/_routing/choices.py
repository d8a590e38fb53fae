"""What a link's routing parameters mean together. These are pure functions, which ``_link_routing`` carries out.

For example, with ``sourceRouting`` alone, a written default route serves only packets from the link's addresses. With
``keepClusterRoutes`` as well, it serves the whole pod, and the cluster's networks stay on ``eth0``.
"""

import enum
from collections.abc import Sequence
from ipaddress import ip_network

from dragoman_hookspecs import Parameters, Route
from dragoman_kit.netlink import Entry
from dragoman_kit.pod._routing import confinement, numbers


class OwnTable(enum.Enum):
    """When packets use the link's own routing table."""

    UNCHANGED = enum.auto()
    """Never, unless the DHCP client sets that up."""
    BEFORE_MAIN = enum.auto()
    """If they are from the link's addresses, or bound to the link."""
    AFTER_MAIN = enum.auto()
    """If they are bound to the link, and the main table has no route for them."""


class ClusterLink(enum.Enum):
    """What the pod's ``eth0`` needs before the link gets its routes."""

    UNCHANGED = enum.auto()
    MARKED = enum.auto()
    """A link group, by which later steps tell the container runtime's links from Dragoman's."""
    KEEPS_CLUSTER = enum.auto()
    """That mark, and routes to the cluster's networks."""


def own_table(parameters: Parameters) -> OwnTable:
    """Return when packets use the link's own table."""
    if parameters.source_routing:
        return OwnTable.BEFORE_MAIN
    if parameters.dhcp_default_route:
        return OwnTable.UNCHANGED
    return OwnTable.AFTER_MAIN if parameters.keep_cluster_routes else OwnTable.UNCHANGED


def belongs_in_own_table(route: Route, parameters: Parameters) -> bool:
    """Return whether a written route serves only the link's own addresses, and so stays out of the main table."""
    has_other_table = bool(route.table) and route.table != numbers.MAIN_TABLE
    if has_other_table or not parameters.source_routing:
        return False

    length = route.network.prefixlen
    if length == 0 and not route.metric:
        # It would compete with the default route of eth0. Only keepClusterRoutes then keeps the cluster reachable.
        return not parameters.keep_cluster_routes
    if length <= 1:
        # A default route with a metric, or one of the two halves that together cover all addresses.
        return parameters.confine_routes
    return False


def cluster_link(parameters: Parameters, routes: Sequence[Entry]) -> ClusterLink:
    """Return what ``eth0`` needs. ``routes`` are the link's written and inherited ones."""
    if parameters.keep_cluster_routes:
        return ClusterLink.KEEPS_CLUSTER
    if parameters.confine_routes:
        subnets = [ip_network(address, strict=False) for address in parameters.addresses]
        return ClusterLink.KEEPS_CLUSTER if confinement.shared_subnets(subnets, routes) else ClusterLink.MARKED
    has_default_route = parameters.dhcp_default_route or any(route["dst_len"] == 0 for route in routes)
    return ClusterLink.MARKED if has_default_route else ClusterLink.UNCHANGED
