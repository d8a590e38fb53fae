"""Claims in all shapes that the API allows, from the API server into the pod and back."""

import asyncio
import json
import sys
import uuid
from collections.abc import Sequence
from typing import Any

import pytest

from dragoman.kubelet._proto import dra_v1_pb2 as dra
from dragoman.kubelet.rpc import call
from dragoman.model.claims.claim import ClaimRef
from dragoman_hookspecs import JsonObject
from dragoman_testkit import objects
from dragoman_testkit.objects import DRIVER, config, request
from dragoman_testkit.sandbox.kubelet import ContainerSpec, PodSpec
from dragoman_testkit.sandbox.kubelet.connection import dra_channel
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import Harness, MakeHarness

OTHER = "other.example.com"


def allocated(
    harness: Harness, name: str, results: Sequence[JsonObject], reserved: Sequence[JsonObject], **devices: Any
) -> ClaimRef:
    """Make a claim as a scheduler leaves it, for what the sandbox's own scheduler does not do."""
    requests = [request(result["request"]) for result in results]
    made = harness.api.create(objects.claim(name, objects.devices(requests)))
    allocation = {"devices": {"results": list(results), **devices}}
    harness.api.update_status({**made, "status": {"allocation": allocation, "reservedFor": list(reserved)}})
    return ClaimRef(uid=made["metadata"]["uid"], namespace="default", name=name)


def result(device: str, **more: Any) -> JsonObject:
    return {"request": "net", "driver": DRIVER, "pool": "sandbox", "device": device, **more}


def pods(*uids: str) -> list[JsonObject]:
    return [{"resource": "pods", "name": f"pod-{uid[:4]}", "uid": uid} for uid in uids]


async def ask(harness: Harness, method: str, *claims: ClaimRef) -> Any:
    """Call the driver as a kubelet does, past the checks of the fake."""
    channel = dra_channel(harness.node.kubelet.root / "plugins" / DRIVER / "dra.sock")
    try:
        messages = [dra.Claim(uid=claim.uid, namespace=claim.namespace, name=claim.name) for claim in claims]
        kind = getattr(dra, f"Node{method}ResourcesRequest")
        answer = await call(channel, dra.DESCRIPTOR, f"DRAPlugin.Node{method}Resources")(
            kind(claims=messages), timeout=60
        )
        return answer.claims
    finally:
        await channel.close(None)


async def test_a_claim_without_template_serves_one_pod_after_the_other(harness: Harness) -> None:
    harness.apply(objects.claim("nic", objects.devices([request()], [config({"podIfName": "net1"})])))
    for name in ("first", "second"):
        harness.apply(objects.pod(name, claims={"nic": "nic"}))
        await harness.running(name)
        assert "net1" in harness.pod_links(name)
        harness.delete_pod(name)
        await harness.ended(name)


async def test_the_first_alternative_that_is_there_is_taken_with_its_own_parameters(harness: Harness) -> None:
    harness.apply(objects.device_class("none", objects.manager_is("nobody")))
    alternatives = [
        {"name": "best", "deviceClassName": "none"},
        {"name": "good", "deviceClassName": "uplink"},
        {"name": "poor", "deviceClassName": "dummy"},
    ]
    names = [config({"podIfName": name}, f"net/{name}") for name in ("good", "poor")]
    spec = objects.devices([{"name": "net", "firstAvailable": alternatives}], [config({"mtu": 1300}, "net"), *names])
    uses = {"app": [{"name": "nic", "request": "net"}]}
    harness.apply(objects.template("choosy", spec), objects.pod("choosy", templates={"nic": "choosy"}, containers=uses))
    await harness.running("choosy")
    assert harness.pod_links("choosy")["good"].mtu == 1300
    (given,) = harness.results(harness.claim_of("choosy"))
    assert given["request"] == "net/good"
    harness.api.delete("deviceclasses", "none")


async def test_each_request_of_a_claim_reaches_the_container_that_names_it(harness: Harness) -> None:
    spec = objects.devices(
        [request("pair", "dummy", count=2), request("up", "uplink")],
        [config({"mtu": 1400}), config({"podIfName": "up0"}, "up")],
    )
    uses = {
        "one": [{"name": "nics", "request": "pair"}],
        "two": [{"name": "nics", "request": "up"}],
        "all": [{"name": "nics"}],
    }
    harness.apply(objects.template("many", spec), objects.pod("many", templates={"nics": "many"}, containers=uses))
    await harness.running("many")
    links = harness.pod_links("many")
    assert {link.mtu for link in links.values()} == {1400}
    assert len(links) == 3
    assert "up0" in links
    reported = {name: await metadata(harness, "many", name) for name in uses}
    assert reported["one"] == {"pair": sorted(links.keys() - {"up0"})}
    assert reported["two"] == {"up": ["up0"]}
    assert reported["all"] == {**reported["one"], **reported["two"]}


