"""The host's links: which ones the node uses, and which ones a manager's settings select.

The module ``identity`` finds a link after a rename, and ``parents`` finds those that a manager builds on. ``tags``
and ``created_links`` name, create and delete Dragoman's own links.
``multipath`` takes a link out of the host's routes, and ``nat_exemptions`` out of its masquerade.
"""

from dragoman_kit.host._own_addresses import configured_address
from dragoman_kit.host._pod_facing import bring_up_facing_pods
from dragoman_kit.host._selectors import Selected, Selector, is_representor, select
from dragoman_kit.host._subnets import SubnetUse, subnet_use
from dragoman_kit.host._uplinks import (
    HostUse,
    NodeEndpoints,
    default_link,
    host_addresses,
    host_use,
    node_endpoints,
    set_node_endpoints,
)
from dragoman_kit.host._view import HostView, host_links

__all__ = [
    "HostUse",
    "HostView",
    "NodeEndpoints",
    "Selected",
    "Selector",
    "SubnetUse",
    "bring_up_facing_pods",
    "configured_address",
    "default_link",
    "host_addresses",
    "host_links",
    "host_use",
    "is_representor",
    "node_endpoints",
    "select",
    "set_node_endpoints",
    "subnet_use",
]
