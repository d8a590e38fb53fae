"""The controller on the embedded API server. The tests play the scheduler's part."""

import asyncio
import contextlib
import itertools
import json
import threading
from pathlib import Path

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.builtin._shared.kube_cluster import KubeCluster
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman_hookspecs import Context, RunController
from dragoman_multus._admission import admit
from dragoman_multus._controller import loop
from dragoman_multus._controller.settings import MultusSettings, NamespaceRule
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS

DRIVER, DEFINITIONS, TEMPLATES = "net.dragoman.dev", "network-attachment-definitions", "resourceclaimtemplates"
LAN = {"type": "macvlan", "master": "eth1", "ipam": {"type": "whereabouts", "range": "192.0.2.0/24"}}
GENERATED = ("deviceclasses", "configfragments", "addresspools")


class World:
    def __init__(self, api, client):
        self.api, self.problems, self._client = api, [], client

    @contextlib.asynccontextmanager
    async def controller(self, namespaces=("a", "b"), **more):
        settings = MultusSettings(namespaces=namespaces, **{"grace_seconds": 0.1} | more)
        cluster = KubeCluster(self._client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        context = Context(node_name="", driver_name=DRIVER, state_dir=Path(), cdi_dir=Path(), report_problems=self._set)
        running = asyncio.create_task(asyncio.to_thread(loop.run, request, context, settings))
        try:
            yield
        finally:
            request.stopped.set()
            await running

    def _set(self, problems):
        self.problems = [each.message for each in problems]

    async def until(self, condition):
        async with asyncio.timeout(60):
            while not (found := condition()):  # noqa: ASYNC110  # problems are no change in the API server
                await asyncio.sleep(0.02)
        return found

    def define(self, config, name="lan", namespace="default", **annotations):
        metadata = {"name": name, "namespace": namespace, "annotations": annotations}
        body = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": metadata}
        exists = name in self.names(DEFINITIONS, namespace)
        (self.api.update if exists else self.api.create)(body | {"spec": {"config": json.dumps(config)}})

    def pod(self, name, networks, namespace="a", limits=None):
        metadata = {"name": name, "namespace": namespace, "annotations": {"k8s.v1.cni.cncf.io/networks": networks}}
        spec = {"containers": [{"name": "app", "resources": {"limits": limits}}]}
        pod = admit({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, list(limits or ()))
        return self.api.create(pod)["spec"]["resourceClaims"][0]["resourceClaimTemplateName"]

    def allocate(self, name):
        spec = {"devices": {"requests": [{"name": "net1", "exactly": {"deviceClassName": "multus.default.lan"}}]}}
        head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": name}}
        results = [{"request": "net1", "driver": DRIVER, "pool": "node", "device": "link"}]
        claim = self.api.create(head | {"spec": spec}, "a")
        self.api.update_status(claim | {"status": {"allocation": {"devices": {"results": results}}}})

    def names(self, plural, namespace=""):
        return [each["metadata"]["name"] for each in self.api.list(plural, namespace)]

    def counts(self):
        return [len(self.api.list(plural)) for plural in GENERATED]

    def parents(self):
        managers = (each["spec"]["spec"]["deviceManagerConfigs"] for each in self.api.list("configfragments"))
        return sorted(each["macvlan"]["ifaces"][0]["parentIfName"] for each in managers)

    def kept(self):
        found = (each for plural in GENERATED for each in self.api.list(plural))
        return [each["kind"] for each in found if "kept-for-claims" in str(each["metadata"])]

    def status(self, name="lan", namespace="default"):
        annotations = self.api.get(DEFINITIONS, name, namespace)["metadata"]["annotations"]
        return annotations.get("multus.dragoman.dev/status", "")

    def events(self, name):
        found = self.api.list("events", field_selector=f"involvedObject.name={name}")
        return "\n".join(f"{each['reason']}: {each['message']}" for each in found)

    def users(self):
        (device_class,), (pool,) = self.api.list("deviceclasses"), self.api.list("addresspools")
        return device_class["spec"]["config"][0]["opaque"]["parameters"].get("namespaces"), pool["spec"].get(
            "namespaces"
        )


@pytest.fixture
async def world():
    seconds = itertools.count(1_800_000_000)
    async with (
        ApiServer(extra=EXTRA_KINDS, now=lambda: next(seconds)) as api,
        KubeClient(Access(server=api.url), timeout=60) as client,
    ):
        yield World(api, client)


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
        "other": 'multus.rules.b.parents: ["eth1"]',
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
