"""The embedded API server: what it refuses, drops, applies and streams."""

import asyncio
import json
from collections.abc import AsyncIterator

import aiohttp
import pytest

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError

SLICES = "/apis/resource.k8s.io/v1/resourceslices"
STATUS = "/apis/resource.k8s.io/v1/namespaces/ns/resourceclaims/c/status"
NOW = "2026-01-01T00:00:00Z"
TAINT = {"key": "k", "effect": "NoSchedule"}


@pytest.fixture
async def server() -> AsyncIterator[ApiServer]:
    async with ApiServer(bookmarks=0.05) as running:
        yield running


def slice_of(*devices: JsonObject, **spec: object) -> JsonObject:
    pool = {"name": "n1", "generation": 1, "resourceSliceCount": 1}
    body = {"driver": "d.example.com", "nodeName": "n1", "pool": pool, "devices": list(devices), **spec}
    return {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "ResourceSlice",
        "metadata": {"generateName": "s-"},
        "spec": {key: value for key, value in body.items() if value is not None},
    }


def shared(**policy: object) -> JsonObject:
    return {"name": "a", "allowMultipleAllocations": True, "capacity": {"c": {"value": "4", "requestPolicy": policy}}}


async def test_a_field_of_an_alpha_gate_is_accepted(server: ApiServer) -> None:
    device = {"name": "a", "attributes": {"x": {"ints": [1, 2]}}}
    assert server.create(slice_of(device))["spec"]["devices"] == [device]


async def test_a_value_of_another_type_is_a_bad_request(server: ApiServer) -> None:
    with pytest.raises(StatusError) as caught:
        server.create(slice_of({"name": 1}))
    assert caught.value.code == 400


# The allocator library's tests have all rules, and tests/cluster/shared compares this server with a real one.
@pytest.mark.parametrize(
    ("device", "field"),
    [
        ({"name": "a", "taints": [TAINT | {"effect": "Never"}]}, "taints[0].effect"),
        ({"name": "a", "taints": [TAINT | {"key": "a b"}]}, "taints[0].key"),
        (shared(default="3", validValues=["1", "2"]), "capacity[c].requestPolicy.validValues"),
        (shared(default="1", validRange={"min": "1", "max": "5"}), "capacity[c].requestPolicy.validRange.max"),
        ({"name": "a", "bindingConditions": list("abcde"), "bindingFailureConditions": ["f"]}, "bindingConditions"),
    ],
)
async def test_what_the_api_refuses_is_refused_with_its_path(server: ApiServer, device: JsonObject, field: str) -> None:
    with pytest.raises(StatusError) as caught:
        server.create(slice_of(device))
    assert (caught.value.code, [cause.field for cause in caught.value.causes]) == (422, [f"spec.devices[0].{field}"])


@pytest.mark.parametrize(("key", "value"), [("driver", "e.example.com"), ("nodeName", "n2")])
async def test_driver_and_node_of_a_slice_are_immutable(server: ApiServer, key: str, value: str) -> None:
    made = server.create(slice_of())
    made["spec"][key] = value
    with pytest.raises(StatusError, match="immutable"):
        server.update(made)


async def test_a_gate_that_is_off_drops_its_fields_unless_the_object_uses_them(server: ApiServer) -> None:
    with_taint = server.create(slice_of({"name": "a", "taints": [TAINT]}))
    server.faults.off.add("DRADeviceTaints")
    assert server.create(slice_of({"name": "a", "taints": [TAINT]}))["spec"]["devices"] == [{"name": "a"}]
    with_taint["spec"]["devices"].append({"name": "b", "taints": [TAINT]})
    assert all(device["taints"] for device in server.update(with_taint)["spec"]["devices"])


