"""The controller on the embedded API server. The tests play the parts of the scheduler and the nodes."""

import asyncio
import contextlib
import threading
from functools import partial
from pathlib import Path

import dragoman_macvlan
from dragoman.aio.clock import SystemClock
from dragoman.controller import checks
from dragoman.kube.cluster import KubeCluster
from dragoman.settings.installed import Installed
from dragoman_hookspecs import Context, RunController
from dragoman_kit import generated
from dragoman_network._controller import _reconciler
from dragoman_testkit.waiting import eventually

DRIVER = "net.dragoman.dev"
LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
GENERATED = ("addresspools", "configfragments", "deviceclasses")


class World:
    def __init__(self, api, client):
        self.api, self.problems, self._client = api, [], client

    @contextlib.asynccontextmanager
    async def controller(self, grace_seconds=0.1, cluster_type=KubeCluster, manager=dragoman_macvlan.plugin):
        installed = Installed(descriptors=[manager])
        request = RunController(
            cluster=cluster_type(self._client, SystemClock(), asyncio.get_running_loop(), manager="tests"),
            stopped=threading.Event(),
            metrics=partial(setattr, self, "metrics"),
            check_settings=partial(checks.check_settings, installed),
            check_class=partial(checks.check_class, installed),
            managers=installed.managers,
        )
        context = Context(node_name="", driver_name=DRIVER, state_dir=Path(), cdi_dir=Path(), report_problems=self._set)
        running = asyncio.create_task(asyncio.to_thread(_reconciler.run, request, context, grace_seconds))
        try:
            yield
        finally:
            request.stopped.set()
            await running

    def _set(self, problems):
        self.problems = [each.message for each in problems]

    async def until(self, condition):
        await eventually(condition)  # polls, because problems are no change in the API server

    def define(self, spec, name="lan"):
        body = {"apiVersion": generated.API_VERSION, "kind": "Network", "metadata": {"name": name}, "spec": spec}
        (self.api.update if self.find("networks", name) else self.api.create)(body)

    async def settle(self, spec, name="lan"):
        """Write a Network, and return its condition once the controller has decided on that version."""
        self.define(spec, name)
        return await self.verdict(name)

    async def verdict(self, name="lan"):
        def is_decided():
            ready, generation = self.ready(name), self.api.get("networks", name)["metadata"]["generation"]
            return ready.get("observedGeneration") == generation and ready["reason"] != "Progressing"

        await self.until(is_decided)
        return self.ready(name)

    def allocate(self, node, entry=None):
        """Allocate a claim of ``lan``. With the ``entry`` of its device, it is prepared too."""
        self.api.create(
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": node, "labels": {"kubernetes.io/hostname": node}}}
        )
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}}
        head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceClaim", "metadata": {"name": "web"}}
        device = {"driver": DRIVER, "pool": node, "device": "link"}
        status = {"allocation": {"devices": {"results": [{"request": "net"} | device]}}}
        if entry:
            status["devices"] = [device | {"data": {"advertised": {"attributes": {"entry": {"string": entry}}}}}]
        self.api.update_status(self.api.create(head | {"spec": spec}, "a") | {"status": status})

    def find(self, plural, name="lan"):
        return next((body for body in self.api.list(plural) if body["metadata"]["name"] == name), None)

    def counts(self):
        return [len(self.api.list(plural)) for plural in GENERATED]

    def ready(self, name="lan"):
        return ((self.api.get("networks", name).get("status") or {}).get("conditions") or [{}])[0]

    def parameters(self, name="lan"):
        return self.find("deviceclasses", name)["spec"]["config"][0]["opaque"]["parameters"]

    def subnets(self, name="lan"):
        return [each["cidr"] for each in self.find("addresspools", name)["spec"]["ranges"]]

    def entries(self):
        """Return the first entry of each fragment, in the order in which nodes rank them."""
        fragments = self.api.list("configfragments")
        ranked = sorted(fragments, key=lambda body: generated.annotation(body, generated.PRECEDENCE_ANNOTATION))
        return [items[0] for body in ranked for items in generated.fragment_entries(body).values()]

    def parents(self):
        return [entry["parentIfName"] for entry in self.entries()]

    def remove_label(self, plural, name="lan"):
        body = self.find(plural, name)
        self.api.update(body | {"metadata": body["metadata"] | {"labels": {}}})
