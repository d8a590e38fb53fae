"""Which devices share a reservation."""

from dataclasses import replace

import pytest

from dragoman_addresses.model._identity import identify
from dragoman_addresses.model._pods import StartingPods
from dragoman_addresses.model._reservations import Owner
from dragoman_hookspecs import AddressLease, DeviceError

from .world import CLAIMS, DRIVER, OWNER, PODS


def identified(world, request):
    identity = identify(world.api, StartingPods(world.api), request, DRIVER)
    return identity and identity.blank


def edit_claim(world, request, **metadata):
    body = world.api.get(path := f"{CLAIMS}/{request.allocation.claim_name}")
    world.api.update(path, body | {"metadata": body["metadata"] | metadata})


@pytest.mark.parametrize(
    ("pod", "owner", "ordinal"),
    [
        ("db-0", {}, 0),
        ("db-12", {}, 12),
        ("db-01", {}, None),
        ("other-0", {}, None),
        ("db-0", {"kind": "ReplicaSet"}, None),
        ("db-0", {"apiVersion": "apps.example.com/v1"}, 0),  # an operator's set
    ],
)
def test_a_generated_claim_has_an_owner_only_in_a_replica(world, pod, owner, ordinal):
    found = identified(world, *world.schedule(pod, "a", owner=OWNER | owner))
    assert (found and found.owner) == (
        None if ordinal is None else Owner(kind="StatefulSet", name="db", ordinal=ordinal)
    )


def test_a_generated_claim_whose_pod_has_ended_has_no_owner(world):
    (request,) = world.schedule("db-0", "a")
    world.api.update(f"{PODS}/db-0/status", world.api.get(f"{PODS}/db-0") | {"status": {"phase": "Failed"}})
    assert identified(world, request) is None
    assert identified(world, replace(request, pod_name="")) is None


@pytest.mark.parametrize(("kinds", "expected"), [(["Job"], "claim uplink"), (["Job", "Pod"], "pod db-0")])
def test_a_named_claim_that_a_pod_owns_belongs_to_that_pod_under_its_name_there(world, kinds, expected):
    (request,) = world.schedule("db-0", "a", claim="uplink")
    edit_claim(world, request, ownerReferences=[OWNER | {"kind": kind, "uid": kind} for kind in kinds])
    entries = [{"name": "other", "resourceClaimName": "storage"}, {"name": "nic", "resourceClaimName": "uplink"}]
    world.edit(f"{PODS}/db-0", resourceClaims=entries)
    found = identified(world, request)
    assert (str(found.owner), found.body["spec"]["device"]) == (expected, "nic/net/0" if "Pod" in kinds else "net/0")


def test_two_claims_of_a_pod_have_a_reservation_each(world):
    (first,), (second,), (extended,) = (world.schedule("db-0", "a") for _ in range(3))
    edit_claim(world, second, annotations={"resource.kubernetes.io/pod-claim-name": "storage"})
    edit_claim(world, extended, annotations=None)
    found = [identified(world, each) for each in (first, second, extended)]
    assert [each.body["spec"]["device"] for each in found] == ["nic/net/0", "storage/net/0", "/net/0"]
    assert len({each.name for each in found}) == 3


def test_the_position_counts_within_the_request_whichever_alternative_was_chosen(world):
    (request,) = world.schedule("web", "a", claim="uplink")
    expected, body = identified(world, request).name, world.api.get(f"{CLAIMS}/uplink")
    (result,) = body["status"]["allocation"]["devices"]["results"]
    results = [result | {"request": "gpu", "device": "gpu0"}, result | {"request": "net/fallback"}]
    requests = [
        {"name": "gpu", "exactly": {"deviceClassName": "gpu"}},
        {"name": "net", "firstAvailable": [{"name": "fallback", "deviceClassName": "lan"}]},
    ]
    world.api.delete(f"{CLAIMS}/uplink")
    body = world.api.create(CLAIMS, {"metadata": {"name": "uplink"}, "spec": {"devices": {"requests": requests}}})
    world.api.update(f"{CLAIMS}/uplink/status", body | {"status": {"allocation": {"devices": {"results": results}}}})
    allocation = replace(request.allocation, request="net/fallback", claim_uid=body["metadata"]["uid"])
    chosen = replace(request, allocation=allocation, lease=AddressLease.of(allocation))
    assert identified(world, chosen).name == expected


def test_a_long_name_is_cut_to_a_valid_one(world):
    found = identified(world, *world.schedule("web", "a", claim="x" * 149 + "-" + "y" * 100))
    namespace, owner, digest = found.name.split(".")
    assert (namespace, owner, len(digest)) == ("shop", "x" * 149, 12)


@pytest.mark.parametrize("event", ["deleted", "recreated", "deallocated"])
def test_a_claim_that_has_changed_since_it_was_read_is_refused(world, event):
    (request,) = world.schedule("web", "a", claim="uplink")
    if event == "deleted":
        world.api.delete(f"{CLAIMS}/uplink")
    elif event == "recreated":
        world.schedule("web", "a", claim="uplink")
    else:
        world.api.update(f"{CLAIMS}/uplink/status", world.api.get(f"{CLAIMS}/uplink") | {"status": {}})
    with pytest.raises(DeviceError, match="no longer has device" if event == "deallocated" else "was deleted"):
        identified(world, request)
