"""Adapts a pool's routes to a link: multicast for all but Multus definitions, and remote subnets for a Network's."""

from dataclasses import replace
from ipaddress import ip_address, ip_interface
from typing import Final

from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import AssignAddresses, AssignedAddresses, JsonObject, Route
from dragoman_kit.json_access import objects_at
from dragoman_kit.networks import stays_on_link

_ON_LINK: Final = {"0.0.0.0", "::"}  # noqa: S104 - a route's gateway, and no socket's address
"""The gateways of routes that stay in the class, because they need no router."""


def with_routes_of(assigned: AssignedAddresses, request: AssignAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer with the routes that this link gets.

    A Network's pod may have been placed before the Network got a further range. That edit moves the routes from the
    class to the pool, where each range has its own gateway.
    """
    if _is_own_class(request, pool) or not request.allocation.parameters.report_as:
        assigned = _with_multicast_on_link(assigned, pool)
    if not _is_own_class(request, pool):
        return assigned
    assigned = _with_remote_subnets(assigned, pool)
    gateways = {route.get("gateway") for route in objects_at(own_class(request, pool), "routes")}
    has_moved = bool(pool.routes and gateways - _ON_LINK)
    return replace(assigned, replaces_routes=True) if has_moved else assigned


def own_class(request: AssignAddresses, pool: Pool) -> JsonObject:
    """Return the parameters of the class, if that is from the pool's Network. Other classes may use the pool too."""
    return next(iter(request.class_parameters), {}) if _is_own_class(request, pool) else {}


def _is_own_class(request: AssignAddresses, pool: Pool) -> bool:
    return pool.of_network and request.allocation.device_class == pool.name


def _with_remote_subnets(assigned: AssignedAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer with the other groups' subnets for which it has no gateway."""
    with_gateway = {ip_address(gateway).version for gateway in assigned.gateways}
    without_gateway = {ip_interface(address).version for address in assigned.addresses} - with_gateway
    remote = (str(subnet) for subnet in pool.remote_subnets if subnet.version in without_gateway)
    return replace(assigned, remote_subnets=tuple(remote))


def _with_multicast_on_link(assigned: AssignedAddresses, pool: Pool) -> AssignedAddresses:
    """Return the answer without the range's gateway in routes to multicast groups."""
    return replace(assigned, routes=tuple(_on_link_if_multicast(route, pool) for route in assigned.routes))


def _on_link_if_multicast(route: Route, pool: Pool) -> Route:
    on_link = replace(route, gateway=None)
    names_no_gateway = on_link in pool.routes
    return on_link if names_no_gateway and stays_on_link(route.network) else route
