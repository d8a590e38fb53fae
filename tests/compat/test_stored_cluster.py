"""Today's controller and pool provider go on with a cluster that holds all objects of a release."""

import asyncio
import json
from contextlib import AsyncExitStack
from dataclasses import replace

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_addresses import pool_provider
from dragoman_hookspecs import AddressLease, AssignAddresses, Context, RecoverAddresses
from dragoman_multus._pod.admission import admit
from dragoman_testkit import objects
from dragoman_testkit.contract.addresses import RunningProvider
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.recorders import KINDS
from tests.compat.recorders.guests import launcher_pod
from tests.compat.stored import (
    GUESTS,
    NETWORK_OBJECTS,
    POLICIES,
    SINCE_0_1_1,
    SINCE_0_1_2,
    oldest_and_last,
    records,
    restore,
)
from tests.support import forks

pytestmark = pytest.mark.variation


@pytest.fixture
async def api(stored):
    async with ApiServer(extra=KINDS) as server:
        restore(server, *stored.objects)
        yield server


@pytest.fixture
async def start_controller(api, tmp_path):
    multus = {"namespaces": ["default"], "graceSeconds": 0.1}
    settings = {"kubernetes": {"server": api.url}, "pluginConfigs": {"multus": multus}}
    (tmp_path / "settings.yaml").write_text(json.dumps(settings))
    command = ["--config", tmp_path / "settings.yaml", "controller", "--listen=off"]
    async with AsyncExitStack() as stack:

        async def start():
            process = await forks.spawn(command, tmp_path / "log", tmp_path / "log", {})
            stack.push_async_callback(process.wait)
            stack.callback(process.kill)

        yield start


@pytest.fixture
async def start_provider(api, tmp_path):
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

        yield start


def lease_of(record):
    return replace(AddressLease.of(record.allocation), assigned=record.addresses)


def request_like(record, **pod):
    requested = replace(record.allocation.parameters, addresses=(), mac="")  # the record has the assigned ones
    allocation = replace(record.allocation, parameters=requested)
    return AssignAddresses(lease=AddressLease.of(allocation), allocation=allocation, **pod)


def current(api, body):
    return api.get(f"{body['kind'].lower()}s", body["metadata"]["name"], body["metadata"].get("namespace", ""))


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


@oldest_and_last(SINCE_0_1_1)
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


@oldest_and_last(SINCE_0_1_1)
async def test_a_stable_address_is_released_and_moves_to_another_node_with_its_mac(api, stored, start_provider):
    record, reservation = records(stored.node)["stable"], stored.one("AddressReservation", "default.stable")

    first = await start_provider("sandbox", lease_of(record))
    await asyncio.to_thread(first.release, lease_of(record))
    await api.until(lambda: "nodeName" not in current(api, reservation)["spec"], 60)
    second = await start_provider("other")
    assigned = (await asyncio.to_thread(second.assign, request_like(record, pod_name="stable"))).assigned

    assert (assigned.addresses, assigned.mac) == (record.attached.ips, reservation["spec"]["mac"])


@oldest_and_last(NETWORK_OBJECTS)
@pytest.mark.parametrize("replica", ["db-0", "db-1"])
@pytest.mark.parametrize("request_name", ["container-0-request-0", "container-1-request-0", "container-2-request-1"])
async def test_a_replica_keeps_its_address_and_mac_whatever_its_request_is_called(
    api, stored, start_provider, replica, request_name
):
    """db-1 also has an unheld reservation, which was created for container-0-request-0."""
    record, before = records(stored.node)[replica], uids(api, "addressreservations")
    first = await start_provider("sandbox", lease_of(record))
    await asyncio.to_thread(first.release, lease_of(record))

    claim = stored.one("ResourceClaim", replica)
    claim = json.loads(json.dumps(claim).replace(record.allocation.request, request_name))
    api.delete("resourceclaims", claim["metadata"]["name"], "default")
    restore(api, claim)
    edited = replace(record, allocation=replace(record.allocation, request=request_name))
    second = await start_provider("other")
    lease = await asyncio.to_thread(second.assign, request_like(edited, pod_name=replica, pod_uid="next"))

    assert (lease.assigned.addresses, lease.assigned.mac) == (record.attached.ips, record.attached.mac)
    assert lease.assigned.state == record.addresses.state
    assert uids(api, "addressreservations") == before


