"""The controller with bond-cni's definitions."""

from .world import TEMPLATES

BOND = {"type": "bond", "mode": "active-backup", "miimon": "100", "linksInContainer": True}
BOND |= {"links": [{"name": "net1"}, {"name": "net2"}]}
RESOURCE = "example.com/vf"


async def test_a_pod_waits_until_its_bond_can_work_and_then_prefers_two_pfs(world):
    world.define({"type": "sriov"}, "vf", **{"k8s.v1.cni.cncf.io/resourceName": RESOURCE})
    world.define(BOND, "bond")
    template = world.pod("web", "default/vf,default/vf,default/bond", limits={RESOURCE: "2"})
    async with world.controller(resources=(RESOURCE,)):
        await world.until(lambda: "a VF without trust" in world.events("web"))
        world.define(BOND | {"failOverMac": 1}, "bond")
        await world.until(lambda: world.names(TEMPLATES))
    devices = world.api.get(TEMPLATES, template, "a")["spec"]["spec"]["devices"]
    assert devices["constraints"] == [
        {"requests": ["net1/other-pf", "net2/other-pf"], "distinctAttribute": "net.dragoman.dev/pfPciBusID"}
    ]
    assert devices["config"][2]["opaque"]["parameters"] == {"podIfName": "net3", "members": ["net1", "net2"]}
