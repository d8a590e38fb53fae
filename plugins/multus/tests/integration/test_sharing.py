"""The controller beside operators, quotas and the scheduler."""

import json

import pytest

from .world import DEFINITIONS, LAN, TEMPLATES

VF = "example.com/vf"
SRIOV = {"type": "sriov", "vlan": 100}
OF_RESOURCE = {"k8s.v1.cni.cncf.io/resourceName": VF}
ROUTED = '[{"name": "lan", "namespace": "default", "default-route": ["192.0.2.1"]}]'


def writes(world, plural):
    return sum(verb == "PUT" and f"/{plural}/" in path for verb, path in world.api.requests)


def quota(world, name, hard, **spec):
    head = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": name}}
    world.api.create(head | {"spec": {"hard": hard, **spec}}, "a")


def with_route(master, destination):
    return LAN | {"master": master, "ipam": LAN["ipam"] | {"routes": [{"dst": destination, "gw": "192.0.2.1"}]}}


def versions(world, plural):
    return {each["metadata"]["name"]: int(each["metadata"]["resourceVersion"]) for each in world.api.list(plural)}


async def test_a_definition_whose_owner_removes_the_status_is_left_alone_and_gets_events(world):
    async def owns(config, status):
        """Act as sriov-network-operator's controllers/generic_network_controller.go does."""
        world.define(config)

        def is_shown():
            if world.status():
                world.define(config)
            events = world.api.list("events", field_selector="involvedObject.name=lan")
            return not world.status() and sum(each["message"].startswith(status) for each in events) == count

        count = 1 if status == "Ready" else 2  # a refusal also has its usual warning
        await world.until(is_shown)

    async with world.controller():
        await owns(LAN, "Ready")
        world.api.delete("deviceclasses", "multus.default.lan")  # causes further passes
        world.pod("web", "default/lan")
        await world.until(lambda: world.names(TEMPLATES) and world.names("deviceclasses"))
        assert (world.status(), world.events("lan")) == ("", "NetworkReady: Ready")
        await owns(LAN | {"linkInContainer": True}, "Refused: linkInContainer")
        await world.until(lambda: world.problems)
    assert writes(world, DEFINITIONS) <= 10


async def test_a_status_that_is_removed_once_comes_back(world):
    async with world.controller():
        for _ in range(2):
            world.define(LAN)
            await world.until(lambda: world.status() == "Ready")
    assert world.events("lan") == ""


async def test_the_claim_of_a_waiting_pod_is_gone_before_the_corrected_class_fits(world):
    world.define(with_route("eth9", "10.201.0.0/16"))
    for name in ("waiting", "allocated", "bound"):
        world.pod(name, ROUTED)
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
        before = {name: world.claim(name) for name in ("allocated", "waiting")}
        results = [{"request": "net1", "driver": "example.com", "pool": "node", "device": "link"}]
        world.api.update_status(before["allocated"] | {"status": {"allocation": {"devices": {"results": results}}}})
        bound = world.api.get("pods", "bound", "a")
        world.api.update(bound | {"spec": bound["spec"] | {"nodeName": "node"}})
        before["bound"] = world.claim("bound")
        world.pod("marker", "default/none")
        await world.until(lambda: world.events("marker"))

        world.define(with_route("eth1", "10.202.0.0/16"))
        await world.until(lambda: "eth1" in json.dumps(world.api.list("deviceclasses")))
        kept = {before[name]["metadata"]["name"] for name in ("allocated", "bound")}
        assert set(world.names("resourceclaims")) == kept
        claim = json.dumps(await world.until(lambda: world.claim("waiting")))
        assert ("10.202." in claim, "10.201." in claim) == (True, False)

        world.api.delete(DEFINITIONS, "lan", "default")
        await world.until(lambda: "default/lan does not exist" in world.events("waiting"))
        assert set(world.names("resourceclaims")) == kept
        assert "does not exist" not in world.events("bound")