@oldest_and_last(SINCE_0_1_2)
async def test_a_migration_ends_and_the_next_gets_the_addresses_of_the_ipam_claim(
    api, stored, start_controller, start_provider
):
    source, target = (records(stored.node)[name] for name in ("source", "target"))
    reservation, claim = stored.one("AddressReservation", "default.web.lan"), stored.one("IPAMClaim")
    await start_controller()

    first = await start_provider("sandbox", lease_of(source), lease_of(target))
    await asyncio.to_thread(first.release, lease_of(source))
    await api.until(lambda: current(api, claim)["status"] == claim["status"] | {"ownerPod": {"name": "target"}}, 120)

    pod = objects.pod("next")
    pod["metadata"]["ownerReferences"] = stored.one("Pod", "target")["metadata"]["ownerReferences"]
    request = request_like(source, pod_name="next", pod_uid=api.create(pod)["metadata"]["uid"])
    second = await start_provider("other")
    lease = await asyncio.to_thread(second.assign, request)
    assert (lease.assigned.addresses, lease.assigned.shared) == (target.attached.ips, True)

    await asyncio.to_thread(first.release, lease_of(target))
    await asyncio.to_thread(second.release, lease)
    api.delete("ipamclaims", "web.lan", "default")
    await api.until(lambda: reservation["metadata"]["uid"] not in uids(api, "addressreservations"), 60)


@oldest_and_last(GUESTS)
async def test_a_guest_without_an_ipam_claim_migrates_again_and_its_addresses_return_with_its_last_pod(
    api, stored, start_controller, start_provider
):
    source, target = (records(stored.node)[name] for name in ("source", "target"))
    reservation = stored.one("AddressReservation")
    await start_controller()

    first = await start_provider("sandbox", lease_of(source), lease_of(target))
    await asyncio.to_thread(first.release, lease_of(source))
    await api.until(lambda: "source" not in str(current(api, reservation)["spec"]), 120)

    pod = api.create(launcher_pod("next", is_target=True))
    second = await start_provider("other")
    lease = await asyncio.to_thread(
        second.assign, request_like(source, pod_name="next", pod_uid=pod["metadata"]["uid"])
    )
    assert (lease.assigned.addresses, lease.assigned.shared) == (target.attached.ips, True)

    await asyncio.to_thread(first.release, lease_of(target))
    await asyncio.to_thread(second.release, lease)
    await api.until(lambda: not api.list("addressreservations"), 60)


@oldest_and_last(SINCE_0_1_2)
async def test_an_address_stays_reserved_in_whereabouts_until_it_is_released(api, stored, start_provider):
    [lease] = (lease_of(each) for name, each in records(stored.node).items() if "multus" in name and each.addresses)
    kind, reserved = "overlappingrangeipreservations", stored.one("OverlappingRangeIPReservation")
    api.update(current(api, stored.one("IPPool")) | {"spec": stored.one("IPPool")["spec"] | {"allocations": {}}})

    provider = await start_provider("sandbox", lease)
    await api.until(lambda: api.list("ippools")[0]["spec"] == stored.one("IPPool")["spec"], 60)  # after a whole pass
    assert uids(api, kind) == {reserved["metadata"]["uid"]}

    await asyncio.to_thread(provider.release, lease)
    await api.until(lambda: not api.list(kind) and not api.list("ippools")[0]["spec"]["allocations"], 60)


@oldest_and_last(POLICIES)
async def test_the_controller_updates_the_peer_sets_that_released_agents_watch(api, stored, start_controller):
    def members():
        return {each["metadata"]["uid"]: set(each["spec"].get("members", ())) for each in api.list("peersets")}

    recorded = members()
    assert all(recorded.values())
    api.delete("resourceclaims", stored.one("ResourceClaim", "web-")["metadata"]["name"], "default")
    api.delete("pods", "web", "default")

    await start_controller()

    await api.until(lambda: all(members().get(uid) == set() for uid in recorded), 120)
    for each in stored.all("MultiNetworkPolicy"):
        api.delete("multi-networkpolicies", each["metadata"]["name"], "default")
    await api.until(lambda: not members(), 60)
