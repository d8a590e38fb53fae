"""Today's controller and pool provider go on with a cluster that holds all objects of a release."""

import asyncio
import json
import sys
from contextlib import AsyncExitStack
from dataclasses import replace

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_addresses import pool_provider
from dragoman_addresses.pool.blocks import holder_label
from dragoman_hookspecs import AddressLease, AssignAddresses, Context, RecoverAddresses
from dragoman_multus._admission import admit
from dragoman_testkit.contract.addresses import RunningProvider
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.recorders import KINDS
from tests.compat.stored import SINCE_0_1_1, records
from tests.e2e import objects

pytestmark = pytest.mark.parametrize("stored", SINCE_0_1_1, ids=str)


@pytest.fixture
async def api(stored):
    """The server assigns new UIDs, so the references to them are rewritten, also those in the labels of blocks."""
    async with ApiServer(extra=KINDS) as server:
        uids = {}
        for body in stored.objects:
            text = json.dumps(body)
            for old, new in uids.items():
                text = text.replace(old, new)
            copy = json.loads(text)
            del copy["metadata"]["resourceVersion"]
            created = server.create(copy)
            if created.get("status") != copy.get("status", created.get("status")):
                server.update_status(created | {"status": copy["status"]})
            old, new = body["metadata"]["uid"], created["metadata"]["uid"]
            uids |= {old: new, holder_label("", old): holder_label("", new)}
        yield server


@pytest.fixture
async def start_controller(api, tmp_path):
    multus = {"namespaces": ["default"], "graceSeconds": 0.1}
    settings = {"kubernetes": {"server": api.url}, "pluginConfigs": {"multus": multus}}
    (tmp_path / "settings.yaml").write_text(json.dumps(settings))
    command = ["-m", "dragoman", "--config", tmp_path / "settings.yaml", "controller", "--listen=off"]
    async with AsyncExitStack() as stack:

        async def start():
            process = await asyncio.create_subprocess_exec(sys.executable, *command)
            stack.push_async_callback(process.wait)
            stack.callback(process.kill)

        yield start


def uids(api, *plurals):
    return {each["metadata"]["uid"] for plural in plurals for each in api.list(plural)}


def generated(api):
    """Return what exists for the definition, by kind."""
    found = (each for plural in ("deviceclasses", "configfragments", "addresspools") for each in api.list(plural))
    return [each for each in found if "multus.dragoman.dev/definition" in each["metadata"].get("annotations", {})]


def template_for(api, name, networks):
    pod = objects.pod(name)
    pod["metadata"]["annotations"] = {"k8s.v1.cni.cncf.io/networks": networks}
    return api.create(admit(pod, ()))["spec"]["resourceClaims"][0]["resourceClaimTemplateName"]


async def test_the_controller_keeps_what_running_pods_need_and_deletes_it_after_them(api, stored, start_controller):
    def templates():
        return {each["metadata"]["name"] for each in api.list("resourceclaimtemplates")}

    addresses, fragments = ("addresspools", "addressblocks", "addressreservations"), uids(api, "configfragments")
    before = uids(api, *addresses)
    assert template_for(api, "same", "lan") == stored.one("ResourceClaimTemplate", "multus-")["metadata"]["name"]
    other = template_for(api, "other", "lan@san0")

    await start_controller()
    await api.until(lambda: other in templates(), 120)
    api.delete("network-attachment-definitions", "lan", "default")
    await api.until(lambda: all("kept-for-claims" in str(each["metadata"]) for each in generated(api)), 60)

    assert (uids(api, *addresses), fragments <= uids(api, "configfragments")) == (before, True)
    api.delete("resourceclaims", stored.one("ResourceClaim", "multus-")["metadata"]["name"], "default")
    await api.until(lambda: not generated(api) and not any(name.startswith("multus-") for name in templates()), 60)
    await api.until(lambda: not any(each["endpoints"] for each in api.list("endpointslices")), 60)


async def test_a_stable_address_is_released_and_moves_to_another_node_with_its_mac(api, stored, tmp_path):
    record, reservation = records(stored.node)["stable"], stored.one("AddressReservation")
    lease = replace(AddressLease.of(record.allocation), assigned=record.addresses)
    claim = api.get("resourceclaims", "stable", "default")
    requested = replace(record.allocation.parameters, addresses=(), mac="")  # the record has the assigned ones
    allocation = replace(record.allocation, claim_uid=claim["metadata"]["uid"], parameters=requested)
    api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "other"}})
    async with KubeClient(Access(server=api.url), timeout=60) as client, AsyncExitStack() as stack:
        cluster = KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests")

        async def start(node, *leases):
            context = Context(node_name=node, driver_name="net.dragoman.dev", state_dir=tmp_path, cdi_dir=tmp_path)
            provider = RunningProvider(pool_provider, context, pool_provider.settings(), "stable")
            stack.push_async_callback(asyncio.to_thread, provider.call, "stop")
            await asyncio.to_thread(
                provider.call, "recover_addresses", RecoverAddresses(leases=leases, cluster=cluster)
            )
            return provider

        first = await start("sandbox", lease)
        await asyncio.to_thread(first.release, lease)
        await api.until(lambda: "nodeName" not in api.list("addressreservations")[0]["spec"], 60)
        second = await start("other")
        request = AssignAddresses(lease=AddressLease.of(allocation), allocation=allocation, pod_name="stable")
        assigned = (await asyncio.to_thread(second.assign, request)).assigned

    assert (assigned.addresses, assigned.mac) == (record.attached.ips, reservation["spec"]["mac"])
