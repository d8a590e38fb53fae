"""ClusterConfigs, their controller, and fragments."""

import asyncio
import contextlib

from dragoman.controller.host import ControllerHost
from dragoman.kube.client.access import Access
from dragoman.plugins import contexts
from dragoman.plugins.loading import load_descriptors
from dragoman_cluster_config import plugin
from dragoman_hookspecs import Context
from dragoman_testkit import objects
from tests.e2e.harness import UPLINK

ATTRIBUTES = f'device.attributes["{objects.DRIVER}"]'


@contextlib.asynccontextmanager
async def controller(api, folder):
    context = contexts(Context(node_name="", driver_name="d", state_dir=folder, cdi_dir=folder))
    host = ControllerHost(load_descriptors([("x", plugin)], context=context), Access(server=api.url), listen=None)
    stopped = asyncio.Event()
    running = asyncio.create_task(host.run(stopped))
    try:
        yield
    finally:
        stopped.set()
        await running


def populate(api):
    for name in "abc":
        api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}})
    kind = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig"}
    api.create({**kind, "metadata": {"name": "all"}, "spec": {"spec": {"pools": []}}})


def fragment(name, selector=None, parent=UPLINK, **more):
    entry = {"name": name, "parentIfName": parent, "shared": True, "count": 4, **more}
    spec = {"nodeSelector": selector or {}, "spec": {"deviceManagerConfigs": {"macvlan": {"ifaces": [entry]}}}}
    return {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ConfigFragment", "metadata": {"name": name}, "spec": spec}
