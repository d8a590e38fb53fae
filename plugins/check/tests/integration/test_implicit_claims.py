"""``config check`` and ``explain`` judge the claim that resource limits give, and a claim that is listed twice."""

import json

import pytest
from click.testing import CliRunner

from dragoman.cli.main import main
from plugins.check.tests.integration.manifests import DRIVER, device_class, dra, entry, request, template

ONE = {"limits": {"example.com/nic": 1}}
SIDECAR = {"name": "proxy", "image": "i", "restartPolicy": "Always", "resources": ONE}
INIT = {"name": "setup", "image": "i", "resources": ONE}
ATTRIBUTES = {"pool": {"string": "p"}, "deviceManager": {"string": "macvlan"}}
SLICE = dra(
    "ResourceSlice",
    "s",
    {
        "driver": DRIVER,
        "nodeName": "n",
        "pool": {"name": "n", "generation": 1, "resourceSliceCount": 1},
        "devices": [{"name": f"d{number}", "attributes": ATTRIBUTES} for number in range(4)],
    },
)


def limit_class(**parameters):
    body = device_class(entry(**parameters))
    body["spec"]["extendedResourceName"] = "example.com/nic"
    return body


def pod(resources=ONE, **spec):
    containers = [{"name": "app", "image": "i", "resources": resources}]
    metadata = {"name": "p", "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers, **spec}}


def check(*objects):
    return CliRunner().invoke(main, ["config", "check", "--strict", "-"], json.dumps(objects))


def explain(*objects):
    return CliRunner().invoke(main, ["explain", "pod/p", "-f-"], json.dumps([SLICE, *objects]))


@pytest.mark.parametrize(
    ("parameters", "spec", "words"),
    [
        ({"podIfName": "net1"}, {"initContainers": [SIDECAR]}, "would both be net1"),
        ({"podIfName": "net{n}"}, {"initContainers": [SIDECAR]}, ""),
        ({"podIfName": "net1"}, {"initContainers": [INIT]}, ""),  # It borrows the main container's device.
        ({"namespaces": ["red"]}, {}, "namespace default is not among the namespaces"),
    ],
    ids=["sidecar", "numbered", "init container", "other namespace"],
)
def test_the_claim_of_resource_limits_is_checked_like_a_written_one(parameters, spec, words):
    objects = limit_class(**parameters), pod(**spec)
    checked, explained = check(*objects), explain(*objects)
    assert (checked.exit_code, explained.exit_code) == ((1, 3) if words else (0, 0)), checked.output + explained.output
    assert words in checked.output
    assert words in explained.stdout


def test_a_name_clash_between_limits_names_the_containers():
    assert "requests proxy and app " in check(limit_class(podIfName="net1"), pod(initContainers=[SIDECAR])).stdout


def test_a_limit_can_clash_with_a_written_claim_beside_the_resource_of_a_device_plugin():
    resources = {"limits": {"example.com/nic": 1, "example.com/gpu": 1}}
    both = pod(resources, resourceClaims=[{"name": "own", "resourceClaimTemplateName": "a"}])
    result = check(limit_class(podIfName="net1"), template(), both)
    assert (result.exit_code, "both set podIfName net1" in result.stdout) == (1, True)


@pytest.mark.variation
@pytest.mark.parametrize(("field", "is_stuck"), [("resourceClaimName", True), ("resourceClaimTemplateName", False)])
def test_the_scheduler_cannot_bind_a_pod_that_lists_one_claim_twice(field, is_stuck):
    claim = dra("ResourceClaim", "a", {"devices": {"requests": [request()]}}) if is_stuck else template()
    objects = (
        device_class(),
        claim,
        pod({}, resourceClaims=[{"name": "left", field: "a"}, {"name": "right", field: "a"}]),
    )
    checked, explained = check(*objects), explain(*objects)
    assert (checked.exit_code, explained.exit_code) == ((1, 3) if is_stuck else (0, 0))
    assert ["left and right" in result.stdout for result in (checked, explained)] == [is_stuck] * 2
