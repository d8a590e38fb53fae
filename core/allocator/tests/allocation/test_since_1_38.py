"""Where Kubernetes 1.37 and 1.38 differ. Each pair holds the answers of v1.37.2 and v1.38.0-rc.0 to the same line."""

import json

import pytest

from dragoman_allocator.batch.loop import answer

from .clusters import CLASSES, DRIVER, N1, claim, device, match, req, shareable, shared, slice_


def both(kind, **members):
    lines = [{"id": 1, "kind": kind, "release": release} | members for release in ("1.37", "1.38")]
    return [json.loads(answer(json.dumps(line).encode())) for line in lines]


def consumed(devices, asked, held=()):
    """Return for each release the capacity that each allocated device gives, or None if the claim does not fit."""
    answers = both(
        "allocate", node=N1, classes=CLASSES, slices=[slice_("s", *devices)], claims=[asked], allocatedClaims=held
    )
    assert not any(each.get("error") for each in answers)
    return [
        each["results"]
        and {one["device"]: one.get("consumedCapacity") for one in each["results"][0]["devices"]["results"]}
        for each in answers
    ]


def test_a_list_attribute_matches_one_of_its_values():
    devices = [
        device(name, attrs={"numa": numa})
        for name, numa in [("nic", 0), ("far", {"ints": [1, 2]}), ("gpu", {"ints": [0, 1]})]
    ]
    asked = claim(req("r", 2, cls="any"), constraints=[match(f"{DRIVER}/numa")])
    assert consumed(devices, asked) == [None, {"nic": None, "gpu": None}]


def test_a_capacity_request_may_have_the_drivers_prefix():
    asked = claim(req("r", capacity={f"{DRIVER}/links": "3"}))
    assert consumed([shareable("d", {"links": "4"})], asked) == [None, {"d": {"links": "3"}}]


def test_a_share_counts_under_either_spelling_of_its_capacity():
    held = [shared("p1/d", {f"{DRIVER}/links": "2"})]
    asked = claim(req("r", capacity={"links": "3"}))
    assert consumed([shareable("d", {"links": "4"})], asked, held) == [{"d": {"links": "3"}}, None]


def test_a_request_is_rounded_up_to_a_fractional_step():
    policy = {"default": "1", "validRange": {"min": "500m", "step": "250m"}}
    devices = [shareable("d", {"cores": {"value": "4", "requestPolicy": policy}})]
    asked = claim(req("r", capacity={"cores": "1.3"}))
    assert consumed(devices, asked) == [{"d": {"cores": "2"}}, {"d": {"cores": "1500m"}}]


def test_admin_access_needs_no_free_capacity_and_takes_none():
    asked = claim(req("r", adminAccess=True, capacity={"links": "1"}))
    assert consumed([shareable("d", {"links": "4"})], asked, [shared("p1/d", {"links": "4"})]) == [None, {"d": None}]


def test_a_negative_share_of_any_device_stops_every_claim():
    world = {"node": N1, "classes": CLASSES, "slices": [slice_("s", "d")], "claims": [claim(req("r"))]}
    before, since = both("allocate", allocatedClaims=[shared("p2/other", {"links": "-1"})], **world)
    assert before["results"]
    assert since["error"] == (
        'claim ns/held, device driver-a/p2/other: consumed capacity "links" must not be negative, got -1'
    )


def on_node(features=("DRAExtraNodeAllocatableResources",), pods=()):
    """Try a pod whose device costs 3 of the node's 4 cores."""
    costly = device("d", nodeAllocatableResources={"cpu": {"mapping": {"deviceMultiplier": "3"}}})
    spec = {
        "containers": [{"name": "app", "resources": {"claims": [{"name": "x"}]}}],
        "resourceClaims": [{"name": "x", "resourceClaimName": "c"}],
    }
    return both(
        "podAllocatable",
        gates={"DRANodeAllocatableResources": True},
        node=N1 | {"status": {"allocatable": {"cpu": "4", "pods": "9"}, "declaredFeatures": features}},
        classes=CLASSES,
        slices=[slice_("s", costly)],
        claims=[claim(req("r"))],
        pod={"metadata": {"name": "p", "namespace": "ns", "uid": "p"}, "spec": spec},
        pods=pods,
    )


def test_a_pod_reports_its_extra_node_allocatable_resources():
    before, since = on_node()
    assert before["podRequests"] == since["podRequests"] == {"cpu": "3"}
    assert ("extraNodeAllocatableResources" in before, "nodeAllocatableResourceClaimStatuses" in since) == (
        False,
        False,
    )
    entries = {each.get("containerName", ""): each for each in since["extraNodeAllocatableResources"]}
    assert {name: (each.get("requests"), each["limits"]) for name, each in entries.items()} == {
        "": ({"cpu": "3"}, {"cpu": "3"}),
        "app": (None, {"cpu": "3"}),
    }


def test_the_extra_resources_of_a_running_pod_are_not_free():
    other = {
        "metadata": {"name": "other", "namespace": "ns", "uid": "other"},
        "spec": {"nodeName": "n1", "containers": [{"name": "app"}]},
        "status": {"extraNodeAllocatableResources": [{"requests": {"cpu": "2"}}]},
    }
    _, since = on_node(pods=[other])
    assert since["filter"] == {"code": "Unschedulable", "reasons": ["Insufficient cpu"]}


def test_the_node_must_declare_that_it_reads_extra_resources():
    assert [each["filter"]["code"] for each in on_node(features=[])] == ["Success", "UnschedulableAndUnresolvable"]


def test_the_value_of_a_huge_quantity_saturates():
    assert [each["value"] for each in both("quantity", text="1e19")] == [0, 2**63 - 1]


@pytest.mark.parametrize(
    ("expression", "results"),
    [
        (f'device.capacity["{DRIVER}"].mem == quantity("1024Mi")', [True, True]),
        (f'quantity("1Gi").add(0) == device.capacity["{DRIVER}"].mem', [True, True]),
        ('quantity("9223372036854775807").isInteger()', [False, True]),
        ('cidr("10.0.0.0/8").isMask()', [None, True]),
    ],
)
def test_selectors(expression, results):
    answers = both("cel", expression=expression, device={"driver": DRIVER, "capacity": {"mem": {"value": "1Gi"}}})
    assert [each.get("result") for each in answers] == results


def test_an_invalid_attribute_fails_only_the_selectors_that_read_it():
    odd = {"driver": DRIVER, "attributes": {"bad": {}}}
    other = both("cel", expression="device.driver != ''", device=odd)
    reading = both("cel", expression=f'has(device.attributes["{DRIVER}"].bad)', device=odd)
    assert ["runtimeError" in each for each in (*other, *reading)] == [True, False, True, True]


def test_a_negative_capacity_request_is_refused():
    made = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim"} | claim(req("r", capacity={"links": "-1"}))
    fields = [[error["field"] for error in each.get("errors") or ()] for each in both("validate", object=made)]
    assert fields == [[], ["spec.devices.requests[0].exactly.capacity.requests[links]"]]
