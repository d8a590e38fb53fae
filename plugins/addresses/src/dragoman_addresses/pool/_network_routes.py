"""Adds what only the pods of a Network get of their pool's routes. Other pools and classes get them as written."""

from dataclasses import replace
from ipaddress import ip_address, ip_interface

from dragoman_addresses.spec import Pool
from dragoman_hookspecs import AssignedAddresses, Route
from dragoman_kit.networks import stays_on_link


def applied(assigned: AssignedAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer with multicast on the link, and with the other groups' subnets for which it has no gateway."""
    with_gateway = {ip_address(gateway).version for gateway in assigned.gateways}
    without_gateway = {ip_interface(address).version for address in assigned.addresses} - with_gateway
    remote = (str(subnet) for subnet in pool.remote_subnets if subnet.version in without_gateway)
    routes = tuple(_on_link_if_multicast(route, pool) for route in assigned.routes)
    return replace(assigned, routes=routes, remote_subnets=tuple(remote))


def _on_link_if_multicast(route: Route, pool: Pool) -> Route:
    on_link = replace(route, gateway=None)
    names_no_gateway = on_link in pool.routes
    return on_link if names_no_gateway and stays_on_link(route.network) else route
