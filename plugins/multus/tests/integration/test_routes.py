"""The controller generates the routes that match Multus, whatever the nodes have reported."""

from .world import LAN, TEMPLATES

SBR = {"plugins": [LAN, {"type": "sbr"}]}
ROUTED = '[{"name": "lan", "namespace": "default", "default-route": ["192.0.2.1"]}]'
PARAMETERS = {"confineRoutes", "removeDefaultRoute"}


async def test_routes_are_confined(world):
    world.define(SBR)
    world.pod("web", ROUTED)
    async with world.controller():
        await world.until(lambda: world.status() and world.api.list(TEMPLATES, "a"))

    generated = f"{world.api.list('deviceclasses')}{world.api.list(TEMPLATES, 'a')}"
    assert {name for name in PARAMETERS if name in generated} == PARAMETERS
    assert world.status().startswith("Ready")
    assert "FlowChanged" not in world.events("lan")


async def test_only_a_pod_with_ipv6_is_warned_of_an_ipv6_default_route(world):
    world.define(LAN | {"ipam": {"type": "host-local", "subnet": "2001:db8::/64", "routes": [{"dst": "::/0"}]}})
    for name, ips in (("ipv4", ["10.244.0.2"]), ("dual", ["10.244.0.3", "fd00::3"])):
        world.pod(name, '[{"name": "lan", "namespace": "default"}]')
        status = {"phase": "Running", "podIPs": [{"ip": ip} for ip in ips]}
        world.api.update_status(world.api.get("pods", name, "a") | {"status": status})
    async with world.controller():
        await world.until(lambda: "DefaultRouteMoved" in world.events("dual") and world.status())

    assert "DefaultRouteMoved" not in world.events("ipv4") + world.events("lan")
    assert "in a cluster with IPv6" in world.status()
