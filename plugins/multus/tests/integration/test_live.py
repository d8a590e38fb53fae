"""The objects that the controller generates, and its reasons for a pod to wait."""

import pytest

from dragoman_multus._controller.settings import NamespaceRule

from .world import DEFINITIONS, DRIVER, LAN, TEMPLATES


async def test_a_pod_waits_with_a_reason_until_its_network_is_correct(world):
    async with world.controller(idle_seconds=0.1):
        template = world.pod("web", "default/lan@san0")
        await world.until(lambda: "default/lan does not exist" in world.events("web"))

        world.define(LAN | {"linkInContainer": True})
        await world.until(lambda: "linkInContainer" in world.events("web") and world.status() and world.problems)
        assert world.status().startswith("Refused: linkInContainer")
        assert "NetworkRefused: Refused: linkInContainer" in world.events("lan")
        assert "NetworkAttachmentDefinition default/lan" in world.problems[0]
        assert (world.counts(), world.names(TEMPLATES)) == ([0, 0, 0], [])

        world.define(LAN | {"colour": "red"})
        await world.until(lambda: world.names(TEMPLATES) and world.status() and not world.problems)
        assert world.status().startswith("Ready; colour")
        assert world.counts() == [1, 1, 1]
        devices = world.api.get(TEMPLATES, template, "a")["spec"]["spec"]["devices"]
        assert devices["requests"][0]["exactly"]["deviceClassName"] == world.names("deviceclasses")[0]
        assert devices["config"][0]["opaque"]["parameters"] == {"podIfName": "san0"}

        world.api.delete("pods", "web", "a")
        await world.until(lambda: not world.names(TEMPLATES))


async def test_a_pods_sysctls_reach_its_claim_once_the_definition_has_those_that_it_may_not_set(world):
    sysctls = [{"name": f"net.ipv4.conf.net1.{leaf}", "value": "1"} for leaf in ("arp_ignore", "forwarding")]
    world.define(LAN)
    world.pod("web", "default/lan", securityContext={"sysctls": sysctls})
    async with world.controller():
        await world.until(lambda: "its sysctl net.ipv4.conf.net1.forwarding can be set only" in world.events("web"))
        world.define({"plugins": [LAN, {"type": "tuning", "sysctl": {"net.ipv4.conf.IFNAME.forwarding": "1"}}]})
        (config,) = (await world.until(lambda: world.claim("web")))["spec"]["devices"]["config"]
    assert config["opaque"]["parameters"] == {"podIfName": "net1", "interfaceSysctlIPv4": {"arp_ignore": "1"}}


@pytest.mark.variation
async def test_running_pods_keep_their_devices_and_pool_whatever_happens_to_the_definition(world):
    world.define(LAN)
    world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
        world.allocate("first")
        world.define(LAN | {"master": "eth2"})
        await world.until(lambda: world.kept() == ["ConfigFragment"])
        assert world.parents() == ["eth1", "eth2"]
        world.allocate("second")

    world.api.delete(DEFINITIONS, "lan", "default")
    async with world.controller():
        await world.until(lambda: len(world.kept()) == 3 and not world.names(TEMPLATES))
        assert world.counts() == [0, 2, 1]
        world.api.delete("resourceclaims", "first", "a")
        await world.until(lambda: world.parents() == ["eth2"])

        world.define(LAN | {"master": "eth2"})
        await world.until(lambda: not world.kept() and world.names(TEMPLATES))

    async with world.controller(namespaces=()):
        await world.until(lambda: len(world.kept()) == 2 and not world.status())
        world.api.delete("resourceclaims", "second", "a")
        await world.until(lambda: world.counts() == [0, 0, 0] and not world.names(TEMPLATES))


@pytest.mark.variation
async def test_only_the_old_fragment_whose_device_a_claim_has_stays(world):
    world.define(LAN)
    world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
        world.offer("node")
        (device,) = world.api.get("resourceslices", "node")["spec"]["devices"]
        world.allocate("first", device=device["name"])

        for parent in ("eth2", "eth3"):
            world.define(LAN | {"master": parent})
            await world.until(lambda parent=parent: world.parents() == ["eth1", parent])


