"""The controller generates routing parameters only while all agents know them."""

from .world import LAN, TEMPLATES

SBR = {"plugins": [LAN, {"type": "sbr"}]}
ROUTED = '[{"name": "lan", "namespace": "default", "default-route": ["192.0.2.1"]}]'
NEW = {"confineRoutes", "removeDefaultRoute"}


async def test_new_parameters_come_with_the_upgrade_and_go_with_a_rollback_or_the_annotation(world):
    def generated():
        classes, templates = world.api.list("deviceclasses"), world.api.list(TEMPLATES, "a")
        return {name for name in NEW if name in f"{classes}{templates}"} if classes and templates else None

    world.define(SBR)
    world.pod("web", ROUTED)
    async with world.controller():
        for _ in ("upgrade", "after a rollback"):
            world.report("node", is_upgraded=False)
            await world.until(lambda: generated() == set() and "before all agents" in world.status())
            await world.until(lambda: "eth0 keeps its default route" in world.events("web"))
            world.report("node")
            await world.until(lambda: generated() == NEW and "unlike under Multus" in world.status())

        world.define(SBR, **{"multus.dragoman.dev/legacy-routes": "true"})
        await world.until(lambda: generated() == set())
    assert "FlowChanged" not in world.events("lan")