@pytest.mark.variation
async def test_a_deleted_claim_that_kubernetes_does_not_replace_returns_under_its_name(world):
    world.define(with_route("eth9", "10.201.0.0/16"))
    for name in ("bound", "replaced", "waiting"):
        world.pod(name, ROUTED)
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
        old = {name: world.claim(name)["metadata"] for name in ("bound", "replaced", "waiting")}
        world.api.delete(DEFINITIONS, "lan", "default")
        await world.until(lambda: not world.names("resourceclaims"))
    bound = world.api.get("pods", "bound", "a")
    world.api.update(bound | {"spec": bound["spec"] | {"nodeName": "node"}})

    world.define(with_route("eth1", "10.202.0.0/16"))
    async with world.controller():
        replaced = await world.until(lambda: world.claim("replaced"))
        await world.until(lambda: old["waiting"]["name"] in world.names("resourceclaims"))
    assert set(world.names("resourceclaims")) == {old["waiting"]["name"], replaced["metadata"]["name"]}
    restored = world.claim("waiting")
    assert restored["spec"] == replaced["spec"]
    assert restored["metadata"]["annotations"] == replaced["metadata"]["annotations"]
    assert restored["metadata"]["ownerReferences"] == old["waiting"]["ownerReferences"]


async def test_a_claim_from_a_template_of_the_last_release_is_replaced_once(world):
    world.define(LAN)
    name = world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
    template = world.api.get(TEMPLATES, name, "a")
    world.api.delete(TEMPLATES, name, "a")
    metadata = {key: template["metadata"][key] for key in ("name", "labels", "annotations")}
    world.api.create(template | {"metadata": metadata, "spec": {"spec": template["spec"]["spec"]}}, "a")
    old = world.claim("web")["metadata"]["uid"]
    async with world.controller():
        await world.until(lambda: (claim := world.claim("web")) and claim["metadata"]["uid"] != old)


async def test_a_new_class_waits_until_no_further_node_offers_its_device(world):
    async with world.controller(grace_seconds=600):
        world.define(LAN)
        await world.until(lambda: world.names("configfragments"))
        world.offer("first")
        world.pod("web", "default/lan")
        world.pod("marker", "default/none")
        await world.until(lambda: world.events("marker"))
        assert (world.names("deviceclasses"), world.names(TEMPLATES), world.events("web")) == ([], [], "")
    async with world.controller():
        await world.until(lambda: world.status() == "Ready" and world.names(TEMPLATES))


@pytest.mark.variation
@pytest.mark.parametrize(
    ("coexist", "networks", "scopes"),
    [(True, ["one"], []), (False, ["one"], ["NotTerminating"]), (False, ["one", "two"], [])],
    ids=["beside Multus", "scopes", "two classes in a claim"],
)
async def test_a_pod_waits_for_the_replacement_of_a_quota_that_would_not_count_it(world, coexist, networks, scopes):
    for name in networks:
        world.define(SRIOV, name, **OF_RESOURCE)
    quota(world, "no-vfs", {f"requests.{VF}": "0"}, scopes=scopes)
    keys = {f"multus.default.{name}.deviceclass.resource.k8s.io/devices": "0" for name in networks}
    quota(world, "scoped", keys, scopes=["NotTerminating"])
    for namespace in "ab":
        world.pod("web", ",".join(f"default/{name}" for name in networks), namespace)
    async with world.controller(resources=(VF,), coexist=coexist):
        await world.until(lambda: f"no-vfs limits {VF}" in world.events("web") and world.names(TEMPLATES, "b"))
        assert all(key in world.events("web") for key in keys)
        assert world.names(TEMPLATES, "a") == []
        quota(world, "replacement", keys)
        await world.until(lambda: world.names(TEMPLATES, "a"))
        world.api.delete("resourcequotas", "replacement", "a")
        await world.until(lambda: not world.names(TEMPLATES, "a"))


