"""Adapts a pool's routes to a link: multicast for all but Multus definitions, and remote subnets for a Network's."""

from dataclasses import replace
from ipaddress import ip_address, ip_interface

from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignedAddresses, Route
from dragoman_kit.networks import stays_on_link


def with_remote_subnets(assigned: AssignedAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer with the other groups' subnets for which it has no gateway."""
    with_gateway = {ip_address(gateway).version for gateway in assigned.gateways}
    without_gateway = {ip_interface(address).version for address in assigned.addresses} - with_gateway
    remote = (str(subnet) for subnet in pool.remote_subnets if subnet.version in without_gateway)
    return replace(assigned, remote_subnets=tuple(remote))


def with_multicast_on_link(assigned: AssignedAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer without the range's gateway in routes to multicast groups."""
    return replace(assigned, routes=tuple(_on_link_if_multicast(route, pool) for route in assigned.routes))


def _on_link_if_multicast(route: Route, pool: Pool) -> Route:
    on_link = replace(route, gateway=None)
    names_no_gateway = on_link in pool.routes
    return on_link if names_no_gateway and stays_on_link(route.network) else route