async def metadata(harness: Harness, pod: str, container: str) -> dict[str, list[str]]:
    """Read what a container is told: interfaces by request."""
    command = (sys.executable, "-m", "dragoman_metadata.cli", "show", "-o", "json")
    document = json.loads(await harness.node.pods.container(pod, container).exec(*command))
    return {
        entry["name"]: sorted(device["networkData"]["interfaceName"] for device in entry["devices"])
        for entry in document["requests"]
    }


async def test_a_shared_device_serves_one_link_per_claim_until_none_is_left(harness: Harness) -> None:
    for number in range(5):
        harness.start_pod(f"share{number}", {"podIfName": "net1"}, request=request(device_class_name="uplink"))
    running = [f"share{number}" for number in range(4)]
    await harness.running(*running)
    shares = {harness.results(harness.claim_of(name))[0]["shareID"] for name in running}
    assert len(shares) == 4
    assert len({harness.pod_links(name)["net1"].mac for name in running}) == 4
    views = {view["device"]: view for view in await harness.agent.ask("devices")}
    assert views["uplink0-mv"]["capacity"]["links"] == {"total": "4", "free": "0"}
    harness.delete_pod("share0")
    await harness.running("share4")


async def test_what_a_class_locks_no_claim_changes(harness: Harness) -> None:
    harness.apply(objects.device_class("locked", objects.manager_is("dummy"), {"mtu": 1350, "locked": ["mtu"]}))
    harness.start_pod("obedient", {"podIfName": "net1"}, request=request(device_class_name="locked"))
    harness.start_pod("greedy", {"mtu": 9000}, request=request(device_class_name="locked"))
    await harness.running("obedient")
    assert harness.pod_links("obedient")["net1"].mtu == 1350
    await harness.until(lambda: bool(harness.events("greedy", "FailedPrepare")), "the claim is refused")
    message = harness.events("greedy", "FailedPrepare")[0]
    assert "mtu: is locked by the device class" in message
    assert harness.claim_of("greedy")["metadata"]["name"] in message
    harness.api.delete("deviceclasses", "locked")


async def test_devices_of_other_drivers_in_a_claim_are_left_to_these(harness: Harness) -> None:
    theirs = {"request": "their", "driver": OTHER, "pool": "elsewhere", "device": "gpu0"}
    parameters = [
        {"source": "FromClaim", "requests": [], "opaque": {"driver": OTHER, "parameters": {"podIfName": 7}}},
        {"source": "FromClaim", "requests": [], "opaque": {"driver": DRIVER, "parameters": {"mtu": 1400}}},
    ]
    mixed = allocated(harness, "mixed", [theirs, result("dummy0")], pods("p1"), config=parameters)
    foreign = allocated(harness, "foreign", [theirs], pods("p2"))
    answers = await ask(harness, "Prepare", mixed, foreign)
    assert [device.device_name for device in answers[mixed.uid].devices] == ["dummy0"]
    assert (answers[foreign.uid].error, len(answers[foreign.uid].devices)) == ("", 0)
    assert {row["uid"] for row in await harness.agent.ask("allocations")} == {mixed.uid}
    answers = await ask(harness, "Unprepare", mixed, foreign)
    assert {answer.error for answer in answers.values()} == {""}


async def test_admin_access_observes_and_holds_nothing(harness: Harness) -> None:
    harness.start_pod("owner", {"podIfName": "net1"})
    await harness.running("owner")
    device = harness.device_of("owner")
    admin = allocated(harness, "admin", [result(device, adminAccess=True)], pods("p1"))
    answers = await ask(harness, "Prepare", admin)
    assert answers[admin.uid].error == ""
    assert not any("guard" in name for device in answers[admin.uid].devices for name in device.cdi_device_ids)
    rows = {row["uid"]: row for row in await harness.agent.ask("allocations")}
    assert rows[admin.uid]["adminAccess"]
    assert rows[admin.uid]["attachment"] is None
    harness.delete_pod("owner")
    await harness.ended("owner")
    harness.start_pod("next", {"podIfName": "net1"})
    await harness.running("next")
    assert harness.device_of("next") == device
    assert (await ask(harness, "Unprepare", admin))[admin.uid].error == ""
    assert "net1" in harness.pod_links("next")


async def test_one_bad_claim_of_a_batch_costs_the_others_nothing(harness: Harness) -> None:
    good = allocated(harness, "good", [result("dummy0")], pods("p1"))
    bad = allocated(harness, "bad", [result("dummy77")], pods("p1"))
    gone = ClaimRef(uid=str(uuid.uuid4()), namespace="default", name="gone")
    stale = ClaimRef(uid=str(uuid.uuid4()), namespace="default", name="good")
    answers = await ask(harness, "Prepare", bad, gone, stale, good)
    assert len(answers) == 4
    assert [device.device_name for device in answers[good.uid].devices] == ["dummy0"]
    assert "dummy77" in answers[bad.uid].error
    assert "default/gone does not exist" in answers[gone.uid].error
    assert "deleted and recreated" in answers[stale.uid].error
    answers = await ask(harness, "Unprepare", bad, gone, stale, good)
    assert [answer.error for answer in answers.values()] == [""] * 4


