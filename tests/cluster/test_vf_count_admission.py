"""The chart's bound on a claim's count of VFs, on a real API server."""

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.api import ApiError
from tests.cluster.harness.driver.agent import DRIVER
from tests.cluster.harness.programs import helm
from tests.cluster.harness.waiting import until

TOO_MANY, NOT_WHOLE = "count only the VFs that this claim requests", "whole number"


def count(amounts, name="vf-count", device_class="multus.vf-count"):
    return objects.request(name, device_class, capacity={"requests": amounts})


def vfs(name="net", **more):
    return objects.request(name, "multus.default.fast", **more)


def either(*requests):
    choices = [{"name": f"choice{index}", **request["exactly"]} for index, request in enumerate(requests)]
    return objects.first_available("either", *choices)


def refusal(api, manifest):
    try:
        api.request("POST", api.path(manifest["kind"]), manifest, query={"dryRun": "All"})
    except ApiError as error:
        return str(error)
    return ""


@pytest.fixture(scope="module")
def api(session_node):
    session_node.repair()
    api = session_node.api
    manifests = helm.objects(helm.template({}, "--show-only=templates/vf-count-admission.yaml")).values()
    for manifest in manifests:
        api.apply(manifest)
    until(lambda: refusal(api, objects.claim("probe", count({"vfs_fast": "1"}))), "the policy is loaded")
    yield api
    for manifest in manifests:
        api.delete(manifest["kind"], manifest["metadata"]["name"])


@pytest.mark.parametrize("kind", [objects.claim, objects.template])
@pytest.mark.parametrize(
    ("requests", "words"),
    [
        ([count({"vfs_fast": "4"})], TOO_MANY),
        ([count({"vfs_fast": "1k"}), vfs(count=3)], "is 1000, but the number of its other devices can be as low as 3"),
        ([count({f"{DRIVER}/vfs_fast": 4})], TOO_MANY),
        ([count({"vfs_fast": "4"}, device_class="any")], TOO_MANY),
        ([count({"vfs_a": "1", "vfs_b": "1"}), vfs()], TOO_MANY),
        ([count({"vfs_a": "1"}), count({"vfs_a": "1"}, "again"), vfs()], TOO_MANY),
        ([count({"vfs_a": "1"}), objects.request("padding", "multus.vf-count")], TOO_MANY),
        ([either(vfs(count=4), count({"vfs_a": "4"}))], TOO_MANY),
        ([count({"vfs_a": "4"}), either(vfs(count=4), vfs())], TOO_MANY),
        ([count({"vfs_a": "2"}), vfs(allocationMode="All")], TOO_MANY),
        ([count({"vfs_a": "1m", "vfs_b": "1m"}), vfs()], NOT_WHOLE),
        ([count({"vfs_a": "1e30"}), vfs()], NOT_WHOLE),
    ],
)
def test_a_count_above_the_claims_other_devices_is_refused(api, kind, requests, words):
    assert words in refusal(api, kind("idle", *requests))


@pytest.mark.parametrize("kind", [objects.claim, objects.template])
@pytest.mark.parametrize(
    "requests",
    [
        [count({"vfs_rail0": "1", "vfs_rail1": "1"}), vfs("rail0"), vfs("rail1")],
        [count({"vfs_fast": 4}), vfs(count=4)],
        [count({"vfs_fast": "2.0"}), either(vfs(count=4), vfs(count=2))],
        [count({f"vfs_{number}": "1" for number in range(31)}), *(vfs(f"net{number}") for number in range(31))],
        [count({"memory": "40Gi", "gpu.example.com/vfs_free": "500m"}, device_class="gpu")],
        [vfs()],
        [],
    ],
)
def test_other_claims_pass(api, kind, requests):
    assert refusal(api, kind("job", *requests)) == ""