async def test_a_list_attribute_without_its_gate_is_an_attribute_without_value(server: ApiServer) -> None:
    server.faults.off.add("DRAListTypeAttributes")
    with pytest.raises(StatusError) as caught:
        server.create(slice_of({"name": "a", "attributes": {"x": {"ints": [1]}}}))
    assert [cause.field for cause in caught.value.causes] == ["spec.devices[0].attributes[x]"]


def make_claim(server: ApiServer, *devices: str) -> JsonObject:
    claim = server.create(
        {
            "apiVersion": "resource.k8s.io/v1",
            "kind": "ResourceClaim",
            "metadata": {"name": "c", "namespace": "ns"},
            "spec": {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": "net"}}]}},
        }
    )
    results = [{"request": "r", "driver": "d", "pool": "p", "device": device} for device in devices]
    return server.update_status({**claim, "status": {"allocation": {"devices": {"results": results}}}})


def entry(device: str, **fields: object) -> JsonObject:
    return {"driver": "d", "pool": "p", "device": device, **fields}


async def apply(
    server: ApiServer, manager: str, *entries: JsonObject, uid: str | None = None
) -> tuple[int, JsonObject]:
    body = {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "ResourceClaim",
        "metadata": {"name": "c"} | ({"uid": uid} if uid else {}),
        "status": {"devices": list(entries)},
    }
    headers = {"Content-Type": "application/apply-patch+yaml"}
    async with aiohttp.ClientSession(server.url) as http:
        params = {"fieldManager": manager, "force": "true"}
        async with http.patch(STATUS, params=params, data=json.dumps(body), headers=headers) as answer:
            return answer.status, await answer.json()


def devices(server: ApiServer) -> list[str]:
    return [e["device"] for e in server.get("resourceclaims", "c", "ns")["status"].get("devices") or ()]


async def test_each_manager_applies_its_own_entries(server: ApiServer) -> None:
    make_claim(server, "a", "b", "c")
    await apply(server, "one", entry("a"), entry("b"))
    await apply(server, "two", entry("c"))
    await apply(server, "one", entry("b", data={"x": 1}))
    assert devices(server) == ["b", "c"]
    await apply(server, "one")
    assert devices(server) == ["c"]


async def test_applying_the_same_again_changes_nothing(server: ApiServer) -> None:
    make_claim(server, "a")
    _, first = await apply(server, "one", entry("a"))
    assert await apply(server, "one", entry("a")) == (200, first)


@pytest.mark.parametrize(
    ("method", "content"),
    [
        ("PUT", "application/json"),
        ("PATCH", "application/merge-patch+json"),
        ("PATCH", "application/strategic-merge-patch+json"),
        ("PATCH", "application/apply-patch+yaml"),
    ],
)
async def test_beside_parameters_that_were_sent_with_blanks_no_json_changes_a_status(
    server: ApiServer, method: str, content: str
) -> None:
    # Measured with Kubernetes 1.37.2, for parameters {"mtu": 1400, "podIfName": "net1"}.
    claim = make_claim(server, "a")
    server.faults.loose_parameters = True
    body = json.dumps({**claim, "status": {**claim["status"], "devices": [entry("a")]}})
    async with aiohttp.ClientSession(server.url) as http:
        params = {"fieldManager": "one", "force": "true"}
        sent = http.request(method, STATUS, params=params, data=body, headers={"Content-Type": content})
        async with sent as answer:
            causes = (await answer.json())["details"]["causes"]
    assert (answer.status, [cause["field"] for cause in causes]) == (422, ["status.allocation"])
    assert devices(server) == []


async def test_an_apply_for_another_uid_or_a_foreign_device_is_refused(server: ApiServer) -> None:
    make_claim(server, "a")
    status, body = await apply(server, "one", entry("a"), uid="other")
    assert (status, [cause["field"] for cause in body["details"]["causes"]]) == (422, ["metadata.uid"])
    status, body = await apply(server, "one", entry("z"))
    assert status == 422
    assert body["details"]["causes"][0]["message"].endswith("must be an allocated device in the claim")


@pytest.mark.parametrize(
    ("fields", "path"),
    [
        ({"data": []}, "data"),
        ({"data": {"x": "y" * 10240}}, "data"),
        ({"networkData": {"ips": ["10.0.0.1"]}}, "networkData.ips[0]"),
        ({"networkData": {"ips": ["2001:DB8::1/64"]}}, "networkData.ips[0]"),
        ({"networkData": {"interfaceName": "i" * 257}}, "networkData.interfaceName"),
        ({"conditions": [{"type": "R", "status": "True", "reason": "R"}]}, "conditions[0].lastTransitionTime"),
        (
            {"conditions": [{"type": "R", "status": "True", "reason": "", "lastTransitionTime": NOW}]},
            "conditions[0].reason",
        ),
    ],
)
async def test_an_entry_that_breaks_a_limit_is_refused(server: ApiServer, fields: JsonObject, path: str) -> None:
    make_claim(server, "a")
    status, body = await apply(server, "one", entry("a", **fields))
    assert (status, [c["field"] for c in body["details"]["causes"]]) == (422, [f"status.devices[0].{path}"])


async def test_entries_go_away_with_the_allocation(server: ApiServer) -> None:
    make_claim(server, "a")
    await apply(server, "one", entry("a"))
    claim = server.get("resourceclaims", "c", "ns")
    del claim["status"]["allocation"]
    assert server.update_status(claim)["status"] == {}


async def test_an_allocation_changes_only_by_being_cleared(server: ApiServer) -> None:
    claim = make_claim(server, "a")
    claim["status"]["allocation"]["devices"]["results"][0]["device"] = "b"
    with pytest.raises(StatusError, match="cannot be modified"):
        server.update_status(claim)


async def follow(server: ApiServer, query: str, count: int) -> list[tuple[str, JsonObject]]:
    seen: list[tuple[str, JsonObject]] = []
    async with (
        aiohttp.ClientSession(server.url) as http,
        http.get(f"{SLICES}?watch=1&{query}") as answer,
    ):
        async for line in answer.content:
            event = json.loads(line)
            seen.append((event["type"], event["object"]))
            if len(seen) == count:
                break
    return seen


async def test_a_watch_goes_on_from_a_version_and_filters(server: ApiServer) -> None:
    made = server.create(slice_of({"name": "a"}))
    start = server.version
    made["spec"]["devices"] = []
    server.update(made)
    server.create({**slice_of(), "spec": {**slice_of()["spec"], "nodeName": "n2"}})
    server.delete("resourceslices", made["metadata"]["name"])
    seen = await follow(server, f"resourceVersion={start}&fieldSelector=spec.nodeName%3Dn1", 2)
    assert [(kind, obj["metadata"]["name"]) for kind, obj in seen] == [
        ("MODIFIED", made["metadata"]["name"]),
        ("DELETED", made["metadata"]["name"]),
    ]
    assert int(seen[1][1]["metadata"]["resourceVersion"]) == server.version


async def test_a_watch_without_a_version_starts_with_what_is_there(server: ApiServer) -> None:
    server.create(slice_of())
    assert [kind for kind, _ in await follow(server, "allowWatchBookmarks=true", 2)] == ["ADDED", "BOOKMARK"]


async def test_a_watch_from_a_compacted_version_gets_410(server: ApiServer) -> None:
    start = server.version
    server.create(slice_of())
    server.compact()
    ((kind, status),) = await follow(server, f"resourceVersion={start}", 5)
    assert (kind, status["code"], status["reason"]) == ("ERROR", 410, "Expired")


async def test_a_watch_ends_when_it_is_cut_and_after_its_time(server: ApiServer) -> None:
    watch = asyncio.create_task(follow(server, "resourceVersion=0", 5))
    await server.until(lambda: bool(server.requests))
    server.faults.cut_watches()
    assert await watch == []
    assert await follow(server, "resourceVersion=0&timeoutSeconds=0", 5) == []
