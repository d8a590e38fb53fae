"""The controller generates the routes that match Multus, whatever the nodes have reported."""

import pytest

from .world import LAN, TEMPLATES

SBR = {"plugins": [LAN, {"type": "sbr"}]}
ROUTED = '[{"name": "lan", "namespace": "default", "default-route": ["192.0.2.1"]}]'
PARAMETERS = {"confineRoutes", "removeDefaultRoute"}


@pytest.mark.parametrize("annotations", [{}, {"multus.dragoman.dev/legacy-routes": "true"}])
async def test_routes_are_confined_and_a_definition_with_legacy_routes_gets_a_note(world, annotations):
    world.define(SBR, **annotations)
    world.pod("web", ROUTED)
    async with world.controller():
        await world.until(lambda: world.status() and world.api.list(TEMPLATES, "a"))

    generated = f"{world.api.list('deviceclasses')}{world.api.list(TEMPLATES, 'a')}"
    assert {name for name in PARAMETERS if name in generated} == PARAMETERS
    assert world.status().startswith("Ready")
    assert ("legacy-routes: has no effect" in world.status()) == bool(annotations)
    assert "FlowChanged" not in world.events("lan")
