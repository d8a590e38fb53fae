"""Decides where a Network's default routes lead: to a gateway, to the DHCP server's router, or onto the link.

A default route without a router seeks every destination on the link itself. That is right only where the kind of link
needs no router, or where the user has asked for it with ``gateway: 0.0.0.0``.
"""

from collections.abc import Iterator
from ipaddress import ip_address, ip_network
from typing import Final

from dragoman_hookspecs import ConfigWarning, Fault, JsonObject, values
from dragoman_kit.networks import stays_on_link
from dragoman_network.spec import ENTRY_LISTS, NetworkRoute, NetworkSpec

_NO_ROUTER: Final = {4: "0.0.0.0", 6: '"::"'}  # noqa: S104 - a route's gateway, and no socket's address


def is_default(route: NetworkRoute) -> bool:
    """Return whether it is a default route, in any spelling."""
    return route.destination == "default" or ip_network(route.destination, strict=False).prefixlen == 0


def is_on_link(route: NetworkRoute) -> bool:
    """Return whether its gateway is ``0.0.0.0`` or ``::``, which means none."""
    return route.gateway is not None and ip_address(route.gateway).is_unspecified


def is_leased(spec: NetworkSpec, route: NetworkRoute) -> bool:
    """Return whether the route's IPv4 part leads through the router that the DHCP server names."""
    return spec.dhcp and is_default(route) and not route.gateway and route.version != 6


def versions(spec: NetworkSpec, route: NetworkRoute) -> list[int]:
    """Return the IP versions that a route covers without DHCP. ``default`` covers each one that has a router."""
    if route.version:
        return [] if is_leased(spec, route) else [route.version]
    routed = sorted({each.part.subnet.version for each in spec.placed_ranges() if each.gateway})
    if spec.dhcp:
        return routed
    return routed or sorted({ip_network(cidr).version for cidr in spec.subnets}) or [4]


def dhcp_parameters(spec: NetworkSpec) -> JsonObject:
    """Return the parameter that makes the server's router the pod's, if a route asks for that."""
    # Without it, the lease's route ranks behind that of eth0, and is the only default route in the link's own table.
    stays_apart = spec.parameters.get("vrf") or (
        is_set(spec, "sourceRouting") and not is_set(spec, "keepClusterRoutes")
    )
    is_asked = any(is_leased(spec, route) for route in spec.routes)
    return {"dhcpDefaultRoute": "preferred"} if is_asked and not stays_apart else {}


def is_set(spec: NetworkSpec, parameter: str) -> bool:
    """Return whether a boolean among the Network's ``parameters`` is true."""
    return values.BOOLEAN.normalise(spec.parameters.get(parameter)) is True


def is_vfio(spec: NetworkSpec) -> bool:
    """Return whether pods get a device without a link, whose addresses and routes are up to their program."""
    return "vfio-pci" in (spec.parameters.get("driver"), spec.entry.get("driver"))


def faults(spec: NetworkSpec) -> Iterator[Fault]:
    """Yield an error for each default route that would lead nowhere."""
    for index, route in enumerate(spec.routes):
        if not is_default(route) or route.gateway:
            continue
        path = f"spec.routes[{index}]"
        if is_leased(spec, route):
            for key in (key for key in ("metric", "table") if getattr(route, key)):
                advice = "remove it, or write the router as the route's gateway"
                yield Fault(f"{path}.{key}", f"cannot be set for the router of a DHCP server; {advice}")
        if _needs_router(spec):
            for version in versions(spec, route):
                yield from (Fault(path, message) for message in _without_router(spec, version))


def warnings(spec: NetworkSpec) -> Iterator[Fault]:
    """Yield a warning for each other route that seems meant for the DHCP server's router, but stays on the link."""
    if not (spec.dhcp and _needs_router(spec)):
        return
    local = {f"{route.gateway}/32" for route in spec.routes if route.gateway}
    for index, route in enumerate(spec.routes):
        if is_default(route) or route.gateway or route.version != 4:
            continue
        destination = ip_network(route.destination, strict=False)
        if not (stays_on_link(destination) or destination.is_link_local or str(destination) in local):
            yield ConfigWarning(
                f"spec.routes[{index}]",
                f"does not use the DHCP server's router, so pods seek {destination} on the link itself; write that "
                "router as the route's gateway, or gateway: 0.0.0.0 if those machines are on the link",
            )


def _needs_router(spec: NetworkSpec) -> bool:
    is_routed_by_node = spec.type == "ipvlan" and str(spec.entry.get("mode")).lower() in ("l3", "l3s")
    # The link of another manager may be a tunnel.
    return spec.type in ENTRY_LISTS and not is_routed_by_node and not is_vfio(spec)


def _without_router(spec: NetworkSpec, version: int) -> Iterator[str]:
    """Yield a message if some pod would have no router of this IP version."""
    on_link = f"if the wire answers for every address, write gateway: {_NO_ROUTER[version]} in the route"
    ranges = [each for each in spec.placed_ranges() if each.part.subnet.version == version]
    if not ranges:
        yield f"this default route has no IPv{version} router; write it as the route's gateway; {on_link}"

    # A further default route may name the router of one subnet.
    named = [ip_address(route.gateway) for route in spec.routes if route.gateway and is_default(route)]
    lacking = [each for each in ranges if not each.gateway]
    if lacking != ranges:
        lacking = [each for each in lacking if not any(router in each.part.subnet for router in named)]
    if lacking:
        gateways = f"{lacking[0].path.rpartition('ranges')[0]}gateways"
        yield f"this default route has no router in {lacking[0].part.subnet}; add that router to {gateways}; {on_link}"