async def test_a_device_allocated_twice_stays_with_its_first_claim(harness: Harness) -> None:
    first = allocated(harness, "first", [result("dummy0")], pods("p1"))
    second = allocated(harness, "second", [result("dummy0")], pods("p2"))
    assert (await ask(harness, "Prepare", first))[first.uid].error == ""
    error = (await ask(harness, "Prepare", second))[second.uid].error
    assert f"still held by claim default/first (uid {first.uid}" in error
    assert (await ask(harness, "Unprepare", second))[second.uid].error == ""
    assert [row["uid"] for row in await harness.agent.ask("allocations")] == [first.uid]
    assert (await ask(harness, "Unprepare", first))[first.uid].error == ""


async def test_a_claim_that_was_recreated_waits_for_the_device_of_its_namesake(harness: Harness) -> None:
    harness.odd.play(free_device="block")
    ref = allocated(harness, "nic", [result("odd0")], pods("p1"))
    assert (await ask(harness, "Prepare", ref))[ref.uid].error == ""
    harness.api.delete("resourceclaims", "nic", "default")
    again = allocated(harness, "nic", [result("odd0")], pods("p2"))
    leaving = asyncio.create_task(ask(harness, "Unprepare", ref))
    await eventually(lambda: harness.odd.calls("free_device") == 1, "the old claim is being unprepared")
    harness.api.requests.clear()
    coming = asyncio.create_task(ask(harness, "Prepare", again))
    await eventually(lambda: READ in harness.api.requests, "both calls are in progress")
    harness.odd.play()
    assert (await leaving)[ref.uid].error == ""
    assert (await coming)[again.uid].error == ""
    assert [row["uid"] for row in await harness.agent.ask("allocations")] == [again.uid]
    assert (await ask(harness, "Unprepare", again))[again.uid].error == ""


READ = ("get", "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims/nic")
"""What a prepare asks before it waits for others."""


async def test_pods_of_a_group_get_what_is_reserved_for_the_group(harness: Harness) -> None:
    group = {"apiGroup": "scheduling.k8s.io", "resource": "podgroups", "name": "team", "uid": str(uuid.uuid4())}
    ref = allocated(harness, "nic", [result("dummy0")], [group])
    spec = PodSpec(
        uid=str(uuid.uuid4()),
        namespace="default",
        name="member",
        claims=[("nic", ref)],
        containers=[ContainerSpec(name="app", claims=[("nic", None)])],
        group_uid=group["uid"],
    )
    runtime, kubelet = harness.node.runtime, harness.node.kubelet
    await kubelet.prepare_pod(spec)
    sandbox = await runtime.run_sandbox(uid=spec.uid, namespace="default", name="member")
    try:
        container = await runtime.create_container(sandbox, "app", cdi_devices=kubelet.cdi_devices(spec, "app"))
        await runtime.start_container(container)
        (row,) = await harness.agent.ask("allocations")
        assert (row["attachment"], row["pods"]) == ("ATTACHED", ["member"])
    finally:
        await runtime.stop_sandbox(sandbox)
        await kubelet.unprepare_pod(spec)
        await runtime.remove_sandbox(sandbox)


@pytest.mark.variation
async def test_claims_of_pods_that_were_deleted_by_force_are_freed_after_a_while(make_harness: MakeHarness) -> None:
    harness = await make_harness(orphans={"graceTime": 0.5})
    await harness.start()
    slices, runtime, kubelet = harness.slice_versions(), harness.node.runtime, harness.node.kubelet
    specs = [pod_of(harness, f"dummy{number}") for number in range(2)]
    for spec in specs:
        await kubelet.prepare_pod(spec)
    sandbox = await runtime.run_sandbox(uid=specs[0].uid, namespace="default", name=specs[0].name)
    assert len(harness.guards()) == 1
    await harness.agent.kill()
    await runtime.kill_sandbox(sandbox)
    kubelet.pods.clear()
    await harness.start()
    assert harness.guards() == []
    # Their claims are still there, so that somebody may unprepare them.
    assert [row["state"] for row in await harness.agent.ask("allocations")] == ["PREPARED", "PREPARED"]
    for claim in harness.api.list("resourceclaims"):
        harness.api.delete("resourceclaims", claim["metadata"]["name"], "default")

    async def are_free() -> bool:
        return bool(await harness.agent.ask("allocations") == [])

    await eventually(are_free, "the devices are free")
    await harness.clean()
    assert harness.slice_versions() == slices


def pod_of(harness: Harness, device: str) -> PodSpec:
    """Make a claim of a device, and a pod for it that has no object any more."""
    uid = str(uuid.uuid4())
    ref = allocated(harness, f"of-{device}", [result(device)], pods(uid))
    return PodSpec(uid=uid, namespace="default", name=f"pod-{uid[:4]}", claims=[("nic", ref)])