@pytest.mark.variation
async def test_a_fragment_with_only_a_node_tag_stays_for_the_claims_that_have_the_tag(world):
    def define(zone):
        keys = {"resourceName": "example.com/fast", "nodeSelector": f"zone={zone}"}
        world.define({"type": "sriov"}, **{f"k8s.v1.cni.cncf.io/{key}": value for key, value in keys.items()})

    def zones():
        selectors = (each["spec"].get("nodeSelector") for each in world.api.list("configfragments"))
        return sorted(selector["matchLabels"]["zone"] for selector in selectors if selector)

    define("a")
    template = world.pod("web", "default/lan")
    async with world.controller(resources=("example.com/fast",), count_vfs="never"):
        await world.until(lambda: world.names(TEMPLATES))
        world.offer("node")
        resource_slice = world.api.get("resourceslices", "node")
        (tag,) = resource_slice["spec"]["devices"]
        resource_slice["spec"]["devices"].append({"name": "vf", "attributes": {"resourceName": {"string": "fast"}}})
        world.api.update(resource_slice)

        claim = world.claim("web")
        requests = world.api.get(TEMPLATES, template, "a")["spec"]["spec"]["devices"]["requests"]
        results = [
            {"request": request["name"], "driver": DRIVER, "pool": "node", "device": device}
            for request, device in zip(requests, ("vf", tag["name"]), strict=True)
        ]
        world.api.update_status(claim | {"status": {"allocation": {"devices": {"results": results}}}})

        for zone in "bc":
            define(zone)
            await world.until(lambda zone=zone: zones() == ["a", zone] and world.kept() == ["ConfigFragment"])


async def test_generated_objects_are_repaired_and_those_of_others_left_alone(world):
    foreign = {"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": {"name": "multus.default.lan"}}
    world.api.create(foreign | {"spec": {}})
    world.define(LAN)
    template = world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: "DeviceClass multus.default.lan exists" in world.events("web"))
        assert (world.api.list("deviceclasses")[0]["spec"], world.names(TEMPLATES)) == ({}, [])
        world.api.delete("deviceclasses", "multus.default.lan")
        await world.until(lambda: world.names(TEMPLATES))

        (original,) = world.api.list("deviceclasses")
        world.api.update(original | {"metadata": original["metadata"] | {"labels": {}}, "spec": {}})
        (fragment,) = world.api.list("configfragments")
        world.api.update(fragment | {"metadata": fragment["metadata"] | {"annotations": {}}, "spec": {}})
        world.api.delete("addresspools", world.names("addresspools")[0])
        world.api.delete(TEMPLATES, template, "a")
        await world.until(lambda: world.api.list("deviceclasses")[0]["spec"] == original["spec"])
        await world.until(lambda: [each["spec"] for each in world.api.list("configfragments")] == [fragment["spec"]])
        await world.until(lambda: world.counts() == [1, 1, 1] and world.names(TEMPLATES))


async def test_a_network_whose_pool_is_refused_takes_no_new_pods(world):
    world.define(LAN)
    world.pod("web", "default/lan")
    async with world.controller():
        await world.until(lambda: world.names(TEMPLATES))
        condition = {"type": "Ready", "status": "False", "reason": "Overlap", "message": "it overlaps pool office"}
        pool = world.api.update_status(world.api.list("addresspools")[0] | {"status": {"conditions": [condition]}})
        await world.until(lambda: "overlaps pool office" in world.status() and not world.names(TEMPLATES))
        world.api.update_status(pool | {"status": {"conditions": [condition | {"status": "True"}]}})
        await world.until(lambda: world.status() == "Ready" and world.names(TEMPLATES))


