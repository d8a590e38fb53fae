"""The controllers beside a program that keeps undoing what they write, on the embedded API server."""

import asyncio
import contextlib
import itertools
import json
from collections import Counter

import pytest

import dragoman_addresses
import dragoman_cluster_config
import dragoman_endpoints
import dragoman_multus
from dragoman.controller.host import ControllerHost
from dragoman.kube.client.access import Access
from dragoman.plugins import contexts
from dragoman.plugins.loading import load_descriptors
from dragoman.plugins.sections import Sections
from dragoman_hookspecs import Context, Controller
from dragoman_multus._pod.admission import admit
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from plugins.endpoints.tests.objects import DRIVER, claim, pod, service

KINDS = {
    each.plural: each
    for each in (
        *EXTRA_KINDS,
        Resource(group="", plural="services", kind="Service"),
        Resource(group="discovery.k8s.io", plural="endpointslices", kind="EndpointSlice"),
    )
}
LAN = {"type": "macvlan", "master": "eth1", "ipam": {"type": "whereabouts", "range": "192.0.2.0/24"}}
WITH_SPEC = ("deviceclasses", "configfragments", "addresspools", "nodeconfigs")
TEMPLATES, SLICES = "resourceclaimtemplates", "endpointslices"
STAMPS = itertools.count()


def descriptors():
    for package in (dragoman_addresses, dragoman_cluster_config, dragoman_endpoints, dragoman_multus):
        found = package.plugin if isinstance(package.plugin, tuple) else [package.plugin]
        yield from ((each.settings_key.lower(), each) for each in found if isinstance(each, Controller))


@contextlib.asynccontextmanager
async def controllers(folder):
    """Yield an API server on which the controllers have written one object of each kind."""
    context = contexts(Context(node_name="", driver_name=DRIVER, state_dir=folder, cdi_dir=folder))
    # No node offers devices here, so each new class would wait out the whole grace period.
    multus = {"namespaces": ["shop"], "graceSeconds": 0.2}
    plugins = load_descriptors(descriptors(), Sections(others={"multus": multus}), context=context)
    async with ApiServer(extra=tuple(KINDS.values())) as api:
        populate(api)
        stopped = asyncio.Event()
        running = asyncio.create_task(ControllerHost(plugins, Access(server=api.url), listen=None).run(stopped))
        try:
            await api.until(lambda: all(map(api.list, (*WITH_SPEC, TEMPLATES, SLICES))))
            yield api
        finally:
            stopped.set()
            await running


def populate(api):
    api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}})
    head = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": "all"}}
    api.create(head | {"spec": {"spec": {"pools": []}}})
    head = {"apiVersion": "k8s.cni.cncf.io/v1", "kind": "NetworkAttachmentDefinition", "metadata": {"name": "lan"}}
    api.create(head | {"spec": {"config": json.dumps(LAN)}}, "default")
    metadata = {"name": "web", "namespace": "shop", "annotations": {"k8s.v1.cni.cncf.io/networks": "default/lan"}}
    api.create(admit({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": []}}, ()))
    api.create(service())
    body = pod("db-0")
    body = claim(api.update_status(api.create(body) | {"status": body["status"]}), "198.51.100.1/24")
    api.update_status(api.create(body) | {"status": body["status"]})


def prune(api, plural, body):
    api.delete(plural, body["metadata"]["name"], body["metadata"].get("namespace", ""))
    return True


def rewrite(api, plural, body):
    """Also leaves a new annotation each time, as some webhooks do."""
    metadata = body["metadata"]
    annotations = metadata.get("annotations") or {}
    if plural == TEMPLATES:
        changed = body | {"metadata": metadata | {"annotations": dict.fromkeys(annotations, "x")}}
    elif plural == SLICES:
        changed = body | {"endpoints": [{"addresses": ["203.0.113.1"]}]}
    else:
        changed = body | {"spec": body["spec"] | {"extendedResourceName": "example.com/x"}}
    if changed == body:
        return False
    stamp = {"example.com/changed": "x" if plural == TEMPLATES else str(next(STAMPS))}
    changed["metadata"] = changed["metadata"] | {"annotations": changed["metadata"].get("annotations", {}) | stamp}
    return api.update(changed)


def remove_labels(api, _plural, body):
    return body["metadata"].pop("labels", None) and api.update(body)


def remove_status(api, _plural, body):
    return body.get("status") and api.update_status(body | {"status": {}})


async def fight(api, undo, plural, undone):
    """Undo each write to the objects of a kind until cancelled, and count that."""
    while True:
        for body in api.list(plural):
            undone[plural] += bool(undo(api, plural, body))
        await api.changed(api.version)


def delayed(api):
    """Return the kinds of the objects that have the event."""
    events = (each for each in api.list("events") if each["reason"] == "RepairDelayed")
    return {each["involvedObject"]["kind"] for each in events if each["involvedObject"]["name"] in each["message"]}


# No template is written while its class is missing. A fight over both would wait out the class's growing pauses.
@pytest.mark.variation
@pytest.mark.parametrize(
    ("undo", "plurals"),
    [
        (prune, ["deviceclasses", SLICES]),
        (prune, [TEMPLATES]),
        (rewrite, ["configfragments", TEMPLATES, "nodeconfigs", SLICES]),
        (remove_labels, ["deviceclasses", SLICES]),
        (remove_labels, [TEMPLATES]),
        (remove_status, ["addresspools", "clusterconfigs"]),
    ],
)
async def test_a_controller_repairs_a_few_times_and_then_gives_way(tmp_path, undo, plurals):
    async with controllers(tmp_path) as api:
        undone = Counter()
        kinds = {api.list(plural)[0]["kind"] for plural in plurals}
        fights = [asyncio.create_task(fight(api, undo, plural, undone)) for plural in plurals]
        await api.until(lambda: delayed(api) >= kinds or max(undone.values(), default=0) > 10)
        for each in fights:
            each.cancel()
        assert {plural: count for plural, count in undone.items() if not 3 <= count <= 10} == {}


async def test_changes_that_go_back_and_forth_are_not_delayed(tmp_path):
    async with controllers(tmp_path) as api:
        for ready in [False, True] * 5:
            body = api.get("pods", "db-0", "shop")
            api.update_status(body | {"status": pod("db-0", ready)["status"]})
            await api.until(lambda ready=ready: api.list(SLICES)[0]["endpoints"][0]["conditions"]["ready"] is ready)
        definition = api.get("network-attachment-definitions", "lan", "default")
        for master in ["eth2", "eth1"] * 3:
            before = api.list("deviceclasses")[0]["spec"]
            config = json.dumps(LAN | {"master": master})
            api.update(definition | {"metadata": {"name": "lan", "namespace": "default"}, "spec": {"config": config}})
            await api.until(lambda before=before: api.list("deviceclasses")[0]["spec"] != before)
        assert delayed(api) == set()
