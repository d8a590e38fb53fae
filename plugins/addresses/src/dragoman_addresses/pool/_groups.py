"""Narrows a pool with ``groupBy`` to the ranges of this node's group.

With the ranges 10.1.0.0/24 for the group ``a``, and 10.2.0.0/24 for no group, a node whose label is ``a`` assigns from
the first, and its pods get a route to the second. On any other node it is the other way round.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from ipaddress import IPv4Network, IPv6Network, ip_network

from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import AssignAddresses, Cluster, DeviceError, api_path
from dragoman_kit import entries
from dragoman_kit.json_access import object_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet


def node_labels(cluster: Cluster, node: str) -> Mapping[str, str]:
    """Read a Node's labels, so that a pod which follows a relabelling gets the new range. Raises ``DragomanError``."""
    return object_at(cluster.get(api_path("/api/v1/nodes", node)), "metadata", "labels")


def on_node(pool: Pool, request: AssignAddresses, read_labels: Callable[[], Mapping[str, str]]) -> Pool:
    """Return the pool as it is on this node. Raises ``DragomanError``."""
    if not pool.group_by:
        if pool.entry_nodes is not None:
            raise DeviceError(f"the API server has dropped the groups of {pool.title}; upgrade the AddressPool CRD")
        return pool

    labels = read_labels()
    value = labels.get(pool.group_by)
    label = f"no label {pool.group_by}" if value is None else f"the label {pool.group_by}={value}"
    # The agent withdraws the device of the node's former group, but a pod may have been placed just before.
    entry = str(request.allocation.device.attributes.get(entries.ATTRIBUTE, ""))
    if (nodes := (pool.entry_nodes or {}).get(entry)) and not nodes.matches(labels):
        raise DeviceError(
            f"this node now has {label}, for which network {pool.name} has another link; recreate the pod"
        )

    own = [subnet for subnet in pool.subnets if value in subnet.group]
    own = own or [subnet for subnet in pool.subnets if not subnet.group]
    if not own:
        raise DeviceError(f"{pool.title} has no addresses for this node, which has {label}; add a group for it")

    bounds, networks = IpSet(subnet.bounds for subnet in own), {subnet.network for subnet in own}
    # A list of all groups' subnets under ``routes`` includes the pod's own, which is on its link.
    local = set(map(_subnet, networks))
    return replace(
        pool,
        subnets=tuple(own),
        usable={family: pool.usable[family] & bounds for family in sorted({subnet.family for subnet in own})},
        routes=tuple(route for route in pool.routes if route.table or route.network not in local),
        remote_subnets=tuple(
            dict.fromkeys(_subnet(each.network) for each in pool.subnets if each.network not in networks)
        ),
    )


def _subnet(addresses: range) -> IPv4Network | IPv6Network:
    """Return a subnet as routes have it, without the name of the pool's layer 2 network."""
    return ip_network((ipset.ip(addresses.start), ipset.prefix_length(addresses)))