@pytest.mark.variation
async def test_only_permitted_namespaces_define_and_use_networks(world):
    world.define(LAN, namespace="a")
    world.define(LAN, "other", "b")
    world.define(LAN, "unserved", "c")
    world.define({"type": "ovn-k8s-cni-overlay"}, "blue")
    pods = {"own": "lan", "overlay": "lan,default/blue", "broken": '[{"name": "lan"', "twice": "lan@x,lan@x"}
    templates = {name: world.pod(name, text) for name, text in pods.items()}
    world.pod("neighbour", "a/lan", "b")
    world.pod("copied", "a/lan", "c")
    expected = {
        "neighbour": "namespace b may not use network a/lan",
        "copied": "multus.namespaces does not list c",
        "overlay": "multus.leftToMultus lists blue",
        "broken": "k8s.v1.cni.cncf.io/networks is refused",
        "twice": "already has an interface",
        "other": 'multus.rules.b={"parents":["eth1"]}',
    }
    async with world.controller(rules={"a": NamespaceRule(parents=("eth*",))}):
        await world.until(lambda: all(text in world.events(name) for name, text in expected.items()))
        await world.until(lambda: world.names(TEMPLATES) and world.problems and world.status("blue"))
        assert world.names(TEMPLATES) == [templates["own"]]
        assert world.users() == (["a"], ["a"])
        assert (world.status("unserved", "c"), len(world.problems)) == ("", 1)

    async with world.controller(namespaces=("*",), rules={"a": NamespaceRule(parents=("eth1",), usable_by=("*",))}):
        await world.until(lambda: world.names(TEMPLATES, "b"))
        assert world.users() == (None, None)


async def test_a_template_follows_its_definition_and_pods_learn_what_had_no_effect(world):
    def config():
        return [
            each["spec"]["spec"]["devices"]["config"][0]["opaque"]["parameters"] for each in world.api.list(TEMPLATES)
        ]

    world.define(LAN | {"type": "ipvlan"})
    world.pod(
        "web", '[{"name": "l\\u0061n", "namespace": "default", "mac": "02:00:00:00:00:01"}]', limits={"a.b/vf": 1}
    )
    async with world.controller():
        await world.until(lambda: "NetworkKeysIgnored: networks[0].mac" in world.events("web"))
        await world.until(lambda: "ResourceLimitRemoved: its limit for a.b/vf" in world.events("web"))
        assert config() == [{"podIfName": "net1"}]
        world.define(LAN)
        await world.until(lambda: config() == [{"podIfName": "net1", "mac": "02:00:00:00:00:01"}])


async def test_a_parent_that_no_node_has_shows_until_one_offers_it(world):
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeReport", "metadata": {"name": "node-a"}}
    world.api.create(head | {"spec": {"driver": DRIVER, "nodeName": "node-a"}, "status": {"links": ["eth1"]}})
    world.define(LAN | {"master": "eht1"})
    world.pod("web", "default/lan")
    cause = "network default/lan needs link eht1, which no node has (did you mean eth1?)"
    async with world.controller():
        await world.until(lambda: cause in world.events("web") and world.status() and world.problems)
        assert (world.status(), cause in world.problems[0]) == (f"Ready; {cause}", True)
        world.offer("node-b")
        await world.until(lambda: world.status() == "Ready" and not world.problems)
        world.api.delete("resourceslices", "node-b")
        await world.until(lambda: cause in world.status())
        world.api.delete("nodereports", "node-a")
        await world.until(lambda: world.status() == "Ready")


async def test_a_ready_definition_warns_unless_its_resource_is_numa_aligned(world):
    async with world.controller(resources=("example.com/a", "example.com/b"), numa_aligned=("example.com/a",)):
        for name in "ab":
            world.define({"type": "sriov"}, name, **{"k8s.v1.cni.cncf.io/resourceName": f"example.com/{name}"})
        await world.until(lambda: world.status("a") and world.status("b"))
    assert world.status("a") == "Ready"
    assert world.status("b").startswith("Ready; the kubelet's Topology Manager")
    assert "NumaNotAligned" in world.events("b")
