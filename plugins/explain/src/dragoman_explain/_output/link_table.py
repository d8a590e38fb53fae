"""Renders a running pod's links and default routes for ``dragoman explain``, as text and as JSON.

A ``Fact`` is a line that a plugin adds to the answer. It may name the interface that it is about.
"""

from collections.abc import Iterator, Sequence

from dragoman_explain._model.pod_network import CLUSTER_LINK, DefaultRoute, Link, Running
from dragoman_explain._running.routing import takes_first_address
from dragoman_hookspecs import Fact, JsonObject, Route
from dragoman_kit import titles
from dragoman_kit.pools import kinds


def lines(running: Running | None, facts: Sequence[Fact]) -> Iterator[str]:
    """Yield a paragraph for each link with the facts about it, then the default routes and the other facts."""
    running = running or Running(links=(), default_routes=())
    for link in running.links:
        yield f"{link.name}: {_origin(link)}"
        yield from (f"  {line}" for line in _details(link))
        yield from (f"  {fact.text}" for fact in facts if fact.interface and fact.interface == link.interface)

    for route in running.default_routes:
        family = f"IPv{route.version} " if len(running.default_routes) > 1 or route.version == 6 else ""
        yield f"configured {family}default route: {_default_route(route)}"

    shown = {link.interface for link in running.links if link.interface}
    yield from (f"{fact.interface or 'note'}: {fact.text}" for fact in facts if fact.interface not in shown)


def _origin(link: Link) -> str:
    if link.manager and link.parent:
        return f"{link.source}, {link.manager} on {link.parent}" + (f", VLAN {link.vlan}" if link.vlan else "")
    if not link.manager and titles.is_generated(link.device.rpartition("/")[2]):
        return f"network {link.device_class}"  # The node has not reported the link yet.
    return f"{link.source}, {link.manager or f'device {link.device}'}"


def _details(link: Link) -> Iterator[str]:
    if link.bond:
        yield f"member of {link.bond}"
    elif link.interface:
        known = [f"{name} {value}" for name, value in (("MAC", link.mac), ("MTU", link.mtu)) if value]
        addresses = [kinds.described(address, link.address_kinds) for address in link.addresses]
        yield "; ".join([f"addresses: {', '.join(addresses) or 'none'}", *known])
    yield f"health: {link.health or 'not reported'}" + (f", {link.health_message}" if link.health_message else "")
    for outage in link.outages:
        yield f"down {outage.period}" + (f": {outage.cause}" if outage.cause else "")

    if link.routes is not None and not link.bond:
        reached = [_route(route) for route in link.routes]
        if link.learns_routes:
            reached.append("what its DHCP server, address provider or node adds")
        where = f" in VRF {link.vrf}" if link.vrf else ""
        yield f"configured routes{where}: {'; '.join(reached) or 'none'}"
        if link.hides_node and link.addresses:
            limit = f"it cannot reach its own node on {link.parent} without node access"
            yield f"note: like any {link.manager} link, {limit}"
        if takes_first_address(link):
            yield "note: it has the first address of its subnet; check that no router has that too"
        if link.source_routing:
            yield "source routing: packets from its addresses leave by this link"


def _route(route: Route) -> str:
    text = route.destination if route.network.prefixlen else f"all of IPv{route.network.version}"
    text += f" via {route.gateway}" if route.gateway else " directly"
    options = [f"{name} {value}" for name, value in (("metric", route.metric), ("table", route.table)) if value]
    return f"{text} ({', '.join(options)})" if options else text


def _default_route(route: DefaultRoute) -> str:
    if route.interface == CLUSTER_LINK and not route.gateway:
        return f"{CLUSTER_LINK}, the cluster network"
    text = route.interface + (f" via {route.gateway}" if route.gateway else "")
    text += " if its DHCP server names a router" if route.is_leased else ""
    return f"{text}, {'except' if route.keeps_cluster_routes else 'also'} for Services and cluster DNS"


def to_json(running: Running) -> JsonObject:
    """Return the members ``links`` and ``defaultRoutes``."""
    routes = [
        _filled(
            {
                "ipVersion": route.version,
                "interface": route.interface,
                "gateway": route.gateway,
                "leased": route.is_leased,
            }
        )
        for route in running.default_routes
    ]
    return {"links": list(map(_link_json, running.links)), "defaultRoutes": routes}


def _link_json(link: Link) -> JsonObject:
    plain = ("interface", "network", "claim", "request", "device", "manager", "parent", "vlan", "bond", "vrf", "mac")
    routes = [
        _filled({key: getattr(route, key) for key in ("destination", "gateway", "metric", "table")})
        for route in link.routes or ()
    ]
    outages = [
        _filled({"began": outage.began, "ended": outage.ended, "cause": outage.cause}) for outage in link.outages
    ]
    return _filled(
        {key: getattr(link, key) for key in plain}
        | {"deviceClass": link.device_class, "addresses": list(link.addresses), "mtu": link.mtu, "routes": routes}
        | {"addressKinds": dict(link.address_kinds)}
        | {"health": link.health, "healthMessage": link.health_message, "outages": outages}
    )


def _filled(members: JsonObject) -> JsonObject:
    return {name: value for name, value in members.items() if value}
