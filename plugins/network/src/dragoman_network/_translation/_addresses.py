"""Builds a Network's AddressPool, and places its routes.

Routes go into the class, of which each allocation has a copy, so that pods with old routes show as outdated. But with
several subnets of one IP family, a route's gateway depends on the pod's address. Then the pool has the routes.
"""

from collections.abc import Iterator
from dataclasses import replace
from ipaddress import ip_address, ip_network
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit import schema
from dragoman_kit.annotations import PoolRecord
from dragoman_kit.networks import stays_on_link
from dragoman_kit.pools.fixed import without_repeated_macs
from dragoman_network._translation import _default_routes
from dragoman_network.spec import NetworkRoute, NetworkSpec

_DEFAULT: Final = {4: "0.0.0.0/0", 6: "::/0"}


def pool_spec(spec: NetworkSpec) -> JsonObject:
    """Return the ``spec`` of the AddressPool of a Network with ranges."""
    without_failover = [replace(item, failover_seconds=None) for item in spec.fixed]
    pool: JsonObject = {
        "ranges": list(_ranges(spec)),
        "groupBy": spec.group_by if spec.groups_have_ranges else "",
        "routes": [route for _, route in pool_routes(spec)],
        "namespaces": list(spec.namespaces),
        "namespaceSelector": spec.namespace_selector and schema.encode(spec.namespace_selector),
        "stable": spec.stable,
        "fixed": [schema.encode(item) for item in without_repeated_macs(without_failover)],
    }
    return {key: value for key, value in pool.items() if value} | dict(spec.address_pool)


def pool_record(spec: NetworkSpec) -> PoolRecord:
    """Return what the pool has beside its ``spec``, because older agents would refuse it there."""
    of_items = {item.key: item.failover_seconds for item in spec.fixed if item.failover_seconds}
    return PoolRecord(failover_seconds=spec.failover_seconds or 0, item_failover_seconds=of_items)


def class_routes(spec: NetworkSpec) -> list[tuple[int, JsonObject]]:
    """Return the items of the class's parameter ``routes``, each with its index in the Network's ``routes``."""
    routes = routes_through_gateways(spec)
    for index, route in routes:
        if not spec.routes[index].gateway and stays_on_link(ip_network(route["destination"], strict=False)):
            route.pop("gateway", None)
    return routes


def routes_through_gateways(spec: NetworkSpec) -> list[tuple[int, JsonObject]]:
    """Like ``class_routes``, but multicast routes have the gateway too, as they do in a class of 0.1.9."""
    in_pool = pool_has_routes(spec)
    own = [
        (index, route) for index, route in enumerate(spec.routes) if not in_pool or _default_routes.is_on_link(route)
    ]
    return [(index, resolved) for index, route in own for resolved in _with_gateways(spec, route)]


def pool_has_routes(spec: NetworkSpec) -> bool:
    """Return whether the routes are in the pool, because an IP family has several subnets, or groups have their own."""
    return spec.groups_have_ranges or len(_versions(spec)) < len(spec.subnets)


def _versions(spec: NetworkSpec) -> list[int]:
    return sorted({ip_network(cidr).version for cidr in spec.subnets})


def _ranges(spec: NetworkSpec) -> Iterator[JsonObject]:
    """Yield the ranges of the pool, which also exclude the routers that only ``routes`` names."""
    routers = {route.gateway: ip_address(route.gateway) for route in spec.routes if route.gateway}
    exclusions = spec.exclusions_by_range()
    for _, (subnet, start, end), gateway, group in spec.placed_ranges():
        cidr = str(subnet)
        others = (router for router, address in routers.items() if router != gateway and address in subnet)
        excluded = list(dict.fromkeys((*exclusions[cidr], *others)))
        fields = {
            "cidr": cidr,
            "start": start,
            "end": end,
            "gateway": gateway,
            "exclude": excluded,
            "group": list(group),
        }
        yield {key: value for key, value in fields.items() if value}


def pool_routes(spec: NetworkSpec) -> Iterator[tuple[int, JsonObject]]:
    """Like ``class_routes``, for those that depend on the pod's subnet. In a pool, ``default`` covers all families."""
    for index, route in enumerate(spec.routes if pool_has_routes(spec) else ()):
        versions = _default_routes.versions(spec, route)
        if route.version is None and versions != _versions(spec):
            yield from ((index, _written(route) | {"destination": _DEFAULT[version]}) for version in versions)
        elif versions and not _default_routes.is_on_link(route):
            yield index, _written(route)


def _with_gateways(spec: NetworkSpec, route: NetworkRoute) -> Iterator[JsonObject]:
    """Yield the route with the gateway of its IP family. ``default`` yields one for each family that has a gateway."""
    gateways: dict[int, str] = {ip_address(gateway).version: gateway for gateway in spec.gateways}
    for version in _default_routes.versions(spec, route):
        resolved = _written(route)
        if route.destination == "default":
            resolved["destination"] = _DEFAULT[version]
        if gateway := route.gateway or gateways.get(version):
            resolved["gateway"] = gateway
        yield resolved


def _written(route: NetworkRoute) -> JsonObject:
    fields = {"destination": route.destination, "gateway": route.gateway, "metric": route.metric, "table": route.table}
    return {key: value for key, value in fields.items() if value is not None}
