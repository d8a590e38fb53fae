"""Finds the ranges and routes of a Network that would take the traffic to the API server and to cluster DNS.

A pod keeps a route to each ServiceCIDR on ``eth0``, which wins over wider routes only. With Services in
``10.96.0.0/12``, the range ``10.96.0.0/24`` is refused, while ``10.100.0.0/24`` and a route to ``10.0.0.0/8`` are not.
"""

import contextlib
from collections.abc import Iterable, Iterator
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Final

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.json_access import list_at
from dragoman_network._translation import _default_routes
from dragoman_network.spec import NetworkSpec

type Subnet = IPv4Network | IPv6Network

_WELL_KNOWN: Final = {1: "the API server", 10: "cluster DNS"}
"""The usual Services, by their offset in the range."""
_MAIN_TABLES: Final = (None, 0, 254)


def ranges_in(service_cidr: JsonObject) -> tuple[Subnet, ...]:
    """Return the ranges of a ServiceCIDR object, which may be unvalidated."""
    return tuple(_subnets(list_at(service_cidr, "spec", "cidrs")))


def faults(spec: NetworkSpec, service_ranges: Iterable[Subnet]) -> Iterator[Fault]:
    """Yield an error for each range or route that lies in a range of Services, and covers one of the usual ones."""
    is_apart = spec.parameters.get("vrf") or _default_routes.is_set(spec, "confineRoutes")
    if is_apart or _default_routes.is_vfio(spec):
        return
    for services in service_ranges:
        for path, subnet in _destinations(spec):
            if subnet.version != services.version or subnet.prefixlen < services.prefixlen:
                continue
            usual = {services[offset]: what for offset, what in _WELL_KNOWN.items() if offset < services.num_addresses}
            if lost := [f"{what} at {address}" for address, what in usual.items() if address in subnet]:
                effect = f"so pods would not reach {' or '.join(lost)}"
                yield Fault(path, f"{subnet} is in the range of Services, {services}, {effect}; use another subnet")


def _destinations(spec: NetworkSpec) -> Iterator[tuple[str, Subnet]]:
    """Yield the path and the subnet of all that gives a pod a route in its main table."""
    yield from ((f"spec.{each.path}", each.part.subnet) for each in spec.placed_ranges())
    for index, route in enumerate(spec.routes):
        if route.table in _MAIN_TABLES:
            yield from ((f"spec.routes[{index}]", subnet) for subnet in _subnets([route.destination]))
    for index, address in enumerate(list_at(dict(spec.parameters), "addresses")):
        yield from ((f"spec.parameters.addresses[{index}]", subnet) for subnet in _subnets([address]))


def _subnets(texts: Iterable[object]) -> Iterator[Subnet]:
    for text in texts:
        with contextlib.suppress(ValueError):  # such as "default"
            yield ip_network(str(text), strict=False)