async def test_without_multus_the_classes_serve_the_resource_and_its_quota(world):
    def resources():
        return [each["spec"].get("extendedResourceName") for each in world.api.list("deviceclasses")]

    for name in ("one", "two"):
        world.define(SRIOV, name, **OF_RESOURCE)
    quota(world, "vfs", {f"requests.{VF}": "2"})
    world.pod("web", "default/one,default/one")
    async with world.controller(resources=(VF,), coexist=False):
        await world.until(lambda: world.names(TEMPLATES) and resources() == [VF, VF])
        before = versions(world, "deviceclasses")["multus.default.one"]
        world.api.delete(DEFINITIONS, "two", "default")
        await world.until(lambda: versions(world, "deviceclasses")["multus.default.one"] > before)
    async with world.controller(resources=(VF,)):
        await world.until(lambda: resources() == [None] and not world.names(TEMPLATES))


@pytest.mark.parametrize("key", ["k8s.v1.cni.cncf.io/networks", "multus.dragoman.dev/requested-networks"])
async def test_a_changed_annotation_gets_one_event_and_another_spelling_none(world, key):
    world.define(LAN)
    for name, text in (("same", '[{"name": "lan", "namespace": "default"}]'), ("plugged", "default/lan,default/lan")):
        world.pod(name, "default/lan")
        pod = world.api.get("pods", name, "a")
        pod["metadata"]["annotations"] = {"multus.dragoman.dev/networks": "default/lan", key: text}
        world.api.update(pod)
    async with world.controller():
        await world.until(lambda: world.events("plugged"))
    assert world.events("plugged").count("NetworkChangeNeedsNewPod") == 1
    assert world.events("same") == ""


async def test_a_pod_with_a_network_from_a_webhook_is_told_the_set_up_that_works(world):
    world.define(LAN)
    world.pod("web", "default/lan")
    pod = world.api.get("pods", "web", "a")
    pod["metadata"]["annotations"]["k8s.v1.cni.cncf.io/networks"] = "default/istio-cni"
    world.api.update(pod)
    async with world.controller(left_to_multus=("istio-cni",)):
        await world.until(lambda: "PartlyConverted: 'default/istio-cni'" in world.events("web"))
    assert "multus.leftToMultus, and also write it into the annotation" in world.events("web")
    assert "NetworkChangeNeedsNewPod" not in world.events("web")


async def test_a_converted_pod_of_longhorn_learns_that_it_needs_multus_and_a_bridge_limit_is_no_loss(world):
    marker = "bridge.network.kubevirt.io/br1"
    world.define({"type": "bridge", "bridge": "br1"}, **{"k8s.v1.cni.cncf.io/resourceName": marker})
    world.pod("manager", "default/lan@lhnet1", limits={marker: 1})
    async with world.controller(coexist=False):
        await world.until(lambda: world.names(TEMPLATES) and world.events("manager"))
    assert [each["reason"] for each in world.api.list("events")] == ["NeedsMultus"]


async def test_a_conflict_shows_on_the_definitions_and_pods_that_it_concerns_until_it_ends(world):
    static = {"type": "static", "addresses": [{"address": "192.0.2.7/24"}]}
    async with world.controller():
        world.define(LAN)
        await world.until(lambda: world.status() == "Ready")
        world.define(LAN | {"type": "ipvlan", "ipam": static}, "newer")
        world.pod("web", "default/newer")
        await world.until(lambda: "in use twice" in world.status() and world.status("newer") and world.events("web"))
        assert world.status("newer").startswith("Ready; default/lan comes first on eth1")
        assert world.events("web").startswith("NetworkConflict: default/newer: default/lan comes first")
        assert world.events("lan").startswith("NetworkConflict: ipam")
        world.api.delete(DEFINITIONS, "newer", "default")
        await world.until(lambda: world.status() == "Ready")
