"""Merge an address provider's answer into a device's parameters."""

from dataclasses import replace
from ipaddress import ip_interface

from dragoman_hookspecs import AssignedAddresses, Parameters, Route, rules


def with_addresses(parameters: Parameters, assigned: AssignedAddresses | None) -> Parameters:
    """Return the parameters that a device manager sees: the written addresses and routes, plus the provider's.

    A written route replaces the provider's route to the same destination in the same table, however they are spelt.
    """
    if assigned is None:
        return parameters
    if assigned.replaces_routes:
        parameters = replace(parameters, routes=())

    written = {(route.network, route.table) for route in map(Route.normalised, parameters.routes)}

    # As with CNI's plugins, the first of equal routes counts. The kernel's own route to the subnet of each address
    # precedes them all. ``taken`` has the destination, table and metric of the routes so far.
    taken: set[object] = set()
    if assigned.routes:
        for address in assigned.addresses:
            if rules.interface_address(address):  # It returns the error of an invalid address.
                continue
            subnet = ip_interface(address).network
            if subnet.num_addresses > 1:
                taken.add((subnet, None, None))

    routes = []
    for route in assigned.routes:
        normal = route.normalised()
        key = (normal.network, normal.table, normal.metric)
        if key not in taken and (normal.network, normal.table) not in written:
            taken.add(key)
            routes.append(route)
    # All routes of a link in a VRF go into one table.
    in_main = [replace(route, table=None) if parameters.vrf else route for route in (*routes, *parameters.routes)]
    routes += assigned.remote_routes(in_main)

    merged = replace(
        parameters,
        addresses=tuple(dict.fromkeys((*assigned.addresses, *parameters.addresses))),
        routes=(*routes, *parameters.routes),
        mac=parameters.mac or assigned.mac,
        detect_conflicts=parameters.detect_conflicts or assigned.detect_conflicts,
        forwarding=True if assigned.forwarding and parameters.forwarding is None else parameters.forwarding,
    )
    return _silenced(merged) if may_be_elsewhere(assigned) else merged


def may_be_elsewhere(assigned: AssignedAddresses | None) -> bool:
    """Return whether another link may have the addresses on purpose: a migrating guest's, or a standby's holder."""
    return assigned is not None and (assigned.shared or assigned.is_muted)


def once_used(assigned: AssignedAddresses) -> AssignedAddresses:
    """Return the answer without what holds only until a link has had its addresses."""
    return replace(assigned, drawn=(), is_mac_unproven=False)


def without_own_hops(parameters: Parameters) -> Parameters:
    """Drop the routes whose gateway is one of the link's addresses.

    A pod that is its network's router has such routes, and they would take the packets that it is to forward.
    """
    if not parameters.routes or parameters.report_as:  # The link of a Multus definition keeps them, as under Multus.
        return parameters
    own = {address.partition("/")[0] for address in parameters.addresses}
    routes = tuple(route for route in parameters.routes if route.gateway not in own)
    return parameters if len(routes) == len(parameters.routes) else replace(parameters, routes=routes)


def _silenced(parameters: Parameters) -> Parameters:
    """Turn off probes and announcements, for addresses that another link may still be serving.

    Only the sysctls of the IP families in use are set, because those of another family may not exist.
    """
    ipv4, ipv6 = dict(parameters.interface_sysctl_ipv4), dict(parameters.interface_sysctl_ipv6)
    for address in parameters.addresses:
        if ":" in address:
            ipv6["ndisc_notify"] = "0"
        else:
            ipv4["arp_notify"] = "0"
    return replace(parameters, detect_conflicts=False, interface_sysctl_ipv4=ipv4, interface_sysctl_ipv6=ipv6)
