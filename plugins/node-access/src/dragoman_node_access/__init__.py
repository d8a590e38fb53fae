"""Link plugin that lets a node and its own macvlan or ipvlan pods reach each other.

The kernel passes no traffic between a NIC and the links on it. So the node gets such a link of its own, the "node
link", and a route over it to each pod.
"""

from dragoman_hookspecs import LinkPlugin
from dragoman_node_access._plugin import TYPE, NodeAccess, NodeAccessParameters

__all__ = ["plugin"]

plugin = LinkPlugin(
    type=TYPE,
    settings_key=TYPE,
    parameters=NodeAccessParameters,
    create=lambda context, _: NodeAccess(context),
)
