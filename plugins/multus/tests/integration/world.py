"""The controller on the embedded API server. The tests play the parts of the scheduler and the nodes."""

import asyncio
import contextlib
import json
import threading
from pathlib import Path

from dragoman.aio.clock import SystemClock
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import Context, RunController
from dragoman_multus._controller import loop
from dragoman_multus._controller.settings import MultusSettings
from dragoman_multus._pod.admission import admit
from dragoman_testkit.sandbox.pods._claims import ClaimMissing, PodClaims
from dragoman_testkit.waiting import eventually

DRIVER, DEFINITIONS, TEMPLATES = "net.dragoman.dev", "network-attachment-definitions", "resourceclaimtemplates"
LAN = {"type": "macvlan", "master": "eth1", "ipam": {"type": "whereabouts", "range": "192.0.2.0/24"}}
GENERATED = ("deviceclasses", "configfragments", "addresspools")


class World:
    def __init__(self, api, client):
        self.api, self.problems, self._client = api, [], client

    @contextlib.asynccontextmanager
    async def controller(self, namespaces=("a", "b"), **more):
        settings = MultusSettings(namespaces=namespaces, **{"grace_seconds": 0.1} | more)
        request = RunController(cluster=self.cluster(), stopped=threading.Event())
        context = Context(node_name="", driver_name=DRIVER, state_dir=Path(), cdi_dir=Path(), report_problems=self._set)
        running = asyncio.create_task(asyncio.to_thread(loop.run, request, context, settings))
        try:
            yield
        finally:
            request.stopped.set()
            await running

    def cluster(self):
        return KubeCluster(self._client, SystemClock(), asyncio.get_running_loop(), manager="tests")

    def _set(self, problems):
        self.problems = [each.message for each in problems]

    async def until(self, condition):
        return await eventually(condition)  # polls, because problems are no change in the API server

    def define(self, config, name="lan", namespace="default", **annotations):
        metadata = {"name": name, "namespace": namespace, "annotations": annotations}
        body = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": metadata}
        exists = name in self.names(DEFINITIONS, namespace)
        (self.api.update if exists else self.api.create)(body | {"spec": {"config": json.dumps(config)}})

    def pod(self, name, networks, namespace="a", limits=None, labels=None, **more):
        metadata = {"name": name, "namespace": namespace, "annotations": {"k8s.v1.cni.cncf.io/networks": networks}}
        metadata["labels"] = labels or {}
        spec = {"containers": [{"name": "app", "resources": {"limits": limits}}], **more}
        pod = admit({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, list(limits or ()))
        return self.api.create(pod)["spec"]["resourceClaims"][0]["resourceClaimTemplateName"]

    def allocate(self, name, node="node", device="link"):
        spec = {"devices": {"requests": [{"name": "net1", "exactly": {"deviceClassName": "multus.default.lan"}}]}}
        head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": {"name": name}}
        results = [{"request": "net1", "driver": DRIVER, "pool": node, "device": device}]
        claim = self.api.create(head | {"spec": spec}, "a")
        self.api.update_status(claim | {"status": {"allocation": {"devices": {"results": results}}}})

    def offer(self, node):
        """Publish the devices of all fragments, as a node's agent does."""
        managers = (each["spec"]["spec"]["deviceManagerConfigs"] for each in self.api.list("configfragments"))
        entries = {items[0]["name"] for each in managers for section in each.values() for items in section.values()}
        devices = [{"name": each, "attributes": {"entry": {"string": each}}} for each in entries]
        pool = {"name": node, "generation": 1, "resourceSliceCount": 1}
        spec = {"driver": DRIVER, "nodeName": node, "pool": pool, "devices": devices}
        head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceSlice", "metadata": {"name": node}}
        (self.api.update if node in self.names("resourceslices") else self.api.create)(head | {"spec": spec})

    def claim(self, pod):
        """Return the pod's claim. As Kubernetes does, create it from the template if it does not exist."""
        with contextlib.suppress(ClaimMissing):
            return PodClaims(self.api).resolve(self.api.get("pods", pod, "a"))[0][1]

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
